"""Publish the lists of what to hide for each person who is left off.

The volunteers service owns the choices. This service adds their earlier names and nicknames.
shared/replicas/left_off_names.py describes the documents. Here they also have an outbox, and:

has_links            see ``Hidden``; on her first list
awaits_replacement   on the whole list, from the migration until ``publish_all`` has replaced it
"""

import re
from collections import defaultdict
from collections.abc import Collection, Iterable, Sequence
from datetime import datetime
from functools import partial

from pymongo import UpdateOne
from pymongo.client_session import ClientSession

from services.activities.core.replicas.store.left_off_digests import (
    Hidden,
    compute_hidden,
    digest_phones_of,
    load_profiles,
)
from shared.context import request_id
from shared.contracts.activities_names import LeftOffNamesChanged, NameChoiceRequested
from shared.contracts.catalogue import CONTRACTS
from shared.contracts.envelope import Contract, new_event
from shared.ids import id_from
from shared.people.profiles import merged_profile_ids
from shared.replicas.left_off_names import WHOLE_LIST_ID, KeptChoice, LeftOffNames
from shared.replicas.sealed_digests import Digests, Opened, Sealed, open_digests, seal
from shared.security.common_keys import get_ring
from shared.security.keyring import KeyRing
from shared.storage.mongo import Document, transaction
from shared.storage.outbox import FIELD, pack_events

DIGESTS_PER_LIST = 100
"""At most 10 kB, so that a message of 100 events is small too."""
_PER_TRANSACTION = 50
_HAS_CHOICE = {"choice": {"$exists": True}}
_UNKNOWN_OWNER = "erased"
"""The id under which the whole list's erased digests go on. Nothing says whose they were."""
_LOCKED = "locked"
"""The id under which the whole list waits for its key, if that is lost."""


def _push_event(contract: type[Contract], subject: str, data: Document, at: datetime) -> Document:
    """Return the update that publishes an event, whose id is the same in a rerun."""
    time_prefix = f"{int(at.timestamp()):08x}"  # the history is ordered by event id
    event_id = time_prefix + id_from(contract.type, subject, str(data["revision"]))[8:]
    event = new_event(
        CONTRACTS[contract.type],
        subject,
        data,
        event_id=event_id,
        at=at,
        request_id=request_id.get(),
    )
    return {"$push": {FIELD: {"$each": pack_events([event])}}}


def _build_write(
    stored: Document, volunteer_ids: list[str], sealed: list[Sealed], at: datetime
) -> UpdateOne:
    """Return the write that stores and publishes a list's next revision."""
    list_id = stored["_id"]
    revision = stored.get("revision", 0) + 1
    fields = {"volunteer_ids": volunteer_ids, "sealed_digests": sealed, "revision": revision}
    event = _push_event(LeftOffNamesChanged, list_id, {"list_id": list_id, **fields}, at)
    return UpdateOne({"_id": list_id}, {"$set": fields, **event}, upsert=True)


def _open(stored: Document, ring: KeyRing) -> Opened:
    return open_digests(stored.get("sealed_digests", ()), ring)


def spread(digests: Collection[str], lists: Sequence[Collection[str]], size: int) -> list[set[str]]:
    """Distribute digests over lists of this size, adding lists if necessary.

    A digest stays on its list. So few lists change, and no order of their events uncovers it:

    >>> [sorted(row) for row in spread("bcdef", ["ab", "c"], size=2)]
    [['b', 'd'], ['c', 'e'], ['f']]
    """
    wanted = set(digests)
    result = [wanted.intersection(row) for row in lists]
    added = sorted(wanted.difference(*result), reverse=True)
    number = 0
    while added:
        if number == len(result):
            result.append(set())
        while added and len(result[number]) < size:
            result[number].add(added.pop())
        number += 1
    return result


