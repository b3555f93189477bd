"""Compute the annual statistics required by order 67, article 18.

Order 67 is China's regulation on volunteer service records and certificates.
"""

from collections import defaultdict
from typing import Any

from services.hours.context import Context
from services.hours.domain.periods import Period
from services.hours.domain.visits import VISIT_ACTIVITY_ID
from services.hours.store import Store
from services.hours.views.rewards.access import get_authorised_organisation
from services.hours.views.totals import totals_by_month
from shared.auth import Identity

READER = "organiser"


def annual_statistics(
    organisation_id: str, year: int, by: Identity, *, context: Context
) -> dict[str, Any]:
    """Return the year's statistics for an organisation and its descendants.

    Minutes and attendances come from the monthly totals, by the month a shift began. The breakdown
    by kind comes from the journals and has the same sum, less ``imported_minutes``, which have no
    kind. Raises NoSuchOrganisation, OutOfScope.
    """
    organisation = get_authorised_organisation(organisation_id, READER, by, store=context.store)
    period = Period(f"{year}-01", f"{year}-12")
    totals = totals_by_month(organisation_id, period, by, store=context.store)
    ids = [row["_id"] for row in context.store.copies.within_year([organisation["path"]], year)]
    kinds, active, activities = _ledger_totals(ids, year, context.store)
    members = context.store.memberships.count(ids, year, context.zone)
    days = (f"{year}-01-01", f"{year}-12-31")
    return {
        "organisation_id": organisation_id,
        "name": organisation["name"],
        "year": year,
        "registered": members.registered,
        "new": members.new,
        "active": active,
        "activities": activities,
        **totals["total"],
        "trainings": context.store.trainings.training_summary(ids, *days),
        "honours": context.store.honours.count(ids, *days),
        "evaluations": context.store.evaluations.score_summary(ids, *days),
        "by_month": totals["items"],
        "by_kind": kinds,
    }


def _ledger_totals(
    ids: list[str], year: int, store: Store
) -> tuple[list[dict[str, Any]], int, int]:
    """Return totals by activity kind and the numbers of attendees and activities with hours."""
    people: defaultdict[str, int] = defaultdict(int)
    activities: defaultdict[tuple[str, str], int] = defaultdict(int)
    kinds: dict[str, dict[str, Any]] = {}
    for row in store.services.year_totals(year, ids):
        key = row["_id"]
        people[key["volunteer"]] += row["credits"]
        if key["activity"] != VISIT_ACTIVITY_ID:
            activities[key["kind"], key["activity"]] += row["minutes"]
        line = kinds.setdefault(
            key["kind"], {"kind": key["kind"], "activities": 0, "minutes": 0, "back_minutes": 0}
        )
        line["minutes"] += row["minutes"]
        line["back_minutes"] += row["back_minutes"]
    credited_kinds = [kind for (kind, _), minutes in activities.items() if minutes > 0]
    for kind in credited_kinds:
        kinds[kind]["activities"] += 1
    for credit in store.imported.active_in_years(ids, year, year):
        people[credit["volunteer_id"]] += 1
    active = sum(count > 0 for count in people.values())
    return [kinds[kind] for kind in sorted(kinds)], active, len(credited_kinds)
