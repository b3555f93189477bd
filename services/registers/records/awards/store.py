"""Queries for award rounds and nominations that their case types cannot express.

Besides its declared fields, a nomination stores:

host_id          the organisation that holds the round
name_key         the name, for comparison
service_ids      the nominee or members whose service records are summarised
nominee_ids      those, and volunteers who may be a nominee entered only by name
summary_request  the number of the latest request for that summary
pending_levels   the organisations that have yet to review it, lowest first
open_objections  their number
for_year         the year in which an award counts; without it, that of ``awarded_on``
year_correction  counts the corrections of that year, if there were any
"""

import re
from collections.abc import Collection, Iterable, Sequence

from bson import ObjectId
from pymongo import IndexModel
from pymongo.client_session import ClientSession

from services.registers.records.awards.domain import (
    BACKGROUND,
    FAMILY_SUFFIX,
    PENDING,
    HeldHonour,
    comparable,
)
from shared.cases.indexes import COUNTERS, FILES, HISTORY, case_indexes
from shared.cases.refusals import NoSuchCase
from shared.contracts.volunteer_fields import ERASED_NAME
from shared.replicas.replica import State
from shared.replicas.volunteers import Replicas
from shared.storage.archives import ArchiveStore
from shared.storage.attachments import Attachments
from shared.storage.indexes import Indexes
from shared.storage.mongo import Db, Document, transaction
from shared.storage.outbox import FIELD
from shared.storage.rows import indexes_by
from shared.storage.subtrees import in_subtrees

ROUNDS = "awards"
NOMINATIONS = "nominations"
OBJECTIONS = "award_objections"
_IS_PENDING: Document = {"status": {"$in": list(PENDING)}}
INDEXES: Indexes = {
    ROUNDS: indexes_by("organisation_id", outbox=True),
    NOMINATIONS: [
        *indexes_by("organisation_id", outbox=True),
        *(IndexModel(name, name=name) for name in ("award_id", "name_key", "by")),
        IndexModel(["host_id", "status"], name="host_id"),
        IndexModel(["pending_levels.0", "status"], name="next_level"),
        # Only tells whether any nomination is pending. Its key is one that no query uses.
        IndexModel("pending_levels", name="pending", partialFilterExpression=_IS_PENDING),
        # Partial, so that a county's pending nominations are not looked for among everyone's.
        IndexModel(
            "status",
            name="status",
            partialFilterExpression={"status": {"$in": ["nominated", "on_notice"]}},
        ),
        IndexModel(["nominee_ids", "organisation_id", "host_id"], name="nominee_ids"),
        IndexModel("number", name="number"),
    ],
    OBJECTIONS: case_indexes("organisation_id"),
}
PHOTO_STEP = "add_photo"
OFFICE_NOTES = (
    *("reviews", "review", "vetted", "attach", PHOTO_STEP, "record_consent"),
    *("rejected", "withdrawn", "revoked", "withdraw_consent"),
)
"""The fields of a nomination that hold what staff wrote about the nominee."""
_ERASED: Document = {
    **dict.fromkeys((*OFFICE_NOTES, "birth_date", "sex")),
    **dict.fromkeys(("name_key", "workplace", "deeds", *BACKGROUND), ""),
    **{name: [] for name in ("reviews", "earlier_honours", "trainings")},
    "name": ERASED_NAME,
    "has_consent": False,
}


def levels_below_host(nomination: State, replicas: Replicas) -> list[str] | None:
    """List the organisations from the nominee's up to the host, or None if it is not below it.

    A merged host's round continues with its successor.
    """
    upwards = nomination["organisation_path"].strip("/").split("/")[::-1]
    successor = replicas.final_successor(nomination["host_id"]) or {}
    hosts = (nomination["host_id"], successor.get("_id"))
    return next((upwards[: upwards.index(key)] for key in hosts if key in upwards), None)


def reassign_reviews(database: Db) -> int:
    """Give pending reviews to the organisations now above the nominee; return the number changed.

    Each goes to the organisation of the same level. If none is left, the host reviews.
    """
    rows = database[NOMINATIONS]
    replicas = Replicas(database)
    changed = 0
    fields = ("status", "host_id", "organisation_path", "pending_levels")
    for row in rows.find({"status": "nominated"}, fields).to_list():
        pending = row["pending_levels"]
        if all(f"/{key}/" in row["organisation_path"] for key in pending):
            continue
        upwards = levels_below_host(row, replicas) or []
        known = replicas.organisations([*upwards, *pending])
        levels = {key: organisation["level"] for key, organisation in known.items()}
        vacant = {levels.get(key) for key in pending if key not in upwards}
        current = [key for key in upwards if key in pending or levels.get(key) in vacant]
        change = {"$set": {"pending_levels": current or [row["host_id"]]}}
        changed += rows.update_one(row, change).modified_count
    return changed


def same_birth_condition(born: str) -> dict[str, object]:
    """Match the birth dates that agree with this one as far as both are known."""
    return {"$in": [re.compile(f"^{born}"), born[:7], born[:4], "", None]}


