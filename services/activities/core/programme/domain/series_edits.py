"""Carry an edit of one week of a series over to a later week.

An *exception* is a value that was edited in one week alone. Suppose that every week has 10 places,
except the third, which was changed to 6. If the organiser raises the series to 12, the other weeks
get 12 and the third keeps its 6.

That is a three-way merge: ``old`` and ``new`` are the edited week's value before and after (10 and
12), and ``own`` is the later week's value (6).

A week lists its ``exceptions``. In a week without that list, every difference counts as an
exception.
"""

from collections.abc import Hashable, Sequence
from dataclasses import dataclass
from datetime import datetime, time, timedelta, tzinfo
from typing import Any, Final

from services.activities.core.programme.domain.case_links import to_coordinates
from services.activities.core.programme.domain.counterparts import (
    get_id,
    get_origin,
    match_counterparts,
)
from services.activities.core.programme.domain.records import (
    Activity,
    ActivityChanges,
    Record,
    Role,
    Shift,
    fill_defaults,
    required,
)
from services.activities.core.programme.domain.role_credits import get_credit_type
from services.activities.core.programme.domain.validation import role_without_id
from services.activities.core.programme.domain.weekly_series import (
    add_local_time,
    copy_role,
    copy_shift,
    list_active_shifts,
    monday_of,
)
from shared.contracts.activity_fields import FIELDS_BY_NAME, with_defaults

_LOCATION_FIELDS = ("address", "point", "place_id")  # merged together to keep them consistent
_WINDOW_FIELDS: Final = ("opens_at", "closes_at")
_SET_FIELDS = ("qualifications", "belongs_to")  # additions and removals are carried item by item
_NESTED_FIELDS = ("check_in", "course")


@dataclass(frozen=True, slots=True)
class WeekEdit:
    """The fields to change in a week, and the names of those where it keeps an exception."""

    fields: dict[str, Any]
    kept: tuple[str, ...]


def carry_over(
    sent: Record, old: Activity, new: Activity, week: Activity, zone: tzinfo
) -> WeekEdit:
    """Return the edit of ``week`` that corresponds to the edit from ``old`` to ``new``.

    Only a sign-up window that was ``sent`` is carried; otherwise each week's follows its shifts.
    """
    window: ActivityChanges = {
        "opens_at": sent.get("opens_at", old["opens_at"]),
        "closes_at": sent.get("closes_at", old["closes_at"]),
    }
    merge = _WeekMerge(fill_defaults(old), fill_defaults(new) | window, fill_defaults(week), zone)
    fields = merge.fields()
    return WeekEdit(fields, tuple(sorted(merge.kept)))


def exceptions_after(old: Activity, new: Activity, *, whole_series: bool) -> list[str]:
    """Return a week's exceptions after an edit of that week alone, or of its series.

    An edit of the series makes the edited values the usual ones, so they stop being exceptions.
    """
    before = _overridable_values(old)
    after = _overridable_values(new)
    edited = {key for key in before | after if before.get(key) != after.get(key)}
    exceptions = set(old["exceptions"])
    return sorted(exceptions - edited if whole_series else exceptions | edited)


