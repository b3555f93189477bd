"""Desks, read from their appointments and the replicas.

desk_members  a case per appointment: volunteer_id, organisation_id, status; ``active``: its
              confirmation; ``make_head``: when the member was last made head; ``set_contact``: the
              desk's public phone and hours as this member entered them (the latest count);
              ``notices``: the keys of the latest notices, on a person's first appointment

A desk is the group of staff who handle an organisation's confidential cases.
"""

from collections import defaultdict
from collections.abc import Collection, Iterable

from pymongo.client_session import ClientSession

from services.registers.domain.desks import Desk, DeskTree, Person, ids_on_path
from services.registers.store.cases import DESK_MEMBERS
from shared.copies import Replicas
from shared.storage.mongo import Db, Document
from shared.storage.outbox import FIELD, OutboxEntry

_SEAT_FIELDS = ("volunteer_id", "organisation_id", "status", "set_contact")
_PROPOSED_OR_CONFIRMED = {"$in": ["open", "active"]}
_NOTICES_REMEMBERED = 100
_HEAD_FIRST = [("make_head.at", -1), ("active.at", 1), ("_id", 1)]


class Desks:
    """The desks and the people whom their cases can exclude."""

    def __init__(self, database: Db, replicas: Replicas) -> None:
        self._appointments, self._replicas = database[DESK_MEMBERS], replicas

    def tree(self) -> DeskTree:
        confirmed = self._appointments.find(
            {"active": {"$ne": None}}, _SEAT_FIELDS, sort=_HEAD_FIRST
        ).to_list()
        seats = [row for row in confirmed if row["status"] == "active"]
        people = self._people({seat["volunteer_id"] for seat in seats}, seats)
        organisations = self._replicas.organisations({row["organisation_id"] for row in confirmed})
        members = defaultdict(list)
        for seat in seats:
            person, office = people[seat["volunteer_id"]], organisations[seat["organisation_id"]]
            if office["status"] == "active" and person.can_serve(office["path"]):
                members[office["_id"]].append(person)
        contacts = _latest_contacts(confirmed)
        return DeskTree(
            Desk(
                key,
                row["name"],
                row["level"],
                row["path"],
                tuple(members[key]),
                *contacts.get(key, ()),
            )
            for key, row in organisations.items()
        )

    def person(self, person_id: str) -> Person:
        """Return a person. An unknown one is inactive."""
        seats = self._appointments.find({"volunteer_id": person_id, "status": "active"})
        return self._people([person_id], seats)[person_id]

    def appointee_ids(self) -> list[str]:
        """Return all proposed and confirmed members, even those who cannot serve at present."""
        return self._appointments.distinct("volunteer_id", {"status": _PROPOSED_OR_CONFIRMED})

    def lock(self, organisation_id: str, session: ClientSession) -> None:
        """Make concurrent appointments to one desk conflict, so that the later one is retried."""
        organisations = self._replicas.kept["organisations"].rows
        organisations.update_one(
            {"_id": organisation_id}, {"$inc": {"desk_locks": 1}}, session=session
        )

    def is_appointed(self, person_id: str, organisation_id: str, session: ClientSession) -> bool:
        query = {
            "volunteer_id": person_id,
            "organisation_id": organisation_id,
            "status": _PROPOSED_OR_CONFIRMED,
        }
        return self._appointments.find_one(query, session=session) is not None

    def notify_once(self, member_id: str, key: str, events: list[OutboxEntry]) -> None:
        """Publish events for a member, unless that was already done under this key."""
        first = min(
            self._appointments.find({"volunteer_id": member_id}),
            key=lambda row: (row["at"], row["_id"]),
        )
        push: Document = {"notices": {"$each": [key], "$slice": -_NOTICES_REMEMBERED}}
        if events:
            push[FIELD] = {"$each": events}
        self._appointments.update_one(
            {"_id": first["_id"], "notices": {"$ne": key}}, {"$push": push}
        )

    def notified_of(self, key: str) -> set[str]:
        return set(self._appointments.distinct("volunteer_id", {"notices": key}))

    def _people(self, ids: Collection[str], seats: Iterable[Document]) -> dict[str, Person]:
        rows, ties = self._replicas.people(ids), defaultdict(set)
        for seat in seats:
            ties[seat["volunteer_id"]].add(seat["organisation_id"])
        for key, row in rows.items():
            ties[key] |= {holder["organisation_id"] for holder in (row, *row.get("roles", ()))}
        organisations = self._replicas.organisations(set().union(*ties.values()))
        paths: dict[str, str] = {key: row["path"] for key, row in organisations.items()}
        return {
            key: _person(key, rows.get(key, {}), (paths.get(tie) or tie for tie in ties[key]))
            for key in ids
        }


def _latest_contacts(appointments: Iterable[Document]) -> dict[str, tuple[str, str]]:
    entered = (row for row in appointments if row.get("set_contact"))
    return {
        row["organisation_id"]: (row["set_contact"]["phone"], row["set_contact"]["hours"])
        for row in sorted(entered, key=lambda row: row["set_contact"]["at"])
    }


def _person(person_id: str, row: Document, paths: Iterable[str]) -> Person:
    roles = (role for role in row.get("roles", ()) if role["role"] != "organiser")
    return Person(
        id=person_id,
        name=row.get("name", ""),
        is_active=row.get("status") == "active",
        record_ids=frozenset(
            [person_id, *row.get("merged_ids", ()), *row.get("merge_targets", ())]
        ),
        organisation_ids=frozenset(key for path in paths for key in ids_on_path(path)),
        coordinator_of=frozenset(role["organisation_id"] for role in roles),
    )
