"""List rule changes awaiting confirmation, and add volunteer and organisation names to rows."""

from collections.abc import Iterable, Sequence
from datetime import date

from services.hours.store import Store
from shared.auth import Identity
from shared.storage.mongo import Document

COORDINATOR = "coordinator"


def rules_to_confirm(by: Identity, today: date, limit: int, *, store: Store) -> list[Document]:
    """Return other people's rule changes that the caller can confirm, earliest start first."""
    rows = store.rules.unconfirmed(by.paths(COORDINATOR), today.isoformat(), limit)
    others = [row for row in rows if row["by"] != by.volunteer_id]
    return with_organisations(
        with_people(others, "by", store=store), "organisation_id", store=store
    )


def with_people(rows: Sequence[Document], *fields: str, store: Store) -> list[Document]:
    """Add ``people`` ({id: {name, number}}) to each row, for the ids in ``fields``."""
    id_fields = fields or ("volunteer_id",)
    ids = {row[name] for row in rows for name in id_fields if row.get(name)}
    people = store.copies.people(ids) if ids else {}
    names = {
        key: {"name": person["name"], "number": person["number"]} for key, person in people.items()
    }
    return [{**row, "people": names} for row in rows]


def with_organisations(rows: Iterable[Document], *fields: str, store: Store) -> list[Document]:
    """Add ``units`` ({id: name}) to each row, for the organisation ids in ``fields``."""
    all_rows = list(rows)
    ids = {row[name] for row in all_rows for name in fields if row.get(name)}
    names = {
        key: organisation["name"] for key, organisation in store.copies.organisations(ids).items()
    }
    return [{**row, "units": names} for row in all_rows]
