"""Random schedules with late states and resets, and their right results."""

from random import Random

from tests.meaning import History, possible

NAMES = ["a", "b", "c"]


def random_history(family, seed):
    """A schedule with late states and resets, and what the replicas that have not left should show after each step."""
    chance, history, schedule, right = Random(seed), History(family, NAMES), [], []
    for k in range(25):
        late = [("deliver", *chance.sample(NAMES, 2), chance.randint(0, k))]
        resets = [("reset", chance.choice(NAMES))] if seed % 3 == 0 and k == 12 else []
        events = [event for event in possible(history, ["x", "y"]) if event[0] != "depart" or k > 20]
        events += filter(history.can, late)
        kind = chance.choice(sorted({event[0] for event in events}))
        schedule.append(chance.choice(resets or [event for event in events if event[0] == kind]))
        history.do(schedule[-1])
        right.append({name: history.view(name) for name in NAMES if name not in history.left})
    return schedule, right
