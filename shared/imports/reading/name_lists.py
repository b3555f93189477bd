"""Check that a name cell holds one real person's name, and give each of several names a row.

王秀英、李桂兰 becomes two rows, where the field allows lists. 王芳（队长） (team leader) is trimmed
to 王芳. 杨丽（已退出） (has left) and 暂缺 (vacant) become questions for the uploader. A text that
starts with the quotation mark OPENING is taken as written.

A column that ``identifies`` is used to find a stored person, rather than to create one. With
``keeps_distinctions``, 王芳（大） stays whole. ``row.doubt`` refuses a row until its question is
answered.
"""

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from copy import copy
from dataclasses import replace

from shared.imports.choices import SKIP, Choices
from shared.imports.columns import Column, has_text
from shared.imports.layout import Layout
from shared.imports.mapping import FieldMap
from shared.imports.masking import mask_ids, mask_secret
from shared.imports.questions import Option, Question, Tick, answer
from shared.imports.quoting import OPENING, quote
from shared.imports.reading.void_values import Subject, Verdict, find_subject, judge_text
from shared.imports.rows import Row, Share
from shared.parsing.cells import split_list, strip_list_marker
from shared.parsing.text import HAN
from shared.people.names import DOUBLE_SURNAMES, is_full_name
from shared.refusal import Invalid

LIST_HEADINGS = ("参加人员", "参与人员", "志愿者名单", "服务人员")
_CHINESE = re.compile(f"[{HAN}、;；]")
_SHORT = re.compile(f"[{HAN}]{{1,3}}")
# Chinese words between spaces: "王秀英 李桂兰", but not "欧阳 娜娜", where 欧阳 is a surname.
_SPACED = re.compile(rf"(?!(?:{DOUBLE_SURNAMES})\s)[{HAN}]{{2,3}}(?:\s+[{HAN}]{{2,3}})+")
# The sign between two names: 王芳/李梅, 王芳和李梅, but not the 和 (and) in the name 王和平.
_JOINER = re.compile(r" ?[/／&＆+＋] ?|(?<=\S\S)[和及与](?=\S\S)|\s+")
# A name of two characters that is spaced out to line up: "王 芳".
_PADDED = re.compile(r"(?<!\S)(\S)\s+(\S)(?!\S)")
# Characters of transcribed names, in which a space may separate parts of one name: 扎西 卓玛.
_TRANSCRIBED = re.compile("[玛嘎措姆尔提]|古丽")
# No person: 暂缺 (vacant), 12人 (a count), 王*芳 (masked), 副主席 (a post), 村妇联 (an office).
_NOBODY = re.compile(
    r"(?!暂无$)[暂待拟].+|.*(?:缺|待[定补]|[。；：:*＊]).*|空[位岗额白]|未[定知配设选].*|不详|无人|姓名|若干.?"
    r"|.*[\d两二三四五六七八九十][人名户]|.{2,}等人?|全体.*|(?:[专兼挂]职)?副?(?:主席|[执常]委|队长)"
    r"|.*(?:妇联|委员?会|服务队|社区|公司|学校)|[\W\d_年月日至x]+|vacan(?:t|cy)|tb[adc]|unknown",
    re.I | re.S,
)
# A sex, ethnicity or post, which can be dropped from a name: 女, 回族, 队长 (team leader).
_ROLE = re.compile(
    r"[男女兼挂]|(?:女[，,、 ]?)?.{1,4}族|副?(?:[队组站]长|主席)|[队党]员|[专兼挂]职|户主"
)
# A name and a remark in brackets, a role or a long number: 王芳（已退出）, "王芳 队长".
_REMARK = re.compile(
    rf"([^(（]+?)(?:\s*[(（](?=.+[)）]$)|(?<=\S\S)[\s，,/-]+(?=(?:{_ROLE.pattern})$)|\s*(?=\d{{7}}))"
    r"([^()（）]+)[)）]?"
)
# A name and a phone number: 王芳：13800138000, 王芳（电话13800138000）.
_WITH_PHONE = re.compile(
    rf"([{HAN}] {{0,2}}[{HAN}·]{{1,15}}?)[\s:：,，/／(（—-]{{0,9}}"
    "(?:(?:联系)?(?:电话|手机)号?码?[:： ]*)?"
    r"(1[3-9]\d(?:[ -]?\d{4}){2}|0\d{2,3}-?\d{7,8})[)）]?"
)
# A relative of the named person, whose phone is not her own: 王芳丈夫 (王芳's husband).
_RELATIVE = re.compile("..(?:丈夫|老[公伴]|爱人|家[属长人]|[父母]亲|儿子|女儿|[爸妈爷奶婆])")
_SAYS_NOTHING = ("男", "女", "队员")
_REMARKS = "remarks after names"
_MAX_NAME_LENGTH = 200
# A remark that tells namesakes apart: 大 (the elder), 2, 红星村.
_DISTINCTION = re.compile(r"[大小老甲乙A-Z]|\d{1,4}|.+[村组区]")
# A row that fills one of these fields is about one person, and is not split among several.
_PERSONAL = ("number", "identity_number", "phone", "birth_date", "workplace", "volunteer_id")


