"""A register's definition, and the changes that its stored values allow.

A register (台账) is a table whose columns an office defines, such as a list of loans. ``unit`` is
the word in which its rows are counted, and ``levels`` says which lower offices may enter rows.
``names_people`` marks personal data: only coordinators may then open it, and reads are logged.
"""

import re
from collections.abc import Callable, Sequence
from typing import Literal, TypedDict

from services.registers.core.case_forms.domain import NothingToChoose
from services.registers.core.figures.domain.registers import ROW_COUNT
from services.registers.records.custom_registers.domain.errors import (
    CountingDateTwice,
    NoSuchRegisterColumn,
    RegisterColumnBuiltIn,
    RegisterColumnInUse,
    RegisterColumnNeeded,
    RegisterNameTaken,
    RegisterTakesNoIdNumbers,
    RegisterUnitMissing,
    TooManyRegisterColumns,
)
from shared.fields import Words

MAX_REGISTERS = 50
MAX_COLUMNS = 40
MAX_ROWS = 50_000
MAX_CHOICES = 50
MAX_TEXT = 2_000
KINDS: dict[str, Words] = {
    "text": ("文字", "Text"),
    "number": ("数字（要合计）", "Number (sum)"),
    "plain_number": ("数字（不合计，如年龄）", "Number (no sum, such as an age)"),
    "counting_date": ("日期（按它统计）", "Date (rows count by it)"),
    "date": ("其他日期", "Other date"),
    "choice": ("单选", "Choice"),
    "organisation": ("组织", "Organisation"),
    "volunteer": ("志愿者", "Volunteer"),
    "file": ("文件", "File"),
}
NUMBERS = ("number", "plain_number")
DATES = ("counting_date", "date")
COUNTED = ("number", "counting_date")
"""The kinds on which figures rest, and which erasure therefore keeps."""
COUNTINGS: dict[str, Words] = {
    "stock": (
        "现有数：退出前每年都计入，如组织、基地、人才",
        "What exists: a row counts every year until it ends, as a club does",
    ),
    "amount": (
        "按年累加：只计入日期所在的年度，如调研、捐赠",
        "By year: a row counts in the year of its date, as a survey does",
    ),
}
LEVELS: dict[str, Words] = {
    "county": ("区县", "County"),
    "town": ("镇街", "Town"),
    "village": ("村（社区）", "Village"),
    "grid": ("网格", "Grid"),
    "unit": ("单位", "Workplace"),
}
OWNER = ("所属组织", "Belongs to")
ENDED_ON = ("退出日期", "Ended on")
ROW_ID = ("记录编号（勿改）", "Row ID (do not edit)")

# The changes of kind, as (old, new), that are allowed for a column that has values.
# NUMBERS and its reverse are such pairs too: summing can be turned on or off.
_LOSSLESS = {NUMBERS, NUMBERS[::-1], ("choice", "text"), ("date", "text"), ("text", "choice")}
_FULL_NAME = re.compile("姓名|full name", re.I)
# Headings of personal data: 联系人 or 年龄, but not 捐赠人数 or 平均年龄.
_ABOUT_PEOPLE = re.compile(
    "姓名|(?:负责|联系|带头|创办|经办|推荐|执笔|主讲|捐赠|法|代表)人(?![数次])|作者|户主|电话|手机"
    "|联系方式|住址|出生|生日|名字|(?<!平均)年龄|性别|监护"
    "|家庭(?:地址|情况|成员)|病[种情史]|[患疾]病|健康状况"
    r"|\b(?:full name|person|contact|author|leader|(?:tele)?phone|mobile|birth)\b",
    re.I,
)
_PEOPLE = re.compile(
    "(?:人|人员|者|对象|[学成队会党社]员|儿童|孩子|学生|妇女|妈妈|母亲|父亲"
    "|家[长属]|配偶|丈夫|[老讲教]师"
    "|专家|主[席任]|[校队组站会事]长|书记|执委|干部|业主|签[名字])"
    "(?:名[称单])?(?: ?[(（].*|[一二三\\d])?$"
    r"|\b(?:recipient|borrower|visitor|teacher|donor|applicant|owner|child|member)s?$",
    re.I,
)
"""The headings under which a column of text holds names, such as 被走访人 or 救助对象."""
_ID_HEADING = re.compile(r"身份证|身份号码|\b(?:id|identity) (?:card|number)", re.I)
_REGISTER_WORD = re.compile("(?<=..)(?:登记表|统计表|一览表|台账|花?名册|名录| register)$", re.I)


