"""The fields of a family record, and its visiting interval, which a visit in person restarts."""

from dataclasses import replace
from datetime import UTC, datetime
from typing import Any

from services.registers.casework.families.domain import FAMILY_TYPES
from services.registers.core.case_forms.cases.options import ORGANISATION_FIELD
from shared.cases import CaseField, Cell, Deadline, FormGroup, Record, Sensitivity, calendar_days
from shared.cases.dates import format_day
from shared.cases.indexes import WAITING_SINCE
from shared.pages import t
from shared.storage.mongo import Document

# Sorts a family that was never visited as the one that has waited longest.
_NEVER = "1970-01-01"
INTERVAL = CaseField(
    name="every_days",
    zh="走访间隔（天）",
    en="days between visits",
    kind="number",
    required=False,
    minimum=1,
    maximum=366,
    blank=30,
    hint=("不填则每30天走访一次。", "Leave empty for a visit every 30 days."),
)
LAST_SEEN = CaseField(
    name="last_seen", zh="最近见面", en="last seen", kind="date", blank=None, computed=True
)
CLOSED_ON = replace(
    LAST_SEEN, name="closed_on", zh="结束日期", en="ended on", sensitivity=Sensitivity.METADATA
)
NEXT_VISIT = Deadline(
    "visit",
    "下次走访",
    "Next visit",
    within=calendar_days(lambda record, _: record.get(INTERVAL.name) or INTERVAL.blank),
    counted_from=LAST_SEEN.name,
    met_by=(),
)

ENCRYPTED = Sensitivity.ENCRYPTED
MASKED = Sensitivity.MASKED


NAME = CaseField(
    name="name", zh="姓名", en="name", kind="text", minimum=1, maximum=50, blind_index="name"
)
_SEXES = {"female": ("女", "Female"), "male": ("男", "Male")}


def update_last_seen(record: Document) -> None:
    """Take the later of the last recorded visit and the one from before the record existed."""
    days = filter(None, (record.get("last_visit"), record.get("seen_before")))
    record["last_seen"] = last_seen = max(days, default=None)
    record[WAITING_SINCE] = datetime.fromisoformat(last_seen or _NEVER).replace(tzinfo=UTC)


def _optional(name: str, zh: str, en: str, **options: Any) -> CaseField:
    return CaseField(name=name, zh=zh, en=en, required=False, **options)


IDENTITY = _optional(
    "identity_number",
    "身份证号",
    "ID number",
    maximum=30,
    sensitivity=MASKED,
    blind_index="identity",
)
AGE_GROUP = _optional(
    "age_group",
    "是否成年",
    "adult or child",
    kind="choice",
    choices={"adult": ("已满18周岁", "18 or older"), "child": ("未满18周岁", "Under 18")},
    blank=None,
    sensitivity=ENCRYPTED,
    hint=(
        "没有填身份证号和出生日期的，请选择此项。不选则视为儿童，走访须先征得监护人同意。",
        (
            "For someone without an ID number or date of birth. If you leave it empty, the rules "
            "for visiting children apply."
        ),
    ),
)
PERSON_DETAILS = (
    _optional("relation", "与户主关系", "relationship to the head", maximum=20),
    _optional(
        "sex", "性别", "gender", kind="choice", choices=_SEXES, blank=None, sensitivity=ENCRYPTED
    ),
    _optional(
        "birth_date",
        "出生日期",
        "date of birth",
        kind="date",
        approximate=True,
        blank=None,
        sensitivity=ENCRYPTED,
        hint=(
            "如 1970-05-03，也可只填 1970-05 或 1970。",
            "As 1970-05-03, or only 1970-05 or 1970.",
        ),
    ),
    _optional("ethnicity", "民族", "ethnicity", maximum=20),
    _optional("health", "身体情况", "health"),
    _optional("schooling", "就学情况", "schooling"),
)
_PHONE = _optional("phone", "联系电话", "phone", kind="phone")
MEMBERS = _optional(
    "members",
    "其他家庭成员",
    "other family members",
    kind="members",
    maximum=10,
    members=(NAME, IDENTITY, AGE_GROUP, *PERSON_DETAILS, _PHONE),
)
FURTHER_DETAILS = (
    *PERSON_DETAILS,
    _optional("registered_address", "户籍地", "registered address", sensitivity=MASKED),
    _optional("parents", "父母务工地点及电话", "parents' workplace and phone", sensitivity=MASKED),
    _optional("guardian", "委托监护人及关系", "carer and relationship"),
    _optional("assessment", "监护评估", "assessment of care"),
    _optional("aid", "救助情况", "help received so far", maximum=1000),
    _optional("seen_before", "建档前最近走访", "last earlier visit", kind="date", blank=None),
)
FIELDS = (
    replace(
        ORGANISATION_FIELD,
        hint=(
            "只有所选组织的妇联干部和结对志愿者能查看这份档案。",
            (
                "Only this organisation's coordinators and the paired volunteers can read the "
                "record."
            ),
        ),
    ),
    replace(
        NAME,
        hint=("请填写主要关爱对象或户主的姓名。", "The person you support, or the family's head."),
    ),
    _optional(
        "is_namesake",
        "与已建档的人同名，但不是同一人",
        "only shares a name with someone already listed",
        kind="yes",
        blank=False,
    ),
    CaseField(
        name="types",
        zh="困难类型",
        en="situation",
        kind="choices",
        choices=FAMILY_TYPES,
        sensitivity=ENCRYPTED,
    ),
    CaseField(
        name="consent",
        zh="建档依据",
        en="basis for this record",
        kind="choice",
        radios=True,
        choices={
            "self": ("本人同意", "The person consented"),
            "guardian": ("监护人同意", "A guardian consented"),
            "duty": ("履行法定职责", "Legal duty"),
        },
        hint=(
            "如果选“本人同意”，又没有在下方填写年龄，此人将登记为成年人。",
            "Someone who consented counts as an adult, unless you add an age below.",
        ),
    ),
    IDENTITY,
    AGE_GROUP,
    replace(_PHONE, blind_index="phone"),
    _optional("address", "现居住地", "address", sensitivity=MASKED),
    _optional("needs", "困难和需求", "needs", maximum=2000),
    INTERVAL,
    MEMBERS,
    *FURTHER_DETAILS,
    CaseField(name="children", zh="儿童", en="children", kind="texts", blank=[], computed=True),
    CaseField(
        name="child_count",
        zh="儿童人数",
        en="number of children",
        kind="number",
        computed=True,
        sensitivity=Sensitivity.METADATA,
    ),
    LAST_SEEN,
    CLOSED_ON,
)
BY_NAME = {field.name: field for field in FIELDS}
FORM_GROUPS = (
    FormGroup(("电话和住址", "Phone and address"), ("phone", "address", "registered_address")),
    FormGroup(
        ("年龄和个人情况", "Age and personal details"),
        (IDENTITY.name, AGE_GROUP.name, *(field.name for field in PERSON_DETAILS)),
    ),
    FormGroup(("家庭成员", "Family members"), (MEMBERS.name,)),
    FormGroup(
        ("监护和救助（儿童台账所需）", "Care and aid, for the children's register"),
        ("parents", "guardian", "assessment", "aid"),
    ),
    FormGroup(("走访安排", "Visiting schedule"), (INTERVAL.name, "seen_before")),
)

FAMILY = CaseField(name="family_id", zh="家庭", en="family", kind="case")


def last_seen_cell(case: Record) -> Cell:
    day = case.get("last_seen") or ""
    return Cell(format_day(day) if day else t("尚未走访", "Not visited yet"), order=day)
