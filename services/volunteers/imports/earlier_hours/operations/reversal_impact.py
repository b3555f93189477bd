"""Work out which hours the reversal of an import would take back, to be confirmed first."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.imports.earlier_hours.domain import (
    EarlierRow,
    HoursImport,
    Spans,
    VolunteerRows,
    spans_of,
)
from services.volunteers.imports.earlier_hours.operations.covered_minutes import (
    OverlappedRows,
    find_overlapped_rows,
)
from services.volunteers.imports.earlier_hours.operations.repeated_rows import pass_on_rows
from services.volunteers.imports.earlier_hours.store import EarlierHours
from shared.hour_counting import imported_entry_id
from shared.impacts.domain import MAX_NAMED, Impact, SeatImpact, order_seats
from shared.people.namesakes import Namesakes
from shared.security.auth import Identity
from shared.storage.mongo import Document


class _Service(NamedTuple):
    """The service that a row states for a kept profile. The ledger counts equal ones once."""

    holder_id: str
    key: str
    spans: Spans


class _Entry(NamedTuple):
    """A row of the import, with the minutes that the ledger credits for it now."""

    service: _Service
    row: EarlierRow
    minutes: int
    passes_on: bool  # to a later import, so that it goes on counting


def measure_reversal(record: HoursImport, context: Context, session: ClientSession) -> Impact:
    """Return the rows that would stop counting.

    A row that merged profiles both had is listed once, or not at all while another import credits
    it too. Nor is a row listed that passes to a later import. A row's minutes leave out those that
    an overlapping row of another import counts instead, and it is not listed if none remain.
    """
    repository = context.store.earlier_hours
    groups = repository.with_status(record["_id"], "approved", [], 0, session)
    holders = repository.kept_profiles([group["volunteer_id"] for group in groups], session)
    entries = _list_entries(record, groups, holders, repository, session)
    staying = [entry.service for entry in entries if entry.passes_on]
    profile_ids = {
        holder["_id"]: [holder["_id"], *holder.get("merged_ids", ())] for holder in holders.values()
    }
    staying += _list_credited_elsewhere(record["_id"], profile_ids, repository, session)
    overlapped = find_overlapped_rows(record["_id"], profile_ids, repository, session)
    # The confirmation is shared with cancelled shifts. Each row stands in for a shift without a
    # day, with its key and times as the shift's id.
    unordered = [
        SeatImpact(None, f"{key}{spans}", holder_id, "voided", loss)
        for (holder_id, key, spans), entry in _find_ending(entries, staying).items()
        if (loss := _count_loss(entry, overlapped))
    ]
    is_upper_bound = any(seat.volunteer_id in overlapped for seat in unordered)
    losing_ids = {seat.volunteer_id for seat in unordered}
    unordered += (
        SeatImpact(None, group["bank"]["key"], holders[group["volunteer_id"]]["_id"], "voided")
        for group in groups
        if "bank" in group and holders[group["volunteer_id"]]["_id"] not in losing_ids
    )
    seats = order_seats(unordered)
    most_affected = [volunteer_id for volunteer_id, _ in Impact(seats).people[:MAX_NAMED]]
    people = context.store.people.find_many(most_affected, "number", "name")
    namesakes = Namesakes(people)
    names = {person["_id"]: namesakes.label(person) for person in people}
    notified = frozenset(
        entry.service.holder_id for entry in entries if entry.minutes and not entry.passes_on
    )
    # The hours service does not know which rows a later import repeats.
    can_ask = is_upper_bound and not any(entry.passes_on for entry in entries)
    return Impact(
        seats,
        names,
        also_notified=notified,
        is_upper_bound=is_upper_bound,
        totals_query=f"import_id={record['_id']}" if can_ask else "",
    )


def _list_entries(
    record: HoursImport,
    groups: Sequence[VolunteerRows],
    holders: Mapping[str, Document],
    repository: EarlierHours,
    session: ClientSession,
) -> list[_Entry]:
    """Return the groups' rows. One that has yet to reach the ledger has the file's minutes."""
    rows = {
        imported_entry_id(record["_id"], group["volunteer_id"], row["key"]): (group, row)
        for group in groups
        for row in group["rows"]
    }
    overlaps = repository.find_overlaps(record["_id"], session)
    # These include the rows that a merge withholds, as repeats or because she approved them.
    uncounted_ids = repository.find_uncounted(rows, session)
    heirs = pass_on_rows(record, groups, repository, session)
    passed = {pair for heir in heirs for pair in heir.passed}
    return [
        _Entry(
            _Service(holders[group["volunteer_id"]]["_id"], row["key"], spans_of(row)),
            row,
            minutes=0 if entry_id in uncounted_ids else row["minutes"] - overlaps.get(entry_id, 0),
            passes_on=(group["_id"], row["key"]) in passed,
        )
        for entry_id, (group, row) in rows.items()
    ]


def _list_credited_elsewhere(
    import_id: str,
    profile_ids: Mapping[str, Sequence[str]],
    repository: EarlierHours,
    session: ClientSession,
) -> Iterator[_Service]:
    """Yield the rows of merged profiles that other imports would credit without this one."""
    merged = {holder_id: ids for holder_id, ids in profile_ids.items() if len(ids) > 1}
    stored = repository.stored_rows(merged, import_id, session)
    approved = [(key, row) for key, rows in stored.items() for row in rows if row.is_approved]
    own = [row for key, row in approved if row.approver_id in merged[key]]
    # A row that she approved herself counts only once a colleague has confirmed it.
    withheld_ids = repository.find_uncounted((row.entry_id for row in own), session)
    for holder_id, row in approved:
        if row.entry_id not in withheld_ids:
            yield _Service(holder_id, row.key, row.spans)


def _find_ending(entries: Iterable[_Entry], staying: Iterable[_Service]) -> dict[_Service, _Entry]:
    """Return the most credited entry of each service that no row with its key goes on stating."""
    times: defaultdict[tuple[str, str], set[Spans]] = defaultdict(set)
    for service in staying:
        times[service.holder_id, service.key].add(service.spans)
    ending: dict[_Service, _Entry] = {}
    for entry in entries:
        service = entry.service
        others = times.get((service.holder_id, service.key), ())
        # A key leaves out the times, which tell two rows apart only if both have them.
        if any(spans == service.spans or not (spans and service.spans) for spans in others):
            continue
        if service not in ending or entry.minutes > ending[service].minutes:
            ending[service] = entry
    return ending


def _count_loss(entry: _Entry, overlapped: Mapping[str, OverlappedRows]) -> int:
    holder_id, _, spans = entry.service
    day = entry.row["date"]
    if not (day and spans and holder_id in overlapped):
        return entry.minutes
    regained = overlapped[holder_id].regain(day, spans, entry.row["minutes"], entry.minutes)
    return entry.minutes - regained


def log_names_read(impact: Impact, by: Identity, context: Context) -> None:
    """Note in the named volunteers' access logs that the caller sees their imported hours."""
    context.store.accesses.record(by.volunteer_id, [*impact.names], "hours", context.clock())
