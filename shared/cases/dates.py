"""Format the dates and deadlines of cases, in the office's time zone and the user's language."""

from collections.abc import Callable, Iterable
from datetime import date, datetime

from shared.cases.layout import Cell
from shared.language.english import agree
from shared.pages import t, words
from shared.time.periods import is_day

_SOON_DAYS = 7


def format_day(value: date | str) -> str:
    """Format a date, its ISO text or a time's local date, without the weekday."""
    if isinstance(value, str):
        return format_day(date.fromisoformat(value)) if is_day(value) else words.on_day(value)
    day = local_day(value) if isinstance(value, datetime) else value
    return words.short_date(day, local_day(words.now()))


def day_formatter(values: Iterable[date | str | None]) -> Callable[[date | str], str]:
    """Return one format for dates that are shown together: with the year, if any one needs it."""
    this_year = str(local_day(words.now()).year)
    days = (local_day(value) if isinstance(value, datetime) else value for value in values)
    if all(str(day).startswith(this_year) for day in days if day):
        return format_day
    return _format_full_day


def _format_full_day(value: date | str) -> str:
    return words.full_date(local_day(value) if isinstance(value, datetime) else value)


def format_moment(at: datetime) -> str:
    return f"{format_day(at)} {words.clock(at)}"


def due_cell(due: datetime) -> Cell:
    """State a deadline as the days left or overdue or, if it is distant, as its date."""
    days = (local_day(due) - local_day(words.now())).days
    clock = words.clock(due)
    if days < 0:
        text = t(f"逾期{-days}天", agree(f"{-days} day[s] overdue", -days))
    elif due < words.now():
        text = t(f"{clock}起逾期", f"Overdue since {clock}")
    elif days == 0:
        by_clock = t(f"今天{clock}到期", f"Due today at {clock}")
        text = t("今天到期", "Due today") if clock == "23:59" else by_clock
    elif days <= _SOON_DAYS:
        text = t(f"还有{days}天", agree(f"{days} day[s] left", days))
    else:
        return Cell(format_day(due), order=due.timestamp())
    return Cell(text, "danger" if due < words.now() else "warning", order=due.timestamp())


def local_day(at: datetime) -> date:
    return at.astimezone(words.zone()).date()
