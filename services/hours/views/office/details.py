"""Load one extra-hours approval, rule change or ledger entry for a staff detail page.

A journal is one hours ledger entry: a credit of minutes or its reversal. A long day is a day on
which a volunteer exceeded the daily limit on hours.
"""

from datetime import date

from services.hours.context import Context
from services.hours.domain.journal_types import Journal
from services.hours.domain.refusals import NoSuchJournal
from services.hours.domain.rules.refusals import NoSuchLongDay, NoSuchRule
from services.hours.store import Store
from services.hours.store.rules.approvals import day_key
from services.hours.views.access import log_read
from services.hours.views.office.lists import COORDINATOR, with_organisations, with_people
from services.hours.views.statement import StatementEntry, serialise_entry
from shared.auth import Identity
from shared.storage.mongo import Document


def read_long_day(volunteer_id: str, day: date, *, by: Identity, context: Context) -> Document:
    """Return a day over the daily limit, with names, for its approver.

    Raises NoSuchLongDay, OutOfScope.
    """
    store = context.store
    row = store.approvals.find(day_key(volunteer_id, day))
    if row is None:
        raise NoSuchLongDay
    by.must_reach(COORDINATOR, row["path"])
    log_read([volunteer_id], by, context=context)
    deciders = [{"by": decision["by"]} for decision in row["decisions"]]
    people = with_people([{"by": volunteer_id}, *deciders], "by", store=store)[0]["people"]
    units = with_organisations(row["claims"], "organisation_id", store=store)
    return {**row, "people": people, "units": units[0]["units"] if units else {}}


def read_rule_change(key: str, *, by: Identity, store: Store) -> Document:
    """Return a rule change with names. Raises NoSuchRule, OutOfScope."""
    row = store.rules.find(key)
    if row is None:
        raise NoSuchRule
    organisation = store.copies.organisation(row["organisation_id"]) or row
    by.must_reach(COORDINATOR, organisation["path"])
    actors = [{"by": (row.get(name) or {}).get("by")} for name in ("confirmed", "taken_back")]
    people = with_people([{"by": row["by"]}, *actors], "by", store=store)[0]["people"]
    return {**with_organisations([row], "organisation_id", store=store)[0], "people": people}


def read_credit(
    key: str, *, by: Identity, context: Context, language: str
) -> tuple[Document, Journal]:
    """Return (statement entry, journal); the entry's ``reversed_by`` is its reversal or None.

    Raises NoSuchJournal, OutOfScope.
    """
    journal = context.store.journals.find(key)
    if journal is None:
        raise NoSuchJournal
    by.must_reach(COORDINATOR, context.store.copies.path_of(journal))
    log_read([journal["volunteer_id"]], by, context=context)
    chain = context.store.journals.chains([journal["attendance_id"]])
    reversal = next((other for other in chain if other.get("reverses") == key), None)
    line = {**serialise_entry(journal, context.zone, language), "reversed_by": reversal}
    entries = with_organisations(
        with_people([line], store=context.store), "organisation_id", store=context.store
    )
    return entries[0], journal


def entry_for_correction(
    request: Document, *, context: Context, language: str
) -> StatementEntry | None:
    """Return the statement entry that a correction request refers to, if there is one."""
    journal = context.store.journals.find(request["journal_id"]) if request["journal_id"] else None
    return serialise_entry(journal, context.zone, language) if journal else None
