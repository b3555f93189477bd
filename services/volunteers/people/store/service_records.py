"""Other services' credited hours and course results, copied here for the volunteer search.

credits         see Credit in people/domain/attributes.py
course_passes   {_id, volunteer_id, revision, qualification, until, void}, plus ``decision``
                {number, revoked} if a coordinator has revoked or restored the pass

Each write also recomputes the volunteer's summary fields: ``service`` (total hours),
``service_days`` (hours by date) and ``earned`` (qualifications from courses). The volunteer's
revision is unchanged, so that a check-out does not invalidate an open form.
"""

from collections import defaultdict
from collections.abc import Collection, Sequence

from pymongo import IndexModel, InsertOne, ReplaceOne, UpdateOne
from pymongo.client_session import ClientSession

from services.volunteers.people.domain.attributes import Credit, encode_days, sum_credits
from services.volunteers.people.store import people
from shared.json_types import JsonDict
from shared.storage.mongo import Db, Document

CREDITS = "credits"
PASSES = "course_passes"
_SUMMED = ("volunteer_id", "day", "minutes")
INDEXES = {
    # Covers the recount after each credit. It keeps the name of the index that it replaces.
    CREDITS: [IndexModel(list(_SUMMED), name="volunteer_id_1")],
    PASSES: [IndexModel("volunteer_id")],
}
_BATCH_SIZE = 100_000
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
        previous_owners = {}
        for stored in self._credits.find({"_id": {"$in": list(latest)}}, session=session):
            if stored["journal_id"] >= latest[stored["_id"]]["journal_id"]:
                del latest[stored["_id"]]
            else:
                previous_owners[stored["_id"]] = stored["volunteer_id"]
        writes = [
            ReplaceOne({"_id": key}, dict(state))
            if key in previous_owners
            else InsertOne(dict(state))
            for key, state in latest.items()
        ]
        owners = {*previous_owners.values(), *(state["volunteer_id"] for state in latest.values())}
        if writes:
            self._credits.bulk_write(writes, ordered=False, session=session)
            self._refresh_totals(owners, session)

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

    def _refresh_totals(self, volunteer_ids: Collection[str], session: ClientSession) -> None:
        entries: defaultdict[str, list[tuple[str | None, int]]] = defaultdict(list)
        query = {"volunteer_id": {"$in": list(volunteer_ids)}}
        fields = {"_id": False, **dict.fromkeys(_SUMMED, True)}
        for row in self._credits.find(query, fields, batch_size=_BATCH_SIZE, session=session):
            entries[row["volunteer_id"]].append((row["day"], row["minutes"]))
        writes = [
            _summary_write(
                key, service=sum_credits(entries[key]), service_days=encode_days(entries[key])
            )
            for key in volunteer_ids
        ]
        self._people.bulk_write(writes, session=session)


def _summary_write(volunteer_id: str, **fields: object) -> UpdateOne:
    """Set or remove summary fields. It always writes, so concurrent recomputations conflict."""
    update: Document = {"$inc": {"summary_writes": 1}}
    for field, value in fields.items():
        update.setdefault("$set" if value else "$unset", {})[field] = value
    return UpdateOne({"_id": volunteer_id}, update)
