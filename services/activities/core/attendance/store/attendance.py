"""Attendance stored on sign-ups: open, close and correct intervals, each in a single write.

The keys of a sign-up that matter here:

open         the current check-in, or None; with ``is_bridge``, it ends when the shift does
intervals    the finished attendances, each a check-in with its check-out
pairs        the number of check-ins by local date, such as {"2026-05-04": 2}
first_in_at  the first check-in; not set for somebody who has not come
closes_at    when check-out closes
marks        the flags that the roster shows, such as "corrected"
unrecorded   why somebody without attendance is not a no-show; "waiting" means that the office has
             yet to confirm who came to the shift
"""

from collections import Counter
from collections.abc import Iterable, Sequence
from datetime import datetime, timedelta
from typing import cast, get_args

from pymongo import ASCENDING, IndexModel, ReturnDocument, UpdateOne
from pymongo.client_session import ClientSession

from services.activities.core.attendance.store.updates import (
    CheckInUpdate,
    CheckOutUpdate,
    HoldUpdate,
    IntervalUpdate,
)
from services.activities.core.programme.domain.records import CodePresenter
from services.activities.core.sign_ups.domain.intervals import UNANSWERED, first_check_in_time
from services.activities.core.sign_ups.domain.records import Interval, SignUp, Unrecorded
from services.activities.core.sign_ups.store.changes import (
    Change,
)
from services.activities.core.sign_ups.store.sign_ups import RECORDED_ON_SITE
from services.activities.core.sign_ups.store.writer import SignUpWriter
from shared.storage.batching import Batcher, Call
from shared.storage.mongo import Db

INDEXES = [
    IndexModel(
        ["closes_at", "activity_id"],
        name="open",
        partialFilterExpression={"open.at": {"$exists": True}},
    ),
    IndexModel(
        ["status", "unrecorded", "first_in_at", "closes_at"],
        name="never_came",
    ),
    IndexModel(
        ["organisation_path", "end"],
        name="unrecorded",
        partialFilterExpression={"unrecorded": "waiting"},
    ),
    IndexModel(
        [("intervals.attendance_id", ASCENDING)],
        name="attendance",
        partialFilterExpression={"intervals.attendance_id": {"$exists": True}},
    ),
]
_NEVER_CAME = {"status": "accepted", "unrecorded": None, "first_in_at": None}
_NO_EVENTS = {"outbox": 0}
AttendanceUpdate = CheckInUpdate | CheckOutUpdate | IntervalUpdate


def _build_write(update: AttendanceUpdate | HoldUpdate) -> UpdateOne:
    return UpdateOne(update.filter(), update.change(), hint="_id_")


def build_correction(row: SignUp, interval: Interval, now: datetime) -> Change:
    """Build the change that replaces an interval with its next revision.

    A volunteer left without attendance counts as absent; a no-show who gains some does not.
    """
    key = interval["attendance_id"]
    others = [other for other in row["intervals"] if other["attendance_id"] != key]
    first_check_in = first_check_in_time(row, [*others, interval])
    fields: SignUp = {"marks": [*dict.fromkeys([*row["marks"], "corrected"])]}
    if first_check_in and row["status"] == "no_show":
        fields["status"] = "accepted"
    return Change(row, fields, now, revised_interval=interval).with_first_check_in(first_check_in)


