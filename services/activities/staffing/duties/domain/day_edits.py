"""Carry a change of a duty over to one of its days.

A day follows only where it has the duty's usual value. Whatever staff set for that day alone is its
own, and stays: a Tuesday that was moved to Wednesday, another address, or a third place.

The day's stored keys that matter here:

    duty_day      the date that it was created for, even if it has moved
    dropped_for   "settings", "holiday" or "closure"
    by_closure    it was cancelled because its organisation closed
    own_keys      names of _FIELD_GROUPS, shift ids (times), role ids (places) and "period"

A shift's ``origin`` links it to one of the duty's ``times``. Only a shift that was cancelled for
DUTY_CHANGED or DUTY_CLOSED may be reinstated here.
"""

from dataclasses import dataclass
from datetime import UTC, date, datetime, tzinfo
from typing import NamedTuple

from services.activities.core.programme.domain import validation
from services.activities.core.programme.domain.records import (
    Activity,
    ActivityChanges,
    Role,
    Shift,
    required,
    select_fields,
)
from services.activities.staffing.duties.domain import pattern
from services.activities.staffing.duties.domain.days_off import DayOff, find_closure, find_day_off
from services.activities.staffing.duties.domain.periods import settings_on
from services.activities.staffing.duties.domain.records import Duty, DutyTime
from shared.ids import id_from, new_id
from shared.language.stored_texts import DUTY_CHANGED, DUTY_CLOSED
from shared.time.working_days import WorkingDays

ROLE = "志愿者"
_FIELD_GROUPS = {
    "title": ("title",),
    "kind": ("kind",),
    "description": ("description",),
    "risks": ("risks",),
    "location": ("address", "place_id"),
    "qualifications": ("qualifications",),
}
"""The fields that a day copies from its duty. Those of one group are its own together."""


def copied_fields(settings: Duty) -> ActivityChanges:
    """Return the fields that each day takes from its duty."""
    names = [name for group in _FIELD_GROUPS.values() for name in group]
    fields = select_fields(settings, names)  # type: ignore[arg-type]
    return fields | {"description": settings["description"] or settings["title"]}


def shift_origin(duty: Duty, day: date, time_id: str) -> str:
    """Return the id that a shift shares with those at the same time in other weeks."""
    return id_from(duty["_id"], pattern.weekday_key(day), time_id)


def build_shift(settings: Duty, origin: str, day: date, time: DutyTime, zone: tzinfo) -> Shift:
    start, end = pattern.period_on(day, time, zone)
    role: Role = {
        "role_id": new_id(),
        "name": ROLE,
        "places": settings["places"],
        "origin": id_from(origin, "role"),
    }
    return {
        "shift_id": new_id(),
        "start": start.astimezone(UTC),
        "end": end.astimezone(UTC),
        "cancelled": None,
        "origin": origin,
        "roles": [role],
    }


def overlaps(first: Shift, second: Shift) -> bool:
    return first["start"] < second["end"] and second["start"] < first["end"]


class DayChanges(NamedTuple):
    """The changes to a day, and the value of its ``own_keys`` afterwards."""

    changes: ActivityChanges
    own_keys: list[str]


@dataclass(frozen=True, slots=True)
class DutyChange:
    """A duty before and after a change. The two are equal if only the calendar has changed."""

    old: Duty
    new: Duty
    first_day: date  # for a new person in charge; the duty dates its other settings itself
    calendar: WorkingDays
    zone: tzinfo
    now: datetime


def compute_day_changes(day: Activity, change: DutyChange) -> DayChanges:
    """Return what the change does to a day that is not over. Nothing is written."""
    # A day that may come back keeps following its duty. One that staff cancelled does not.
    follows_duty = day["status"] == "published" or day.get("by_closure") or day.get("dropped_for")
    if not follows_duty or day.get("voided"):
        return DayChanges({}, day.get("own_keys", []))
    editor = _DayEditor(day, change)
    if required(day["starts_at"]) <= change.now:
        return DayChanges(editor.close_remaining_shifts(), day.get("own_keys", []))
    changes = editor.edit_fields() | editor.edit_shifts()
    # ``starts_at`` becomes None if no shift is left, as when staff had cancelled the only one that
    # the duty keeps. Without ``dropped_for``, no later change brings the day back.
    if changes.get("starts_at", True) is None:
        changes = _drop(day, DayOff("settings", DUTY_CHANGED), change.now) | {"dropped_for": None}
        return DayChanges(changes, [])
    # The ``edit_`` methods fill ``editor.own_keys``, so it must be read after all of them.
    return DayChanges(changes | editor.edit_status(), sorted(editor.own_keys))


