"""The ``people`` collection: volunteer replicas and the times they are booked.

The document is also a per-person lock. Every transaction that signs up, promotes or bars the
volunteer writes it, so they are serialised and accepted shifts cannot overlap. Incrementing
``turn`` takes that lock. ``busy`` lists the times of her accepted shifts.
"""

from collections.abc import Collection, Iterable, Mapping, Sequence
from datetime import date, datetime
from typing import Any, cast

from pymongo import ASCENDING, IndexModel, ReturnDocument, UpdateOne
from pymongo.client_session import ClientSession

from services.activities.core.replicas.domain import (
    BusyTime,
    CalendarFetch,
    ChargedActivity,
    VolunteerReplica,
    names_of,
)
from shared.context import command_key
from shared.contracts.volunteer_fields import MERGE_FIELDS, ON_ROSTER
from shared.parsing.personal_numbers import has_mobile_number
from shared.people.profiles import merged_profile_ids
from shared.people.shared_names import is_left_off, may_be_named
from shared.people.shared_text import name_start
from shared.replicas.left_off_names import LeftOffNames
from shared.replicas.replica import State, TypedReplica
from shared.sole_decisions.staff import STAFF_FIELDS
from shared.storage.mongo import Db, Document
from shared.storage.outbox import OutboxEntry

COLLECTION = "people"
_IS_MERGED = {"merged_into": {"$type": "string"}}
_PAIRS = "pairs"
INDEXES = [
    IndexModel([("number", ASCENDING)]),
    IndexModel([("organisation_path", ASCENDING), ("name", ASCENDING)]),
    IndexModel("name_starts", sparse=True),
    IndexModel([("phone", ASCENDING)]),
    IndexModel(["status", "_id", "organisation_path"], name="status"),
    IndexModel([("team_ids", ASCENDING)]),
    IndexModel("roles.organisation_id", name="role_holders", sparse=True),
    IndexModel("role_losses.organisation_id", name="former_holders", sparse=True),
    IndexModel([("availability", ASCENDING)], sparse=True),  # finds people to invite
    IndexModel([("guardian_ids", ASCENDING)], sparse=True),
    IndexModel([("claimant_ids", ASCENDING)], name=_PAIRS, sparse=True),
    IndexModel([("agreement_requests", ASCENDING)], sparse=True),
    IndexModel([("merged_into", ASCENDING)], partialFilterExpression=_IS_MERGED),
]
# The keys that are copied from the volunteers service's events; VolunteerReplica explains them. Any
# other key, such as ``earned`` (course results), is written by this service.
_FIELDS = (
    "number",
    "name",
    "pinyin",
    "sex",
    "birth_date",
    "phone",
    "status",
    "organisation_id",
    "organisation_path",
    "team_ids",
    "qualifications",
    "qualification_expiry",
    "availability",
    "accepts_invitations",
    "identified",
    "listed",
    "unclaimed",
    "adult",
    "stated_age",
    "guardian_ids",
    "claimant_ids",
    "closed",
    "died_on",
    *STAFF_FIELDS,
    "ended_roles",
    *MERGE_FIELDS,
    *(field.name for field in ON_ROSTER),
)
_LOCAL_DEFAULTS = {"busy": [], "turn": 0}
_MAX_PRESENTED_SHIFTS = 200


def list_name_starts(person: State) -> list[str]:
    """Return the keys by which a shared text finds her under her present and former names."""
    return sorted(set(map(name_start, names_of(cast(VolunteerReplica, person)))))


