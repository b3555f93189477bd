"""Read a WeChat 接龙 (group note): who signs up, with her role, village, phone and remark.

Every word of the text ends up in an entry or among the unused lines.
"""

import re
from collections.abc import Collection
from dataclasses import dataclass, field
from datetime import date
from itertools import pairwise

from shared.parsing.identity_numbers import IDENTITY_NUMBER, redact
from shared.people.details import HAN, LABELS, is_emoji, parse_person, strip_line_number
from shared.people.lists import TooManyPeople, split_people
from shared.people.names import is_form_of_address, is_full_name
from shared.refusal import Invalid

MAX_TEXT_LENGTH = 20_000
_MAX_LINES = 1000
_NUMBERED = re.compile(
    r"\s*(?:[(（]?\d{1,3}\s*(?:[.．、)）,，]|\s)(?!\d{1,2}(?!\d))|\d{1,3}(?=[^\d\s.:：月日号点岁年人名位-])"
    r"|[①-⑳❶-❿㉑-㉟]|\d\ufe0f?\u20e3)"
)
_MOBILE = r"(?:\+?86[ -]?)?1[3-9]\d[ -]?\d{4}[ -]?\d{4}"
_TOKEN = re.compile(
    rf"(?<![\dA-Za-z])(?:{_MOBILE}|0\d{{2,3}}[ -]?\d{{7,8}}|\+\d[\d -]{{6,18}}\d|\d{{7,}})(?!\d)"
    r"|\+\d(?!\d)"
    r"|(?<!\d)(?:19|20)\d\d(?:[-./]\d\d?){1,2}(?!\d)"
    r"|[A-Z][A-Za-z'-]+(?: (?![FM]\b|Female\b|Male\b)[A-Z][A-Za-z'.-]*)+"
    r"|[A-Za-z][A-Za-z0-9'*-]*"
    rf"|(?:(?<=\d)[:~-](?=\d)|(?<=[{HAN}])\.(?=[{HAN}])|(?<=\d)\.(?=\d)"
    rf"|(?!\+?{_MOBILE}|\d{{7}})[^\s,;、。!?~:/|()\[\]【】\"“”@+.A-Za-z_=-])+"
)
_DETAIL = re.compile(
    r"[男女]性?|f|m|female|male|[男女]?\d{1,3}(?:周?岁)?[男女]?|\+?[\d -]{7,}(?<!-\d\d)|\d{4,}"
    r"|(?:19|20)\d\d(?:[-./年]\d\d?){0,2}[年月日]?(?:出?生)?",
    re.IGNORECASE,
)
_LABEL = re.compile(rf"{LABELS}|岗位|备注|村|社区|村社|years?|old|aged", re.IGNORECASE)
_GLUED_LABEL = re.compile(r"(?:联系)?(?:电话|手机)(?:号码?)?(?=:? ?\+?\d{3})")
_GLUED_DETAILS = re.compile(rf"([{HAN}]{{2,4}}?)([男女]?\d{{1,3}}周?岁[男女]?|[男女]\d\d)")
_VILLAGE_SUFFIX = re.compile("(?:村|社区|镇|乡|街道)?(?:妇联|妇女联合会|村?委会)?$")
_GLUED_REMARK = re.compile(
    rf"([{HAN}]{{2,3}}?)(报名|参加|请假|取消|[晚迟]到.*|[上下]午.*|全天|带.+|不[去来].*|来不了.*)"
)
_WITHDRAWAL = re.compile("请假|取消|退出|不[去来参]|[去来]不了|参加不了|cancel", re.IGNORECASE)
_SYLLABLE = "(?:[zcs]h|[bpmfdtnlgkhjqxrzcsyw])[aeiouv]{1,3}(?:ng?)?"
_PINYIN_NAME = re.compile(rf"{_SYLLABLE} (?!late$){_SYLLABLE}(?: ?{_SYLLABLE})?", re.IGNORECASE)
_HEADING = re.compile(r"(?:时间|地点|地址|集合|日期|要求|注意|内容|联系人|负责人|名额|人数).{0,4}:")


class TextTooLong(Invalid):
    zh = "内容太长，一次最多{limit}字。请分几次粘贴。"
    en = "The text is longer than {limit} characters. Paste it in parts."


@dataclass(slots=True)
class Entry:
    """One person of the list. ``line`` is the text that she was read from.

    ``is_doubtful`` marks a name that may be part of someone else's remark. ``joined_name`` is
    another entry's name that may form one nickname with this one, as in 燕子-黄小燕.
    """

    line: str
    name: str = ""
    details: list[str] = field(default_factory=list)
    role: str = ""
    village: str = ""
    remarks: list[str] = field(default_factory=list)
    is_doubtful: bool = False
    joined_name: str = ""

    @property
    def written(self) -> str:
        """The name, phone, sex and age, for ``parse_person``."""
        return ", ".join(filter(None, (self.name, *self.details)))

    @property
    def remark(self) -> str:
        return " ".join(self.remarks)

    @property
    def withdraws(self) -> bool:
        """Whether the remark suggests that she is not coming."""
        return bool(_WITHDRAWAL.search(self.remark))


