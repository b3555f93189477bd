"""Create, edit and end a duty. An edit applies to the days that have not started."""

from collections.abc import Mapping
from datetime import date
from typing import Any, cast

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.duties.domain import pattern
from services.activities.duties.domain.records import Duty, DutyAddressMissing, NoSuchDuty
from services.activities.duties.operations import days
from services.activities.duties.operations.notices import Notices
from services.activities.programme.domain import validation
from services.activities.programme.domain.lifecycle import find_shift
from services.activities.programme.domain.records import (
    Activity,
    ActivityChanges,
    Shift,
    counter_id,
    required,
    select_fields,
)
from services.activities.programme.store.writer import Announcement
from services.activities.publishing.operations.drafts import (
    PersonInChargeNeeded,
    check_references,
    organisation_path,
    with_venue_details,
)
from services.activities.sign_ups.domain import edit_effects, rules
from services.activities.sign_ups.domain import payloads as sign_up_payloads
from services.activities.sign_ups.domain.records import SignUp
from services.activities.sign_ups.operations.requirements import load_requirements
from services.activities.sign_ups.store.changes import Change
from shared.contracts.activities import ActivityCancelled
from shared.contracts.activity_fields import FIELDS_BY_NAME
from shared.ids import command_id, new_id
from shared.security.auth import Identity
from shared.storage.repeats import is_retry

DROPPED_REASON = "值班安排有调整 · the duty's schedule has changed"
_DEFAULTS: Duty = {
    "kind": "值班",
    "description": "",
    "qualifications": [],
    "on_holidays": False,
    "ends_on": None,
    "monthly_limit": None,
}


def get_duty(duty_id: str, by: Identity, context: Context) -> Duty:
    """Return the duty if the caller is its organiser. Raises NoSuchDuty, OutOfScope."""
    duty = context.store.duties.get(duty_id)
    if duty is None:
        raise NoSuchDuty()
    by.must_reach("organiser", duty["organisation_path"])
    return duty


def create_duty(fields: Mapping[str, Any], by: Identity, *, context: Context) -> Duty:
    """Create the duty with the days of its first two months, and return it.

    ``fields`` follow DutyInput. Raises OutOfScope, the Unknown… errors of a draft activity and
    those of ``pattern``.
    """
    store, duty_id = context.store, command_id()
    path = organisation_path(fields["organisation_id"], by, store)
    by.must_reach("organiser", path)
    if existing := store.duties.get(duty_id):
        return existing
    if by.key and "person_in_charge_id" not in fields:
        raise PersonInChargeNeeded(field="person_in_charge_id")
    defaults = {**_DEFAULTS, "person_in_charge_id": by.volunteer_id, "starts_on": context.today}
    duty = _merge({}, {**defaults, **fields}, by, context) | {
        "_id": duty_id,
        "organisation_path": path,
        "months": [],
        "created_by": by.volunteer_id,
        "created_at": context.clock(),
        "revision": 1,
    }
    first = max(context.today, date.fromisoformat(duty["starts_on"]))

    def work(session: ClientSession) -> None:
        if not is_retry(store.duties.lock(duty_id, session)):
            store.duties.insert(duty, session)
            months = [pattern.add_months(first, ahead) for ahead in (0, 1)]
            days.create_days(duty, months, context, session)

    store.transaction(work)
    return required(store.duties.get(duty_id))


def change_duty(duty_id: str, fields: Mapping[str, Any], by: Identity, *, context: Context) -> Duty:
    """Save the edit and return the duty. Each person whose shifts change gets one message.

    Raises NoSuchDuty and the errors of create_duty.
    """
    get_duty(duty_id, by, context)

    def work(session: ClientSession) -> None:
        if not is_retry(context.store.duties.lock(duty_id, session)):
            old = required(context.store.duties.get(duty_id, session))
            _apply(old, _merge(old, fields, by, context), context, session)

    context.store.transaction(work)
    return get_duty(duty_id, by, context)


def end_duty(duty_id: str, by: Identity, *, context: Context) -> Duty:
    """Make today the duty's last day, and return the duty. Raises NoSuchDuty, OutOfScope."""
    get_duty(duty_id, by, context)

    def work(session: ClientSession) -> None:
        if not is_retry(context.store.duties.lock(duty_id, session)):
            old = required(context.store.duties.get(duty_id, session))
            last_day = min(old["ends_on"] or "9999", context.today.isoformat())
            _apply(old, old | {"ends_on": last_day}, context, session)

    context.store.transaction(work)
    return get_duty(duty_id, by, context)


def _merge(old: Duty, fields: Mapping[str, Any], by: Identity, context: Context) -> Duty:
    """Return the validated duty with these input fields."""
    values: dict[str, Any] = {
        name: value.isoformat() if isinstance(value, date) else value
        for name, value in fields.items()
    }
    if "times" in values:
        values["times"] = pattern.identify_times(values["times"], old.get("times", ()), new_id)
    duty = cast(Duty, {**old, **values})
    pattern.check_pattern(duty, context.today, context.settings.longest_shift_hours, context.zone)
    if any(duty.get(name) != old.get(name) for name in ("starts_on", "ends_on")):
        pattern.check_last_day(duty, context.today)
    before = cast(Activity, old)  # they name their person in charge and location alike
    check_references({**duty, "team_ids": []}, by, context.store, before=before)
    duty["address"] = with_venue_details(duty, before, context.store).get("address", "")
    if not duty["address"]:
        raise DutyAddressMissing(field="address")
    return duty


