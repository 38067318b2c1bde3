"""Pictures for slides and papers: timelines and merge graphs, drawn with matplotlib or, without it, as SVG."""

from importlib.util import find_spec
from pathlib import Path
from typing import TYPE_CHECKING, Any, Literal, cast

from ..base.errors import ScheduleError
from ..base.words import short
from ..runs.states import states
from ..types.family import Versions
from ..user_code.browser import loading
from .arguments import Traces, figure_traces
from .graphs.drawing import why_not_drawn
from .graphs.focus import figure_graphs
from .graphs.sheet import GraphSheet
from .player.figure import SvgFigure
from .primitives.sheet import Sheet
from .timelines.content import Timeline
from .timelines.plain_figure import PlainSheet
from .timelines.states_figure import TimelineSheet

if TYPE_CHECKING:
    import matplotlib.axes
    import matplotlib.figure

# An alias is not evaluated, so `help` and `inspect` can show it without matplotlib.
type Axes = matplotlib.axes.Axes
type Figure = matplotlib.figure.Figure


def timeline(
    traces: Traces,
    ax: Axes | None = None,
    *,
    states: bool | Literal["fields"] = False,
    versions: Versions | None = None,
    captions: bool = True,
) -> Axes:
    """Draw a timeline: a lane for each replica and, below it, what the replica shows in each version.

    >>> schedule = [("add", "ana", "milk"), ("merge", "ana", "ben")]
    >>> traces = [Trace("or_set", version, schedule, ["ana", "ben"]) for version in ("broken", "fixed")]
    >>> save(timeline(traces), "milk.svg")

    traces: one trace, or a list of traces of the same schedule, one for each version; or a Recording or a Player.
    ax: the matplotlib Axes to draw on, with text scaled to fit. With `states`, the steps wrap so that the text is as
        large as it can be. By default, a new figure.
    states: whether to show what a replica stores after each step, what a wrong view should be, and any known cause.
        With "fields", the boxes have the fields of the Python objects, with a mark on what the step changed. With True,
        they have the notation of the lessons if that fits all versions, and otherwise the fields. For more than 30
        steps, they have only views.
    versions: the versions with which to run the steps instead, such as ["broken", "attempt", "fixed"]. A dictionary
        gives each a label.
    captions: whether to draw the sentences and the legend below the picture. The alt text is the same without them.

    Fields that only hold the replica's name or the members are left out, as are class attributes and the content of
    deltas and operations. So is `TombstoneGc.added`, which only the simulator needs, unless a subclass replaces more
    than the rule.

    A field has at most 8 rows, and changed entries have priority. Sets and dictionaries are sorted. An id of 24 or more
    hexadecimal digits is written as a prefix that is unique in the picture. An integer is shortened only if it has more
    than 32 digits, as in 123456…e+33. A row of more than 160 characters is shortened, and gets a checksum. Data that
    contains itself or is nested more than 5 levels deep is written as "…", and a lock, a queue or a library's document
    as its type, such as <Doc>. Changes inside these get no mark, and do not count as differences between versions.

    If a field holds an object during the whole run, as in an adapter, the fields of that object are drawn instead.
    Of a subclass of list, set or dict, only the entries are drawn.

    Characters that matplotlib's font lacks, such as Chinese ones, are taken from another installed font. If there is
    none, each such word is drawn as a number, such as ⟨1⟩, and a ScheduleWarning says what the numbers stand for.

    A notebook shows a new figure only if the call is the last line of its cell. Anywhere else, as in a loop, write
    `display(timeline(story))`. pyplot does not know that figure: for `plt.show` or `plt.savefig`, pass `ax=plt.gca()`.
    Without matplotlib, as on the web site, the result is the same picture as SVG, which a notebook can only show.

    Returns the Axes; `get_label()` is its alt text, unless you have given it a label. Raises ScheduleError for more
    than 100 events or 8 replicas, and for a picture that is too large for a figure, as it can be with very long names.
    """
    checked = figure_traces(traces, ax, versions)
    if not states:
        return _draw(PlainSheet(checked, captions=captions), ax)
    aspect = None
    if ax is not None:
        from .primitives.canvas import aspect_of

        aspect = aspect_of(ax)
    return _draw(TimelineSheet(checked, states, captions=captions, aspect=aspect), ax)


