"""Pass a desk seat to a cadre's successor, as far as the rules of appointment allow.

A member who sits alone may propose and confirm a colleague. So if she hands over her own work, her
successor takes the seat in the transaction that ends hers. In every other case the sender only
proposes the successor, and confirms her only if the sender could do so on the desk's own page.

Cases belong to the desk, and so need no change. Their exclusions apply as at any appointment.
"""

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace
from datetime import datetime
from typing import NamedTuple

from pymongo.client_session import ClientSession

from services.registers.casework.rights_desk.cases.exclusions import must_not_know
from services.registers.casework.rights_desk.cases.fields import KEEP_FROM
from services.registers.casework.rights_desk.cases.members import DESK_MEMBERS
from services.registers.casework.rights_desk.cases.policy import own_desks
from services.registers.casework.rights_desk.cases.upkeep import desk_types
from services.registers.casework.rights_desk.domain.desks import Desk
from services.registers.casework.rights_desk.domain.ties import served_until_hand_over
from services.registers.context import Context
from shared.cases import SYSTEM, CaseRepository, CaseView
from shared.ids import id_from
from shared.refusal import Refusal
from shared.replicas.work_handovers import HandedOverWork
from shared.security.auth import Grant, Identity


class Parties(NamedTuple):
    """The people of a hand-over that is not yet complete. Its successor may be unknown."""

    predecessor_id: str
    sender_id: str
    successor_id: str | None


class PassingSeat(NamedTuple):
    """A predecessor's place on one desk."""

    desk: Desk
    seat_id: str | None
    """None if she has left the desk already."""
    colleague_ids: list[str]
    passes_at_once: bool


class SeatPreview(NamedTuple):
    """A seat with its unfinished cases, which are counted only for a member of that desk."""

    desk: Desk
    colleague_ids: list[str]
    passes_at_once: bool
    unfinished: int
    next_due: datetime | None
    withheld: int
    """The number of unfinished cases that the successor must not know of."""


def pass_seats(handover: HandedOverWork, context: Context, session: ClientSession) -> None:
    """Appoint or propose the successor to each of the predecessor's desks."""
    appointments = CaseRepository(DESK_MEMBERS, context, session)
    for seat in _list_seats(handover.predecessor_id, handover.by, handover.paths, context):
        is_seated = False
        # If refused, the appointment awaits a confirmation, or the successor can no longer serve.
        with suppress(Refusal):
            _appoint(seat, handover, appointments)
            is_seated = True
        if seat.seat_id and (is_seated or "roles" in handover.parts):
            appointments.apply(seat.seat_id, "end", by=SYSTEM)


def _appoint(seat: PassingSeat, handover: HandedOverWork, appointments: CaseRepository) -> None:
    """Propose and confirm the successor. Raises the refusals of either step."""
    # The volunteers service has checked the sender's role, which she may have given up since.
    grants = tuple(Grant("coordinator", path) for path in handover.paths)
    sender = Identity(handover.by, "", grants)
    values = {"volunteer_id": handover.successor_id, "organisation_id": seat.desk.id}
    earlier = appointments.find_one({**values, "status": {"$in": ["open", "active"]}}, by=SYSTEM)
    appointment = earlier or appointments.create(
        values, by=sender, case_id=id_from(handover.id, seat.desk.id), check_people=False
    )
    if appointment["status"] == "open":
        confirmer = SYSTEM if seat.passes_at_once else sender
        appointments.apply(appointment["_id"], "confirm", by=confirmer)


def _list_seats(
    predecessor_id: str, sender_id: str, paths: Sequence[str], context: Context
) -> list[PassingSeat]:
    """List her seats in these subtrees. For a superior, add the desks that she has left empty."""
    store = context.store
    tree = store.desks.tree()
    predecessor = store.replicas.person(predecessor_id) or {}
    is_own = sender_id == predecessor_id
    where = {"volunteer_id": predecessor_id, "active": {"$ne": None}}
    seats: dict[str, PassingSeat] = {}
    # The newest appointment to a desk comes first.
    for row in CaseRepository(DESK_MEMBERS, context).iterate(where, by=SYSTEM):
        desk = tree.by_id[row["organisation_id"]]
        path = store.replicas.path_of(row)
        if desk.id in seats or not path.startswith(tuple(paths)):
            continue
        colleague_ids = [key for key in desk.eligible_ids() if key != predecessor_id]
        if row["status"] == "active":
            has_served = served_until_hand_over(predecessor, path, row["active"]["at"])
            at_once = is_own and has_served and not colleague_ids
            seats[desk.id] = PassingSeat(desk, row["_id"], colleague_ids, at_once)
        elif not (is_own or colleague_ids):
            seats[desk.id] = PassingSeat(desk, None, [], passes_at_once=False)
    return [*seats.values()]


def preview_seats(
    parties: Parties,
    paths: Sequence[str],
    reader: Identity,
    context: Context,
) -> list[SeatPreview]:
    """Describe what would become of the predecessor's seats, as far as the reader may know."""
    predecessor_id, sender_id, successor_id = parties
    own_ids = {desk.id for desk in own_desks(reader, context)}
    successor = context.store.desks.person(successor_id) if successor_id else None
    previews = []
    for seat in _list_seats(predecessor_id, sender_id, paths, context):
        cases = _list_unfinished(seat.desk, reader, context) if seat.desk.id in own_ids else []
        deadlines = [case["next_due"] for case in cases if case.get("next_due")]
        withheld = [
            case
            for case in cases
            if successor and (successor.is_excluded(case) or must_not_know(successor.name, case))
        ]
        previews.append(
            SeatPreview(
                seat.desk,
                seat.colleague_ids,
                seat.passes_at_once,
                unfinished=len(cases),
                next_due=min(deadlines, default=None),
                withheld=0 if seat.colleague_ids else len(withheld),
            )
        )
    return previews


def _list_unfinished(desk: Desk, reader: Identity, context: Context) -> list[CaseView]:
    cases: list[CaseView] = []
    for case_type in desk_types():
        # Lists disclose an encrypted field only if ``list_fields`` names it.
        names = ("keep_from",) if KEEP_FROM in case_type.fields else ()
        repository = CaseRepository(replace(case_type, list_fields=names), context)
        states = [state for state in case_type.states if not case_type.is_final(state)]
        where = {"organisation_id": desk.id, "status": {"$in": states}}
        cases += repository.iterate(where, by=reader)
    return cases
