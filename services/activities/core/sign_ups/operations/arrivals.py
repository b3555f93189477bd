"""Store a volunteer's arrival at the door, and turn it into attendance once she is accepted."""

from services.activities.context import Context
from services.activities.core.programme.domain.lifecycle import find_shift
from services.activities.core.programme.domain.records import Activity, Shift, counter_id, required
from services.activities.core.replicas.domain import VolunteerReplica
from services.activities.core.sign_ups.domain import arrivals, edit_effects, eligibility, rules
from services.activities.core.sign_ups.domain.intervals import check_not_own_attendance
from services.activities.core.sign_ups.domain.payloads import fields_from_activity
from services.activities.core.sign_ups.domain.records import (
    Arrival,
    OpenCheckIn,
    SignUp,
    SignUpChanges,
)
from services.activities.core.sign_ups.domain.terminations import ACTIVITY, ended_by
from services.activities.core.sign_ups.operations.guardians import require_guardian
from services.activities.core.sign_ups.operations.requirements import load_requirements
from services.activities.core.sign_ups.operations.transaction import TransactionContext
from services.activities.core.sign_ups.operations.whereabouts import reserve_time
from services.activities.core.sign_ups.store.bookings import Bookings
from services.activities.core.sign_ups.store.changes import Change, Notice
from shared.contracts.activities_sign_ups import SignUpAccepted
from shared.refusal import Changed
from shared.security.api_keys import PermissionMissing
from shared.security.auth import Identity


def check_can_arrive(row: SignUp, person: VolunteerReplica, context: Context) -> None:
    """Raise TimesOverlap at the door, so that nobody waits for a place that she cannot be given."""
    reserve_time(person["busy"], row, None, context)


def note_arrival(
    row: SignUp, old: SignUp | None, arrival: Arrival, check_in: OpenCheckIn, context: Context
) -> SignUpChanges:
    """Return the arrival of a new sign-up with its check-in, which counts if it has got a place.

    Raises AlreadySignedUp if the volunteer was waiting at the door and still has to.
    """
    has_place = row["status"] == "accepted"
    arrival = arrival.copy()
    if old and arrivals.arrival_state(old) == "waiting":
        if not (has_place and arrivals.has_second_chance(old, arrival["at"])):
            raise rules.AlreadySignedUp()
        first_arrival = required(old["arrival"])
        arrival = {**first_arrival, "waits_for": arrival["waits_for"]}
    elif old and old["status"] in ("applied", "waitlisted"):
        arrival["without_scan"] = {
            "status": old["status"],
            "queue": old["queue"],
            "role_id": old["role_id"],
        }
    day = arrival["at"].astimezone(context.zone).date().isoformat()
    opened: OpenCheckIn = {**check_in, "at": arrival["at"]}
    arrival["uncounted"] = {"open": opened, "intervals": [], "pairs": {day: 1}}
    if not has_place:
        return {"arrival": {**arrival, "waits_for": arrival["waits_for"] or "full"}}
    return arrivals.count_arrival({**(old or {}), **row, "arrival": arrival}, context.clock())


def decide_arrival(row: SignUp, by: Identity, context: Context) -> SignUpChanges:
    """Return the change by which an organiser who gives her a place vouches for her arrival.

    It leaves out the time since she came to a clashing shift. Raises OwnAttendance.
    """
    check_not_own_attendance(by.volunteer_id, row["volunteer_id"])
    others = context.store.sign_ups.list_around([row["volunteer_id"]], row["start"], row["end"])
    shortened = row | arrivals.end_at_other_shifts(row, others)
    return {"arrival": arrivals.with_decider(shortened, by.volunteer_id, by.key_name)}


def admit_arrival(
    row: SignUp, activity: Activity, by: Identity, transaction: TransactionContext, context: Context
) -> SignUp:
    """Give a place to somebody at the door, also beyond the capacity, and count her attendance.

    A sign-up that was cancelled with its shift stays cancelled. Her time until then counts, and
    she has a place if the cancellation is taken back.

    Raises OwnAttendance, PermissionMissing, Changed, NotOpen, ShiftOver, TimesOverlap,
    GuardianNotSignedUp and the eligibility errors.
    """
    store = transaction.store
    session = transaction.session
    now = transaction.now
    fields = decide_arrival(row, by, context)
    if by.key and "attendance:write" not in by.key.permissions:
        raise PermissionMissing(permission="attendance:write")
    if lags_behind_cancellation(row, activity):
        raise Changed()
    shift = find_shift(activity, row["shift_id"])
    _check_can_admit(row, activity, shift, transaction)
    role = eligibility.choose_role(shift, row["role_id"])
    # Edits of the activity skip a declined sign-up.
    fields |= fields_from_activity(activity, shift, role, transaction.settings.window)
    person = store.people.require(row["volunteer_id"], session)
    load_requirements(activity, transaction).check(person, row | fields)
    fields |= require_guardian(row, "accepted", Bookings(store, session))
    if row["status"] == "cancelled":
        fields["ended"] = {**required(row["ended"]), "was": "accepted", "queue": None}
        fields |= arrivals.count_arrival(row | fields, now)
        return store.sign_ups.apply(Change(row, fields, now), session)
    busy = reserve_time(person["busy"], row | fields, by, context)
    store.people.set_busy(person["_id"], busy, session)

    fields |= _take_place(row, transaction)
    fields |= arrivals.count_arrival(row | fields, now)
    notice = None if row["status"] == "accepted" else Notice(SignUpAccepted)
    return store.sign_ups.apply(Change(row, fields, now, notice), session)


def lags_behind_cancellation(row: SignUp, activity: Activity) -> bool:
    """Return whether a cancellation of its shift, or the undo of one, has yet to reach it."""
    if row["activity_revision"] >= activity["revision"] or activity.get("voided"):
        return False
    if edit_effects.is_held(activity, find_shift(activity, row["shift_id"])):
        return row["status"] == "cancelled" and ended_by(row) == ACTIVITY
    return row["status"] in rules.ACTIVE_STATUSES


def _check_can_admit(
    row: SignUp, activity: Activity, shift: Shift, transaction: TransactionContext
) -> None:
    """Allow it until the activity is closed, and then for as long as an offline roll call."""
    settings = transaction.settings
    if activity["status"] == "closed" and transaction.now > settings.offline_deadline(shift):
        raise eligibility.ShiftOver()
    is_held = activity["status"] in ("published", "ended", "closed") and shift["cancelled"] is None
    arrived_at = required(row["arrival"])["at"]
    is_in_time = settings.window_of(shift)[0] <= arrived_at < shift["end"]
    if not (is_in_time and (is_held or row["status"] == "cancelled")):
        raise eligibility.NotOpen()


def _take_place(row: SignUp, transaction: TransactionContext) -> SignUpChanges:
    """Count the sign-up as accepted, and return its changed fields."""
    if row["status"] in ("accepted", "no_show"):
        return {"status": "accepted"}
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
