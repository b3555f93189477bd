"""List and read days over the daily limit, for approvers and for the volunteer.

Approval has up to two stages: the parent organisation, and for very long days also the level
above it. Each stage needs a different person.
"""

from datetime import date
from typing import Any

from services.hours.context import Context
from services.hours.core.access.views import COORDINATOR, log_read
from services.hours.core.extra_hours.domain import NoSuchLongDay
from services.hours.core.ledger.domain.approval_types import Approval
from services.hours.core.ledger.store.approvals import approver_paths, day_key
from services.hours.core.ledger.views import clean_records
from services.hours.core.replicas.views import with_organisations, with_people
from shared.conditions import hours_conditions
from shared.replicas.conditions import kept_profile
from shared.security.auth import Identity
from shared.sole_decisions.waivers import has_no_colleague
from shared.storage.mongo import Document


def list_pending_approvals(
    by: Identity, cursor: str | None, limit: int, *, context: Context
) -> dict[str, Any]:
    """Return a page of days that the caller can approve, oldest first.

    Omits the days that she is involved in, unless she has no colleague. Raises CursorInvalid.
    """
    paths = by.paths("coordinator")
    store = context.store
    is_alone = has_no_colleague(by, context)
    omitted_id = None if is_alone else by.volunteer_id
    page, next_cursor = store.approvals.list_pending(paths, omitted_id, cursor, limit)
    people = store.replicas.people({row["volunteer_id"] for row in page})
    items = [
        {
            **row,
            "name": person.get("name"),
            "unmet_conditions": [*hours_conditions(person, row["date"])],
        }
        for row in page
        for person in [people.get(row["volunteer_id"], {})]
        if is_alone or not _approved_other_stage(row, by)
    ]
    return {"items": items, "next_cursor": next_cursor}


def list_decided_approvals(
    by: Identity, cursor: str | None, limit: int, *, context: Context
) -> dict[str, Any]:
    """Return a page of decided days that the caller may open, newest first.

    Raises CursorInvalid.
    """
    store = context.store
    organisation_ids = [row["_id"] for row in store.replicas.within(by.paths(COORDINATOR))]
    page, next_cursor = store.approvals.list_decided(organisation_ids, cursor, limit)
    people = store.replicas.people({row["volunteer_id"] for row in page})
    items = [
        {**row, "name": people.get(row["volunteer_id"], {}).get("name")}
        for row, path in zip(page, approver_paths(page, store.replicas), strict=True)
        if by.reaches(COORDINATOR, path)
    ]
    return {"items": items, "next_cursor": next_cursor}


def list_volunteer_long_days(
    volunteer_id: str, cursor: str | None, limit: int, *, context: Context
) -> dict[str, Any]:
    """Return a page of a volunteer's own days over the limit, with decisions, newest first."""
    page, next_cursor = context.store.approvals.list_for_volunteer(volunteer_id, cursor, limit)
    for day in page:
        day["claims"] = clean_records(day["claims"], context)
    return {"items": page, "next_cursor": next_cursor}


def _approved_other_stage(row: Approval, by: Identity) -> bool:
    return any(
        decision["by"] == by.volunteer_id
        and decision["decision"] == "approved"
        and decision["stage"] != row["stage"]
        for decision in row["decisions"]
    )


def read_long_day(volunteer_id: str, day: date, *, by: Identity, context: Context) -> Document:
    """Return a day over the daily limit, with names, for its approver.

    Raises NoSuchLongDay, OutOfScope.
    """
    store = context.store
    row = store.approvals.find(day_key(volunteer_id, day))
    if row is None:
        raise NoSuchLongDay
    [path] = approver_paths([row], store.replicas)
    by.must_reach(COORDINATOR, path)
    log_read([volunteer_id], by, context=context)
    deciders = [{"by": decision["by"]} for decision in row["decisions"]]
    people = with_people([{"by": volunteer_id}, *deciders], "by", store=store)[0]["people"]
    units = with_organisations(row["claims"], "organisation_id", store=store)
    unmet = [*hours_conditions(kept_profile(store.replicas, volunteer_id), row["date"])]
    return {
        **row,
        "unmet_conditions": unmet,
        "people": people,
        "units": units[0]["units"] if units else {},
    }
