"""Check-in and check-out as conditional updates: a MongoDB filter and change for one sign-up.

A "move" is any of these updates. ``pairs`` counts a sign-up's check-ins per day, up to
``pairs_a_day``. ``marks`` are flags shown on the roster.
"""

from dataclasses import dataclass
from datetime import datetime

from services.activities.core.programme.domain.records import required
from services.activities.core.sign_ups.domain.records import Interval, OpenCheckIn, SignUp
from services.activities.core.sign_ups.store.changes import (
    Change,
    attendance_event,
)
from services.activities.core.sign_ups.store.writer import build_update, unchanged_filter
from shared.storage.mongo import Document
from shared.storage.outbox import OutboxEntry
from shared.storage.repeats import FIELD as COMMANDS
from shared.storage.repeats import push_command_id


@dataclass(frozen=True, slots=True)
class CheckInUpdate:
    """A check-in update: the sign-up, its new ``open`` value and the limits to enforce.

    ``tries``: the limit on incorrect codes since ``tries_since``; None unless a code was typed.
    ``command``: the idempotency id, if any; a retry has no effect, even after a check-out.
    ``offline``: recorded offline; requires that no later attendance exists.
    ``reinstatement``: the change that clears a no-show, stored in the same write.
    ``is_counted``: False if it takes back a check-out, which the daily limit does not count.
    """

    sign_up_id: str
    opened: OpenCheckIn
    day: str
    pairs_a_day: int
    by_code: bool = False
    tries: int | None = None
    tries_since: datetime | None = None
    marks: tuple[str, ...] = ()
    command: str = ""
    offline: bool = False
    reinstatement: Change | None = None
    is_counted: bool = True

    def filter(self) -> Document:
        """Express the rules of attendance/domain/check_in_rules.py as the write's condition."""
        now = self.opened["at"]
        query: Document = {
            "_id": self.sign_up_id,
            "status": "accepted",
            "open": None,
            "opens_at": {"$lte": now},
            "end": {"$gt": now},
        }
        if self.is_counted:
            # Unlike $lt, this also matches before the first check-in, when there is no count.
            query[f"pairs.{self.day}"] = {"$not": {"$gte": self.pairs_a_day}}
        if self.command:
            query[COMMANDS] = {"$ne": self.command}
        if self.reinstatement:
            query |= {**unchanged_filter(self.reinstatement), "status": "no_show"}
        if self.offline:
            query["intervals.check_out_at"] = {"$not": {"$gt": now}}
        if self.by_code:  # whoever displayed the code may not use it
            query["shows_code"] = {"$ne": True}
        if self.tries is not None:
            query["$nor"] = [
                {"tries.count": {"$gte": self.tries}, "tries.since": {"$gt": self.tries_since}}
            ]
        return query

    def change(self) -> Document:
        change: Document = {
            "$set": {"open": dict(self.opened)},
            "$inc": {f"pairs.{self.day}": int(self.is_counted)},
            "$min": {"first_in_at": self.opened["at"]},
        }
        if commands := push_command_id():
            change["$push"] = commands
        if self.reinstatement:
            events = self.reinstatement.build_events()
            for operator, fields in build_update(self.reinstatement, events).items():
                change[operator] = change.get(operator, {}) | fields
        if self.marks:
            change["$addToSet"] = {"marks": {"$each": list(self.marks)}}
        return change


@dataclass(frozen=True, slots=True)
class CheckOutUpdate:
    """A check-out update: the sign-up as read, the completed interval, its event and flags."""

    row: SignUp
    interval: Interval
    event: OutboxEntry
    marks: tuple[str, ...] = ()

    @property
    def sign_up_id(self) -> str:
        return str(self.row["_id"])

    def filter(self) -> Document:
        opened = required(self.row["open"])["attendance_id"]
        return {"_id": self.sign_up_id, "open.attendance_id": opened}

    def change(self) -> Document:
        change: Document = {
            "$set": {"open": None},
            "$push": {"intervals": self.interval, "outbox": self.event, **push_command_id()},
        }
        if self.marks:
            change["$addToSet"] = {"marks": {"$each": list(self.marks)}}
        return change


@dataclass(frozen=True, slots=True)
class HoldUpdate:
    """An update that makes the open check-in end with its shift (a "bridge").

    For example, the volunteer scans at 11:55 and says that she is staying for her next shift. Her
    morning check-in then lasts until 12:00. ``at`` and ``method`` are those of that scan.
    """

    row: SignUp
    at: datetime
    method: str

    def filter(self) -> Document:
        opened = required(self.row["open"])["attendance_id"]
        return {"_id": self.row["_id"], "open.attendance_id": opened}

    def change(self) -> Document:
        held = {"open.is_bridge": True, "open.held_at": self.at, "open.held_by": self.method}
        return {"$set": held, "$unset": {"open.until": ""}}


@dataclass(frozen=True, slots=True)
class IntervalUpdate:
    """A check-in and check-out in one update, which stores both command ids."""

    row: SignUp
    entry: CheckInUpdate
    interval: Interval
    at: datetime
    check_out_command: str

    @property
    def sign_up_id(self) -> str:
        return self.entry.sign_up_id

    def filter(self) -> Document:
        return self.entry.filter()

    def change(self) -> Document:
        change = self.entry.change()
        # Keep the check-in's other effects, but store the finished interval instead of ``open``.
        del change["$set"]["open"]
        # Like ``push_command_id``, keep the last eight ids, by which retries are recognised.
        commands = {"$each": [self.entry.command, self.check_out_command], "$slice": -8}
        events = change["$push"]["outbox"]["$each"] if self.entry.reinstatement else []
        events.append(attendance_event(self.row, self.interval, self.at))
        pushed = {"intervals": self.interval, "outbox": {"$each": events}, COMMANDS: commands}
        return {key: value for key, value in change.items() if value} | {"$push": pushed}
