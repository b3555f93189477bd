"""Load a case (a record in an approval workflow) and check who may act on it."""

from collections.abc import Iterator
from typing import Any

from pymongo.client_session import ClientSession

from shared.auth import Identity
from shared.cases.kind import HERSELF, Kind, Record, Step, value_of
from shared.storage.mongo import Document
from shared.storage.rows import Rows


def rows_of(kind: Kind, context: Any) -> Rows:
    """Return the repository for this type of case."""
    return Rows(context.store.database, kind.collection, kind.missing)


def found(
    kind: Kind,
    key: str,
    context: Any,
    session: ClientSession | None = None,
    only: Record | None = None,
) -> Document:
    """Load the newest case that matches ``key`` and the extra filter ``only``.

    Raises the kind's not-found error.
    """
    query = {**kind.alike, kind.named_by: key, **(only or {})}
    for record in rows_of(kind, context).latest(query, None, 1, session):
        return record
    raise kind.missing


def place_of(kind: Kind, record: Record, context: Any) -> str:
    """Return the current path of the organisation that owns the case."""
    path = record[f"{kind.place}_path"]
    home = {"organisation_id": kind.home_of(record), "organisation_path": path}
    return str(context.store.copies.path_of(home))


def must_be_hers(step: Step, record: Record, *, kind: Kind, by: Identity, context: Any) -> None:
    """Check that the caller may take the step (a state transition), whatever the case's state.

    Raises OutOfScope, the errors of ``step.never`` and ``step.may``, or the kind's not-found error
    if the step is reserved for the owner and the caller is someone else.
    """
    if step.role == HERSELF:
        if record.get(kind.hers) != by.volunteer_id:
            raise kind.missing
        return
    by.must_reach(step.role, place_of(kind, record, context))
    for name, error in step.never.items():
        if by.volunteer_id in _people(record, name):
            raise error
    if step.may:
        step.may(record, by, context)


def _people(record: Any, name: str) -> Iterator[str]:
    """Yield the person ids in a field that holds one id or a list."""
    value = value_of(record, name)
    yield from value if isinstance(value, list) else [value]
