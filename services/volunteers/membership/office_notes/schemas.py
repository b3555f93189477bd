"""The input that both the pages and the API accept."""

from services.volunteers.membership.office_notes.domain import MAX_LENGTH
from shared.web.schemas import Input, Prose


class OfficeNoteInput(Input):
    """The whole note. An empty one removes it."""

    note = Prose(min=0, max=MAX_LENGTH, required=True)
