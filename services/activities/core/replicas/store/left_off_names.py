"""The list of people whose names are left off, which this service publishes for all to follow.

The volunteers service owns the choices. This service adds their earlier names and nicknames.
"""

from collections.abc import Collection, Iterable, Mapping, Sequence, Set
from datetime import datetime
from functools import partial
from typing import Any, cast

from pymongo.client_session import ClientSession

from services.activities.core.replicas.domain import (
    VolunteerReplica,
    is_distinctive,
    names_of,
    phones_of,
)
from services.activities.core.replicas.store.known_people import build_known_people
from shared.context import request_id
from shared.contracts.activities_names import LeftOffNamesChanged, NameChoiceRequested
from shared.contracts.envelope import Event, compress_batch, new_event, parse_body, serialise_batch
from shared.ids import id_from
from shared.people.profiles import merged_profile_ids
from shared.replicas import sealed_digests
from shared.replicas.left_off_names import (
    COLLECTION,
    LIST_ID,
    KeptChoice,
    LeftOffNames,
    digest_names,
    digest_phones,
    digest_pinyin,
    digest_scoped_names,
    list_own_ids,
)
from shared.replicas.replica import State
from shared.replicas.sealed_digests import Digests, open_digests, seal
from shared.security.common_keys import get_ring
from shared.security.keyring import KeyRing
from shared.storage.mongo import Db, Document, transaction
from shared.storage.outbox import FIELD, HISTORY, archived_messages, pack_events, unpack_events

SOURCES = {
    COLLECTION: ["choices", *sealed_digests.PLAIN_FIELDS],
    "duty_entries": ["volunteer_id"],
    "invitations": ["volunteer_id"],
    "remembered_names": ["volunteer_id"],
    "sign_ups": ["volunteer_id"],
}
"""The sources of ``publish``, apart from the people, whose events call it."""


def _build_event_id(subject: str, revision: int, at: datetime) -> str:
    """Return an id that is the same in a rerun."""
    time_prefix = f"{int(at.timestamp()):08x}"  # the history is ordered by event id
    return time_prefix + id_from(subject, str(revision))[8:]


def _digest_phones_of(people: Iterable[VolunteerReplica]) -> list[str]:
    return digest_phones(phone for person in people for phone in phones_of(person))


def digest_unconfirmed(
    names: Collection[str], person: VolunteerReplica, activity_ids: Set[str]
) -> list[str]:
    """Digest her names for these activities, and for her organisation and those above it."""
    office_ids = person["organisation_path"].strip("/").split("/")
    return digest_pinyin(names) + digest_scoped_names(names, {*office_ids, *activity_ids})


def _list_chosen_ids(stored: Mapping[str, Any]) -> list[str]:
    choices = stored.get("choices", {})
    ended_ids = {key for key, choice in choices.items() if not choice["is_left_off"]}
    return sorted({*stored.get("volunteer_ids", ()), *choices} - ended_ids)


def _get_key_version(stored: Mapping[str, Any]) -> int | None:
    return next((row["key_version"] for row in stored.get(sealed_digests.FIELD, ())), None)


def _has_plain_digests(stored: Mapping[str, Any]) -> bool:
    return any(map(stored.get, sealed_digests.PLAIN_FIELDS))


def _blank_plain_digests() -> Document:
    return {name: [] for name in sealed_digests.PLAIN_FIELDS}


def remove_plain_digests_from_events(database: Db) -> None:
    """Empty the digests in the events of release 0.8. The list has them, and is published again."""

    def blank(event: Event) -> Event:
        if event["type"] != LeftOffNamesChanged.type:
            return event
        return {**event, "data": {**event["data"], **_blank_plain_digests()}}

    for message in archived_messages(database, [LeftOffNamesChanged.type]):
        body = compress_batch(serialise_batch(list(map(blank, parse_body(message["body"])))))
        database[HISTORY].update_one({"_id": message["_id"]}, {"$set": {"body": body}})
    for row in database[COLLECTION].find({f"{FIELD}.id": {"$exists": True}}):
        entries = pack_events(list(map(blank, unpack_events(row[FIELD]))))
        database[COLLECTION].update_one({"_id": row["_id"]}, {"$set": {FIELD: entries}})


