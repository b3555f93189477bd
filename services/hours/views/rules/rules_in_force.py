"""Read an organisation's effective hour rules and its history of rule changes."""

from datetime import date
from typing import Any

from services.hours.domain.rules import Row
from services.hours.domain.rules.book import NO_END_DATE, RULE_NAMES
from services.hours.store import Store
from shared import paging
from shared.auth import Identity


def rules_in_force(organisation_id: str, day: date, *, store: Store) -> dict[str, Any]:
    """Return {organisation_id, date, version, items: [{key, value, source}]}.

    ``source`` is the organisation that set the value and since when, or None for a default. Raises
    NoSuchOrganisation.
    """
    organisation = store.copies.known_organisation(organisation_id)
    path, book = organisation["path"], store.rules.book(fresh=True)
    names: dict[str, str | None] = {organisation_id: organisation["name"]}

    def source(row: Row) -> dict[str, Any]:
        owner = row.organisation_id
        if owner not in names:
            names[owner] = (store.copies.organisation(owner) or {}).get("name")
        return {
            "organisation_id": owner,
            "name": names[owner],
            "inherited": owner != organisation_id,
            "since": row.first,
            "until": None if row.last == NO_END_DATE else row.last,
            "row_id": row.row_id,
        }

    items = []
    for key in RULE_NAMES:
        value, row = book.origin(key, path, day)
        items.append({"key": key, "value": value, "source": row and source(row)})
    version = book.rules_for(path, day).version
    return {"organisation_id": organisation_id, "date": day, "version": version, "items": items}


def rules_history(
    organisation_id: str, cursor: str | None, limit: int, *, by: Identity, store: Store
) -> dict[str, Any]:
    """Return a page of the organisation's rule changes, latest start date first.

    Raises NoSuchOrganisation, OutOfScope, CursorInvalid.
    """
    organisation = store.copies.known_organisation(organisation_id)
    by.must_reach("coordinator", organisation["path"])
    after = [str(part) for part in paging.decode(cursor, 2)] if cursor else None
    rows = store.rules.history(organisation_id, after, limit + 1)
    page = rows[:limit]
    next_cursor = paging.encode([page[-1]["from"], page[-1]["_id"]]) if len(rows) > limit else None
    return {"items": page, "next_cursor": next_cursor}
