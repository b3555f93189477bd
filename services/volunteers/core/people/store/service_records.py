"""Other services' credited hours and course results, copied here for the volunteer search.

credits         see Credit in people/domain/attributes.py
course_passes   {_id, volunteer_id, revision, qualification, until, void}, plus ``decision``
                {number, revoked} if a coordinator has revoked or restored the pass

Each write also updates the volunteer's summary fields: ``service`` (total hours), ``service_days``
(hours by date) and ``earned`` (qualifications from courses). The volunteer's revision is unchanged,
so that a check-out does not invalidate an open form.
"""

from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence

from pymongo import IndexModel, InsertOne, ReplaceOne, UpdateOne
from pymongo.client_session import ClientSession

from services.volunteers.core.people.domain.attributes import Credit, add_credits
from services.volunteers.core.people.store import people
from shared.json_types import JsonDict
from shared.storage.mongo import Db, Document

CREDITS = "credits"
PASSES = "course_passes"
INDEXES = {
    CREDITS: [
        # It keeps the name of the index that it replaces.
        IndexModel(["volunteer_id", "day", "minutes"], name="volunteer_id_1"),
        IndexModel("overlap.import_id", name="overlap", sparse=True),
    ],
    PASSES: [IndexModel("volunteer_id")],
}
_PASS_FIELDS = ("volunteer_id", "revision", "qualification", "until", "void")


class ServiceRecords:
    """Repository of the copied hours and course results."""

    def __init__(self, database: Db) -> None:
        self._credits = database[CREDITS]
        self._passes = database[PASSES]
        self._people = database[people.COLLECTION]

    def save_credits(self, states: Sequence[Credit], session: ClientSession) -> None:
        """Store the latest state of each credit and update its owner's totals."""
        ordered = sorted(states, key=lambda state: state["journal_id"])
        latest = {state["_id"]: state for state in ordered}
        changes: defaultdict[str, list[tuple[str | None, int]]] = defaultdict(list)
        replaced_ids = set()
        for stored in self._credits.find({"_id": {"$in": list(latest)}}, session=session):
            if stored["journal_id"] >= latest[stored["_id"]]["journal_id"]:
                del latest[stored["_id"]]
            else:
                replaced_ids.add(stored["_id"])
                changes[stored["volunteer_id"]].append((stored["day"], -stored["minutes"]))
        for state in latest.values():
            changes[state["volunteer_id"]].append((state["day"], state["minutes"]))
        writes = [
            ReplaceOne({"_id": key}, dict(state)) if key in replaced_ids else InsertOne(dict(state))
            for key, state in latest.items()
        ]
        if writes:
            self._credits.bulk_write(writes, ordered=False, session=session)
            self._add_to_totals(changes, session)

    def minutes_after(self, volunteer_id: str, day: str) -> int:
        """Sum the volunteer's minutes that are dated after a day."""
        rows = self._credits.find({"volunteer_id": volunteer_id, "day": {"$gt": day}}, ["minutes"])
        return sum(row["minutes"] for row in rows)

    def save_pass(self, state: JsonDict, session: ClientSession) -> None:
        """Store a CoursePassed payload unless a later revision is stored."""
        key = {"_id": state["pass_id"]}
        stored = self._passes.find_one(key, session=session) or {}
        if state["revision"] > stored.get("revision", -1):
            values = {name: state[name] for name in _PASS_FIELDS}
            self._passes.update_one(key, {"$set": values}, upsert=True, session=session)
            self.refresh([state["volunteer_id"]], session)

    def save_decision(self, state: JsonDict, session: ClientSession, *, revoked: bool) -> None:
        """Store the latest revocation or restoration of a pass, which may arrive before it."""
        update = {
            # MongoDB compares documents field by field, so the highest ``number`` wins.
            "$max": {"decision": {"number": state["decision"], "revoked": revoked}},
            "$setOnInsert": {"volunteer_id": state["volunteer_id"]},
        }
        self._passes.update_one({"_id": state["training_id"]}, update, upsert=True, session=session)
        self.refresh([state["volunteer_id"]], session)

    def refresh(self, volunteer_ids: Collection[str], session: ClientSession) -> None:
        """Recompute the earned qualifications of these people."""
        for volunteer_id in volunteer_ids:
            query = {
                "volunteer_id": volunteer_id,
                "qualification": {"$ne": None},
                "void": False,
                "decision.revoked": {"$ne": True},
            }
            passes = self._passes.find(query, session=session)
            # The last pass of each name wins below. "9" sorts one without expiry after all dates.
            by_expiry = sorted(passes, key=lambda row: row["until"] or "9")
            longest = {row["qualification"]: row["until"] for row in by_expiry}
            earned = [{"name": name, "until": longest[name]} for name in sorted(longest)]
            self._people.bulk_write([_summary_write(volunteer_id, earned=earned)], session=session)

    def _add_to_totals(
        self, changes: Mapping[str, Sequence[tuple[str | None, int]]], session: ClientSession
    ) -> None:
        """Add (day, minutes) pairs to their volunteers' totals, without reading other credits."""
        query = {"_id": {"$in": list(changes)}}
        writes = []
        for row in self._people.find(query, ["service", "service_days"], session=session):
            key = row["_id"]
            summary = add_credits(row.get("service"), row.get("service_days", ""), changes[key])
            writes.append(_summary_write(key, **summary))
        if writes:
            self._people.bulk_write(writes, session=session)


def _summary_write(volunteer_id: str, **fields: object) -> UpdateOne:
    """Set or remove summary fields. It always writes, so concurrent recomputations conflict."""
    update: Document = {"$inc": {"summary_writes": 1}}
    for field, value in fields.items():
        update.setdefault("$set" if value else "$unset", {})[field] = value
    return UpdateOne({"_id": volunteer_id}, update)
