"""The input that both the pages and the API accept."""

from services.activities.core.sign_ups.schemas import ResponsesInput
from shared.web.schemas import WholeNumber


class StandInInput(ResponsesInput):
    """As for a sign-up. Someone who is waiting or has applied may leave out the responses."""

    agreement_version = WholeNumber(load_default=None, allow_none=True, min=1)
