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
from shared.storage.outbox import Fact, outbox_index
from shared.storage.repeats import FIELD as COMMANDS
from shared.storage.repeats import marked, marking

COLLECTION = "sign_ups"
LIVE = ("applied", "accepted", "waitlisted")
MOST_AHEAD = 1000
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
    """What becomes of a row as it was read, with its events: without one the revision stays.
    ``left``: the interval in which she was there until now."""

    row: Document
    fields: Mapping[str, Any]
    events: Sequence[Fact] = ()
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
    """Reads and writes of sign-up rows; every write is one document."""

    def __init__(self, database: Db) -> None:
        self.rows = database[COLLECTION]

    def get(self, sign_up_id: str, session: ClientSession | None = None) -> Document | None:
        return self.rows.find_one({"_id": sign_up_id}, {"outbox": 0}, session=session)

    def of_shift(self, shift_id: str, volunteer_id: str) -> Document | None:
        """Her row of a shift."""
        return self.get(id_from(shift_id, volunteer_id))

    def those(self, sign_up_ids: Iterable[str], session: ClientSession) -> list[Document]:
        """Those of these rows there are, the next first."""
        wanted = {"_id": {"$in": list(sign_up_ids)}}
        found = self.rows.find(wanted, {"outbox": 0}, session=session)
        return list(found.sort("start", ASCENDING))

    def of_command(self, volunteer_id: str) -> Document | None:
        """The row of hers that the command in hand has written before; none without a key."""
        if not (command := command_key.get()):
            return None
        return self.rows.find_one({"volunteer_id": volunteer_id, COMMANDS: command}, {"outbox": 0})

    def insert(self, row: Document, events: Sequence[Fact], session: ClientSession) -> None:
        """A new row with its events. Raises DuplicateKeyError when the person has one."""
        self.rows.insert_one({**row, "outbox": list(events), **marked()}, session=session)

    def save(self, change: Change, session: ClientSession | None = None) -> bool:
        """Write a change if the row is as it was read, her presence too; says whether it did."""
        found = self.rows.update_one(as_read(change.row), change.update(), session=session)
        return found.modified_count == 1

    def save_many(self, changes: Iterable[Change]) -> int:
        """``save`` for many rows in one round trip; returns how many were as they were read."""
        writes = [UpdateOne(as_read(one.row), one.update()) for one in changes]
        return self.rows.bulk_write(writes, ordered=False).modified_count if writes else 0

    def waiting(
        self, shift_id: str, role_id: str, session: ClientSession | None = None
    ) -> Iterable[Document]:
        """Those on the waitlist of one role, the first first."""
        return self.rows.find(
            {"shift_id": shift_id, "role_id": role_id, "status": "waitlisted"},
            {"outbox": 0},
            session=session,
        ).sort("queue", ASCENDING)

    def of_person(
        self,
        volunteer_id: str,
        now: datetime,
        after: Sequence[Any] | None,
        most: int,
        *,
        past: bool,
    ) -> list[Document]:
        """A person's rows of shifts not over yet by start, or of past ones the last first."""
        sign, order = ("$lt", DESCENDING) if past else ("$gt", ASCENDING)
        ends = {"$lte": now} if past else {"$gt": now}
        match: Document = {"volunteer_id": volunteer_id, "end": ends}
        if after is not None:
            start, last = after
            match["$or"] = [{"start": {sign: start}}, {"start": start, "_id": {sign: last}}]
        found = self.rows.find(match, {"outbox": 0}, limit=most)
        return list(found.sort([("start", order), ("_id", order)]))

    def position(self, row: Document) -> int:
        """The place of a waiting row on its waitlist, from 1; counted no further than
        MOST_AHEAD."""
        ahead = {
            "shift_id": row["shift_id"],
            "role_id": row["role_id"],
            "status": "waitlisted",
            "queue": {"$lt": row["queue"]},
        }
        return self.rows.count_documents(ahead, limit=MOST_AHEAD) + 1

    def not_over(self, volunteer_id: str, now: datetime) -> list[Document]:
        """A person's live rows of shifts that are not over: only whose they are."""
        wanted = {"volunteer_id": volunteer_id, "end": {"$gt": now}, "status": {"$in": [*LIVE]}}
        return list(self.rows.find(wanted, ["volunteer_id", "activity_id"]))

    def ended_by(self, cause: str, volunteer_ids: Sequence[str], now: datetime) -> list[Document]:
        """As ``not_over``: these people's rows that ``cause`` ended, of shifts that lie ahead."""
        if not volunteer_ids:
            return []
        who = {"volunteer_id": {"$in": list(volunteer_ids)}, "start": {"$gt": now}}
        return list(self.rows.find({**who, "ended.by": cause}, ["volunteer_id", "activity_id"]))


def as_read(row: Document) -> Document:
    """The row as it was read, her presence too: a check-in leaves the ``revision`` alone."""
    opened = row["open"]
    return {
        "_id": row["_id"],
        "revision": row["revision"],
        **({"open.attendance_id": opened["attendance_id"]} if opened else {"open": None}),
        "intervals": {"$size": len(row["intervals"])},
        "voided": {"$ne": None} if row.get("voided") else None,
    }