class RegisterColumn(TypedDict):
    key: str
    """The field of a row that holds the value: c1, c2 and so on. A key is never reused."""
    name: str
    kind: str
    unit: str
    choices: list[str]
    required: bool
    is_hidden: bool


class Register(TypedDict):
    _id: str
    title: str
    organisation_id: str
    organisation_path: str
    status: str
    revision: int
    unit: str
    counting: Literal["stock", "amount"]
    levels: list[str]
    names_people: bool
    columns: list[RegisterColumn]
    columns_made: int
    title_key: str
    """The text or volunteer column that names a row, if there is one."""
    used_keys: list[str]
    """The columns that ever had a value, and ROW_COUNT once there has been a row."""
    deleted_keys: list[str]
    """The deleted columns whose values a job has yet to erase."""
    row_count: int


def shown_columns(register: Register, *kinds: str) -> list[RegisterColumn]:
    """List the columns that are not hidden: all, or those of some kinds."""
    columns = (column for column in register["columns"] if not column["is_hidden"])
    return [column for column in columns if not kinds or column["kind"] in kinds]


def get_column(register: Register, key: str) -> RegisterColumn:
    for column in register["columns"]:
        if column["key"] == key:
            return column
    raise NoSuchRegisterColumn


def date_key(register: Register) -> str:
    return next((column["key"] for column in shown_columns(register, "counting_date")), "")


def heading_of(column: RegisterColumn) -> str:
    name = column["name"]
    unit = column["unit"]
    if not unit or name.endswith((f"({unit})", f"（{unit}）")):
        return name
    return f"{name} ({unit})" if name.isascii() else f"{name}（{unit}）"


def is_required(register: Register, column: RegisterColumn) -> bool:
    is_period = column["kind"] == "counting_date" and register["counting"] == "amount"
    return column["required"] or is_period


def role_for(register: Register) -> str:
    return "coordinator" if register["names_people"] else "organiser"


def measures_of(register: Register) -> dict[str, tuple[str, str]]:
    """Return the name and unit of each of a register's indicators, by column key.

    An indicator is a statistic for plans and reports. 小额贷款台账 with a summed column 金额 has
    小额贷款, which counts its rows, and 小额贷款金额.
    """
    subject = _REGISTER_WORD.sub("", register["title"])
    start = f"{subject}: " if subject.isascii() else subject
    measures = {ROW_COUNT: (subject, register["unit"])}
    for column in shown_columns(register, "number"):
        name = re.sub(rf" ?[(（]{re.escape(column['unit'])}[)）]$", "", column["name"])
        measures[column["key"]] = (start + name, column["unit"])
    return measures


