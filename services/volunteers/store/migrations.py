"""The migrations that publish or recover what earlier releases did not record.

Other services know a volunteer only from events. A ``publish_…`` migration puts her current state
into her outbox again, so that their replicas get a field that older events lack.
"""

from collections import defaultdict
from collections.abc import Iterator
from datetime import datetime
from itertools import islice, pairwise
from typing import cast

from pymongo import UpdateOne

from services.volunteers.core.people.domain.inheritance import OPT_OUT, get_holdings
from services.volunteers.core.people.domain.payloads import event_payload, past_payload
from services.volunteers.core.people.domain.volunteers import is_unclaimed
from services.volunteers.core.people.store.former_identities import UNHASHED
from services.volunteers.core.people.store.people import COLLECTION
from services.volunteers.core.records.domain.types import (
    FormerHome,
    Inherited,
    InheritedFrom,
    Volunteer,
)
from services.volunteers.core.records.store.spelling import name_search_fields
from shared.contracts.envelope import Event, new_event, parse_body
from shared.contracts.volunteers import VolunteerChanged, VolunteerRegistered
from shared.ids import id_from
from shared.storage.format import Progress
from shared.storage.mongo import Db, Document
from shared.storage.outbox import FIELD, HISTORY, pack_events, unpack_events

_STATE_TYPES = (VolunteerRegistered.type, VolunteerChanged.type)
_INVITATIONS = (OPT_OUT, "accepts_invitations")


def publish_roles(database: Db, progress: Progress) -> None:
    """Publish each role holder's current state again."""
    holders = _find(database, {"grants.0": {"$exists": True}})
    for done, person in enumerate(holders, 1):
        _republish(database, person, "roles", max(grant["at"] for grant in person["grants"]))
        progress(done, len(holders))


def publish_past_ties(database: Db, progress: Progress) -> None:
    """Recover ``former_homes`` from the event history, and publish people's former ties.

    Deleted accounts without hashes are also marked UNHASHED, for ``hash_deleted_accounts``.
    """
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


def trace_inheritance(database: Db, progress: Progress) -> None:
    """Name the duplicates behind each inherited entry, and lift opt-outs that an undo left behind.

    Only the opt-out from invitations was published, so only its origin can be traced.
    """
    survivors = _find(database, {"merge_history.step": "absorbed"})
    opted_out = {row["_id"] for row in survivors if row.get("accepts_invitations") is False}
    opted_out_by_merge = _opted_out_by_merge(database, opted_out)
    survivors.sort(key=lambda row: -len(row["merge_chain"]))  # each before the one it merged into
    for done, person in enumerate(survivors, 1):
        rows = {(row["field"], row["value"]): row for row in person.get("inherited", ())}
        if person["_id"] in opted_out_by_merge:
            field, value = _INVITATIONS
            rows[_INVITATIONS] = Inherited(field=field, value=value, own_until=None, sources=[])
        duplicates = _find(database, {"_id": {"$in": person.get("merged_ids", [])}})
        # ``merge_chain`` is [B, C] if a profile was merged into B and then B into C.
        direct = [row for row in duplicates if row["merge_chain"][0] == person["_id"]]
        traced = {entry: _trace(row, person, direct) for entry, row in rows.items()}
        changes: Document = {"inherited": [row for row in traced.values() if row["sources"]]}
        update: Document = {"$set": changes} if rows else {}
        # The opt-out came with a merge, but no duplicate that is still merged has it: lift it.
        if _INVITATIONS in traced and not any(
            row.get("accepts_invitations") is False for row in direct
        ):
            changes |= {"accepts_invitations": True, "revision": person["revision"] + 1}
            state = cast(Volunteer, {**person, **changes})
            update |= _publication(state, "inherited opt-out", _last_change(person))
        if update:
            database[COLLECTION].update_one({"_id": person["_id"]}, update)
        progress(done, len(survivors))


def _trace(row: Inherited, survivor: Volunteer, duplicates: list[Volunteer]) -> Inherited:
    """Add an entry's sources. It gets none if it has been edited since it was inherited.

    ``get_holdings`` maps (field, value) to an ISO expiry date, which is 9999-12-31 if there is
    none. A duplicate is a source if its date is later than the kept profile's own, ``own_until``.
    """
    entry = row["field"], row["value"]
    sources = [
        InheritedFrom(volunteer_id=duplicate["_id"], until=until)
        for duplicate in duplicates
        if (until := get_holdings(duplicate).get(entry, "")) > (row["own_until"] or "")
    ]
    is_edited = get_holdings(survivor).get(entry) != max((s["until"] for s in sources), default="")
    return {**row, "sources": [] if is_edited else sources}


