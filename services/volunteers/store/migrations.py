"""The migrations that publish what the events of earlier releases did not carry."""

from collections import defaultdict
from collections.abc import Iterator
from datetime import datetime
from itertools import pairwise
from typing import cast

from services.volunteers.people.domain.volunteers import event_payload, past_payload
from services.volunteers.people.store.former_identities import UNHASHED
from services.volunteers.people.store.people import COLLECTION
from services.volunteers.records.domain.types import FormerHome, Volunteer
from shared.contracts.envelope import Event, new_event, parse_body
from shared.contracts.volunteers import VolunteerChanged, VolunteerRegistered
from shared.ids import id_from
from shared.storage.format import Progress
from shared.storage.mongo import Db, Document
from shared.storage.outbox import FIELD, HISTORY, pack_events, unpack_events

_STATE_TYPES = (VolunteerRegistered.type, VolunteerChanged.type)


def publish_roles(database: Db, progress: Progress) -> None:
    """Publish each role holder's current state again."""
    holders = _find(database, {"grants.0": {"$exists": True}})
    for done, person in enumerate(holders, 1):
        _republish(database, person, "roles", max(grant["at"] for grant in person["grants"]))
        progress(done, len(holders))


def publish_past_ties(database: Db, progress: Progress) -> None:
    """Recover moves from the event history, and publish the state of everyone who has a past."""
    people = database[COLLECTION]
    people.update_many(
        {"closed": "erased", "former_identities": None}, {"$set": {"former_identities": [UNHASHED]}}
    )
    for person_id, homes in _former_homes(database):
        people.update_one(
            {"_id": person_id, "former_homes": None}, {"$set": {"former_homes": homes}}
        )
    lists = ("former_homes", "role_history", "standings", "merge_history")
    candidates = _find(database, {"$or": [{f"{name}.0": {"$exists": True}} for name in lists]})
    for done, person in enumerate(candidates, 1):
        if past_payload(person):
            _republish(database, person, "past ties", _last_change(person))
        progress(done, len(candidates))


def publish_closures(database: Db, progress: Progress) -> None:
    """Publish the state of everyone who has died or was erased, now with the date of death."""
    people = _find(database, {"closed": {"$type": "string"}})
    for done, person in enumerate(people, 1):
        _republish(database, person, "closure", person.get("erased_at") or _last_change(person))
        progress(done, len(people))


def _last_change(person: Volunteer) -> datetime:
    return max(
        [
            *(home["until"] for home in person.get("former_homes", ())),
            *(step["at"] for step in person.get("role_history", ())),
            *(step["at"] for step in person.get("standings", ())),
            *(step["at"] for step in person.get("merge_history", ())),
        ]
    )


def _former_homes(database: Db) -> Iterator[tuple[str, list[FormerHome]]]:
    states: dict[str, set[tuple[int, str, str]]] = defaultdict(set)
    for event in _events(database):
        if event["type"] in _STATE_TYPES:
            data = event["data"]
            states[data["volunteer_id"]].add(
                (data["revision"], event["time"], data["organisation_id"])
            )
    for person_id, history in states.items():
        ends = {
            home_id: datetime.fromisoformat(time)
            for (_, _, home_id), (_, time, next_id) in pairwise(sorted(history))
            if home_id != next_id
        }
        if ends:
            yield person_id, [FormerHome(organisation_id=key, until=at) for key, at in ends.items()]


def _events(database: Db) -> Iterator[Event]:
    """Yield the published states, and the events that volunteers' records have yet to publish."""
    for message in database[HISTORY].find({"type": {"$in": _STATE_TYPES}}):
        yield from parse_body(message["body"])
    for person in database[COLLECTION].find({f"{FIELD}.id": {"$exists": True}}, [FIELD]):
        yield from unpack_events(person[FIELD])


def _find(database: Db, query: Document) -> list[Volunteer]:
    return cast(list[Volunteer], list(database[COLLECTION].find(query)))


def _republish(database: Db, person: Volunteer, purpose: str, at: datetime) -> None:
    """Publish the current state under its revision. A rerun builds the same event."""
    time_prefix = f"{int(at.timestamp()):08x}"  # the history is ordered by event id
    event = new_event(
        VolunteerChanged(),
        person["_id"],
        {**event_payload(person), "change": "details"},
        event_id=time_prefix + id_from(purpose, person["_id"])[8:],
        at=at,
        request_id="",
    )
    change = {"$addToSet": {FIELD: {"$each": pack_events([event])}}}
    database[COLLECTION].update_one({"_id": person["_id"]}, change)
