"""The structure of a work report: the order and numbering of its sections and paragraphs."""

import re
from collections.abc import Iterable, Sequence
from typing import TypedDict

from shared.json_types import JsonDict

ANNEXES = {
    "charts": ("统计图", "Charts"),
    "photos": ("活动照片", "Photos"),
    "sources": ("数据来源和统计表", "Sources and tables"),
}
_DIGITS = "零一二三四五六七八九"
_NUMBERED = re.compile(
    r"[一二三四五六七八九十]+[是、]|[(（][一二三四五六七八九十\d]+[)）]|\d+(、|[.．](?!\d))"
)


class Section(TypedDict):
    """A section; ``heading`` is its numbered title, and ``left`` marks an excluded one."""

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


def add_numbering(sections: Sequence[Section], language: str) -> None:
    """Number the included sections (一、) and paragraphs (一是), unless their author did."""
    by_name = {section["name"]: section for section in sections}
    titled = (section for section in included(sections) if section["title"])
    for number, section in enumerate(titled, 1):
        if not _NUMBERED.match(section["title"]):
            prefix = f"{number}. " if language == "en" else f"{chinese_numeral(number)}、"
            by_name[section["name"]]["heading"] = prefix + section["title"]
        for index, paragraph in enumerate(section["paragraphs"], 1):
            if (
                language != "en"
                and section["paragraphs"][1:]
                and not _NUMBERED.match(paragraph["text"])
            ):
                paragraph["marker"] = f"{chinese_numeral(index)}是"


def chinese_numeral(number: int) -> str:
    """Write 1 to 99 in Chinese, and larger numbers in digits."""
    tens, ones = divmod(number, 10)
    if tens > 9:
        return str(number)
    return (
        (_DIGITS[tens] if tens > 1 else "")
        + ("十" if tens else "")
        + (_DIGITS[ones] if ones else "")
    )
