"""Sign a volunteer up for a shift: accepted, waitlisted, or an application to the organiser. For a
course that is one sign-up for all lessons ahead.

One transaction writes the person (her lock), the place counter (the role's lock) and the row with
its event. Whatever runs beside it, a place is given once and nobody has two at the same time.
"""

from collections.abc import Mapping
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from operator import itemgetter
from typing import Any

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.domain import courses, eligibility, placing
from services.activities.domain.lifecycle import find_shift
from services.activities.domain.missing import NoSuchShift
from services.activities.operations.oversee_activity import by_organiser
from services.activities.operations.sign_ups.move_up import move_up, told_of_place
from services.activities.operations.sign_ups.save_row import row_of, save_row
from services.activities.operations.sign_ups.take_place import Road, take_place
from services.activities.settings import ActivitySettings
from services.activities.store import Store
from shared.contracts.activities_sign_ups import (
    SignUpAccepted,
    SignUpFact,
    SignUpReceived,
    SignUpWaitlisted,
)
from shared.ids import id_from
from shared.refusal import NotYet
from shared.storage.mongo import Busy, Document
from shared.storage.outbox import fact
from shared.storage.repeats import is_repeat

EVENTS: dict[str, type[SignUpFact]] = {
    "accepted": SignUpAccepted,
    "waitlisted": SignUpWaitlisted,
    "applied": SignUpReceived,
}


class PersonNotYet(NotYet):
    """Raised when the person's registration has not arrived here yet."""

    zh = "登记信息正在同步，请稍后重试。"
    en = "The registration is on its way here. Please try again in a moment."


@dataclass(frozen=True, slots=True)
class SignUp:
    """``signed_up_by`` is the organiser who enters somebody; None for the volunteer herself.

    ``walk_in``: somebody on site who has no place. The sign-up window and the teams do not count
    then, free places do; who waits or has applied gets hers now, and nobody is put on the
    waitlist. ``over_places``: the organiser lets her in although no place is free; the row is
    marked. ``came_at``: when she came, where that is told later. ``entered``: how she agreed to be
    given a place by an organiser, who does so until the shift ends.
    """

    shift_id: str
    volunteer_id: str
    role_id: str | None = None
    signed_up_by: str | None = None
    walk_in: bool = False
    over_places: bool = False
    came_at: datetime | None = None
    entered: str | None = None


def sign_up(message: SignUp, *, context: Context) -> Document:
    """The sign-up's row as it is now.

    Raises NoSuchShift, PersonNotYet, Busy and the refusals of eligibility and placing.
    """

    def work(session: ClientSession) -> Document:
        return sign_up_in_transaction(message, context, session)

    row = context.store.transaction(work, turn=message.shift_id)
    return _moved_up(row, context) if row["status"] == "waitlisted" else row


def sign_up_in_transaction(message: SignUp, context: Context, session: ClientSession) -> Document:
    """Write the sign-up within the caller's transaction."""
    activity, now = _activity(message.shift_id, context.store, session), context.clock()
    old = context.store.sign_ups.get(id_from(message.shift_id, message.volunteer_id), session)
    if old and is_repeat(old):
        return old
    wanted = [message, *_lessons(message, activity, context.store, now, session)]
    road = _road(activity, wanted, context.store, session)
    placed = [_place(one, road, activity, context, now, session) for one in wanted]
    rows = sorted((one.row for one in placed), key=itemgetter("start"))
    lessons = courses.told_of(rows, apart=True)
    first, *_ = [_save(x, lessons[x.row["_id"]], activity, context, session) for x in placed]
    return first


def _lessons(
    message: SignUp, activity: Document, store: Store, now: datetime, session: ClientSession
) -> list[SignUp]:
    """Those for the other lessons she signs up for with this one: all that are ahead, unless she is
    in some already, or only drops in. Raises ChooseRole, UnknownRole."""
    shift = find_shift(activity, message.shift_id)
    if message.walk_in or shift not in courses.lessons(activity):
        return []
    role = eligibility.choose_role(shift, message.role_id)
    others = courses.further(activity, message.shift_id, role, now)
    keys = [id_from(shift_id, message.volunteer_id) for shift_id, _ in others]
    hers = store.sign_ups.those(keys, session)
    if any(row["status"] in placing.LIVE for row in hers):
        return []
    return [replace(message, shift_id=shift_id, role_id=role_id) for shift_id, role_id in others]


