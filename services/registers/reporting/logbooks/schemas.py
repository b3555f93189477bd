"""The input that both the pages and the API accept."""

from shared.web.schemas import Input, Prose


class RegisterExport(Input):
    reason = Prose(required=True, min=2, max=200)
