"""Read dates and times of day, as people and programs write them, as integers."""

import re
from collections.abc import Sequence
from contextlib import suppress
from datetime import UTC, datetime, timedelta
from math import ceil

from ...base.errors import ScheduleError
from ...base.words import short

MONTHS = "jan feb mar apr may jun jul aug sep oct nov dec".split()
NAMED = rf"(?:{'|'.join(MONTHS)})[a-z]*\.?"
CLOCK = r"\d\d?:\d\d(?::\d\d(?:[.,]\d+)?)?(?: ?[ap]m\b)?"
DAY = r"(?:\d{4}[-/.]\d\d?[-/.]\d\d?|\d\d?[-/.]\d\d?[-/.](?:\d{4}|\d\d))"
LONG = rf"(?:{NAMED} +\d\d?(?:,? \d{{4}})?|\d\d?\.? {NAMED}(?: \d{{4}})?|\d\d?\.\d\d?\.),?"  # only before a time of day
ZONE = r"(?:Z| ?[+-]\d\d:?\d\d|[+-]\d\d)"
MOMENT = rf"(?:(?:{DAY}(?:T|,? )|{LONG} ){CLOCK}{ZONE}?|{DAY})"
SCIENTIFIC = re.compile(r"(\d)(?:[.,](\d{1,30}))?[Ee]\+(\d\d?)", re.ASCII)  # as a spreadsheet may write a number
GROUPED = re.compile(r"\+?[1-9]\d{0,2}\.000", re.ASCII)  # in many languages, 1.000 is a thousand
DECIMAL = re.compile(r"(\d{1,1000})(?:\.(\d+))?", re.ASCII)
UNIX_SECONDS = range(10**9, 10**12)  # a larger Unix time counts in a finer unit
UNIX_FRACTION = re.compile(r"\b\d{10,12}\.(\d*[1-9])0*", re.ASCII)
CLOCK_FRACTION = re.compile(r":\d\d[.,](\d{6,}[1-9]|\d{1,6})")  # without zeros after the microseconds
TWO_NUMBERS = "{} can mean two numbers; write it without a point"
EPOCH = datetime(1970, 1, 1, tzinfo=UTC)
LEAP_YEAR = 1972  # in which a log without years begins
COMPARABLE = [{"clock"}, {"date"}, {"s", "n"}, {"ms", "n"}]  # the sorts of times that one text can have together


def _decimal_places(fractions: Sequence[str]) -> int:
    """Return 0, 3, 6 or 9, for the unit that some fractions of a second need."""
    longest = max(map(len, fractions), default=0)
    return min(3 * ceil(longest / 3), 9)


def _time_of_day(clock: str) -> timedelta:
    """Return how many whole seconds after midnight a CLOCK is. Raises ValueError if no clock shows that."""
    clock = clock.lower()
    hour, minute, *rest = map(int, re.findall(r"\d+", clock)[:3])
    second = rest[0] if rest else 0
    last_hour = 12 if "am" in clock else 23
    if hour > last_hour or minute >= 60 or second > 60:  # 60 is a leap second
        raise ValueError(clock)
    if "m" in clock:
        hour = hour % 12 + (12 if "pm" in clock else 0)
    return timedelta(hours=hour, minutes=minute, seconds=second)


def _offset(zone: str) -> timedelta:
    """Return how far a ZONE, or "", is ahead of UTC. Raises ValueError if there is no such zone."""
    digits = re.sub(r"\D", "", zone).ljust(4, "0")
    ahead = _time_of_day(f"{digits[:2]}:{digits[2:]}")
    return -ahead if "-" in zone else ahead


