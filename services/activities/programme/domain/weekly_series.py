"""Repeat an activity weekly, and carry an edit of one week over to the later weeks.

A *week* is one activity of a weekly series. An *exception* is a value that was edited in one week
alone. Suppose that every week has 10 places, except the third, which was changed to 6. If the
organiser raises the series to 12, the other weeks get 12 and the third keeps its 6.

That is a three-way merge: ``old`` and ``new`` are the edited week's value before and after (10 and
12), and ``own`` is the later week's value (6).

A repeated shift or role stores the id of its original as ``origin``, and a repeated week lists its
``exceptions``. Weeks from earlier releases have neither: their shifts are matched by weekday and
time, and every difference counts as an exception.
"""

from collections.abc import Callable, Hashable, Sequence
from dataclasses import dataclass
from datetime import date, datetime, time, timedelta, tzinfo
from typing import Any, Final, TypeVar

from services.activities.programme.domain.case_links import to_coordinates
from services.activities.programme.domain.records import (
    Activity,
    ActivityChanges,
    Record,
    Role,
    Shift,
    fill_defaults,
    required,
)
from services.activities.programme.domain.role_credits import get_credit_type
from services.activities.programme.domain.validation import role_without_id
from shared.contracts.activity_fields import FIELDS_BY_NAME, with_defaults
from shared.refusal import Conflict

MAX_WEEKS = 26

Part = TypeVar("Part", Shift, Role)
_LOCATION = ("address", "point", "place_id")  # merged together to keep them consistent
_WINDOW: Final = ("opens_at", "closes_at")
_SETS = ("qualifications", "belongs_to")  # additions and removals are carried item by item
_NESTED = ("check_in", "course")


class NothingToRepeat(Conflict):
    zh = "活动没有场次，无法按周重复。"
    en = "This activity has no shifts to repeat."


def add_weeks(moment: datetime, weeks: int, zone: tzinfo) -> datetime:
    """Add whole weeks, keeping the local time in ``zone``."""
    return add_local_time(moment, timedelta(weeks=weeks), zone)


def add_local_time(moment: datetime, by: timedelta, zone: tzinfo) -> datetime:
    """Add ``by`` to the local wall-clock time."""
    local = moment.astimezone(zone).replace(tzinfo=None) + by
    return local.replace(tzinfo=zone).astimezone(moment.tzinfo)


def move_shifts(shifts: Sequence[Record], by: timedelta, zone: tzinfo) -> list[dict[str, Any]]:
    """Return the shifts with every start and end moved by the same offset."""
    return [
        {**shift, **{name: add_local_time(shift[name], by, zone) for name in ("start", "end")}}
        for shift in shifts
    ]


def monday_of(moment: datetime, zone: tzinfo) -> date:
    """Return the Monday of the local week."""
    day = moment.astimezone(zone).date()
    return day - timedelta(days=day.weekday())


def copy_shifts_to_week(shifts: Sequence[Shift], weeks: int, zone: tzinfo) -> list[dict[str, Any]]:
    """Copy the uncancelled shifts to a later week, without ids."""
    return [
        {
            "start": add_weeks(shift["start"], weeks, zone),
            "end": add_weeks(shift["end"], weeks, zone),
            "roles": [role_without_id(role) for role in shift["roles"]],
        }
        for shift in shifts
        if shift["cancelled"] is None
    ]