def _apply(old: Duty, new: Duty, context: Context, session: ClientSession) -> None:
    store, now, notices = context.store, context.clock(), Notices(new)
    if not (changes := {name: value for name, value in new.items() if old.get(name) != value}):
        return
    store.duties.save(old["_id"], cast(Duty, changes), session)
    for day in store.duties.list_days(old["_id"], now, session):
        is_planned = day["status"] == "published" or day.get("by_closure")
        if is_planned and required(day["starts_at"]) > now:
            _update_day(day, _day_changes(day, old, new, context), notices, context, session)
    months = [date.fromisoformat(f"{key}-01") for key in sorted(new["months"])]
    days.create_days(
        new, [first for first in months if first >= context.today.replace(day=1)], context, session
    )
    notices.publish(context, session)


def _day_changes(day: Activity, old: Duty, new: Duty, context: Context) -> ActivityChanges:
    """Carry over only what the edit changes, so that a day keeps its own exceptions."""
    dropped: ActivityChanges = {
        "status": "cancelled",
        "reason": DROPPED_REASON,
        "cancelled_at": context.clock(),
        "is_dropped": True,
        "by_closure": False,
    }
    local_day = date.fromisoformat(day["duty_day"])
    if days.is_duty_day(old, local_day) and not days.is_duty_day(new, local_day):
        return dropped
    before, after = days.copied_fields(old), days.copied_fields(new)
    changes = select_fields(after, (name for name in after if before.get(name) != after.get(name)))
    if "person_in_charge_id" in changes:
        changes["in_charge_gone"] = False
    shifts = _edit_shifts(day, local_day, old, new, context)
    if shifts != day["shifts"]:
        changes |= {"shifts": shifts, **validation.span(shifts)}
    return dropped if changes.get("starts_at", True) is None else changes


def _edit_shifts(
    day: Activity, local_day: date, old: Duty, new: Duty, context: Context
) -> list[Shift]:
    now = context.clock()
    before, after = (
        {days.shift_origin(duty, local_day, time["time_id"]): time for time in duty["times"]}
        for duty in (old, new)
    )
    counters = context.store.places.list_for_activities([day["_id"]])
    taken = {counter["_id"]: counter["taken"] for counter in counters}
    shifts = []
    for shift in day["shifts"]:
        edited, origin = shift.copy(), shift.get("origin", "")
        if shift["cancelled"] is None and origin in before:
            target = origin in after and days.build_shift(new, local_day, after[origin], context)
            if not target:
                edited |= {"cancelled": DROPPED_REASON, "cancelled_at": now}
            elif before[origin] != after[origin] and target["start"] > now:
                edited |= {"start": target["start"], "end": target["end"]}
            if old["places"] != new["places"]:  # nobody loses a confirmed place
                first, *others = shift["roles"]
                places = max(new["places"], taken[counter_id(shift["shift_id"], first["role_id"])])
                edited["roles"] = [first | {"places": places}, *others]
        shifts.append(edited)
    added = (days.build_shift(new, local_day, after[key], context) for key in after.keys() - before)
    shifts += (shift for shift in added if shift["start"] > now)
    return sorted(shifts, key=lambda shift: (shift["start"], shift["shift_id"]))


def _update_day(
    old: Activity,
    changes: ActivityChanges,
    notices: Notices,
    context: Context,
    session: ClientSession,
) -> None:
    """Save a day. Its sign-ups follow through the usual events, without messages of their own."""
    if not changes:
        return
    store, revision = context.store, old["revision"] + 1
    changes = changes | {"summarised_revision": revision}
    announcement = Announcement.of_changes(*(key for key in FIELDS_BY_NAME if key in changes))
    if changes.get("is_dropped", old.get("is_dropped")):
        announcement = Announcement(ActivityCancelled, {"reason": DROPPED_REASON})
    new = store.activities.apply(old, changes, context.clock(), announcement, session)
    store.places.set_places(new, revision, session)  # conflicts with a concurrent sign-up
    seats = store.duties.list_seats(shift["shift_id"] for shift in old["shifts"])
    ids = [row["_id"] for row in seats if row["status"] in rules.ACTIVE_STATUSES]
    for row in store.sign_ups.list_by_ids(ids, session) if ids else ():
        _note_effect(row, new, notices, context, session)


def _note_effect(
    row: SignUp, day: Activity, notices: Notices, context: Context, session: ClientSession
) -> None:
    shift = find_shift(day, row["shift_id"])
    if edit_effects.get_cancellation(day, shift):
        notices.add("removed", row, row["start"], row["end"])
        return
    role = next(role for role in shift["roles"] if role["role_id"] == row["role_id"])
    target = sign_up_payloads.fields_from_activity(day, shift, role, context.settings.window)
    person, period = (
        context.store.people.require(row["volunteer_id"]),
        (shift["start"], shift["end"]),
    )
    if edit_effects.changes_to_notify(row, target):
        notices.add("changed", row, *period)
        if edit_effects.overlap_event_data(row, target, person):
            notices.add("clashing", row, *period)
    unmet = load_requirements(day, context).unmet(person, row)
    if {*unmet} != {*row.get("unmet", ())}:  # flagged here, so that no recheck announces it per day
        context.store.sign_ups.apply(Change(row, {"unmet": unmet}, context.clock()), session)
        if unmet:
            notices.add("ineligible", row, *period)