class Awards:
    """Look-ups for the rules of a round. None reads a confidential case's content."""

    def __init__(self, database: Db) -> None:
        self._database = database

    def lock(self, session: ClientSession) -> None:
        """Serialise all award transactions. The rule against winning twice spans rounds."""
        self._database[COUNTERS].update_one(
            {"_id": f"{ROUNDS}/lock"}, {"$inc": {"last": 1}}, upsert=True, session=session
        )

    def get_round(self, award_id: str, session: ClientSession | None = None) -> Document:
        """Return a round. Raises NoSuchCase."""
        if award := self._database[ROUNDS].find_one({"_id": award_id}, {FIELD: 0}, session=session):
            return award
        raise NoSuchCase(field="award_id")

    def erase_details(self, nomination: Document, session: ClientSession) -> Document:
        """Erase what is stored outside a nomination, and return the values to save in it."""
        ArchiveStore(self._database).withdraw_all(session)
        return _erase_details(self._database, nomination, session)

    def rounds_accepting_nominations(self, today: str) -> list[Document]:
        query = {"status": "open", "starts": {"$lte": today}, "nominate_by": {"$gte": today}}
        return list(self._database[ROUNDS].find(query, {FIELD: 0}).sort("nominate_by"))

    def nominations_involving(
        self, person_ids: Sequence[str], *, as_nominator: bool = True
    ) -> list[str]:
        """Return the nominations of or by these people, and unlinked ones in their name."""
        names = self._database["people"].distinct("name", {"_id": {"$in": person_ids}})
        keys = [comparable(name) + suffix for name in names for suffix in ("", FAMILY_SUFFIX)]
        matches: list[Document] = [{"nominee_ids": {"$in": person_ids}}]
        if as_nominator:
            matches.append({"by": {"$in": person_ids}})
        matches.append({"name_key": {"$in": keys}, "volunteer_id": None})
        return self._database[NOMINATIONS].distinct("_id", {"$or": matches})

    def list_without_account(self, nomination_ids: Collection[str]) -> list[Document]:
        """Return the results of those of these winners who are no volunteer, with the giver."""
        if not nomination_ids:
            return []
        query = {"_id": {"$in": [*nomination_ids]}, "volunteer_id": None}
        fields = ["award_id", "name", "has_consent", "honour", "level", "awarded_on"]
        winners = list(self._database[NOMINATIONS].find(query, fields))
        rounds = {"_id": {"$in": [*{winner["award_id"] for winner in winners}]}}
        rows = self._database[ROUNDS].find(rounds, ["awarded_by"])
        givers = {row["_id"]: row["awarded_by"] for row in rows}
        return [{**winner, "awarded_by": givers[winner["award_id"]]} for winner in winners]

    def has_upheld_objection(self, nomination_ids: Sequence[str], session: ClientSession) -> bool:
        """Check only the status of the objections, which a nomination's history shows too."""
        query = {"nomination_id": {"$in": nomination_ids}, "status": "upheld"}
        return self._database[OBJECTIONS].find_one(query, ["_id"], session=session) is not None

    def namesakes(self, name: str, path: str, birth_date: str | None) -> list[str]:
        """Return the volunteers within an organisation whom a name alone may refer to."""
        query = in_subtrees("organisation_path", [path])
        query["name"] = {"$in": [name, comparable(name)]}
        if birth_date:
            query["birth_date"] = same_birth_condition(birth_date)
        return self._database["people"].distinct("_id", query)

    def with_merged_records(self, person_ids: Sequence[str]) -> list[str]:
        """Return the ids of all records of these people."""
        people = self._database["people"]
        ids = {*person_ids}
        for field in ("merge_chain", "merged_ids"):
            ids |= {*filter(None, people.distinct(field, {"_id": {"$in": [*ids]}}))}
        return sorted(ids)

    def pending_nominations_of(self, person_ids: Iterable[str]) -> list[str]:
        """Return the undecided nominations that rest on these people's service records."""
        nominations = self._database[NOMINATIONS]
        # For most of the year there are none.
        if not nominations.find_one(_IS_PENDING, {"_id": 1}, hint="pending"):
            return []
        ids = {"$in": self.with_merged_records([*person_ids])}
        return nominations.distinct("_id", {**_IS_PENDING, "nominee_ids": ids, "service_ids": ids})

    def recorded_honours(self, person_ids: Sequence[str]) -> dict[str, HeldHonour]:
        """Return these volunteers' unrevoked honours by id."""
        query = {"who": {"$in": person_ids}, "what": "honour"}
        rows = self._database["lines"].find(query, hint="who")
        levels = {row["_id"]: row["level"] for row in rows}
        return {
            honour["_id"]: HeldHonour(honour["title"], levels[honour["_id"]], honour["unit"])
            for honour in self._database["honours"].find({"_id": {"$in": [*levels]}})
        }


def erase_nominee(database: Db, record_ids: Sequence[str]) -> None:
    """Withdraw a person's pending nominations and erase the text and files of all. Counts stay."""

    def erase(session: ClientSession) -> None:
        nominations = database[NOMINATIONS]
        for nomination in nominations.find({"volunteer_id": {"$in": record_ids}}, session=session):
            values = _erase_details(database, nomination, session)
            nominations.update_one({"_id": nomination["_id"]}, {"$set": values}, session=session)

    transaction(database, erase)


def _erase_details(database: Db, nomination: Document, session: ClientSession) -> Document:
    """Erase a nomination's files and the text of its history. Return the values to save in it."""
    entries = in_subtrees("_id", [f"{NOMINATIONS}/{nomination['_id']}/"])
    database[HISTORY].update_many(
        entries, {"$set": {"values": {}, "previous": {}}}, session=session
    )
    files = Attachments(database, FILES, None)
    for attachment_id in nomination.get("_files", ()):
        files.delete(ObjectId(attachment_id), session)
    values = {**_ERASED, "_files": {}}
    status = nomination["status"]
    if status in PENDING:
        values |= {"status": "withdrawn", "notice_from": None}
    elif status in OFFICE_NOTES and (decision := nomination.get(status)):
        values[status] = {**decision, "reason": ""}  # the archive files it by the decision's date
    return values
