"""The collection people: what sign-ups need of a volunteer, and when she is busy.

    _id                volunteer id
    number, name, pinyin, sex, birth_date, phone, status, organisation_id, organisation_path,
    team_ids, qualifications, revision         the copy, from the volunteers service's events
    identified         bool, False while she is known by name only; absent in older records
    busy               [{sign_up_id, shift_id, start, end, title}], her accepted shifts; ours
    shown              [shift_id], whose code she showed lately; ours, absent for most
    calendar_turn      int, how often she renewed the key of her calendar; ours, absent for most
    earned, outbox     what she has of her courses, and its events; see store/learners.py; ours
    turn               int, grows with every write of ``busy``; ours

The document is the lock of the person: a transaction that signs her up, moves her up or bars her
writes it, so two of them never pass each other and no two of her shifts overlap.
"""

from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from pymongo import ASCENDING, IndexModel, UpdateOne
from pymongo.client_session import ClientSession

from shared.contracts.volunteer_fields import ON_ROSTER
from shared.copies import Copy
from shared.storage.mongo import Db, Document

COLLECTION = "people"
INDEXES = [
    IndexModel([("number", ASCENDING)]),
    IndexModel([("organisation_path", ASCENDING), ("name", ASCENDING)]),
    IndexModel([("phone", ASCENDING)]),
    IndexModel([("team_ids", ASCENDING)]),
]
_FIELDS = (
    "number", "name", "pinyin", "sex", "birth_date", "phone", "status", "organisation_id",
    "organisation_path", "team_ids", "qualifications", "identified",
    *(one.name for one in ON_ROSTER),
)  # fmt: skip
_OWN = {"busy": [], "turn": 0}
_MOST_SHOWN = 200


class People(Copy):
    """Copies of volunteers with their busy times."""

    def __init__(self, database: Db) -> None:
        super().__init__(database, COLLECTION, "volunteer_id", _FIELDS, _OWN)

    def require(self, volunteer_id: str, session: ClientSession | None = None) -> Document:
        """The person a row of ours names. Raises LookupError: then our own data is broken."""
        person = self.get(volunteer_id, session)
        if person is None:
            raise LookupError(f"no person {volunteer_id}")
        return person

    def of_team(self, team_id: str, most: int) -> list[Document]:
        """Its active members, with what they have learnt."""
        wanted = {"team_ids": team_id, "status": "active"}
        return list(self.rows.find(wanted, {"qualifications": 1, "earned": 1}, limit=most))

    def to_call(self, activities: Iterable[Document]) -> dict[str, dict[str, str]]:
        """By activity, name and phone of the person in charge, as far as known. Of one who has left
        or is suspended nothing is told: nobody is sent to her private phone."""
        rows, found = list(activities), {}
        people = self.those({row["person_in_charge_id"] for row in rows})
        for row in rows:
            person = people.get(row["person_in_charge_id"], {"name": "", "phone": None})
            name, phone = person["name"], row["contact"] or person["phone"]
            if person.get("status", "active") != "active":
                same = _digits(row["contact"]) == _digits(person["phone"])
                name, phone = "", None if same else row["contact"]
            found[row["_id"]] = {"name": name, "phone": phone or "—"}
        return found

    def begin(self, state: Mapping[str, Any], session: ClientSession) -> bool:
        """Begin the copy of somebody whom only we know yet; False: she is there."""
        copy = {name: state[name] for name in (*_FIELDS, "revision") if name in state}
        found = self.rows.update_one(
            {"_id": state["volunteer_id"]},
            {"$setOnInsert": {**copy, **_OWN}},
            upsert=True,
            session=session,
        )
        return found.upserted_id is not None

    def set_busy(
        self, volunteer_id: str, busy: Sequence[Mapping[str, Any]], session: ClientSession
    ) -> None:
        """Write her busy times; with the same ones it still takes the person's lock."""
        self.rows.update_one(
            {"_id": volunteer_id},
            {"$set": {"busy": [dict(entry) for entry in busy]}, "$inc": {"turn": 1}},
            session=session,
        )

    def renew_calendar(self, volunteer_id: str) -> bool:
        """The key of her calendar so far opens it no more; False: nobody of this id."""
        found = self.rows.update_one({"_id": volunteer_id}, {"$inc": {"calendar_turn": 1}})
        return found.matched_count == 1

    def note_shower(self, volunteer_id: str, shift_id: str) -> None:
        """Remember whose code she has shown. A sign-up of hers beside it runs again and sees it."""
        self.rows.update_one(
            {"_id": volunteer_id, "shown": {"$ne": shift_id}},
            {"$push": {"shown": {"$each": [shift_id], "$slice": -_MOST_SHOWN}}},
        )

    def free(self, sign_ups: Iterable[tuple[str, str]]) -> None:
        """Take these (volunteer id, sign-up id) out of the busy times."""
        writes = [
            UpdateOne(
                {"_id": volunteer_id},
                {"$pull": {"busy": {"sign_up_id": sign_up_id}}, "$inc": {"turn": 1}},
            )
            for volunteer_id, sign_up_id in sign_ups
        ]
        if writes:
            self.rows.bulk_write(writes, ordered=False)

    def occupy(self, entries: Iterable[tuple[str, Mapping[str, Any]]]) -> None:
        """Put these (volunteer id, entry) among the busy times, each once."""
        writes = []
        for volunteer_id, entry in entries:
            same = {"_id": volunteer_id, "busy.sign_up_id": {"$ne": entry["sign_up_id"]}}
            writes.append(UpdateOne(same, {"$push": {"busy": dict(entry)}, "$inc": {"turn": 1}}))
        if writes:
            self.rows.bulk_write(writes, ordered=False)

    def move(self, moves: Iterable[tuple[Document, Sequence[Mapping[str, Any]]]]) -> None:
        """Write new busy times of persons as they were read; others' writes in between win."""
        writes = [
            UpdateOne(
                {"_id": person["_id"], "turn": person["turn"]},
                {"$set": {"busy": [dict(entry) for entry in busy]}, "$inc": {"turn": 1}},
            )
            for person, busy in moves
        ]
        if writes:
            self.rows.bulk_write(writes, ordered=False)


def _digits(phone: str | None) -> str:
    """The end of a phone number, by which two ways to write it are one."""
    return "".join(filter(str.isdecimal, phone or ""))[-11:]
