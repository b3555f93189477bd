"""Read what a template's hints demand of each column, and return the text that is left unread.

A hint is cut into clauses. "必填，单位：分钟，不含路途" makes the column required, states its unit,
and leaves "不含路途" unread. A clause counts as read only if all of it is understood. Whatever is
reported is quoted as its whole sentence. A note is reported only if it may change a value.
"""

import re
import unicodedata
from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import NamedTuple

from services.hours.reporting.handovers.domain import contents
from services.hours.reporting.handovers.domain.formats import (
    FORMATS,
    find_example_format,
    find_format,
    is_format_of,
)
from shared.spreadsheets.templates.guidance import ColumnGuidance, Guidance
from shared.spreadsheets.templates.layout import Layout, TableColumn

_SENTENCE_END = re.compile(r"[。；;\n]|\.\s+(?=[A-Z])|\s(?=\d\d?[.、]\D)")
_CLAUSE_END = re.compile("[，,]")
_BRACKETED = re.compile(r"[(\[【（]([^()\[\]【】（）]*)[)\]】）]")
_FIELD_KEY = re.compile("[a-z][A-Za-z_]+")
# 30分钟 is an amount, and 精确到分钟 a precision. Neither states the unit.
_UNITS = {
    "minutes": re.compile(r"(?<![\d半十到])(?:分钟数?|\b分\b|\bmin(?:ute)?s?\b)", re.I),
    "hours": re.compile(r"(?<![\d半一到])(?:小时数?|\b时\b|\bh(?:ou)?rs?\b|\bh\b)", re.I),
}
# Any other English word in the name of a duration's column may be a unit, as in "服务时长 days".
_DURATION_WORDS = re.compile(
    "service|volunteer(?:ing)?|duration|length|time|total|this|year|so far|to date"
)
_NEGATION = re.compile(r"[不勿非无]|\bnot?\b", re.I)
_REQUIRED = re.compile(r"(?<![非不])必[填须需]|不[能得可]为空|(?<!not )required|^[*★]|[*★]$", re.I)
_WHOLE_NUMBER = re.compile("正?整数|integer|whole numbers?", re.I)
_MAX_LENGTH = re.compile(r"(?:不超过|最多|限)(\d{1,4})个?(?:字符?|汉字)|(\d{1,4})个?字符?以内")
# Words that demand nothing by themselves.
_FILLER = re.compile(
    r"(?:^\W*|(?<=:))\d\d?[.、)](?!\d)|(?:非必|不必|[必选可])填[项写]?|必须|不[能得可]为空|填[写表报]?说明|说明|备?注"
    r"|(?:从|在)?下拉(?:列表|菜单|选项|框)?中?|选择|填写|输入|格式|单位|统一|保留|精确到|数字|数值|文本"
    r"|[示样]?例如?|如|[请须应按以为用均的和及或列项填带标号计]|日期|时间|时长"
    r"|\b(?:required|optional|please|enter|select|format|unit|in|as|e\.g|example|notes?)\b|[\W_]",
    re.I,
)
# What a content satisfies anyway.
_SATISFIED = {
    "name": "真实|姓名|中文|与(?:身份证|证件)(?:件|上)?一致",
    contents.IDENTITY_NUMBER: "18位|居民|身份证号?码?|证件号码?",
    "identity_kind": "居民身份证",
    "phone": "11位|手机号?码?",
    "sex": "男|女",
    contents.VILLAGE: "社区|村|居",
    contents.TOWN: "街道|乡|镇",
    "serial": "整数",
    "times": "人?次|整数",
    "people": "人|名|整数",
    "activities": "场|次|个|整数",
    "hours": "可?(?:以|为|含|带)?小数",
    **dict.fromkeys(("start", "end", "start_time", "end_time"), "24小时制|精确到分钟?"),
}
# The numbers that look like those we write. An example of 120 hours probably means minutes.
_OUR_NUMBERS = {
    "hours": r"1?\d|\d+\.\d+",
    contents.YEAR_HOURS: r"\d+(?:\.\d+)?",
    **dict.fromkeys(("minutes", "whole_hours", "extra_minutes"), r"\d+"),
    **dict.fromkeys(contents.COUNTS, r"\d+"),
}
# A note may name columns by a part of their heading.
_SHORT_NAMES = {
    "时长": contents.DURATIONS,
    "日期": ("date",),
    "时间": ("start", "end", "start_time", "end_time"),
    "身份证": (contents.IDENTITY_NUMBER,),
    "手机": ("phone",),
}
_DELETING_EXAMPLE = re.compile("[示样范]例.*删|删.*[示样范]例|(?:delete|remove).*example", re.I)
# What may change a value, although it names no column. Other notes are only shown.
_AT_STAKE = re.compile(
    # Whom or what to count: 只报送党员, 未成年人不上报.
    r"[只仅]|不[含计包填]|除外|以[上下]的|[未不][满足]|(?<!逾期)(?:不|[不无][需须用要得]|勿)再?(?:上报|报送)"
    # A figure, also one that is left blank: 共开展活动____场.
    r"|时长|人次|[人次]数|[累合统]计(?!表)|[折换计]算|[\d_\s共][场人次](?!员)"
    # A date or a period, but no deadline such as 每月5日前.
    r"|截至|(?:\d\s*[年月日]|季度|半年|\d{4}[-./]\d\d?[-./])(?!.*前)"
    # A unit or a format.
    r"|(?<!\w)单位[:为]|为单位|分钟|小时|格式|[小整]数|取整|四舍五入"
    r"|\b(?:only|except|exclud\w+|units?|minutes|hours|format|round\w*)\b",
    re.I,
)
# A note that names one of these addresses the form's sender, as 各乡镇盖章后报送 does.
_SENDERS = (contents.TOWN, contents.VILLAGE, "organisation", "host", "office", "author")
# The receiver's own phone and deadline are not the columns 联系电话 and 服务日期.
_OF_RECEIVER = re.compile(
    r"\w*(?:电话|手机号?|联系方式)[:\s]*\d[\d -]{6,}|(?:报送|上报|提交)(?:时间|日期)"
)
_GROUP_HEADING = re.compile(
    "(?!上个?月).{0,6}(?:信息|情况|资料)|本月|当月|.*(?:details|information)", re.I
)


