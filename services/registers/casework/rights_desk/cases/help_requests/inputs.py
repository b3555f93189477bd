"""The inputs that several of a help request's transitions share, and the check of their dates."""

from services.registers.casework.rights_desk.cases.help_requests.fields import optional_day
from services.registers.casework.rights_desk.domain import errors
from shared.cases import CaseChange, CaseField

EARLIEST_DAY = "2000-01-01"


def checked_day(change: CaseChange, name: str, first: str, last: str | None = None) -> str:
    """Return the date input ``name``, by default today.

    Raises DateOutOfOrder unless it lies from ``first`` to ``last``, which also defaults to today.
    """
    today = change.today.isoformat()
    day: str = change.values.get(name) or today
    if not first <= day <= (last or today):
        raise errors.DateOutOfOrder(field=name, first=first, last=last or today)
    return day


def text_input(zh: str, en: str) -> CaseField:
    return CaseField(name="text", zh=zh, en=en, minimum=1, maximum=5000)


ANSWER_DAY = optional_day(name="day", zh="答复日期", en="date answered")