def _opted_out_by_merge(database: Db, person_ids: set[str]) -> set[str]:
    """Return those whose latest opt-out from invitations was published together with a merge."""
    if not person_ids:
        return set()
    states: dict[str, set[tuple[int, bool, int]]] = defaultdict(set)
    for event in _events(database):
        if event["type"] in _STATE_TYPES and (data := event["data"])["volunteer_id"] in person_ids:
            accepts = data.get("accepts_invitations", True)
            merges = data.get("merged_ids", ())
            states[data["volunteer_id"]].add((data["revision"], accepts, len(merges)))
    # States are sorted by revision, so a person's latest opt-out overwrites the earlier ones.
    came_with_merge = {
        person_id: merges_after > merges_before
        for person_id, history in states.items()
        for (_, accepted, merges_before), (_, accepts, merges_after) in pairwise(sorted(history))
        if accepted and not accepts
    }
    return {person_id for person_id, is_inherited in came_with_merge.items() if is_inherited}


def publish_guardians(database: Db, progress: Progress) -> None:
    """Publish the state of every child who is linked to a guardian, now with the links."""
    children = _find(database, {"guardian_links.0": {"$exists": True}})
    for done, child in enumerate(children, 1):
        _republish(database, child, "guardians", child["guardian_links"][-1]["confirmed_at"])
        progress(done, len(children))


def publish_listed(database: Db, progress: Progress) -> None:
    """Publish the state of everyone imported without an ID, now marked as listed."""
    people = _find(database, {"by_name_only": True, "from_list": True})
    for done, person in enumerate(people, 1):
        _republish(database, person, "listed", person["created_at"])
        progress(done, len(people))


def publish_ended_roles_and_ages(database: Db, progress: Progress) -> None:
    """Publish the former staff, and the people whose age is known without a birth date."""
    conditions: list[Document] = [
        {"role_history.step": "taken"},
        {"adult": {"$exists": True}},
        {"stated_age": {"$exists": True}},
    ]
    people = _find(database, {"$or": conditions})
    for done, person in enumerate(people, 1):
        _republish(database, person, "ended roles and ages", person["created_at"])
        progress(done, len(people))


def publish_unclaimed(database: Db, progress: Progress) -> None:
    """Publish the state of the active people whom staff listed, and who have no password."""
    people = [*filter(is_unclaimed, _find(database, {"password_hash": None, "status": "active"}))]
    for done, person in enumerate(people, 1):
        _republish(database, person, "unclaimed", person["created_at"])
        progress(done, len(people))


def publish_undated_and_former_staff(database: Db, progress: Progress) -> None:
    """Publish those of whom the registers need more: possible children, and former staff."""
    conditions: list[Document] = [
        {"birth_date": {"$in": [None, ""]}},
        {"role_history.step": "taken"},
    ]
    people = _find(database, {"$or": conditions})
    for done, person in enumerate(people, 1):
        _republish(database, person, "undated and former staff", person["created_at"])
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
    database[COLLECTION].update_one({"_id": person["_id"]}, _publication(person, purpose, at))


def _publication(person: Volunteer, purpose: str, at: datetime) -> Document:
    """Build the update that publishes a state under its revision. A rerun builds the same event.

    ``purpose`` is only a part of the event's id, and must differ between migrations. ``at`` must
    come from the record rather than the clock, or a rerun would add a second event.
    """
    time_prefix = f"{int(at.timestamp()):08x}"  # the history is ordered by event id
    event = new_event(
        VolunteerChanged(),
        person["_id"],
        {**event_payload(person), "change": "details"},
        event_id=time_prefix + id_from(purpose, person["_id"])[8:],
        at=at,
        request_id="",
    )
    return {"$addToSet": {FIELD: {"$each": pack_events([event])}}}


def index_pinyin_with_names(database: Db, progress: Progress) -> None:
    """Add each name's pinyin to its pieces, and drop the index that only the pinyin had."""
    rows = database["people"]
    named = {"name": {"$type": "string"}, "pinyin.0": {"$exists": True}}
    total = rows.count_documents(named)
    done = 0
    people = rows.find(named, ["name"]).sort("_id")
    while batch := list(islice(people, 1_000)):
        pieces = {row["_id"]: name_search_fields(row["name"])["name_pieces"] for row in batch}
        rows.bulk_write(
            [UpdateOne({"_id": key}, {"$set": {"name_pieces": pieces[key]}}) for key in pieces]
        )
        done += len(batch)
        progress(done, total)
    if "pinyin_1" in rows.index_information():
        rows.drop_index("pinyin_1")