class Calendar:
    """A reader of the times in one text, in which all follow the same habits."""

    def __init__(self, text: str):
        self.digits = _decimal_places(CLOCK_FRACTION.findall(text))  # of its dates and times of day
        self.unix_digits = _decimal_places(UNIX_FRACTION.findall(text))
        pairs = [[*map(int, pair)] for pair in re.findall(r"(?<![\d/-])(\d\d?)[/-](\d\d?)[/-]\d\d", text)]
        self.day_first = any(one > 12 for one, _ in pairs) or (None if all(two < 13 for _, two in pairs) else False)
        self.latest, self.sorts = 0, set[str]()
        self._has_fraction = False  # whether the time of an event was a Unix time with a fraction
        self.ticks = 0  # how many of the times make a second; 0 as long as they are plain numbers
        self.previous: datetime | None = None  # the last date that was the time of an event
        self.unclear = ""  # why a date was not read as a number

    def scales_needlessly(self) -> bool:
        """Return whether Unix times got a finer unit only because of a number that has turned out to be a value."""
        return self.unix_digits > 0 and bool(self.sorts) and not self._has_fraction

    def number(self, word: str) -> int | None:
        """Return a number, a date or a time of day as an integer, or None if a word is none of these.

        The result is also None for a date that can be read in two ways, because it may be a name; `unclear` says why.
        """
        if GROUPED.fullmatch(word):
            self.unclear = TWO_NUMBERS.format(short(word))
            return None
        if found := DECIMAL.fullmatch(word):
            whole, decimals = found.groups("")
            return self.plain_number(int(whole), decimals)
        if found := SCIENTIFIC.fullmatch(word):
            return self._scientific(found)
        if not re.fullmatch(rf"{MOMENT}|{CLOCK}", word, re.ASCII | re.IGNORECASE):
            return None
        written = word
        if ":" not in word:
            word += " 0:00"
        date, clock, zone = re.split(f"(?i)({CLOCK})", word, maxsplit=1)
        try:
            since = self.day(date) - EPOCH + _time_of_day(clock) - _offset(zone)
        except ScheduleError as error:
            self.unclear = str(error)
            return None
        except ValueError:
            self.unclear = f"{short(written)} is not a valid date or time; correct it"
            return None
        decimals = "".join(CLOCK_FRACTION.findall(clock))
        return self._in_ticks(since // timedelta(seconds=1), decimals, self.digits)

    def plain_number(self, whole: int, decimals: str = "") -> int | None:
        """Return a number as an integer, or None. Only a Unix time can have a fraction; a spreadsheet may write 5.0."""
        if whole in UNIX_SECONDS:
            return self._in_ticks(whole, decimals, self.unix_digits)
        return None if decimals.strip("0") else whole

    def _in_ticks(self, seconds: int, decimals: str, digits: int) -> int | None:
        """Return a time in the unit that has so many `digits` after the point, or None if it would lose one."""
        decimals = decimals.rstrip("0")
        if len(decimals) > digits:
            self.unclear = "a time can have at most nine decimal places; round it"
            return None
        fraction = int(decimals.ljust(digits, "0") or 0)
        return max(seconds * 10**digits + fraction, 0)

    def _scientific(self, found: re.Match[str]) -> int | None:
        """Return a number such as 1.2E+01, if it is an integer and all its digits are written."""
        first, decimals, exponent = found.groups("")
        places = int(exponent)
        if len(decimals) < places:
            self.unclear = f"{short(found[0])} may be rounded; write the number with all its digits"
            return None
        return self.plain_number(int(first + decimals[:places]), decimals[places:])

    def day(self, text: str) -> datetime:
        """Return the day that a date names; without a date, the first day."""
        numbers = re.findall(r"\d+", text)
        if not numbers:
            return EPOCH
        if name := re.search("|".join(MONTHS), text.lower()):
            day, *year = sorted(numbers, key=len)
            month = str(MONTHS.index(name[0]) + 1)
        elif len(numbers[0]) == 4:
            (*year, month, day) = numbers
        else:
            day, month, *year = numbers
            if "." not in text:
                if self.day_first is None and day != month:
                    raise ScheduleError(f"{short(text.strip(' ,T'))} can mean two days; write dates as 2024-12-31")
                day, month = (day, month) if self.day_first else (month, day)
        if not year:
            return self.day_without_year(int(month), int(day))
        full = int(year[0]) + 2000 * (len(year[0]) == 2)
        return datetime(full, int(month), int(day), tzinfo=UTC)

    def day_without_year(self, month: int, day: int) -> datetime:
        """Return the day that follows the previous date. Lines can be a little out of order, also around new year."""
        named = datetime(LEAP_YEAR, month, day, tzinfo=UTC)
        if self.previous is None:
            return named
        year = self.previous.year
        days_later = (named - self.previous.replace(year=LEAP_YEAR)).days
        if days_later < -183:
            year += 1
        elif days_later > 358:
            year -= 1
        try:
            return named.replace(year=year)
        except ValueError:
            raise ScheduleError("the year of 29 February is not clear; write dates as 2024-02-29") from None

    def use(self, word: str) -> None:
        """Note that a word is the time of an event. Raises ScheduleError if it cannot be compared with those before."""
        number = self.number(word) or 0
        if UNIX_FRACTION.fullmatch(word):
            self._has_fraction = True
        sort = "date"
        if DECIMAL.fullmatch(word) or SCIENTIFIC.fullmatch(word):
            size = float(word.replace(",", "."))
            sort = "ms" if size >= 10**12 else "s" if size >= 10**9 else "n"
        elif re.fullmatch(CLOCK, word, re.IGNORECASE):
            sort = "clock"
            if self.latest - number > 6 * 3600 * 10**self.digits:
                raise ScheduleError(f"{word} is much earlier than the time before; if it is the next day, write dates")
            self.latest = max(self.latest, number)
        groups = [*COMPARABLE, {"date", "s"}] if self.digits == self.unix_digits else COMPARABLE  # in the same unit
        if not any({sort, *self.sorts} <= group for group in groups):
            raise ScheduleError(f"{short(word)} cannot be compared with the times before; write all in the same way")
        self.sorts.add(sort)
        if sort in ("date", "clock"):
            self.ticks = 10**self.digits
        if sort == "date":
            with suppress(OverflowError):  # the end of the year 9999
                self.previous = EPOCH + timedelta(seconds=number // self.ticks)
