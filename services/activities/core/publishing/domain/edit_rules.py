"""Rules for editing a published activity."""

from collections.abc import Callable, Mapping
from datetime import datetime, timedelta

from services.activities.core.programme.domain import role_credits
from services.activities.core.programme.domain.lifecycle import InThePast, check_complete
from services.activities.core.programme.domain.records import (
    Activity,
    ActivityChanges,
    PlaceCounter,
    Record,
    Role,
    Shift,
    counter_id,
)
from services.activities.core.programme.domain.validation import normalise_activity
from services.activities.core.sign_ups.domain.rules import count_active_sign_ups
from shared.contracts.activity_fields import FIELDS_BY_NAME
from shared.refusal import Conflict, Invalid


class PlacesTaken(Conflict):
    zh = "岗位“{role}”已通过{taken}人，名额不能少于{taken}。"
    en = "Places for “{role}” cannot be fewer than the {taken} already filled."


class ShiftInUse(Conflict):
    zh = "该场次或岗位已有人报名，不能删除。请取消该场次，报名者会收到通知。"
    en = (
        "You cannot delete a shift or role that has sign-ups. Cancel the shift instead and "
        "its volunteers will be notified."
    )


class Fixed(Conflict):
    zh = "活动发布后，不能再修改报名方式、主办单位和岗位的计入类型。"
    en = (
        "The sign-up method, the host and what a role counts as cannot be changed once the "
        "activity is published."
    )


class UnknownShift(Invalid):
    zh = "此活动没有这个场次或岗位；新增时不要填写编号。"
    en = "This activity has no such shift or role. To add one, leave out the ID."


def merge(old: Activity, changes: Record, new_id: Callable[[], str]) -> Activity:
    """Apply ``changes`` to ``old``. A list of shifts replaces all but the cancelled shifts.

    Raises UnknownShift for ids that ``old`` does not have.
    """
    merged = {**old, **changes}
    if "shifts" in changes:
        before = {shift["shift_id"]: shift for shift in old["shifts"]}
        cancelled = [s for s in old["shifts"] if s["cancelled"] is not None]
        for index, shift in enumerate(changes["shifts"]):
            _check_ids_exist(shift, before, f"shifts.{index}")
        cancelled_ids = {shift["shift_id"] for shift in cancelled}
        active_shifts = [
            _with_stored_values(s, before)
            for s in changes["shifts"]
            if s.get("shift_id") not in cancelled_ids
        ]
        merged["shifts"] = [*cancelled, *active_shifts]
    return normalise_activity(merged, new_id)


def _with_stored_values(shift: Record, before: Mapping[str, Record]) -> Record:
    """Fill in the stored values that a submitted shift and its roles omit.

    These are ``origin`` (the id of the original in a weekly series) and ``gives`` (the credit
    type).
    """
    old_shift = before.get(shift.get("shift_id", ""), {"roles": ()})
    stored = {
        role["role_id"]: {"gives": role_credits.get_credit_type(role), "origin": role.get("origin")}
        for role in old_shift["roles"]
    }
    roles = [{**stored.get(role.get("role_id"), {}), **role} for role in shift["roles"]]
    return {"origin": old_shift.get("origin"), **shift, "roles": roles}


def _check_ids_exist(shift: Record, before: Mapping[str, Shift], field: str) -> None:
    shift_id = shift.get("shift_id")
    if shift_id is not None and shift_id not in before:
        raise UnknownShift(field=f"{field}.shift_id")
    role_ids = {role["role_id"] for role in before[shift_id]["roles"]} if shift_id else set()
    for index, role in enumerate(shift["roles"]):
        if role.get("role_id") is not None and role["role_id"] not in role_ids:
            raise UnknownShift(field=f"{field}.roles.{index}.role_id")