class People(TypedReplica[VolunteerReplica]):
    """Repository of volunteer replicas and their busy times."""

    def __init__(self, database: Db) -> None:
        super().__init__(database, COLLECTION, "volunteer_id", _FIELDS, _LOCAL_DEFAULTS)
        self._left_off_names = LeftOffNames(database)

    def _new_row(self, state: State) -> Document:
        return {**super()._new_row(state), "name_starts": list_name_starts(state)}

    def _stages_before_copy(self, state: State) -> list[Document]:
        """Remember both names or phones if they differ, whichever event is the later one.

        The names outlast the event that says she is erased, until her erasure has removed them from
        the texts. The undo of an import has no such second step.
        """
        starts = {"$literal": list_name_starts(state)}
        is_newer = {"$gt": [state["revision"], {"$ifNull": ["$revision", -1]}]}
        if state.get("undone"):
            return [
                {"$unset": ["known_names", "known_phones"]},
                {"$set": {"name_starts": {"$cond": [is_newer, starts, "$name_starts"]}}},
            ]
        name = {"$literal": state["name"]}
        is_renamed = {"$ne": [{"$ifNull": ["$name", name]}, name]}
        # A late event must not bring a name back. A duplicate's may even follow the erasure.
        awaits_erasure = {"$eq": [{"$type": "$cleaned_summaries"}, "missing"]}
        may_record = {"$and": [{"$ne": ["$closed", "erased"]}, awaits_erasure]}
        is_recorded = {"$and": [is_renamed, may_record]}
        phone = {"$literal": state.get("phone")}
        has_new_phone = {"$and": [{"$ne": [{"$ifNull": ["$phone", phone]}, phone]}, may_record]}
        phones = {"$setUnion": [{"$ifNull": ["$known_phones", []]}, ["$phone", phone]]}
        names = {"$setUnion": [{"$ifNull": ["$known_names", []]}, ["$name", name]]}
        all_starts = {"$setUnion": [{"$ifNull": ["$name_starts", []]}, starts]}
        is_stored = {"$or": [is_newer, is_recorded]}
        fields = {
            "known_names": {"$cond": [is_recorded, names, "$known_names"]},
            "known_phones": {"$cond": [has_new_phone, phones, "$known_phones"]},
            "name_starts": {"$cond": [is_stored, all_starts, "$name_starts"]},
        }
        return [{"$set": fields}]

    def note_cleaned_summaries(
        self, record_ids: Sequence[str], revisions: Mapping[str, int]
    ) -> None:
        """Record from which revision of each activity's summary an erasure removed her name."""
        change = {"$set": {"cleaned_summaries": revisions}}
        self.rows.update_many({"_id": {"$in": record_ids}}, change)

    def require(self, volunteer_id: str, session: ClientSession | None = None) -> VolunteerReplica:
        """Return a person who must exist. Raises LookupError if the reference is broken."""
        person = self.get(volunteer_id, session)
        if person is None:
            raise LookupError(f"no person {volunteer_id}")
        return person

    def profile_ids(self, volunteer_ids: Collection[str]) -> dict[str, set[str]]:
        """Return for each person her own id and those of the profiles merged with hers."""
        people = self.get_many(volunteer_ids)
        return {key: merged_profile_ids(people.get(key, {"_id": key})) for key in volunteer_ids}

    def shareable_names(self, volunteer_ids: Iterable[str], today: date) -> dict[str, str]:
        """Return the names that a shared list may show, by id. The other people are left out."""
        left_off_ids = self._left_off_names.ids()
        return {
            key: person["name"]
            for key, person in self.get_many(volunteer_ids).items()
            if may_be_named(person, left_off_ids, today)
        }

    def find_left_off(self, volunteer_ids: Collection[str]) -> set[str]:
        """Return those of these people whose names are left off shared lists."""
        left_off_ids = self._left_off_names.ids() if volunteer_ids else frozenset()
        people = self.get_many(volunteer_ids) if left_off_ids else {}
        return {key for key, person in people.items() if is_left_off(person, left_off_ids)}

    def count_unclaimed(self, volunteer_ids: Iterable[str]) -> int:
        """Count those of the people who have no account."""
        return self.rows.count_documents({"_id": {"$in": list(volunteer_ids)}, "unclaimed": True})

    def find_unclaimed_by_phone(
        self, phones: Collection[str], session: ClientSession | None = None
    ) -> dict[str, list[VolunteerReplica]]:
        """Return the ids, names and phones of those who have no account, by phone."""
        query = {"phone": {"$in": list(phones)}, "unclaimed": True}
        records: dict[str, list[VolunteerReplica]] = {}
        for row in self.rows.find(query, ["name", "phone"], session=session):
            records.setdefault(row["phone"], []).append(cast(VolunteerReplica, row))
        return records

    def find_kept_ids(self, search: Document) -> list[str]:
        """Return the profiles into which the duplicates that match ``search`` are merged."""
        return sorted(
            {row["merged_into"] for row in self.rows.find(search | _IS_MERGED, ["merged_into"])}
        )

    def get_with_merged(
        self, volunteer_ids: Iterable[str], session: ClientSession | None = None
    ) -> dict[str, VolunteerReplica]:
        """Return these profiles and all that are merged with them, keyed by id."""
        people: dict[str, VolunteerReplica] = {}
        wanted = set(volunteer_ids)
        queried = set[str]()
        while ids := [*wanted - queried]:
            query = {
                "$or": [{"_id": {"$in": ids}}, {"merged_into": {"$in": ids, "$type": "string"}}]
            }
            # The "$type" above repeats the partial index's filter, so that MongoDB can use it.
            rows = self.rows.find(query, {"outbox": 0}, session=session)
            people |= {row["_id"]: cast(VolunteerReplica, row) for row in rows}
            queried |= wanted
            wanted = {key for person in people.values() if (key := person.get("merged_into"))}
        return people

    def list_child_ids(
        self, guardian_ids: Iterable[str], session: ClientSession | None = None
    ) -> list[str]:
        query = {"guardian_ids": {"$in": [*guardian_ids]}}
        return self.rows.distinct("_id", query, session=session)

    def list_ids_with_agreement_requests(self) -> list[str]:
        return self.rows.distinct("_id", {"agreement_requests": {"$gt": ""}})

    def set_agreement_requests(
        self, keys_by_person: Mapping[str, Iterable[str]], session: ClientSession
    ) -> None:
        """Replace people's open requests. This takes their locks even if nothing changes.

        Each key stands for a sent request to accept a service agreement.
        """
        writes = [
            UpdateOne(
                {"_id": key}, {"$set": {"agreement_requests": sorted(keys)}, "$inc": {"turn": 1}}
            )
            for key, keys in keys_by_person.items()
        ]
        if writes:
            self.rows.bulk_write(writes, session=session)

    def push_events(
        self, events: Iterable[tuple[str, OutboxEntry]], session: ClientSession
    ) -> None:
        """Add events to the outboxes of the people with these ids."""
        writes = [UpdateOne({"_id": key}, {"$push": {"outbox": event}}) for key, event in events]
        if writes:
            self.rows.bulk_write(writes, session=session)

    def find_paired(self, volunteer_ids: Iterable[str]) -> set[str]:
        """Return those of these people who are either side of a pair that awaits a check."""
        ids = list(volunteer_ids)
        sides = [{"_id": {"$in": ids}}, {"claimant_ids": {"$in": ids}}]
        query = {"claimant_ids": {"$gt": ""}, "status": {"$ne": "left"}, "$or": sides}
        records = self.rows.find(query, ["claimant_ids"], hint=_PAIRS)
        paired = {key for row in records for key in (row["_id"], *row["claimant_ids"])}
        return paired.intersection(ids)

    def list_linked_children(
        self, guardian_id: str, session: ClientSession
    ) -> list[VolunteerReplica]:
        query = {"guardian_ids": guardian_id, "status": {"$ne": "left"}}
        return cast(list[VolunteerReplica], list(self.rows.find(query, session=session)))

    def list_team_members(self, team_id: str) -> list[VolunteerReplica]:
        """Return a team's active members with their qualifications and course results."""
        query = {"team_ids": team_id, "status": "active"}
        fields = ["qualifications", "qualification_expiry", "earned"]
        return cast(list[VolunteerReplica], list(self.rows.find(query, fields)))

    def contacts_by_activity(
        self, activities: Iterable[ChargedActivity]
    ) -> dict[str, dict[str, str]]:
        """Return the name and phone of each activity's person in charge, by activity id.

        The name and personal phone are withheld if she has left, is suspended, is in charge no
        longer, or has her name left off shared lists. A missing or withheld phone is "—".
        """
        rows = list(activities)
        contacts = {}
        people = self.get_many({row["person_in_charge_id"] for row in rows})
        left_off_ids = self._left_off_names.ids() if rows else frozenset()
        for row in rows:
            person = people.get(row["person_in_charge_id"], {"name": "", "phone": None})
            name = person["name"]
            # ``contact`` is the activity's public number, which stays unless it is her own.
            phone = row["contact"] or person["phone"]
            is_gone = person.get("status", "active") != "active" or row.get("charge_ended")
            if is_gone or ("_id" in person and is_left_off(person, left_off_ids)):
                is_personal = _has_phone(row["contact"], person["phone"])
                # An erasure deletes her phone, after which any mobile number may be hers.
                is_personal |= person.get("closed") == "erased" and has_mobile_number(phone or "")
                name = ""
                phone = None if is_personal else row["contact"]
            contacts[row["_id"]] = {"name": name, "phone": phone or "—"}
        return contacts

    def build_provisional(self, state: Mapping[str, Any]) -> VolunteerReplica:
        """Build the replica of somebody whom the volunteers service has yet to register."""
        return cast(VolunteerReplica, {"_id": state["volunteer_id"], **self._new_row(state)})

    def insert_many(self, people: Sequence[Document], session: ClientSession) -> None:
        """Insert provisional replicas. The transaction must have seen that they are missing."""
        if people:
            self.rows.insert_many(people, session=session)

    def insert_if_missing(self, state: Mapping[str, Any], session: ClientSession) -> bool:
        """Create a replica ahead of the volunteers service's event. Return False if it exists."""
        result = self.rows.update_one(
            {"_id": state["volunteer_id"]},
            {"$setOnInsert": self._new_row(state)},
            upsert=True,
            session=session,
        )
        return result.upserted_id is not None

    def set_busy(self, volunteer_id: str, busy: Sequence[BusyTime], session: ClientSession) -> None:
        """Replace the busy times. This takes the person's lock even if they are unchanged."""
        self.set_busy_many({volunteer_id: busy}, session)

    def set_busy_many(
        self, busy_times: Mapping[str, Sequence[BusyTime]], session: ClientSession
    ) -> None:
        """Apply ``set_busy`` to several people in one round trip."""
        writes = [
            UpdateOne({"_id": volunteer_id}, {"$set": {"busy": list(busy)}, "$inc": {"turn": 1}})
            for volunteer_id, busy in busy_times.items()
        ]
        if writes:
            self.rows.bulk_write(writes, session=session)

    def lock(self, volunteer_id: str, session: ClientSession) -> None:
        """Make the transaction conflict with any concurrent change of the person's sign-ups."""
        self.rows.update_one({"_id": volunteer_id}, {"$inc": {"turn": 1}}, session=session)

    def note_deaths(self, states: Iterable[Mapping[str, Any]]) -> None:
        """Remember each recorded death, even if its event arrives after the undoing's."""
        for state in states:
            if state.get("closed") == "deceased":
                change = {"$max": {"death_revision": state["revision"]}}
                self.rows.update_one({"_id": state["volunteer_id"]}, change)

    def set_reopened(self, person: VolunteerReplica, session: ClientSession) -> None:
        """Record that she was told of her sign-ups after a mistaken death was undone.

        That message is due while ``death_revision`` is greater than ``reopened_revision``.
        """
        change = {"$set": {"reopened_revision": person["revision"]}}
        self.rows.update_one({"_id": person["_id"]}, change, session=session)

    def rotate_calendar_key(self, volunteer_id: str) -> bool:
        """Rotate the calendar key, once per command. Return False if the volunteer is unknown.

        Her calendar subscription link signs ``calendar_turn``, so raising that revokes the link.
        """
        command = command_key.get()
        if command and self.rows.count_documents(
            {"_id": volunteer_id, "calendar_command": command}
        ):
            return True
        change = {
            "$inc": {"calendar_turn": 1},
            "$set": {"calendar_command": command},
            "$unset": {"calendar_fetch": ""},
        }
        return self.rows.update_one({"_id": volunteer_id}, change).matched_count == 1

    def record_calendar_fetch(self, person: VolunteerReplica, fetch: CalendarFetch) -> None:
        """Store the calendar link's latest use, unless it was rotated since ``person`` was read."""
        same_key = {"_id": person["_id"], "calendar_turn": person.get("calendar_turn")}
        self.rows.update_one(same_key, {"$set": {"calendar_fetch": fetch}})

    def record_calendar_texts(self, volunteer_id: str, digest: str, now: datetime) -> datetime:
        """Return since when the feed has had this digest: at least a second after its last one."""
        since = {"$max": [now, {"$add": ["$calendar_texts.since", 1000]}]}  # in milliseconds
        is_same = {"$eq": ["$calendar_texts.digest", digest]}
        texts = {"$cond": [is_same, "$calendar_texts", {"digest": digest, "since": since}]}
        person = self.rows.find_one_and_update(
            {"_id": volunteer_id},
            [{"$set": {"calendar_texts": texts}}],
            ["calendar_texts"],
            return_document=ReturnDocument.AFTER,
        )
        return cast(VolunteerReplica, person)["calendar_texts"]["since"]

    def flag_code_presenter(self, volunteer_id: str, shift_id: str) -> None:
        """Record that the volunteer displayed a shift's check-in code.

        A concurrent sign-up conflicts with this write, retries and sees it.

        Whoever displayed a code may not check in with it.
        """
        self.rows.update_one(
            {"_id": volunteer_id, "shown": {"$ne": shift_id}},
            {"$push": {"shown": {"$each": [shift_id], "$slice": -_MAX_PRESENTED_SHIFTS}}},
        )

    def remove_busy_times(self, sign_ups: Iterable[tuple[str, str]]) -> None:
        """Remove the busy times for these (volunteer id, sign-up id) pairs."""
        writes = [
            UpdateOne(
                {"_id": volunteer_id},
                {"$pull": {"busy": {"sign_up_id": sign_up_id}}, "$inc": {"turn": 1}},
            )
            for volunteer_id, sign_up_id in sign_ups
        ]
        if writes:
            self.rows.bulk_write(writes, ordered=False)

    def add_busy_times(self, entries: Iterable[tuple[str, BusyTime]]) -> None:
        """Add these (volunteer id, entry) pairs to the busy times, skipping duplicates."""
        writes = []
        for volunteer_id, entry in entries:
            query = {"_id": volunteer_id, "busy.sign_up_id": {"$ne": entry["sign_up_id"]}}
            writes.append(UpdateOne(query, {"$push": {"busy": dict(entry)}, "$inc": {"turn": 1}}))
        if writes:
            self.rows.bulk_write(writes, ordered=False)

    def retitle_busy_time(self, volunteer_id: str, sign_up_id: str, title: str) -> None:
        self.rows.update_one(
            {"_id": volunteer_id, "busy.sign_up_id": sign_up_id},
            {"$set": {"busy.$.title": title}, "$inc": {"turn": 1}},
        )

    def replace_busy_times(
        self, moves: Iterable[tuple[VolunteerReplica, Sequence[BusyTime]]]
    ) -> None:
        """Replace people's busy times, skipping anyone whose times changed since they were read.

        The caller finds those who were skipped by reading them again, and retries.
        """
        writes = [
            UpdateOne(
                {"_id": person["_id"], "turn": person["turn"]},
                {"$set": {"busy": [dict(entry) for entry in busy]}, "$inc": {"turn": 1}},
            )
            for person, busy in moves
        ]
        if writes:
            self.rows.bulk_write(writes, ordered=False)


def _has_phone(contact: str | None, phone: str | None) -> bool:
    """Return whether a contact line has the phone's last 11 digits, however they are written."""
    return bool(phone) and _digits(phone)[-11:] in _digits(contact)


def _digits(text: str | None) -> str:
    return "".join(str(int(digit)) for digit in filter(str.isdecimal, text or ""))


def list_inactive_ids(database: Db, volunteer_ids: Iterable[str]) -> list[str]:
    """Return those of these people who are not active, from the index alone."""
    query = {"status": {"$ne": "active"}, "_id": {"$in": list(volunteer_ids)}}
    return database[COLLECTION].distinct("_id", query, hint="status")
