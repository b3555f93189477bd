"""Join a shift at its door: sign up and check in with one write, or wait for the organiser.

This is an ordinary sign-up with an ``arrival``, so the usual requirements apply to it.
"""

from dataclasses import dataclass, replace

from services.activities.context import Context
from services.activities.core.attendance.domain.check_in_rules import (
    OwnCode,
    PairsUsed,
    check_in_refusal,
    count_check_ins,
)
from services.activities.core.attendance.domain.scan_readings import REPEAT_WINDOW
from services.activities.core.attendance.domain.tickets import DoorTicket
from services.activities.core.attendance.operations.check_in import build_device_data, check_in
from services.activities.core.attendance.operations.elsewhere import (
    end_waits_elsewhere,
    list_busy_without,
    list_open_elsewhere,
    sign_up_after_leaving,
)
from services.activities.core.attendance.operations.proofs import (
    PresenceClaim,
    Proof,
    get_check_in_rules,
)
from services.activities.core.programme.domain.lifecycle import find_shift
from services.activities.core.programme.domain.records import Activity, Shift, counter_id, required
from services.activities.core.programme.operations import retry_on_conflict
from services.activities.core.replicas.domain import VolunteerReplica
from services.activities.core.sign_ups.domain import arrivals, eligibility, rules
from services.activities.core.sign_ups.domain.intervals import (
    list_valid_intervals,
    with_closed_interval,
)
from services.activities.core.sign_ups.domain.records import Arrival, SignUp, WaitReason
from services.activities.core.sign_ups.operations.arrivals import check_can_arrive
from services.activities.core.sign_ups.operations.placement import build_sign_up
from services.activities.core.sign_ups.operations.requirements import load_requirements
from services.activities.core.sign_ups.operations.sign_up import get_shift_activity, sign_up
from services.activities.core.sign_ups.operations.sign_up_request import SignUpRequest
from services.activities.core.sign_ups.store.changes import Change
from shared.refusal import Conflict, Refusal
from shared.storage.repeats import is_retry


class NotWaiting(Conflict):
    zh = "您不在等待负责人同意的名单里。如已签到，请重新扫码签退。"
    en = "You are not waiting for the organiser. If you are checked in, scan again to check out."


@dataclass(frozen=True, slots=True)
class JoinRequest:
    """A volunteer's request to join. ``is_newcomer`` only labels her in the organiser's list."""

    ticket: DoorTicket
    sign_up: SignUpRequest
    device: str | None = None
    is_newcomer: bool = False
    check_out_elsewhere: bool = False


@dataclass(frozen=True, slots=True)
class JoinPreview:
    """The result that joining would have now: a ``refusal``, a wait, or else a check-in."""

    activity: Activity
    shift: Shift
    own: SignUp | None
    refusal: Refusal | None = None
    waits_for: WaitReason | None = None
    full_role_ids: frozenset[str] = frozenset()
    elsewhere: tuple[SignUp, ...] = ()  # the sign-ups that she must first be checked out of


def join_shift(request: JoinRequest, *, context: Context) -> SignUp:
    """Check the volunteer in or let her wait, and return her sign-up. A second tap changes nothing.

    A volunteer who has joined or waited, and has left since, is checked in again.

    Raises OwnCode, PairsUsed, JoiningOff, JoiningNotOpen and the errors of ``sign_up``.
    """
    row = _join_or_return(request, context)
    end_waits_elsewhere(row, request.ticket.at, context=context)
    return row


