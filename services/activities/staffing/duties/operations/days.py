"""Create a duty's days ahead, record which were staffed, and close them.

Days are created a month at a time. Activity lists show only one lead day of each duty, and the
others are folded under it.
"""

from collections.abc import Iterable, Sequence
from datetime import date, datetime, time, timedelta
from functools import partial

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.core.programme.domain import validation
from services.activities.core.programme.domain.charge import inherited_charge
from services.activities.core.programme.domain.records import (
    Activity,
    ActivityChanges,
    Shift,
    required,
)
from services.activities.core.programme.store.search import title_search_keys
from services.activities.core.programme.store.writer import Announcement
from services.activities.core.sign_ups.domain import agreements
from services.activities.staffing.duties.domain import pattern
from services.activities.staffing.duties.domain.day_edits import (
    build_shift,
    copied_fields,
    overlaps,
    shift_origin,
)
from services.activities.staffing.duties.domain.days_off import find_day_off
from services.activities.staffing.duties.domain.periods import settings_on
from services.activities.staffing.duties.domain.records import Duty
from services.activities.staffing.duties.domain.rotas import KEPT_DAYS
from services.activities.staffing.duties.operations.plan_item import plan_fields
from shared.contracts.activities import ActivityClosed, ActivityPublished
from shared.contracts.activity_fields import with_defaults
from shared.ids import new_id
from shared.json_types import JsonDict
from shared.refusal import Changed
from shared.time.public_holidays import official_calendar
from shared.time.working_days import WorkingDays

CLOSE_AFTER = timedelta(days=3)
_SETTLED_TEXT_LIFETIME = timedelta(days=1)
_ATTEMPTS = 5


def keep_duties(*, context: Context) -> None:
    """Create the days of this month and the next, and close those that are over. Idempotent."""
    store = context.store
    now = context.clock()
    for first in (pattern.add_months(context.today, ahead) for ahead in (0, 1)):
        for duty_id in store.duties.ids_without_month(pattern.month_key(first)):
            ensure_month(duty_id, first, context)
    for duty_id in store.duties.ids_with_past_lead(now):
        store.transaction(partial(store.activities.choose_duty_lead, duty_id, now))
    for day in store.duties.list_days_to_close(now - CLOSE_AFTER):
        store.activities.save(day, {"status": "closed"}, now, Announcement(ActivityClosed))
    last_month = pattern.month_key(pattern.add_months(context.today, -1))
    # Drafts and leave from before last month are deleted. So are the duty sheets (rotas) that were
    # imported for those months, once they are KEPT_DAYS old.
    store.duty_entries.delete_outdated(last_month)
    store.duty_rotas.delete_outdated(last_month, now - timedelta(days=KEPT_DAYS))
    store.duty_rotas.delete_settled_texts(now - _SETTLED_TEXT_LIFETIME)


def ensure_month(duty_id: str, first: date, context: Context) -> None:
    """Create a month's days, unless they exist."""

    def work(session: ClientSession) -> None:
        context.store.duties.lock_for_days(duty_id, session)
        duty = context.store.duties.get(duty_id, session)
        if duty and pattern.month_key(first) not in duty["months"]:
            create_days(duty, [first], context, session)

    context.store.transaction(work)


def create_past_days(duty_id: str, context: Context) -> None:
    """Create the days since a first day that has passed, so that attendance can be recorded.

    Each month has its own transaction, and a second call adds only what is missing.
    """
    duty = required(context.store.duties.get(duty_id))
    earliest = pattern.earliest_first_day(context.today)
    first_day = max(date.fromisoformat(duty["starts_on"]), earliest)

    def work(first: date, session: ClientSession) -> None:
        context.store.duties.lock_for_days(duty_id, session)
        latest = required(context.store.duties.get(duty_id, session))
        create_days(latest, [first], context, session, past_from=max(first, first_day))

    first = first_day.replace(day=1)
    while first_day < context.today and first <= context.today:
        context.store.transaction(partial(work, first))
        first = pattern.add_months(first, 1)


