"""Search and serialise volunteers. ID numbers and secrets are never included."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime
from typing import Any
from zoneinfo import ZoneInfo

from services.volunteers.domain.ages import AgeLimits, must_be_accompanied
from services.volunteers.domain.names import is_han, normalise_query
from services.volunteers.domain.organisations import split_path
from services.volunteers.domain.roles import history
from services.volunteers.domain.unverified import UNVERIFIED
from services.volunteers.settings import VolunteerSettings
from services.volunteers.store import Store
from services.volunteers.store.people_indexes import PROVISIONAL
from services.volunteers.store.phones import mask_phone
from services.volunteers.store.records import starts_with
from shared import paging
from shared.contracts.volunteer_fields import FIELDS
from shared.fields import said
from shared.storage.mongo import Document
from shared.storage.names import letters

Answer = dict[str, Any]

_SUMMARY_FIELDS = (
    "number",
    "name",
    "sex",
    "status",
    "organisation_id",
    "organisation_path",
    "team_ids",
)
_PROFILE_FIELDS = (
    *_SUMMARY_FIELDS, "birth_date", "residence_code", "phone", "email", "wants_email", "language",
    "qualifications", "guardian", "consents", "standings", "created_at", "revision",
)  # fmt: skip
_SORTS = {"name": ("sort_name", 1), "newest": ("created_at", -1)}


@dataclass(frozen=True, slots=True, kw_only=True)
class Search:
    """Volunteer search filters. ``paths`` are the subtrees that the caller may see."""

    paths: Sequence[str]
    organisation_path: str | None = None
    q: str | None = None
    phone_tail: str | None = None
    number: str | None = None
    status: str | None = None
    team_id: str | None = None
    unverified: bool = False
    provisional: bool = False
    sort: str = "name"
    cursor: str | None = None
    limit: int = 50


def serialise_profile(person: Document, own: VolunteerSettings, at: datetime) -> Answer:
    """Serialise a full profile for the volunteer or their coordinator."""
    today = at.astimezone(ZoneInfo(own.timezone)).date()
    ages = AgeLimits(own.minimum_age, own.accompanied_age, own.guardian_age)
    born = date.fromisoformat(person["birth_date"])
    return {
        "volunteer_id": person["_id"],
        **{key: person[key] for key in _PROFILE_FIELDS},
        **said(FIELDS, person),
        "identity_kind": person["identity"]["kind"],
        "must_be_accompanied": must_be_accompanied(born, today, ages),
        "roles": [serialise_grant(grant) for grant in person["grants"]],
        "role_history": history(person),
        "can_sign_in": person["password_hash"] is not None,
        "second_factor": bool(person.get("second_factor")),
        "provisional": person.get("provisional_by") is not None,
    }


def serialise_summary(person: Document) -> Answer:
    """Serialise a volunteer for a list, with the phone number masked."""
    return {
        "volunteer_id": person["_id"],
        **{key: person[key] for key in _SUMMARY_FIELDS},
        "phone": mask_phone(person["phone"]),
    }


def serialise_grant(grant: Mapping[str, Any]) -> Answer:
    return {key: grant[key] for key in ("role", "organisation_id", "organisation_path")}


def search(filters: Search, store: Store) -> Answer:
    """Return a page of volunteers as {"items", "next_cursor", "total"}.

    Matches part of a name, pinyin or its initials, a phone suffix or a volunteer number. Raises
    CursorInvalid.
    """
    conditions = _build_conditions(filters)
    total = store.people.collection.count_documents({"$and": conditions})
    field, direction = _SORTS[filters.sort]
    if filters.cursor:
        conditions.append(_cursor_condition(paging.decode(filters.cursor, 2), field, direction))
    rows = list(
        store.people.collection.find({"$and": conditions}, {"outbox": 0})
        .sort([(field, direction), ("_id", direction)])
        .limit(filters.limit + 1)
    )
    has_more = len(rows) > filters.limit
    rows = rows[: filters.limit]
    next_cursor = paging.encode([rows[-1][field], rows[-1]["_id"]]) if has_more else None
    return {
        "items": [serialise_summary(row) for row in rows],
        "next_cursor": next_cursor,
        "total": total,
    }


def _build_conditions(filters: Search) -> list[dict[str, Any]]:
    """Build the query conditions, using only exact and prefix matches so that indexes apply."""
    conditions: list[dict[str, Any]] = [{}]
    if "/" not in filters.paths:
        conditions.append({"ancestors": {"$in": [split_path(path)[-1] for path in filters.paths]}})
    if filters.organisation_path:
        conditions.append({"ancestors": split_path(filters.organisation_path)[-1]})
    if filters.q:
        conditions.append(_name_condition(filters.q))
    if filters.phone_tail:
        conditions.append({"phone_reversed": starts_with(filters.phone_tail[::-1])})
    if filters.unverified:
        conditions.append({"identity.kind": UNVERIFIED})
    if filters.provisional:
        conditions.append(PROVISIONAL)
    exact = {"number": filters.number, "status": filters.status, "team_ids": filters.team_id}
    conditions += [{key: value} for key, value in exact.items() if value is not None]
    return conditions


def _name_condition(q: str) -> dict[str, Any]:
    """Build the name condition. Digits are dropped, so an ID number never reaches the database."""
    term = normalise_query(q)
    if not term:
        return {"_id": None}
    folded = letters(term) or term
    alternatives = [
        {"name_pieces": starts_with(prefix)} for prefix in dict.fromkeys((term, folded))
    ]
    if not any(is_han(letter) for letter in term):
        alternatives.append({"pinyin": starts_with(folded)})
    return {"$or": alternatives}


def _cursor_condition(last: list[Any], field: str, direction: int) -> dict[str, Any]:
    operator = "$gt" if direction == 1 else "$lt"
    return {"$or": [{field: {operator: last[0]}}, {field: last[0], "_id": {operator: last[1]}}]}
