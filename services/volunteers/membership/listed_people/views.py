"""The people of a coordinator's organisations who lack a confirmation, an age or an ID number."""

from datetime import datetime
from typing import Literal, NamedTuple

from services.volunteers.context import Context
from services.volunteers.core.people.domain.search import Search
from services.volunteers.membership.listed_people.domain import MAX_PEOPLE
from shared.parsing.phones import mask_phone
from shared.security.auth import Identity

Lack = Literal["confirmation", "age", "identity"]


class PersonRow(NamedTuple):
    volunteer_id: str
    name: str
    phone: str  # masked
    birth_date: str
    organisation: str
    entered_by: str
    entered_at: datetime


def build_search(
    lack: Lack, by: Identity, limit: int = MAX_PEOPLE, cursor: str | None = None
) -> Search:
    return Search(
        paths=by.paths("coordinator"),
        status="active",
        unverified=True,
        incomplete=lack != "identity",
        unconfirmed_entry=lack == "confirmation",
        age_unknown=lack == "age",
        limit=limit,
        cursor=cursor,
    )


def list_people(
    lack: Lack, cursor: str | None, by: Identity, context: Context
) -> tuple[list[PersonRow], str | None]:
    """Return a page by name and the next cursor. The caller logs the read. Raises CursorInvalid."""
    store = context.store
    people, next_cursor = store.people.search(build_search(lack, by, cursor=cursor))
    if not people:
        return [], None
    ids = [person["_id"] for person in people]
    origins = {row["_id"]: row for row in store.people.find_many(ids, "created_by", "created_at")}
    staff = store.people.names(row["created_by"] for row in origins.values())
    nodes = store.organisations.find_many([*{person["organisation_id"] for person in people}])
    organisations = {node["_id"]: node["name"] for node in nodes}
    rows = [
        PersonRow(
            volunteer_id=person["_id"],
            name=person["name"],
            phone=mask_phone(person["phone"]) or "",
            birth_date=person["birth_date"],
            organisation=organisations[person["organisation_id"]],
            entered_by=staff.get(origins[person["_id"]]["created_by"] or "", ""),
            entered_at=origins[person["_id"]]["created_at"],
        )
        for person in people
    ]
    return rows, next_cursor
