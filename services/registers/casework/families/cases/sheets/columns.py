"""The columns of the family import.

``FAMILY_COLUMNS`` are those of the template. ``COLUMNS`` adds unlisted ones, which offices' own
tables or our export may have. A ``relative_…`` column holds a detail of another person in the same
row, such as 父亲电话. A required column may be missing if the table has one named in ``unless``.
"""

import re
from collections.abc import Sequence
from dataclasses import replace
from typing import Any, NamedTuple

from services.registers.casework.families.cases.fields import BY_NAME, INTERVAL
from services.registers.casework.families.cases.sheets.categories import (
    lists_type,
    parse_types,
    type_in_title,
)
from services.registers.casework.families.cases.sheets.relations import is_head_word
from services.registers.casework.families.domain import (
    ADULT_AGE,
    FAMILY_TYPES,
    parse_identity_number,
)
from shared.imports.births import BirthCell, parse_age, parse_birth
from shared.imports.columns import (
    CellUnreadable,
    Column,
    count_between,
    parse_code,
    parse_count,
    parse_yes_no,
    text_up_to,
)
from shared.imports.organisations import ORGANISATION, VILLAGE_HEADINGS
from shared.parsing.dates import parse_date
from shared.parsing.phones import parse_phone

# Texts such as "unknown" or "deceased" in a relative's cell, which are read as empty.
_NOBODY = re.compile("不详|未知|不清楚?|已故|已?去世|已?死亡|失联|失踪|离异|离家出走")
_INFANT = re.compile(r"\d{1,2} ?(?:个月|月龄|天)")
_NAME: dict[str, Any] = {
    "parse": text_up_to(BY_NAME["name"].maximum),
    "names_person": True,
    "keeps_distinctions": True,
}
_INTERVAL = count_between(BY_NAME["every_days"].minimum, BY_NAME["every_days"].maximum, "天")
_HOME = "同户其他行的组织，或所选组织", "that of the household, or the selected organisation"
_USUAL_INTERVAL = f"{INTERVAL.blank}天", f"{INTERVAL.blank} days"
_MAX_AGE = 120
_NOMINAL_EXCESS = 2
"""The most years by which a traditional nominal age (虚岁) exceeds the real age."""


class Birth(NamedTuple):
    """A birth date cell, which only the person's ID number or the user may be able to settle."""

    text: str
    cell: BirthCell


def parse_age_group(text: str, _formats: Sequence[str] = ()) -> str | None:
    """Read an age as "adult" or "child". Return None if it leaves that open."""
    age = 0 if _INFANT.fullmatch(text) else parse_age(text)
    if age is None or age > _MAX_AGE:
        return None
    if age < ADULT_AGE:
        return "child"
    return None if "虚" in text and age < ADULT_AGE + _NOMINAL_EXCESS else "adult"


def _parse_birth(text: str, formats: Sequence[str]) -> Birth | None:
    cell = parse_birth(text, formats)
    if cell.age is not None and "岁" not in text:  # a bare 78 may be the year 1978
        raise CellUnreadable(zh="出生日期、年月或年份", en="a date, month or year of birth")
    # ``readings`` are the dates that the text can mean. A cell such as 8岁 has an ``age`` instead.
    return Birth(text, cell) if cell.readings or cell.age is not None else None


def _parse_phone(text: str, _formats: Sequence[str]) -> str:
    return parse_phone(parse_code(text), "CN", field="phone")


def _column_for_field(name: str, *also: str, **options: Any) -> Column:
    """Build the column for a family field. ``also`` lists other headings to accept."""
    field = BY_NAME[name]
    parse = parse_date if field.kind == "date" else text_up_to(field.maximum)
    column = Column(name, *field.words, *field.hint, parse, field.required, choices=field.choices)
    return replace(column, also=also, **options)


def _unlisted(name: str, zh: str, en: str, *also: str, **options: Any) -> Column:
    """Build a column that offices' tables may have, but the template does not need."""
    return Column(name, zh, en, listed=False, also=also, **options)


def _for_relatives(column: Column) -> Column:
    """Build the field for one detail of the people who stand beside each other in a row."""
    # A relative's name cell may list several people, so it may be longer than one name.
    parse = text_up_to(200) if column.name == "name" else column.parse
    return _unlisted(
        f"relative_{column.name}",
        f"{column.zh}（同行家人）",
        f"Relative in the same row: {column.en}",
        parse=lambda text, formats: None if _NOBODY.fullmatch(text) else parse(text, formats),
        choices=column.choices,
        repeats=True,
    )


