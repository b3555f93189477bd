"""The ``sign_ups`` collection: one ``SignUp`` per person and shift, with its outbox.

It holds everything that a check-in needs and a roster shows, so both touch one document. The cost
of reading a volunteer's own sign-ups does not depend on the activity's size.

The fields are described on ``SignUp`` in sign_ups/domain/records.py.
"""

from collections.abc import Collection, Iterable, Sequence
from datetime import datetime, timedelta
from operator import itemgetter
from typing import cast

from pymongo import ASCENDING, DESCENDING, IndexModel
from pymongo.client_session import ClientSession

from services.activities.core.programme.domain.role_credits import TRAINING
from services.activities.core.sign_ups.domain.records import BACK_ENTRY, Decision, SignUp
from services.activities.core.sign_ups.domain.terminations import SUSPENSION
from services.activities.core.sign_ups.store.writer import COLLECTION as COLLECTION
from services.activities.core.sign_ups.store.writer import SignUpWriter
from shared.context import command_key
from shared.ids import id_from
from shared.storage import paging
from shared.storage.mongo import Db, Document
from shared.storage.outbox import outbox_index
from shared.storage.repeats import FIELD as COMMANDS
from shared.storage.subtrees import in_subtrees

LIVE = ("applied", "accepted", "waitlisted")
# ``unmet`` lists the requirements that the volunteer no longer meets. On an array, ``$type`` tests
# the elements, so an empty list does not match.
FLAGGED: Document = {"unmet": {"$type": "string"}}
# "Greater than the empty string" matches any id, but neither None nor a missing field.
_IN_FAMILY: Document = {"guardian_id": {"$gt": ""}}
HAS_OFFER: Document = {"stand_in_offer": {"$exists": True}}
_HAS_CONTACT: Document = {"emergency_contact.phone": {"$exists": True}}


# After a merge of duplicate profiles, ``originals`` holds each profile's own sign-up for an undo.
_HAS_ORIGINAL_CONTACT: Document = {"originals.emergency_contact.phone": {"$exists": True}}

RECORDED_ON_SITE: Document = {
    "$or": [
        {"open": {"$ne": None}},
        {"intervals": {"$elemMatch": {"void": False, "checked_in_by": {"$ne": BACK_ENTRY}}}},
    ]
}
"""Matches the sign-ups that show that attendance was taken at their shift."""
LONGEST_SHIFT = timedelta(days=3)
_DAY = timedelta(days=1)
_NO_EVENTS = {"outbox": 0, "commands": 0}

BY_VOLUNTEER = [("volunteer_id", ASCENDING), ("start", ASCENDING)]

INDEXES = [
    IndexModel(BY_VOLUNTEER),
    IndexModel(
        [("shift_id", ASCENDING), ("role_id", ASCENDING), ("queue", ASCENDING)],
        name="waitlist",
        partialFilterExpression={"status": "waitlisted"},
    ),
    IndexModel(
        ["start", "organisation_path"],
        name="applications",
        partialFilterExpression={"status": "applied"},
    ),
    IndexModel(
        [("start", ASCENDING), ("status", ASCENDING)],
        name="coming_offers",
        partialFilterExpression=HAS_OFFER,
    ),
    IndexModel(["end", "organisation_path"], name="flagged", partialFilterExpression=FLAGGED),
    IndexModel(
        [("guardian_id", ASCENDING), ("shift_id", ASCENDING)],
        name="families",
        partialFilterExpression=_IN_FAMILY,
    ),
    IndexModel([("end", DESCENDING)], name="contacts", partialFilterExpression=_HAS_CONTACT),
    IndexModel("organisation_path", name="moves"),
    IndexModel(
        [("activity_id", ASCENDING), ("start", DESCENDING)],
        name="offers",
        partialFilterExpression=HAS_OFFER,
    ),
    IndexModel(
        [("end", DESCENDING), ("_id", ASCENDING)],
        name="original_contacts",
        partialFilterExpression=_HAS_ORIGINAL_CONTACT,
    ),
    outbox_index(),
]