def _join_or_return(request: JoinRequest, context: Context) -> SignUp:
    ticket = request.ticket
    volunteer_id = request.sign_up.volunteer_id
    activity = get_shift_activity(ticket.shift_id, context.store)
    # Her replica may have arrived only after she showed the code, so ask the activity too.
    presenters = activity.get("code_presenters", {}).get(ticket.shift_id, [])
    if any(presenter["volunteer_id"] == volunteer_id for presenter in presenters):
        raise OwnCode()
    if person := context.store.people.get(volunteer_id):
        _check_can_use_code(ticket, activity, person, context)
    proof = _build_proof(ticket, shared_day=len(activity["shifts"]) > 1)
    claim = PresenceClaim(volunteer_id, device=request.device, proof=proof)
    message = replace(
        request.sign_up,
        arrival=_build_arrival(ticket, volunteer_id, is_newcomer=request.is_newcomer),
        check_in={
            **proof.open_check_in(ticket.at),
            **build_device_data(claim, proof, context.settings),
        },
    )
    try:
        if request.check_out_elsewhere:
            return sign_up_after_leaving(message, find_shift(activity, ticket.shift_id), context)
        return sign_up(message, context=context)
    except Refusal:
        # Her first tap has worked, even if the shift has ended or joining was turned off since.
        row = context.store.sign_ups.get_for_shift(ticket.shift_id, volunteer_id)
        if row is None or arrivals.arrival_state(row) not in ("joined", "waiting"):
            raise
    if can_return(row, ticket):
        return _return_while_waiting(ticket, claim, context=context)
    # A visitor's ticket works in any account, so it checks nobody in.
    if ticket.evidence != "visitor" and _is_after_check_out(row, ticket):
        check_in(claim, context=context)
        return required(context.store.sign_ups.get(row["_id"]))
    return row


def _build_proof(ticket: DoorTicket, *, shared_day: bool = False) -> Proof:
    method = "code" if ticket.evidence == "code" else "qr"
    return Proof(ticket.shift_id, method, shared_day, screen=ticket.screen)


def _is_after_check_out(row: SignUp, ticket: DoorTicket) -> bool:
    """Return whether the volunteer has checked out, and read this ticket's code afterwards."""
    departures = [interval["check_out_at"] for interval in list_valid_intervals(row)]
    return not row["open"] and bool(departures) and max(departures) <= ticket.at


def can_return(row: SignUp | None, ticket: DoorTicket) -> bool:
    """Return whether she left while she was waiting, and the ticket is from a later scan."""
    if row is None or arrivals.arrival_state(row) != "waiting":
        return False
    return _is_after_check_out(arrivals.as_admitted(row), ticket)


@retry_on_conflict
def _return_while_waiting(ticket: DoorTicket, claim: PresenceClaim, *, context: Context) -> SignUp:
    """Give her another uncounted check-in. Raises TooLate, PairsUsed."""
    row = required(context.store.sign_ups.get_for_shift(ticket.shift_id, claim.volunteer_id))
    if not can_return(row, ticket):  # a second tap was faster
        return row
    admitted = arrivals.as_admitted(row)
    check_in_rules = get_check_in_rules(context.settings)
    if refusal := check_in_refusal(admitted, ticket.at, check_in_rules):
        raise refusal
    proof = required(claim.proof)
    admitted["open"] = {
        **proof.open_check_in(ticket.at),
        **build_device_data(claim, proof, context.settings),
    }
    day = check_in_rules.day(ticket.at)
    admitted["pairs"] = admitted["pairs"] | {day: count_check_ins(admitted, day) + 1}
    return context.store.sign_ups.apply(
        Change(row, arrivals.uncounted_fields(admitted), context.clock())
    )


def _build_arrival(ticket: DoorTicket, volunteer_id: str, *, is_newcomer: bool) -> Arrival:
    waits_for: WaitReason | None = None
    if ticket.evidence == "code":
        waits_for = "digits"
    elif ticket.evidence == "visitor":
        waits_for = "registered" if is_newcomer else "signed_in"
    return {"volunteer_id": volunteer_id, "at": ticket.at, "waits_for": waits_for}


def _check_can_use_code(
    ticket: DoorTicket, activity: Activity, person: VolunteerReplica, context: Context
) -> None:
    """Apply the rules of a check-in that a sign-up lacks. Raises OwnCode, PairsUsed."""
    if ticket.shift_id in person.get("shown", ()):
        raise OwnCode()
    if len(activity["shifts"]) == 1:
        return
    check_in_rules = get_check_in_rules(context.settings)
    day = check_in_rules.day(ticket.at)
    rows = context.store.own_sign_ups.in_activity(person["_id"], activity["_id"])
    rows.pop(ticket.shift_id, None)  # a second tap must not count the first
    if sum(count_check_ins(row, day) for row in rows.values()) >= check_in_rules.pairs_a_day:
        raise PairsUsed(limit=check_in_rules.pairs_a_day)


