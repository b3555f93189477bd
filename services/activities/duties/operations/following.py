"""Bring a duty's coming days in line with its settings, its closures and the office's calendar.

Each *day* of a duty (值班) is an activity. A day on which the duty is no longer held is *dropped*:
cancelled, with its cause. It still receives the duty's edits, and comes back with its people once
the cause has gone. For example, entering 2 May as a holiday drops that day of a duty that skips
holidays, and deleting the holiday restores it.

A *plan* is the changes to one day, an *effect* is their result for one sign-up, and the *impact* is
the summary that the caller accepts beforehand (``consent``).
"""

from collections.abc import Callable, Sequence
from dataclasses import replace
from datetime import date
from functools import partial
from typing import cast

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.duties.domain.cells import build_cells
from services.activities.duties.domain.day_edits import DayPlan, DutyChange, plan_day
from services.activities.duties.domain.month import Month
from services.activities.duties.domain.pattern import month_key
from services.activities.duties.domain.records import Duty
from services.activities.duties.operations import days
from services.activities.duties.operations.notices import Notices
from services.activities.impacts.operations import (
    Edit,
    Effect,
    build_impact,
    list_effects,
    list_seats,
)
from services.activities.programme.domain.records import Activity, ActivityChanges, required
from services.activities.programme.store.search import title_search_keys
from services.activities.programme.store.writer import Announcement
from services.activities.publishing.domain import organisation_closure
from services.activities.sign_ups.domain import edit_effects, rules
from services.activities.sign_ups.domain.records import SignUp
from services.activities.sign_ups.domain.terminations import status_unless_cancelled
from services.activities.sign_ups.operations.requirements import load_requirements
from services.activities.sign_ups.operations.rescheduling import reschedule_sign_ups
from services.activities.sign_ups.store.changes import Change
from shared.contracts.activities import ActivityCancelled
from shared.contracts.activity_fields import FIELDS_BY_NAME
from shared.impacts.domain import ANY_IMPACT, Consent, Impact, SeatImpact, order_seats
from shared.security.auth import Identity
from shared.storage.repeats import is_retry

Plans = list[tuple[Activity, DayPlan]]


def revise_duty(
    duty_id: str,
    revise: Callable[[Duty], Duty],
    consent: Consent,
    context: Context,
    *,
    first_day: date = date.min,
) -> None:
    """Save what ``revise`` makes of the duty, with its days. Each person affected gets one message.

    The caller has checked access. Raises ImpactNotConfirmed and the errors of ``revise``.
    """

    def work(session: ClientSession) -> list[str]:
        if is_retry(context.store.duties.lock(duty_id, session)):
            return []
        old = required(context.store.duties.get(duty_id, session))
        return _apply(old, revise(old), first_day, consent, context, session)

    # The page that follows shows the restored people, without waiting for the days' events.
    for activity_id in context.store.transaction(work):
        reschedule_sign_ups(activity_id, context=context)


def follow_calendar(*, context: Context) -> None:
    """Apply entered holidays, or a newly installed schedule, to the days that exist. Idempotent."""
    store = context.store

    def work(duty_id: str, session: ClientSession) -> None:
        store.duties.lock_for_days(duty_id, session)
        duty = required(store.duties.get(duty_id, session))
        _apply(duty, duty, date.min, ANY_IMPACT, context, session)

    fingerprint = store.calendar.days().fingerprint()
    for duty_id in store.duties.ids_with_other_calendar(fingerprint, context.today.isoformat()):
        store.transaction(partial(work, duty_id))


def measure_calendar(day: date, is_working: bool | None, by: Identity, context: Context) -> Impact:
    """Return what an exception on this day would do to the caller's duties, without any names.

    If ``is_working`` is None, the day's exception is deleted.
    """
    calendar = context.store.calendar.days()
    overrides = {other: value for other, value in calendar.overrides.items() if other != day}
    if is_working is not None:
        overrides[day] = is_working
    calendar = replace(calendar, overrides=overrides)
    seats: list[SeatImpact] = []
    for duty, own_days in context.store.duties.list_with_days_on(
        day.isoformat(), by.paths("administrator")
    ):
        change = DutyChange(duty, duty, date.min, calendar, context.zone, context.clock())
        edits = _list_edits(_plan_days(own_days, change, context))
        seats += list_seats(list_effects(edits, context), context)
        seats += _list_lost_drafts(duty, edits, context)
    return Impact(order_seats(seats))


