"""Find and rewrite the typed texts and the rotas that may name an erased volunteer."""

import re
from collections.abc import Collection, Iterable, Mapping, Sequence
from typing import cast

from services.activities.core.programme.domain.records import Activity
from services.activities.core.programme.store.series import SeriesQueries
from services.activities.core.replicas.domain import VolunteerReplica, names_of
from services.activities.core.shared_texts.domain import Spelling
from services.activities.core.shared_texts.store.mentions import find_office_path
from services.activities.staffing.duties.domain.rotas import Rota
from services.activities.workspace.erasure.domain import erase_from_rota, list_rota_spellings
from shared.people.shared_text import name_pattern
from shared.refusal import NotYet
from shared.storage.format import Progress
from shared.storage.mongo import Db, Document


class TypedTexts:
    """Queries that read whole collections, which only an erasure may do."""

    def __init__(self, database: Db) -> None:
        self._database = database

    def find_matching(
        self, collection: str, fields: Sequence[str], name: re.Pattern[str]
    ) -> list[Document]:
        """Return the documents in which one of these fields, at any depth, has the name."""
        rows = self._database[collection]
        ids = [
            row["_id"]
            for row in rows.find({}, fields)
            if any(_has_match(row.get(field), name) for field in fields)
        ]
        return list(rows.find({"_id": {"$in": ids}}, {"outbox": 0}))

    def list_similarly_named(
        self, name: re.Pattern[str], record_ids: Collection[str]
    ) -> list[VolunteerReplica]:
        """Return the other people who have this name, or one that contains it."""
        people = self.find_matching("people", ["name"], name)
        others = [person for person in people if person["_id"] not in record_ids]
        return cast(list[VolunteerReplica], others)

    def list_spellings(self) -> set[Spelling]:
        return LinkedSpellings(self._database).all

    def list_recorded_activities(self, record_ids: Sequence[str]) -> list[Activity]:
        """Return the activities that stay connected with her after the erasure."""
        person = {"$in": record_ids}
        ids = self._database["sign_ups"].distinct("activity_id", {"volunteer_id": person})
        marks = self._database["attendance_marks"]
        shift_ids = marks.distinct("shift_id", {"volunteer_id": person})
        links = [
            {"_id": {"$in": ids}},
            {"shifts.shift_id": {"$in": shift_ids}},
            {"person_in_charge_id": person},
        ]
        rows = self._database["activities"].find({"$or": links}, ["summary", "summary_revision"])
        return cast(list[Activity], list(rows))

    def list_day_ids(self, duty_id: str) -> list[str]:
        return self._database["activities"].distinct("_id", {"duty_id": duty_id})

    def rewrite(self, collection: str, before: Document, changes: Mapping[str, object]) -> None:
        """Set some fields. Raises NotYet if somebody has edited one since ``before`` was read."""
        if all(before[field] == value for field, value in changes.items()):
            return
        update: Document = {"$set": changes}
        # A new revision refuses a form that still has her name. A sign-up's counts its events.
        if "revision" in before and collection != "sign_ups":
            update["$inc"] = {"revision": 1}
        unchanged = {"_id": before["_id"], **{field: before[field] for field in changes}}
        if not self._database[collection].update_one(unchanged, update).matched_count:
            raise NotYet


class LinkedSpellings:
    """Every spelling that an office has linked to somebody, in its answers and in its rotas."""

    def __init__(self, database: Db) -> None:
        self._database = database
        self._paths: dict[str, str] = {}
        duties = database["duties"].find({}, ["organisation_id"])
        office_ids = {duty["_id"]: duty["organisation_id"] for duty in duties}
        self._rotas: list[tuple[Rota, str]] = []
        self.all: set[Spelling] = set()
        for row in database["remembered_names"].find():
            path = self._find_path(row["organisation_id"])
            self.all.add(Spelling(row["name"], row["volunteer_id"], path))
        for rota in cast(Iterable[Rota], database["duty_rotas"].find()):
            if rota["duty_id"] not in office_ids:  # a weekly series has no duty record
                weeks = SeriesQueries(database).list_activities(rota["duty_id"])
                office_ids[rota["duty_id"]] = weeks[0]["organisation_id"] if weeks else ""
            path = self._find_path(office_ids[rota["duty_id"]])
            self._rotas.append((rota, path))
            self.all |= list_rota_spellings(rota, path)

    def _find_path(self, organisation_id: str) -> str:
        if organisation_id not in self._paths:
            self._paths[organisation_id] = find_office_path(organisation_id, self._database)
        return self._paths[organisation_id]

    def erase_from_rotas(self, record_ids: Collection[str]) -> None:
        """Remove one person's spellings. Raises NotYet if a rota has changed since it was read."""
        hers = [row for row in self.all if row.volunteer_id in record_ids]
        if not hers:
            return
        texts = TypedTexts(self._database)
        pattern = re.compile("|".join(name_pattern(row.text) for row in hers), re.IGNORECASE)
        # Her own names stay whole too, because a later step of the erasure looks for them.
        people = texts.find_matching("people", ["name", "known_names"], pattern)
        names = {name for person in people for name in names_of(cast(VolunteerReplica, person))}
        for path in {row.office_path for row in hers}:
            spellings = [row for row in self.all if row.office_path == path]
            for rota in (rota for rota, office_path in self._rotas if office_path == path):
                erased: Document = dict(erase_from_rota(rota, record_ids, spellings, names))
                del erased["_id"]
                texts.rewrite("duty_rotas", dict(rota), erased)


def erase_rota_spellings(database: Db, record_ids: Sequence[str]) -> None:
    """Remove the person from the rotas, while the offices still remember her spellings."""
    LinkedSpellings(database).erase_from_rotas(record_ids)


def erase_past_spellings(database: Db, _: Progress) -> None:
    """Remove from the rotas the people who were erased by a release that left them there."""
    linked_ids = {row.volunteer_id for row in LinkedSpellings(database).all}
    erased = {"_id": {"$in": [*linked_ids]}, "closed": "erased"}
    erase_rota_spellings(database, database["people"].distinct("_id", erased))


def _has_match(value: object, name: re.Pattern[str]) -> bool:
    if isinstance(value, dict):
        value = list(value.values())
    if isinstance(value, list):
        return any(_has_match(item, name) for item in value)
    return isinstance(value, str) and name.search(value) is not None