class Clause(NamedTuple):
    """A part of a hint, and the sentence by which it is quoted."""

    text: str
    sentence: str


class Demand(NamedTuple):
    """A value that the template demands, and the sentence that does so."""

    value: str
    sentence: str


@dataclass
class Demands:
    """The demands on one column, with its ``hints`` as they are shown."""

    hints: list[str] = field(default_factory=list)
    unit: Demand | None = None  # "hours" or "minutes"
    format: Demand | None = None
    max_length: Demand | None = None
    required: str = ""  # the sentence, as in the next field
    whole_number: str = ""
    unread: list[str] = field(default_factory=list)


class TemplateDemands(NamedTuple):
    """The demands on each column, and the unread notes that name no column."""

    columns: list[Demands]
    unread_notes: list[str]


def read_demands(layout: Layout, guidance: Guidance, held: Sequence[str]) -> TemplateDemands:
    """Read the hints for columns with these contents. A column's own hint outranks a note."""
    names = [contents.strip_remarks(column["heading"]) for column in layout["columns"]]
    columns = [
        _read_own_hints(column, own, holds, names)
        for column, own, holds in zip(layout["columns"], guidance.columns, held, strict=True)
    ]
    unread_notes: list[str] = []
    for sentence in _split_sentences(guidance.notes):
        # In "时长必填，单位为分钟", the second clause is about the column that the first names.
        subjects: list[int] = []
        for clause in _split_clauses(sentence):
            subjects = _find_named(clause.text, names, held) or subjects
            governed = subjects or _find_implied(clause.text, held)
            is_at_stake = _AT_STAKE.search(_normalise(clause.text))
            for index in governed:
                _add_once(columns[index].hints, sentence)
                is_only_shown = held[index] in _SENDERS and not is_at_stake
                _read_clause(clause, columns[index], held[index], names, is_lenient=is_only_shown)
            if is_at_stake and not governed:
                _add_once(unread_notes, sentence)
    for column, own, holds, demands in zip(
        layout["columns"], guidance.columns, held, columns, strict=True
    ):
        _read_example(column.get("example", ""), own, demands, holds)
    return TemplateDemands(columns, unread_notes)


