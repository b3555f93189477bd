"""Build the caller's request to stand in, for the pages and the API."""

from services.activities.core.sign_ups.operations.sign_up_request import SignUpRequest
from services.activities.core.sign_ups.schemas import to_responses
from shared.json_types import JsonDict
from shared.web import current


def to_request(body: JsonDict, shift_id: str) -> SignUpRequest:
    """Build the caller's request from a loaded StandInInput."""
    return SignUpRequest(
        shift_id,
        current().volunteer_id,
        responses=to_responses(body),
        agreement_version=body["agreement_version"],
    )
