"""Move a volunteer to another role or shift of the same activity.

A volunteer who is checked in is checked out of the old shift and, if its check-in is open, into the
new one at the same moment.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.domain import eligibility, giving, placing
from services.activities.domain.attendance import attendance_data, closed, must_not_be_own, opening
from services.activities.domain.ending import Ending, ended
from services.activities.domain.lifecycle import find_shift
from services.activities.domain.missing import NoSuchShift, NoSuchSignUp
from services.activities.operations import Means
from services.activities.operations.oversee_activity import by_organiser, must_oversee
from services.activities.operations.sign_ups.move_up import fill, told_of_place
from services.activities.operations.sign_ups.save_row import row_of, save_row
from services.activities.store.sign_ups import Change
from shared.auth import Identity
from shared.contracts.activities import AttendanceRecorded
from shared.contracts.activities_sign_ups import SignUpRescheduled
from shared.ids import id_from, new_id
from shared.refusal import Changed, Conflict
from shared.storage.mongo import Document
from shared.storage.outbox import Fact, fact
from shared.storage.repeats import is_repeat

_WAY = "roll_call"
_MOVED = "调到其他场次 · moved to another shift"


class NothingToMove(Conflict):
    """Raised when the sign-up is not accepted or already has the target shift and role."""

    zh = "只能调动已录取的人，并且要选择另一个场次或岗位。"
    en = "You can only move an accepted volunteer, and must choose a different shift or role."


@dataclass(frozen=True, slots=True)
class MoveSignUp:
    """A request to move a sign-up.

    ``shift_id`` defaults to the current shift. ``over_places`` allows exceeding the capacity.
    """

    sign_up_id: str
    by: Identity
    shift_id: str | None = None
    role_id: str | None = None
    over_places: bool = False


def move_sign_up(message: MoveSignUp, *, context: Context) -> Document:
    """Move the volunteer and return the sign-up, which is a different one if the shift changes.

    Raises NoSuchSignUp, OutOfScope, NothingToMove, NoSuchShift, NotOpen, ShiftOver, ShiftFull,
    TimesOverlap, OwnAttendance, GivesOther.
    """

    def work(session: ClientSession) -> Document:
        transaction = Means(context.store, context.settings, context.clock(), session)
        row = context.store.sign_ups.get(message.sign_up_id, session)
        if row is None:
            raise NoSuchSignUp()
        activity = context.store.activities.require(row["activity_id"], session)
        must_oversee(message.by, activity)
        shift_id = message.shift_id or row["shift_id"]
        target_row = context.store.sign_ups.get(id_from(shift_id, row["volunteer_id"]), session)
        if target_row and is_repeat(target_row):
            return target_row
        if row["status"] != "accepted":
            raise NothingToMove()
        shift, role = _where(row, shift_id, activity, message, transaction)
        _take(placing.counter_id(shift_id, role["role_id"]), role["name"], message, transaction)
        if shift_id == row["shift_id"]:
            updated = _another_role(row, role, activity, message, transaction)
        else:
            updated = _another_shift(row, target_row, shift, role, activity, message, transaction)
        old_counter_id = placing.counter_id(row["shift_id"], row["role_id"])
        context.store.places.count(old_counter_id, session, taken=-1)
        fill(old_counter_id, transaction)
        return updated

    return context.store.transaction(work)


def _where(
    row: Document, shift_id: str, activity: Document, message: MoveSignUp, transaction: Means
) -> tuple[Mapping[str, Any], Mapping[str, Any]]:
    """Return the target shift and role. Raises NoSuchShift, NotOpen, ShiftOver, NothingToMove."""
    if shift_id not in {candidate["shift_id"] for candidate in activity["shifts"]}:
        raise NoSuchShift()
    shift = find_shift(activity, shift_id)
    eligibility.check_held(activity, shift)
    eligibility.check_goes_on(shift, transaction.now)
    role = eligibility.choose_role(shift, message.role_id)
    if (shift_id, role["role_id"]) == (row["shift_id"], row["role_id"]):
        raise NothingToMove()
    return shift, role


def _take(place_id: str, role: str, message: MoveSignUp, transaction: Means) -> None:
    """Raises ShiftFull."""
    if transaction.store.places.take(place_id, transaction.session):
        return
    if not message.over_places:
        raise placing.ShiftFull(role=role)
    transaction.store.places.count(place_id, transaction.session, taken=1)


def _another_role(
    row: Document,
    role: Mapping[str, Any],
    activity: Document,
    message: MoveSignUp,
    transaction: Means,
) -> Document:
    if giving.gives(role) != giving.gives(row) and placing.attends(row):
        raise giving.GivesOther()
    fields = {"role_id": role["role_id"], "role": role["name"], "bound_at": transaction.now}
    fields["gives"] = giving.gives(role)
    event = _told({**row, **fields}, ["role"], activity, message, transaction)
    if not transaction.store.sign_ups.save(Change(row, fields, [event]), transaction.session):
        raise Changed()
    return {**row, **fields, "revision": row["revision"] + 1}


def _another_shift(
    row: Document,
    old: Document | None,
    shift: Mapping[str, Any],
    role: Mapping[str, Any],
    activity: Document,
    message: MoveSignUp,
    transaction: Means,
) -> Document:
    store, session, now = transaction.store, transaction.session, transaction.now
    organiser_id = message.by.volunteer_id
    if old and old["status"] in placing.LIVE:
        raise placing.AlreadySignedUp()
    person = store.people.require(row["volunteer_id"], session)
    new = row_of(organiser_id, activity, shift, role, person, old, now, transaction.settings)
    new |= {"status": "accepted", "queue": None, "team_waived": eligibility.is_team_waived(row)}
    transaction.settings.requirements_of(activity).check(person, new)
    if row.get("shows_code"):
        new["shows_code"] = True
    interval, events = None, []
    if row["open"]:
        must_not_be_own(organiser_id, row["volunteer_id"])
        interval = closed(row["open"], now, _WAY, organiser_id)
        events.append(_recorded(row, interval, now))
        if transaction.settings.window_of(shift)[0] <= now:
            new |= {
                "open": opening(new_id(), now, _WAY, organiser_id),
                "first_in_at": _first(old, now),
            }
    busy = placing.occupy(placing.vacate(person["busy"], row), new, now, transaction.settings.zone)
    store.people.set_busy(person["_id"], busy, session)
    termination = Ending("withdrawn", "organiser", _MOVED)
    if not store.sign_ups.save(Change(row, ended(row, termination), events, interval), session):
        raise Changed()
    changes = ["start", "end"] + (["role"] if role["name"] != row["role"] else [])
    state = {"revision": 0, **(old or {}), **new}
    event = _told(state, changes, activity, message, transaction)
    return save_row(new, old, event, store=store, session=session)


def _first(old: Document | None, now: datetime) -> datetime:
    """Return the first check-in time for the target shift, allowing for earlier attendance."""
    return min(now, (old or {}).get("first_in_at") or now)


def _recorded(row: Document, interval: dict[str, Any], now: datetime) -> Fact:
    return fact(AttendanceRecorded, row["_id"], attendance_data(row, interval), at=now)


def _told(
    row: Document, changes: list[str], activity: Document, message: MoveSignUp, transaction: Means
) -> Fact:
    extra: dict[str, Any] = {
        "changes": changes,
        **by_organiser(message.by.volunteer_id, transaction.store),
    }
    data = told_of_place(row, activity, transaction.settings, **extra)
    return fact(SignUpRescheduled, row["_id"], data, at=transaction.now)
