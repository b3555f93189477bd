"""Statutory deadlines for pending tasks: who is responsible, when each is due and if it is late.

Under order 67, service is recorded within 10 working days after the activity ends (article 11), and
errors that volunteers report are checked and corrected (articles 12 and 13). Crediting is
automatic, so only manual steps can be late.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import date, datetime, tzinfo
from typing import Any, Self

from services.hours.core.rules.domain.book import Source
from shared.time.working_days import WorkingDays

CLOSE = "close_activity"
APPROVE = "approve_back_entry"
CHECK = "check_correction"
DECIDE = "decide_correction"
LONG_DAY = "approve_long_day"
OBJECTION = "decide_objection"
_RESPONSIBLE_ROLES = {CLOSE: "organiser", CHECK: "organiser"}
REMINDER_DAYS = 3
"""Working days before the deadline at which a reminder is sent."""


@dataclass(frozen=True, slots=True)
class Deadline:
    """A pending task with its deadline.

    ``about`` is the id of the pending record, ``since`` the start of the period, ``turn`` the
    responsible role, ``person_id`` the person in charge if any, and ``left`` the working days
    remaining (negative when overdue).
    """

    kind: str
    about: str
    title: str
    organisation_id: str
    organisation_path: str
    turn: str
    person_id: str | None
    since: datetime
    due: date
    left: int
    late: bool
    record: Mapping[str, Any] = field(default_factory=dict, compare=False, repr=False)

    @property
    def stage(self) -> str | None:
        """Return the reminder stage: "late", "soon" or None."""
        if self.late:
            return "late"
        return "soon" if self.left <= REMINDER_DAYS else None


@dataclass(frozen=True, slots=True)
class DeadlineCalendar:
    """The rules, calendar and current date needed to compute deadlines."""

    rules: Source
    days: WorkingDays
    zone: tzinfo
    today: date
    _deadlines: dict[tuple[date, int], tuple[date, int]] = field(default_factory=dict, init=False)

    @classmethod
    def at(cls, now: datetime, rules: Source, days: WorkingDays, zone: tzinfo) -> Self:
        return cls(rules, days, zone, now.astimezone(zone).date())

    def deadline(self, began: date, working_days: int) -> tuple[date, int]:
        """Return the last day and the working days left. Many deadlines share them."""
        if (key := (began, working_days)) not in self._deadlines:
            due = self.days.after(*key)
            self._deadlines[key] = due, self.days.between(self.today, due)
        return self._deadlines[key]


def build_deadline(
    kind: str, row: Mapping[str, Any], since: datetime, calendar: DeadlineCalendar
) -> Deadline:
    """Build the deadline for a record that has been pending from ``since``.

    ``row`` has _id, title or activity_title, organisation_id, organisation_path and optionally
    person_in_charge_id.
    """
    began = since.astimezone(calendar.zone).date()
    path = row["organisation_path"]
    due, left = calendar.deadline(began, calendar.rules.rules_for(path, began).recording_days)
    return Deadline(
        kind,
        row["_id"],
        row.get("title") or row.get("activity_title") or "",
        row["organisation_id"],
        path,
        _RESPONSIBLE_ROLES.get(kind, "coordinator"),
        row.get("person_in_charge_id"),
        since,
        due,
        left,
        calendar.today > due,
        row,
    )
