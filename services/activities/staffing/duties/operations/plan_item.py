"""Link a duty's days, past ones too, to its plan item.

A plan item belongs to one year. The duty stores one, and its days in a later year join that year's
item with the same title. Its days in earlier years keep the links that they have.
"""

from collections import defaultdict
from datetime import UTC, datetime

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.core.programme.domain.records import Activity, required
from services.activities.core.publishing.operations.plan_links import save_plan_item
from services.activities.staffing.duties.domain.records import Duty

_BEFORE_ALL_DAYS = datetime(1970, 1, 1, tzinfo=UTC)


def plan_fields(duty: Duty, year: int, context: Context) -> Activity:
    """Return the fields that place a new day of this year in the plan."""
    if duty.get("outside_plan_in") == year:
        return {"outside_plan": True}
    item_id = _item_in(year, duty, context)
    return {"belongs_to": [item_id]} if item_id else {}


def follow_plan_item(old: Duty, new: Duty, context: Context, session: ClientSession) -> None:
    """Relink the existing days after the duty's item was edited.

    In January the duty still names last year's item, so clearing it leaves earlier years alone.
    """
    this_year = context.clock().astimezone(context.zone).year
    for year, days in _days_by_year(old["_id"], context, session).items():
        if item_id := _item_in(year, new, context):
            save_plan_item(days, year, item_id, context, session)
        elif not new.get("plan_item_id") and year >= this_year:
            former_id = _item_in(year, old, context)
            linked = [day for day in days if former_id in day.get("belongs_to", ())]
            save_plan_item(linked, year, None, context, session)


def link_duty(
    duty_id: str,
    year: int,
    item_id: str | None,
    context: Context,
    session: ClientSession,
    *,
    outside_plan: bool,
) -> None:
    """Link all of one year's days, and those still to be created. The caller has checked access."""
    duties = context.store.duties
    duties.lock_for_days(duty_id, session)
    duty = required(duties.get(duty_id, session))
    days = _days_by_year(duty_id, context, session)[year]
    save_plan_item(days, year, item_id, context, session, outside_plan=outside_plan)
    # Catching up on last year in January must not replace what was decided for this year.
    stored = context.store.replicas.case(duty.get("plan_item_id") or "")
    latest_year = max(required(stored["year"]) if stored else 0, duty.get("outside_plan_in") or 0)
    if year >= latest_year:
        changes: Duty = {"plan_item_id": item_id, "outside_plan_in": year if outside_plan else None}
        duties.save(duty_id, changes, session)


def _item_in(year: int, duty: Duty, context: Context) -> str | None:
    """Return the duty's item, or its successor in a later year's plan."""
    replicas = context.store.replicas
    item_id = duty.get("plan_item_id")
    item = replicas.case(item_id) if item_id else None
    if item is None or year < required(item["year"]):
        return None
    if year == item["year"]:
        return item["_id"]
    return next(iter(replicas.open_case_ids_for_year(year, [item["_id"]])), None)


def _days_by_year(
    duty_id: str, context: Context, session: ClientSession
) -> dict[int, list[Activity]]:
    days: dict[int, list[Activity]] = defaultdict(list)
    for day in context.store.duties.list_days(duty_id, _BEFORE_ALL_DAYS, session):
        days[required(day["starts_at"]).astimezone(context.zone).year].append(day)
    return days
