"""Types, limits and errors of bulletins.

A stored bulletin holds only its activities, its number and what the office typed. The text is
written from the activities whenever it is read, so it follows corrections and privacy choices.
"""

from collections.abc import Mapping
from datetime import datetime
from typing import Any, NamedTuple, NotRequired, TypedDict, cast

from shared.ids import id_from
from shared.refusal import Conflict, Invalid, NotFound

MAX_ACTIVITIES = 40
MAX_PHOTOS = 40
MAX_NUMBER = 999
HOUSE_STYLE = ("masthead", "issuer", "recipients")
"""The choices that an organisation's next bulletin takes over."""
_BY_ID = ("summaries", "captions")


class Choices(TypedDict, total=False):
    """The values that the office typed in place of the proposed ones."""

    masthead: str
    issuer: str
    recipients: str
    contributor: str
    headline: str
    number: int  # always set once the bulletin is issued
    issued_on: str  # YYYY-MM-DD; likewise
    photo_ids: list[str]
    summaries: dict[str, str]  # by section id
    captions: dict[str, str]  # by photo id
    names_checked: bool  # the writer found no erased volunteer's name in the texts


class Bulletin(TypedDict):
    """A document of the ``bulletins`` collection."""

    _id: str  # derived from the organisation and the activities
    organisation_id: str
    organisation_path: str
    activity_ids: list[str]  # a duty's day stands for the duty in that month
    month: str | None  # YYYY-MM, to which a bulletin about several activities is limited
    choices: Choices
    shelter_ids: list[str]  # the sections that were at a shelter when the choices were saved
    created_at: datetime
    revision: int
    year: NotRequired[int]  # of its number; absent in a draft
    issued_by: NotRequired[str]
    commands: NotRequired[list[str]]  # see shared/storage/repeats.py


class Photo(NamedTuple):
    photo_id: str
    activity_id: str
    caption: str
    width: int
    height: int


class Section(NamedTuple):
    """The part of a bulletin about one activity. ``heading`` is empty if there is no other."""

    heading: str
    paragraphs: list[str]
    photos: list[Photo]


class Paper(NamedTuple):
    """Everything that a bulletin prints."""

    language: str
    masthead: str
    number_line: str
    issuer: str
    date_line: str
    headline: str
    introduction: str
    sections: list[Section]
    recipients_line: str
    contributor_line: str

    @property
    def photos(self) -> list[Photo]:
        return [photo for section in self.sections for photo in section.photos]

    @property
    def body(self) -> str:
        """The paragraphs below the headline, as plain text."""
        parts = [(section.heading, *section.paragraphs) for section in self.sections]
        lines = [self.introduction, *(line for part in parts for line in part)]
        return "\n\n".join(filter(None, lines))

    @property
    def text(self) -> str:
        """The headline and the body, to paste into a chat."""
        return f"{self.headline}\n\n{self.body}"


def with_changes(choices: Choices, changes: Mapping[str, Any]) -> Choices:
    """Return the choices after an edit, in which None restores a proposed value."""
    stored: Mapping[str, Any] = choices
    merged = {**stored, **changes}
    for name in _BY_ID:
        texts = {**stored.get(name, {}), **changes.get(name, {})}
        merged[name] = {key: text for key, text in texts.items() if text is not None} or None
    return cast(Choices, {name: value for name, value in merged.items() if value is not None})


def edit_choices(bulletin: Bulletin, changes: Mapping[str, Any]) -> Choices:
    """Return a bulletin's choices after an edit. An issued one always has a number and a date."""
    choices = with_changes(bulletin["choices"], changes)
    if "year" in bulletin:
        choices.setdefault("number", bulletin["choices"]["number"])
        choices.setdefault("issued_on", bulletin["choices"]["issued_on"])
    return choices


def house_style(latest: Bulletin | None) -> Choices:
    """Return the choices that a new bulletin takes over from the organisation's latest."""
    choices: Mapping[str, Any] = latest["choices"] if latest else {}
    return cast(Choices, {name: choices[name] for name in HOUSE_STYLE if name in choices})


def news_id_of(bulletin_id: str) -> str:
    """Return the id of the one news item that the bulletin's text is published as."""
    return id_from("news", bulletin_id)


class NoSuchBulletin(NotFound):
    zh = "没有这份简报，可能已被删除。"
    en = "This bulletin does not exist or has been deleted."


class NothingToReport(Conflict):
    zh = "“{title}”还没有结束、已取消，或是没有考勤记录的值班，不能写入简报。"
    en = (
        "“{title}” cannot be in a bulletin: it is not over, was cancelled, or is a duty without "
        "attendance."
    )


class NotUnderIssuer(Invalid):
    zh = "所选活动中，有的不属于编发单位及其下级。请取消勾选，另写一期简报。"
    en = "Not all of these activities belong to the issuing organisation. Write separate bulletins."


class BulletinNumberTaken(Conflict):
    zh = "{year}年第{number}期已被另一份简报使用。请改为第{free}期，或先删除那一份简报。"
    en = (
        "Another bulletin is No. {number} of {year}; the next number is {free}. To reuse the "
        "number, delete that bulletin first."
    )


class BulletinNotIssued(Conflict):
    zh = "这份简报还没有期号。请在简报页面点“下载 Word”，系统会自动编号。"
    en = "This bulletin has no number yet. Issue it first."


class NotInBulletin(Invalid):
    zh = "所选照片或活动不能用于这份简报，可能没有勾选，或已被删除。"
    en = "That photo or activity is not in this bulletin. It may be unticked or deleted."


class TooLongForNews(Invalid):
    zh = "新闻标题最多{title}个字，正文最多{text}个字。请缩短标题或正文后再发布。"
    en = "A news item has up to {title} characters of title and {text} of text. Shorten them first."
