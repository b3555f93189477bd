"""Read a term's roster, the villages' contacts and a member's year.

A member is in office from ``since`` to the day before ``until``. Dates are ISO strings, so "9999"
stands for no end.
"""

from collections import Counter, defaultdict
from collections.abc import Iterable
from datetime import datetime, time
from operator import itemgetter
from typing import NamedTuple

from services.registers.context import Context
from services.registers.core.figures.domain.figures import Period, period_of
from services.registers.records.committee.cases.records import DUTIES, MEMBERS, NOT_VOID, TERMS
from services.registers.records.committee.domain import (
    ended_on,
    find_post_on,
    holds_office,
    roster_order,
)
from services.registers.records.committee.views import (
    credited_hours,
    current_villages,
    villages_to_cover,
)
from shared.cases import SYSTEM, CaseRepository, CaseView, Principal, Record
from shared.security.auth import Identity


class Contact(NamedTuple):
    """A member as her village sees her. ``member_id`` is None if the caller may not open her."""

    member_id: str | None
    name: str
    post: str | None
    is_delegate: bool
    organisation: str


class Coverage(NamedTuple):
    """A village with its contacts. ``is_covered`` counts only the chosen organisation's own."""

    village_id: str
    name: str
    town: str
    contacts: list[Contact]
    is_covered: bool


class YearlyRecord(NamedTuple):
    member: CaseView
    year: int
    duties: list[CaseView]
    counts: Counter[str]
    hours: float | None


def list_terms(organisation_id: str, by: Identity, context: Context) -> list[CaseView]:
    """List an organisation's terms, the latest first."""
    where = {"organisation_id": organisation_id, **NOT_VOID}
    terms = CaseRepository(TERMS, context).iterate(where, by=by)
    return sorted(terms, key=itemgetter("ordinal"), reverse=True)


def term_on(terms: Iterable[CaseView], day: str) -> CaseView | None:
    return next((row for row in terms if row["starts"] <= day < (ended_on(row) or "9999")), None)


def has_earlier_roster(term_id: str | None, by: Identity, context: Context) -> bool:
    """Check whether any of the term's members was entered before today."""
    midnight = datetime.combine(context.today, time.min, context.zone)
    where = {"term_id": term_id, "at": {"$lt": midnight}, **NOT_VOID}
    return bool(CaseRepository(MEMBERS, context).count(where, by=by))


def list_members(
    term_id: str, by: Principal, context: Context, day: str | None = None
) -> list[CaseView]:
    """List everyone who served in a term, or those in office on ``day``, in the roster's order."""
    cases = CaseRepository(MEMBERS, context).as_on(day or context.today.isoformat())
    members = cases.iterate({"term_id": term_id, **NOT_VOID}, by=by)
    if not day:
        return sorted(members, key=roster_order)
    serving = (_as_on(row, day) for row in members if holds_office(row, day))
    return sorted(serving, key=roster_order)


def _as_on(member: CaseView, day: str) -> CaseView:
    member["post"] = find_post_on(member, day)
    return member


def list_serving(
    organisation_ids: Iterable[str],
    period: Period,
    also: Iterable[str],
    limit: int,
    context: Context,
) -> list[CaseView]:
    """List the members in office during a period, and those in ``also``. Checks no access."""
    chosen = [_serving_during(period), {"_id": {"$in": sorted({*also})}}]
    where = {"organisation_id": {"$in": [*organisation_ids]}, **NOT_VOID, "$or": chosen}
    members = (
        CaseRepository(MEMBERS, context).as_on(period.last).find(where, by=SYSTEM, limit=limit)
    )
    return [_as_on(member, period.last) for member in members]


def count_serving(organisation_ids: Iterable[str], period: Period, context: Context) -> int:
    """Count the seats held during a period. Checks no access."""
    where = {"organisation_id": {"$in": [*organisation_ids]}, **NOT_VOID, **_serving_during(period)}
    return CaseRepository(MEMBERS, context).count(where, by=SYSTEM)


def _serving_during(period: Period) -> Record:
    # Unlike "$gt", this negation also matches an ``until`` of None.
    return {"since": {"$lte": period.last}, "until": {"$not": {"$lte": period.first}}}


def list_duties(
    field: str, ids: Iterable[str], period: Period, by: Principal, context: Context
) -> list[CaseView]:
    """List the valid duties of a period that have one of ``ids`` in ``field``, oldest first."""
    days = {"$gte": period.first, "$lte": period.last}
    where = {field: {"$in": [*ids]}, "status": "open", "day": days}
    duties = CaseRepository(DUTIES, context).iterate(where, by=by)
    return sorted(duties, key=itemgetter("day", "at"))


def yearly_record(member_id: str, year: int, by: Identity, context: Context) -> YearlyRecord:
    """Return what a member did in a year, before and after a change of term."""
    day = period_of(year).last
    member = _as_on(CaseRepository(MEMBERS, context).as_on(day).get(member_id, by=by), day)
    duties = list_duties("holder_id", [member["holder_id"]], period_of(year), by, context)
    counts = Counter(duty["kind"] for duty in duties)
    return YearlyRecord(member, year, duties, counts, credited_hours(member, year, context))


def list_coverage(organisation: Record, by: Identity, context: Context) -> list[Coverage]:
    """List the villages with the members of any level who keep in touch with them today.

    The caller must coordinate the organisation. A village is covered if one of that organisation's
    own members is its contact. If the organisation is itself the village, any contact counts.
    """
    replicas = context.store.replicas
    villages = villages_to_cover(organisation, context)
    # Members keep the id of a village that has merged. Search by the old ids too, and count each
    # for the village that replaced it (``successors``).
    ids = replicas.with_predecessors([row["_id"] for row in villages])
    # The status stays "open" after a term ends, so ``until`` must be checked as well.
    where = {"village_ids": {"$in": ids}, "status": "open", "until": None}
    members = sorted(CaseRepository(MEMBERS, context).iterate(where, by=SYSTEM), key=roster_order)
    successors = current_villages((key for row in members for key in row["village_ids"]), context)
    named = {row["organisation_id"] for row in members} | {row["parent_id"] for row in villages}
    offices = replicas.organisations(sorted(filter(None, named)))
    scope = by.paths("coordinator")
    contacts = defaultdict[str, list[Contact]](list)
    covered = set[str]()
    for member in members:
        office = offices[member["organisation_id"]]
        link = member["_id"] if office["path"].startswith(tuple(scope)) else None
        seat = (member["post"], member["is_delegate"])
        for key in {successors[key]["_id"] for key in member["village_ids"]}:
            contacts[key].append(Contact(link, member["title"], *seat, office["name"]))
            if organisation["_id"] in (office["_id"], key):
                covered.add(key)
    return [
        Coverage(
            row["_id"],
            row["name"],
            offices.get(row["parent_id"] or "", {}).get("name", ""),
            contacts[row["_id"]],
            row["_id"] in covered,
        )
        for row in villages
    ]