def _apply(
    old: Duty,
    new: Duty,
    first_day: date,
    consent: Consent,
    context: Context,
    session: ClientSession,
) -> list[str]:
    """Save the duty, update its coming days, create missing ones and notify the people affected.

    Return the ids of the days on which sign-ups come back.
    """
    store = context.store
    calendar = store.calendar.days()
    if old["person_in_charge_id"] != new["person_in_charge_id"]:
        # New days get the duty's current person in charge, so create the earlier ones first.
        old = days.create_days_before(old, first_day, context, session)
        new = new | {"months": old["months"]}
    change = DutyChange(old, new, first_day, calendar, context.zone, context.clock())
    plans = _plan_days(store.duties.list_days(old["_id"], change.now, session), change, context)
    edits = _list_edits(plans)
    effects = list_effects(edits, context)
    # A sign-up that arrives after this check conflicts with _save_day's write, so the
    # transaction is retried and checks again.
    consent.check(lambda: _measure(old, edits, effects, context))
    if changes := {name: value for name, value in new.items() if old.get(name) != value}:
        store.duties.save(old["_id"], cast(Duty, changes), session)
    if old.get("calendar") != calendar.fingerprint():
        # Record which holidays the days now follow, so that ``follow_calendar`` skips the duty.
        store.duties.note_calendar(old["_id"], calendar.fingerprint(), session)
    restored_ids = {effect.activity["_id"] for effect in effects if effect.outcome == "restored"}
    for day, plan in plans:
        _save_day(day, plan, day["_id"] in restored_ids, context, session)
    notices = Notices(new)
    for effect in effects:
        _note_effect(effect, notices, context, session)
    this_month = month_key(context.today)
    months = [date.fromisoformat(f"{key}-01") for key in sorted(new["months"]) if key >= this_month]
    days.create_days(new, months, context, session)
    notices.publish(context, session)
    return sorted(restored_ids)


def _plan_days(own_days: Sequence[Activity], change: DutyChange, context: Context) -> Plans:
    plans = []
    for day in own_days:
        changes, own_keys = plan_day(day, change)
        if "title" in changes:
            changes["search"] = title_search_keys(changes["title"])
        if changes.get("status") == "published":
            changes |= _catch_up(day | changes, context)
        plans.append((day, DayPlan(changes, own_keys)))
    return plans


def _catch_up(day: Activity, context: Context) -> ActivityChanges:
    """Return the updates that a restored day missed, as only published activities get them.

    Its person in charge may have gone, or its organisation may have closed.
    """
    person = context.store.people.get(day["person_in_charge_id"])
    # ``charge_ended`` means that she lost the role through which she was in charge.
    is_gone = bool(day.get("charge_ended") or (person and person["status"] != "active"))
    changes: ActivityChanges = {"in_charge_gone": is_gone}
    host = context.store.copies.final_successor(day["organisation_id"])
    if host and host["status"] == "closed":
        changes |= organisation_closure.cancellation(day, context.clock())
    return changes


def _list_edits(plans: Plans) -> list[Edit]:
    return [Edit(day, day | plan.changes) for day, plan in plans if plan.changes]


def _measure(duty: Duty, edits: list[Edit], effects: list[Effect], context: Context) -> Impact:
    seats = [*list_seats(effects, context), *_list_lost_drafts(duty, edits, context)]
    return build_impact(seats, duty["organisation_path"], context)