def weeks_until_future(starts_at: datetime | None, now: datetime, zone: tzinfo) -> int:
    """Return how many weeks to add for the start to be in the future.

    The minimum is 1, so that a copy never coincides with its original. Raises NothingToRepeat.
    """
    if starts_at is None:
        raise NothingToRepeat()
    weeks = max(1, (now - starts_at) // timedelta(weeks=1))
    while add_weeks(starts_at, weeks, zone) <= now:
        weeks += 1
    return weeks


def move_window(activity: Activity, weeks: int, zone: tzinfo) -> dict[str, datetime | None]:
    """Return the sign-up window moved by ``weeks``."""
    return {
        name: add_weeks(moment, weeks, zone) if (moment := activity[name]) else None
        for name in ("opens_at", "closes_at")
    }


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
    merge = _Merge(fill_defaults(old), fill_defaults(new) | window, fill_defaults(week), zone)
    fields = merge.fields()
    return WeekEdit(fields, tuple(sorted(merge.kept)))


def repeated_shifts(activity: Activity, number: int, zone: tzinfo) -> list[Record]:
    """Return the shifts for ``number`` weeks later, linked to their originals."""
    return [_copy_shift(shift, timedelta(weeks=number), zone) for shift in _active_shifts(activity)]


def find_repeated_shift(
    activity: Activity, shift: Shift, week: Activity, zone: tzinfo
) -> Shift | None:
    """Return the shift of ``week`` that repeats this one: by origin, or by weekday and time."""

    def slot(candidate: Shift) -> Hashable:
        start = candidate["start"].astimezone(zone)
        return start.weekday(), start.time()

    return _match(activity["shifts"], week["shifts"], _origin, slot).get(shift["shift_id"])


def find_repeated_role(role: Role, shift: Shift) -> Role | None:
    """Return the role of ``shift`` that repeats this one: by origin, or by name."""
    return _match([role], shift["roles"], _origin, lambda other: other["name"]).get(role["role_id"])


def exceptions_after(old: Activity, new: Activity, *, whole_series: bool) -> list[str]:
    """Return a week's exceptions after an edit of that week alone, or of its series.

    An edit of the series makes the edited values the usual ones, so they stop being exceptions.
    """
    before = _overridable_values(old)
    after = _overridable_values(new)
    edited = {key for key in before | after if before.get(key) != after.get(key)}
    exceptions = set(old["exceptions"])
    return sorted(exceptions - edited if whole_series else exceptions | edited)


class _Merge:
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
        fields = {name: self._field(name) for name in edited if name not in _LOCATION}
        if set(edited) & set(_LOCATION):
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
        if name in _SETS:
            retained = [item for item in own if item in new or item not in old]
            return retained + [item for item in new if item not in old and item not in own]
        if name in _NESTED and old and new and own:
            return {
                key: self._choose(name, f"{name}.{key}", old.get(key), new[key], own.get(key))
                for key in new
            }
        if name in _WINDOW:  # move the times into the later week before comparing them
            old, new = (at and add_local_time(at, self.distance, self.zone) for at in (old, new))
        return self._choose(name, name, old, new, own)

    def _location(self) -> dict[str, Any]:
        old, new, own = map(_location, (self.old, self.new, self.week))
        chosen = self._choose("address", "location", old, new, own)
        # The result is the input of an edit, which takes latitude and longitude and not GeoJSON.
        return {**chosen, "point": to_coordinates(chosen["point"])}

    def _match_shifts(self) -> dict[str, Shift]:
        """Return the later week's shift for each shift of the edited week, by the latter's id."""

        def slot_and_roles(shift: Shift) -> Hashable:
            return self._slot(shift), frozenset(role["name"] for role in shift["roles"])

        sources = self.old["shifts"]
        targets = self.week["shifts"]
        if len(sources) == len(targets) == 1 and "exceptions" not in self.week:
            return {sources[0]["shift_id"]: targets[0]}
        return _match(sources, targets, _origin, slot_and_roles, self._slot)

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
        # False sorts first, so this takes the first distance that is a whole number of weeks.
        return min(distances, key=lambda days: days.days % 7 != 0, default=later - first)

    def _shifts(self) -> list[Record]:
        """Return the later week's shifts, with the edit's changes, removals and additions."""
        edited = {shift["shift_id"]: shift for shift in _active_shifts(self.new)}
        merged: dict[str, Record] = {
            shift["shift_id"]: shift for shift in _active_shifts(self.week)
        }
        for old in _active_shifts(self.old):
            new = edited.pop(old["shift_id"], None)
            own = self.counterparts.get(old["shift_id"])
            if new == old:
                continue
            # This week lacks the shift, so a change to it is reported as not applied. So is a
            # removal in a week from an earlier release, where the match may have failed.
            if own is None or own["cancelled"] is not None:
                if new or "exceptions" not in self.week:
                    self.kept.add("shifts")
            elif new:
                roles = self._roles(old["roles"], new["roles"], own["roles"])
                merged[_id(own)] = {**own, **self._times(old, new, own), "roles": roles}
            elif self._choose("shifts", _id(own), self._slot(old), None, self._slot(own)) is None:
                # The edit removed this shift, and its times in this week are no exception.
                del merged[_id(own)]
        # The loop took the old shifts out of ``edited``, which leaves the added ones.
        return [*merged.values(), *self._added_shifts([*edited.values()])]

    def _added_shifts(self, added: Sequence[Shift]) -> list[Record]:
        """Copy new shifts, except where the week already has an extra one at that time."""
        extra = [shift for shift in self.week["shifts"] if shift not in self.counterparts.values()]
        existing_times = {(shift["start"], shift["end"]) for shift in extra}
        copies = [_copy_shift(shift, self.distance, self.zone) for shift in added]
        fresh = [shift for shift in copies if (shift["start"], shift["end"]) not in existing_times]
        if len(fresh) < len(copies):
            self.kept.add("shifts")
        return fresh

    def _times(self, old: Shift, new: Shift, own: Shift) -> dict[str, datetime]:
        """Return a shift's edited start and end: the same day offset, at the new time of day."""
        old_slot, new_slot, own_slot = map(self._slot, (old, new, own))
        if own_slot != old_slot:
            chosen = self._choose("shifts", _id(own), old_slot, new_slot, own_slot)
            if chosen == own_slot:  # this week keeps its own times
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
        counterparts = _match(before, current, _origin, lambda role: role["name"])
        edited = {_id(role): role for role in after}
        merged: dict[str, Record] = {_id(role): role for role in current}
        for old in before:
            new = edited.pop(_id(old), None)
            own = counterparts.get(_id(old))
            if new and own:
                merged[_id(own)] = self._role(old, new, own)
            elif own:
                del merged[_id(own)]
            elif new and new != old:
                self.kept.add("shifts")
        names = {role["name"] for role in merged.values()}
        added = [_copy_role(role) for role in edited.values() if role["name"] not in names]
        roles = [*merged.values(), *added]
        if len(added) < len(edited) or not roles:
            self.kept.add("shifts")
        return roles or list(current)  # never leave a shift without roles

    def _role(self, old: Role, new: Role, own: Role) -> Record:
        before, after, current = map(_role_values, (old, new, own))
        return dict(own) | {
            name: self._choose("shifts", f"{_id(own)}.{name}", before[name], value, current[name])
            for name, value in after.items()
        }

    def _slot(self, shift: Shift) -> tuple[int, time, time]:
        start = shift["start"].astimezone(self.zone)
        end = shift["end"].astimezone(self.zone)
        return start.weekday(), start.time(), end.time()

    def _days(self, first: datetime, second: datetime) -> timedelta:
        return second.astimezone(self.zone).date() - first.astimezone(self.zone).date()


def _match(
    sources: Sequence[Part], targets: Sequence[Part], *keys: Callable[[Part], Hashable]
) -> dict[str, Part]:
    """Return the target that corresponds to each source shift or role, by the source's id.

    The keys are tried in turn, such as the origin and then the name. A key pairs a source with a
    target only if no other unpaired one has the same value.
    """
    pairs: dict[str, Part] = {}
    for key in keys:
        paired = {*pairs, *map(_id, pairs.values())}
        groups: dict[Hashable, tuple[list[Part], list[Part]]] = {}
        for side, parts in enumerate((sources, targets)):
            for part in parts:
                if _id(part) not in paired:
                    groups.setdefault(key(part), ([], []))[side].append(part)
        for left, right in groups.values():
            if len(left) == len(right) == 1:
                pairs[_id(left[0])] = right[0]
    return pairs


def _overridable_values(activity: Activity) -> dict[str, Any]:
    """Return everything that can be an exception, by its key."""
    fields = with_defaults(activity)
    values = {name: fields[name] for name in FIELDS_BY_NAME if name not in ("shifts", *_LOCATION)}
    values["location"] = _location(fields)
    for name in _NESTED:
        values |= {f"{name}.{key}": value for key, value in (fields[name] or {}).items()}
    for shift in activity["shifts"]:
        values[_id(shift)] = shift["start"], shift["end"]
        for role in shift["roles"]:
            values |= {f"{_id(role)}.{name}": value for name, value in _role_values(role).items()}
    return values


def _role_values(role: Role) -> dict[str, Any]:
    return {"minimum": None, **role_without_id(role), "gives": get_credit_type(role)}


def _location(activity: Record) -> dict[str, Any]:
    return {name: activity[name] for name in _LOCATION}


def _copy_shift(shift: Shift, distance: timedelta, zone: tzinfo) -> Record:
    times = {name: add_local_time(shift[name], distance, zone) for name in ("start", "end")}
    return {**times, "origin": _origin(shift), "roles": [*map(_copy_role, shift["roles"])]}


def _copy_role(role: Role) -> Record:
    return {**role_without_id(role), "origin": _origin(role)}


def _active_shifts(activity: Activity) -> list[Shift]:
    return [shift for shift in activity["shifts"] if shift["cancelled"] is None]


def _id(shift_or_role: Record) -> str:
    return str(shift_or_role.get("shift_id") or shift_or_role["role_id"])


def _origin(shift_or_role: Record) -> str:
    return str(shift_or_role.get("origin") or _id(shift_or_role))
