"""Words as names in a schedule, and as letters in a text."""

WORDS = """
    her me my the The it its their this all nobody add adds merge set removed syncs purge deliver to as at on from with
    and is step time shows = : ; , . ... 's @ @5 -> <-> # // ``` ~~~ > - * [ ] { ( ) " ' “ ” ’ « \\ 0 1 -1 5.0 1. 9:05
    2026-06-19 03/04/2024 2026-06-19T14:18:00Z 1781878680 ERROR op device item x=1 a,b etc.
    \u200b \ufeff e\u0301 \x1b[0m
""".split()


def single_letters(schedule):
    """The same events, but an insert for each letter of a word."""
    for kind, *arguments in schedule:
        if kind == "insert":
            name, position, word = arguments
            yield from ((kind, name, position + place, letter) for place, letter in enumerate(word))
        else:
            yield kind, *arguments
