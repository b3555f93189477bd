"""Turn a pasted list of people into a table that an import can read."""

import csv
import io
import re
from dataclasses import replace
from datetime import date
from typing import NamedTuple

from shared.imports.captions import numbering_style
from shared.imports.headings import is_serial_heading
from shared.imports.place_names import level_of
from shared.imports.reading.line_texts import is_form_line
from shared.imports.reading.stakes import may_reassign_service, states_quantity
from shared.imports.reading.void_values import Subject, judge_text
from shared.parsing.cells import strip_list_marker
from shared.parsing.marks import CROSSES
from shared.parsing.phones import national_digits
from shared.parsing.text import HAN
from shared.parsing.weekdays import WEEKDAYS_IN_TEXT
from shared.people.details import LABELS, OWNER, parse_person, strip_line_number
from shared.people.lists import is_example, is_tag_or_example
from shared.people.names import is_form_of_address, is_full_name
from shared.people.spacing import break_numbered_lines
from shared.refusal import Invalid

# Cells copied from a spreadsheet, or a heading. Neither "王丽 13900003333" nor "王丽" matches.
_HAS_CELLS = re.compile(r"\S\t+\S")
_HAS_COLUMNS = re.compile(rf"{_HAS_CELLS.pattern}|姓\s*名|名字|\bname\b", re.I)
_NAME_HEADING = re.compile(r"(?:志愿者)?(?:姓名|名字)(?:[(（].*[)）]|\*)?|(?-i:Name)")
# "1.王芳" or "1 王芳", but not the date 3.8 or the phone 138 0013 8000.
_LIST_NUMBER = re.compile(r"\d{1,3}[\s.．、,，)）]+(?![\s\d])")
_LONG_NUMBER = re.compile(r"(?:\d[ -]?){9}")
# Removing these from "王丽, 女, 52岁, 电话 139-0000-3333" leaves "王丽女".
_LABELS_AND_NON_LETTERS = re.compile(rf"{LABELS}|(?<=\d) ?周?岁|[\W\d_]", re.I)
_GAP = re.compile(r"[\s,，、;；。!！]+")
_PLAIN_WORD = re.compile(f"[{HAN}]{{2,}}")
# A negation, a further detail, or somebody whose phone it may be.
_MAY_CHANGE_ROW = re.compile(f"[不没无未非否勿]|{LABELS}|{OWNER}|[的号]$")
# When she is free, which says nothing of whether she belongs in the list.
_AVAILABILITY = re.compile(f"(?:{WEEKDAYS_IN_TEXT})(?:可以|有空)")
_SEXES = {"female": "女", "male": "男"}


class PastedCells(NamedTuple):
    """A row of the table, or its headings."""

    name: str
    sex: str = ""
    phone: str = ""
    age: str = ""
    village: str = ""
    remark: str = ""


def build_table(text: str, headings: PastedCells, today: date) -> str:
    """Return the list as CSV, under those of the ``headings`` that it needs.

    A text that already has columns or a heading is returned as it is. The text above a numbered
    list becomes the table's title, which may name the village. Examples and the text below become a
    note. A line of either that may be a person stands after an empty row, where the review asks
    about it.
    """
    lines = [line.strip() for line in break_numbered_lines(text).splitlines() if line.strip()]
    numbered = [index for index, line in enumerate(lines) if _is_numbered(line, today)]
    listed = range(numbered[0], numbered[-1] + 1) if numbered else range(len(lines))
    people: list[str] = []
    doubtful: list[str] = []
    titles: list[str] = []
    notes: list[str] = []
    for index, line in enumerate(lines):
        around = titles if index < listed.start and not is_example(line) else notes
        if is_tag_or_example(line):
            around.append(line)
        elif index in listed or _is_person_with_details(line, today):
            people.append(line)
        elif _may_be_person(line, today):
            doubtful.append(line)
        else:
            around.append(line)
    has_heading = any(map(_is_row_of_headings, lines[: listed.start]))
    if has_heading or any(map((_HAS_CELLS if numbered else _HAS_COLUMNS).search, people)):
        return text
    rows = [_split_with_remark(line, today) for line in people]
    used = [index for index in range(len(headings)) if any(row[index] for row in rows)]
    table = io.StringIO()
    writer = csv.writer(table)
    records = [[row[index] for index in used] for row in (headings, *rows)]
    if doubtful:  # a lone cell stands out only among records that have several
        records = [[*cells, str(number or "序号")] for number, cells in enumerate(records)]
    if titles:
        writer.writerow([" ".join(titles)])
    writer.writerows(records)
    for line in doubtful:
        writer.writerows([[], [line]])
    if notes:
        writer.writerow([f"注：{' '.join(notes)}"])
    return table.getvalue()


