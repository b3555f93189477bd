"""The input that both the pages and the API accept."""

from shared.web.schemas import Input, Instant


class UndoEveryoneInput(Input):
    """The check-ins to undo, by the time ``at`` that their response gave."""

    at = Instant(required=True)
