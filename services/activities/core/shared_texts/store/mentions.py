"""Find the people whom a shared text may mention, and their connections with its activities."""

from collections import defaultdict
from collections.abc import Collection, Sequence, Set
from typing import NamedTuple, cast

from services.activities.core.replicas.domain import (
    VolunteerReplica,
    join_location,
    names_of,
    phones_of,
)
from services.activities.core.replicas.store.known_people import build_known_people
from services.activities.core.replicas.store.organisations import Replicas
from services.activities.core.shared_texts.domain import (
    Spelling,
)
from shared.language.variants import unify_variants
from shared.parsing.name_keys import fold_text
from shared.parsing.personal_numbers import find_possible_phones, to_digits
from shared.people.shared_text import (
    batch_name_starts,
)
from shared.replicas.left_off_names import LeftOff
from shared.storage.aggregation import aggregate_in_memory
from shared.storage.joint_reads import find, read_together
from shared.storage.mongo import Db, Document

_LINK_FIELDS = ["person_in_charge_id", "duty_id", "shifts.shift_id"]
# A German mobile number, for example, looks like a Chinese one without its country code.
_FOREIGN_PHONES = [{"phone": {"$gt": "", "$lt": "+86"}}, {"phone": {"$gte": "+87"}}]


class Link(NamedTuple):
    """A record that connects a volunteer with an activity."""

    activity_id: str
    volunteer_id: str
    may_have_attended: bool = False


class Found(NamedTuple):
    """The people whom some texts name, and the remembered spellings in those texts."""

    people: list[VolunteerReplica]
    spellings: list[Spelling]
    left_off_names: set[str]  # folded; found by their digests, and none of ``spellings``
    scoped: dict[str, set[str]]  # see ``LeftOff.find_scoped_names``


def fold_spelling(text: str) -> str:
    return unify_variants(fold_text(text))


def _add_rows(collection: str, query: Document, projection: Document) -> Document:
    """Return the stage that adds another collection's rows, which saves a query."""
    pipeline = [{"$match": query}, {"$project": projection}]
    return {"$unionWith": {"coll": collection, "pipeline": pipeline}}


def find_office_path(organisation_id: str, database: Db) -> str:
    """Return the office's present path. A merged office's spellings pass to its successor."""
    office = Replicas(database).final_successor(organisation_id)
    return office["path"] if office else f"/{organisation_id}/"


