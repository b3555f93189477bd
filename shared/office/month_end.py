"""The card on Today that leads an office through the end of its month.

Each service reads ``MonthStep``s from its own records; nothing is stored for the card. The steps of
one job make one line. For example, the hours service has a step for the county's form and the
activities service one for the bulletin, and both belong to the line "Send the papers". A job
without steps is one that the office does not do, and has no line.
"""

from collections.abc import Iterable, Sequence
from datetime import date, timedelta
from typing import Literal, NamedTuple

from shared.pages import t
from shared.replicas.records import OrganisationReplica
from shared.replicas.volunteers import Replicas
from shared.security.auth import Identity
from shared.time.dates import add_months
from shared.time.periods import reported_month

Job = Literal["attendance", "activities", "papers", "rota"]
State = Literal["open", "waiting", "optional", "done"]
"""A step is "waiting" for time or for a colleague. An "optional" one holds up no line."""

_LAST_DAYS = timedelta(days=7)
_SUPERVISING_LEVELS = ("city", "county")


class MonthStep(NamedTuple):
    """The state of one duty's or one paper's part in a job, in the user's language."""

    job: Job
    state: State
    detail: Sequence[str]
    label: str
    href: str
    shortcut: str = ""
    """An address to post to, which does the step without the page at ``href`` and its warnings."""
    links: Sequence[tuple[str, str]] = ()
    """The label and address of each further link, such as a record that the step counts."""


class ClosingMonth(NamedTuple):
    """The month that an office is closing. ``first`` is its first day."""

    office: OrganisationReplica
    first: date

    @property
    def next_first(self) -> date:
        return add_months(self.first, 1)

    @property
    def closing_since(self) -> date:
        return self.next_first - _LAST_DAYS

    @property
    def is_supervising(self) -> bool:
        """Whether those below close their own months. A county's towns do; villages do not."""
        return self.office["level"] in _SUPERVISING_LEVELS


class Line(NamedTuple):
    """A job. ``button`` is the step to take next or, once all are done, to look at."""

    job: Job
    title: str
    is_done: bool
    steps: list[MonthStep]
    button: MonthStep


class MonthCard(NamedTuple):
    title: str
    lines: list[Line]
    next_job: Job | None


def find_ending_month(today: date) -> date | None:
    """Return the first day of the month that is ending: from its last week until the next 15th.

    >>> find_ending_month(date(2026, 12, 25)), find_ending_month(date(2027, 1, 15))
    (datetime.date(2026, 12, 1), datetime.date(2026, 12, 1))
    >>> find_ending_month(date(2027, 1, 16)) is None
    True
    """
    first = reported_month(today)
    return first if today >= add_months(first, 1) - _LAST_DAYS else None


def find_closing_month(by: Identity, today: date, replicas: Replicas) -> ClosingMonth | None:
    """Return the month that the caller's highest organisation is closing, if it is time to."""
    first = find_ending_month(today)
    office = replicas.highest(by.paths("organiser")) if first else None
    return ClosingMonth(office, first) if office and first else None


def build_card(steps: Iterable[MonthStep], today: date) -> MonthCard | None:
    """Join the services' steps. An office that has recorded nothing has no card."""
    first = find_ending_month(today)
    steps = list(steps)
    if first is None or all(step.job == "papers" for step in steps):
        return None
    if any(step.job == "attendance" and step.state != "done" for step in steps):
        # A paper's own page warns that its figures are incomplete.
        steps = [step._replace(shortcut="") for step in steps]
    following = add_months(first, 1)
    titles: dict[Job, str] = {
        "attendance": t("确认考勤", "Confirm attendance"),
        "activities": t("登记活动", "Record activities"),
        "papers": t("报送材料", "Send the papers"),
        "rota": t(f"安排{following.month}月值班", f"Arrange duty for {following:%B}"),
    }
    lines = [
        _build_line(job, title, own)
        for job, title in titles.items()
        if (own := [step for step in steps if step.job == job])
    ]
    to_do = (line.job for line in lines if not line.is_done and line.button.state != "waiting")
    title = t(f"{first.month}月工作收尾", f"Close {first:%B}")
    return MonthCard(title, lines, next(to_do, None))


def _build_line(job: Job, title: str, steps: list[MonthStep]) -> Line:
    states = {step.state for step in steps}
    is_done = "done" in states and not states & {"open", "waiting"}
    order = ("done",) if is_done else ("open", "waiting", "optional")
    button = next(step for state in order for step in steps if step.state == state)
    return Line(job, title, is_done, steps, button)