class _WeekMerge:
    """One week's merge. ``kept`` collects the fields where the edit gave way to an exception."""

    def __init__(self, old: Activity, new: Activity, week: Activity, zone: tzinfo) -> None:
        self.old = old
        self.new = new
        self.week = week
        self.zone = zone
        self.kept: set[str] = set()
        self.counterparts = self._match_shifts()
        self.distance = self._distance()

    def fields(self) -> dict[str, Any]:
        edited = [name for name in FIELDS_BY_NAME if self.old.get(name) != self.new.get(name)]
        fields = {name: self._field(name) for name in edited if name not in _LOCATION_FIELDS}
        if set(edited) & set(_LOCATION_FIELDS):
            fields |= self._location()
        return fields

    def _choose(self, field: str, key: str, old: Any, new: Any, own: Any) -> Any:
        """Return the edited value, unless the week's own value is an exception.

        ``key`` is the value's name in ``exceptions``: a field such as "title" or "check_in.radius",
        "location", a shift's id for its times, or "<role id>.places". It must agree with
        ``_overridable_values``. ``field`` is the activity's field to report in ``kept``.
        """
        if new in (old, own):  # not edited, or the week already has the new value
            return own
        is_exception = "exceptions" not in self.week or key in self.week["exceptions"]
        if own != old and is_exception:
            self.kept.add(field)
            return own
        return new

    def _field(self, name: str) -> Any:
        versions: list[Record] = [self.old, self.new, self.week]
        old, new, own = (version[name] for version in versions)
        if name == "shifts":
            return self._shifts()
        if name in _SET_FIELDS:
            retained = [item for item in own if item in new or item not in old]
            return retained + [item for item in new if item not in old and item not in own]
        if name in _NESTED_FIELDS and old and new and own:
            return {
                key: self._choose(name, f"{name}.{key}", old.get(key), new[key], own.get(key))
                for key in new
            }
        if name in _WINDOW_FIELDS:  # move the times into the later week before comparing them
            old, new = (at and add_local_time(at, self.distance, self.zone) for at in (old, new))
        return self._choose(name, name, old, new, own)

    def _location(self) -> dict[str, Any]:
        old, new, own = map(_location, (self.old, self.new, self.week))
        chosen = self._choose("address", "location", old, new, own)
        # The result is the input of an edit, which takes latitude and longitude and not GeoJSON.
        return {**chosen, "point": to_coordinates(chosen["point"])}

    def _match_shifts(self) -> dict[str, Shift]:
        """Return the later week's shift for each shift of the edited week, by the latter's id."""

        def times_and_roles(shift: Shift) -> Hashable:
            return self._weekday_and_times(shift), frozenset(
                role["name"] for role in shift["roles"]
            )

        sources = self.old["shifts"]
        targets = self.week["shifts"]
        if len(sources) == len(targets) == 1 and "exceptions" not in self.week:
            return {sources[0]["shift_id"]: targets[0]}
        return match_counterparts(
            sources, targets, get_origin, times_and_roles, self._weekday_and_times
        )

    def _distance(self) -> timedelta:
        """Return the days between the two weeks: whole weeks, unless every shift was moved."""
        distances = [
            self._days(shift["start"], self.counterparts[shift["shift_id"]]["start"])
            for shift in self.old["shifts"]
            if shift["shift_id"] in self.counterparts
        ]
        first, later = (
            monday_of(required(activity["starts_at"]), self.zone)
            for activity in (self.old, self.week)
        )
        whole_weeks = [distance for distance in distances if distance.days % 7 == 0]
        return (whole_weeks or distances or [later - first])[0]

    def _shifts(self) -> list[Record]:
        """Return the later week's shifts, with the edit's changes, removals and additions."""
        edited = {shift["shift_id"]: shift for shift in list_active_shifts(self.new)}
        merged: dict[str, Record] = {
            shift["shift_id"]: shift for shift in list_active_shifts(self.week)
        }
        for old in list_active_shifts(self.old):
            new = edited.pop(old["shift_id"], None)
            own = self.counterparts.get(old["shift_id"])
            if new == old:
                continue
            # This week lacks the shift, so a change to it is reported as not applied. So is a
            # removal in a week without ``exceptions``, where the match may have failed.
            if own is None or own["cancelled"] is not None:
                if new or "exceptions" not in self.week:
                    self.kept.add("shifts")
            elif new:
                roles = self._roles(old["roles"], new["roles"], own["roles"])
                merged[get_id(own)] = {**own, **self._times(old, new, own), "roles": roles}
            elif self._follows_removal(old, own):
                del merged[get_id(own)]
        # The loop took the old shifts out of ``edited``, which leaves the added ones.
        return [*merged.values(), *self._added_shifts([*edited.values()])]

    def _follows_removal(self, old: Shift, own: Shift) -> bool:
        """Return whether a removed shift leaves this week too. One with its own times stays."""
        chosen = self._choose(
            "shifts",
            get_id(own),
            self._weekday_and_times(old),
            new=None,
            own=self._weekday_and_times(own),
        )
        return chosen is None

    def _added_shifts(self, added: Sequence[Shift]) -> list[Record]:
        """Copy new shifts, except where the week already has an extra one at that time."""
        extra = [shift for shift in self.week["shifts"] if shift not in self.counterparts.values()]
        existing_times = {(shift["start"], shift["end"]) for shift in extra}
        copies = [copy_shift(shift, self.distance, self.zone) for shift in added]
        fresh = [shift for shift in copies if (shift["start"], shift["end"]) not in existing_times]
        if len(fresh) < len(copies):
            self.kept.add("shifts")
        return fresh

    def _times(self, old: Shift, new: Shift, own: Shift) -> dict[str, datetime]:
        """Return a shift's edited start and end: the same day offset, at the new time of day."""
        old_times, new_times, own_times = map(self._weekday_and_times, (old, new, own))
        if own_times != old_times:
            chosen = self._choose("shifts", get_id(own), old_times, new_times, own_times)
            if chosen == own_times:  # this week keeps its own times
                return {}
        times = {}
        for name in ("start", "end"):
            if old[name] == new[name]:
                continue
            before, after, current = (
                shift[name].astimezone(self.zone) for shift in (old, new, own)
            )
            day = current.date() + (after.date() - before.date())
            clock = current.time() if after.time() == before.time() else after.time()
            times[name] = datetime.combine(day, clock, self.zone).astimezone(own[name].tzinfo)
        return times

    def _roles(
        self, before: Sequence[Role], after: Sequence[Role], current: Sequence[Role]
    ) -> list[Record]:
        """Merge one shift's roles. A removed role is removed here too, even if it was edited."""
        counterparts = match_counterparts(before, current, get_origin, lambda role: role["name"])
        edited = {get_id(role): role for role in after}
        merged: dict[str, Record] = {get_id(role): role for role in current}
        for old in before:
            new = edited.pop(get_id(old), None)
            own = counterparts.get(get_id(old))
            if new and own:
                merged[get_id(own)] = self._role(old, new, own)
            elif own:
                del merged[get_id(own)]
            elif new and new != old:
                self.kept.add("shifts")
        names = {role["name"] for role in merged.values()}
        added = [copy_role(role) for role in edited.values() if role["name"] not in names]
        roles = [*merged.values(), *added]
        if len(added) < len(edited) or not roles:
            self.kept.add("shifts")
        return roles or list(current)  # never leave a shift without roles

    def _role(self, old: Role, new: Role, own: Role) -> Record:
        before, after, current = map(_role_values, (old, new, own))
        return dict(own) | {
            name: self._choose(
                "shifts", f"{get_id(own)}.{name}", before[name], value, current[name]
            )
            for name, value in after.items()
        }

    def _weekday_and_times(self, shift: Shift) -> tuple[int, time, time]:
        start = shift["start"].astimezone(self.zone)
        end = shift["end"].astimezone(self.zone)
        return start.weekday(), start.time(), end.time()

    def _days(self, first: datetime, second: datetime) -> timedelta:
        return second.astimezone(self.zone).date() - first.astimezone(self.zone).date()


def _overridable_values(activity: Activity) -> dict[str, Any]:
    """Return everything that can be an exception, by its key."""
    fields = with_defaults(activity)
    values = {
        name: fields[name] for name in FIELDS_BY_NAME if name not in ("shifts", *_LOCATION_FIELDS)
    }
    values["location"] = _location(fields)
    for name in _NESTED_FIELDS:
        values |= {f"{name}.{key}": value for key, value in (fields[name] or {}).items()}
    for shift in activity["shifts"]:
        values[get_id(shift)] = shift["start"], shift["end"]
        for role in shift["roles"]:
            values |= {
                f"{get_id(role)}.{name}": value for name, value in _role_values(role).items()
            }
    return values


def _role_values(role: Role) -> dict[str, Any]:
    return {"minimum": None, **role_without_id(role), "gives": get_credit_type(role)}


def _location(activity: Record) -> dict[str, Any]:
    return {name: activity[name] for name in _LOCATION_FIELDS}