def _is_numbered(line: str, today: date) -> bool:
    """Check for a list number. The digits of 38节报名 are none, and 一、 numbers a section."""
    if _LIST_NUMBER.match(line):
        return True
    if strip_list_marker(line) != line and not numbering_style(line):
        return True
    has_number = not strip_line_number(line).startswith(line[0])
    return has_number and is_full_name(_split_line(line, today).name)


def _is_row_of_headings(line: str) -> bool:
    """Check for 序号,姓名,电话, but not for a sentence that asks for these.

    Spaces make no columns, so 姓名 电话 adds nothing to what each line says itself.
    """
    if all(is_serial_heading(word) or re.fullmatch(LABELS, word) for word in line.split(" ")):
        return False
    cells = re.split(r"[\s,，;|]+", re.sub(r"姓\s+名", "姓名", line))
    starts_with_heading = is_serial_heading(cells[0]) or _NAME_HEADING.fullmatch(cells[0])
    return bool(starts_with_heading) and any(map(_NAME_HEADING.fullmatch, cells))


def _is_person_with_details(line: str, today: date) -> bool:
    cells = _split_line(line, today)
    return is_full_name(cells.name) and bool(cells.phone or cells.sex or cells.age)


def _may_be_person(line: str, today: date) -> bool:
    """Check for a name or a personal detail, unless it is labelled as somebody to contact."""
    if is_form_line([line]):
        return False
    cells = _split_line(line, today)
    word = re.split(r"\W", cells.name)[0]
    return bool(_LONG_NUMBER.search(line) or cells.sex or cells.age) or is_full_name(word)


def _split_with_remark(line: str, today: date) -> PastedCells:
    """Read a line's details, and any harmless prose that follows a name and a phone."""
    if any(mark in line for mark in CROSSES):  # the parser would drop ❌ like any other emoji
        return PastedCells(strip_list_marker(line))
    cells = _split_line(line, today)
    if cells.phone:
        return cells
    for gap in reversed([*_GAP.finditer(line)]):
        remark = line[gap.end() :]
        if not all(map(_is_harmless, filter(None, _GAP.split(remark)))):
            break
        person = _split_line(line[: gap.start()], today)
        if person.phone and is_full_name(person.name):
            return person._replace(remark=remark)
    return cells


def _is_harmless(word: str) -> bool:
    """Check for prose that is no figure, mark, date, negation, place or other person."""
    if _AVAILABILITY.fullmatch(word):
        return True
    return bool(_PLAIN_WORD.fullmatch(word)) and not (
        _MAY_CHANGE_ROW.search(word)
        or states_quantity(word)
        or may_reassign_service(word)
        or any(judge_text(word, subject) for subject in (Subject.MEMBER, Subject.SERVICE))
        or level_of(word)
        or is_full_name(word)
        or is_form_of_address(word)
    )


def _split_line(line: str, today: date) -> PastedCells:
    """Read a line's details in any order. A line that says more stays whole, for review.

    >>> _split_line("2、王 丽，女，电话:139-0000-3333", date(2026, 1, 1))
    PastedCells(name='王丽', sex='女', phone='13900003333', age='', village='', remark='')
    >>> _split_line("1. 东山村、女、王秀英 52岁 13800000001", date(2026, 1, 1))
    PastedCells(name='王秀英', sex='女', phone='13800000001', age='52', village='东山村', remark='')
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
