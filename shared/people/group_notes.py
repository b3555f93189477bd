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
``_LineReader`` splits one line into words and classifies each word.
"""

import re
from collections.abc import Collection
from dataclasses import dataclass, field
from datetime import date
from itertools import pairwise

from shared.parsing.date_forms import YEAR_FIRST
from shared.parsing.date_words import YEAR
from shared.parsing.identity_numbers import IDENTITY_NUMBER, redact
from shared.parsing.text import HAN
from shared.people.details import LABELS, is_emoji, parse_person, strip_line_number
from shared.people.lists import TooManyPeople, split_people
from shared.people.names import is_form_of_address, is_full_name
from shared.refusal import Invalid

MAX_TEXT_LENGTH = 20_000
_MAX_LINES = 1000

# The list number at the start of a line. A date or a time is not one: "3.15 活动", "8点集合".
_NUMBERED = re.compile(
    r"\s*(?:"
    r"[(（]?\d{1,3}\s*(?:[.．、)）,，]|\s)(?!\d{1,2}(?!\d))"  # "1. 王芳", "(2) 王芳", "3 王芳"
    r"|\d{1,3}(?=[^\d\s.:：月日号点岁年人名位-])"  # "4王芳", but no number with a unit
    r"|[①-⑳❶-❿㉑-㉟]"
    r"|\d\ufe0f?\u20e3"  # a keycap emoji
    r")"
)
# "13800138000" or "+86 138-0013-8000".
_MOBILE = r"(?:\+?86[ -]?)?1[3-9]\d[ -]?\d{4}[ -]?\d{4}"
# One word of a line. The first alternative that matches wins.
_TOKEN = re.compile(
    # A mobile, landline or international number, or any seven or more digits.
    rf"(?<![\dA-Za-z])(?:{_MOBILE}|0\d{{2,3}}[ -]?\d{{7,8}}|\+\d[\d -]{{6,18}}\d|\d{{7,}})(?!\d)"
    # "+1".
    r"|\+\d(?!\d)"
    # A date: "1985-03", "1985.3.12".
    rf"|(?<!\d){YEAR}(?:[-./]\d\d?){{1,2}}(?!\d)"
    # Several capitalised words, up to a word for the sex: "Mary Lee" in "Mary Lee F".
    r"|[A-Z][A-Za-z'-]+(?: (?![FM]\b|Female\b|Male\b)[A-Z][A-Za-z'.-]*)+"
    # Any other Latin word.
    r"|[A-Za-z][A-Za-z0-9'*-]*"
    # Other text, up to a separator, a Latin letter or a long number. Punctuation does not
    # separate inside a time ("8:30-11:00"), a name ("古丽.买买提") or a decimal ("2.5").
    rf"|(?:(?<=\d)[:~-](?=\d)|(?<=[{HAN}])\.(?=[{HAN}])|(?<=\d)\.(?=\d)"
    rf"|(?!\+?{_MOBILE}|\d{{7}})[^\s,;、。!?~:/|()\[\]【】\"“”@+.A-Za-z_=-])+"
)
# A word that describes the person, and is passed on to ``parse_person``.
_DETAIL = re.compile(
    r"[男女]性?|f|m|female|male"  # sex
    r"|[男女]?\d{1,3}(?:周?岁)?[男女]?"  # age, perhaps with the sex: "45岁", "女45"
    r"|\+?[\d -]{7,}(?<!-\d\d)|\d{4,}"  # a phone number or another long number
    rf"|{YEAR_FIRST}(?:出?生)?",  # date of birth: "1985年3月生"
    re.IGNORECASE,
)
# A word that only announces a value, and is dropped: 岗位 (role) in "岗位：理发".
_LABEL = re.compile(rf"{LABELS}|岗位|备注|村|社区|村社|years?|old|aged", re.IGNORECASE)
# "Glued" words have no space between them. This is 电话 (phone) in "王芳电话13800138000".
_GLUED_LABEL = re.compile(r"(?:联系)?(?:电话|手机)(?:号码?)?(?=:? ?\+?\d{3})")
# A name followed by an age: "王芳45岁" and "王芳女45", but not "王芳45".
_GLUED_DETAILS = re.compile(rf"([{HAN}]{{2,4}}?)([男女]?\d{{1,3}}周?岁[男女]?|[男女]\d\d)")
# The generic ending of an organisation's name: 村妇联 (village women's federation) in 红星村妇联.
_VILLAGE_SUFFIX = re.compile("(?:村|社区|镇|乡|街道)?(?:妇联|妇女联合会|村?委会)?$")
# A name followed by a common remark: "王芳请假" (takes leave), "王芳带孩子" (brings a child).
_GLUED_REMARK = re.compile(
    rf"([{HAN}]{{2,3}}?)(报名|参加|请假|取消|[晚迟]到.*|[上下]午.*|全天|带.+|不[去来].*|来不了.*)"
)
# A remark that cancels the sign-up: "来不了" (cannot come), but not "晚到" (will be late).
_WITHDRAWAL = re.compile("请假|取消|退出|不[去来参]|[去来]不了|参加不了|cancel", re.IGNORECASE)
_SYLLABLE = "(?:[zcs]h|[bpmfdtnlgkhjqxrzcsyw])[aeiouv]{1,3}(?:ng?)?"
# Two or three syllables: "wang fang", "wang xiaomei". In "li late", la-te is English.
_PINYIN_NAME = re.compile(rf"{_SYLLABLE} (?!late$){_SYLLABLE}(?: ?{_SYLLABLE})?", re.IGNORECASE)
# A line of the organiser's announcement: "集合时间:" (meeting time), "联系人:" (contact).
_HEADING = re.compile(r"(?:时间|地点|地址|集合|日期|要求|注意|内容|联系人|负责人|名额|人数).{0,4}:")
_WORDS_FOR_AND = ("和", "与", "及")


class TextTooLong(Invalid):
    zh = "内容太长，一次最多{limit}字。请分几次粘贴。"
    en = "The text is longer than {limit} characters. Paste it in parts."


@dataclass(slots=True)
class Entry:
    """One person of the list. ``line`` is the source text, and ``details`` her phone, sex and age.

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
        """Whether the remark suggests that this person is not coming."""
        return bool(_WITHDRAWAL.search(self.remark))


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
    is_numbered_list = sum(bool(_NUMBERED.match(line)) for line in pasted.lines) > 1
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
        has_number = bool(_NUMBERED.match(line))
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
    if len(note.entries) > limit:
        raise TooManyPeople(field=field_name, limit=limit)
    return note


