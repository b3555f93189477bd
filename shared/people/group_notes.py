"""Parse a sign-up list that was pasted from a WeChat group.

In a 接龙 (group note), each member of the chat adds a line of free text to a numbered list. A line
has a name, and perhaps a role, a village, a phone number and a remark, in any order:

>>> text = '''集合时间：周六八点
... 1. 王秀英 理发 13800138000
... 2. 红星村陈美娟 请假'''
>>> note = read_group_note(text, ["理发"], ["红星村妇联"], limit=10, field_name="text")
>>> first, second = note.entries
>>> first.name, first.role, first.details  # the role is "haircuts"
('王秀英', '理发', ['13800138000'])
>>> second.name, second.village, second.withdraws  # 请假 is "taking leave"
('陈美娟', '红星村妇联', True)
>>> note.unused  # "We meet on Saturday at eight"
['集合时间：周六八点']

``read_group_note`` decides which lines are people, and returns the others as ``unused``.
group_note_lines.py reads each line.
"""

import re
from collections.abc import Callable, Collection
from dataclasses import dataclass, field
from datetime import date
from functools import cache

from shared.parsing.identity_numbers import IDENTITY_NUMBER
from shared.parsing.text import HAN
from shared.people.details import parse_person, strip_line_number
from shared.people.group_note_lines import LIST_NUMBER, Entry, LineReader
from shared.people.lists import TooManyPeople, split_people
from shared.people.names import is_form_of_address, is_full_name
from shared.people.second_names import find_second_names
from shared.refusal import Invalid

# 80 characters for each of 500 people. A form sends nine bytes for a Chinese character, so the
# text and the answers about it stay well within a request's 1 MB.
MAX_TEXT_LENGTH = 40_000
_MAX_LINES = 1000
# A line of the organiser's announcement: "集合时间:" (meeting time), "联系人:" (contact).
_HEADING = re.compile(r"(?:时间|地点|地址|集合|日期|要求|注意|内容|联系人|负责人|名额|人数).{0,4}:")


class TextTooLong(Invalid):
    zh = "内容太长，一次最多{limit}字。请分几次粘贴。"
    en = "The text is longer than {limit} characters. Paste it in parts."


@dataclass(slots=True)
class GroupNote:
    entries: list[Entry] = field(default_factory=list)
    unused: list[str] = field(default_factory=list)


def replace_identity_numbers(text: str, today: date) -> str:
    """Put the sex and birth date in place of each ID number, which is then never shown again."""

    def describe(match: re.Match[str]) -> str:
        try:
            details = parse_person(f"x {match[0]}", today)  # "x" stands in for a name
        except Invalid:
            return " *** "
        if not details.has_identity_number:
            return f" {details.phone} "
        sex = {"female": "女", "male": "男"}.get(details.sex or "", "")
        return f" {sex} {details.born} "

    return IDENTITY_NUMBER.sub(describe, text)


def read_group_note(
    text: str,
    roles: Collection[str],
    villages: Collection[str],
    *,
    limit: int,
    field_name: str,
    list_names: Callable[[], Collection[str]] = frozenset,
) -> GroupNote:
    """Read the entries, given the known names of roles and villages.

    The people whom a remark names come last; ``list_names`` returns the names on file, which
    find those, and a name that is typed with a space.

    Raises TextTooLong, TooManyPeople.
    """
    if len(text) > MAX_TEXT_LENGTH:
        raise TextTooLong(field=field_name, limit=MAX_TEXT_LENGTH)
    try:
        pasted = split_people(
            _break_joined_lines(text), limit=_MAX_LINES, field_name=field_name, is_group_note=True
        )
    except TooManyPeople:
        raise TooManyPeople(field=field_name, limit=limit) from None
    note = GroupNote(unused=pasted.ignored)
    list_names = cache(list_names)
    reader = LineReader(roles, villages, list_names)
    is_numbered_list = sum(bool(LIST_NUMBER.match(line)) for line in pasted.lines) > 1
    is_single_line = len(pasted.lines) == 1 and not pasted.ignored

    # A heading gives its role to the people under it. The first heading may be the last of the
    # lines that ``split_people`` ignored.
    last_ignored = note.unused[-1] if note.unused else ""
    heading_role = reader.read_heading(last_ignored)
    if heading_role:
        note.unused.pop()

    start = _find_start(pasted.lines, reader)
    note.unused += pasted.lines[:start]
    for line in pasted.lines[start:]:
        if role := reader.read_heading(line):
            heading_role = role
            continue
        entries = reader.read(line)
        has_number = bool(LIST_NUMBER.match(line))
        is_sign_up = bool(entries) and (
            has_number or is_single_line or _is_entry(entries[0], is_numbered_list)
        )
        if not is_sign_up:
            note.unused.append(line)
            continue
        for entry in entries:
            entry.role = entry.role or heading_role
            if is_numbered_list and not has_number and entry.remarks:
                entry.is_doubtful = True  # the line may be a comment that mentions someone
        note.entries += entries
    note.entries += find_second_names(note.entries, list_names)
    if len(note.entries) > limit:
        raise TooManyPeople(field=field_name, limit=limit)
    return note


def _break_joined_lines(text: str) -> str:
    """Restore the line breaks of a list that was copied as one line: "1. 王芳 2. 李梅"."""
    return re.sub(rf"(?<=\S) +(?=\d{{1,3}}[.．、] ?(?![岁年月点])[{HAN}])", "\n", text)


def _find_start(lines: list[str], reader: LineReader) -> int:
    """Return the index of the line at which the list of people begins.

    Instructions above the list may be numbered too. So if the numbering starts again at 1, the
    part before is skipped, unless it names a person or a role.
    """
    list_starts = [index for index, line in enumerate(lines) if re.match(r"1[.．、)）]", line)]
    if len(list_starts) < 2:
        return 0
    first_list = lines[: list_starts[1]]
    names = (entry.name for line in first_list for entry in reader.read(line))
    has_people = any(is_full_name(name) or is_form_of_address(name) for name in names)
    if has_people or any(map(reader.read_heading, first_list)):
        return 0
    return list_starts[1]


def _is_entry(entry: Entry, is_numbered: bool) -> bool:
    """Distinguish a person from a note, on a line without a list number."""
    if _HEADING.match(strip_line_number(entry.line)):
        return False
    if is_full_name(entry.name) or is_form_of_address(entry.name) or not entry.name:
        return True
    # The name may be a nickname, if it is short and no other words follow.
    is_short = len(entry.name) <= 4 or entry.name.isascii()
    if not is_short or entry.remarks:
        return False
    # Where the other lines are numbered, a nickname also needs a detail such as a phone number.
    return bool(entry.details) or not is_numbered