def _read_own_hints(
    column: TableColumn, guidance: ColumnGuidance, holds: str, names: Sequence[str]
) -> Demands:
    demands = Demands(hints=list(guidance.hints))
    heading = column["heading"]
    # The upper rows of a heading qualify it, as 上月 does in "上月 / 服务时长".
    *groups, last = heading.split(" / ")
    remarks = _BRACKETED.findall(heading)
    if contents.recognise(last) and not _is_one_name(groups, last):
        remarks += [group for group in groups if not _GROUP_HEADING.fullmatch(group)]
    hints = [hint for hint in guidance.hints if not _is_our_number(hint, holds)]
    for hint in (*remarks, *hints):
        # Another name for the column, such as idCard or a translation.
        is_known = contents.is_known(hint) and not _BRACKETED.search(hint)
        is_name = is_known or bool(_FIELD_KEY.fullmatch(hint))
        for sentence in _split_sentences([hint]):
            for clause in _split_clauses(sentence):
                _read_clause(clause, demands, holds, names, is_name=is_name)
    name = Clause(_BRACKETED.sub("", last).strip(), last)
    _read_clause(name, demands, holds, names, is_name=True)
    return demands


def _is_one_name(groups: Sequence[str], last: str) -> bool:
    """Check for Chinese headings that read as one known name, as "本月服务 / 次数" does."""
    upper = "".join(groups)
    return not re.search("[A-Za-z]", upper) and bool(contents.recognise(upper + last))


def _is_our_number(text: str, holds: str) -> bool:
    return holds in _OUR_NUMBERS and bool(re.fullmatch(_OUR_NUMBERS[holds], _normalise(text)))


def _read_example(example: str, guidance: ColumnGuidance, demands: Demands, holds: str) -> None:
    """Read the cell of a removed example row, which may have been a hint after all."""
    # The reader has respelled a date in a cell with a date format, so its spelling says nothing.
    is_respelled = holds != "hours" and re.search("[ydh]", guidance.cell_format)
    if example and not is_respelled:
        demands.hints.append(example)
        for clause in _split_clauses(example):
            # 120 suggests minutes only where no unit is stated.
            is_in_stated_unit = demands.unit and clause.text.isdecimal()
            if not (is_in_stated_unit or _is_our_number(clause.text, holds)):
                _read_clause(clause, demands, holds, names=())


def _read_clause(
    clause: Clause,
    demands: Demands,
    holds: str,
    names: Sequence[str],
    *,
    is_name: bool = False,
    is_lenient: bool = False,
) -> None:
    """Add a clause's demands. A column's name may state a unit or a format too.

    If ``is_lenient``, words that are not understood are not reported.
    """
    rest = _normalise(clause.text)
    sentence = clause.sentence
    if is_name and _FIELD_KEY.fullmatch(rest):
        rest = re.sub("_|(?=[A-Z])", " ", rest)  # serviceMinutes is two words
    if _REQUIRED.search(rest):
        demands.required = demands.required or sentence
    if match := _MAX_LENGTH.search(rest):
        demands.max_length = Demand(match[1] or match[2], sentence)
        rest = rest.replace(match[0], "")
    if holds in contents.DURATIONS:
        rest = _read_unit(rest, sentence, demands)
    rest = _read_format(rest, sentence, demands, holds, names)
    if not is_name:
        is_unread = bool(_strip_understood(rest, holds, names))
    else:
        other_word = re.search("[a-z]", _DURATION_WORDS.sub("", rest.casefold()))
        is_unread = holds in contents.DURATIONS and bool(other_word)
    if is_unread and not is_lenient:
        _add_once(demands.unread, sentence)


