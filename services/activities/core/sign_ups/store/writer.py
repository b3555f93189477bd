"""The writer of the ``sign_ups`` collection: a change, its revision and its events are one write.

Only check-in and check-out have updates of their own, in attendance/store/.

A ``Change`` (changes.py) holds a sign-up as it was read (``row``) and as it will be (``after``).
``save`` and ``apply`` write it with optimistic locking, which ``save_in_transaction`` leaves to
MongoDB. ``annotate`` writes without a revision or an event, and so only to fields that no event
publishes.
"""

from collections import defaultdict
from collections.abc import Iterable, Sequence
from datetime import datetime
from typing import Any

from pymongo import InsertOne, UpdateMany, UpdateOne
from pymongo.client_session import ClientSession

from services.activities.core.programme.store.annotations import check_unpublished
from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.core.sign_ups.store.changes import PUBLISHED_FIELDS, Change
from shared.refusal import Changed
from shared.storage.mongo import Db, Document
from shared.storage.outbox import OutboxEntry, pack_events, unpack_events
from shared.storage.repeats import FIELD as COMMANDS
from shared.storage.repeats import command_id_field, push_command_id

COLLECTION = "sign_ups"
SignUpWrite = InsertOne[Document] | UpdateOne
_GUARDED_FIELDS = frozenset({*PUBLISHED_FIELDS, "revision", "open", "intervals"})
# Other writers change these without raising ``revision``.
_CONTESTED_FIELDS = frozenset({"marks", "remind_at", "arrival"})


def build_write(change: Change) -> SignUpWrite:
    """Build the insert or update for a change.

    Call it while handling the request that caused the change: it records that request's ids.
    """
    if change.is_new:
        return _build_insert(change, change.build_events())
    update = build_update(change, change.build_events())
    return UpdateOne(unchanged_filter(change), update, hint="_id_")


def _build_insert(change: Change, events: list[OutboxEntry]) -> InsertOne[Document]:
    return InsertOne({**change.after, "outbox": events, **command_id_field()})


def build_update(change: Change, events: list[OutboxEntry]) -> Document:
    fields: Document = {**change.fields, "revision": change.after["revision"]}
    pushed: Document = {"outbox": {"$each": events}}
    # MongoDB rejects an update that both pushes to a field and sets or unsets it.
    if COMMANDS not in (*fields, *change.unset):
        pushed |= push_command_id()
    if change.open_until:
        fields["open.until"] = change.open_until
    if change.closed_interval:
        pushed["intervals"] = change.closed_interval
        fields["open"] = None
    if revised := change.revised_interval:
        fields[f"intervals.{change.after['intervals'].index(revised)}"] = revised
    update = {"$set": fields, "$push": pushed, "$currentDate": {"changed_at": True}}
    return {**update, "$unset": dict.fromkeys(change.unset, "")} if change.unset else update


def unchanged_filter(change: Change) -> Document:
    """Build the optimistic-locking filter.

    It also compares what changes without a new ``revision``: attendance, who ended the sign-up, the
    status that a voiding keeps, and the contested fields that the change overwrites.
    """
    row = change.row
    opened = row["open"]
    ended = row.get("ended")
    voided = row.get("voided")
    intervals = row["intervals"]
    return {
        "_id": row["_id"],
        "revision": row["revision"],
        **({"open.attendance_id": opened["attendance_id"]} if opened else {"open": None}),
        **({"ended.by": ended["by"]} if ended else {}),
        "intervals": intervals if "intervals" in change.fields else {"$size": len(intervals)},
        **{
            f"intervals.{index}.{name}": interval.get(name)
            for index, interval in enumerate(intervals)
            for name in ("revision", "void")
        },
        **{name: row.get(name) for name in _CONTESTED_FIELDS.intersection(change.fields)},
        **({"voided.status": voided["status"]} if voided else {"voided": None}),
    }