def _list_writes(
    rows: Sequence[Document], is_left_off: bool, digests: Digests, ring: KeyRing, at: datetime
) -> list[UpdateOne]:
    """Return the writes that bring one person's lists, in order, up to date.

    ``digests`` replace her present ones. Erased ones are only ever added.
    """
    owner_id = rows[0]["_id"]
    opened = [_open(row, get_ring()) for row in rows]
    erased = digests.erased.union(*(row.digests.erased for row in opened))
    earlier = [row.digests.present | row.digests.erased for row in opened]
    writes = []
    for number, entries in enumerate(spread(digests.present | erased, earlier, DIGESTS_PER_LIST)):
        stored = rows[number] if number < len(rows) else {"_id": f"{owner_id}/{number}"}
        last, unreadable = opened[number] if number < len(rows) else _open(stored, ring)
        volunteer_ids = [owner_id] if is_left_off and number == 0 else []
        share = Digests(digests.present & entries, erased & entries)
        if (volunteer_ids, share) != (stored.get("volunteer_ids", []), last):
            sealed = [seal(share, ring)] if entries else []
            writes.append(_build_write(stored, volunteer_ids, [*sealed, *unreadable], at))
    return writes


def _split(ids: Iterable[str]) -> list[list[str]]:
    ordered = sorted(ids)
    starts = range(0, len(ordered), _PER_TRANSACTION)
    return [ordered[start : start + _PER_TRANSACTION] for start in starts]