def _drop(day: Activity, off: DayOff, now: datetime) -> ActivityChanges:
    return {
        "status": "cancelled",
        "reason": off.reason,
        "cancelled_at": day.get("cancelled_at") or now,
        "is_dropped": True,
        "dropped_for": off.cause,
        "by_closure": False,
    }


class _DayEditor:
    def __init__(self, day: Activity, change: DutyChange) -> None:
        self.day = day
        self.change = change
        self.usual_date = date.fromisoformat(day["duty_day"])
        self.date = required(day["starts_at"]).astimezone(change.zone).date()
        self.before = settings_on(change.old, self.date)
        self.after = settings_on(change.new, self.date)
        self.own_keys: set[str] = set()

    def follows(self, key: str, value: object, before: object, after: object) -> bool:
        """Return whether a value of the day takes the duty's new one.

        An own value is recognised by differing from the usual one. ``own_keys`` remembers it while
        the two happen to be equal: a day's three places stay when the duty goes from 2 to 3 to 1.
        """
        is_own = value != before or key in self.day.get("own_keys", ())
        if is_own and value == after:
            self.own_keys.add(key)
        return not is_own and before != after

    def edit_fields(self) -> ActivityChanges:
        before = copied_fields(self.before)
        after = copied_fields(self.after)
        changes: ActivityChanges = {}
        for key, names in _FIELD_GROUPS.items():
            values = (select_fields(record, names) for record in (self.day, before, after))
            if self.follows(key, *values):
                changes |= select_fields(after, names)
        return changes | self._edit_person_in_charge()

    def _edit_person_in_charge(self) -> ActivityChanges:
        old_id = self.change.old["person_in_charge_id"]
        new_person_id = self.change.new["person_in_charge_id"]
        # The day keeps its own person in charge, unless she has left, is suspended or lost her
        # role.
        is_own = self.day["person_in_charge_id"] != old_id and not self.day.get("in_charge_gone")
        if old_id == new_person_id or is_own or self.date < self.change.first_day:
            return {}
        return {"person_in_charge_id": new_person_id}

    def edit_status(self) -> ActivityChanges:
        is_moved = self.date != self.usual_date
        duty = self._with_own_period(self.change.new) if is_moved else self.change.new
        off = find_day_off(duty, self.date, self.change.calendar, is_moved=is_moved)
        is_dropped = self.day.get("is_dropped", False)
        if off:
            is_same = is_dropped and off == (self.day.get("dropped_for"), self.day["reason"])
            return {} if is_same else _drop(self.day, off, self.change.now)
        if not is_dropped:
            return {}
        return {
            "status": "published",
            "reason": None,
            "cancelled_at": None,
            "is_dropped": False,
            "dropped_for": None,
        }

    def _with_own_period(self, duty: Duty) -> Duty:
        """Return the duty, with its period adjusted for a day that staff moved out of it.

        Such a day is held as long as its usual date is. For example, the last Wednesday may be held
        on the Thursday after the duty's last day.
        """
        is_own = not self.day.get("is_dropped") or "period" in self.day.get("own_keys", ())
        if not is_own or pattern.is_in_period(self.change.old, self.date):
            return duty
        self.own_keys.add("period")
        if not pattern.is_in_period(duty, self.usual_date):
            return duty
        return {**duty, "starts_on": self.date.isoformat(), "ends_on": None}

    def close_remaining_shifts(self) -> ActivityChanges:
        """Cancel a started day's coming shifts for a closure, or restore them if it is lifted."""
        is_closed = find_closure(self.change.new, self.date) is not None
        shifts = []
        for shift in self.day["shifts"]:
            is_ahead = shift["start"] > self.change.now
            if is_ahead and is_closed and shift["cancelled"] is None:
                shifts.append(self._cancel(shift, DUTY_CLOSED))
            elif is_ahead and not is_closed and shift["cancelled"] == DUTY_CLOSED:
                shifts.append(_reinstate(shift))
            else:
                shifts.append(shift)
        return self._with_shifts(shifts) if self.day["status"] == "published" else {}

    def edit_shifts(self) -> ActivityChanges:
        before = self._times_by_origin(self.before)
        after = self._times_by_origin(self.after)
        shifts = []
        for shift in self.day["shifts"]:
            origin = shift.get("origin", "")
            shifts.append(self._edit_shift(shift, before.get(origin), after.get(origin)))
        present = {shift.get("origin") for shift in shifts}
        for origin, time in after.items():
            # Add only the times that are new to the duty, so that a shift that staff removed stays
            # away.
            if origin in before or origin in present:
                continue
            added = build_shift(self.after, origin, self.date, time, self.change.zone)
            is_free = not any(overlaps(added, row) for row in shifts if row["cancelled"] is None)
            if is_free and added["start"] > self.change.now:
                shifts.append(added)
        return self._with_shifts(shifts)

    def _times_by_origin(self, settings: Duty) -> dict[str, DutyTime]:
        return {
            shift_origin(settings, self.usual_date, time["time_id"]): time
            for time in settings["times"]
        }

    def _edit_shift(self, shift: Shift, before: DutyTime | None, after: DutyTime | None) -> Shift:
        """Edit a shift whose usual times are ``before`` and ``after``; None if there is none."""
        if before and shift["cancelled"] is None:
            if after is None:
                return self._cancel(shift, DUTY_CHANGED)
            return self._edit_places(self._edit_times(shift, before, after))
        if after and not before and shift["cancelled"] == DUTY_CHANGED:
            usual = build_shift(self.after, shift["origin"], self.date, after, self.change.zone)
            if usual["start"] > self.change.now:
                roles = [self._with_usual_places(role, shift) for role in shift["roles"]]
                return {
                    **_reinstate(shift),
                    "start": usual["start"],
                    "end": usual["end"],
                    "roles": roles,
                }
        return shift

    def _edit_times(self, shift: Shift, before: DutyTime, after: DutyTime) -> Shift:
        """Return the shift with the new times, if it follows the duty and they lie ahead.

        A day that was moved as a whole takes the new times on its own date.
        """
        old = pattern.period_on(self.date, before, self.change.zone)
        start, end = pattern.period_on(self.date, after, self.change.zone)
        follows = self.follows(shift["shift_id"], (shift["start"], shift["end"]), old, (start, end))
        if follows and start > self.change.now:
            return {**shift, "start": start.astimezone(UTC), "end": end.astimezone(UTC)}
        return shift

    def _edit_places(self, shift: Shift) -> Shift:
        """Set the usual number, also below the number of people: nobody loses her place."""
        roles = []
        for role in shift["roles"]:
            places = role["places"]
            # The places of a full day can differ from the duty's although nobody chose that. A day
            # that staff never edited therefore counts as usual.
            # Such a day lacks the key "before", an undo snapshot unrelated to ``self.before``.
            if "before" not in self.day:
                places = self.before["places"]
            follows = self.follows(
                role["role_id"], places, self.before["places"], self.after["places"]
            )
            roles.append(self._with_usual_places(role, shift) if follows else role)
        return {**shift, "roles": roles}

    def _with_usual_places(self, role: Role, shift: Shift) -> Role:
        is_usual_role = role.get("origin") == id_from(shift["origin"], "role")
        return {**role, "places": self.after["places"]} if is_usual_role else role

    def _cancel(self, shift: Shift, reason: str) -> Shift:
        return {**shift, "cancelled": reason, "cancelled_at": self.change.now}

    def _with_shifts(self, shifts: list[Shift]) -> ActivityChanges:
        shifts.sort(key=lambda shift: (shift["start"], shift["shift_id"]))
        return {} if shifts == self.day["shifts"] else {"shifts": shifts, **validation.span(shifts)}


def _reinstate(shift: Shift) -> Shift:
    reinstated: Shift = {**shift, "cancelled": None}
    reinstated.pop("cancelled_at", None)
    return reinstated
