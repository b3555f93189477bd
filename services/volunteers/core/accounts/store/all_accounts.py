"""Start a new generation of every account at once, as a restore must.

This does for everybody what ``Sessions.start_generation`` does for one person, in batches and while
no service runs. The caller revokes the access tokens, which every service checks for itself.
"""

from collections.abc import Iterator, Sequence
from datetime import datetime

from pymongo import UpdateOne

from services.volunteers.core.accounts.store import codes, pending, sessions, wechat_links
from services.volunteers.core.people.store import people
from shared.contracts.catalogue import CONTRACTS
from shared.contracts.envelope import Contract, Event, format_instant, new_event
from shared.contracts.volunteers import GenerationStarted, WechatLinkChanged
from shared.ids import new_id
from shared.security.generations import next_generation
from shared.storage.mongo import Db, Document
from shared.storage.outbox import FIELD, pack_events

_BATCH_SIZE = 1000


def start_all_generations(database: Db, at: datetime) -> Iterator[list[Event]]:
    """End all sessions, links and codes. Yield each batch's ``GenerationStarted`` events."""
    for name in (sessions.COLLECTION, pending.COLLECTION, codes.COLLECTION):
        database[name].delete_many({})
    rows = database[people.COLLECTION]
    rows.update_many({"sign_in_code": {"$ne": None}}, {"$set": {"sign_in_code": None}})
    last_id = ""
    while batch := list(
        rows.find({"_id": {"$gt": last_id}}, ["generation", "not_before"])
        .sort("_id")
        .limit(_BATCH_SIZE)
    ):
        last_id = batch[-1]["_id"]
        started = [_build_generation_event(person, at) for person in batch]
        unlinked = _unlink_wechat(database, [person["_id"] for person in batch], at)
        writes = [
            UpdateOne({"_id": data["volunteer_id"]}, {"$set": {"generation": data["generation"]}})
            for data in (event["data"] for event in started)
        ]
        entries = pack_events([*started, *unlinked])
        rows.bulk_write(
            [*writes, UpdateOne({"_id": last_id}, {"$push": {FIELD: {"$each": entries}}})]
        )
        yield started


def _build_generation_event(person: Document, at: datetime) -> Event:
    not_before = person.get("not_before")
    data = {
        "volunteer_id": person["_id"],
        "generation": next_generation(person.get("generation", 0), at),
        "not_before": format_instant(not_before) if not_before else None,
    }
    return _build_event(GenerationStarted, data, at)


def _unlink_wechat(database: Db, volunteer_ids: Sequence[str], at: datetime) -> list[Event]:
    rows = database[wechat_links.COLLECTION]
    linked = {"_id": {"$in": volunteer_ids}, "open_id": {"$ne": None}}
    nobody = {"account_id": None, "open_id": None}
    changes = [
        {"volunteer_id": link["_id"], **nobody, "revision": link["revision"] + 1}
        for link in rows.find(linked)
    ]
    rows.update_many(linked, {"$set": {**nobody, "changed_at": at}, "$inc": {"revision": 1}})
    return [_build_event(WechatLinkChanged, data, at) for data in changes]


def _build_event(contract: type[Contract], data: Document, at: datetime) -> Event:
    subject = data["volunteer_id"]
    return new_event(
        CONTRACTS[contract.type], subject, data, event_id=new_id(), at=at, request_id=""
    )
