"""The input that both the pages and the API accept."""

from shared.web.schemas import Input, Prose


class ApplyBody(Input):
    """The reason for applying a simulation, shown to volunteers on each reversal."""

    reason = Prose(required=True, min=2, max=500)