def move_sign_up_window(old: Activity, new: Activity, now: datetime) -> ActivityChanges:
    """Move the sign-up window with a rescheduled activity, unless the edit sets the window itself.

    If the activity is postponed, the window closes later by the same amount; if it is brought
    forward, the window opens earlier. Otherwise nobody could sign up for the new date.
    """
    if old["status"] != "published" or not (old["starts_at"] and new["starts_at"]):
        return {}
    offset = new["starts_at"] - old["starts_at"]
    opens = old["opens_at"]
    closes = old["closes_at"]
    if offset > timedelta(0) and closes and new["closes_at"] == closes:
        return {"closes_at": closes + offset}
    if offset < timedelta(0) and opens and new["opens_at"] == opens and opens > now:
        return {"opens_at": opens + offset}
    return {}


def check_change(
    old: Activity, new: Activity, counters: Mapping[str, PlaceCounter], now: datetime
) -> list[str]:
    """Validate an edit to a published activity and return the names of the changed fields.

    ``counters`` is keyed by "shift_id:role_id".

    Raises NotComplete, NoShifts, Fixed, ShiftInUse, InThePast, PlacesTaken.
    """
    # An activity that was started on site may lack a description, but must still be able to get
    # another person in charge.
    changed = {name for name, value in new.items() if old.get(name) != value}
    # ``exceptions`` is only a weekly series' record of what was edited in this week alone.
    if changed - {"exceptions"} != {"person_in_charge_id"}:
        check_complete(new)
    for name in ("mode", "organisation_id"):
        if old[name] != new[name]:
            raise Fixed(field=name)
    _check_times(old, new, now)
    _check_credit_types(old, new)
    check_places(new, counters)
    return [name for name in FIELDS_BY_NAME if old.get(name) != new.get(name)]


def removed_counter_ids(new: Activity, counters: Mapping[str, PlaceCounter]) -> list[str]:
    """Return the ids of the counters whose shift or role is missing from ``new``."""
    return sorted(set(counters) - set(_roles_by_counter(new)))


def _check_times(old: Activity, new: Activity, now: datetime) -> None:
    """Raise InThePast if a start or end time moves from or into the past."""
    before = {shift["shift_id"]: shift for shift in old["shifts"]}
    for index, shift in enumerate(new["shifts"]):
        old_shift = before.get(shift["shift_id"])
        for name in ("start", "end"):
            if old_shift is None or old_shift[name] != shift[name]:
                moments = [shift[name]] if old_shift is None else [shift[name], old_shift[name]]
                if min(moments) <= now:
                    raise InThePast(field=f"shifts.{index}.{name}")


def _check_credit_types(old: Activity, new: Activity) -> None:
    """Raise Fixed if a role's credit type (service, training or none) changes."""
    old_credit_types = {
        key: role_credits.get_credit_type(role) for key, (_, role) in _roles_by_counter(old).items()
    }
    for key, (field, role) in _roles_by_counter(new).items():
        # A new role has no old type, and is compared with itself.
        if old_credit_types.get(
            key, role_credits.get_credit_type(role)
        ) != role_credits.get_credit_type(role):
            raise Fixed(field=f"{field}.gives")


def check_places(new: Activity, counters: Mapping[str, PlaceCounter]) -> None:
    """Check the new capacities against existing sign-ups. Raises ShiftInUse, PlacesTaken."""
    roles = _roles_by_counter(new)
    for key, counter in counters.items():
        if key not in roles and count_active_sign_ups(counter):
            raise ShiftInUse(field="shifts")
    for key, (field, role) in roles.items():
        counter = counters.get(key, {"taken": 0, "places": 0})
        taken = counter["taken"]
        # A role that is already over capacity may keep its present number of places.
        if role["places"] < min(taken, counter["places"]):
            raise PlacesTaken(field=f"{field}.places", role=role["name"], taken=taken)


def _roles_by_counter(activity: Activity) -> dict[str, tuple[str, Role]]:
    """Map each counter id to the role's input field path and the role."""
    return {
        counter_id(shift["shift_id"], role["role_id"]): (
            f"shifts.{shift_index}.roles.{role_index}",
            role,
        )
        for shift_index, shift in enumerate(activity["shifts"])
        for role_index, role in enumerate(shift["roles"])
    }
