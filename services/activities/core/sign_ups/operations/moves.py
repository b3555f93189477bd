"""Move a volunteer, with their family, to another role or shift of the same activity.

A volunteer who is checked in is checked out of the old shift and, if its check-in is open, into the
new one at the same moment.

A sign-up's id derives from its shift and volunteer. A change of role therefore edits the sign-up,
and a change of shift withdraws it and writes another. ``place_id`` is the id of a role's capacity
counter.
"""

from dataclasses import dataclass
from datetime import datetime
from typing import Any

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.core.programme.domain import records, role_credits
from services.activities.core.programme.domain.lifecycle import find_shift
from services.activities.core.programme.domain.not_found import NoSuchShift
from services.activities.core.programme.domain.records import Activity, Role, Shift
from services.activities.core.programme.operations import (
    organiser_attribution,
)
from services.activities.core.sign_ups.domain import eligibility, families, originals, rules
from services.activities.core.sign_ups.domain.intervals import (
    check_not_own_attendance,
    check_out_of,
    new_check_in,
)
from services.activities.core.sign_ups.domain.records import SignUp, SignUpChanges
from services.activities.core.sign_ups.domain.terminations import (
    FAMILY,
    MOVED_REASON,
    Termination,
    termination_fields,
)
from services.activities.core.sign_ups.operations.guardians import require_guardian
from services.activities.core.sign_ups.operations.placement import build_sign_up, carried_fields
from services.activities.core.sign_ups.operations.requirements import load_requirements
from services.activities.core.sign_ups.operations.transaction import TransactionContext
from services.activities.core.sign_ups.operations.waitlist import placement_notice, promote_next
from services.activities.core.sign_ups.operations.whereabouts import (
    get_managed_sign_up,
    reserve_time,
)
from services.activities.core.sign_ups.operations.withdrawal import list_party, release
from services.activities.core.sign_ups.store.bookings import Bookings
from services.activities.core.sign_ups.store.changes import Change, Notice
from shared.contracts.activities_sign_ups import SignUpRescheduled
from shared.ids import id_from, new_id
from shared.refusal import Conflict
from shared.security.auth import Identity
from shared.storage.repeats import is_retry

_CHECK_IN_METHOD = "roll_call"  # as for any attendance that an organiser records


class NothingToMove(Conflict):
    zh = "只能为报名已通过的人调岗，请选择与现在不同的场次或岗位。"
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


def move_sign_up(message: MoveSignUp, *, context: Context) -> SignUp:
    """Move the volunteer and return the sign-up, which is a different one if the shift changes.

    Raises GivesOther if a volunteer who has checked in would earn another type of credit,
    OwnAttendance if the caller would record their own attendance, and NoSuchSignUp, OutOfScope,
    NothingToMove, NoSuchShift, NotOpen, ShiftOver, ShiftFull, TimesOverlap, GuardianNotSignedUp.
    """

    def work(session: ClientSession) -> SignUp:
        transaction = TransactionContext(context.store, context.settings, context.clock(), session)
        row, activity = get_managed_sign_up(message.sign_up_id, message.by, context, session)
        shift_id = message.shift_id or row["shift_id"]
        target_row = context.store.sign_ups.get(id_from(shift_id, row["volunteer_id"]), session)
        if target_row and is_retry(target_row):
            return target_row
        if row["status"] != "accepted":
            raise NothingToMove()
        shift, role = _resolve_target(row, shift_id, activity, message, transaction)
        party = list_party(row, context.store, session)
        family = [member for member in party if member["status"] == "accepted"]
        if shift_id == row["shift_id"]:  # a child who joined the guardian later keeps their role
            family = context.store.sign_ups.list_family(row, session)
        if any(map(families.is_guardian, family)):
            families.check_not_course(role)
        moved = {
            member["_id"]: _move_one(member, shift, role, activity, message, transaction, context)
            for member in sorted(family, key=families.needs_guardian)  # the guardian first
        }
        if shift_id != row["shift_id"]:
            # The accepted children have moved. Those who still wait would be without a guardian.
            children = context.store.families.list_children
            waiting = [child for member in family for child in children(member, session)]
            release(waiting, Termination("withdrawn", FAMILY), transaction)
        for member in family:
            promote_next(records.counter_id(row["shift_id"], member["role_id"]), transaction)
        return moved[row["_id"]]

    return context.store.transaction(work)


def _move_one(
    row: SignUp,
    shift: Shift,
    role: Role,
    activity: Activity,
    message: MoveSignUp,
    transaction: TransactionContext,
    context: Context,
) -> SignUp:
    store = transaction.store
    session = transaction.session
    shift_id = shift["shift_id"]
    place_id = records.counter_id(shift_id, role["role_id"])
    _reserve_place(place_id, role["name"], message, transaction)
    old_place_id = records.counter_id(row["shift_id"], row["role_id"])
    store.places.adjust_counts(old_place_id, session, taken=-1)
    if shift_id == row["shift_id"]:
        return _move_to_role(row, role, activity, message, transaction)
    target_row = store.sign_ups.get(id_from(shift_id, row["volunteer_id"]), session)
    return _move_to_shift(row, target_row, shift, role, activity, message, transaction, context)