class SignUps(SignUpWriter):
    """Repository of sign-ups."""

    def get(self, sign_up_id: str, session: ClientSession | None = None) -> SignUp | None:
        return cast(
            SignUp | None, self.rows.find_one({"_id": sign_up_id}, {"outbox": 0}, session=session)
        )

    def get_many(
        self, sign_up_ids: Iterable[str], session: ClientSession | None = None
    ) -> dict[str, SignUp]:
        """Return the existing sign-ups with these ids, keyed by id."""
        rows = self.rows.find({"_id": {"$in": list(sign_up_ids)}}, {"outbox": 0}, session=session)
        return {row["_id"]: cast(SignUp, row) for row in rows}

    def volunteer_ids_for_shift(self, shift_id: str) -> list[str]:
        return self.rows.distinct("volunteer_id", {"shift_id": shift_id})

    def find_accepted_within(self, volunteer_ids: Sequence[str], paths: Sequence[str]) -> set[str]:
        """Return those of the people who have had a place in these subtrees."""
        query = {"volunteer_id": {"$in": volunteer_ids}, "status": "accepted"}
        return set(
            self.rows.distinct("volunteer_id", query | in_subtrees("organisation_path", paths))
        )

    def list_volunteer_ids(
        self, activity_id: str, statuses: Sequence[str], among: Collection[str] | None
    ) -> list[str]:
        """Return the people, optionally ``among`` some, with such a sign-up for the activity."""
        query: Document = {"activity_id": activity_id, "status": {"$in": [*statuses]}}
        if among is not None:
            query["volunteer_id"] = {"$in": [*among]}
        return self.rows.distinct("volunteer_id", query)

    def list_givers_and_applicants(
        self, shift_ids: Collection[str], session: ClientSession | None = None
    ) -> list[SignUp]:
        """Return these shifts' accepted sign-ups with an offer, and applications to stand in."""
        applied = {"status": "applied", "stands_in_for": {"$exists": True}}
        query = {
            "shift_id": {"$in": [*shift_ids]},
            "$or": [{"status": "accepted", **HAS_OFFER}, applied],
        }
        return cast(list[SignUp], list(self.rows.find(query, {"outbox": 0}, session=session)))

    def list_with_offers(
        self, activity_id: str, now: datetime, session: ClientSession | None = None
    ) -> list[SignUp]:
        """Return the activity's upcoming sign-ups that have been offered, oldest offer first."""
        query = {"activity_id": activity_id, "start": {"$gt": now}, **HAS_OFFER}
        rows = cast(Iterable[SignUp], self.rows.find(query, {"outbox": 0}, session=session))
        return sorted(rows, key=lambda row: row["stand_in_offer"]["offered_at"])

    def get_for_shift(self, shift_id: str, volunteer_id: str) -> SignUp | None:
        """Return a volunteer's sign-up for a shift."""
        return self.get(id_from(shift_id, volunteer_id))

    def list_by_ids(self, sign_up_ids: Iterable[str], session: ClientSession) -> list[SignUp]:
        """Return the sign-ups with these ids, by start time."""
        return sorted(self.get_many(sign_up_ids, session).values(), key=itemgetter("start"))

    def record_decision(
        self, rows: Iterable[SignUp], decision: Decision, session: ClientSession
    ) -> None:
        """Store an organiser's decision on the sign-ups whose stored status matches it.

        Call it after saving the new statuses.
        """
        query = {"_id": {"$in": [row["_id"] for row in rows]}, "status": decision["status"]}
        self.annotate(query, {"$set": {"decision": decision}}, session=session)

    def list_family(self, row: SignUp, session: ClientSession | None = None) -> list[SignUp]:
        """Return the sign-up, followed by those of its family that have the same status."""
        if not row.get("guardian_id"):
            return [row]
        query = {key: row.get(key) for key in ("guardian_id", "shift_id", "status")}
        members = self.rows.find(query, {"outbox": 0}, session=session, hint="families")
        return [row, *(cast(SignUp, other) for other in members if other["_id"] != row["_id"])]

    def delete_emergency_contacts(self, ended_before: datetime) -> None:
        """Delete the contacts of shifts that are over, also those that are kept for an undo."""
        ended = {"end": {"$lte": ended_before}}
        shown = {"emergency_contact": ""}
        self.annotate(
            {**_HAS_ORIGINAL_CONTACT, **ended},
            {"$unset": {**shown, "originals.$[].emergency_contact": ""}},
            hint="original_contacts",
        )
        self.annotate({**_HAS_CONTACT, **ended}, {"$unset": shown}, hint="contacts")

    def get_by_current_command(self, volunteer_id: str) -> SignUp | None:
        """Return the sign-up the current command already wrote, if it has an idempotency key."""
        if not (command := command_key.get()):
            return None
        return cast(
            SignUp | None,
            self.rows.find_one({"volunteer_id": volunteer_id, COMMANDS: command}, {"outbox": 0}),
        )

    def list_waitlisted(
        self, shift_id: str, role_id: str, session: ClientSession | None = None
    ) -> Iterable[SignUp]:
        """Return a role's waitlist in order."""
        return cast(
            Iterable[SignUp],
            self.rows.find(
                {"shift_id": shift_id, "role_id": role_id, "status": "waitlisted"},
                {"outbox": 0},
                session=session,
            ).sort("queue", ASCENDING),
        )

    def list_for_person(
        self, volunteer_id: str, now: datetime, cursor: str | None, limit: int, *, past: bool
    ) -> paging.Page[SignUp]:
        """Return a page of a volunteer's upcoming sign-ups, or of ``past`` ones, latest first."""
        fields = {"start": paging.unchecked, "_id": paging.unchecked}
        order = paging.Keyset(DESCENDING if past else ASCENDING, fields)
        query = {"volunteer_id": volunteer_id, "end": {"$lte": now} if past else {"$gt": now}}
        page = order.find(self.rows, query, cursor, limit, {"outbox": 0})
        return cast(paging.Page[SignUp], page)

    def waitlist_position(self, row: SignUp) -> int:
        """Return the waitlist position from 1."""
        ahead = {
            "shift_id": row["shift_id"],
            "role_id": row["role_id"],
            "status": "waitlisted",
            "queue": {"$lt": row["queue"]},
        }
        return self.rows.count_documents(ahead) + 1

    def list_for_course(
        self,
        activity_id: str,
        volunteer_ids: Collection[str] = (),
        session: ClientSession | None = None,
    ) -> list[SignUp]:
        """Return a course's lesson sign-ups, optionally only for some learners."""
        learner_filter = {"volunteer_id": {"$in": [*volunteer_ids]}} if volunteer_ids else {}
        query = {"activity_id": activity_id, "gives": TRAINING, **learner_filter}
        rows = self.rows.find(query, {"outbox": 0}, session=session)
        return cast(list[SignUp], list(rows.sort([("name_key", 1), ("start", 1)])))

    def list_around(
        self, volunteer_ids: Sequence[str], since: datetime, until: datetime
    ) -> list[SignUp]:
        """Return these people's sign-ups within a day of the period, the earliest first."""
        query = {
            "volunteer_id": {"$in": list(volunteer_ids)},
            "start": {"$gt": since - 2 * LONGEST_SHIFT, "$lt": until + LONGEST_SHIFT},
            "opens_at": {"$lt": until + _DAY},
            "closes_at": {"$gt": since - _DAY},
        }
        rows = self.rows.find(query, {"outbox": 0}, hint="volunteer_id_1_start_1")
        return cast(list[SignUp], sorted(rows, key=lambda row: row["start"]))

    def list_unfinished(self, volunteer_id: str, now: datetime) -> list[SignUp]:
        """Return a volunteer's live sign-ups for unfinished shifts, with only their id fields."""
        query = {"volunteer_id": volunteer_id, "end": {"$gt": now}, "status": {"$in": [*LIVE]}}
        fields = ["volunteer_id", "activity_id", "shift_id"]
        return cast(list[SignUp], list(self.rows.find(query, fields)))

    def find_with_unfinished_shifts(self, volunteer_ids: Iterable[str], now: datetime) -> set[str]:
        """Return those who have a sign-up, in any status, for a shift that is not over."""
        if not (ids := list(volunteer_ids)):
            return set()
        query = {"volunteer_id": {"$in": ids}, "end": {"$gt": now}}
        return set(self.rows.distinct("volunteer_id", query))

    def list_ended_by_status(self, volunteer_ids: Sequence[str], now: datetime) -> list[SignUp]:
        """Return the ids of the future sign-ups that a suspension or a recorded death ended."""
        if not volunteer_ids:
            return []
        query = {
            "volunteer_id": {"$in": list(volunteer_ids)},
            "start": {"$gt": now},
            "$or": [{"ended.by": SUSPENSION}, {"ended.cause": "death"}],
        }
        return cast(list[SignUp], list(self.rows.find(query, ["volunteer_id", "activity_id"])))


