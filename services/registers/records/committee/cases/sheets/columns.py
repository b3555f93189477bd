"""The columns of a list of committee members or delegates, and what its title may state."""

import re
from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from services.registers.records.committee import domain
from services.registers.records.committee.cases.records import MEMBERS
from services.registers.records.committee.cases.sheets.post_columns import HOLDER_COLUMNS
from shared.imports.births import parse_birth
from shared.imports.columns import (
    CellUnreadable,
    Column,
    parse_code,
    parse_yes_no,
    text_up_to,
)
from shared.imports.organisations import ORGANISATION
from shared.imports.people import ID_NUMBER
from shared.imports.place_names import name_key
from shared.parsing.date_words import numeral_to_digits
from shared.parsing.periods import parse_last_period
from shared.parsing.phones import parse_phone
from shared.time.periods import is_day

FIELDS = {field.name: field for field in MEMBERS.fields}
_NUMERAL = r"(\d{1,2}|[一二三四五六七八九十]{1,3})"
POST_HEADINGS = ("妇联职务", "执委会职务", "妇联任职", "担任职务", "当选职务", "妇联内职务")
# The text around a post in a title: 妇联副主席名单(共2人) leaves 副主席.
_HEAD_COUNT = re.compile(r"^妇联|(?:名单)?:?\(?(?:共?[\d一二两三四五六七八九十]+[人名])?\)?:?$")
# Words showing that a list has more than plain members or delegates, such as chairs or observers.
OTHER_SEATS = "主席|常委|列席|候[选补]|特邀|顾问|[离卸]任"
_WITH_TERM = "从本届开始之日起任职", "in office from the start of the term"


def _term_in(title: str) -> str | None:
    match = re.search(rf"第{_NUMERAL}届", title)
    return match[0] if match else None


def seat_in(title: str) -> str | None:
    """Return the seat of everyone under a title such as 副主席（2人）, unless it names several.

    >>> seat_in("副主席（2人）"), seat_in("第五届执委名单"), seat_in("执委及代表名单")
    ('副主席', '执委', None)
    """
    if domain.is_post(label := _HEAD_COUNT.sub("", name_key(title))):
        return label
    # 代表大会 is the congress, not a seat. Any match of OTHER_SEATS makes the result None.
    patterns = {"执委": "执委|执行委员", "代表": "代表(?!大会)", None: OTHER_SEATS}
    seats = [seat for seat, pattern in patterns.items() if re.search(pattern, title)]
    return seats[0] if len(seats) == 1 else None


def _parse_ordinal(text: str, _formats: Sequence[str]) -> int:
    if match := re.fullmatch(rf"(?:第|Term ?)?{_NUMERAL}届?", parse_code(text)):
        return int(numeral_to_digits(match[1]))
    raise CellUnreadable(zh="届次，例如第五届", en="a term number, such as 5")


def _parse_birth(text: str, _formats: Sequence[str]) -> str:
    if len(readings := parse_birth(text).readings) != 1:
        raise CellUnreadable(zh="年月，例如 1980-05", en="a month, such as 1980-05")
    return str(readings[0])[: len("1980-05")]


def parse_day(text: str, formats: Sequence[str]) -> str:
    if not is_day(day := parse_last_period(text, formats)):
        raise CellUnreadable(zh="完整的日期", en="a full date")
    return day


def _parse_phone(text: str, _formats: Sequence[str]) -> str:
    return parse_phone(parse_code(text), "CN")


def _column(name: str, *also: str, **options: Any) -> Column:
    field = FIELDS[name]
    options.setdefault("parse", text_up_to(field.maximum))
    zh, en = field.words
    zh_help, en_help = options.pop("help", ("", ""))
    return Column(name, zh, en, zh_help, en_help, also=also, **options)


COLUMNS = (
    _column(
        *("name", "执委姓名", "代表姓名"),
        *(f"姓名{link}{phone}" for link in "及和/" for phone in ("电话", "联系电话", "联系方式")),
        required=True,
        example="王小芳",
        names_person=True,
        keeps_distinctions=True,
        lists_people=True,
    ),
    _column(
        "post",
        *("职务", *POST_HEADINGS[1:]),
        help=("例如：兼职副主席、代表。", "For example: Part-time vice-chair, Delegate."),
        example="执委",
        same_for_all=True,
        stated_in=seat_in,
        looks_like=domain.is_post,
    ),
    Column(
        "post_tick", "职务勾选列", "Tick for a post", parse=parse_yes_no, listed=False, repeats=True
    ),
    *HOLDER_COLUMNS,
    _column("is_delegate", "是否代表", "是否妇女代表", "是否为代表", parse=parse_yes_no),
    _column("workplace", "工作单位", "单位", "单位及职务", "工作单位和职务", "现工作单位及职务"),
    Column("job", "单位职务", "Job", listed=False, also=("现任职务", "社会职务", "职业")),
    _column("birth_date", "出生日期", parse=_parse_birth),
    _column("ethnicity"),
    _column("politics", "党派"),
    _column("education", "文化程度", "文化", "最高学历", "文化水平"),
    _column("sector", "代表类别"),
    _column("phone", "手机号", "手机号码", "电话", "联系方式", parse=_parse_phone, secret=True),
    _column(
        "village_ids",
        *("联系村", "联系村社区", "联系社区", "联系点", "挂点村"),
        help=("多个用顿号分开。", "Separate several with commas."),
        parse=text_up_to(1000),
    ),
    _column("volunteer_id", "志愿者编号", "Volunteer number", parse=parse_code),
    _column("entry", "产生方式", choices=domain.ENTRIES | {"": ("当选", "Elected", "选举")}),
    _column("joined_on", "增补日期", "增补时间", "替补日期", parse=parse_day, default=_WITH_TERM),
    _column("entry_reason", "增补原因"),
    replace(ORGANISATION, also=("所属妇联", "任职妇联", "妇联名称")),
    Column(
        "ordinal",
        "届次",
        "Term",
        "不填则导入到本届。",
        "Leave empty for the current term.",
        parse=_parse_ordinal,
        stated_in=_term_in,
        default=("本届", "the current term"),
        looks_like=re.compile(rf"第?{_NUMERAL}届").fullmatch,
    ),
    Column(
        "contact_ids",
        "联系志愿者",
        "Contact volunteers",
        "姓名或志愿者编号，多个用顿号分开。",
        "Names or volunteer numbers, separated by commas.",
        parse=text_up_to(2000),
        also=("联系的志愿者",),
    ),
    replace(ID_NUMBER, identifies=False, is_hint=True, parse=text_up_to(200)),  # only to mask it
)