class PublishedLeftOffNames(LeftOffNames):
    """The published list, in the service that owns it."""

    def publish(self, at: datetime, session: ClientSession | None = None) -> None:
        """Publish the list if the choices, or these people's names, differ from it.

        That includes what a migration has left unencrypted, since a migration has no keys.
        """
        stored = self.get(LIST_ID, session) or {}
        ids = _list_chosen_ids(stored)
        present = frozenset(self._list_digests(ids, list_own_ids(stored), session))
        digests = open_digests(stored, get_ring()).digests._replace(present=present)
        self._publish_changes(stored, ids, digests, at, session)

    def renew(self, ring: KeyRing, at: datetime) -> int:
        """Publish the digests under the ring's newest key, and return 1 if they had another."""

        def work(session: ClientSession) -> int:
            stored = self.get(LIST_ID, session) or {}
            if _get_key_version(stored) in (None, ring.version):
                return 0
            digests, unreadable = open_digests(stored, ring)
            sealed = [seal(digests, ring), *unreadable]
            self._write(stored, stored["volunteer_ids"], sealed, at, session)
            return 1

        return transaction(self.rows.database, work)

    def is_affected_by(self, states: Sequence[State]) -> bool:
        """Check for the state of somebody who is left off. An erasure calls ``add_erased``."""
        ids = self.ids()
        return any(
            not ids.isdisjoint(merged_profile_ids({**state, "_id": state["volunteer_id"]}))
            for state in states
            if state.get("closed") != "erased"
        )

    def request_choice(
        self,
        volunteer_id: str,
        *,
        is_left_off: bool,
        by: str | None,
        at: datetime,
        session: ClientSession | None = None,
    ) -> None:
        """Send a choice to the volunteers service, and keep it at once. Then call ``publish``."""
        stored = self.get(LIST_ID, session) or {}
        last = stored.get("choices", {}).get(
            volunteer_id, KeptChoice(revision=0, is_left_off=False)
        )
        if last["is_left_off"] == is_left_off:
            return
        choice = KeptChoice(revision=last["revision"] + 1, is_left_off=is_left_off)
        event = new_event(
            NameChoiceRequested(),
            volunteer_id,
            {"volunteer_id": volunteer_id, **choice, "by": by},
            event_id=_build_event_id(volunteer_id, choice["revision"], at),
            at=at,
            request_id=request_id.get(),
        )
        change = {
            "$set": {f"choices.{volunteer_id}": choice},
            "$push": {FIELD: {"$each": pack_events([event])}},
        }
        self.rows.update_one({"_id": LIST_ID}, change, upsert=True, session=session)

    def add_nickname(self, nickname: str, at: datetime, session: ClientSession) -> None:
        """Publish a nickname that was just linked to somebody on the list."""
        stored = self.get(LIST_ID, session) or {}
        present, erased = open_digests(stored, get_ring()).digests
        digests = Digests(present.union(digest_names(filter(is_distinctive, [nickname]))), erased)
        self._publish_changes(stored, stored.get("volunteer_ids", []), digests, at, session)

    def add_erased(self, named: Collection[str], at: datetime, session: ClientSession) -> None:
        """Keep an erased person's names and phones hidden in texts that stay, such as the ledger's.

        ``named`` are the digests of her names. Her replica still has her phones, until the next
        step of the erasure.
        """
        stored = self.get(LIST_ID, session) or {}
        people = self._load_people([*self.ids()], session)
        profiles = (row for row in people if row.get("closed") == "erased")
        hers = {*named, *_digest_phones_of(profiles)}
        present, erased = open_digests(stored, get_ring()).digests
        digests = Digests(present - hers, erased | hers)
        self._publish_changes(stored, stored.get("volunteer_ids", []), digests, at, session)

    def list_activity_ids(
        self, profile_ids: Collection[str], session: ClientSession | None = None
    ) -> set[str]:
        """Return the activities for which she signed up, was invited or is planned."""
        database = self.rows.database
        whose = {"volunteer_id": {"$in": [*profile_ids]}}
        ids = {*database["sign_ups"].distinct("activity_id", whose, session=session)}
        ids.update(database["invitations"].distinct("activity_id", whose, session=session))
        for duty_id in database["duty_entries"].distinct("duty_id", whose, session=session):
            ids.update(
                database["activities"].distinct("_id", {"duty_id": duty_id}, session=session)
            )
        return ids

    def _load_people(self, ids: list[str], session: ClientSession | None) -> list[VolunteerReplica]:
        """Return these profiles and those merged with them."""
        people = self.rows.database["people"]
        chosen = people.find({"_id": {"$in": ids}}, session=session)
        merged_ids = [key for person in chosen for key in merged_profile_ids(person)]
        rows = people.find({"_id": {"$in": merged_ids}}, session=session)
        return cast(list[VolunteerReplica], list(rows))

    def _list_digests(
        self, volunteer_ids: list[str], own_ids: Set[str], session: ClientSession | None
    ) -> list[str]:
        """Digest their phones, names and nicknames. Those that may be words are scoped."""
        people = self._load_people(volunteer_ids, session)
        whose = {"volunteer_id": {"$in": [row["_id"] for row in people]}}
        answers = list(self.rows.database["remembered_names"].find(whose, session=session))
        known_people = build_known_people(self.rows.database)
        digests = {*digest_names(row["name"] for row in answers if is_distinctive(row["name"]))}
        for person in people:
            names = names_of(person)
            list_activity_ids = partial(self.list_activity_ids, merged_profile_ids(person), session)
            nicknames = [row["name"] for row in answers if row["volunteer_id"] == person["_id"]]
            if short := [text for text in nicknames if not is_distinctive(text)]:
                digests.update(digest_scoped_names(short, list_activity_ids()))
            if known_people.is_unconfirmed(person, names, own_ids):
                digests.update(digest_unconfirmed(names, person, list_activity_ids()))
            else:
                digests.update(digest_names(names))
        return sorted({*digests, *_digest_phones_of(people)})

    def _publish_changes(
        self,
        stored: Mapping[str, Any],
        ids: list[str],
        digests: Digests,
        at: datetime,
        session: ClientSession | None,
    ) -> None:
        ring = get_ring()
        last, unreadable = open_digests(stored, ring)
        is_same = (ids, digests) == (stored.get("volunteer_ids", []), last)
        if is_same and not _has_plain_digests(stored):
            return
        # Another service may not have a new key yet, so only ``renew`` changes the version.
        sealed = [seal(digests, ring.up_to(_get_key_version(stored)))] if any(digests) else []
        self._write(stored, ids, [*sealed, *unreadable], at, session)

    def _write(
        self,
        stored: Mapping[str, Any],
        ids: list[str],
        sealed: list[sealed_digests.Sealed],
        at: datetime,
        session: ClientSession | None,
    ) -> None:
        revision = stored.get("revision", 0) + 1
        fields = {"volunteer_ids": ids, sealed_digests.FIELD: sealed, "revision": revision}
        fields |= _blank_plain_digests()  # which empties them in the replicas too
        event = new_event(
            LeftOffNamesChanged(),
            LIST_ID,
            {"list_id": LIST_ID, **fields},
            event_id=_build_event_id(LIST_ID, revision, at),
            at=at,
            request_id=request_id.get(),
        )
        change = {"$set": fields, "$push": {FIELD: {"$each": pack_events([event])}}}
        self.rows.update_one({"_id": LIST_ID}, change, upsert=True, session=session)
