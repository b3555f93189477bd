"""Local replicas of data owned by the volunteers and activities services.

people         _id = volunteer_id, number, name, sex, birth_date, phone, language, organisation_id,
               organisation_path, team_ids, status, closed, died_on, revision, identified (False if
               known only by name; absent in older documents), listed (on the office's list)
organisations  _id = organisation_id, name, level, code, parent_id, path, status, revision,
               merge_locks (see ``lock_organisations``)
teams          _id = team_id, name, organisation_id, organisation_path, leader_ids, status, revision
activities     _id = activity_id, title, kind, organisation_id, organisation_path,
               person_in_charge_id, address, status, shifts: [{shift_id, start, end}], start, end
               (of all shifts), place: None | {latitude, longitude, radius}, course (its
               requirements; None or absent unless a course), revision, void_reason (None or
               absent unless voided), locks (see ``lock_void_reason``)
trainings      _id = pass_id; stored with manual training records (recognition/store.py)
"""

from collections.abc import Collection, Iterable, Sequence
from datetime import datetime

from pymongo import ASCENDING, DESCENDING, IndexModel
from pymongo.client_session import ClientSession

from services.hours.core.replicas.domain import NoSuchOrganisation, NotActive
from shared.replicas import volunteers
from shared.replicas.replica import Replica
from shared.security.auth import ConfirmationNeeded, Identity
from shared.sole_decisions.staff import STAFF_FIELDS
from shared.storage.mongo import Db, Document
from shared.storage.names import contains_condition
from shared.storage.subtrees import in_subtrees

_CHECKED = "is_merge_checked"  # a merge without it is followed once more
_PERSON = (
    "number",
    "number_from",
    "name",
    "sex",
    "birth_date",
    "background",
    "phone",
    "language",
    "organisation_id",
    "organisation_path",
    "team_ids",
    "team_periods",
    "status",
    "identified",
    "listed",
    "adult",
    "stated_age",
    "ended_roles",
    "handed_over",
    "closed",
    "died_on",
    "former_account_ids",
    *STAFF_FIELDS,
)
_ACTIVITY = (
    "title",
    "kind",
    "organisation_id",
    "organisation_path",
    "person_in_charge_id",
    "address",
    "status",
    "shifts",
    "start",
    "end",
    "place",
    "course",
    "void_reason",
    "duty_id",
)
_TRAINING = (
    "volunteer_id",
    "title",
    "minutes",
    "date",
    "unit",
    "content",
    "organisation_id",
    "organisation_path",
    "by",
    "at",
    "lapsed",
)
# A manual revocation overrides later course events. A record may lack ``lapsed`` until the course
# sends a new event.
_KEEP_REVOCATION = {
    "$or": [{"$gt": ["$revoked.by", ""]}, {"$eq": [{"$type": "$lapsed"}, "missing"]}]
}
_REVOKED = {"$cond": [_KEEP_REVOCATION, "$revoked", "$lapsed"]}
_TRAINING_STATE = {"revoked": _REVOKED, "status": {"$cond": [_REVOKED, "revoked", "stands"]}}
TRAININGS = "trainings"
INDEXES = {
    **volunteers.INDEXES,
    "people": [
        IndexModel([("number", ASCENDING)], name="number"),
        IndexModel(["name", "organisation_path"], name="name"),
        IndexModel("organisation_path", name="subtree"),
        IndexModel([("status", ASCENDING)], name="status"),
        IndexModel("organisation_id", name="members"),
        IndexModel("roles.organisation_id", name="role_holders"),
        IndexModel("ended_roles.id", name="former_staff", sparse=True),
    ],
    "activities": [
        IndexModel(["end", "organisation_path"], name="end"),
        IndexModel(["status", "end", "organisation_path", "_id"], name="to_close"),
        IndexModel([("shifts.shift_id", ASCENDING)], name="shifts"),
        IndexModel("organisation_path", name="moves"),
    ],
}


