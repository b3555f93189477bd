"""A duty's cells and their seats."""

from collections.abc import Iterator
from dataclasses import dataclass, field
from datetime import date, datetime, timedelta
from typing import Literal

from services.activities.core.programme.domain.lifecycle import get_planned_end
from services.activities.core.programme.domain.records import Activity, Shift, counter_id
from services.activities.core.sign_ups.domain.edit_effects import is_held
from services.activities.core.sign_ups.domain.eligibility import Requirements
from services.activities.core.sign_ups.domain.records import Covering, EndingCause, Unrecorded
from services.activities.staffing.duties.domain import pattern
from services.activities.staffing.invitations.domain import weekly_slots
from shared.refusal import Refusal

SeatState = Literal["confirmed", "drafted", "removing"]


@dataclass(slots=True)
class Seat:
    """A person in a cell. A drafted seat with a ``problem`` takes no place and is not confirmed."""

    volunteer_id: str
    name: str
    state: SeatState
    sign_up_id: str | None = None
    is_standing: bool = False
    is_absent: bool = False
    unrecorded: Unrecorded | None = None  # why she has no attendance, yet is not marked absent
    is_unplanned: bool = False  # only a back-entry put her here
    problem: Refusal | None = None
    cause: EndingCause | None = None  # of a removal
    covering: Covering | None = None
    seeks_stand_in: bool = False
    children_along: int = 0

    @property
    def takes_place(self) -> bool:
        return self.state != "removing" and self.problem is None


@dataclass(slots=True, eq=False)
class Cell:
    """One role of one shift. ``slot`` is the same for its repeats in other weeks."""

    activity_id: str
    shift: Shift
    role_id: str
    role: str
    start: datetime  # local
    end: datetime
    planned_end: datetime  # later than ``end`` if the shift was ended early
    places: int
    slot: str
    day_parts: set[str]  # as in a profile's availability
    requirements: Requirements
    is_open: bool  # it can still be changed
    seats: list[Seat] = field(default_factory=list)

    @property
    def shift_id(self) -> str:
        return self.shift["shift_id"]

    @property
    def id(self) -> str:
        return counter_id(self.shift_id, self.role_id)

    @property
    def day(self) -> date:
        return self.start.date()

    @property
    def last_day(self) -> date:
        """The day after ``day`` for a night shift, unless it ends at midnight."""
        return (self.end - timedelta(microseconds=1)).date()

    @property
    def activity(self) -> Activity:
        return self.requirements.activity

    @property
    def confirmed(self) -> list[Seat]:
        """The people who have been notified of this shift, whatever the draft holds."""
        return [seat for seat in self.seats if seat.state != "drafted"]

    @property
    def surplus(self) -> int:
        """The people beyond its places, who stayed when their number was lowered."""
        taken = sum(seat.takes_place for seat in self.seats)
        return max(0, taken - self.places) if self.is_open else 0

    @property
    def missing(self) -> int:
        taken = sum(seat.takes_place for seat in self.seats)
        return max(0, self.places - taken) if self.is_open else 0

    def find_seat(self, volunteer_id: str) -> Seat | None:
        return next((seat for seat in self.seats if seat.volunteer_id == volunteer_id), None)


def build_cells(
    activity: Activity, requirements: Requirements, now: datetime, *, can_edit: bool
) -> Iterator[Cell]:
    """Yield an empty cell for each role of each shift that is held."""
    zone = requirements.zone
    # A course's lessons are taken together, not one by one.
    is_open = can_edit and activity["status"] == "published" and not activity.get("course")
    for shift in activity["shifts"]:
        start = shift["start"].astimezone(zone)
        end = shift["end"].astimezone(zone)
        if activity.get("voided") or not is_held(activity, shift):
            continue
        for role in shift["roles"]:
            by_time = f"{pattern.weekday_key(start)} {start:%H:%M} {role['name']}"
            yield Cell(
                activity_id=activity["_id"],
                shift=shift,
                role_id=role["role_id"],
                role=role["name"],
                start=start,
                end=end,
                planned_end=get_planned_end(activity, shift).astimezone(zone),
                places=role["places"],
                slot=role.get("origin", by_time) if activity.get("duty_id") else by_time,
                day_parts=weekly_slots(shift, zone),
                requirements=requirements,
                is_open=is_open and end > now,
            )
