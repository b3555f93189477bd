"""Query cases (records in an approval workflow), limited to what the caller may read."""

from typing import Any

from shared.auth import Identity
from shared.cases.kind import Kind
from shared.cases.standing import found, place_of, rows_of
from shared.storage.mongo import Document

Page = dict[str, Any]
"""A page of cases, newest first: {items, next_cursor}."""


def hers(kind: Kind, cursor: str | None, limit: int, *, by: Identity, context: Any) -> Page:
    """List the caller's own cases. Raises CursorInvalid."""
    query = {**kind.alike, kind.hers: by.volunteer_id}
    return rows_of(kind, context).page(query, cursor, limit)


def within(
    kind: Kind,
    state: str | None,
    cursor: str | None,
    limit: int,
    *,
    organisation_id: str | None = None,
    by: Identity,
    context: Any,
) -> Page:
    """List the cases of one organisation, or of all that the caller manages.

    A ``state`` of None matches any state. Raises NoSuchOrganisation, OutOfScope, CursorInvalid.
    """
    copies = context.store.copies
    if organisation_id:
        organisations = [copies.known_organisation(organisation_id)]
        by.must_reach(kind.reads, organisations[0]["path"])
    else:
        organisations = copies.within(by.paths(kind.reads))
    key, path = f"{kind.place}_id", f"{kind.place}_path"
    in_scope = [
        {key: {"$in": [organisation["_id"] for organisation in organisations]}},
        {key: None, path: {"$in": [organisation["path"] for organisation in organisations]}},
    ]
    query = {"$and": [kind.alike, {"$or": in_scope}, kind.where(state), kind.readable(by)]}
    return rows_of(kind, context).page(query, cursor, limit)


def one(kind: Kind, key: str, *, by: Identity, context: Any) -> Document:
    """Return a case to its owner or to staff of its organisation.

    Raises the kind's not-found error, or OutOfScope.
    """
    record = found(kind, key, context, only=kind.readable(by))
    if record.get(kind.hers) != by.volunteer_id:
        by.must_reach(kind.reads, place_of(kind, record, context))
    return record
