"""Add the names of volunteers and organisations to rows."""

from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from services.hours.store import Store
from shared.storage.mongo import Document


def with_people(rows: Sequence[Document], *fields: str, store: Store) -> list[Document]:
    """Add ``people`` ({id: {name, number, organisation_path}}) to each row, for ``fields``."""
    id_fields = fields or ("volunteer_id",)
    ids = {row[name] for row in rows for name in id_fields if row.get(name)}
    people = store.replicas.people(ids) if ids else {}
    shown = ("name", "number", "organisation_path")
    names = {key: {name: person[name] for name in shown} for key, person in people.items()}
    return [{**row, "people": names} for row in rows]


def with_organisations(
    rows: Iterable[Mapping[str, Any]], *fields: str, store: Store
) -> list[Document]:
    """Add ``units`` ({id: name}) to each row, for the organisation ids in ``fields``."""
    all_rows = list(rows)
    ids = {row[name] for row in all_rows for name in fields if row.get(name)}
    names = {
        key: organisation["name"] for key, organisation in store.replicas.organisations(ids).items()
    }
    return [{**row, "units": names} for row in all_rows]