class PublishedLeftOffNames(LeftOffNames):
    """The published lists, in the service that owns them."""

    def has_choices(self) -> bool:
        return self.rows.find_one(_HAS_CHOICE, ["_id"]) is not None

    def publish(self, volunteer_ids: Collection[str], at: datetime) -> None:
        """Publish what has changed for any of these people who is, or was, left off."""
        if not volunteer_ids or not self.has_choices():
            return
        people = self.rows.database["people"].find(
            {"_id": {"$in": [*volunteer_ids]}}, ["merged_ids", "merge_chain"]
        )
        profile_ids = set(volunteer_ids).union(*map(merged_profile_ids, people))
        uncached = self.rows.with_options()  # these ids are not asked for twice
        self._publish_in_batches(
            uncached.distinct("_id", {"_id": {"$in": [*profile_ids]}, **_HAS_CHOICE}), at
        )

    def publish_all(self, at: datetime) -> None:
        """Publish what has changed for anybody, and then replace the whole list of an upgrade."""
        owner_ids = self.rows.distinct("_id", {"$or": [_HAS_CHOICE, {"_id": _LOCKED}]})
        self._publish_in_batches(owner_ids, at)
        if self.rows.find_one({"_id": WHOLE_LIST_ID, "awaits_replacement": True}, ["_id"]):
            transaction(self.rows.database, partial(self._replace_whole_list, at))

    def _publish_in_batches(self, profile_ids: Iterable[str], at: datetime) -> None:
        for batch in _split(profile_ids):
            transaction(self.rows.database, partial(self.publish_profiles, batch, at))

    def publish_profiles(
        self,
        profile_ids: Collection[str],
        at: datetime,
        session: ClientSession,
        erased: Collection[str] = (),
    ) -> None:
        """Publish the changed lists of these profiles, to which an erasure adds ``erased``."""
        database = self.rows.database
        lists = self._load_lists(profile_ids, session)
        choices = {key: rows[0].get("choice", {}) for key, rows in lists.items()}
        chosen_ids = {key for key, choice in choices.items() if choice.get("is_left_off")}
        profiles = load_profiles(database, chosen_ids, session)
        merged_ids = [row["_id"] for rows in profiles.values() for row in rows]
        own = {"_id": {"$in": merged_ids}, "choice.is_own": True}
        own_ids = set(self.rows.distinct("_id", own, session=session))
        hidden = compute_hidden(database, profiles, own_ids, session)
        ring = self._get_ring_in_use(session)
        writes = []
        for key, rows in lists.items():
            present, has_links = hidden.get(key, Hidden())
            added = frozenset(erased if key in chosen_ids else ())
            digests = Digests(present - added, added)
            writes += _list_writes(rows, key in chosen_ids, digests, ring, at)
            if has_links != rows[0].get("has_links", False):
                writes.append(UpdateOne({"_id": key}, {"$set": {"has_links": has_links}}))
        if writes:
            self.rows.bulk_write(writes, session=session)

    def add_erased(
        self,
        profile_ids: Collection[str],
        named: Collection[str],
        at: datetime,
        session: ClientSession,
    ) -> None:
        """Keep an erased person's names and phones hidden in texts that stay, such as the ledger's.

        ``named`` are the digests of her names. Her replica still has her phones, until the next
        step of the erasure.
        """
        profiles = load_profiles(self.rows.database, profile_ids, session)
        people = [person for rows in profiles.values() for person in rows]
        all_ids = {*profile_ids, *(person["_id"] for person in people)}
        self.publish_profiles(all_ids, at, session, {*named, *digest_phones_of(people)})

    def request_choice(
        self,
        volunteer_id: str,
        *,
        is_left_off: bool,
        by: str | None,
        at: datetime,
        session: ClientSession | None = None,
    ) -> None:
        """Send a choice to the volunteers service, and keep it at once. Then publish her lists."""
        stored = self.get(volunteer_id, session) or {}
        last = stored.get("choice", KeptChoice(revision=0, is_left_off=False))
        if last["is_left_off"] == is_left_off:
            return
        choice = KeptChoice(revision=last["revision"] + 1, is_left_off=is_left_off)
        data = {"volunteer_id": volunteer_id, **choice, "by": by}
        event = _push_event(NameChoiceRequested, volunteer_id, data, at)
        change = {"$set": {"choice": choice}, **event}
        self.rows.update_one({"_id": volunteer_id}, change, upsert=True, session=session)

    def renew(self, ring: KeyRing, at: datetime) -> int:
        """Publish some lists under the ring's newest key, and return how many had another."""
        outdated = {
            "sealed_digests.0": {"$exists": True},
            "sealed_digests.0.key_version": {"$ne": ring.version},
        }

        def work(session: ClientSession) -> int:
            writes = []
            for stored in self.rows.find(outdated, limit=_PER_TRANSACTION, session=session):
                digests, unreadable = _open(stored, ring)
                sealed = [seal(digests, ring), *unreadable]
                writes.append(_build_write(stored, stored["volunteer_ids"], sealed, at))
            if writes:
                self.rows.bulk_write(writes, session=session)
            return len(writes)

        return transaction(self.rows.database, work)

    def _load_lists(
        self, owner_ids: Collection[str], session: ClientSession
    ) -> dict[str, list[Document]]:
        """Return each owner's lists in order. A first one that is not stored yet is empty."""
        further = [re.compile(f"^{re.escape(key)}/") for key in owner_ids]
        rows = self.rows.find({"_id": {"$in": [*owner_ids, *further]}}, {FIELD: 0}, session=session)
        by_number: dict[str, dict[int, Document]] = defaultdict(dict)
        for key in owner_ids:
            by_number[key][0] = {"_id": key}
        for row in rows:
            key, _, number = row["_id"].partition("/")
            by_number[key][int(number or 0)] = row
        return {key: [found[n] for n in sorted(found)] for key, found in by_number.items()}

    def _get_ring_in_use(self, session: ClientSession) -> KeyRing:
        """Return the keys up to the lists' version. Another service may not have a newer one yet.

        Only ``renew`` changes the version.
        """
        ring = get_ring()
        readable = {"sealed_digests.0.key_version": {"$in": ring.versions}}
        row = self.rows.find_one(readable, ["sealed_digests"], session=session)
        return ring.up_to(row["sealed_digests"][0]["key_version"]) if row else ring

    def _replace_whole_list(self, at: datetime, session: ClientSession) -> None:
        """Move its erased digests to lists of their own, and tell the replicas which replace it."""
        awaiting = {"_id": WHOLE_LIST_ID, "awaits_replacement": True}
        whole = self.rows.find_one(awaiting, session=session)
        if whole is None:
            return
        digests, unreadable = _open(whole, get_ring())
        erased = digests._replace(present=frozenset())
        ring = self._get_ring_in_use(session)
        writes = _list_writes([{"_id": _UNKNOWN_OWNER}], False, erased, ring, at)
        if unreadable:
            writes.append(_build_write({"_id": _LOCKED}, [], unreadable, at))
        if writes:
            self.rows.bulk_write(writes, session=session)

        others = {"_id": {"$ne": WHOLE_LIST_ID}, "revision": {"$exists": True}}
        revision = whole.get("revision", 0) + 1
        data = {
            "list_id": WHOLE_LIST_ID,
            "volunteer_ids": whole.get("volunteer_ids", []),
            "replaced_by": self.rows.distinct("_id", others, session=session),
            "revision": revision,
        }
        change = {
            "$set": {"volunteer_ids": [], "sealed_digests": [], "revision": revision},
            "$unset": {"awaits_replacement": ""},
            **_push_event(LeftOffNamesChanged, WHOLE_LIST_ID, data, at),
        }
        self.rows.update_one({"_id": WHOLE_LIST_ID}, change, session=session)
