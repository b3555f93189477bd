"""The collection sign_ups: one row per person and shift, sign-up and attendance together.

The row is all a check-in needs and all a roster shows, so both touch one document. Shape:

    _id                 str, id_from(shift_id, volunteer_id)
    activity_id, shift_id, role_id       str
    activity_title, kind, address, role  str, as published last (``role`` is the role's name)
    organisation_id, organisation_path   str, the organising unit: the scope of its organisers
    organisation_ids    [str], that unit and all above it: rosters of a subtree are found by it
    activity_revision   int, the activity's revision this row has followed up to
    start, end          datetime, the shift's, UTC
    opens_at, closes_at datetime, between them check-in and check-out are open to the volunteer
    status              applied | accepted | waitlisted | declined | withdrawn | cancelled | no_show
    queue               int | None, the order on the waitlist (smaller is earlier, gaps are usual)
    reason              str | None, why it was declined, given back or cancelled
    ended               {by, name, again, was, queue}: who ended it, whether she may sign up again,
                        and what it was; absent while it lasts, and in older rows
    bound_at            datetime, when she got this place, or was last told of a change; absent in
                        older rows
    remind_at           datetime | None, when she is reminded; None once she was; absent in older
                        rows
    withdrawal_minutes  int, the activity's deadline for giving it back; absent in older rows
    signed_up_at        datetime of the last sign-up
    signed_up_by        str, the volunteer herself or the organiser who entered her
    word                str, how she agreed to be entered; absent where she signed up herself
    identified          bool, False while she is known by name only; absent in older rows
    volunteer_id, number, name, phone    of the person; phone may be None
    pinyin              [str], all readings of the name
    name_key            str, the first reading: what rosters sort by
    team_ids            [str]
    person_organisation_path  str, where the person belongs (the organiser's unit is above)
    person_revision     int, the revision of the person's copy these fields come from
    open                None | {attendance_id, at, by, ...}: checked in and not out yet
    intervals           [{attendance_id, check_in_at, check_out_at, checked_in_by, checked_out_by,
                          revision, void, ...}], closed pairs; the hour bank's back-entries too
    marks               [str], what people should look at: "forgotten", "walk_in", ...
    unmet               [str], requirements that the volunteer no longer meets; absent in older rows
    team_waived         bool, an organiser admitted the volunteer from outside the activity's teams
    revision            int, grows with every sign-up fact of the row
    changed_at          datetime by MongoDB's clock, with every change of ``revision``; a row that
                        has never changed has none
    outbox              events not yet published; never state
    commands            [str], which commands wrote it last; see shared/storage/repeats.py

LIVE rows hold or want a place.
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from pymongo import ASCENDING, DESCENDING, IndexModel, UpdateOne
from pymongo.client_session import ClientSession

from shared.context import command_key
from shared.ids import id_from
from shared.storage.mongo import Db, Document
from shared.storage.outbox import OutboxEntry, outbox_index
from shared.storage.repeats import FIELD as COMMANDS
from shared.storage.repeats import command_id_field, marking

COLLECTION = "sign_ups"
LIVE = ("applied", "accepted", "waitlisted")
MAX_WAITLIST_COUNT = 1000
FLAGGED: Document = {"unmet": {"$type": "string"}}

INDEXES = [
    IndexModel([("volunteer_id", ASCENDING), ("start", ASCENDING)]),
    IndexModel(
        [("shift_id", ASCENDING), ("role_id", ASCENDING), ("queue", ASCENDING)],
        name="waitlist",
        partialFilterExpression={"status": "waitlisted"},
    ),
    IndexModel([("end", ASCENDING)], name="flagged", partialFilterExpression=FLAGGED),
    outbox_index(),
]


@dataclass(frozen=True, slots=True)
class Change:
    """An update to a sign-up, with its events. The revision increases only if there are events.

    ``left`` is the attendance interval to close, if the volunteer is checked in.
    """

    row: Document
    fields: Mapping[str, Any]
    events: Sequence[OutboxEntry] = ()
    left: Mapping[str, Any] | None = None

    def update(self) -> Document:
        pushed: Document = {"outbox": {"$each": list(self.events)}, **marking()}
        fields = dict(self.fields)
        if self.left:
            pushed["intervals"] = dict(self.left)
            fields["open"] = None
        return {
            "$set": fields,
            "$inc": {"revision": 1 if self.events else 0},
            "$currentDate": {"changed_at": True},
            "$push": pushed,
        }


class SignUps:
    """Repository of sign-ups. Each write is atomic on one document."""

    def __init__(self, database: Db) -> None:
        self.rows = database[COLLECTION]

    def get(self, sign_up_id: str, session: ClientSession | None = None) -> Document | None:
        return self.rows.find_one({"_id": sign_up_id}, {"outbox": 0}, session=session)

    def get_for_shift(self, shift_id: str, volunteer_id: str) -> Document | None:
        """Return a volunteer's sign-up for a shift."""
        return self.get(id_from(shift_id, volunteer_id))

    def list_by_ids(self, sign_up_ids: Iterable[str], session: ClientSession) -> list[Document]:
        """Return the sign-ups with these ids, by start time."""
        query = {"_id": {"$in": list(sign_up_ids)}}
        rows = self.rows.find(query, {"outbox": 0}, session=session)
        return list(rows.sort("start", ASCENDING))

    def get_by_current_command(self, volunteer_id: str) -> Document | None:
        """Return the sign-up the current command already wrote, if it has an idempotency key."""
        if not (command := command_key.get()):
            return None
        return self.rows.find_one({"volunteer_id": volunteer_id, COMMANDS: command}, {"outbox": 0})

    def insert(self, row: Document, events: Sequence[OutboxEntry], session: ClientSession) -> None:
        """Insert a sign-up with its events. Raises DuplicateKeyError if it already exists."""
        self.rows.insert_one({**row, "outbox": list(events), **command_id_field()}, session=session)

    def save(self, change: Change, session: ClientSession | None = None) -> bool:
        """Apply a change. Return False if the sign-up or its attendance changed meanwhile."""
        result = self.rows.update_one(
            unchanged_filter(change.row), change.update(), session=session
        )
        return result.modified_count == 1

    def save_many(self, changes: Iterable[Change]) -> int:
        """Apply many changes in one round trip, and return how many had no conflict."""
        writes = [UpdateOne(unchanged_filter(change.row), change.update()) for change in changes]
        return self.rows.bulk_write(writes, ordered=False).modified_count if writes else 0

    def list_waitlisted(
        self, shift_id: str, role_id: str, session: ClientSession | None = None
    ) -> Iterable[Document]:
        """Return a role's waitlist in order."""
        return self.rows.find(
            {"shift_id": shift_id, "role_id": role_id, "status": "waitlisted"},
            {"outbox": 0},
            session=session,
        ).sort("queue", ASCENDING)

    def list_for_person(
        self,
        volunteer_id: str,
        now: datetime,
        after: Sequence[Any] | None,
        limit: int,
        *,
        past: bool,
    ) -> list[Document]:
        """Return a page of a volunteer's upcoming sign-ups, or of ``past`` ones, latest first."""
        operator, order = ("$lt", DESCENDING) if past else ("$gt", ASCENDING)
        ends = {"$lte": now} if past else {"$gt": now}
        match: Document = {"volunteer_id": volunteer_id, "end": ends}
        if after is not None:
            start, last = after
            match["$or"] = [{"start": {operator: start}}, {"start": start, "_id": {operator: last}}]
        rows = self.rows.find(match, {"outbox": 0}, limit=limit)
        return list(rows.sort([("start", order), ("_id", order)]))

    def waitlist_position(self, row: Document) -> int:
        """Return the waitlist position from 1, counting at most 1,000 people ahead."""
        ahead = {
            "shift_id": row["shift_id"],
            "role_id": row["role_id"],
            "status": "waitlisted",
            "queue": {"$lt": row["queue"]},
        }
        return self.rows.count_documents(ahead, limit=MAX_WAITLIST_COUNT) + 1

    def list_unfinished(self, volunteer_id: str, now: datetime) -> list[Document]:
        """Return a volunteer's live sign-ups for unfinished shifts, with only their id fields."""
        query = {"volunteer_id": volunteer_id, "end": {"$gt": now}, "status": {"$in": [*LIVE]}}
        return list(self.rows.find(query, ["volunteer_id", "activity_id"]))

    def list_ended_by(
        self, cause: str, volunteer_ids: Sequence[str], now: datetime
    ) -> list[Document]:
        """Return these volunteers' future sign-ups that ``cause`` ended, with only id fields."""
        if not volunteer_ids:
            return []
        query = {"volunteer_id": {"$in": list(volunteer_ids)}, "start": {"$gt": now}}
        return list(self.rows.find({**query, "ended.by": cause}, ["volunteer_id", "activity_id"]))


def unchanged_filter(row: Document) -> Document:
    """Build the optimistic-locking filter for a sign-up.

    It also compares attendance, because a check-in does not increase ``revision``.
    """
    opened = row["open"]
    return {
        "_id": row["_id"],
        "revision": row["revision"],
        **({"open.attendance_id": opened["attendance_id"]} if opened else {"open": None}),
        "intervals": {"$size": len(row["intervals"])},
        "voided": {"$ne": None} if row.get("voided") else None,
    }
