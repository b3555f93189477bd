"""A shift and its state on the schedule.

A coming shift is "staffed" if it has the people that it needs. Otherwise it is "short", or
"not_open" until sign-up opens. A shift is *held* unless it is a draft or cancelled.
"""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime
from typing import Literal, NamedTuple

from services.activities.core.programme.domain.records import Activity, ShiftBase, ShiftView
from services.activities.core.programme.domain.role_credits import TRAINING, get_credit_type
from services.activities.core.programme.domain.staffing import Staffing, count_staffing

State = Literal["draft", "cancelled", "not_open", "short", "staffed", "running", "over"]


class ScheduledShift(NamedTuple):
    """A shift with its activity's details and its staffing."""

    shift_id: str
    activity_id: str
    title: str
    kind: str
    address: str
    organisation_id: str
    organisation_path: str
    person_in_charge_id: str
    team_ids: list[str]
    start: datetime
    end: datetime
    is_lesson: bool
    state: State
    staffing: Staffing

    @property
    def is_short(self) -> bool:
        return self.state == "short"

    @property
    def is_held(self) -> bool:
        return self.state not in ("draft", "cancelled")


@dataclass(frozen=True, slots=True)
class ShiftFilter:
    """Restrictions on a period's shifts. ``team_id`` matches activities reserved for that team."""

    team_id: str | None = None
    kind: str | None = None
    only_short: bool = False

    def apply(self, shifts: Iterable[ScheduledShift]) -> list[ScheduledShift]:
        return [
            shift
            for shift in shifts
            if (not self.team_id or self.team_id in shift.team_ids)
            and (not self.kind or self.kind == shift.kind)
            and (not self.only_short or shift.is_short)
        ]


def schedule_shift(activity: Activity, shift: ShiftView, now: datetime) -> ScheduledShift:
    staffing = count_staffing(shift["roles"])
    return ScheduledShift(
        shift_id=shift["shift_id"],
        activity_id=activity["_id"],
        title=activity["title"],
        kind=activity.get("kind") or "",
        address=activity.get("address") or "",
        organisation_id=activity["organisation_id"],
        organisation_path=activity["organisation_path"],
        person_in_charge_id=activity["person_in_charge_id"],
        team_ids=activity.get("team_ids") or [],
        start=shift["start"],
        end=shift["end"],
        is_lesson=any(get_credit_type(role) == TRAINING for role in shift["roles"]),
        state=get_state(activity, shift, staffing, now),
        staffing=staffing,
    )


def get_state(activity: Activity, shift: ShiftBase, staffing: Staffing, now: datetime) -> State:
    if activity["status"] == "cancelled" or shift["cancelled"] is not None:
        return "cancelled"
    if activity["status"] == "draft":
        return "draft"
    if shift["end"] <= now or activity["status"] != "published":
        return "over"
    if shift["start"] <= now:
        return "running"
    if not staffing.missing:
        return "staffed"
    opens_at = activity.get("opens_at")
    return "not_open" if opens_at and now < opens_at else "short"