def preview_joining(ticket: DoorTicket, volunteer_id: str, *, context: Context) -> JoinPreview:
    """Work out what joining would do, without writing. Raises NoSuchShift."""
    store = context.store
    activity = get_shift_activity(ticket.shift_id, store)
    shift = find_shift(activity, ticket.shift_id)
    own = store.sign_ups.get_for_shift(ticket.shift_id, volunteer_id)
    person = store.people.get(volunteer_id)  # None for a moment after her registration
    elsewhere: list[SignUp] = []
    if person:
        elsewhere = list_open_elsewhere(person, shift, ticket.at, context)
        person = {**person, "busy": list_busy_without(person, elsewhere)}
    try:
        opens_at, _ = context.settings.window_of(shift)
        eligibility.check_joining(activity, shift, context.clock(), opens_at)
        if person:
            _check_can_use_code(ticket, activity, person, context)
            _check_person(person, own, activity, shift, context)
    except Refusal as refusal:
        return JoinPreview(activity, shift, own, refusal)
    is_in_team = person is None or load_requirements(activity, context).is_in_team(person)
    arrival = _build_arrival(ticket, volunteer_id, is_newcomer=False)
    waits_for = arrivals.find_wait_reason(activity, arrival, is_in_team=is_in_team)
    full_role_ids = _find_full_roles(shift, own, context)
    if waits_for is None and len(full_role_ids) == len(shift["roles"]):
        waits_for = "full"
    return JoinPreview(activity, shift, own, None, waits_for, full_role_ids, tuple(elsewhere))


def _check_person(
    person: VolunteerReplica, own: SignUp | None, activity: Activity, shift: Shift, context: Context
) -> None:
    """Raise the refusal that a sign-up would get for its volunteer, whichever role she chose."""
    role = shift["roles"][0]
    row = build_sign_up(None, activity, shift, role, person, own, context.clock(), context.settings)
    load_requirements(activity, context).check(person, row | {"team_waived": True})
    if own and own["status"] not in ("applied", "waitlisted"):
        rules.check_can_sign_up_again(own)
    elif arrivals.arrival_state(own) == "turned_away":
        raise rules.WasDeclined()
    check_can_arrive(row, person, context)


def _find_full_roles(shift: Shift, own: SignUp | None, context: Context) -> frozenset[str]:
    """Return the roles that have no free place, or somebody else on their waitlist."""
    place_ids = [counter_id(shift["shift_id"], role["role_id"]) for role in shift["roles"]]
    own_role_id = own["role_id"] if own and own["status"] == "waitlisted" else None
    full_role_ids = set()
    for counter in context.store.places.get_many(place_ids).values():
        others_waiting = counter["waiting"] - (counter["role_id"] == own_role_id)
        if counter["taken"] >= counter["places"] or others_waiting:
            full_role_ids.add(counter["role_id"])
    return frozenset(full_role_ids)


def can_note_departure(row: SignUp | None, ticket: DoorTicket) -> bool:
    """Return whether she is waiting, and the ticket is from a later scan than her check-in."""
    if row is None or arrivals.arrival_state(row) != "waiting" or ticket.evidence == "visitor":
        return False
    opened = arrivals.as_admitted(row)["open"]
    return opened is not None and opened["at"] + REPEAT_WINDOW <= ticket.at <= row["closes_at"]


@retry_on_conflict
def note_departure(ticket: DoorTicket, volunteer_id: str, *, context: Context) -> SignUp:
    """Check out a volunteer who leaves before the organiser has decided. Raises NotWaiting."""
    row = context.store.sign_ups.get_for_shift(ticket.shift_id, volunteer_id)
    if row is None or arrivals.arrival_state(row) != "waiting":
        raise NotWaiting()
    if is_retry(row) or arrivals.has_left_door(row):
        return row
    if not can_note_departure(row, ticket):
        raise NotWaiting()
    admitted = arrivals.as_admitted(row)
    interval = _build_proof(ticket).close_check_in(admitted, ticket.at)
    admitted["arrival"] = {**required(row["arrival"]), "left_at": ticket.at}
    fields = arrivals.uncounted_fields(with_closed_interval(admitted, interval))
    return context.store.sign_ups.apply(Change(row, fields, context.clock()))
