"""Our copies of what volunteers and activities tell.

people         _id = volunteer_id, number, name, sex, birth_date, phone, language, organisation_id,
               organisation_path, team_ids, status, revision, identified (False while she is known
               by name only; absent in older copies)
organisations  _id = organisation_id, name, level, code, parent_id, path, status, revision
teams          _id = team_id, name, organisation_id, organisation_path, leader_ids, status, revision
activities     _id = activity_id, title, kind, organisation_id, organisation_path,
               person_in_charge_id, address, status, shifts: [{shift_id, start, end}], start, end
               (of all shifts), place: None | {latitude, longitude, radius}, course: what it
               asks of its learners (None or absent: it is none), revision, void_reason (None or
               absent unless voided), locks (see ``lock_void_reason``)
trainings      those of courses stand among the others, by pass_id; see store/rewards/records.py
"""

from collections.abc import Iterable
from datetime import datetime

from pymongo import ASCENDING, DESCENDING, IndexModel
from pymongo.client_session import ClientSession

from services.hours.domain.refusals import NoSuchOrganisation, NotActive
from services.hours.store.rewards.records import TRAININGS
from shared import copies
from shared.copies import Copy, within
from shared.storage.mongo import Db, Document

_PERSON = (
    "number", "name", "sex", "birth_date", "phone", "language", "organisation_id",
    "organisation_path", "team_ids", "status", "identified",
)  # fmt: skip
_ACTIVITY = (
    "title", "kind", "organisation_id", "organisation_path", "person_in_charge_id", "address",
    "status", "shifts", "start", "end", "place", "course", "void_reason",
)  # fmt: skip
_TRAINING = (
    "volunteer_id", "title", "minutes", "date", "unit", "content", "organisation_id",
    "organisation_path", "by", "at", "lapsed",
)  # fmt: skip
# A revocation by a person outlasts whatever the course reports afterwards. Records of earlier
# releases lack ``lapsed`` until the course reports something new.
_STAYS = {"$or": [{"$gt": ["$revoked.by", ""]}, {"$eq": [{"$type": "$lapsed"}, "missing"]}]}
_REVOKED = {"$cond": [_STAYS, "$revoked", "$lapsed"]}
_TRAINING_STATE = {"revoked": _REVOKED, "status": {"$cond": [_REVOKED, "revoked", "stands"]}}
INDEXES = {
    **copies.INDEXES,
    "people": [
        IndexModel([("number", ASCENDING)], name="number"),
        IndexModel([("name", ASCENDING)], name="name"),
        IndexModel([("status", ASCENDING)], name="status"),
    ],
    "activities": [
        IndexModel([("end", ASCENDING)], name="end"),
        IndexModel([("shifts.shift_id", ASCENDING)], name="shifts"),
    ],
}


class Copies(copies.Copies):
    """Those of all services, and activities."""

    missing = NoSuchOrganisation

    def __init__(self, database: Db) -> None:
        super().__init__(database, people=_PERSON)
        self.kept["activities"] = Copy(database, "activities", "activity_id", _ACTIVITY)
        self.kept["trainings"] = Copy(
            database, TRAININGS, "pass_id", _TRAINING, derived=_TRAINING_STATE
        )
        self._people = self.kept["people"].rows
        self._organisations = self.kept["organisations"].rows
        self._activities = self.kept["activities"].rows

    def must_be_active(self, volunteer_id: str, session: ClientSession) -> None:
        """Before her hours leave an account. Raises NotActive."""
        person = self._people.find_one({"_id": volunteer_id}, {"status": 1}, session=session)
        if person and person["status"] != "active":
            raise NotActive

    def organisations_named(self, beginning: str, most: int) -> list[Document]:
        """Active organisations whose names begin so, by name."""
        query = {"name": {"$gte": beginning, "$lt": beginning + "\U0010ffff"}, "status": "active"}
        return list(self._organisations.find(query, limit=most).sort("name", ASCENDING))

    def activity(self, activity_id: str) -> Document | None:
        return self._activities.find_one({"_id": activity_id})

    def lock_void_reason(self, activity_id: str, session: ClientSession) -> str | None:
        """Return why an activity is voided, or None. The write keeps that true until commit."""
        row = self._activities.find_one_and_update(
            {"_id": activity_id}, {"$inc": {"locks": 1}}, session=session
        )
        return row.get("void_reason") if row else None

    def activity_of(self, shift_id: str) -> Document | None:
        return self._activities.find_one({"shifts.shift_id": shift_id})

    def ended(
        self, paths: Iterable[str], first: datetime, last: datetime, most: int
    ) -> list[Document]:
        """Activities under ``paths`` that ended in between, the latest first."""
        if not (inside := within("organisation_path", paths)):
            return []
        query = {"end": {"$gte": first, "$lte": last}, "void_reason": None, "$or": inside}
        return list(self._activities.find(query, limit=most).sort("end", DESCENDING))
