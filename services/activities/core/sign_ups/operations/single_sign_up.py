"""Check that one person may join one shift, and allocate her place.

Nothing is saved here. preparation.py calls this for each person and lesson of a request.
"""

from collections.abc import Sequence
from datetime import datetime, timedelta
from typing import Any

from services.activities.context import Context
from services.activities.core.programme.domain.lifecycle import find_shift
from services.activities.core.programme.domain.records import Activity, Shift, required
from services.activities.core.programme.operations import organiser_attribution
from services.activities.core.sign_ups.domain import (
    arrivals,
    eligibility,
    questions,
    rules,
)
from services.activities.core.sign_ups.domain.records import (
    Arrival,
    SignUp,
    SignUpChanges,
)
from services.activities.core.sign_ups.operations.arrivals import (
    check_can_arrive,
    decide_arrival,
    note_arrival,
)
from services.activities.core.sign_ups.operations.placement import (
    PlacementMode,
    allocate_place,
    build_sign_up,
)
from services.activities.core.sign_ups.operations.requirements import load_requirements
from services.activities.core.sign_ups.operations.sign_up_request import (
    PersonNotYet,
    SignUpRequest,
    UnsavedSignUp,
)
from services.activities.core.sign_ups.operations.whereabouts import reserve_time
from services.activities.core.sign_ups.store.bookings import Bookings
from services.activities.settings import ActivitySettings
from shared.ids import id_from


def prepare_one_sign_up(
    message: SignUpRequest,
    mode: PlacementMode,
    activity: Activity,
    context: Context,
    now: datetime,
    bookings: Bookings,
) -> UnsavedSignUp:
    """Build the sign-up. Changes to the counter and her busy times are buffered in ``bookings``."""
    person = bookings.get_person(message.volunteer_id)
    if person is None:
        raise PersonNotYet()
    shift = find_shift(activity, message.shift_id)
    old = bookings.get_sign_up(id_from(message.shift_id, person["_id"]))
    current_role_id = old["role_id"] if old and old["status"] in rules.ACTIVE_STATUSES else None
    role = eligibility.choose_role(shift, message.role_id or current_role_id)
    _check_time(message, activity, shift, message.came_at or now, context.settings)
    organiser = message.organiser
    organiser_id = organiser.volunteer_id if organiser else None
    row = build_sign_up(organiser_id, activity, shift, role, person, old, now, context.settings)

    requirements = load_requirements(activity, context)
    is_in_team = requirements.is_in_team(person)
    # An organiser may admit somebody from outside the activity's teams.
    may_be_outsider = message.is_admitted or message.arrival is not None
    row["team_waived"] = may_be_outsider and not is_in_team
    requirements.check(person, row)
    _check_earlier_sign_up(message, old)
    row |= _stand_in_fields(message)
    if message.shift_id in person.get("shown", ()):
        row["shows_code"] = True  # she has displayed the check-in code, so she may not use it

    wait_reason = None
    if message.arrival:
        check_can_arrive(row, person, context)
        wait_reason = arrivals.find_wait_reason(activity, message.arrival, is_in_team=is_in_team)
        mode = "door_applies" if wait_reason else "door"
    elif old and organiser and arrivals.arrival_state(old) == "waiting":
        row |= decide_arrival(old, organiser, context)

    placement = allocate_place(row, old, mode, bookings.counters)
    busy = person["busy"]
    if placement.status == "accepted":
        busy = reserve_time(busy, row, organiser, context, bookings)
    bookings.set_busy(person["_id"], busy)  # even if unchanged, because this locks the person
    row |= {"status": placement.status, "queue": placement.queue}
    if message.arrival:
        arrival: Arrival = {**message.arrival, "waits_for": wait_reason}
        row |= note_arrival(row, old, arrival, required(message.check_in), context)
    _add_details(row, message, placement.marks)

    extra: dict[str, Any] = {} if placement.position is None else {"position": placement.position}
    if message.arrival and placement.status == "applied":
        extra["is_at_door"] = True
    if organiser:
        extra |= message.attribution or organiser_attribution(
            organiser.volunteer_id, context.store, organiser.key_name
        )
    return UnsavedSignUp(row, old, extra, activity)


def _check_time(
    message: SignUpRequest,
    activity: Activity,
    shift: Shift,
    now: datetime,
    settings: ActivitySettings,
) -> None:
    """Check that the shift currently accepts this kind of sign-up."""
    if message.entered:
        eligibility.check_shift_active(activity, shift)
        eligibility.check_not_ended(shift, now)
    elif message.stands_in_for:  # also after sign-up has closed: the place is already given
        eligibility.check_shift_active(activity, shift)
        eligibility.check_not_started(shift, now)
    elif message.arrival:
        eligibility.check_joining(activity, shift, now, settings.window_of(shift)[0])
    elif message.walk_in:
        early = timedelta(minutes=settings.check_in_opens_minutes)
        eligibility.check_walk_in(activity, shift, now, early)
    else:
        eligibility.check_window(activity, shift, now, settings.zone)


def _check_earlier_sign_up(message: SignUpRequest, old: SignUp | None) -> None:
    """Check that an earlier sign-up for the shift may be replaced."""
    is_waiting = old is not None and old["status"] in ("waitlisted", "applied")
    if is_waiting and message.arrival and arrivals.arrival_state(old) == "turned_away":
        raise rules.WasDeclined()
    # Somebody who is waiting for a place may take an offered one, or come to the door.
    if is_waiting and (message.stands_in_for or message.arrival):
        return
    rules.check_can_sign_up_again(old, walk_in=message.is_admitted)


def _add_details(row: SignUp, message: SignUpRequest, flags: Sequence[str]) -> None:
    """Add how the volunteer confirmed, her remark and the roster's flags."""
    if message.entered:
        row["word"] = message.entered
        # She gets her place like a walk-in, but is not flagged as one.
        flags = [flag for flag in flags if flag != "walk_in"]
    if message.remark:
        row |= questions.with_remark(row, message.remark)
    row["marks"] += flags


def _stand_in_fields(message: SignUpRequest) -> SignUpChanges:
    """Return the fields that say whose place the volunteer takes, if anybody's."""
    if message.stands_in_for:
        return {"stands_in_for": message.stands_in_for, "covering": message.covering}
    return {"covering": message.covering} if message.covering else {}
