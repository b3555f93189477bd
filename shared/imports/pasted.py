"""Turn a pasted list of people into a table that an import can read."""

import csv
import io
import re
from dataclasses import replace
from datetime import date
from typing import NamedTuple

from shared.imports.place_names import level_of
from shared.parsing.cells import strip_list_marker
from shared.parsing.phones import national_digits
from shared.people.details import LABELS, parse_person, strip_line_number
from shared.people.lists import find_heading_lines
from shared.refusal import Invalid

# Cells copied from a spreadsheet, or a heading. Neither "王丽 13900003333" nor "王丽" matches.
_HAS_COLUMNS = re.compile(r"\S\t+\S|姓\s*名|名字|\bname\b", re.I)
# Removing these from "王丽, 女, 52岁, 电话 139-0000-3333" leaves "王丽女".
_LABELS_AND_NON_LETTERS = re.compile(rf"{LABELS}|(?<=\d) ?周?岁|[\W\d_]", re.I)
_SEXES = {"female": "女", "male": "男"}


class PastedCells(NamedTuple):
    """A row of the table, or its headings."""

    name: str
    sex: str = ""
    phone: str = ""
    age: str = ""
    village: str = ""


def build_table(text: str, headings: PastedCells, today: date) -> str:
    """Return the list as CSV, under those of the ``headings`` that it needs.

    A text that already has columns or a heading is returned as it is. A 接龙's description and
    example become a note below the table, which the review shows.
    """
    lines = [line for line in text.splitlines() if line.strip()]
    described = find_heading_lines(lines)
    people = [line for index, line in enumerate(lines) if index not in described]
    if _HAS_COLUMNS.search("\n".join(people)):
        return text
    rows = [_split_line(line, today) for line in people]
    used = [index for index in range(len(headings)) if any(row[index] for row in rows)]
    table = io.StringIO()
    csv.writer(table).writerows([row[index] for index in used] for row in (headings, *rows))
    if described:
        description = " ".join(lines[index].strip() for index in sorted(described))
        csv.writer(table).writerow([f"注：{description}"])
    return table.getvalue()


def _split_line(line: str, today: date) -> PastedCells:
    """Read a line's details in any order. A line that says more stays whole, for review.

    >>> _split_line("2、王 丽，女，电话:139-0000-3333", date(2026, 1, 1))
    PastedCells(name='王丽', sex='女', phone='13900003333', age='', village='')
    >>> _split_line("1. 东山村、女、王秀英 52岁 13800000001", date(2026, 1, 1))
    PastedCells(name='王秀英', sex='女', phone='13800000001', age='52', village='东山村')
    >>> _split_line("周芳 0575-82012338", date(2026, 1, 1)).phone
    '057582012338'
    >>> _split_line("3. 王丽 13900003333（儿子）", date(2026, 1, 1)).name
    '王丽 13900003333（儿子）'
    """
    # With its list number, the line would be taken for a note below the table.
    whole = PastedCells(strip_list_marker(line.strip()))
    try:
        person = parse_person(line, today)
    except Invalid:
        return whole
    sex = _SEXES.get(person.sex or "", "")
    # The parser drops a note such as 儿子, which says that the phone is somebody else's.
    written = _LABELS_AND_NON_LETTERS.sub("", strip_line_number(line))
    parsed = _LABELS_AND_NON_LETTERS.sub("", person.name) + sex
    if sorted(written) != sorted(parsed):
        return whole
    places = [word for word in person.words if level_of(word)]
    if len(places) < len(person.words):
        person = replace(person, words=tuple(word for word in person.words if word not in places))
    else:  # a name may end like a place: 王思乡
        places = []
    if not person.has_clean_name or person.number or person.born:
        return whole
    phone = person.phone or ""
    if phone.startswith("+86"):
        phone = national_digits(phone)
    return PastedCells(person.name, sex, phone, str(person.age or ""), "/".join(places))
