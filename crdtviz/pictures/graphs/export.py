"""Merge graphs as networkx graphs."""

import networkx

from ...base.errors import ScheduleError, pick
from ...base.words import short, shown
from ...runs.states import states
from ...runs.trace import Trace
from ...schedules.writing import sentence
from ..in_transit import departure
from ..replicas import Recorded, as_trace, refuse_replicas
from .captions import limitation
from .grid import Grid
from .model import StateGraph


def merge_graph(trace: Trace | Recorded, *, nodes: str = "events") -> networkx.DiGraph:
    """Return the run of one version as a graph, in which an edge leads from a state to one that was made from it.

    >>> trace = Trace("or_set", "fixed", [("add", "ana", "milk"), ("merge", "ana", "ben")], ["ana", "ben"])
    >>> list(merge_graph(trace, nodes="states").edges(data="steps"))
    [(0, 1, [1, 2])]
    >>> dict(merge_graph(trace).nodes("letter"))
    {('ana', 0): '∅', ('ben', 0): '∅', ('ana', 1): 'A', ('ben', 2): 'A'}

    trace: a Trace or a Recording.

    With nodes="states", it is the graph that pictures show. Each different state is a node, numbered from 0, with:

    shows, stores: what it shows, as text, and what it stores, as lines of text.
    includes: the other states that add nothing to it in a correct merge.
    row: its height in a drawing of this version's states alone.
    replicas, wrong: the replicas that end there, and those of them that should show something else.

    A step that changes nothing is an edge from a state to itself. Edges have:

    steps, replicas: the steps in which a replica took the edge, and that replica for each of them.
    merged: the merges that combined the first state, as their source, with another one to give the second.
    direction: "up", "down", "sideways" (neither state includes the other), "equivalent" (each does) or "same".
    up: whether the direction is "up".

    States with other fields than ours cannot be compared. A node then stands for the updates that a replica has and
    what it shows; `stores`, `includes`, `direction` and `up` are None, and `graph.graph["note"]` says why.

    With nodes="events", a node is (replica, k): the state of a replica after event k, if the event changed it or
    happened there; k = 0 is the initial state. A class with other fields raises ScheduleError. The attribute `event`
    of an edge describes the event, and nodes have:

    letter: nodes with the same letter have equal states; ∅ is the initial state.
    shows: what the replica shows, as text.
    wrong: whether that is wrong.
    lane, column: the position in a timeline, as the number of the replica and k.

    To save a graph, use networkx's `node_link_data` for JSON, or `write_gml(graph, path, stringizer=str)`.
    `write_graphml` cannot store the lists in a graph of states.
    """
    refuse_replicas(trace)
    trace = as_trace(trace)
    if not isinstance(trace, Trace):
        raise ScheduleError(f"merge_graph needs one Trace or Recording, not {short(trace)}; call it for each version")
    graph = networkx.DiGraph()
    if pick(nodes, ("events", "states"), "kind of nodes") == "states":
        add_states(graph, StateGraph(trace))
    else:
        add_events(graph, trace)
    return graph


def add_states(graph: networkx.DiGraph, found: StateGraph) -> None:
    """Add a node for each different state, and the edges between them."""
    graph.graph["note"] = limitation(found)
    wrong = found.trace.wrong(len(found.trace))
    for number, row in enumerate(Grid({found: found.numbers}, {}).rows):
        state = found.states[number]
        here = [name for name, place in found.places[-1].items() if place == number]
        graph.add_node(number, shows=shown(state.shows), stores=None, includes=None)
        graph.nodes[number]["row"] = row
        graph.nodes[number].update(replicas=here, wrong=[name for name in here if name in wrong])
        if found.exact:
            included = sorted(found.order.predecessors(number))
            graph.nodes[number].update(stores=state.stores, includes=included)
    for _, _, start, end in found.moves + found.inputs:
        graph.add_edge(start, end, steps=[], replicas=[], merged=[], direction=None, up=None)
        if found.exact:
            direction = found.direction(start, end)
            graph.edges[start, end].update(direction=direction, up=direction == "up")
    for step, replica, start, end in found.moves:
        graph.edges[start, end]["steps"].append(step)
        graph.edges[start, end]["replicas"].append(replica)
    for step, _, start, end in found.inputs:
        graph.edges[start, end]["merged"].append(step)


def add_events(graph: networkx.DiGraph, trace: Trace) -> None:
    """Add a node for each event at each replica that it concerns, and the edges between them."""
    last: list[dict] = []  # after each event, the newest node of each replica
    for k, letters in enumerate(states(trace)):
        event = trace.schedule[k - 1] if k else ()
        source, at = trace.parties(k)
        sent = departure(trace, k)
        made = k - 1 if sent is None else sent
        last.append(dict(last[-1]) if k else {})
        for lane, name in enumerate(trace.replicas):
            looks = {"letter": letters[name], "shows": shown(trace.drawn(k, name)), "wrong": name in trace.wrong(k)}
            if not k or name == at or not looks.items() <= graph.nodes[last[k][name]].items():
                graph.add_node((name, k), **looks, lane=lane, column=k)
                # a faulty merge can change its source too: then the edge comes from the destination
                for parent, then in ((name, k - 1), (source if name == at else at, made)):
                    if parent in last[then]:
                        graph.add_edge(last[then][parent], (name, k), event=sentence(event))
                last[k][name] = name, k