def _resolve_target(
    row: SignUp,
    shift_id: str,
    activity: Activity,
    message: MoveSignUp,
    transaction: TransactionContext,
) -> tuple[Shift, Role]:
    """Return the target shift and role. Raises NoSuchShift, NotOpen, ShiftOver, NothingToMove."""
    if shift_id not in {candidate["shift_id"] for candidate in activity["shifts"]}:
        raise NoSuchShift()
    shift = find_shift(activity, shift_id)
    eligibility.check_shift_active(activity, shift)
    eligibility.check_not_ended(shift, transaction.now)
    role = eligibility.choose_role(shift, message.role_id)
    if (shift_id, role["role_id"]) == (row["shift_id"], row["role_id"]):
        raise NothingToMove()
    return shift, role


def _reserve_place(
    place_id: str, role: str, message: MoveSignUp, transaction: TransactionContext
) -> None:
    """Take a place on the target role's capacity counter. Raises ShiftFull."""
    if transaction.store.places.take(place_id, transaction.session):
        return
    if not message.over_places:
        raise rules.ShiftFull(role=role)
    transaction.store.places.adjust_counts(place_id, transaction.session, taken=1)


def _move_to_role(
    row: SignUp,
    role: Role,
    activity: Activity,
    message: MoveSignUp,
    transaction: TransactionContext,
) -> SignUp:
    if role_credits.get_credit_type(role) != role_credits.get_credit_type(
        row
    ) and rules.has_attendance(row):
        raise role_credits.GivesOther()
    fields: SignUpChanges = {
        "role_id": role["role_id"],
        "role": role["name"],
        # From now she has a grace period to cancel, even if the deadline has passed.
        "bound_at": transaction.now,
    }
    fields["gives"] = role_credits.get_credit_type(role)
    notice = _rescheduled_notice({**row, **fields}, ["role"], activity, message, transaction)
    change = Change(row, fields, transaction.now, notice)
    return transaction.store.sign_ups.apply(change, transaction.session)


def _move_to_shift(
    row: SignUp,
    old: SignUp | None,
    shift: Shift,
    role: Role,
    activity: Activity,
    message: MoveSignUp,
    transaction: TransactionContext,
    context: Context,
) -> SignUp:
    """Move ``row`` to the shift. ``old`` is her earlier sign-up for that target shift, if any."""
    store = transaction.store
    session = transaction.session
    now = transaction.now
    organiser_id = message.by.volunteer_id
    if old and old["status"] in rules.ACTIVE_STATUSES:
        raise rules.AlreadySignedUp()
    person = store.people.require(row["volunteer_id"], session)
    new = build_sign_up(organiser_id, activity, shift, role, person, old, now, transaction.settings)
    # Her family and answers move with her, as does an exemption from the activity's teams.
    new |= carried_fields(row)
    new |= {"status": "accepted", "queue": None, "team_waived": eligibility.is_team_waived(row)}
    load_requirements(activity, transaction).check(person, new)
    bookings = Bookings(store, session)
    # If she has merged profiles, keep what each brought, so that the merge can be undone.
    new |= originals.succession_fields(new, old, source=row)
    new |= require_guardian(new, "accepted", bookings)
    # Whoever displayed a check-in code may not check in by code, and a move does not lift that.
    if row.get("shows_code"):
        new["shows_code"] = True
    interval = None
    if row["open"]:
        check_not_own_attendance(organiser_id, row["volunteer_id"])
        interval = check_out_of(row, now, _CHECK_IN_METHOD, organiser_id)
        # The window is (check-in opens, check-out closes).
        if transaction.settings.window_of(shift)[0] <= now:
            new |= {
                "open": new_check_in(new_id(), now, _CHECK_IN_METHOD, organiser_id),
                "first_in_at": _first_check_in(old, now),
            }
    busy = reserve_time(rules.remove_busy_time(person["busy"], row), new, message.by, context)
    store.people.set_busy(person["_id"], busy, session)
    termination = Termination("withdrawn", "organiser", MOVED_REASON)
    # The old sign-up ends without a message. The new one's notice tells her of the move.
    ended = termination_fields(row, termination)
    store.sign_ups.apply(Change(row, ended, now, closed_interval=interval), session)
    changes = ["start", "end"] + (["role"] if role["name"] != row["role"] else [])
    state: SignUp = {**(old or {}), **new}
    notice = _rescheduled_notice(state, changes, activity, message, transaction)
    saved = bookings.save(new, old, notice)
    bookings.flush()
    return saved


def _first_check_in(old: SignUp | None, now: datetime) -> datetime:
    """Return the first check-in time for the target shift, allowing for earlier attendance."""
    return min(now, (old or {}).get("first_in_at") or now)


def _rescheduled_notice(
    row: SignUp,
    changes: list[str],
    activity: Activity,
    message: MoveSignUp,
    transaction: TransactionContext,
) -> Notice:
    extra: dict[str, Any] = {
        "changes": changes,
        **organiser_attribution(message.by.volunteer_id, transaction.store),
    }
    return placement_notice(SignUpRescheduled, row, activity, transaction.settings, **extra)
