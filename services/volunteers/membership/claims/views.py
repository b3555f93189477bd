"""Describe claims to coordinators: as a list of names, or one with its record and claimant.

A claimant who registered with the record's ID document has no account, and her details are in the
claim's ``entered``. ``check`` is the result of a shift's staff asking her in person. A merge can
swap volunteer numbers, so each side shows the one that it was created with (``get_own_number``).
"""

from datetime import datetime
from typing import TypedDict, cast

from services.volunteers.context import Context
from services.volunteers.core.people.domain import claims as claims_domain
from services.volunteers.core.people.domain.claims import Check, Claim
from services.volunteers.core.people.domain.numbers import get_own_number
from services.volunteers.core.records.domain.types import Volunteer
from services.volunteers.store import Store
from shared.pages import Bilingual
from shared.security.auth import Identity
from shared.storage import paging

HREF = "/office/people/claims"
EVIDENCE_LABELS = {
    "document": Bilingual("证件号码相同", "Same ID document"),
    "phone": Bilingual("姓名和电话相同", "Same name and phone"),
    "organisation": Bilingual("同名，同一地区", "Same name and area"),
}


class ClaimSummary(TypedDict):
    claim_id: str
    record_id: str
    account_id: str | None
    name: str  # the record's
    number: str  # the record's
    evidence: str
    status: str
    at: datetime
    decided_at: datetime | None
    decided_by: str | None
    check: Check | None


class Side(TypedDict):
    """The identifying details of a record or of its claimant."""

    volunteer_id: str | None
    number: str | None
    name: str
    sex: str
    birth_date: str
    phone: str | None
    organisation: str
    identity_kind: str


class ClaimDetails(ClaimSummary):
    record: Side
    claimant: Side | None  # None once the details of a claimant without an account are deleted
    rivals: int  # the other open claims on the record


def list_open_claims(
    actor: Identity, cursor: str | None, limit: int, store: Store, *, only_confirmed: bool = False
) -> paging.CursorPage[ClaimSummary]:
    """Return a page of the claims that the actor may decide. Raises CursorInvalid.

    ``only_confirmed`` selects those whose check found the two sides to be one person.
    """
    page, next_cursor = store.claims.list_open(
        actor.paths("coordinator"), actor.volunteer_id, cursor, limit, only_confirmed=only_confirmed
    )
    return {
        "items": [_summarise(claim, record, "pending") for claim, record in page],
        "next_cursor": next_cursor,
    }


def list_for_profile(volunteer_id: str, actor: Identity, store: Store) -> list[ClaimSummary]:
    """Return the profile's pending and accepted claims that the actor may open."""
    summaries = []
    for claim in store.claims.list_for_profile(volunteer_id):
        record, account = store.claims.load_profiles(claim)
        if _can_open(actor, record, account):
            summaries.append(_summarise(claim, record, _status(claim, record, account)))
    return [row for row in summaries if row["status"] in ("pending", "accepted")]


def name_deciding_office(volunteer_id: str, store: Store) -> str:
    """Name the volunteer's organisation, or the nearest one above that has a coordinator."""
    organisation = store.organisations.get(store.people.get(volunteer_id)["organisation_id"])
    while organisation["parent_id"] and not store.people.has_coordinator(organisation["path"]):
        organisation = store.organisations.get(organisation["parent_id"])
    return organisation["name"]


def summarise_claim(claim: Claim, store: Store) -> ClaimSummary:
    record, account = store.claims.load_profiles(claim)
    return _summarise(claim, record, _status(claim, record, account))


def view_claim(claim_id: str, *, actor: Identity, context: Context) -> ClaimDetails:
    """Return a claim with both sides, and log the access.

    Raises NoSuchClaim, OutOfScope, OwnClaim.
    """
    store = context.store
    claim = store.claims.get(claim_id)
    record, account = store.claims.load_profiles(claim)
    people = [record, account] if account else [record]
    for person in people:
        actor.must_reach("coordinator", person["organisation_path"])
    if not _can_open(actor, record, account):
        # The scope was checked above, so the actor must be one of the two sides.
        raise claims_domain.OwnClaim()
    store.accesses.record(
        actor.volunteer_id, [person["_id"] for person in people], "details", context.clock()
    )
    claimant = _describe(account, store) if account else None
    if entered := claim["entered"]:
        unregistered = _describe(cast(Volunteer, {**record, **entered}), store)
        claimant = {**unregistered, "volunteer_id": None, "number": None}
    others = (row for row in store.claims.list_for_profile(record["_id"]) if row["_id"] != claim_id)
    return {
        **_summarise(claim, record, _status(claim, record, account)),
        "record": _describe(record, store),
        "claimant": claimant,
        "rivals": sum(
            claims_domain.is_open(row, *store.claims.load_profiles(row)) for row in others
        ),
    }


def _can_open(actor: Identity, *people: Volunteer | None) -> bool:
    return all(
        actor.reaches("coordinator", person["organisation_path"])
        and person["_id"] != actor.volunteer_id
        for person in people
        if person
    )


def _status(claim: Claim, record: Volunteer, account: Volunteer | None) -> str:
    """Return the stored status, unless later changes to the profiles have overtaken it."""
    if claim["status"] == "pending" and not claims_domain.is_open(claim, record, account):
        return "closed"
    if claim["status"] == "accepted" and not claims_domain.is_in_effect(claim, record):
        return "undone"
    return claim["status"]


def _summarise(claim: Claim, record: Volunteer, status: str) -> ClaimSummary:
    return {
        "claim_id": claim["_id"],
        "record_id": claim["record_id"],
        "account_id": claim["account_id"],
        "name": record["name"],
        "number": get_own_number(record),
        "evidence": claim["evidence"],
        "status": status,
        "at": claim["at"],
        "decided_at": claim.get("decided_at"),
        "decided_by": claim.get("decided_by"),
        "check": claim.get("check"),
    }


def _describe(person: Volunteer, store: Store) -> Side:
    return {
        "volunteer_id": person["_id"],
        "number": get_own_number(person),
        "name": person["name"],
        "sex": person["sex"],
        "birth_date": person["birth_date"],
        "phone": person["phone"],
        "organisation": store.organisations.get(person["organisation_id"])["name"],
        "identity_kind": person["identity"]["kind"],
    }