@dataclass(slots=True)
class GroupNote:
    entries: list[Entry] = field(default_factory=list)
    unused: list[str] = field(default_factory=list)


def replace_identity_numbers(text: str, today: date) -> str:
    """Put the sex and birth date in place of each ID number, which is then never shown again."""

    def describe(match: re.Match[str]) -> str:
        try:
            details = parse_person(f"x {match[0]}", today)
        except Invalid:
            return " *** "
        if not details.has_identity_number:
            return f" {details.phone} "
        return f" {({'female': '女', 'male': '男'}).get(details.sex or '', '')} {details.born} "

    return IDENTITY_NUMBER.sub(describe, text)


def read_group_note(
    text: str, roles: Collection[str], villages: Collection[str], *, limit: int, field_name: str
) -> GroupNote:
    """Read the entries, given the known names of roles and villages.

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
    reader = _LineReader(roles, villages)
    is_numbered = sum(bool(_NUMBERED.match(line)) for line in pasted.lines) > 1
    if heading_role := reader.read_heading("".join(note.unused[-1:])):
        note.unused.pop()
    start = _find_start(pasted.lines, reader)
    note.unused += pasted.lines[:start]
    for line in pasted.lines[start:]:
        if role := reader.read_heading(line):
            heading_role = role
            continue
        entries = reader.read(line)
        has_number = bool(_NUMBERED.match(line))
        is_alone = len(pasted.lines) == 1 and not pasted.ignored
        if not (entries and (has_number or is_alone or _is_entry(entries[0], is_numbered))):
            note.unused.append(line)
            continue
        for entry in entries:
            entry.role = entry.role or heading_role
            entry.is_doubtful |= is_numbered and not has_number and bool(entry.remarks)
        note.entries += entries
    if len(note.entries) > limit:
        raise TooManyPeople(field=field_name, limit=limit)
    return note


def _break_joined_lines(text: str) -> str:
    """Restore the line breaks of a list that was copied as one line: "1. 王芳 2. 李梅"."""
    return re.sub(rf"(?<=\S) +(?=\d{{1,3}}[.．、] ?(?![岁年月点])[{HAN}])", "\n", text)


def _find_start(lines: list[str], reader: "_LineReader") -> int:
    """Skip numbered instructions: a first numbered list in which nobody is named."""
    firsts = [at for at, line in enumerate(lines) if re.match(r"1[.．、)）]", line)]
    if len(firsts) < 2:
        return 0
    names = (entry.name for line in lines[: firsts[1]] for entry in reader.read(line))
    has_people = any(is_full_name(name) or is_form_of_address(name) for name in names)
    return 0 if has_people or any(map(reader.read_heading, lines[: firsts[1]])) else firsts[1]


def _is_entry(entry: Entry, is_numbered: bool) -> bool:
    """Distinguish a person from a note, on a line without a list number."""
    if _HEADING.match(strip_line_number(entry.line)):
        return False
    if is_full_name(entry.name) or is_form_of_address(entry.name) or not entry.name:
        return True
    is_short = len(entry.name) <= 4 or entry.name.isascii()
    return is_short and not entry.remarks and (bool(entry.details) or not is_numbered)


class _LineReader:
    """A reader of single lines, which knows the shift's roles and the caller's villages."""

    def __init__(self, roles: Collection[str], villages: Collection[str]) -> None:
        self._roles = {role.casefold(): role for role in roles}
        self._villages = {village: village for village in villages}
        for village in villages:  # 红星村妇联 is also written 红星村 or 红星
            suffix = _VILLAGE_SUFFIX.search(village)
            stem = village[: suffix.start()] if suffix else village
            for form in (re.sub("妇联$|妇女联合会$", "", village), stem):
                if len(form) > 1:
                    self._villages.setdefault(form, village)
        known = {*self._roles, *(form for form in self._villages if len(form) > 2)}
        self._affixes = sorted((word for word in known if len(word) > 1), key=len, reverse=True)

    def read_heading(self, line: str) -> str:
        """Return the role that a line such as "理发组（3人）：" names for the following lines."""
        words = [word for word in self._split(line) if not re.fullmatch(r"需?\d+[人名位]", word)]
        return self._find_role(words[0]) if len(words) == 1 and not _NUMBERED.match(line) else ""

    def read(self, line: str) -> list[Entry]:
        """Return an entry for each person on the line."""
        words = [part for word in self._split(line) for part in self._unglue(word)]
        shown = redact(" ".join(line.split()))
        entries = [Entry(shown)]
        for word in _join_spaced_names(words):
            entry = entries[-1]
            if role := not entry.role and self._find_role(word):
                entry.role = role
            elif self._is_village(word, words) and not entry.village:
                entry.village = self._villages[word]
            elif _DETAIL.fullmatch(word):
                entry.details.append(word)
            elif _LABEL.fullmatch(word) or word in ("和", "与", "及"):
                continue
            elif not is_full_name(word):
                entry.remarks.append(word)
            elif entry.name:
                entries.append(Entry(shown, word, is_doubtful=bool(entry.remarks)))
            else:
                entry.name = word
        first = entries[0]
        if not first.name:
            _take_pinyin_name(first)
        if not first.name and first.remarks:
            first.name = next(filter(is_form_of_address, first.remarks), first.remarks[0])
            first.remarks.remove(first.name)
        _share_role_and_village(entries)
        _note_joined_names(entries, line)
        return [entry for entry in entries if entry.written]

    def _is_village(self, word: str, words: list[str]) -> bool:
        """Take a word such as 金花 for the village only if someone else is named."""
        has_other_name = any(is_full_name(other) for other in words if other != word)
        return word in self._villages and (has_other_name or not is_full_name(word))

    def _find_role(self, word: str) -> str:
        key = word.casefold()
        return self._roles.get(key) or self._roles.get(re.sub("^报|[组岗]$|岗位$", "", key), "")

    def _split(self, line: str) -> list[str]:
        text = "".join(" " if is_emoji(char) else char for char in strip_line_number(line))
        text = _GLUED_LABEL.sub(" ", re.sub(r"\s*·\s*", "·", text))
        text = re.sub(r"\+(?=1[3-9]\d{9})", " ", text)  # 姓名+电话, not North America
        words = (word.strip("·'-") for word in _TOKEN.findall(re.sub(r"-{2,}|_", " ", text)))
        return [re.sub(rf"(?<=[{HAN}])\.", "·", word) for word in words if word]

    def _unglue(self, word: str) -> list[str]:
        """Separate what is written without a space: 王秀英理发, 红星村陈美娟, 王芳和李梅."""
        if is_full_name(word) or self._find_role(word) or word in self._villages:
            return [word]
        for affix in self._affixes:
            if word.startswith(affix) and self._has_name(rest := word.removeprefix(affix)):
                return [affix, *self._unglue(rest)]
            if word.endswith(affix) and self._has_name(rest := word.removesuffix(affix)):
                return [*self._unglue(rest), affix]
        for pattern in (_GLUED_DETAILS, _GLUED_REMARK):
            if (match := pattern.fullmatch(word)) and is_full_name(match[1]):
                return [match[1], match[2]]
        names = word.split("和")
        return names if len(names) > 1 and all(map(is_full_name, names)) else [word]

    def _has_name(self, text: str) -> bool:
        return len(text) <= 20 and any(
            is_full_name(word) or is_form_of_address(word) for word in self._unglue(text)
        )


def _join_spaced_names(words: list[str]) -> list[str]:
    """Join a name that is spaced out to line up: "王 芳", "王 秀 英"."""
    joined: list[str] = []
    is_spaced = False
    for word in words:
        previous = joined[-1] if joined else ""
        continues = len(previous) == 1 or (is_spaced and len(word) == 1)
        is_spaced = continues and word not in "男女和" and is_full_name(previous + word)
        if is_spaced:
            joined[-1] += word
        else:
            joined.append(word)
    return joined


def _take_pinyin_name(entry: Entry) -> None:
    """Keep a name without capitals whole: "wang xiaomei", but not "lily cancel"."""
    for count in (3, 2):
        name = " ".join(entry.remarks[:count])
        if _PINYIN_NAME.fullmatch(name) and name in entry.line:
            entry.name = name
            del entry.remarks[:count]
            return


def _note_joined_names(entries: list[Entry], line: str) -> None:
    """Link two names that a dash, a bracket or an emoji joins. A space or a comma separates."""
    for first, second in pairwise(entries):
        text = "".join("-" if is_emoji(char) else char for char in strip_line_number(line))
        if re.search(rf"{re.escape(first.name)} ?[-_~(\[【]+ ?{re.escape(second.name)}", text):
            first.joined_name = second.name
            second.joined_name = first.name


def _share_role_and_village(entries: list[Entry]) -> None:
    """Apply a role or village that a line of several people names once to all of them."""
    roles = {entry.role for entry in entries}
    villages = {entry.village for entry in entries}
    for entry in entries:
        entry.role = entry.role or (max(roles) if len(roles) == 2 else "")
        entry.village = entry.village or (max(villages) if len(villages) == 2 else "")