class SignUpWriter:
    """All writes to sign-ups. Each is atomic on one document."""

    def __init__(self, database: Db) -> None:
        self.rows = database[COLLECTION]

    def write(self, writes: Sequence[SignUpWrite], session: ClientSession | None = None) -> int:
        """Apply the results of ``build_write`` in order, and return how many had no conflict."""
        if not writes:
            return 0
        result = self.rows.bulk_write(writes, session=session)
        return result.inserted_count + result.matched_count

    def save(self, change: Change, session: ClientSession | None = None) -> bool:
        """Apply a change. Return False if the sign-up or its attendance changed meanwhile."""
        return self.save_many([change], session) == 1

    def save_many(self, changes: Iterable[Change], session: ClientSession | None = None) -> int:
        """Apply many changes in one round trip, and return how many had no conflict."""
        return self.write([build_write(change) for change in changes], session)

    def save_in_transaction(self, changes: Iterable[Change], session: ClientSession) -> None:
        """Apply changes to sign-ups that were read with this session, in one round trip.

        MongoDB restarts the transaction if another writer has changed one since. The first sign-up
        stores all the events, so that the relay has one outbox to clear instead of hundreds.
        """
        self._save_with_events(list(changes), [], session)

    def _save_with_events(
        self, changes: Sequence[Change], other_events: list[OutboxEntry], session: ClientSession
    ) -> None:
        entries = [entry for change in changes for entry in change.build_events()]
        events = pack_events(unpack_events([*entries, *other_events]))
        writes: list[SignUpWrite] = []
        for change in changes:
            if change.is_new:
                writes.append(_build_insert(change, events))
            else:
                writes.append(UpdateOne({"_id": change.row["_id"]}, build_update(change, events)))
            events = []
        # Every change between inserting and updating costs a round trip.
        self.write(sorted(writes, key=lambda write: isinstance(write, UpdateOne)), session)

    def apply(self, change: Change, session: ClientSession | None = None) -> SignUp:
        """Apply a change and return the sign-up. Raises Changed."""
        if not self.save(change, session):
            raise Changed()
        return change.after

    def move_in_transaction(
        self,
        changes: Sequence[Change],
        emptied: Sequence[SignUp],
        at: datetime,
        session: ClientSession,
    ) -> None:
        """Apply a profile merge's changes, and withdraw and delete the sign-ups that they empty.

        The events of the deleted ones, including any that are not published yet, are stored with
        those of the changes.
        """
        events = self._delete(emptied, at, session) if emptied else []
        self._save_with_events(changes, events, session)

    def _delete(
        self, rows: Sequence[SignUp], at: datetime, session: ClientSession
    ) -> list[OutboxEntry]:
        """Delete sign-ups, and return their unpublished events with those of their withdrawal."""
        query = {"_id": {"$in": [row["_id"] for row in rows]}}
        stored = self.rows.find(query, ["outbox"], session=session)
        events = [entry for row in stored for entry in row.get("outbox", ())]
        self.rows.delete_many(query, session=session)
        last_revisions: defaultdict[str, list[int]] = defaultdict(list)
        for row in rows:
            withdrawal = Change(row, {"status": "withdrawn"}, at)
            events += withdrawal.build_events()
            last_revisions[row["volunteer_id"]].append(withdrawal.after["revision"])
        # A new sign-up of this person for this shift would have the same id. Remember the revision,
        # so that the new one continues above it.
        for volunteer_id, revisions in last_revisions.items():
            self.rows.database["people"].update_one(
                {"_id": volunteer_id},
                {"$max": {"deleted_sign_up_revision": max(revisions)}},
                session=session,
            )
        return events

    def push_events(
        self, events: Sequence[tuple[str, OutboxEntry]], session: ClientSession
    ) -> None:
        """Add events that change no sign-up to the outboxes of the sign-ups with these ids."""
        writes = [UpdateOne({"_id": key}, {"$push": {"outbox": event}}) for key, event in events]
        self.write(writes, session)

    def add_event(self, sign_up_id: str, event: OutboxEntry) -> None:
        """Publish an event that changes no sign-up, and note the command that caused it."""
        self.rows.update_one({"_id": sign_up_id}, {"$push": {"outbox": event, **push_command_id()}})

    def annotate(
        self,
        query: Document,
        update: Document,
        session: ClientSession | None = None,
        **options: Any,
    ) -> int:
        """Update unpublished fields without an event, and return the number of changed sign-ups.

        Raises ValueError if the update writes one of ``_GUARDED_FIELDS``.
        """
        return self.annotate_many([(query, update)], session, **options)

    def annotate_many(
        self,
        updates: Sequence[tuple[Document, Document]],
        session: ClientSession | None = None,
        **options: Any,
    ) -> int:
        """Apply ``annotate`` to several pairs of a query and an update in one round trip."""
        for _, update in updates:
            check_unpublished(update, _GUARDED_FIELDS)
        writes = [UpdateMany(query, update, **options) for query, update in updates]
        return self.rows.bulk_write(writes, session=session).modified_count if writes else 0
