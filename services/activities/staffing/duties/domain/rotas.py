"""An imported rota: its turns as they were read, the answers given, and what is still open.

A turn that cannot be placed in a shift has an ``Issue``: a question for staff, or a note that only
explains. For a date in another month, the answer HERE means this month after all, and THERE the
other one.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, datetime
from typing import Literal, NotRequired, TypedDict

from shared.ids import id_from
from shared.refusal import Conflict, Invalid, NotFound, Refusal
from shared.rotas.records import Role, Source, Turn, UnusedText

MAX_ROTAS = 20
KEPT_DAYS = 60
SKIP = "skip"
YES = "yes"
ALL = "all"
HERE = "here"
THERE = "there"
EACH = "each"
REOPENED = "ask"  # the answer about a name that keeps it from being matched automatically

QuestionKind = Literal[
    "month", "months", "week", "weekday", "place", "role", "text", "texts", "mark", "shift",
    "person", "remark", "replace",
]  # fmt: skip
NoteKind = Literal[
    "no_day", "unread", "bad_day", "no_shift", "refused", "moved", "leader", "signer", "note", "off"
]


class NoSuchRota(NotFound):
    zh = "未找到这次导入，它可能已被撤销。"
    en = "That import was not found. It may have been undone."


class RotaMissing(Invalid):
    zh = "请上传值班表文件，或粘贴值班表的文字，只选一种方式。"
    en = "Either choose a file or paste the rota."


class RotaWithoutNames(Invalid):
    zh = "没有找到姓名或排班记号。请检查是否选错了文件，或只复制了表头。"
    en = "No names or marks were found. Check that this is the rota, and that you copied all of it."


class TooManyRotas(Conflict):
    zh = "一个月最多导入{limit}次。请先撤销不需要的导入。"
    en = "A month can have at most {limit} imports. Undo one that you do not need."


class QuestionClosed(Conflict):
    zh = "这个问题已经处理过了，请查看最新结果。"
    en = "This question has been settled meanwhile. Check the result."


class AttendanceRecorded(Conflict):
    zh = (
        "{name}在这份值班表的班次已有考勤，不能整体换人。请在“考勤”中更正，以后的班次在月历中调整。"
    )
    en = (
        "{name} already has attendance for a shift of this rota. Correct it under Attendance, and "
        "change coming shifts in the calendar."
    )


class AnswerUnknown(Invalid):
    zh = "请选择其中一项。"
    en = "Choose one of the options."


class StoredSlot(TypedDict):
    days: list[list[int]]  # the first and the last, each as a Day
    weekdays: list[int]
    shifts: list[str]
    year: int
    months: list[int]
    week: int
    week_label: str
    is_weekly: bool


class StoredTurn(TypedDict):
    texts: list[str]  # all that quotes the file, which an erasure edits; see stored_rotas.py
    slot: StoredSlot
    is_off: bool
    role: Role
    done: list[str]  # ids of the cells that have this person, by this import or before it
    unused: NotRequired[list[int]]  # positions in the rota's ``unused_text``
    volunteer_id: NotRequired[str]  # whom its name was taken for, so that her erasure finds it


class StoredText(TypedDict):
    texts: list[str]  # its cell, the text and its unused words, which an erasure edits
    source: Source
    is_pressing: bool
    slots: list[StoredSlot]
    needs_days: NotRequired[bool]


class Rota(TypedDict):
    """A document of the ``duty_rotas`` collection. The file itself is not kept."""

    _id: str
    duty_id: str
    month: str
    read_for: str  # the month that it was uploaded to; another if it was passed on from there
    at: datetime
    file_name: str  # empty if it was pasted
    turns: list[StoredTurn]  # none once its list is closed
    answers: dict[str, str]  # by the key of the question
    unused_text: NotRequired[list[StoredText]]


@dataclass(frozen=True, slots=True)
class Issue:
    """Why a turn is not placed. Those with one ``key`` are one question, or were skipped by it."""

    kind: QuestionKind | NoteKind
    subject: str = ""
    options: tuple[str, ...] = ()
    key: str = ""
    is_skipped: bool = False
    refusal: Refusal | None = None
    text: UnusedText | None = None
    days: tuple[date, ...] = ()  # that staff may tick instead of choosing an option


@dataclass(frozen=True, slots=True)
class Unplaced:
    turn: Turn
    day: date | None
    issue: Issue


class NotPlaced(Exception):
    """Raised by a step of placing a turn that cannot go on."""

    def __init__(self, issue: Issue) -> None:
        super().__init__(issue.kind)
        self.issue = issue


def question_key(kind: QuestionKind, *subject: str) -> str:
    return id_from(kind, *subject)


def ask(
    rota: Rota, kind: QuestionKind, subject: str, options: Sequence[str], *, about: str = ""
) -> str:
    """Return the answer. ``about`` tells equal subjects apart. Raises NotPlaced without one."""
    key = question_key(kind, subject, about)
    answer = rota["answers"].get(key)
    if kind == "mark" and answer not in (*options, SKIP):
        answer = None  # it was remembered for a shift that the duty does not have now
    if answer is None or answer == SKIP:
        raise NotPlaced(Issue(kind, subject, (*options, SKIP), key, is_skipped=answer == SKIP))
    return answer