def draw_merge_graph(
    trace: Traces,
    ax: Axes | None = None,
    *,
    step: int | None = None,
    versions: Versions | None = None,
    captions: bool = True,
) -> Axes:
    """Draw a merge graph: a box for each different state, above those that it includes, and arrows between them.

    >>> trace = Trace("or_set", "fixed", [("add", "ana", "milk"), ("merge", "ana", "ben")], ["ana", "ben"])
    >>> save(draw_merge_graph(trace), "states.pdf")

    trace: the run of one version, or a list of runs of the same schedule, which are drawn side by side on one grid.
        You can also pass a Recording or a Player.
    ax: the matplotlib Axes to draw on, with text scaled to fit. By default, a new figure.
    versions, captions: as in `timeline`.
    step: the number of the only step to draw, from 1. Each graph then has the states before and after it, the state
        that it merges, and the one to which it should have led. Raises ScheduleError if there is no such step.

    Equal states have the same place in every graph. A step has no arrow if it changes nothing, or if earlier arrows
    already lead from its old state to its new one. A step at fault always has an arrow, and so does the last step if
    it changes a state. Each arrow has the number of its step and, where they fit, its words. In a crowded graph, a
    number can be on its arrow. The captions list all steps or, with `step`, those that have an arrow.
    The box in which a faulty step should have ended has a green outline, which is dashed if no replica has been there.
    A step "goes sideways" if neither the old nor the new state includes the other, and brings "nothing new" if each
    includes the other.

    A class with our fields is drawn like our versions, whichever methods it replaces. The states of any other class
    cannot be compared, so there is one box for each combination of received updates and view.

    Returns the Axes; `get_label()` is its alt text. If a graph has more than 20 states or 30 steps, the picture says so
    and shows the timeline instead: for one version, with a letter for each state.
    """
    traces = figure_traces(trace, ax, versions)
    graphs = figure_graphs(traces, step)
    if message := why_not_drawn(graphs):
        letters = states(traces[0]) if len(graphs) == 1 and graphs[0].exact else []
        return _draw(PlainSheet(traces, letters, note=message, captions=captions), ax)
    sentences = Timeline(traces).titles()
    return _draw(GraphSheet(graphs, sentences, step=step, captions=captions), ax)


def _draw(sheet: Sheet, ax: Axes | None) -> Axes:
    """Draw with matplotlib if it is there now. A browser may load it at any time, or never."""
    if ax is None and not find_spec("matplotlib"):
        return cast(Axes, SvgFigure(sheet))
    from .primitives.canvas import draw

    return draw(sheet, ax)


def save(picture: Axes | Figure, file: str | Path) -> None:
    """Write a picture to an SVG, PDF or PNG file. The same picture gives the same bytes in every run.

    >>> save(timeline(trace), "milk.svg")

    picture: what `timeline` or `draw_merge_graph` returned, or any matplotlib Axes or Figure. Of an Axes, the whole
        figure is written.
    file: the name or path of the file. It must end in .svg, .pdf or .png; otherwise, ScheduleError is raised.

    A PNG has 200 dots per inch, or fewer if it would have more than 100 million pixels, or 65,000 on one side.
    """
    with loading("matplotlib", "import matplotlib"):
        from .primitives.files import DATES, image

    if isinstance(picture, SvgFigure):  # it was drawn before the browser had loaded matplotlib
        picture = _draw(picture.sheet, None)
    if not hasattr(picture, "figure"):
        remedy = "pass what timeline or draw_merge_graph returns, or use a Player's save_html"
        raise ScheduleError(f"{short(picture)} is not a figure; {remedy}")
    ending = Path(file).suffix.lower()
    if ending not in DATES:
        raise ScheduleError(f"{short(str(file))}: the file name must end in .svg, .pdf or .png")
    whole: Any = picture.figure.figure  # an Axes can be in a subfigure
    Path(file).write_bytes(image(whole, ending))
