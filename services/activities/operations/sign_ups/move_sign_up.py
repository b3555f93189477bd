"""Move somebody to another role, or to another shift of the activity: before it, or on site.

Whoever is there stays there without a gap: her presence in the one shift ends as it begins in the
other.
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
    """Raised for who has no place that could be moved, and for the role she has already."""

    zh = "只能调动已录取的人，并且要选择另一个场次或岗位。"
    en = "Only somebody with a place can be moved, and to another shift or role than hers."


@dataclass(frozen=True, slots=True)
class MoveSignUp:
    """``shift_id``: of the same activity; None: the same shift. ``over_places``: although no place
    is free."""

    sign_up_id: str
    by: Identity
    shift_id: str | None = None
    role_id: str | None = None
    over_places: bool = False


def move_sign_up(message: MoveSignUp, *, context: Context) -> Document:
    """Her row as it is now: another one where the shift is another.

    Raises NoSuchSignUp, OutOfScope, NothingToMove, NoSuchShift, NotOpen, ShiftOver, ShiftFull,
    TimesOverlap, OwnAttendance, GivesOther.
    """

    def work(session: ClientSession) -> Document:
        means = Means(context.store, context.settings, context.clock(), session)
        row = context.store.sign_ups.get(message.sign_up_id, session)
        if row is None:
            raise NoSuchSignUp()
        activity = context.store.activities.require(row["activity_id"], session)
        must_oversee(message.by, activity)
        shift_id = message.shift_id or row["shift_id"]
        moved = context.store.sign_ups.get(id_from(shift_id, row["volunteer_id"]), session)
        if moved and is_repeat(moved):
            return moved
        if row["status"] != "accepted":
            raise NothingToMove()
        shift, role = _where(row, shift_id, activity, message, means)
        _take(placing.counter_id(shift_id, role["role_id"]), role["name"], message, means)
        if shift_id == row["shift_id"]:
            found = _another_role(row, role, activity, message, means)
        else:
            found = _another_shift(row, moved, shift, role, activity, message, means)
        left = placing.counter_id(row["shift_id"], row["role_id"])
        context.store.places.count(left, session, taken=-1)
        fill(left, means)
        return found

    return context.store.transaction(work)


def _where(
    row: Document, shift_id: str, activity: Document, message: MoveSignUp, means: Means
) -> tuple[Mapping[str, Any], Mapping[str, Any]]:
    """The shift and the role she goes to. Raises NoSuchShift, NotOpen, ShiftOver, NothingToMove."""
    if shift_id not in {one["shift_id"] for one in activity["shifts"]}:
        raise NoSuchShift()
    shift = find_shift(activity, shift_id)
    eligibility.check_held(activity, shift)
    eligibility.check_goes_on(shift, means.now)
    role = eligibility.choose_role(shift, message.role_id)
    if (shift_id, role["role_id"]) == (row["shift_id"], row["role_id"]):
        raise NothingToMove()
    return shift, role


def _take(place_id: str, role: str, message: MoveSignUp, means: Means) -> None:
    """Raises ShiftFull."""
    if means.store.places.take(place_id, means.session):
        return
    if not message.over_places:
        raise placing.ShiftFull(role=role)
    means.store.places.count(place_id, means.session, taken=1)


def _another_role(
    row: Document, role: Mapping[str, Any], activity: Document, message: MoveSignUp, means: Means
) -> Document:
    if giving.gives(role) != giving.gives(row) and placing.attends(row):
        raise giving.GivesOther()
    fields = {"role_id": role["role_id"], "role": role["name"], "bound_at": means.now}
    fields["gives"] = giving.gives(role)
    event = _told({**row, **fields}, ["role"], activity, message, means)
    if not means.store.sign_ups.save(Change(row, fields, [event]), means.session):
        raise Changed()
    return {**row, **fields, "revision": row["revision"] + 1}


def _another_shift(
    row: Document,
    old: Document | None,
    shift: Mapping[str, Any],
    role: Mapping[str, Any],
    activity: Document,
    message: MoveSignUp,
    means: Means,
) -> Document:
    store, session, now = means.store, means.session, means.now
    me = message.by.volunteer_id
    if old and old["status"] in placing.LIVE:
        raise placing.AlreadySignedUp()
    person = store.people.require(row["volunteer_id"], session)
    new = row_of(me, activity, shift, role, person, old, now, means.settings)
    new |= {"status": "accepted", "queue": None, "team_waived": eligibility.is_team_waived(row)}
    means.settings.requirements_of(activity).check(person, new)
    if row.get("shows_code"):
        new["shows_code"] = True
    left, events = None, []
    if row["open"]:
        must_not_be_own(me, row["volunteer_id"])
        left = closed(row["open"], now, _WAY, me)
        events.append(_recorded(row, left, now))
        if means.settings.window_of(shift)[0] <= now:
            new |= {"open": opening(new_id(), now, _WAY, me), "first_in_at": _first(old, now)}
    busy = placing.occupy(placing.vacate(person["busy"], row), new, now, means.settings.zone)
    store.people.set_busy(person["_id"], busy, session)
    ending = Ending("withdrawn", "organiser", _MOVED)
    if not store.sign_ups.save(Change(row, ended(row, ending), events, left), session):
        raise Changed()
    changes = ["start", "end"] + (["role"] if role["name"] != row["role"] else [])
    told = {"revision": 0, **(old or {}), **new}
    event = _told(told, changes, activity, message, means)
    return save_row(new, old, event, store=store, session=session)


def _first(old: Document | None, now: datetime) -> datetime:
    """When she first came to that shift: she may have been there before."""
    return min(now, (old or {}).get("first_in_at") or now)


def _recorded(row: Document, left: dict[str, Any], now: datetime) -> Fact:
    return fact(AttendanceRecorded, row["_id"], attendance_data(row, left), at=now)


def _told(
    row: Document, changes: list[str], activity: Document, message: MoveSignUp, means: Means
) -> Fact:
    more: dict[str, Any] = {
        "changes": changes,
        **by_organiser(message.by.volunteer_id, means.store),
    }
    told = told_of_place(row, activity, means.settings, **more)
    return fact(SignUpRescheduled, row["_id"], told, at=means.now)