def create_days(
    duty: Duty,
    months: Iterable[date],
    context: Context,
    session: ClientSession,
    *,
    past_from: date | None = None,
) -> None:
    """Create the months' missing days. A day that is cancelled or can come back is not missing.

    Shifts that are over are created only from the day ``past_from``.
    A closed organisation gets none until it is reopened, and a merged one's go to its successor.
    """
    store = context.store
    now = context.clock()
    host = store.replicas.final_successor(duty["organisation_id"])
    if host is None or host["status"] != "active":
        return
    person = store.people.get(duty["person_in_charge_id"])
    common: Activity = {
        "organisation_id": host["_id"],
        "organisation_path": host["path"],
        "in_charge_gone": bool(person and person["status"] != "active"),
    }
    if host["_id"] != duty["organisation_id"]:
        # Revoking the merger gives the day back to this organisation.
        common["handed_over_from"] = duty["organisation_id"]
    since = datetime.combine(past_from or context.today, time(), context.zone)
    days = store.duties.list_days(duty["_id"], since, session)
    # A day that staff cancelled is not created again. Only a day that was dropped for good
    # (``is_dropped`` without ``dropped_for``) leaves its date free.
    existing = {
        day["duty_day"] for day in days if day.get("dropped_for") or not day.get("is_dropped")
    }
    held = [shift for day in days if day["status"] == "published" for shift in day["shifts"]]
    calendar = store.calendar.days()
    # New days copy some settings from the existing ones, which serve as their models.
    models = store.duties.list_day_settings(duty["_id"])
    if models:
        # If the person in charge has lost her role, new days must not give her access again.
        common |= inherited_charge(models[-1], duty["person_in_charge_id"])
    for first in months:
        links = plan_fields(duty, first.year, context)
        for day in pattern.days_of_month(first):
            if day.isoformat() in existing or not is_duty_day(duty, day, calendar):
                continue
            settings = settings_on(duty, day)
            if shifts := _build_shifts(settings, day, held, since if past_from else now, context):
                new = _build_day(settings, day, shifts, context) | common | links
                _publish(new | _inherit_settings(day, models), context, session)
        store.duties.add_month(duty["_id"], pattern.month_key(first), session)
    store.activities.choose_duty_lead(duty["_id"], now, session)


def create_days_before(duty: Duty, day: date, context: Context, session: ClientSession) -> Duty:
    """Create the coming months that begin before this day, and return the duty with them."""
    firsts = (pattern.add_months(context.today, ahead) for ahead in range(pattern.MONTHS_AHEAD + 1))
    missing = [
        first for first in firsts if first < day and pattern.month_key(first) not in duty["months"]
    ]
    create_days(duty, missing, context, session)
    return required(context.store.duties.get(duty["_id"], session))


def _inherit_settings(day: date, models: Sequence[Activity]) -> Activity:
    """Return the agreement and sign-up form of the day before, or else of the first day."""
    held = [model for model in models if model["status"] != "cancelled"] or models
    settings: Activity = {}
    if held:
        model = next((row for row in reversed(held) if row["duty_day"] <= day.isoformat()), held[0])
        if text := agreements.get_text(model):
            settings["agreements"] = [text]
        if "sign_up_form" in model:
            settings["sign_up_form"] = model["sign_up_form"]
    return settings


def is_duty_day(duty: Duty, day: date, calendar: WorkingDays | None = None) -> bool:
    """Return whether the duty is held on this day, by default under the official calendar."""
    return find_day_off(duty, day, calendar or official_calendar()) is None


def _build_shifts(
    settings: Duty, day: date, held: list[Shift], since: datetime, context: Context
) -> list[Shift]:
    """Build the day's shifts that end after ``since``, and onto which no other day has been moved.

    ``settings`` is the duty as it applies on this day. ``held`` are the shifts of its published
    days.
    """
    shifts = [
        build_shift(settings, shift_origin(settings, day, time["time_id"]), day, time, context.zone)
        for time in settings["times"]
    ]
    return [
        shift
        for shift in shifts
        if shift["end"] > since
        and not any(other["cancelled"] is None and overlaps(shift, other) for other in held)
    ]


def _build_day(duty: Duty, day: date, shifts: list[Shift], context: Context) -> Activity:
    fields: JsonDict = {"withdrawal_minutes": context.settings.withdrawal_minutes, "shifts": shifts}
    fields |= {"search": title_search_keys(duty["title"])}
    fields |= {"person_in_charge_id": duty["person_in_charge_id"]}
    activity = validation.normalise_activity(
        with_defaults({**copied_fields(duty), **fields}), new_id
    )
    return activity | {
        "_id": new_id(),
        "status": "published",
        "reason": None,
        "copied_from": None,
        "created_by": duty["person_in_charge_id"],
        "created_at": context.clock(),
        "published_at": context.clock(),
        "ended_at": None,
        "revision": 1,
        "series": duty["_id"],
        "duty_id": duty["_id"],
        "duty_day": day.isoformat(),
        # ``choose_duty_lead`` unfolds one day afterwards.
        "is_folded": True,
    }


def _publish(day: Activity, context: Context, session: ClientSession) -> None:
    context.store.activities.insert(day, Announcement(ActivityPublished), session)
    context.store.places.set_places(day, day["revision"], session)


def note_staffing(activity_ids: Iterable[str], *, context: Context) -> None:
    """Publish which shifts of these duty days somebody attended: only those count as held.

    Raises Changed if a day keeps being edited meanwhile.
    """
    for day in context.store.activities.get_many(activity_ids).values():
        if day.get("duty_id"):
            _note_staffed_shifts(day, context)


def _note_staffed_shifts(day: Activity, context: Context) -> None:
    for _ in range(_ATTEMPTS):
        staffed = context.store.duties.list_staffed_shift_ids(day)
        if staffed == day.get("staffed_shift_ids", []):
            return
        changes: ActivityChanges = {"staffed_shift_ids": staffed}
        if context.store.activities.save(day, changes, context.clock(), Announcement.of_changes()):
            return
        day = context.store.activities.require(day["_id"])
    raise Changed()