def _read_unit(text: str, sentence: str, demands: Demands) -> str:
    """Note a duration's unit, and return the rest of the text. A second, other unit stays in it."""
    if _WHOLE_NUMBER.search(text) and not _NEGATION.search(text):
        demands.whole_number = sentence
        text = _WHOLE_NUMBER.sub("", text)
    unit = _find_unit(text)
    if unit is None:
        return text
    demands.unit = demands.unit or Demand(unit, sentence)
    return _UNITS[unit].sub("", text) if demands.unit.value == unit else text


def _read_format(
    text: str, sentence: str, demands: Demands, holds: str, names: Sequence[str]
) -> str:
    """Note a stated format, or that of an example, and return the rest of the text."""
    stated = find_format(text)
    pattern, words = stated or find_example_format(text) or ("", "")
    if not _can_show(holds, pattern):
        return text
    rest = text.replace(words, "")
    if not stated and _strip_understood(rest, holds, names):
        return text  # "2026年10月31日前报送" has a date, but is no example
    demands.format = demands.format or Demand(pattern, sentence)
    is_contradicted = stated and demands.format.value != pattern
    return text if is_contradicted else rest


def _strip_understood(text: str, holds: str, names: Sequence[str]) -> str:
    text = text.casefold()
    for name in sorted(names, key=len, reverse=True):
        text = text.replace(name, "")
    if holds in _OUR_NUMBERS:
        # A number is used only as an example: that of "如2.5", but not that of "单位：0.5小时".
        number = rf"(?:{_OUR_NUMBERS[holds]})(?:{'分钟' if holds == 'minutes' else '小时'})?"
        text = re.sub(rf"(?:[如例]|e\.g\.|example)[:\s]*{number}\W*$", "", text)
    if holds in _SATISFIED:
        text = re.sub(_SATISFIED[holds], "", text)
    return _FILLER.sub("", text)


def _find_unit(text: str) -> str | None:
    units = [unit for unit, pattern in _UNITS.items() if pattern.search(text)]
    return units[0] if len(units) == 1 and not _NEGATION.search(text) else None


def _can_show(holds: str, pattern: str) -> bool:
    """Check a format against a content, taking a start or an end with or without its date."""
    with_date = holds.removesuffix("_time")
    return is_format_of(with_date, pattern) or is_format_of(f"{with_date}_time", pattern)


def _find_named(clause: str, names: Sequence[str], held: Sequence[str]) -> list[int]:
    """Return the indexes of the columns that a clause of a note names."""
    text = _normalise(clause).casefold()
    # "备注：" introduces a note, and does not name the column 备注.
    text = _OF_RECEIVER.sub("", re.sub(r"^\W*备注:", "", text))
    named = [index for index, name in enumerate(names) if len(name) > 1 and name in text]
    meant = {holds for word, kinds in _SHORT_NAMES.items() if word in text for holds in kinds}
    return named or [index for index, holds in enumerate(held) if holds in meant]


def _find_implied(clause: str, held: Sequence[str]) -> list[int]:
    """Return the columns to which a bare "单位：分钟" or "格式：yyyy/MM/dd" applies."""
    text = _normalise(clause)
    if _find_unit(text):
        return [index for index, holds in enumerate(held) if holds in contents.DURATIONS]
    stated = find_format(text)
    formatted = ((index, holds) for index, holds in enumerate(held) if holds in FORMATS)
    return [index for index, holds in formatted if stated and is_format_of(holds, stated[0])]


def list_example_notes(guidance: Guidance) -> list[str]:
    """Return the sentences about deleting an example, such as "示例行请删除"."""
    return list(filter(_DELETING_EXAMPLE.search, _split_sentences(guidance.notes)))


def _split_sentences(texts: Sequence[str]) -> list[str]:
    return [sentence.strip() for text in texts for sentence in _SENTENCE_END.split(text)]


def _split_clauses(sentence: str) -> list[Clause]:
    return [Clause(text.strip(), sentence) for text in _CLAUSE_END.split(sentence) if text.strip()]


def _add_once(sentences: list[str], sentence: str) -> None:
    if sentence not in sentences:
        sentences.append(sentence)


def _normalise(text: str) -> str:
    return unicodedata.normalize("NFKC", text)