class Mentions:
    """Reads the records of several features, in every status."""

    def __init__(self, database: Db) -> None:
        self._database = database
        self.known_people = build_known_people(database)

    def list_links(
        self, activity_ids: Collection[str], among: Collection[str] | None = None
    ) -> list[Link]:
        """Return everyone who is connected with these activities, or only those ``among`` some.

        That is whoever is in charge, signed up, was invited, is on a batch of back-entries or is
        planned for the duty. A withdrawal or a rejection does not end the connection.
        """
        if not activity_ids:
            return []
        ids = {"$in": [*activity_ids]}
        activities = list(self._database["activities"].find({"_id": ids}, _LINK_FIELDS))
        links = [
            Link(row["_id"], row["person_in_charge_id"])
            for row in activities
            if among is None or row["person_in_charge_id"] in among
        ]
        whose: Document = {} if among is None else {"volunteer_id": {"$in": [*among]}}
        links += self._list_shift_links(activities, whose)
        return links + self._list_duty_links(activities, whose)

    def _list_shift_links(self, activities: Sequence[Document], whose: Document) -> list[Link]:
        """Return the links of sign-ups, back-entries and invitations."""
        activity_ids = {
            shift["shift_id"]: activity["_id"]
            for activity in activities
            for shift in activity["shifts"]
        }
        on_shifts = {"shift_id": {"$in": [*activity_ids]}, **whose}
        pipeline: list[Document] = [
            {"$match": {"activity_id": {"$in": [row["_id"] for row in activities]}, **whose}},
            {"$project": {"activity_id": 1, "volunteer_id": 1, "status": 1}},
            _add_rows("attendance_marks", on_shifts, {"shift_id": 1, "volunteer_id": 1, "kind": 1}),
            _add_rows("invitations", on_shifts, {"shift_id": 1, "volunteer_id": 1}),
        ]
        return [
            Link(
                row.get("activity_id") or activity_ids[row["shift_id"]],
                row["volunteer_id"],
                row.get("status") == "accepted" or row.get("kind") == "present",
            )
            for row in aggregate_in_memory(self._database["sign_ups"], pipeline)
        ]

    def _list_duty_links(self, activities: Sequence[Document], whose: Document) -> list[Link]:
        days = {row["_id"]: row["duty_id"] for row in activities if "duty_id" in row}
        if not days:
            return []
        groups = aggregate_in_memory(
            self._database["duty_entries"],
            [
                {"$match": {"duty_id": {"$in": [*{*days.values()}]}, **whose}},
                {"$group": {"_id": "$duty_id", "ids": {"$addToSet": "$volunteer_id"}}},
            ],
        )
        planned = defaultdict(list, {group["_id"]: group["ids"] for group in groups})
        return [Link(day_id, key) for day_id, duty_id in days.items() for key in planned[duty_id]]

    def find_in(self, texts: Collection[str], left_off: LeftOff) -> Found:
        """Return the people, by any of their names, and the spellings that occur in the texts."""
        people: dict[str, VolunteerReplica] = {}
        answers: dict[str, Document] = {}
        for starts in batch_name_starts(texts):
            reads = [
                find("people", {"name_starts": {"$in": starts}}, {"outbox": 0}),
                find("remembered_names", {"name_start": {"$in": starts}}),
            ]
            person_rows, answer_rows = read_together(self._database, reads)
            people |= {row["_id"]: cast(VolunteerReplica, row) for row in person_rows}
            answers |= {row["_id"]: row for row in answer_rows}

        folded = fold_spelling("\n".join(texts))
        named = [
            person
            for person in people.values()
            if any(fold_spelling(name) in folded for name in names_of(person))
        ]
        used = [row for row in answers.values() if fold_spelling(row["name"]) in folded]
        office_ids = {row["organisation_id"] for row in used}
        office_paths = {key: find_office_path(key, self._database) for key in office_ids}
        spellings = [
            Spelling(row["name"], row["volunteer_id"], office_paths[row["organisation_id"]])
            for row in used
        ]
        listed = left_off.find_in_activity_texts(texts) - {fold_text(row.text) for row in spellings}
        return Found(named, spellings, listed, left_off.find_scoped_names(texts))

    def find_phone_owners(self, texts: Collection[str], left_off_ids: Set[str]) -> set[str]:
        """Return whose numbers occur in the texts. Earlier ones count for ``left_off_ids``."""
        phones = find_possible_phones(texts)
        if not phones:
            return set()
        chinese = {"phone": {"$in": [f"+86{digits}" for digits in phones]}}
        earlier = {"_id": {"$in": [*left_off_ids]}, "known_phones": {"$exists": True}}
        query = {"$or": [chinese, earlier, *_FOREIGN_PHONES]}
        rows = self._database["people"].find(query, ["phone", "known_phones"])
        return {
            row["_id"] for row in rows if to_digits(phones_of(cast(VolunteerReplica, row))) & phones
        }

    def list_duty_days(self, activity_ids: Collection[str]) -> set[str]:
        query = {"_id": {"$in": [*activity_ids]}, "duty_id": {"$exists": True}}
        return set(self._database["activities"].distinct("_id", query))

    def load_locations(self, activity_ids: Collection[str]) -> dict[str, str]:
        """Return each activity's address, with the name of its venue."""
        query = {"_id": {"$in": [*activity_ids]}}
        rows = list(self._database["activities"].find(query, ["address", "place_id"]))
        venues = Replicas(self._database).cases(filter(None, (row.get("place_id") for row in rows)))
        return {
            row["_id"]: join_location(venues.get(row.get("place_id") or ""), row["address"])
            for row in rows
        }
