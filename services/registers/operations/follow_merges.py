"""Count the records of a merged volunteer as one person, or as two again after an undo."""

from collections.abc import Iterable
from functools import partial

from pymongo.client_session import ClientSession

from services.registers.context import Context
from services.registers.domain.lines.merges import reassign_rows
from services.registers.store import Store
from shared.contracts.envelope import Event


def follow_merges(events: Iterable[Event], *, context: Context) -> None:
    """Follow the merges of the volunteers that these events name. Safe to rerun."""
    store = context.store
    ids = {event["data"].get(name) for event in events for name in ("volunteer_id", "merged_from")}
    for merge in store.merges.involving(filter(None, ids)):
        store.transaction(partial(_reassign, merge.origin, store))
        store.merges.move_rows(merge)


def _reassign(origin: str, store: Store, session: ClientSession) -> None:
    merge = store.merges.lock(origin, session)
    before = store.lines.list_for_people(merge.holders, session)
    rows = reassign_rows(before, origin, merge.holder)
    changed = {key: row for key, row in rows.items() if row != before[key]}
    attendances = {key: changed.pop(key) for key in list(changed) if "parts" in changed[key]}
    store.lines.put(before, changed, session)
    store.lines.put_attendances({key: before[key] for key in attendances}, attendances, session)
