"""One thing that waits for a decision, as whoever decides reads it."""

from datetime import date
from typing import Any

from services.hours.context import Context
from services.hours.domain.refusals import NoSuchJournal
from services.hours.domain.rules.refusals import NoSuchLongDay, NoSuchRule
from services.hours.store import Store
from services.hours.store.rules.approvals import day_key
from services.hours.views.access import log_read
from services.hours.views.office.lists import COORDINATOR, with_people, with_units
from services.hours.views.statement import line_of
from shared.auth import Identity
from shared.storage.mongo import Document


def one_long_day(volunteer_id: str, day: date, *, by: Identity, context: Context) -> Document:
    """Somebody's day over its limit, for whoever may approve it, with names.

    Raises NoSuchLongDay, OutOfScope.
    """
    store = context.store
    row = store.approvals.find(day_key(volunteer_id, day))
    if row is None:
        raise NoSuchLongDay
    by.must_reach(COORDINATOR, row["path"])
    log_read([volunteer_id], by, context=context)
    deciders = [{"by": one["by"]} for one in row["decisions"]]
    people = with_people([{"by": volunteer_id}, *deciders], "by", store=store)[0]["people"]
    units = with_units(row["claims"], "organisation_id", store=store)
    return {**row, "people": people, "units": units[0]["units"] if units else {}}


def one_row_of_rules(key: str, *, by: Identity, store: Store) -> Document:
    """What somebody set or set out to set. Raises NoSuchRule, OutOfScope."""
    row = store.rules.find(key)
    if row is None:
        raise NoSuchRule
    organisation = store.copies.organisation(row["organisation_id"]) or row
    by.must_reach(COORDINATOR, organisation["path"])
    marks = [{"by": (row.get(name) or {}).get("by")} for name in ("confirmed", "taken_back")]
    named = with_people([{"by": row["by"]}, *marks], "by", store=store)[0]["people"]
    return {**with_units([row], "organisation_id", store=store)[0], "people": named}


def one_credit(
    key: str, *, by: Identity, context: Context, language: str
) -> tuple[Document, Document]:
    """A line of somebody's pass book as a coordinator reads it, with ``reversed_by``: the journal
    that took it back, or None; and the journal itself. Raises NoSuchJournal, OutOfScope."""
    journal = context.store.journals.find(key)
    if journal is None:
        raise NoSuchJournal
    by.must_reach(COORDINATOR, context.store.copies.path_of(journal))
    log_read([journal["volunteer_id"]], by, context=context)
    chain = context.store.journals.chains([journal["attendance_id"]])
    back = next((one for one in chain if one.get("reverses") == key), None)
    line = {**line_of(journal, context.zone, language), "reversed_by": back}
    named = with_units(
        with_people([line], store=context.store), "organisation_id", store=context.store
    )
    return named[0], journal


def line_under(request: Document, *, context: Context, language: str) -> dict[str, Any] | None:
    """The line of the pass book that a request for correction is about; None: nothing stands."""
    journal = context.store.journals.find(request["journal_id"]) if request["journal_id"] else None
    return line_of(journal, context.zone, language) if journal else None