_MORE_TYPES = _unlisted(
    *("more_types", "同时属于的困难类型", "Additional situations"),
    parse=lambda text, formats: parse_types(text, formats, "more_types"),
    is_list=True,
    repeats=True,
)
FAMILY_COLUMNS = (
    _column_for_field(
        *("name", "儿童姓名", "关爱对象", "帮扶对象"),
        unless=("head", "member"),
        example="李秀兰",
        **_NAME,
    ),
    _column_for_field(
        *("types", "类型", "类别", "家庭类型", "困难类别", "对象类别", "对象类型", "儿童类别"),
        *("儿童类型", "家庭类别", "人员类别", "困境类型", "困境类别", "救助类别", "保障类别"),
        parse=parse_types,
        # ``parse_types`` reads lists and synonyms, which a check against the choices would refuse.
        choices={},
        is_list=True,
        stated_in=type_in_title,
        looks_like=lists_type,
        further=_MORE_TYPES,
        suggestions=tuple(FAMILY_TYPES.values()),
        same_for_all=True,
        unless=("household", "type_tick"),
        example="单亲、重病",
        zh_help="可填多项：" + "、".join(zh for zh, _ in FAMILY_TYPES.values()),
        en_help="One or more of: " + "; ".join(en for _, en in FAMILY_TYPES.values()),
    ),
    _column_for_field(
        "consent",
        same_for_all=True,
        unless=("household",),
        example="本人同意",
        zh_help="选“本人同意”且表中没有年龄的，按成年人登记。",
        en_help="Someone who consented counts as an adult, unless the table shows a child.",
    ),
    replace(ORGANISATION, also=(*ORGANISATION.also, *VILLAGE_HEADINGS), default=_HOME),
    _column_for_field(
        *("identity_number", "身份证号码", "身份证", "证件号码", "公民身份号码"),
        parse=lambda text, _: parse_identity_number(parse_code(text), "identity_number"),
    ),
    _column_for_field("phone", "电话", "手机", "手机号", "联系方式", parse=_parse_phone),
    _column_for_field("address", "住址", "家庭住址", "地址", "现住址", "家庭地址", "居住地址"),
    _column_for_field("needs", "困难情况", "困难原因", "家庭情况", "需求"),
    _column_for_field(
        "every_days", "走访间隔", parse=_INTERVAL, same_for_all=True, default=_USUAL_INTERVAL
    ),
    _column_for_field("seen_before", "最近走访日期", "最近走访", "上次走访"),
    Column(
        *("household", "户编号", "Household number"),
        "同一户的人请填相同的编号，并把主要关爱对象写在第一行。不填则这一行单独算一户。",
        "Rows with the same number form one family, named after the first. Empty: a family alone.",
        parse=parse_code,
        also=("户号", "家庭编号", "户序号", "家庭序号"),
    ),
    _column_for_field(
        "relation",
        "家庭关系",
        "关系",
        "与户主的关系",
        "称谓",
        default=(
            "不填；看不出同户的，每行各为一户",
            "none; a row that nothing joins is one family",
        ),
        looks_like=is_head_word,
    ),
    _column_for_field("sex"),
    _column_for_field("birth_date", "出生年月", "出生年月日", "生日", parse=_parse_birth),
    _column_for_field("ethnicity"),
    _column_for_field("health", "健康状况", "身体状况"),
    _column_for_field("schooling", "就读学校", "就读情况"),
    _column_for_field("registered_address", "户籍地址"),
    _column_for_field("parents", "父母务工地点"),
    _column_for_field("guardian", "委托监护人", "监护人"),
    _column_for_field("assessment"),
    _column_for_field("aid", "帮扶情况"),
    _column_for_field(
        "age_group",
        choices={
            "adult": (*BY_NAME["age_group"].choices["adult"], "是", "成年", "成年人", "Adult"),
            "child": (*BY_NAME["age_group"].choices["child"], "否", "未成年", "儿童", "Child"),
        },
    ),
)
RECORD = _unlisted("record", "原档案编号", "Original record number", parse=parse_code)
EXPORTED_COLUMNS = (
    _unlisted("own_phone", "成员本人电话", "Member's own phone", parse=_parse_phone),
    _unlisted("last_seen", "原档案最近见面", "Original record last seen", parse=parse_date),
    _unlisted(
        *("record_status", "原档案状态", "Original record status"),
        choices={"open": ("帮扶中", "Supported"), "closed": ("已结案", "Closed")},
    ),
)
"""With RECORD, the further columns of the export."""
# The details of one person, as opposed to those of the whole household.
PERSON_FIELDS = (
    *("name", "identity_number", "relation", "sex", "birth_date"),
    *("ethnicity", "health", "schooling", "phone", "age"),
)
_AGE = _unlisted("age", "年龄", "Age", "周岁", "岁数", parse=parse_age_group)
COLUMNS = (
    *FAMILY_COLUMNS,
    RECORD,
    *EXPORTED_COLUMNS,
    _AGE,
    _MORE_TYPES,
    _unlisted("head", "户主姓名", "Head of household", **_NAME),
    _unlisted("member", "家庭成员姓名", "Member's name", "成员姓名", **_NAME),
    _unlisted(
        *("size", "家庭人口（仅核对）", "Household size (only checked)"),
        parse=lambda text, _: parse_count(re.sub("口人?$", "", text)),
    ),
    _unlisted("is_head", "是否户主", "Is the head of household", "是否为户主", parse=parse_yes_no),
    _unlisted("hamlet", "村民小组（仅分户）", "Hamlet (only separates households)"),
    _unlisted(
        *("type_tick", "困难类型勾选列", "Tick for the situation in the heading"),
        parse=parse_yes_no,
        repeats=True,
    ),
    *(_for_relatives(column) for column in (*FAMILY_COLUMNS, _AGE) if column.name in PERSON_FIELDS),
)
