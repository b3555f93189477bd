"""Bring a duty's coming days in line with its settings, its closures and the office's calendar.

A day on which the duty is no longer held is dropped. It still receives the duty's edits, and comes
back with its people once the cause has gone. For example, entering 2 May as a holiday drops that
day of a duty that skips holidays, and deleting the holiday restores it.
"""

from collections.abc import Callable
from datetime import date
from functools import partial
from typing import cast

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.core.impacts.operations import (
    Effect,
    list_effects,
)
from services.activities.core.programme.domain.records import required
from services.activities.core.sign_ups.domain import edit_effects, rules
from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.core.sign_ups.domain.terminations import status_unless_cancelled
from services.activities.core.sign_ups.operations.requirements import load_requirements
from services.activities.core.sign_ups.operations.rescheduling import reschedule_sign_ups
from services.activities.core.sign_ups.store.changes import Change
from services.activities.staffing.duties.domain.day_edits import DutyChange
from services.activities.staffing.duties.domain.pattern import month_key
from services.activities.staffing.duties.domain.records import Duty
from services.activities.staffing.duties.operations import days
from services.activities.staffing.duties.operations.day_updates import (
    list_edits,
    list_updates,
    save_day,
)
from services.activities.staffing.duties.operations.impacts import measure_edits
from services.activities.staffing.duties.operations.notices import Notices
from services.activities.staffing.duties.operations.plan_item import follow_plan_item
from shared.impacts.domain import ANY_IMPACT, Consent
from shared.storage.repeats import is_retry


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
        return _apply_to_days(old, revise(old), first_day, consent, context, session)

    # The page that follows shows the restored people, without waiting for the days' events.
    for activity_id in context.store.transaction(work):
        reschedule_sign_ups(activity_id, context=context)


def follow_calendar(*, context: Context) -> None:
    """Apply entered holidays, or a newly installed schedule, to the days that exist. Idempotent."""
    store = context.store

    def work(duty_id: str, session: ClientSession) -> None:
        store.duties.lock_for_days(duty_id, session)
        duty = required(store.duties.get(duty_id, session))
        _apply_to_days(duty, duty, date.min, ANY_IMPACT, context, session)

    fingerprint = store.calendar.days().fingerprint()
    for duty_id in store.duties.ids_with_other_calendar(fingerprint, context.today.isoformat()):
        store.transaction(partial(work, duty_id))


def _apply_to_days(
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
    if old.get("plan_item_id") != new.get("plan_item_id"):
        # This comes first, because a day's last revision must be the one that is summarised below.
        follow_plan_item(old, new, context, session)
        new = new | {"outside_plan_in": None}
    change = DutyChange(old, new, first_day, calendar, context.zone, context.clock())
    coming_days = store.duties.list_days(old["_id"], change.now, session)
    updates = list_updates(coming_days, change, context)
    edits = list_edits(updates)
    effects = list_effects(edits, context)
    # A sign-up that arrives after this check conflicts with save_day's write, so the
    # transaction is retried and checks again.
    consent.check(lambda: measure_edits(old, edits, effects, context))
    _save_duty(change, context, session)
    restored_ids = {effect.activity["_id"] for effect in effects if effect.outcome == "restored"}
    for update in updates:
        save_day(update, context, session, restores_sign_ups=update.day["_id"] in restored_ids)
    notices = Notices(new)
    for effect in effects:
        _note_effect(effect, notices, context, session)
    this_month = month_key(context.today)
    months = [date.fromisoformat(f"{key}-01") for key in sorted(new["months"]) if key >= this_month]
    days.create_days(new, months, context, session)
    notices.publish(context, session)
    return sorted(restored_ids)


def _save_duty(change: DutyChange, context: Context, session: ClientSession) -> None:
    old = change.old
    changed_fields = {name: value for name, value in change.new.items() if old.get(name) != value}
    if changed_fields:
        context.store.duties.save(old["_id"], cast(Duty, changed_fields), session)
    # Record which holidays the days now follow, so that ``follow_calendar`` skips the duty.
    fingerprint = change.calendar.fingerprint()
    if old.get("calendar") != fingerprint:
        context.store.duties.note_calendar(old["_id"], fingerprint, session)


def _note_effect(
    effect: Effect, notices: Notices, context: Context, session: ClientSession
) -> None:
    """Add the effect to its volunteer's message, and store the requirements that she now fails."""
    sign_up, outcome, day, shift, fields_after_edit = effect
    if outcome == "cancelled":
        notices.add("removed", sign_up, day, shift)
        return
    # A waitlisted person or a family gets a separate message, as "you are on duty" may be false.
    if outcome == "restored" and edit_effects.has_own_restoration_notice(sign_up):
        return
    person = context.store.people.require(sign_up["volunteer_id"])
    if outcome:
        notices.add("added" if outcome == "restored" else "changed", sign_up, day, shift)
        # A restored sign-up is still stored as cancelled, so check the status that it will have.
        held: SignUp = {**sign_up, "status": status_unless_cancelled(sign_up)}
        if edit_effects.overlap_event_data(held, fields_after_edit, person):
            notices.add("clashing", sign_up, day, shift)
    if sign_up["status"] not in rules.ACTIVE_STATUSES:
        return
    unmet = load_requirements(day, context).unmet(person, sign_up)
    # This is stored here, so that no later check announces it once for each day.
    if {*unmet} != {*sign_up.get("unmet", ())}:
        context.store.sign_ups.apply(Change(sign_up, {"unmet": unmet}, context.clock()), session)
        if unmet:
            notices.add("ineligible", sign_up, day, shift)