class Replicas(volunteers.Replicas):
    """The standard replicas, plus activities and course training records."""

    missing = NoSuchOrganisation

    def __init__(self, database: Db) -> None:
        super().__init__(database, people=_PERSON)
        self.kept["activities"] = Replica(database, "activities", "activity_id", _ACTIVITY)
        self.kept["trainings"] = Replica(
            database, TRAININGS, "pass_id", _TRAINING, derived=_TRAINING_STATE
        )
        self._people = self.kept["people"].rows
        self._organisations = self.kept["organisations"].rows
        self._activities = self.kept["activities"].rows

    def must_be_active(self, volunteer_ids: Sequence[str], session: ClientSession) -> None:
        """Raise NotActive if one of the volunteers is suspended or has left."""
        people = self._people.find({"_id": {"$in": volunteer_ids}}, {"status": 1}, session=session)
        if any(person["status"] != "active" for person in people):
            raise NotActive

    def require_spender(self, by: Identity, session: ClientSession) -> None:
        """Check that the caller may spend time credits.

        Raises NotActive, or ConfirmationNeeded if she got the account on one coordinator's word. If
        she claimed an existing profile that way, her token shows it (``proof``) before the replica
        does. If it was a merge, ``handed_over`` arrives in the event that also moves the time
        credits.
        """
        fields = ["status", "handed_over"]
        person = self._people.find_one({"_id": by.volunteer_id}, fields, session=session) or {}
        if person.get("status", "active") != "active":
            raise NotActive
        if by.proof == "staff" or person.get("handed_over"):
            raise ConfirmationNeeded

    def staff_over(
        self, organisation_ids: Collection[str], other_ids: Collection[str]
    ) -> dict[str, Document]:
        """Return everyone who holds or once held a role in these organisations, and the others."""
        conditions = [
            {"roles.organisation_id": {"$in": [*organisation_ids]}},
            {"ended_roles.id": {"$in": [*organisation_ids]}},
            {"_id": {"$in": [*other_ids]}},
        ]
        return {row["_id"]: row for row in self._people.find({"$or": conditions})}

    def profile_ids(self, volunteer_id: str) -> list[str]:
        """Return the volunteer's id and those of the duplicates that are merged into it now."""
        return [volunteer_id, *(self.person(volunteer_id) or {}).get("merged_ids", ())]

    def lock_people(self, volunteer_ids: Iterable[str], session: ClientSession) -> None:
        """Keep a merge of these profiles from being stored until the transaction commits."""
        query = {"_id": {"$in": [*volunteer_ids]}}
        self.kept["people"].rows.update_many(query, {"$inc": {"merge_locks": 1}}, session=session)

    def lock_organisations(self, organisation_ids: Iterable[str], session: ClientSession) -> None:
        """Make another merger of these organisations wait until the transaction commits."""
        query = {"_id": {"$in": [*organisation_ids]}}
        self._organisations.update_many(query, {"$inc": {"merge_locks": 1}}, session=session)

    def list_unchecked_merges(self, limit: int) -> list[str]:
        """Return the ids of duplicates whose hours are still to be checked for her own word."""
        query = {"status": "left", "merged_into": {"$type": "string"}, _CHECKED: {"$ne": True}}
        return [row["_id"] for row in self.kept["people"].rows.find(query, ["_id"], limit=limit)]

    def merged_people(self, volunteer_ids: Collection[str]) -> dict[str, Document]:
        """Return the merges of those of these profiles that were ever merged into another."""
        if not volunteer_ids:
            return {}
        fields = ["merge_chain", "merge_targets"]
        was_merged = [{f"{field}.0": {"$exists": True}} for field in fields]
        query = {"_id": {"$in": [*volunteer_ids]}, "$or": was_merged}
        return {row["_id"]: row for row in self.kept["people"].rows.find(query, fields)}

    def set_merges_checked(
        self,
        volunteer_ids: Iterable[str],
        *,
        is_checked: bool,
        session: ClientSession | None = None,
    ) -> None:
        query = {"_id": {"$in": [*volunteer_ids]}}
        change = {"$set": {_CHECKED: is_checked}}
        self.kept["people"].rows.update_many(query, change, session=session)

    def organisations_named(self, text: str, limit: int) -> list[Document]:
        """Return active organisations whose names contain ``text``, sorted by name."""
        query = {"name": contains_condition(text), "status": "active"}
        return list(self._organisations.find(query, limit=limit).sort("name", ASCENDING))

    def activity(self, activity_id: str) -> Document | None:
        return self._activities.find_one({"_id": activity_id})

    def lock_void_reason(self, activity_id: str, session: ClientSession) -> str | None:
        """Return why an activity is voided, or None.

        Incrementing ``locks`` keeps a concurrent voiding from changing the answer before the
        commit.
        """
        row = self._activities.find_one_and_update(
            {"_id": activity_id}, {"$inc": {"locks": 1}}, session=session
        )
        return row.get("void_reason") if row else None

    def activity_for_shift(self, shift_id: str) -> Document | None:
        return self._activities.find_one({"shifts.shift_id": shift_id})

    def ended_activities(
        self, paths: Iterable[str], first: datetime, last: datetime
    ) -> list[Document]:
        """Return the title and end of the activities under ``paths`` that ended, newest first."""
        in_scope = in_subtrees("organisation_path", paths)
        query = {"end": {"$gte": first, "$lte": last}, "void_reason": None, **in_scope}
        return list(self._activities.find(query, ["title", "end"]).sort("end", DESCENDING))
