"""Read a page of a roster and record it in the access log."""

from dataclasses import asdict
from datetime import datetime

from services.activities.context import Context
from services.activities.domain.roster_rows import RosterRow, serialise_roster_row
from services.activities.operations.rosters.authorise_roster import (
    AuthorisedRoster,
    Criteria,
    authorise_roster,
)
from services.activities.store.rosters import parse_sort
from shared import paging
from shared.auth import Identity


class RosterPage(paging.CursorPage[RosterRow]):
    counts: dict[str, int] | None  # by status; first page only
    counted_all: bool | None  # False if the counts stopped at 10,000 rows


def read_roster_page(
    criteria: Criteria,
    sort: str,
    cursor: str | None,
    limit: int,
    identity: Identity,
    *,
    counts: bool = True,
    context: Context,
) -> RosterPage:
    """Return one page of a roster.

    Raises ChooseRoster if no roster is specified, TailTooLong if a phone search would reveal masked
    digits, and NoSuchRoster, OutOfScope, CursorInvalid.
    """
    access = authorise_roster(criteria, identity, store=context.store)
    after = paging.decode(cursor, len(parse_sort(sort)[0])) if cursor else None
    rows, last = context.store.rosters.page(access.query, sort, after, limit)
    guardian_ids = {key for row in rows if (key := row.get("guardian_id"))}
    guardians = context.store.people.get_many(guardian_ids)
    names = {person["_id"]: person["name"] for person in guardians.values()}
    items = [
        serialise_roster_row(row, access.whole_phone(row), names.get(row.get("guardian_id") or ""))
        for row in rows
    ]
    with_counts = counts and not cursor
    by_status, counted_all = (
        context.store.rosters.count_by_status(access.query) if with_counts else (None, None)
    )
    unmasked_phones = sum(map(access.whole_phone, rows))
    log_roster_access(criteria, access, identity, "page", len(rows), unmasked_phones, context)
    return {
        "items": items,
        "next_cursor": paging.encode(last) if last else None,
        "counts": by_status,
        "counted_all": counted_all,
    }


def log_roster_access(
    criteria: Criteria,
    access: AuthorisedRoster,
    identity: Identity,
    form: str,
    rows: int,
    whole_phones: int,
    context: Context,
) -> None:
    """Write an access-log entry. Call this before returning the data.

    ``form`` is the output format. ``whole_phones`` counts the unmasked phone numbers shown.
    """
    filters = {
        name: value.isoformat() if isinstance(value, datetime) else value
        for name, value in asdict(criteria).items()
        if value
    }
    context.store.access_log.append(
        identity.volunteer_id,
        context.clock(),
        {
            "number": identity.number,
            "scope": access.scope,
            "filter": filters,
            "form": form,
            "rows": rows,
            "whole_phones": whole_phones,
        },
    )
