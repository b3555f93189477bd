"""Store a volunteer's arrival at the door, and turn it into attendance once she is accepted."""

from datetime import datetime

from services.activities.context import Context
from services.activities.programme.domain.lifecycle import find_ending, find_shift
from services.activities.programme.domain.records import Activity, Shift, counter_id, required
from services.activities.replicas.domain import VolunteerReplica
from services.activities.sign_ups.domain import arrivals, eligibility, rules
from services.activities.sign_ups.domain.intervals import (
    check_not_own_attendance,
    close_interval,
    new_check_in,
)
from services.activities.sign_ups.domain.payloads import fields_from_activity
from services.activities.sign_ups.domain.records import Arrival, OpenCheckIn, SignUp, SignUpChanges
from services.activities.sign_ups.operations.guardians import require_guardian
from services.activities.sign_ups.operations.requirements import load_requirements
from services.activities.sign_ups.operations.transaction import TransactionContext
from services.activities.sign_ups.operations.whereabouts import reserve_time
from services.activities.sign_ups.store.bookings import Bookings
from services.activities.sign_ups.store.changes import Change, Notice
from shared.contracts.activities_sign_ups import SignUpAccepted
from shared.ids import new_id
from shared.security.api_keys import PermissionMissing
from shared.security.auth import Identity

_METHOD = "walk_in"


def check_can_arrive(row: SignUp, person: VolunteerReplica, context: Context) -> None:
    """Raise TimesOverlap at the door, so that nobody waits for a place that she cannot be given."""
    reserve_time(person["busy"], row, None, context)


def note_arrival(
    row: SignUp,
    old: SignUp | None,
    arrival: Arrival,
    check_in: OpenCheckIn | None,
    context: Context,
) -> SignUpChanges:
    """Return the arrival of a new sign-up, and its check-in if it has got a place.

    Raises AlreadySignedUp if the volunteer was waiting at the door and still has to.
    """
    has_place = row["status"] == "accepted"
    if old and arrivals.arrival_state(old) == "waiting":
        if not (has_place and arrivals.has_second_chance(old, arrival["at"])):
            raise rules.AlreadySignedUp()
        arrival = {**arrival, "at": required(old["arrival"])["at"]}
    if not has_place:
        return {"arrival": {**arrival, "waits_for": arrival["waits_for"] or "full"}}
    at = arrival["at"]
    counted = arrivals.first_check_in_fields(old or row, at, context.zone)
    return {"arrival": arrival, "open": {**required(check_in), "at": at}, **counted}


def admit_arrival(
    row: SignUp, activity: Activity, by: Identity, transaction: TransactionContext, context: Context
) -> SignUp:
    """Give a place to somebody at the door, also beyond the capacity, and check her in.

    She is checked in from her arrival. If she has left or the shift was ended, she is also checked
    out. Raises OwnAttendance, PermissionMissing, NotOpen, ShiftOver, TimesOverlap,
    GuardianNotSignedUp and the eligibility errors.
    """
    store = transaction.store
    session = transaction.session
    now = transaction.now
    check_not_own_attendance(by.volunteer_id, row["volunteer_id"])
    if by.key and "attendance:write" not in by.key.permissions:
        raise PermissionMissing(permission="attendance:write")
    arrival = required(row["arrival"])
    shift = find_shift(activity, row["shift_id"])
    _check_can_admit(activity, shift, arrival["at"], transaction)
    role = eligibility.choose_role(shift, row["role_id"])
    # Edits of the activity skip a declined sign-up.
    fields = fields_from_activity(activity, shift, role, transaction.settings.window)
    person = store.people.require(row["volunteer_id"], session)
    load_requirements(activity, transaction).check(person, row | fields)
    fields |= require_guardian(row, "accepted", Bookings(store, session))
    busy = reserve_time(person["busy"], row | fields, by, context)
    store.people.set_busy(person["_id"], busy, session)

    fields |= _take_place(row, transaction)
    fields |= arrivals.first_check_in_fields(row, arrival["at"], context.zone)
    opened = new_check_in(new_id(), arrival["at"], _METHOD, by.volunteer_id, by.key_name)
    left_at = _find_departure(arrival, activity, shift)
    interval = None
    if left_at:
        interval = close_interval(opened, left_at, _METHOD, by.volunteer_id, by.key_name)
    else:
        fields["open"] = opened
    notice = None if row["status"] == "accepted" else Notice(SignUpAccepted)
    return store.sign_ups.apply(Change(row, fields, now, notice, interval), session)


def _check_can_admit(
    activity: Activity, shift: Shift, arrived_at: datetime, transaction: TransactionContext
) -> None:
    """Allow it until the activity is closed, and then for as long as an offline roll call."""
    settings = transaction.settings
    if activity["status"] == "closed" and transaction.now > settings.offline_deadline(shift):
        raise eligibility.ShiftOver()
    is_held = activity["status"] in ("published", "ended", "closed") and shift["cancelled"] is None
    if not (is_held and settings.window_of(shift)[0] <= arrived_at < shift["end"]):
        raise eligibility.NotOpen()


def _take_place(row: SignUp, transaction: TransactionContext) -> SignUpChanges:
    """Count the sign-up as accepted, and return its changed fields."""
    if row["status"] == "accepted":
        return {}
    places = transaction.store.places
    place_id = counter_id(row["shift_id"], row["role_id"])
    released = {rules.counter_field(row): -1} if row["status"] in rules.ACTIVE_STATUSES else {}
    marks = row["marks"]
    if not places.take(place_id, transaction.session, **released):
        places.adjust_counts(place_id, transaction.session, taken=1, **released)
        marks = [*dict.fromkeys([*marks, "over_places"])]
    return {
        "status": "accepted",
        "queue": None,
        "marks": marks,
        "bound_at": transaction.now,
        "reason": None,
        "ended": None,
        "unmet": [],
    }


def _find_departure(arrival: Arrival, activity: Activity, shift: Shift) -> datetime | None:
    """Return when she left, or None if she is to be checked out like everybody else."""
    left_at = arrival.get("left_at")
    if activity["status"] == "closed" or find_ending(activity, shift["shift_id"]):
        return min(left_at or shift["end"], shift["end"])
    return left_at
