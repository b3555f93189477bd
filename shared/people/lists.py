"""Split a pasted list of people into lines: typed, a WeChat 接龙, or rows of a spreadsheet.

In a group note (接龙) with the lines "#接龙", "周六扫街", "1. 王芳" and "2. 李梅", the first two
are ignored and the others are people.
"""

import re
from dataclasses import dataclass, field

from shared.parsing.cells import read_pasted
from shared.parsing.text import HAN
from shared.people.details import LABELS, strip_line_number
from shared.people.spacing import break_numbered_lines
from shared.refusal import Invalid

MAX_PEOPLE = 500
"""The most people in one list: a whole WeChat group."""

_TAG = re.compile(r"[#＃]\s*(?:接龙|接龍|group note)", re.IGNORECASE)
# "1. 王芳" or "①王芳". The lookahead excludes a date such as 1.15.
_FIRST_ENTRY = re.compile(r"\s*(?:[1１]\s*[.．、)）\s](?!\d\d?(?!\d))|①)")
_EXAMPLE = re.compile(r"(?:示?例如?|格式|e\.g\.?|example)[\s:：]", re.IGNORECASE)
_LABEL = re.compile(LABELS, re.IGNORECASE)
_NOTE_COLUMN = re.compile("(?:所在|所属)?(?:岗位|村|社区|村社|备注)|(?i:role|village|remarks?)")
# Several people on one line: 王芳、李梅 or, below, a list of phone or volunteer numbers.
_NAME = rf"[{HAN}](?:[{HAN}]{{1,3}}| +[{HAN}])"  # perhaps padded: 王 芳
_NAMES = re.compile(rf"{_NAME}(?:\s*、\s*{_NAME})+、?")
_NUMBERS = re.compile(r"[A-Za-z]*\d{5,12}(?:\s*[,、]\s*[A-Za-z]*\d{5,12})+[,、]?")


class TooManyPeople(Invalid):
    zh = "一次最多{limit}人，请分几次添加。"
    en = "Enter no more than {limit} people at a time. Split the list into parts."


class EmptyList(Invalid):
    zh = "请至少填写一人，每行一位。"
    en = "Enter at least one person, one per line."


@dataclass(slots=True)
class PastedList:
    """One line per person, and the headings and columns left out, for the preview to show."""

    lines: list[str] = field(default_factory=list)
    ignored: list[str] = field(default_factory=list)


def split_people(
    text: str, *, limit: int, field_name: str, is_group_note: bool = False
) -> PastedList:
    """Separate the people from the text around them. Raises TooManyPeople.

    A group note keeps several names on one line, and columns for a role, village or remark.
    """
    lines = [
        "\t".join(row.cells).replace("\n", " ") for row in read_pasted(break_numbered_lines(text))
    ]
    heading = _find_heading_lines(lines)
    pasted = PastedList()
    unused_columns: set[int] = set()
    for index, line in enumerate(lines):
        cells = line.split("\t")
        if index in heading:
            pasted.ignored.append(line.strip())
        elif _is_header(cells):
            # An hours column must not be read as an age.
            unused_columns = {
                at
                for at, cell in enumerate(cells)
                if not (_is_label(cell) or (is_group_note and _NOTE_COLUMN.fullmatch(cell)))
            }
            pasted.ignored += [cells[at] for at in sorted(unused_columns) if cells[at]]
        elif len(cells) > 1 and unused_columns:
            used = (cell for at, cell in enumerate(cells) if at not in unused_columns)
            pasted.lines += _people_in("\t".join(used), is_group_note)
        else:
            pasted.lines += _people_in(line, is_group_note)
        if len(pasted.lines) > limit:
            raise TooManyPeople(field=field_name, limit=limit)
    return pasted


def _find_heading_lines(lines: list[str]) -> set[int]:
    """Return the indexes of a 接龙's examples, and of the lines from its tag to its first entry."""
    start = next((at for at, line in enumerate(lines) if _TAG.search(line)), len(lines))
    end = next((at for at in range(start, len(lines)) if _FIRST_ENTRY.match(lines[at])), start)
    marked = (at for at, line in enumerate(lines) if is_tag_or_example(line))
    return {*range(start, end), *marked}


def is_tag_or_example(line: str) -> bool:
    return bool(_TAG.search(line) or is_example(line))


def is_example(line: str) -> bool:
    return bool(_EXAMPLE.match(_TAG.sub("", line).strip()))


def _is_label(cell: str) -> bool:
    """Return whether a column heading names a personal detail, such as name or phone."""
    title = re.sub(
        r"[(（][^()（）]*[)）]|^(?:您的|本人|志愿者|学员|参加者)|[*:：]", "", cell
    ).strip()
    return any(_LABEL.fullmatch(form) for form in (title, "".join(title.split())))


def _is_header(cells: list[str]) -> bool:
    if len(cells) == 1:
        return all(word == "序号" or _is_label(word) for word in cells[0].split())
    has_name = any(_is_label(cell) and re.search(r"(?i)姓\s*名|name", cell) for cell in cells)
    return has_name and not any(cell.isdecimal() for cell in cells)


def _people_in(line: str, is_group_note: bool) -> list[str]:
    content = strip_line_number(line)
    pieces = re.findall(r"[^\s,、]+", content)
    # Split only numbers of equal length. A phone (11 digits) beside a volunteer number (12) is one
    # person.
    are_numbers = _NUMBERS.fullmatch(content) and len({*map(len, pieces)}) == 1
    if are_numbers:
        return pieces
    if not is_group_note and _NAMES.fullmatch(content):
        return ["".join(name.split()) for name in content.split("、") if name]
    return [line.strip()] if content else []
