"""Record the caller's check-in or check-out, for the pages and the API."""

from services.activities.context import Context
from services.activities.core.attendance.domain.records import CheckInView
from services.activities.core.attendance.domain.scan_readings import Action
from services.activities.core.attendance.domain.tickets import DoorTicket
from services.activities.core.attendance.operations.joining import JoinRequest, join_shift
from services.activities.core.attendance.operations.proofs import PresenceClaim
from services.activities.core.attendance.operations.returned_tickets import spend_ticket
from services.activities.core.attendance.operations.scans import record_choice, record_explicit
from services.activities.core.programme.domain.location import Point
from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.core.sign_ups.operations.sign_up_request import SignUpRequest
from services.activities.core.sign_ups.schemas import to_responses
from shared.json_types import JsonDict
from shared.web import current


def record_claim(body: JsonDict, action: Action, context: Context) -> CheckInView:
    """Record a check-in or check-out. ``body`` is a validated ClaimInput.

    It has a ``choice`` if the volunteer picked one meaning of her scan, such as "continue" to stay
    for the next shift. Otherwise ``action`` applies to the shift that the request names.
    """
    if choice := body.pop("choice", None):
        return record_choice(build_claim(body), action, choice, context=context)
    return record_explicit(build_claim(body), action, context=context)


def join_with_ticket(
    ticket: DoorTicket, body: JsonDict, context: Context, *, is_newcomer: bool = False
) -> SignUp:
    """Join the ticket's shift as the caller. ``body`` is a validated JoiningInput."""
    sign_up = SignUpRequest(
        ticket.shift_id,
        current().volunteer_id,
        body["role_id"],
        responses=to_responses(body),
        agreement_version=body["agreement_version"],
    )
    with spend_ticket(ticket, sign_up.volunteer_id, context) as spent:
        request = JoinRequest(
            spent, sign_up, body["device"], is_newcomer, body["check_out_elsewhere"]
        )
        return join_shift(request, context=context)


def build_claim(body: JsonDict) -> PresenceClaim:
    """Build the caller's evidence of being on site (a code or location) from the request."""
    latitude = body.pop("latitude", None)
    longitude = body.pop("longitude", None)
    location = None if latitude is None else Point(latitude, longitude)
    caller = current()
    return PresenceClaim(volunteer_id=caller.volunteer_id, phone=location, by=caller, **body)
