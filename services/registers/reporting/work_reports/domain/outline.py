"""The structure of a work report: its sections, their order and numbering, and deadlines."""

import re
from collections.abc import Iterable, Sequence
from datetime import date, timedelta
from typing import NamedTuple, TypedDict

from services.registers.reporting.work_reports.domain.sentences import Words
from shared.json_types import JsonDict
from shared.language.numerals import chinese_numeral

ANNEXES = {
    "charts": ("统计图", "Charts"),
    "photos": ("活动照片", "Photos"),
    "sources": ("数据来源和统计表", "Sources and tables"),
    "monitoring": ("两规监测表", "Plan monitoring"),
}
BOXES = ("opening", "problems", "closing")
"""The places for the author's own words, which no record can supply."""
BOX = "box-"
"""The beginning of the names of their paragraphs."""
_UNNUMBERED = ("honours", f"{BOX}closing")
_NUMBERED = re.compile(
    r"[一二三四五六七八九十]+[是、]|[(（][一二三四五六七八九十\d]+[)）]|\d+(、|[.．](?!\d))"
)
_MAX_POINTS = 10
"""The most paragraphs that are numbered 一是, 二是. Offices do not write 十一是."""
BESIDES = "此外，"
"""The opening of a paragraph that is not one of a section's numbered points."""

OPENING = "opening"
OTHER = "other"
SHORTCOMINGS = "shortcomings"
OUTLOOK = "outlook"
SECTIONS: dict[str, Words] = {
    "projects": ("公益项目实施", "Projects"),
    "activities": ("其他活动", "Other activities"),
    "care": ("维权服务与关爱帮扶", "Rights and welfare"),
    "building": ("组织、阵地和队伍建设", "Organisations, venues and teams"),
    OTHER: ("其他工作", "Other work"),
    "honours": ("表彰和荣誉", "Honours"),
    SHORTCOMINGS: ("存在的问题", "Shortcomings"),
}
"""These follow the opening and the plan's chapters, and precede the outlook."""

REMIND_BEFORE = timedelta(days=14)
"""How long before the deadline the reminder appears."""
_REMIND_AFTER = timedelta(days=30)
"""How long after the deadline the reminder remains, as some offices submit reports elsewhere."""


class Section(TypedDict):
    """A section; ``heading`` is its numbered title, and ``left`` marks an excluded one.

    Of a paragraph, this module uses ``name``, ``text``, ``left`` (excluded) and ``marker`` (its
    number, such as 一是).
    """

    name: str
    title: str
    heading: str
    left: bool
    paragraphs: list[JsonDict]


class Paper(TypedDict):
    """The report as it is handed in."""

    title: str
    addressee: str
    signature: str
    date: str
    sections: list[Section]


def arrange(names: Iterable[str], chosen: Sequence[str]) -> list[str]:
    """Put names in the chosen order. Any other follows the name before it in ``names``."""
    default = [*names]
    order = [name for name in chosen if name in default]
    for index, name in enumerate(default):
        if name not in order:
            order.insert(order.index(default[index - 1]) + 1 if index else 0, name)
    return order


def move(names: Iterable[str], name: str, position: int | None) -> list[str]:
    """Move a name to a position counted from 1, or else to the end."""
    order = [other for other in names if other != name]
    order.insert(position - 1 if position else len(order), name)
    return order


def included(sections: Iterable[Section]) -> list[Section]:
    """Drop whatever is excluded, and then the sections without paragraphs."""
    return [
        {**section, "paragraphs": paragraphs}
        for section in sections
        if not section["left"]
        and (paragraphs := [row for row in section["paragraphs"] if not row["left"]])
    ]


def spare_section(sections: Sequence[Section]) -> str:
    """Name the section for typed text whose own is gone, avoiding the excluded ones."""
    kept = [section["name"] for section in sections if not section["left"]]
    body = [name for name in kept if name not in (SHORTCOMINGS, OUTLOOK)]
    return OTHER if OTHER in kept or not body else body[-1]


def add_numbering(sections: Sequence[Section], language: str) -> None:
    """Add numbers to included sections (一、) and paragraphs (一是), unless their author did.

    An only section or paragraph has no number, since no 二 follows.
    """
    # ``included`` copies the sections but shares their paragraphs. So headings are set through this
    # mapping, and markers directly.
    by_name = {section["name"]: section for section in sections}
    titled = [section for section in included(sections) if section["title"]]
    for number, section in enumerate(titled, 1):
        if titled[1:] and not _NUMBERED.match(section["title"]):
            prefix = f"{number}. " if language == "en" else f"{chinese_numeral(number)}、"
            by_name[section["name"]]["heading"] = prefix + section["title"]
        points = [
            row
            for row in section["paragraphs"]
            if not row["text"].startswith(BESIDES) and row["name"] not in _UNNUMBERED
        ]
        form = "{}是" if len(points) <= _MAX_POINTS else "（{}）"
        for index, paragraph in enumerate(points, 1):
            if language != "en" and points[1:] and not _NUMBERED.match(paragraph["text"]):
                paragraph["marker"] = form.format(chinese_numeral(index))


TOPIC_LABELS: dict[str, Words] = {
    "held": ("活动", "Activities"),
    "volunteers": ("志愿服务", "Volunteering"),
    "courses": ("培训", "Training"),
    "help": ("信访", "Help requests"),
    "consoled": ("慰问", "Support visits"),
    "children": ("儿童关爱", "Children"),
    "home_visits": ("走访", "Home visits"),
    "schools": ("家长学校", "Parents' schools"),
    "homes": ("现有阵地", "Venues in use"),
    "others": ("民生实事", "Other bodies"),
    "places": ("阵地", "Venues"),
    "models": ("示范阵地", "Model venues"),
    "teams": ("服务队", "Teams"),
    "members": ("志愿者", "Volunteers"),
    "units": ("组织建设", "Federations"),
    "indicators": ("其他指标", "Other indicators"),
    "committee": ("执委与代表", "Committee"),
    "posts": ("巾帼文明岗", "Model workplaces"),
    "awards": ("评选表彰", "Awards"),
    "honours": ("荣誉", "Honours"),
}
"""The yearly sentences' names in the editor and in the annex."""


class DueReport(NamedTuple):
    """A report and its deadline (``day``); ``half`` is None for the annual report."""

    year: int
    half: int | None
    day: date


def due_on(today: date, days: tuple[str, str]) -> DueReport | None:
    """Return the report that is currently due, if any.

    ``days`` holds the half-year and annual deadlines, like "07-10". An annual deadline before July
    refers to the previous year.
    """
    # Last year comes last, so that an overdue report does not hide the next one.
    for year in (today.year, today.year + 1, today.year - 1):
        for text, half in zip(days, (1, None), strict=True):
            day = date.fromisoformat(f"{year}-{text}")
            if day - REMIND_BEFORE <= today <= day + _REMIND_AFTER:
                return DueReport(year - (half is None and day.month < 7), half, day)
    return None
