"""The list of people whose names are left off, which this service publishes for all to follow.

The volunteers service owns the choices. This service adds their earlier names and nicknames.
"""

from collections.abc import Collection, Iterable, Sequence, Set
from datetime import datetime
from typing import cast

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
from shared.contracts.envelope import new_event
from shared.ids import id_from
from shared.people.profiles import merged_profile_ids
from shared.replicas.left_off_names import (
    LIST_FIELDS,
    LIST_ID,
    KeptChoice,
    LeftOff,
    LeftOffNames,
    digest_names,
    digest_phones,
    digest_pinyin,
)
from shared.replicas.replica import State
from shared.storage.mongo import Document
from shared.storage.outbox import FIELD, pack_events


def _build_event_id(subject: str, revision: int, at: datetime) -> str:
    """Return an id that is the same in a rerun."""
    time_prefix = f"{int(at.timestamp()):08x}"  # the history is ordered by event id
    return time_prefix + id_from(subject, str(revision))[8:]


def _digest_phones_of(people: Iterable[VolunteerReplica]) -> list[str]:
    return digest_phones(phone for person in people for phone in phones_of(person))


class PublishedLeftOffNames(LeftOffNames):
    """The published list, in the service that owns it."""

    def publish(self, at: datetime, session: ClientSession | None = None) -> None:
        """Publish the list if the choices, or these people's names, differ from it."""
        stored = self.get(LIST_ID, session) or {}
        choices = stored.get("choices", {})
        ended_ids = {key for key, choice in choices.items() if not choice["is_left_off"]}
        ids = sorted({*stored.get("volunteer_ids", ()), *choices} - ended_ids)
        digests = self._list_digests(ids, LeftOff.from_row(stored).own_ids, session)
        changes = {"volunteer_ids": ids, "name_digests": digests}
        self._publish_changes(self._read(session), changes, at, session)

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
        last = self._read(session)
        digests = {*last["name_digests"], *digest_names(filter(is_distinctive, [nickname]))}
        self._publish_changes(last, {"name_digests": sorted(digests)}, at, session)

    def add_erased(self, names: Collection[str], at: datetime, session: ClientSession) -> None:
        """Keep an erased person's names and phones hidden in texts that stay, such as the ledger's.

        Her replica still has her phones, until the next step of the erasure.
        """
        last = self._read(session)
        people = self._load_people([*self.ids()], session)
        erased = (row for row in people if row.get("closed") == "erased")
        hers = {*digest_names(names), *_digest_phones_of(erased)}
        changes = {
            "name_digests": sorted(set(last["name_digests"]) - hers),
            "erased_digests": sorted(set(last["erased_digests"]) | hers),
        }
        self._publish_changes(last, changes, at, session)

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
        """Digest their phones, and their names and nicknames that are no ordinary words."""
        people = self._load_people(volunteer_ids, session)
        whose = {"volunteer_id": {"$in": [row["_id"] for row in people]}}
        answers = self.rows.database["remembered_names"].find(whose, session=session)
        known_people = build_known_people(self.rows.database)
        digests = {*digest_names(row["name"] for row in answers if is_distinctive(row["name"]))}
        for person in people:
            names = names_of(person)
            is_unconfirmed = known_people.is_unconfirmed(person, names, own_ids)
            digests.update(digest_pinyin(names) if is_unconfirmed else digest_names(names))
        return sorted({*digests, *_digest_phones_of(people)})

    def _read(self, session: ClientSession | None) -> Document:
        stored = self.rows.find_one({"_id": LIST_ID}, session=session) or {}
        lists = {name: stored.get(name, []) for name in LIST_FIELDS}
        return {**lists, "revision": stored.get("revision", 0)}

    def _publish_changes(
        self, last: Document, changes: Document, at: datetime, session: ClientSession | None
    ) -> None:
        if last | changes == last:
            return
        revision = last["revision"] + 1
        fields = {**last, **changes, "revision": revision}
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