def change_columns(
    register: Register, changes: Sequence[RegisterColumn], comparable: Callable[[str], str]
) -> None:
    """Replace the columns that have a key, and append the others. Any not listed stay as they are.

    Two names must differ after ``comparable``, so that an import can tell them apart.

    Edits ``register`` in place. It may also choose ``title_key`` and turn on ``names_people``.
    """
    columns = {column["key"]: column for column in register["columns"]}
    fields = {}
    for index, change in enumerate(changes):
        field = f"columns.{index}"
        column = _tidy(change, field)
        if not column["key"]:
            register["columns_made"] += 1
            column["key"] = f"c{register['columns_made']}"
        elif column["key"] not in columns:
            raise NoSuchRegisterColumn(field=f"{field}.name")
        elif column["key"] in register["used_keys"]:
            _check_values_survive(register, columns[column["key"]], column, field)
        columns[column["key"]] = column
        fields[column["key"]] = field
    register["columns"] = [*columns.values()]
    if len(columns) > MAX_COLUMNS or not shown_columns(register):
        raise TooManyRegisterColumns(field="columns", limit=MAX_COLUMNS)
    _check_distinct(register, fields, comparable)
    # Until the naming column has had a value, choose it again: 姓名, or else the first that fits.
    if register["title_key"] not in register["used_keys"]:
        naming = shown_columns(register, "text", "volunteer")
        naming.sort(key=lambda column: not _FULL_NAME.fullmatch(column["name"]))
        register["title_key"] = naming[0]["key"] if naming else ""
    register["names_people"] |= any(map(is_about_people, columns.values()))


def is_id_heading(name: str) -> bool:
    return bool(_ID_HEADING.search(name))


def is_about_people(column: RegisterColumn) -> bool:
    is_personal = column["kind"] != "number" and _ABOUT_PEOPLE.search(column["name"])
    holds_names = column["kind"] in ("text", "choice") and _PEOPLE.search(column["name"])
    return column["kind"] == "volunteer" or bool(is_personal or holds_names)


def _tidy(change: RegisterColumn, field: str) -> RegisterColumn:
    """Check a column by itself, and drop the settings that its kind does not have."""
    column = change.copy()
    kind = change["kind"]
    column["unit"] = change["unit"] if kind in NUMBERS else ""
    column["choices"] = [*dict.fromkeys(change["choices"])] if kind == "choice" else []
    column["required"] &= kind != "file"  # a spreadsheet brings none
    if is_id_heading(column["name"]):
        raise RegisterTakesNoIdNumbers(field=f"{field}.name")
    if kind == "number" and not column["unit"]:
        raise RegisterUnitMissing(field=f"{field}.unit")
    if kind == "choice" and len(column["choices"]) < 2:
        raise NothingToChoose(field=f"{field}.choices")
    return column


def _check_values_survive(
    register: Register, old: RegisterColumn, new: RegisterColumn, field: str
) -> None:
    if old["kind"] != new["kind"] and (old["kind"], new["kind"]) not in _LOSSLESS:
        raise RegisterColumnInUse(field=f"{field}.kind", name=old["name"])
    # A missing unit may be added. Changing one would change the meaning of the stored numbers.
    if old["unit"] not in ("", new["unit"]):
        raise RegisterColumnInUse(field=f"{field}.unit", name=old["name"])
    if new["is_hidden"] and old["key"] in (register["title_key"], date_key(register)):
        raise RegisterColumnNeeded(field=f"{field}.is_hidden", name=old["name"])


def _check_distinct(
    register: Register, fields: dict[str, str], comparable: Callable[[str], str]
) -> None:
    """Refuse clashing names and a second counting date.

    ``fields`` maps the submitted columns' keys to their inputs, such as "columns.0". Those columns
    are checked last, so that a clash is reported at an input that the user can correct.
    """
    names = set[str]()
    has_date = False
    for column in sorted(shown_columns(register), key=lambda column: column["key"] in fields):
        name = column["name"]
        field = fields.get(column["key"])
        spellings = {comparable(name), comparable(heading_of(column))}
        if comparable(name) in map(comparable, (*OWNER, *ENDED_ON, *ROW_ID)):
            raise RegisterColumnBuiltIn(field=f"{field}.name", name=name)
        if names & spellings:
            raise RegisterNameTaken(field=f"{field}.name", name=name)
        if has_date and column["kind"] == "counting_date":
            raise CountingDateTwice(field=f"{field}.kind")
        names |= spellings
        has_date |= column["kind"] == "counting_date"
