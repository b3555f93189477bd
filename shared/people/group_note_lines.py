"""Read one line of a sign-up list that was pasted from a WeChat group (group_notes.py).

``LineReader.read`` splits the line into words, separates those written without a space, and
classifies each. In "2. 红星村陈美娟 理发 请假" it finds a village, a name, a role (haircuts) and a
remark (taking leave).
"""

import re
from collections.abc import Callable, Collection
from dataclasses import dataclass, field
from itertools import pairwise

from shared.parsing.date_forms import YEAR_FIRST
from shared.parsing.date_words import YEAR
from shared.parsing.identity_numbers import redact
from shared.parsing.text import HAN
from shared.people.details import LABELS, count_companions, is_emoji, strip_line_number
from shared.people.matching import is_namesake_mark
from shared.people.names import is_form_of_address, is_full_name
from shared.people.spacing import join_spaced_names

# The list number at the start of a line. A date or a time is not one: "3.15 活动", "8点集合".
LIST_NUMBER = re.compile(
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
_COMMON_REMARK = "报名|参加|请假|取消|[晚迟]到.*|[上下]午.*|全天|带.+|不[去来].*|来不了.*"
_GLUED_REMARK = re.compile(rf"([{HAN}]{{2,3}}?)({_COMMON_REMARK})")
# A name and the number that tells her from a namesake: "王芳2". It becomes the word "#2".
_GLUED_NUMBER = re.compile(rf"([{HAN}]{{2,3}})([1-3])")
# The end of a phone number: "尾号2041".
PHONE_ENDING = re.compile(r"(?:手机|电话)?尾号(\d{4})")
_PLACE = re.compile(rf"[{HAN}]{{2,6}}(?:村|社区)")
# How many come, with her ("共2人") or besides her ("带1人").
_HEAD_COUNT = re.compile(r"(?:(带|加)|共|报|等)?([1-9一两二三四五])(?:个?人|位)|[xX×*]([2-9])")
ADULT_RELATIONS = "邻居|朋友|同事|同学|婆婆|儿?媳妇?|妈妈?|[表堂]?(?:姐姐?|妹妹?)|嫂子|老公|老伴"
# Words for two people: 母女 (mother and daughter), 带婆婆 (brings her mother-in-law).
_PAIR = re.compile(f"(?:母[女子]|婆媳|夫妻|姐妹|两口子)俩?|[带和]我?(?:{ADULT_RELATIONS})(?:一起)?")
_COUNTS = {"一": 1, "两": 2, "二": 2, "三": 3, "四": 4, "五": 5}
# A remark that cancels the sign-up: "来不了" (cannot come), but not "晚到" (will be late).
_WITHDRAWAL = re.compile(
    "请假|取消|退出|缺席|[不没未][去来参]|[没未]到|[去来]不了|参加不了|cancel|absent", re.IGNORECASE
)
# A remark about her times: "迟到半小时" (half an hour late), "只来上午" (mornings only).
_ABOUT_TIMES = re.compile(
    r"[晚迟]到|早[退走]|提前|中途|[上下]午|半[天程]|小时|分钟|\d[点:]|late|early"
)
_SYLLABLE = "(?:[zcs]h|[bpmfdtnlgkhjqxrzcsyw])[aeiouv]{1,3}(?:ng?)?"
# Two or three syllables: "wang fang", "wang xiaomei". In "li late", la-te is English.
_PINYIN_NAME = re.compile(rf"{_SYLLABLE} (?!late$){_SYLLABLE}(?: ?{_SYLLABLE})?", re.IGNORECASE)
_WORDS_FOR_AND = ("和", "与", "及")


@dataclass(slots=True)
class Entry:
    """One person of the list. ``line`` is the source text, and ``details`` her phone, sex and age.

    ``is_doubtful`` marks a name that may be part of someone else's remark. ``joined_name`` is
    another entry's name that may form one nickname with this one, as in 燕子-黄小燕. ``mark``
    tells her from a namesake, as 大 does in 刘英（大）. ``companions`` counts the people who come
    with her and have no name on the list.
    """

    line: str
    name: str = ""
    details: list[str] = field(default_factory=list)
    role: str = ""
    village: str = ""
    remarks: list[str] = field(default_factory=list)
    is_doubtful: bool = False
    joined_name: str = ""
    mark: str = ""
    is_one_of_many: bool = False
    companions: int = 0

    @property
    def quote(self) -> str:
        """The text that a question quotes: the line, or her part of a row of many names."""
        if not self.is_one_of_many:
            return self.line
        return " ".join(filter(None, (self.name, *self.details, self.remark)))

    @property
    def written(self) -> str:
        """The name, phone, sex and age, for ``parse_person``."""
        return ", ".join(filter(None, (self.name, *self.details)))

    @property
    def wording(self) -> tuple[str, ...]:
        """All that the list says about her, which is equal for lines that read the same."""
        return self.written, self.village, self.role, self.remark

    @property
    def remark(self) -> str:
        return " ".join(filter(None, (self.mark, *self.remarks)))

    @property
    def withdraws(self) -> bool:
        """Whether the remark suggests that this person is not coming."""
        return bool(_WITHDRAWAL.search(self.remark))

    @property
    def has_remark_on_times(self) -> bool:
        return bool(_ABOUT_TIMES.search(self.remark))


class LineReader:
    """A reader of single lines, which knows the shift's roles, villages and names on file."""

    def __init__(
        self,
        roles: Collection[str],
        villages: Collection[str],
        list_names: Callable[[], Collection[str]] = frozenset,
    ) -> None:
        self._list_names = list_names
        self._roles = {role.casefold(): role for role in roles}
        self._villages = {village: village for village in villages}
        for village in villages:  # 红星村妇联 is also written 红星村 or 红星
            suffix = _VILLAGE_SUFFIX.search(village)
            stem = village[: suffix.start()] if suffix else village
            for form in (re.sub("妇联$|妇女联合会$", "", village), stem):
                if len(form) > 1:
                    self._villages.setdefault(form, village)
        self._has_villages = any(re.search("村|社区", village) for village in villages)
        # The words that ``_unglue`` splits off a name, longest first so that the longest wins.
        known = {*self._roles, *self._villages}
        self._affixes = sorted((word for word in known if len(word) > 1), key=len, reverse=True)

    def read_heading(self, line: str) -> str:
        """Return the role that a line such as "理发组（3人）：" names for the following lines."""
        # Leave out a head count such as "3人" or "需2名".
        words = [word for word in self._split(line) if not re.fullmatch(r"需?\d+[人名位]", word)]
        if len(words) != 1 or LIST_NUMBER.match(line):
            return ""
        return self._find_role(words[0])

    def read(self, line: str) -> list[Entry]:
        """Return an entry for each person on the line."""
        words = [part for word in self._split(line) for part in self._unglue(word)]
        source = redact(" ".join(line.split()))
        entries = self._classify_words(words, _find_listed_items(line, words), source)
        if not entries[0].name:
            _take_name_from_remarks(entries[0])
        _share_role_and_village(entries)
        _note_joined_names(entries, line)
        # Two names are quoted together if the line relates them, as 王芳 替 李梅 does.
        are_related = any(entry.remarks or entry.joined_name for entry in entries)
        for entry in entries:
            entry.is_one_of_many = len(entries) > (2 if are_related else 1)
            entry.companions = count_companions(entry.remark)
        if len(entries) == 1:  # after several names, a head count is their sum
            entries[0].companions += sum(map(count_others, entries[0].remarks))
        return [entry for entry in entries if entry.written]

    def _classify_words(self, words: list[str], items: set[str], source: str) -> list[Entry]:
        """Add each word to the current person's entry. A further name starts a new entry."""
        entries = [Entry(source)]
        for word in words:
            entry = entries[-1]
            if not entry.role and (role := self._find_role(word)):
                entry.role = role
            elif self._is_village(word, words) and not entry.village:
                entry.village = self._villages[word]
            elif self._is_mark(word, entry, items):
                entry.mark = word.removeprefix("#")
            elif _DETAIL.fullmatch(word):
                entry.details.append(word)
            elif _LABEL.fullmatch(word) or word in _WORDS_FOR_AND:
                continue
            elif word in items and not is_full_name(word):
                entries.append(Entry(source, word, is_doubtful=True))
            elif not is_full_name(word):
                entry.remarks.append(word)
            elif entry.name:
                # After a remark, the name may belong to that remark rather than sign up.
                entries.append(Entry(source, word, is_doubtful=bool(entry.remarks)))
            else:
                entry.name = word
        return entries

    def _is_mark(self, word: str, entry: Entry, items: set[str]) -> bool:
        """Check for a word that may describe a namesake, such as a village that is not on file."""
        if entry.mark or not entry.name or (len(word) > 1 and word in items):
            return False
        if _PLACE.fullmatch(word):
            return self._has_villages and not entry.village
        return is_namesake_mark(word) or bool(
            re.fullmatch("#[1-3]", word) or PHONE_ENDING.fullmatch(word)
        )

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
        text = re.sub(rf"(?<=[{HAN}]) ?\(([1-3])\)", r"\1 ", text)  # 王芳(2) is 王芳2
        # In "王芳+13800138000", the plus is a separator, and +1 is no country code.
        text = re.sub(r"\+(?=1[3-9]\d{9})", " ", text)
        text = re.sub(r"-{2,}|_", " ", text)
        text = join_spaced_names(text, self._list_names)
        words = (word.strip("·'-") for word in _TOKEN.findall(text))
        # A full stop inside a name stands for the middle dot.
        return [re.sub(rf"(?<=[{HAN}])\.", "·", word) for word in words if word]

    def _unglue(self, word: str) -> list[str]:
        """Separate a name from words that are written next to it without a space.

        >>> reader = LineReader(roles=["理发"], villages=["红星村"])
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
        if (match := _GLUED_NUMBER.fullmatch(word)) and is_full_name(match[1]):
            return [match[1], f"#{match[2]}"]
        names = word.split("和")
        return names if len(names) > 1 and all(map(is_full_name, names)) else [word]

    def _has_name(self, text: str) -> bool:
        return len(text) <= 20 and any(
            is_full_name(word) or is_form_of_address(word) for word in self._unglue(text)
        )


def count_others(remark: str) -> int:
    """Count the further people of a head count.

    >>> [count_others(remark) for remark in ("2人", "带两个人", "x3", "母女", "2小时")]
    [1, 2, 2, 1, 0]
    """
    match = _HEAD_COUNT.fullmatch(remark)
    if not match:
        return 1 if _PAIR.fullmatch(remark) else 0
    count = _COUNTS.get(match[2]) or int(match[2] or match[3])
    return count if match[1] else count - 1


def _find_listed_items(line: str, words: list[str]) -> set[str]:
    """Return the items of a row of names, such as "王芳、李梅，花开富贵", except common remarks.

    Each may be a nickname. After a single name, a comma only begins a remark. A space separates
    items once the line has three names.
    """
    text = strip_line_number(line)
    names = sum(map(is_full_name, words))
    if names < (1 if "、" in text else 2):
        return set()
    items = (item.strip(" 。.!") for item in re.split(r"[、,;\s]" if names > 2 else "[、,;]", text))
    return {
        item
        for item in items
        if not (re.fullmatch(_COMMON_REMARK, item) or _WITHDRAWAL.search(item))
    }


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
