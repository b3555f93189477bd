"""The input that both the pages and the API accept."""

from shared.web.schemas import Input, Instant


class ClockConfirmation(Input):
    """The present time, from a clock other than the server's."""

    time = Instant(required=True)
