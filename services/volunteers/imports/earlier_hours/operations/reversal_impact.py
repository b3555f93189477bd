"""Work out which hours the reversal of an import would take back, to be confirmed first."""

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.imports.earlier_hours.operations.repeated_rows import list_kept_rows
from shared.hour_counting import imported_entry_id
from shared.impacts.domain import MAX_NAMED, Impact, SeatImpact, order_seats
from shared.people.namesakes import Namesakes
from shared.security.auth import Identity


def measure_reversal(import_id: str, context: Context, session: ClientSession) -> Impact:
    """Return the rows that would stop counting.

    The ledger counts a row once for merged profiles. If both had it, it is listed once, or not at
    all while another import has it too. Nor is a row listed that passes to a later import.
    """
    repository = context.store.earlier_hours
    groups = repository.with_status(import_id, "approved", [], 0, session)
    holders = repository.kept_profiles([group["volunteer_id"] for group in groups], session)
    merged = {
        holder["_id"]: [holder["_id"], *holder["merged_ids"]]
        for holder in holders.values()
        if holder.get("merged_ids")
    }
    staying = {
        (holder_id, row.key)
        for holder_id, rows in repository.stored_rows(merged, import_id, session).items()
        for row in rows
        if row.is_approved
    }
    passed = {
        (holders[kept.group["volunteer_id"]]["_id"], kept.row["key"])
        for kept in list_kept_rows(groups, repository, session)
    }
    staying |= passed
    overlaps = repository.find_overlaps(import_id, session)
    # The confirmation is shared with cancelled shifts. Each row stands in for a shift without a
    # day, with its key as the shift's id.
    unordered = []
    holder_by_entry: dict[str, str] = {}
    for group in groups:
        holder_id = holders[group["volunteer_id"]]["_id"]
        for row in group["rows"]:
            entry_id = imported_entry_id(import_id, group["volunteer_id"], row["key"])
            if (holder_id, row["key"]) not in passed:
                holder_by_entry[entry_id] = holder_id
            if (holder_id, row["key"]) not in staying:
                minutes = row["minutes"] - overlaps.get(entry_id, 0)
                unordered.append(SeatImpact(None, row["key"], holder_id, "voided", minutes))
        if "bank" in group and not group["rows"]:
            unordered.append(SeatImpact(None, group["bank"]["key"], holder_id, "voided"))
    seats = order_seats(unordered)
    most_affected = [volunteer_id for volunteer_id, _ in Impact(seats).people[:MAX_NAMED]]
    people = context.store.people.find_many(most_affected, "number", "name")
    namesakes = Namesakes(people)
    names = {person["_id"]: namesakes.label(person) for person in people}
    # She is not told of a row that passes to a later import, or that counts no minutes now.
    uncounted_ids = repository.find_uncounted(holder_by_entry, session)
    notified = frozenset(holder_by_entry[key] for key in holder_by_entry.keys() - uncounted_ids)
    return Impact(seats, names, also_notified=notified)


def log_names_read(impact: Impact, by: Identity, context: Context) -> None:
    """Note in the named volunteers' access logs that the caller sees their imported hours."""
    context.store.accesses.record(by.volunteer_id, [*impact.names], "hours", context.clock())
