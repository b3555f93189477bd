"""Read the directory, recording each access in the log of the people listed."""

from dataclasses import replace

from services.volunteers.context import Context
from services.volunteers.domain.directory import TooManyResults
from services.volunteers.operations.directory.rows import (
    DirectoryRow,
    serialise_rows,
)
from services.volunteers.operations.people.view_volunteer import log_list_access
from services.volunteers.store.search import Search
from shared.auth import Identity
from shared.paging import CountedPage


def search_directory(
    filters: Search, *, actor: Identity, context: Context
) -> CountedPage[DirectoryRow]:
    """Return a page of results and their exact number. Raises CursorInvalid."""
    people, next_cursor, total = context.store.people.search_and_count(filters)
    log_list_access([person["_id"] for person in people], actor=actor, context=context)
    return {
        "items": serialise_rows(people, context),
        "next_cursor": next_cursor,
        "total": total,
    }


def list_all_results(
    filters: Search, limit: int, action: str, *, actor: Identity, context: Context
) -> list[DirectoryRow]:
    """Return the whole result and log it as ``action``. Raises TooManyResults."""
    if context.store.people.count(filters, limit + 1) > limit:
        raise TooManyResults(most=limit)
    people, _ = context.store.people.search(replace(filters, cursor=None, limit=limit))
    ids = [person["_id"] for person in people]
    context.store.accesses.record(actor.volunteer_id, ids, action, context.clock())
    return serialise_rows(people, context)