def _list_lost_drafts(duty: Duty, edits: list[Edit], context: Context) -> list[SeatImpact]:
    """Return the unconfirmed assignments to the shifts that the edits cancel.

    Standing assignments store no entry per shift, so the draft has to be worked out. This builds a
    ``Month`` of only the lost cells (a cell is one role of one shift), whatever their months. It is
    marked as editable, also by the True for ``build_cells``, since drafts appear only in such
    cells.
    """
    store = context.store
    cells = [
        cell
        for day, _ in edits
        for cell in build_cells(day, load_requirements(day, context), True, context.clock())
    ]
    remaining = {key for _, day in edits for key in edit_effects.active_shift_ids(day)}
    lost = [cell for cell in cells if cell.shift_id not in remaining]
    if not lost:
        return []
    entries = store.duty_entries.list_drafting([duty["_id"]], month_key(context.today))
    period = Month(
        duty,
        context.today.replace(day=1),
        lost,
        store.duties.list_seats(cell.shift_id for cell in lost),
        entries,
        store.people.get_many({entry["volunteer_id"] for entry in entries}),
        closed_days={},
        can_edit=True,
        accompanied_below=context.settings.accompanied_below_age,
    )
    return [
        SeatImpact(cell.day, cell.shift_id, seat.volunteer_id, "draft_lost")
        for cell, seat in period.changes()
        if seat.state == "drafted"
    ]


def _save_day(
    old: Activity, plan: DayPlan, restores: bool, context: Context, session: ClientSession
) -> None:
    """Save a day. Its sign-ups follow through the usual events, without messages of their own."""
    store = context.store
    # ``own_keys`` names values that staff set for this day alone but that now equal the duty's.
    # Without it, they would follow the duty's next edit.
    if plan.own_keys != old.get("own_keys", []):
        store.duties.set_own_keys(old["_id"], plan.own_keys, session)
    if not plan.changes:
        return
    revision = old["revision"] + 1
    # The event's handler sends no messages of its own for the ``summarised_revision``.
    changes = plan.changes | {"summarised_revision": revision}
    new = store.activities.apply(old, changes, context.clock(), _announce(old, changes), session)
    store.places.set_places(new, revision, session)  # conflicts with a concurrent sign-up
    if restores:  # reserves their places until the sign-ups have followed
        store.places.set_counts(new["_id"], store.sign_up_sync.counts(new, session), session)


def _announce(old: Activity, changes: ActivityChanges) -> Announcement | None:
    """Return the day's event, or None for an edit of a day that stays cancelled."""
    if changes.get("status", old["status"]) == "published":
        names = (name for name in ("status", *FIELDS_BY_NAME) if name in changes)
        return Announcement.of_changes(*names)
    if old["status"] == "published":
        return Announcement(ActivityCancelled, {"reason": changes["reason"]})
    return None


def _note_effect(
    effect: Effect, notices: Notices, context: Context, session: ClientSession
) -> None:
    """Add the effect to its volunteer's message, and store the requirements that she now fails."""
    # ``target`` has the sign-up's fields after the edit. ``outcome`` is None if nothing changes
    # that she is notified of.
    row, outcome, day, shift, target = effect
    if outcome == "cancelled":
        notices.add("removed", row, day, shift)
        return
    # A waitlisted person or a family gets a separate message, as "you are on duty" may be false.
    if outcome == "restored" and edit_effects.has_own_restoration_notice(row):
        return
    person = context.store.people.require(row["volunteer_id"])
    if outcome:
        notices.add("added" if outcome == "restored" else "changed", row, day, shift)
        # A restored sign-up is still stored as cancelled, so check the status that it will have.
        held: SignUp = {**row, "status": status_unless_cancelled(row)}
        if edit_effects.overlap_event_data(held, target, person):
            notices.add("clashing", row, day, shift)
    if row["status"] not in rules.ACTIVE_STATUSES:
        return
    unmet = load_requirements(day, context).unmet(person, row)
    if {*unmet} != {*row.get("unmet", ())}:  # flagged here, so that no recheck announces it per day
        context.store.sign_ups.apply(Change(row, {"unmet": unmet}, context.clock()), session)
        if unmet:
            notices.add("ineligible", row, day, shift)
