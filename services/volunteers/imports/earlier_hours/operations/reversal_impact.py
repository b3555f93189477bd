"""Work out which hours the reversal of an import would take back, to be confirmed first."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.imports.earlier_hours.domain import (
    HoursImport,
    Spans,
    VolunteerRows,
    spans_of,
)
from services.volunteers.imports.earlier_hours.operations.repeated_rows import pass_on_rows
from services.volunteers.imports.earlier_hours.store import EarlierHours, StoredRow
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
    minutes: int
    passes_on: bool  # to a later import, so that it goes on counting


def measure_reversal(record: HoursImport, context: Context, session: ClientSession) -> Impact:
    """Return the rows that would stop counting.

    A row that merged profiles both had is listed once, or not at all while another import credits
    it too. Nor is a row listed that passes to a later import.
    """
    repository = context.store.earlier_hours
    groups = repository.with_status(record["_id"], "approved", [], 0, session)
    holders = repository.kept_profiles([group["volunteer_id"] for group in groups], session)
    entries = _list_entries(record, groups, holders, repository, session)
    staying = [entry.service for entry in entries if entry.passes_on]
    staying += _list_credited_elsewhere(record["_id"], holders.values(), repository, session)
    # The confirmation is shared with cancelled shifts. Each row stands in for a shift without a
    # day, with its key and times as the shift's id.
    unordered = [
        SeatImpact(None, f"{service.key}{service.spans}", service.holder_id, "voided", minutes)
        for service, minutes in _count_losses(entries, staying).items()
    ]
    unordered += (
        SeatImpact(None, group["bank"]["key"], holders[group["volunteer_id"]]["_id"], "voided")
        for group in groups
        if "bank" in group and not group["rows"]
    )
    seats = order_seats(unordered)
    most_affected = [volunteer_id for volunteer_id, _ in Impact(seats).people[:MAX_NAMED]]
    people = context.store.people.find_many(most_affected, "number", "name")
    namesakes = Namesakes(people)
    names = {person["_id"]: namesakes.label(person) for person in people}
    notified = frozenset(
        entry.service.holder_id for entry in entries if entry.minutes and not entry.passes_on
    )
    return Impact(seats, names, also_notified=notified)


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
            minutes=0 if entry_id in uncounted_ids else row["minutes"] - overlaps.get(entry_id, 0),
            passes_on=(group["_id"], row["key"]) in passed,
        )
        for entry_id, (group, row) in rows.items()
    ]


def _list_credited_elsewhere(
    import_id: str, holders: Iterable[Document], repository: EarlierHours, session: ClientSession
) -> Iterator[_Service]:
    """Yield the rows of merged profiles that other imports would credit without this one."""
    merged = {
        holder["_id"]: [holder["_id"], *holder["merged_ids"]]
        for holder in holders
        if holder.get("merged_ids")
    }
    stored = repository.stored_rows(merged, import_id, session)
    approved = [(key, row) for key, rows in stored.items() for row in rows if row.is_approved]
    own = [row for key, row in approved if row.approver_id in merged[key]]
    # A row that she approved herself counts only once a colleague has confirmed it.
    withheld_ids = repository.find_uncounted(map(_entry_id_of, own), session)
    for holder_id, row in approved:
        if _entry_id_of(row) not in withheld_ids:
            yield _Service(holder_id, row.key, row.spans)


def _entry_id_of(row: StoredRow) -> str:
    return imported_entry_id(row.import_id, row.volunteer_id, row.key)


def _count_losses(entries: Iterable[_Entry], staying: Iterable[_Service]) -> dict[_Service, int]:
    """Return the minutes of each service that no row with its key goes on stating."""
    times: defaultdict[tuple[str, str], set[Spans]] = defaultdict(set)
    for service in staying:
        times[service.holder_id, service.key].add(service.spans)
    losses: dict[_Service, int] = {}
    for service, minutes, _ in entries:
        others = times.get((service.holder_id, service.key), ())
        # A key leaves out the times, which tell two rows apart only if both have them.
        if not any(spans == service.spans or not (spans and service.spans) for spans in others):
            losses[service] = max(minutes, losses.get(service, 0))
    return losses


def log_names_read(impact: Impact, by: Identity, context: Context) -> None:
    """Note in the named volunteers' access logs that the caller sees their imported hours."""
    context.store.accesses.record(by.volunteer_id, [*impact.names], "hours", context.clock())