class NotAName(Invalid):
    zh = "这不像一个人的真实姓名。请改正，或跳过该行。"
    en = "This does not look like a person's full name. Correct it or skip the row."


class SeveralNames(Invalid):
    zh = "一个单元格里写了几个人。请确认是否分别导入，或改为每人一行。"
    en = "This cell names several people. Confirm that each is to be imported, or give each a row."


class NameWithRemark(Invalid):
    zh = "姓名后面带有备注，请确认此人的姓名。"
    en = "A remark follows this name. Confirm the name."


def split_names(text: str) -> list[str]:
    """Split a cell that lists several people. One name with a space or comma stays whole.

    >>> split_names("王秀英、李桂兰"), split_names("王秀英 李桂兰")
    (['王秀英', '李桂兰'], ['王秀英', '李桂兰'])
    >>> [split_names(name) for name in ("王 芳", "欧阳 娜娜", "扎西 卓玛", "Smith, Jo")]
    [['王 芳'], ['欧阳 娜娜'], ['扎西 卓玛'], ['Smith, Jo']]
    """
    items = split_list(re.sub(r"\s?·\s?", "·", text)) if _CHINESE.search(text) else [text]
    if any(len(item) < 2 or _ROLE.fullmatch(item) for item in items):
        return [text]  # one person with a detail: 王芳，女
    names: list[str] = []
    for item in items:
        joiner = _JOINER if _CHINESE.search(item) else r" ?[&/,] ?| and "
        words = re.split(joiner, _PADDED.sub(r"\1\2", item))
        if len(words) > 1 and _are_separate_names(item, words):
            names += words
        else:
            names.append(item)
    return names


def _are_separate_names(text: str, words: Sequence[str]) -> bool:
    """Check whether the words of ``text`` are several people rather than parts of one name."""
    is_name = [is_full_name(word) and not re.fullmatch(DOUBLE_SURNAMES, word) for word in words]
    if not _SPACED.fullmatch(text) or _ROLE.fullmatch(words[-1]):
        return all(is_name)
    # Short Chinese words between spaces may be a list even if some are not recognised as names.
    if len(words) > 2:
        return True
    is_pair = all(is_name) or (any(is_name) and len("".join(words)) > 4)
    return is_pair and not _TRANSCRIBED.search(text)


def split_phone(text: str) -> tuple[str, str]:
    """Split 王芳：13800138000. Any other text is returned whole, with no phone."""
    match = _WITH_PHONE.fullmatch(text)
    return (match[1], match[2]) if match and not _RELATIVE.search(match[1]) else (text, "")


def _find_remark(text: str) -> re.Match[str] | None:
    return _REMARK.fullmatch(text) if 3 < len(text) <= _MAX_NAME_LENGTH else None


def bare_name(text: str) -> str:
    """Return 韩雪 for 韩　雪, 韩雪（队长） or 韩雪 13800138000."""
    name = split_phone(text)[0]
    match = _find_remark(name)
    return _PADDED.sub(r"\1\2", match[1] if match else name)