def _break_joined_lines(text: str) -> str:
    """Restore the line breaks of a list that was copied as one line: "1. 王芳 2. 李梅"."""
    return re.sub(rf"(?<=\S) +(?=\d{{1,3}}[.．、] ?(?![岁年月点])[{HAN}])", "\n", text)


def _find_start(lines: list[str], reader: "_LineReader") -> int:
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
        # The words that ``_unglue`` splits off a name, longest first so that the longest wins.
        known = {*self._roles, *(form for form in self._villages if len(form) > 2)}
        self._affixes = sorted((word for word in known if len(word) > 1), key=len, reverse=True)

    def read_heading(self, line: str) -> str:
        """Return the role that a line such as "理发组（3人）：" names for the following lines."""
        # Leave out a head count such as "3人" or "需2名".
        words = [word for word in self._split(line) if not re.fullmatch(r"需?\d+[人名位]", word)]
        if len(words) != 1 or _NUMBERED.match(line):
            return ""
        return self._find_role(words[0])

    def read(self, line: str) -> list[Entry]:
        """Return an entry for each person on the line."""
        words = [part for word in self._split(line) for part in self._unglue(word)]
        entries = self._classify_words(words, source=redact(" ".join(line.split())))
        if not entries[0].name:
            _take_name_from_remarks(entries[0])
        _share_role_and_village(entries)
        _note_joined_names(entries, line)
        return [entry for entry in entries if entry.written]

    def _classify_words(self, words: list[str], source: str) -> list[Entry]:
        """Add each word to the current person's entry. A further name starts a new entry."""
        entries = [Entry(source)]
        for word in _join_spaced_names(words):
            entry = entries[-1]
            if not entry.role and (role := self._find_role(word)):
                entry.role = role
            elif self._is_village(word, words) and not entry.village:
                entry.village = self._villages[word]
            elif _DETAIL.fullmatch(word):
                entry.details.append(word)
            elif _LABEL.fullmatch(word) or word in _WORDS_FOR_AND:
                continue
            elif not is_full_name(word):
                entry.remarks.append(word)
            elif entry.name:
                # After a remark, the name may belong to that remark rather than sign up.
                entries.append(Entry(source, word, is_doubtful=bool(entry.remarks)))
            else:
                entry.name = word
        return entries

    def _is_village(self, word: str, words: list[str]) -> bool:
        """Check for a village. One that could be a name (金花) needs another name on the line."""
        has_other_name = any(is_full_name(other) for other in words if other != word)
        return word in self._villages and (has_other_name or not is_full_name(word))

    def _find_role(self, word: str) -> str:
        """Return the role that a word names, or "". 报理发, 理发组 and 理发岗 all name 理发."""
        key = word.casefold()
        return self._roles.get(key) or self._roles.get(re.sub("^报|[组岗]$|岗位$", "", key), "")

    def _split(self, line: str) -> list[str]:
        """Split a line into words, without its list number, emoji and punctuation."""
        text = "".join(" " if is_emoji(char) else char for char in strip_line_number(line))
        text = re.sub(r"\s*·\s*", "·", text)  # the dot joins the parts of a name: 古丽·买买提
        text = _GLUED_LABEL.sub(" ", text)
        # In "王芳+13800138000", the plus is a separator, and +1 is no country code.
        text = re.sub(r"\+(?=1[3-9]\d{9})", " ", text)
        text = re.sub(r"-{2,}|_", " ", text)
        words = (word.strip("·'-") for word in _TOKEN.findall(text))
        # A full stop inside a name stands for the middle dot.
        return [re.sub(rf"(?<=[{HAN}])\.", "·", word) for word in words if word]

    def _unglue(self, word: str) -> list[str]:
        """Separate a name from words that are written next to it without a space.

        >>> reader = _LineReader(roles=["理发"], villages=["红星村"])
        >>> reader._unglue("红星村王秀英理发")  # village, name, role
        ['红星村', '王秀英', '理发']
        >>> reader._unglue("王芳和李梅")  # 和 is "and"
        ['王芳', '李梅']
        """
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
    """Join the characters of a name that is spaced out to line up with others.

    >>> _join_spaced_names(["王", "秀", "英"])
    ['王秀英']
    >>> _join_spaced_names(["王", "芳", "女"])  # 女 (female) is not part of the name
    ['王芳', '女']
    """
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


