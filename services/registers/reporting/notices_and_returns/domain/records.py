"""The stored records of notices and returns. Numbers are exact decimals, stored as text.

For example, a town passes a county's notice on to its villages. If they answer 20 and the town
enters 5, its answer has 25 in ``figures``, 5 in ``own_figures``, and the villages' 20 in ``parts``.
"""

from datetime import datetime
from typing import Literal, NotRequired, TypedDict

NOTICES_URL = "/desk/office-notices"
RETURNS_URL = "/desk/returns"
MAX_RECIPIENTS = 1000
MAX_INDICATORS = 40
MAX_ATTACHMENTS = 10
MAX_COLUMNS = 8
MAX_ROWS = 100
MAX_CELL_LENGTH = 200


class Column(TypedDict):
    name: str
    kind: Literal["text", "number"]


class ReportPeriod(TypedDict):
    year: int
    half: int | None


class Asks(TypedDict):
    """The things that a notice asks for. ``first`` and ``last`` bound the indicators' period."""

    indicators: list[str]
    first: str | None
    last: str | None
    columns: list[Column]
    has_many_rows: bool
    needs_file: bool
    report: ReportPeriod | None


class Attachment(TypedDict):
    attachment_id: str
    name: str
    size: int
    notice_id: NotRequired[str]
    """The notice that stores the file, if this one was passed on from it."""


class Notice(TypedDict):
    _id: str
    organisation_id: str
    organisation_path: str
    by: str
    at: datetime
    status: Literal["open", "withdrawn"]
    title: str
    text: str
    due: str
    asks: Asks
    attachments: list[Attachment]
    above: list[str]
    """The notices that this one was passed on from, starting with the original."""
    return_id: str | None
    """The sender's own return, if this notice was passed on."""
    task_id: str | None
    """The plan item that this notice assigns."""


class Row(TypedDict):
    """A row of the notice's table, and the organisation that entered it."""

    organisation_id: str
    cells: list[str]


class ItemProgress(TypedDict):
    zh: str
    en: str
    reached: float
    wanted: float


class Answer(TypedDict):
    """One version of an answer. ``figures`` and ``rows`` include what was collected from below."""

    version: int
    changed_in: NotRequired[int]
    """The version that first had this content, if this one only repeats it."""
    revision: int
    """The return's revision just after this answer."""
    author_id: str
    sent_at: datetime
    day: str
    is_on_behalf: bool
    is_own_part: bool
    """Whether the own values were entered as a part to add to the collected ones."""
    covers: list[str]
    """The organisations that it answered for: those below it, and those that it collected."""
    collected_ids: NotRequired[list[str]]
    """The organisations among ``covers`` that the collected answers were for."""
    parts: dict[str, dict[str, str]]
    """The shares of ``figures`` that were collected, by the organisation that entered each."""
    figures: dict[str, str]
    own_figures: dict[str, str]
    counted: dict[str, str]
    """The own part as the records gave it. Confidential counts are not stored."""
    rows: list[Row]
    own_rows: list[list[str]]
    files: list[Attachment]
    note: str
    item_status: str | None
    progress: list[ItemProgress]


class Receipt(TypedDict):
    by: str
    at: datetime


class Rejection(Receipt):
    reason: str


class Return(TypedDict):
    """A recipient's part in a notice, whose title, due day and sender it repeats for lists."""

    _id: str
    organisation_id: str
    organisation_path: str
    at: datetime
    status: Literal["waiting", "answered", "sent_back", "withdrawn"]
    notice_id: str
    original_id: str
    """The notice that all passing on began with."""
    sender_id: str
    title: str
    due: str
    needs_answer: bool
    is_awaited: bool
    """Whether it is a task of the recipient: unread, unanswered, sent back or outdated."""
    revision: int
    """Rises with every answer and rejection, also of the collected returns."""
    readers: list[Receipt]
    reminded_on: str | None
    first_answered_on: str | None
    passed_on_id: str | None
    collects: list[str]
    """The returns whose answers are added to this one's own part."""
    report: ReportPeriod | None
    task_id: str | None
    """The recipient's copy of the assigned plan item."""
    answer: Answer | None
    sent_back: Rejection | None
    is_restated: NotRequired[bool]
    """Whether the work report has other figures than the answer, after a move (see shares.py)."""


def no_asks() -> Asks:
    return {
        "indicators": [],
        "first": None,
        "last": None,
        "columns": [],
        "has_many_rows": False,
        "needs_file": False,
        "report": None,
    }


def has_form(asks: Asks) -> bool:
    """Check whether the notice asks for anything that is entered in the answer form."""
    return bool(asks["indicators"] or asks["columns"] or asks["needs_file"])