def names_nobody(text: str) -> bool:
    """Check for a vacancy, a count, an office, a masked name or a sentence."""
    if any(is_full_name(split_phone(name)[0]) for name in split_names(text)):
        return False
    remark = _find_remark(text)
    return bool(_NOBODY.fullmatch("".join((remark[1] if remark else text).split()).strip("()（）")))


def split_rows(rows: Iterable[Row], layout: Layout, columns: Sequence[Column]) -> Iterator[Row]:
    """Yield the rows, each with one name in each name column or else with a question."""
    if layout.is_verbatim:
        return iter(rows)
    for column in columns:
        count = len(layout.headings_of(column.name))
        if column.names_person and (count == 1 or (count and layout.is_mapped)):
            has_phone = column.name == "name" and any(c.name == "phone" for c in columns)
            has_note = column.name == "name" and any(c.is_remark for c in columns)
            subject = find_subject(columns)
            reader = _NameColumn(layout, column, subject, has_phone=has_phone, has_note=has_note)
            rows = reader.read(rows)
    return iter(rows)


class _NameColumn:
    """A reader of one column of names, which trims, splits or questions each row's cell."""

    def __init__(
        self, layout: Layout, column: Column, subject: Subject, *, has_phone: bool, has_note: bool
    ) -> None:
        self._has_note = has_note
        self._subject = subject
        self._layout = layout
        self._column = column
        heading = layout.headings_of(column.name)[0]
        self._heading = heading.name
        self._personal = [name for name, field in layout.fields.items() if field in _PERSONAL]
        # Accepting the phone split stores this key in ``confirmed``, and declining in ``answers``.
        self._phone_key = f"{heading.label} (1…)"
        is_declined = self._phone_key in layout.answers
        self._takes_phones = has_phone and not (layout.is_mapped or is_declined)
        self._map_with_phone: FieldMap | None = None
        self._trimmed: dict[str, str] = {}
        # The cells of each bare name. 王芳（大） beside 王芳（小） may be two people.
        self._spellings: dict[str, set[str]] = defaultdict(set)
        for text in set(layout.texts(heading)):
            match = _find_remark(text)
            name = match[1] if match else text
            self._spellings[name].add(text)

    def read(self, rows: Iterable[Row]) -> Iterator[Row]:
        can_split = self._column.lists_people and not self._layout.is_mapped
        for row in map(self._take_phone, rows):
            if self._has_note and (match := _find_remark(self._text(row))):
                row.name_remark = "" if match[2] in _SAYS_NOTHING else match[2]
            text = row.field_map.replace(self._column.name, self._text(row))
            if (_SHORT.fullmatch(text) and not _NOBODY.fullmatch(text)) or text.startswith(OPENING):
                yield row
            elif len(names := split_names(text)) < 2 or names_nobody(text):
                yield self._check(row)
            elif can_split and not any(has_text(row.cells[name]) for name in self._personal):
                yield from self._split(row, names)
            else:
                yield self._ask(row, SeveralNames)
        if self._trimmed:
            self._report_trimming()

    def _take_phone(self, row: Row) -> Row:
        """Move a phone from the name's cell to the phone field, unless the row gives another.

        The first such row also adds a checkbox with which the uploader can decline this.
        """
        if not self._takes_phones:
            return row
        fields = row.field_map
        key = self._phone_key
        name, phone = split_phone(fields.replace("name", row.cells[self._heading]))
        if not phone or fields.text("phone", row.cells) not in ("", phone):
            return row
        if not self._map_with_phone:
            self._map_with_phone = replace(fields, stated=fields.stated | {"phone"})
            if key not in self._layout.choices.confirmed:
                shown = f"{name} {mask_secret(phone)} → "
                on = Choices(confirmed={key: "phone"})
                off = Choices(answers={key: SKIP})
                tick = Tick(f"{shown}姓名和电话", f"{shown}name and phone", on, off)
                self._layout.offers.append(tick)
        row.cells = row.cells | {self._heading: name}
        row.stated = {**row.stated, "phone": phone}
        row.field_map = self._map_with_phone
        return row

    def _text(self, row: Row) -> str:
        """Return the name, which a mapping may build from several cells or a piece of one."""
        return row.field_map.source_text(self._column.name, row.cells)

    def _split(self, row: Row, names: Sequence[str]) -> Iterator[Row]:
        """Yield a row per name. Ask first, unless the names will be matched to stored people."""
        if not (self._column.identifies or (key := "several names") in self._layout.answers):
            listed = " + ".join(names[:5])
            option = answer(key, "split", "是，分别导入", "Yes")
            zh = f"{listed}：一格中的几个姓名各是一人吗？"
            en = f"{listed}: is each name one person?"
            error = SeveralNames(field=self._column.name)
            row.doubt(error.asking(Question(key, zh, en, [option])), (self._heading,))
            yield row
            return
        for position, name in enumerate(names):
            own = copy(row)
            own.cells = row.cells | {self._heading: name.rstrip("。")}
            own.share = Share(position, len(names))
            yield self._check(self._take_phone(own))

    def _check(self, row: Row) -> Row:
        """Check a single name: trim a harmless remark from it, and ask about any other."""
        column = self._column
        text = row.field_map.replace(column.name, self._text(row))
        if not has_text(text) or text.startswith(OPENING):
            return row
        if names_nobody(text):
            # Leave one of several names to the look-up, whose question can skip that name alone.
            return row if column.identifies and row.share.people > 1 else self._ask(row, NotAName)
        plain = strip_list_marker(text)
        name, remark = match.groups() if (match := _find_remark(plain)) else (plain, "")
        if name == text:
            return row
        is_shared = len(self._spellings[name]) > 1
        if column.keeps_distinctions and (is_shared or _DISTINCTION.fullmatch(remark)):
            return row
        # Trim only a name that is one whole cell. Any answer under _REMARKS turns trimming off.
        may_trim = self._text(row) == row.cells[self._heading]
        may_trim &= _REMARKS not in self._layout.answers
        if may_trim and (not remark or (_ROLE.fullmatch(remark) and not is_shared)):
            self._trimmed[text] = name
            row.cells = row.cells | {self._heading: name}
            return row
        return self._ask(row, NameWithRemark, name)

    def _ask(self, row: Row, error: type[Invalid], name: str = "") -> Row:
        text = self._text(row)
        field = self._column.name
        options = [Option(name, name, self._replacing({text: name}))] if name else []
        options.append(Option("跳过该行", "Skip the row", Choices(rows={row.reference: SKIP})))
        is_void = name and judge_text(text.partition(name)[2], self._subject) >= Verdict.DOUBTFUL
        # "Skip them all" picks each question's first option, so Skip leads for 杨丽（已退出）.
        if is_void:
            options.reverse()
        is_skipped = is_void or not name
        if not name or self._column.keeps_distinctions:
            kept = self._replacing({text: quote(text)})
            options.append(Option("是一个人的姓名", "It is one person's name", kept))
        question = Question(
            f"{field} in {row.reference} ({row.share.position + 1})",
            f"{row.location:zh}的“{text[:40]}”应如何导入？",
            f"How should “{text[:40]}” in row {row.location} be imported?",
            options,
            group=("都跳过", "Skip them all")
            if is_skipped
            else ("都去掉备注", "Drop every remark"),
        )
        # The question quotes the cell, so it is not asked about one with an ID number.
        questions = [question] if mask_ids(text) == text else []
        row.doubt(error(field=field).asking(*questions), (self._heading,))
        return row

    def _report_trimming(self) -> None:
        pairs = [f"{text} → {name}" for text, name in self._trimmed.items()]
        shown = "; ".join(pairs[:3]) + " …" * (len(pairs) > 3)
        zh = "（职务等记入备注）" * self._has_note
        en = " (a role goes into the note)" * self._has_note
        self._layout.assumed[_REMARKS] = f"只保留姓名：{shown}{zh}", f"Names only: {shown}{en}"

    def _replacing(self, texts: dict[str, str]) -> Choices:
        return Choices(values={self._column.name: texts})
