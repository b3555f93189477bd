"""The writer of the ``activities`` collection: a change, its revision and its event are one write.

Every revision of an activity that is not a draft has an event: the caller's ``Announcement``, or
else a minimal ActivityRevised. Its search entry changes in the same transaction. No write, not even
a copy or an undo, stores a shelter's location.
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime

from pymongo.client_session import ClientSession

from services.activities.core.programme.domain.case_links import withheld_location
from services.activities.core.programme.domain.payloads import PUBLISHED_FIELDS, activity_data
from services.activities.core.programme.domain.records import Activity, ActivityChanges
from services.activities.core.programme.store.annotations import check_unpublished
from services.activities.core.programme.store.search_index import SOURCE_FIELDS, reindex
from services.activities.core.shared_texts.store.filters import ActivityTexts, load_filters
from shared.contracts.activities import (
    ActivityCancelled,
    ActivityChanged,
    ActivityClosed,
    ActivityPublished,
    ActivityRevised,
)
from shared.contracts.activity_fields import WITHHELD_ADDRESS
from shared.contracts.envelope import Contract
from shared.refusal import Changed
from shared.storage.mongo import Db, Document, transaction
from shared.storage.outbox import OutboxEntry, outbox_entry
from shared.storage.repeats import push_command_id

COLLECTION = "activities"
_REVISED_FIELDS = ("organisation_id", "organisation_path", "status", "revision")
_ANNOUNCED_IN_GROUPS = (ActivityPublished, ActivityChanged, ActivityCancelled)


@dataclass(frozen=True, slots=True)
class Announcement:
    """An event on which sign-ups, figures or messages act, and its data beyond the state."""

    contract: type[Contract]
    extra: Mapping[str, object] = field(default_factory=dict)

    @classmethod
    def of_changes(cls, *names: str) -> "Announcement":
        return cls(ActivityChanged, {"changes": [*names]})


def _build_events(
    before: Activity, after: Activity, at: datetime, announcement: Announcement | None
) -> list[OutboxEntry]:
    if after["status"] == "draft":
        return []
    if announcement:
        contract = announcement.contract
        data = activity_data(after, **announcement.extra)
    else:
        contract = ActivityRevised
        data = {"activity_id": after["_id"], **{key: after.get(key) for key in _REVISED_FIELDS}}
    if before["status"] != "draft" and before["organisation_id"] != after["organisation_id"]:
        data["previous_organisation_path"] = before["organisation_path"]
    return [outbox_entry(contract, after["_id"], data, at=at)]


def _with_events(activity: Activity, at: datetime, announcement: Announcement | None) -> Document:
    return {**activity, "outbox": _build_events(activity, activity, at, announcement)}


class ActivityWriter:
    """All writes to activities. ``save`` and ``apply`` use optimistic locking."""

    def __init__(self, database: Db) -> None:
        self.rows = database[COLLECTION]

    def insert(
        self,
        activity: Activity,
        announcement: Announcement | None = None,
        session: ClientSession | None = None,
    ) -> None:
        """Insert an activity. Raises DuplicateKeyError if this command already created it."""
        self._withhold_locations([activity])
        announcement = self._add_shared_texts(announcement, activity, activity["created_at"])
        document = _with_events(activity, activity["created_at"], announcement)

        def write(session: ClientSession) -> list[str]:
            return [self.rows.insert_one(document, session=session).inserted_id]

        self._write_and_index(write, session)

    def insert_imported(
        self, activities: Sequence[Activity], at: datetime, session: ClientSession
    ) -> None:
        """Insert the drafts and closed activities of an import."""
        self._withhold_locations(activities)
        closed = Announcement(ActivityClosed, {"imported": True})
        documents = [_with_events(activity, at, closed) for activity in activities]
        ids = self.rows.insert_many(documents, session=session).inserted_ids
        reindex(self.rows.database, ids, session)

    def save(
        self,
        activity: Activity,
        changes: ActivityChanges,
        at: datetime,
        announcement: Announcement | None = None,
        session: ClientSession | None = None,
    ) -> Activity | None:
        """Save the changes and return the updated activity, or None on a revision conflict.

        Naming another person in charge also clears the flags that say the previous one has gone.
        """
        fields: ActivityChanges = {**changes, "revision": activity["revision"] + 1}
        if changes.get("person_in_charge_id") not in (None, activity["person_in_charge_id"]):
            fields |= {"charge_ended": False, "in_charge_gone": False, "in_charge_since": at}
        after: Activity = {**activity, **fields}
        if self._withhold_locations([after]):
            fields.update(withheld_location())
        events = _build_events(activity, after, at, self._add_shared_texts(announcement, after, at))

        def write(session: ClientSession | None) -> list[str]:
            result = self.rows.update_one(
                {"_id": activity["_id"], "revision": activity["revision"]},
                {"$set": fields, "$push": {"outbox": {"$each": events}, **push_command_id()}},
                session=session,
            )
            return [activity["_id"]] if result.matched_count else []

        if SOURCE_FIELDS.isdisjoint(fields):
            return after if write(session) else None
        return after if self._write_and_index(write, session) else None

    def apply(
        self,
        activity: Activity,
        changes: ActivityChanges,
        at: datetime,
        announcement: Announcement | None = None,
        session: ClientSession | None = None,
    ) -> Activity:
        """Save as ``save`` does, but raise Changed on a revision conflict."""
        if (after := self.save(activity, changes, at, announcement, session)) is None:
            raise Changed()
        return after

    def republish(self, activity: Activity, added_field: str, at: datetime) -> None:
        """Publish the present revision again, for a field that its event lacked.

        The event names that field, because a change without fields is announced in WeCom groups.
        """
        announcement = self._add_shared_texts(Announcement.of_changes(added_field), activity, at)
        events = _build_events(activity, activity, at, announcement)
        self.rows.update_one({"_id": activity["_id"]}, {"$push": {"outbox": {"$each": events}}})

    def discard(self, draft: Activity, session: ClientSession | None = None) -> bool:
        """Delete a draft. Return False if it has changed since it was read."""
        unchanged = {"_id": draft["_id"], "revision": draft["revision"], "status": "draft"}

        def write(session: ClientSession) -> list[str]:
            result = self.rows.delete_one(unchanged, session=session)
            return [draft["_id"]] if result.deleted_count else []

        return bool(self._write_and_index(write, session))

    def annotate(
        self, query: Document, update: Document, session: ClientSession | None = None
    ) -> int:
        """Update fields that no event carries, and return the number of changed activities."""
        check_unpublished(update, PUBLISHED_FIELDS)
        if all(SOURCE_FIELDS.isdisjoint(fields) for fields in update.values()):
            return self.rows.update_many(query, update, session=session).modified_count

        def write(session: ClientSession) -> list[str]:
            return [
                key
                for key in self.rows.distinct("_id", query, session=session)
                if self.rows.update_one({"_id": key}, update, session=session).modified_count
            ]

        return self._write_and_index(write, session)

    def _add_shared_texts(
        self, announcement: Announcement | None, activity: Activity, at: datetime
    ) -> Announcement | None:
        """Add the cleaned title and address for a WeCom group, if they differ from the typed ones.

        The notifications service does not know who may be named. It announces no day of a duty.
        """
        if announcement is None or announcement.contract not in _ANNOUNCED_IN_GROUPS:
            return announcement
        if activity["status"] == "draft" or activity.get("duty_id"):
            return announcement
        typed = {"title": activity["title"], "address": activity["address"]}
        texts = ActivityTexts(
            activity["_id"],
            activity["organisation_path"],
            activity["person_in_charge_id"],
            [*typed.values()],
        )
        [text_filter] = load_filters([texts], database=self.rows.database, today=at.date())
        shared = {name: text_filter.for_public(text) for name, text in typed.items()}
        if shared == typed:
            return announcement
        return Announcement(announcement.contract, {**announcement.extra, "shared_texts": shared})

    def _withhold_locations(self, activities: Sequence[Activity]) -> bool:
        """Replace the location of those that are at a shelter, and return whether any is."""
        ids = [*{key for activity in activities if (key := activity.get("place_id"))}]
        query = {"_id": {"$in": ids}, "address": WITHHELD_ADDRESS}
        shelters = self.rows.database["cases"].distinct("_id", query) if ids else []
        for activity in activities:
            if activity.get("place_id") in shelters:
                activity.update(withheld_location())
        return bool(shelters)

    def _write_and_index(
        self, write: Callable[[ClientSession], list[str]], session: ClientSession | None
    ) -> int:
        """Atomically run ``write`` and index the ids that it returns. Return their number."""

        def work(session: ClientSession) -> int:
            ids = write(session)
            reindex(self.rows.database, ids, session)
            return len(ids)

        return work(session) if session else transaction(self.rows.database, work)