def _take_name_from_remarks(entry: Entry) -> None:
    """Name an entry in which no word is a full name, with the likeliest of its other words."""
    # Pinyin without capitals was split into words: "wang xiaomei", but not "lily cancel".
    for count in (3, 2):
        name = " ".join(entry.remarks[:count])
        if _PINYIN_NAME.fullmatch(name) and name in entry.line:
            entry.name = name
            del entry.remarks[:count]
            return
    if entry.remarks:
        # Prefer a form of address such as 王阿姨 (Auntie Wang) to the first word.
        entry.name = next(filter(is_form_of_address, entry.remarks), entry.remarks[0])
        entry.remarks.remove(entry.name)


def _note_joined_names(entries: list[Entry], line: str) -> None:
    """Link two names that a dash, a bracket or an emoji joins. A space or a comma separates."""
    for first, second in pairwise(entries):
        text = "".join("-" if is_emoji(char) else char for char in strip_line_number(line))
        if re.search(rf"{re.escape(first.name)} ?[-_~(\[【]+ ?{re.escape(second.name)}", text):
            first.joined_name = second.name
            second.joined_name = first.name


def _share_role_and_village(entries: list[Entry]) -> None:
    """Apply a role or village that a line of several people names once to all of them."""
    roles = {entry.role for entry in entries if entry.role}
    if len(roles) == 1:
        [role] = roles
        for entry in entries:
            entry.role = role
    villages = {entry.village for entry in entries if entry.village}
    if len(villages) == 1:
        [village] = villages
        for entry in entries:
            entry.village = village
