"""Base classes for domain errors, which carry a user-facing message in both languages.

This module uses only the standard library, so domain code may import it.
"""

import re
from contextvars import ContextVar
from datetime import date, datetime
from string import Formatter
from typing import Any, ClassVar, Self

is_key_calling: ContextVar[bool] = ContextVar("is_key_calling", default=False)
"""Whether the request carries an API key. Errors raised meanwhile are worded for a program."""


_ISO_DATE = re.compile(r"(\d{4}-\d\d-\d\d)(?:[ T](\d\d:\d\d))?")


def write_date(value: object, language: str) -> str:
    """Write a date or a local time as pages do. Other values, such as "09:00", stay as they are.

    >>> write_date("2026-05-04", "zh"), write_date("2026-05-04 09:00", "en")
    ('2026年5月4日', '4 May 2026, 09:00')
    """
    match = _ISO_DATE.fullmatch(str(value))
    if match is None:
        return str(value)
    try:
        day = date.fromisoformat(match[1])
    except ValueError:  # a refusal may quote a date that does not exist
        return str(value)
    time = match[2]
    if language == "zh":
        return f"{day.year}年{day.month}月{day.day}日" + (f" {time}" if time else "")
    return f"{day.day} {day:%b} {day.year}" + (f", {time}" if time else "")


def write_amount(value: float) -> str:
    """Write money or a count: 20,000 or 1,200.50."""
    return f"{value:,.2f}".removesuffix(".00")


class _MessageFormatter(Formatter):
    """Writes ``{day:date}``, ``{yuan:amount}`` and lists in a message's own language."""

    def __init__(self, language: str) -> None:
        self._language = language

    def format_field(self, value: Any, format_spec: str) -> str:
        if format_spec == "date":
            return write_date(value, self._language)
        if format_spec == "amount":
            return write_amount(value)
        if isinstance(value, list):
            separator = "、" if self._language == "zh" else ", "
            return separator.join(self.format_field(item, format_spec) for item in value)
        return format(value, format_spec)


class Refusal(Exception):
    """A domain error. ``zh`` and ``en`` are message templates filled from the keyword arguments.

    Pass several values as a list, and write a date as ``{day:date}``, so that each language gets
    its own punctuation and form.

    ``field`` names the input at fault, as the caller sent it, or is None for the whole request.
    ``problem_type`` is the error's name in the API: the class name in kebab case, unless the class
    sets it to keep a published name.
    """

    zh: ClassVar[str] = "无法完成。"
    en: ClassVar[str] = "This action could not be completed."
    for_staff: ClassVar[tuple[str, str] | None] = None
    """Templates for staff and programs, if ``zh`` and ``en`` address the volunteer as "you"."""
    for_key: ClassVar[tuple[str, str] | None] = None
    """Templates for an API key, in place of ``for_staff``."""
    _templates: tuple[str, str] | None = None
    problem_type: ClassVar[str] = "refusal"
    note = ("", "")
    """A Chinese and an English addition to the message. It is left out of logs."""
    questions: tuple[Any, ...] = ()
    """The ``shared.imports.questions.Question`` objects whose answers would resolve the error."""
    can_decide_alone = False
    """Whether the request would succeed with a reason; see shared/sole_decisions."""
    waits_until: datetime | None = None
    """When the caller may decide alone, if only a colleague's recent departure prevents that."""
    retry_seconds: ClassVar[int | None] = None
    """The API's ``Retry-After`` for a conflict that ends by itself."""

    def __init_subclass__(cls) -> None:
        if "problem_type" not in vars(cls):
            cls.problem_type = re.sub(r"(?<!^)(?=[A-Z])", "-", cls.__name__).lower()

    def __init__(self, *, field: str | None = None, **facts: object) -> None:
        self.field = field
        self.facts = facts
        if is_key_calling.get():
            self._templates = self.for_key or self.for_staff
        super().__init__(self.text("en"))

    def word_for_staff(self) -> Self:
        """Word this error for someone who acts for the volunteer, and return it."""
        self._templates = self._templates or self.for_staff
        return self

    def asking(self, *questions: Any) -> Self:
        """Attach questions, and return this error."""
        self.questions = questions
        return self

    def text(self, language: str) -> str:
        """Return the message in ``language`` ("zh" or "en")."""
        zh, en = self._templates or (self.zh, self.en)
        template, note = (zh, self.note[0]) if language == "zh" else (en, self.note[1])
        return _MessageFormatter(language).vformat(template, (), self.facts) + note


class Invalid(Refusal):
    """Raised when the input is invalid regardless of stored state."""

    zh = "输入有误。"
    en = "The input is not valid."


class NotFound(Refusal):
    """Raised when a record does not exist or is hidden from the caller."""

    zh = "未找到该记录。"
    en = "Record not found."


class Forbidden(Refusal):
    """Raised when the caller lacks permission."""

    zh = "没有权限。"
    en = "You do not have permission to do this."


class Conflict(Refusal):
    """Raised when a record's current state does not allow the action."""

    zh = "这条记录目前的状态不允许此操作。请刷新页面，查看最新情况。"
    en = "The current status does not allow this action."


class Changed(Conflict):
    """Raised when the record changed since the caller read it (If-Match)."""

    zh = "内容已被他人修改，请刷新后重试。"
    en = "Someone else has changed this record. Refresh it and make your change again."


class TooLarge(Refusal):
    """Raised when the input exceeds a size limit."""

    zh = "内容过大。"
    en = "The content is too large."


class NotYet(Refusal):
    """Raised when a retry will succeed shortly, for example once a replica has caught up."""

    zh = "刚才的改动还在处理，请过几秒钟再试。"
    en = "The data is still being updated. Please try again in a moment."


class TooMany(Refusal):
    """Raised on overload or rate limiting. ``seconds`` is the time to wait before retrying."""

    zh = "操作太频繁或系统正忙，请稍后重试。"
    en = "Too many requests. Please try again in a moment."

    def __init__(self, *, field: str | None = None, seconds: int = 1, **facts: object) -> None:
        self.seconds = seconds
        super().__init__(field=field, seconds=seconds, **facts)