class Attendance:
    """Repository of attendance. Conditional writes return whether their condition matched."""

    def __init__(self, database: Db, batches: Batcher) -> None:
        self._batches = batches
        self._writer = SignUpWriter(database)
        self.rows = database["sign_ups"]
        self._people = database["people"]

    def check_in(self, entry: CheckInUpdate, session: ClientSession | None = None) -> bool:
        """Record a check-in with one conditional write and no read.

        Outside a transaction, concurrent check-ins share a round trip.
        """
        if session:
            return self.write([entry], session)
        return self._batches.submit("check-in", entry, self._check_in_batch)

    def _check_in_batch(self, calls: Sequence[Call[CheckInUpdate]]) -> list[bool]:
        writes = [call.run(_build_write, call.item) for call in calls]
        matched = self.rows.bulk_write(writes, ordered=False).matched_count
        if matched in (0, len(writes)):
            return [bool(matched)] * len(writes)
        # MongoDB does not report which writes matched. A check-in may already be closed again.
        query = {"_id": {"$in": [call.item.sign_up_id for call in calls]}}
        stored = {
            attendance["attendance_id"]
            for row in self.rows.find(query, ["open", "intervals"])
            for attendance in (row["open"], *row["intervals"])
            if attendance
        }
        return [call.item.opened["attendance_id"] in stored for call in calls]

    def check_out(self, calls: Sequence[Call[CheckOutUpdate]]) -> bool:
        """Record check-outs and their events in one round trip. Return whether all matched."""
        writes = [call.run(_build_write, call.item) for call in calls]
        return self.rows.bulk_write(writes, ordered=False).matched_count == len(writes)

    def write(
        self, moves: Sequence[AttendanceUpdate | HoldUpdate], session: ClientSession | None = None
    ) -> bool:
        """Apply several updates in one round trip. Return False if any condition did not match."""
        writes = [_build_write(update) for update in moves]
        result = self.rows.bulk_write(writes, ordered=False, session=session)
        return result.matched_count == len(writes)

    def lock_and_count_check_ins(
        self, activity_id: str, volunteer_ids: Sequence[str], day: str, session: ClientSession
    ) -> Counter[str]:
        """Lock these volunteers and count their check-ins on ``day`` across the activity."""
        id_filter = {"$in": list(volunteer_ids)}
        # This write is the lock: another transaction that writes the same person will conflict.
        self._people.update_many({"_id": id_filter}, {"$inc": {"turn": 1}}, session=session)
        return self.count_check_ins(activity_id, volunteer_ids, day, session)

    def count_check_ins(
        self,
        activity_id: str,
        volunteer_ids: Sequence[str],
        day: str,
        session: ClientSession | None,
    ) -> Counter[str]:
        """Count these volunteers' check-ins on ``day`` across the activity."""
        rows = self.rows.find(
            {"volunteer_id": {"$in": list(volunteer_ids)}, "activity_id": activity_id},
            {"volunteer_id": 1, f"pairs.{day}": 1},
            session=session,
        )
        pairs: Counter[str] = Counter()
        for row in rows:
            pairs[row["volunteer_id"]] += row.get("pairs", {}).get(day, 0)
        return pairs

    def get_many_in_shift(
        self, shift_id: str, sign_up_ids: Iterable[str], session: ClientSession | None = None
    ) -> dict[str, SignUp]:
        """Return these sign-ups by id, ignoring any that belong to another shift."""
        query = {"_id": {"$in": list(sign_up_ids)}, "shift_id": shift_id}
        rows = self.rows.find(query, _NO_EVENTS, session=session)
        return cast(dict[str, SignUp], {row["_id"]: row for row in rows})

    def volunteer_ids_by_number(self, numbers: Sequence[str]) -> dict[str, str]:
        """Map volunteer numbers to volunteer ids."""
        people = self._people.find({"number": {"$in": list(numbers)}}, {"number": 1})
        return {person["number"]: person["_id"] for person in people}

    def get_by_attendance_id(
        self, attendance_id: str, session: ClientSession | None = None
    ) -> SignUp | None:
        query = {"intervals.attendance_id": attendance_id}
        return cast(SignUp | None, self.rows.find_one(query, _NO_EVENTS, session=session))

    def find_holders(
        self, attendance_ids: Iterable[str], session: ClientSession | None = None
    ) -> dict[str, SignUp]:
        """Return the sign-ups that have these attendances, keyed by each attendance of theirs."""
        query = {"intervals.attendance_id": {"$in": [*attendance_ids]}}
        rows = cast("Iterable[SignUp]", self.rows.find(query, _NO_EVENTS, session=session))
        return {interval["attendance_id"]: row for row in rows for interval in row["intervals"]}

    def correct(
        self,
        row: SignUp,
        interval: Interval,
        now: datetime,
        session: ClientSession | None = None,
    ) -> bool:
        """Replace an interval with its next revision. Return False on a revision conflict."""
        return self._writer.save(build_correction(row, interval, now), session)

    def record_failed_attempt(
        self, sign_up_id: str, now: datetime, window: timedelta
    ) -> SignUp | None:
        """Count an incorrect code within ``window``. Return the updated sign-up, if it exists."""
        in_window = {"$gt": ["$tries.since", now - window]}
        incremented = {"since": "$tries.since", "count": {"$add": ["$tries.count", 1]}}
        return cast(
            SignUp | None,
            self.rows.find_one_and_update(
                {"_id": sign_up_id},
                [
                    {
                        "$set": {
                            "tries": {"$cond": [in_window, incremented, {"since": now, "count": 1}]}
                        }
                    }
                ],
                {"tries": 1},
                return_document=ReturnDocument.AFTER,
            ),
        )

    def flag_code_presenter(self, sign_up_id: str) -> None:
        """Record on the sign-up, if it exists, that the volunteer displays the check-in code.

        A later sign-up takes the flag from the person's ``shown`` list.
        """
        self._writer.annotate({"_id": sign_up_id}, {"$set": {"shows_code": True}})

    def copy_code_presenters(self, shift_id: str, presenters: Sequence[CodePresenter]) -> None:
        """Give the list, which only ever grows, to the shift's sign-ups that have a shorter one.

        Simultaneous callers share one write. Their own writes would conflict on every sign-up.
        """

        def copy_longest(calls: Sequence[Call[Sequence[CodePresenter]]]) -> list[None]:
            longest = max((call.item for call in calls), key=len)
            last = f"code_presenters.{len(longest) - 1}"
            query = {"shift_id": shift_id, last: {"$exists": False}}
            self._writer.annotate(query, {"$set": {"code_presenters": longest}})
            return [None for _ in calls]

        self._batches.submit(f"code presenters of {shift_id}", presenters, copy_longest)

    def flag_unanswered(self, rows: Sequence[SignUp], *, is_unanswered: bool) -> None:
        """Set or clear the roster's flag for a scan whose question has no answer."""
        if rows:
            update = {"$addToSet" if is_unanswered else "$pull": {"marks": UNANSWERED}}
            self._writer.annotate({"_id": {"$in": [row["_id"] for row in rows]}}, update)

    def list_forgotten_check_outs(self, now: datetime, late: timedelta, limit: int) -> list[SignUp]:
        """Return sign-ups still checked in after check-out has closed, oldest first.

        That is ``late`` after the shift. Whoever went on to her next shift is due at once.
        """
        query = {
            "open.at": {"$exists": True},
            "closes_at": {"$lte": now + late},
            "$or": [{"closes_at": {"$lt": now}}, {"open.is_bridge": True, "end": {"$lte": now}}],
        }
        return cast(
            list[SignUp],
            list(self.rows.find(query, _NO_EVENTS, limit=limit, hint="open").sort("closes_at")),
        )

    def list_no_shows(self, now: datetime, limit: int) -> list[SignUp]:
        """Return accepted sign-ups of finished shifts without any check-in, oldest first."""
        query = {**_NEVER_CAME, "closes_at": {"$lt": now}}
        rows = self.rows.find(query, _NO_EVENTS, limit=limit, hint="never_came")
        return cast(list[SignUp], list(rows.sort("closes_at")))

    def find_recorded_shifts(
        self, shift_ids: Iterable[str], session: ClientSession | None = None
    ) -> set[str]:
        """Return those of the shifts at which somebody checked in or was ticked."""
        query = {"shift_id": {"$in": [*shift_ids]}, **RECORDED_ON_SITE}
        return {*self.rows.distinct("shift_id", query, session=session)}

    def list_inferred_absences(self, shift_id: str, session: ClientSession) -> list[SignUp]:
        """Return the shift's no-shows who are absent only because others were recorded."""
        query = {
            "shift_id": shift_id,
            "status": "no_show",
            "is_absence_inferred": True,
            "intervals": [],
        }
        return cast(list[SignUp], list(self.rows.find(query, _NO_EVENTS, session=session)))

    def flag_unrecorded(self, rows: Sequence[SignUp]) -> int:
        """Let these sign-ups wait for a confirmation, unless they have changed. Count them."""
        query = {"_id": {"$in": [row["_id"] for row in rows]}, **_NEVER_CAME}
        return self._writer.annotate(query, {"$set": {"unrecorded": "waiting"}}) if rows else 0

    def end_waits(self, limit: int) -> None:
        """End the wait of the sign-ups that have attendance now, and of those shifts' others.

        For example, a roll call that was taken offline arrives after the shift. Whoever it lacks is
        then a no-show. A back-entry says nothing about the others, who go on waiting.
        """
        query = {
            "status": "accepted",
            "unrecorded": {"$in": get_args(Unrecorded)},
            "first_in_at": {"$type": "date"},
        }
        rows = list(self.rows.find(query, ["shift_id"], limit=limit, hint="never_came"))
        if rows:
            shift_ids = self.find_recorded_shifts({row["shift_id"] for row in rows})
            others = {"shift_id": {"$in": [*shift_ids]}, "unrecorded": "waiting"}
            own = {"_id": {"$in": [row["_id"] for row in rows]}, "first_in_at": {"$type": "date"}}
            self._writer.annotate({"$or": [own, others]}, {"$unset": {"unrecorded": ""}})