def _moved_up(row: Document, context: Context) -> Document:
    """The row, after places that came free while others waited have been given."""
    try:
        place_id = placing.counter_id(row["shift_id"], row["role_id"])
        moved = move_up(place_id, context=context)
    except Busy:  # the job comes by in a moment
        moved = 0
    return (context.store.sign_ups.get(row["_id"]) or row) if moved else row


@dataclass(frozen=True, slots=True)
class _Placed:
    """A row to be saved, as it was before, and what its event says besides."""

    row: Document
    old: Document | None
    more: dict[str, Any]


def _place(
    message: SignUp,
    road: Road,
    activity: Document,
    context: Context,
    now: datetime,
    session: ClientSession,
) -> _Placed:
    person = context.store.people.get(message.volunteer_id, session)
    if person is None:
        raise PersonNotYet()
    shift = find_shift(activity, message.shift_id)
    old = context.store.sign_ups.get(id_from(message.shift_id, person["_id"]), session)
    hers = old["role_id"] if old and old["status"] in placing.LIVE else None
    role = eligibility.choose_role(shift, message.role_id or hers)
    _check_time(message, activity, shift, message.came_at or now, context.settings)
    row = row_of(message.signed_up_by, activity, shift, role, person, old, now, context.settings)
    is_admitted = message.walk_in or message.entered is not None
    row["team_waived"] = is_admitted and not eligibility.is_in_team(activity, person)
    context.settings.requirements_of(activity).check(person, row)
    placing.check_again(old, walk_in=is_admitted)
    row |= {"shows_code": True} if message.shift_id in person.get("shown", ()) else {}
    placed = take_place(row, old, road, store=context.store, session=session)
    held = placed.status == "accepted"
    busy = placing.occupy(person["busy"], row, now, context.zone) if held else person["busy"]
    context.store.people.set_busy(person["_id"], busy, session)
    row |= {"status": placed.status, "queue": placed.queue}
    row |= {"word": message.entered} if message.entered else {}
    row["marks"] += [mark for mark in placed.marks if not (message.entered and mark == "walk_in")]
    more: dict[str, Any] = {} if placed.position is None else {"position": placed.position}
    more |= by_organiser(message.signed_up_by, context.store) if message.signed_up_by else {}
    return _Placed(row, old, more)


def _save(
    one: _Placed, lessons: int, activity: Document, context: Context, session: ClientSession
) -> Document:
    """``lessons``: of how many she is told with this one; 0: another one's message says it."""
    row, state = one.row, {"revision": 0, **(one.old or {}), **one.row}
    more = one.more | ({"lessons": lessons} if lessons > 1 else {})
    data = told_of_place(state, activity, context.settings, **more)
    event = fact(EVENTS[row["status"]], row["_id"], data, at=row["signed_up_at"])
    return save_row(row, one.old, event if lessons else None, store=context.store, session=session)


def _check_time(
    message: SignUp,
    activity: Document,
    shift: Mapping[str, Any],
    now: datetime,
    settings: ActivitySettings,
) -> None:
    """Refuse unless the shift takes this kind of sign-up now."""
    if message.entered:
        eligibility.check_held(activity, shift)
        eligibility.check_goes_on(shift, now)
    elif message.walk_in:
        early = timedelta(minutes=settings.check_in_opens_minutes)
        eligibility.check_walk_in(activity, shift, now, early)
    else:
        eligibility.check_window(activity, shift, now, settings.zone)


def _activity(shift_id: str, store: Store, session: ClientSession) -> Document:
    """The published activity. Raises NoSuchShift."""
    activity = store.activities.of_shift(shift_id, session)
    if activity is None or activity["status"] == "draft":
        raise NoSuchShift()
    return activity


def _road(activity: Document, wanted: list[SignUp], store: Store, session: ClientSession) -> Road:
    """Decide how places are given. If any lesson of a course is full, the learner waits for all."""
    message = wanted[0]
    if message.walk_in or message.entered:
        return "over_places" if message.over_places else "walk_in"
    if activity["mode"] == "organiser_chooses":
        return "organiser_chooses"
    if len(wanted) == 1:
        return "first_come"
    place_ids = []
    for lesson in wanted:
        role = eligibility.choose_role(find_shift(activity, lesson.shift_id), lesson.role_id)
        place_ids.append(placing.counter_id(lesson.shift_id, role["role_id"]))
    return "first_come" if store.places.can_claim_all(place_ids, session) else "waitlist"