class OwnSignUps:
    """Read access to a volunteer's sign-ups through the (volunteer_id, start) index."""

    def __init__(self, database: Db) -> None:
        self._rows = database[COLLECTION]

    def get_next(self, volunteer_id: str, now: datetime) -> SignUp | None:
        """Return the current or next sign-up, including waitlisted and pending ones."""
        return cast(
            SignUp | None,
            self._rows.find_one(
                {
                    "volunteer_id": volunteer_id,
                    # ``end`` is not in the index, so this bound keeps the scan short.
                    "start": {"$gt": now - LONGEST_SHIFT},
                    "end": {"$gt": now},
                    "status": {"$in": list(LIVE)},
                },
                _NO_EVENTS,
                sort=[("start", ASCENDING)],
            ),
        )

    def in_activity(self, volunteer_id: str, activity_id: str) -> dict[str, SignUp]:
        """Return the volunteer's sign-ups for an activity, keyed by shift id."""
        rows = self._rows.find(
            {"volunteer_id": volunteer_id, "activity_id": activity_id}, _NO_EVENTS
        ).hint([("volunteer_id", ASCENDING), ("start", ASCENDING)])
        return cast(dict[str, SignUp], {row["shift_id"]: row for row in rows})

    def list_since(self, volunteer_id: str, begin: datetime) -> list[SignUp]:
        """Return the sign-ups of any status that start after ``begin``, by start time."""
        rows = self._rows.find({"volunteer_id": volunteer_id, "start": {"$gt": begin}}, _NO_EVENTS)
        return cast(list[SignUp], list(rows.sort("start", ASCENDING)))

    def list_latest(self, volunteer_id: str, limit: int) -> list[SignUp]:
        """Return the volunteer's sign-ups, latest start first."""
        rows = self._rows.find({"volunteer_id": volunteer_id}, _NO_EVENTS, limit=limit)
        return cast(list[SignUp], list(rows.sort("start", DESCENDING)))
