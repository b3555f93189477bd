"""Create, edit and end a duty. An edit applies from a day on, to the days that have not started.

After "three places from 1 June", May still has two.
"""

from collections.abc import Mapping
from datetime import date
from typing import Any, cast

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.core.programme.domain.case_links import check_case
from services.activities.core.programme.domain.records import Activity, required
from services.activities.core.publishing.operations.drafts import (
    PersonInChargeNeeded,
    check_references,
    organisation_path,
    with_venue_details,
)
from services.activities.core.replicas.domain import TASK
from services.activities.staffing.duties.domain import pattern, periods, shift_times
from services.activities.staffing.duties.domain.records import Duty, DutyAddressMissing, NoSuchDuty
from services.activities.staffing.duties.operations import days
from services.activities.staffing.duties.operations.following import revise_duty
from shared.ids import command_id, id_from, new_id
from shared.impacts.domain import ANY_IMPACT, Consent
from shared.security.auth import Identity
from shared.storage.repeats import is_retry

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
    """Create the duty with its past days and those of two months, and return it.

    ``fields`` follow DutyInput. Raises OutOfScope, the Unknown… errors of a draft activity and
    those of ``pattern``.
    """
    store = context.store
    # A retried request derives the same id, and so finds the duty that it created.
    duty_id = command_id()
    path = organisation_path(fields["organisation_id"], by, store)
    by.must_reach("organiser", path)
    if store.duties.get(duty_id):
        days.create_past_days(duty_id, context)
        return required(store.duties.get(duty_id))
    # An API key is no person, and cannot be the default person in charge.
    if by.key and "person_in_charge_id" not in fields:
        raise PersonInChargeNeeded(field="person_in_charge_id")
    defaults = {**_DEFAULTS, "person_in_charge_id": by.volunteer_id, "starts_on": context.today}
    duty = _merge({}, {**defaults, **fields}, new_id(), by, context) | {
        "_id": duty_id,
        "organisation_path": path,
        # ``months`` lists the months whose days exist. ``calendar`` identifies the holidays that
        # those days follow, so that a background job notices when they change.
        "months": [],
        "calendar": store.calendar.days().fingerprint(),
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
    days.create_past_days(duty_id, context)
    return required(store.duties.get(duty_id))


def change_duty(
    duty_id: str,
    fields: Mapping[str, Any],
    by: Identity,
    consent: Consent = ANY_IMPACT,
    *,
    context: Context,
    from_day: date | None = None,
    seen_day: date | None = None,
) -> Duty:
    """Save the edit and return the duty. The days before ``from_day``, or today, stay as they are.

    ``fields`` are an edit of the settings of ``seen_day``, by default those of ``from_day``.
    Raises NoSuchDuty, ChangeDayInvalid, ChangeAfterEnd, ImpactNotConfirmed and the errors of
    create_duty.
    """
    starts_on = get_duty(duty_id, by, context)["starts_on"]
    first_day = from_day or context.today
    edit_id = new_id()

    def revise(old: Duty) -> Duty:
        seen = periods.settings_on(old, seen_day or first_day)

        def edit(settings: Duty) -> Duty:
            # This runs for each period from ``first_day`` on. Only the edited times and weekdays
            # are carried over: dropping Monday keeps a Saturday that starts later.
            adapted = periods.adapt_edit(fields, seen, settings)
            return _merge(settings, adapted, edit_id, by, context)

        new = periods.change_from(old, first_day, edit)
        pattern.check_change_day(new, first_day, context.today)
        replaced = periods.settings_on(old, first_day)["times"]
        if replaced == periods.settings_on(new, first_day)["times"]:
            return new
        # A time that is put back later gets its old id from here, which restores its shifts.
        former = shift_times.remember_times(old.get("former_times", ()), replaced)
        return new | {"former_times": former}

    revise_duty(duty_id, revise, consent, context, first_day=first_day)
    if str(fields.get("starts_on", starts_on)) != starts_on:
        days.create_past_days(duty_id, context)
    return get_duty(duty_id, by, context)


def end_duty(
    duty_id: str, by: Identity, consent: Consent = ANY_IMPACT, *, context: Context
) -> Duty:
    """Make today the duty's last day, and return the duty.

    Raises NoSuchDuty, OutOfScope, ImpactNotConfirmed.
    """
    get_duty(duty_id, by, context)

    def revise(old: Duty) -> Duty:
        # "9999" sorts after every ISO date, and stands for no end.
        return old | {"ends_on": min(old["ends_on"] or "9999", context.today.isoformat())}

    revise_duty(duty_id, revise, consent, context)
    return get_duty(duty_id, by, context)


def _merge(
    old: Duty, fields: Mapping[str, Any], edit_id: str, by: Identity, context: Context
) -> Duty:
    """Return the validated duty with these input fields.

    A new time's id derives from ``edit_id``, so that it is the same in all periods of one edit.
    """
    values: dict[str, Any] = {
        name: value.isoformat() if isinstance(value, date) else value
        for name, value in fields.items()
    }
    if "weekdays" in values:
        values["weekdays"] = [*dict.fromkeys(values["weekdays"])]
    if "times" in values:
        values["times"] = shift_times.identify_times(
            values["times"],
            old.get("times", ()),
            old.get("former_times", ()),
            lambda position: id_from(edit_id, str(position)),
        )
    duty = cast(Duty, {**old, **values})
    pattern.check_pattern(duty, context.today, context.settings.longest_shift_hours, context.zone)
    if duty["starts_on"] != old.get("starts_on"):
        pattern.check_first_day(duty, context.today)
    if any(duty.get(name) != old.get(name) for name in ("starts_on", "ends_on")):
        pattern.check_last_day(duty, context.today)
    before = cast(Activity, old)  # a duty has the same keys for person in charge and location
    # This is the check for activities, which expects teams. A duty has none.
    check_references({**duty, "team_ids": []}, by, context.store, before=before)
    if (item_id := duty.get("plan_item_id")) and item_id != old.get("plan_item_id"):
        replicas = context.store.replicas
        paths = by.paths("organiser")
        check_case(replicas.case(item_id), [TASK], paths, replicas.lineage(paths), "plan_item_id")
    duty["address"] = with_venue_details(duty, before, context.store).get("address", "")
    if not duty["address"]:
        raise DutyAddressMissing(field="address")
    return duty
