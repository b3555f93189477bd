"""The types with which a service describes the records to put in its annual archive."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import NamedTuple

from shared.security.auth import Identity
from shared.storage.archives import Notice

RETENTION_CLASSES = {
    "Y": ("永久", "Permanent"),
    "D30": ("30年", "30 years"),
    "D10": ("10年", "10 years"),
}

KIND_NAMES = {"office": "办公文书", "activities": "志愿服务活动"}
"""The Chinese name of each kind of package."""


class Series(NamedTuple):
    """A subject (问题), with its code in file numbers and its suggested retention class."""

    code: str
    zh: str
    en: str
    retention: str


SERIES = {
    "reports": Series("JHZ", "计划和总结", "Plans and reports", "Y"),
    "awards": Series("PXB", "评选表彰", "Awards", "Y"),
    "registers": Series("GZT", "工作台账", "Registers", "D30"),
    "projects": Series("XMZ", "项目和阵地", "Projects and venues", "D30"),
    "activities": Series("ZYF", "志愿服务活动", "Activities", "D30"),
    "confidential": Series("QYB", "权益和关爱记录", "Confidential records", "D30"),
}


@dataclass(frozen=True, slots=True)
class Section:
    """A heading with text, a table or both. A table without ``columns`` is labels and values."""

    heading: str
    text: str = ""
    columns: Sequence[str] = ()
    rows: Sequence[Sequence[object]] = ()


class Enclosure(NamedTuple):
    """A photo with its caption, or a file with its name. ``read`` gives no bytes if it is lost."""

    label: str
    read: Callable[[], bytes]


@dataclass(frozen=True, slots=True)
class Content:
    """An item's content. ``data`` holds unformatted values, for the JSON file only."""

    sections: Sequence[Section]
    data: Mapping[str, object] = field(default_factory=dict)
    photos: Sequence[Enclosure] = ()
    attachments: Sequence[Enclosure] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Entry:
    """A closed record. Its ``key`` must never change, as its file number depends on it."""

    key: str
    series: str
    title: str
    day: str
    """The closing date as YYYYMMDD, with 0000 for a document about a whole year."""
    author: str = ""
    reference: str = ""
    load: Callable[[], Content] | None = None
    """None for a confidential record, of which only ``title`` and ``reference`` are shown."""
    restricted: bool = False
    """Not every coordinator may know of the record, so its absence is never remarked on."""


class Scope(NamedTuple):
    """A year of an organisation and those below it, as one coordinator may read it."""

    organisation_id: str
    year: int
    by: Identity
    duties_by_month: bool = False


Source = Callable[[Scope], Iterable[Entry | Notice]]
"""Lists the records closed in the scope's year or later: one that was reopened and closed again
stays under the year in which it got its number."""


def facts(heading: str, values: Mapping[str, object]) -> Section:
    """Build a section of the labelled values that are not empty."""
    return Section(heading, rows=[row for row in values.items() if row[1] not in (None, "")])
