"""Decide whether an imported honour or training record is one that is stored already.

Records are on the same subject if their title and ``unit`` (the awarding body or provider) are
equal and their dates overlap. A row that only omits details of such a record, such as its level, is
already stored. One that says "city" where the record says "county" is a conflict.
"""

from collections.abc import Iterable, Mapping
from typing import Any, NamedTuple

from shared.refusal import Conflict
from shared.time.periods import first_day, overlaps

Record = Mapping[str, Any]
_DETAILS = {
    "date": ("日期", "date"),
    "level": ("级别", "level"),
    "minutes": ("时长", "duration"),
    "content": ("内容", "content"),
}


class Content(NamedTuple):
    """Everything that a list says about an honour or training; blank values are "" or 0."""

    title: str
    unit: str
    date: str
    level: str
    minutes: int
    content: str


class RecordDiffers(Conflict):
    zh = "此人已有{date:date}的“{title}”，但{zh}与此行不同。如原记录有误，请先撤销再导入。"
    en = (
        "This person already has “{title}” of {date:date}, but this row differs in: {en}. If that "
        "record is wrong, revoke it first."
    )


def content_of(record: Record) -> Content:
    level, minutes, text = (record.get(name) for name in ("level", "minutes", "content"))
    return Content(
        record["title"], record["unit"], record["date"], level or "", minutes or 0, text or ""
    )


def is_stored(new: Content, stored: Iterable[Record], occurrence: int | None = None) -> bool:
    """Return whether a record, even a revoked one, has all that the row says.

    A row that is the ``occurrence``-th of its kind needs that many identical records.
    """
    records = _on_same_subject(new, stored)
    if occurrence:
        return records.count(new) >= occurrence
    return any(not _differences(new, old) for old in records)


def check_no_conflict(new: Content, stored: Iterable[Record]) -> None:
    """Raise RecordDiffers if an unrevoked record is on the same subject.

    Two trainings that both state their content, and differ in it, are separate sessions. Call this
    only if ``is_stored`` is false, because the error must name a difference.
    """
    for old in _on_same_subject(new, (row for row in stored if not row.get("revoked"))):
        if not (new.content and old.content and new.content != old.content):
            zh, en = zip(*(_DETAILS[name] for name in _differences(new, old)), strict=True)
            raise RecordDiffers(
                field="title", title=old.title, date=old.date, zh="、".join(zh), en=", ".join(en)
            )


def _on_same_subject(new: Content, stored: Iterable[Record]) -> list[Content]:
    namesakes = (row for row in stored if (row["title"], row["unit"]) == (new.title, new.unit))
    return [content_of(row) for row in namesakes if overlaps(row["date"], new.date)]


def _differences(new: Content, old: Content) -> list[str]:
    if old.date == first_day(new.date).isoformat():  # how release 0.3 read a cell showing a month
        new = new._replace(date=old.date)
    return [name for name in _DETAILS if getattr(new, name) not in ("", 0, getattr(old, name))]
