"""The queries and deletions with which an import is undone."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from datetime import datetime
from typing import cast

from pymongo import UpdateOne
from pymongo.client_session import ClientSession

from services.volunteers.core.organisations.store.queries import WITHOUT_OUTBOX
from services.volunteers.core.people.store.service_records import CREDITS
from services.volunteers.core.records.domain.types import Organisation, Team, Volunteer
from shared.contracts.envelope import compress_batch, parse_body, serialise_batch
from shared.contracts.volunteers import VolunteerChanged, VolunteerRegistered
from shared.privacy.redaction import Redactor
from shared.replicas import removals
from shared.storage.mongo import Db, Document, without_snapshots
from shared.storage.outbox import FIELD, HISTORY, OutboxEntry

_HOUR_IMPORTS = "hour_imports"
_HOUR_ROWS = "earlier_hours"
_TEAM_FIELDS = ("team_ids", "before_death.team_ids", "before_merge.team_ids")
_HOME_FIELDS = (
    *("organisation_id", "handover.from_id", "former_homes.organisation_id"),
    *("grants.organisation_id", "role_history.organisation_id"),
)
_PARENT_FIELDS = ("parent_id", "merger.successor_id", "merger.parent_id", "past_parent_ids")


class UndoLookups:
    """Batch queries on people, teams and organisations, and the deletion of the latter two."""

    def __init__(self, database: Db) -> None:
        self._database = database
        self._people = database["people"]

    def people(self, ids: Iterable[str], session: ClientSession | None) -> dict[str, Volunteer]:
        return cast(dict[str, Volunteer], self._by_id("people", ids, session))

    def teams(self, ids: Iterable[str], session: ClientSession | None) -> dict[str, Team]:
        return cast(dict[str, Team], self._by_id("teams", ids, session))

    def organisations(
        self, ids: Iterable[str], session: ClientSession | None
    ) -> dict[str, Organisation]:
        return cast(dict[str, Organisation], self._by_id("organisations", ids, session))

    def _by_id(
        self, collection: str, ids: Iterable[str], session: ClientSession | None
    ) -> dict[str, Document]:
        query = {"_id": {"$in": [*ids]}}
        rows = self._database[collection].find(query, WITHOUT_OUTBOX, session=session)
        return {row["_id"]: row for row in rows}

    def is_taken(self, collection: str, unique: Document, session: ClientSession) -> bool:
        """Return whether another record has the values that a removed one needs to come back."""
        return self._database[collection].find_one(unique, ["_id"], session=session) is not None

    def led_teams(self, ids: Collection[str], session: ClientSession) -> dict[str, list[str]]:
        """Map those of the people who lead teams to the teams' ids."""
        led: dict[str, list[str]] = {}
        query = {"leader_ids": {"$in": [*ids]}}
        for team in self._database["teams"].find(query, ["leader_ids"], session=session):
            for key in team["leader_ids"]:
                led.setdefault(key, []).append(team["_id"])
        return led

    def find_signed_in(self, ids: list[str], since: datetime, session: ClientSession) -> set[str]:
        query = {"volunteer_id": {"$in": ids}, "went_well": True, "at": {"$gte": since}}
        return set(self._database["sign_ins"].distinct("volunteer_id", query, session=session))

    def with_hours(
        self, ids: Sequence[str], ending_import_ids: Sequence[str], session: ClientSession
    ) -> set[str]:
        """Return those who have served, or have imported hours that are not being taken back."""
        own = {"volunteer_id": {"$in": [*ids]}}
        reversing = {"status": "reversing"}
        ending = self._database[_HOUR_IMPORTS].distinct("_id", reversing, session=session)
        imported = own | {"status": {"$ne": "reversed"}}
        imported["import_id"] = {"$nin": [*ending, *ending_import_ids]}
        served = own | {"imported": False}
        return {
            *self._database[_HOUR_ROWS].distinct("volunteer_id", imported, session=session),
            *self._database[CREDITS].distinct("volunteer_id", served, session=session),
        }

    def list_removed_with_hours(self, since: datetime) -> list[str]:
        """List the people whom an undo has removed, although the ledger credits them."""
        query = {"erased_at": {"$type": "date", "$gte": since}, "undone": True}
        return self._people.distinct("_id", query | {"service": {"$exists": True}})

    def list_members(
        self, team_ids: Sequence[str], session: ClientSession
    ) -> list[tuple[str, str]]:
        """List (person id, team id), including members whom undoing a merge or death restores."""
        pairs = []
        query = {"$or": [{field: {"$in": [*team_ids]}} for field in _TEAM_FIELDS]}
        for row in self._people.find(query, _TEAM_FIELDS, session=session):
            holders = (row, row.get("before_death") or {}, row.get("before_merge") or {})
            pairs += [(row["_id"], key) for holder in holders for key in holder.get("team_ids", ())]
        return pairs

    def list_dependants(
        self, ids: Sequence[str], going_ids: Collection[str], session: ClientSession
    ) -> set[str]:
        """Return the organisations that people or teams, other than those going, are tied to."""
        tied: set[str] = set()
        for collection, fields in (("people", _HOME_FIELDS), ("teams", _HOME_FIELDS[:2])):
            query = {"$or": [{field: {"$in": [*ids]}} for field in fields]}
            for row in self._database[collection].find(query, fields, session=session):
                if row["_id"] not in going_ids:
                    tied.update(key for field in fields for key in _values_at(row, field))
        return tied

    def list_children(self, ids: Sequence[str], session: ClientSession) -> dict[str, set[str]]:
        """Map organisations to those that are or were below them."""
        children: dict[str, set[str]] = {}
        query = {"$or": [{field: {"$in": [*ids]}} for field in _PARENT_FIELDS]}
        for row in self._database["organisations"].find(query, _PARENT_FIELDS, session=session):
            for key in (key for field in _PARENT_FIELDS for key in _values_at(row, field)):
                children.setdefault(key, set()).add(row["_id"])
        return children

    def delete(
        self, collection: str, ids: Sequence[str], session: ClientSession
    ) -> list[OutboxEntry]:
        """Delete teams or organisations, and return their unpublished events."""
        rows = self._database[collection]
        query = {"_id": {"$in": [*ids]}}
        outboxes = rows.find(query, [FIELD], session=session).to_list()
        rows.delete_many(query, session=session)
        removals.record_removal(self._database, collection, ids, session)
        return [entry for row in outboxes for entry in row.get(FIELD, ())]

    def was_removed(self, organisation_id: str) -> bool:
        return bool(removals.list_removed(self._database, "organisations", [organisation_id]))

    def unset(
        self, collection: str, names: Mapping[str, Sequence[str]], session: ClientSession
    ) -> None:
        """Remove fields, given by record id. The same transaction must publish the new states."""
        writes = [
            UpdateOne({"_id": record_id}, {"$unset": dict.fromkeys(own_names, "")})
            for record_id, own_names in names.items()
            if own_names
        ]
        if writes:
            self._database[collection].bulk_write(writes, session=session)

    def redact_past_states(self, volunteer_ids: Collection[str], first_message_id: str) -> None:
        """Remove these people's details from the event history, as an erasure does."""
        history = without_snapshots(self._database)[HISTORY]
        types = [VolunteerRegistered.type, VolunteerChanged.type]
        query = {"type": {"$in": types}, "_id": {"$gte": first_message_id}}
        for message in history.find(query, batch_size=100).sort("_id"):
            events = parse_body(message["body"])
            redacted = [
                Redactor([event["subject"]], []).redact_event(event)
                if event["subject"] in volunteer_ids
                else event
                for event in events
            ]
            if redacted != events:
                unchanged = {"_id": message["_id"], "body": message["body"]}
                body = compress_batch(serialise_batch(redacted))
                history.update_one(unchanged, {"$set": {"body": body}})


def _values_at(row: Document, field: str) -> list[str]:
    """Return the ids at a path such as "grants.organisation_id"."""
    name, _, inner = field.partition(".")
    value = row.get(name) or []
    items = value if isinstance(value, list) else [value]
    return [item[inner] for item in items] if inner else items
