"""Field definitions of an activity.

They generate the API schemas, the defaults of a new activity, form labels, roster and export
columns, and the field names in change notifications. A record that predates a field takes the
field's ``blank`` value.

A ``RecordField`` is public, and the templates and events name it themselves. A ``DetailField``
needs only its line here: see docs/develop/features.md.
"""

from collections.abc import Mapping
from typing import Any

from shared.fields import DetailField, RecordField, field_values

SERVICE_WORK = "service"
TALK = "talk"
CLASS = "class"
SUPPORT_VISIT = "support_visit"
MEETING = "meeting"
CULTURE = "culture"
NATURES = {
    SERVICE_WORK: ("志愿服务", "Service"),
    TALK: ("讲座宣传", "Talk or outreach"),
    CLASS: ("培训班", "Class"),
    SUPPORT_VISIT: ("慰问", "Support visit"),
    MEETING: ("会议", "Meeting"),
    CULTURE: ("文体活动", "Culture and sport"),
}
"""What an activity can be. Its *nature* decides what it counts as; its category is only a label."""

FIELDS: tuple[RecordField, ...] = (
    RecordField(
        name="title",
        zh="名称",
        en="title",
        label=("活动名称", "Title"),
        required=True,
        minimum=1,
        maximum=100,
    ),
    RecordField(
        name="kind",
        zh="类别",
        en="category",
        kind="text",
        required=True,
        minimum=1,
        maximum=50,
    ),
    RecordField(
        name="nature",
        zh="统计类型",
        en="what it counts as",
        label=("统计类型", "Counts as"),
        kind="choice",
        blank=SERVICE_WORK,
        choices=NATURES,
        about="What it counts as in figures. If a new activity omits it, the title and category "
        "suggest it, or else it is service. One with a training role is always a class.",
    ),
    RecordField(
        name="description",
        zh="内容",
        en="description",
        label=("内容", "Description"),
        maximum=5000,
    ),
    RecordField(
        name="risks",
        zh="风险提示",
        en="risks",
        label=("风险提示", "Risks"),
        maximum=2000,
        hint=("没有风险也请写明“无特殊风险”。", "If there are none, enter “No particular risks”."),
    ),
    RecordField(
        name="bodily_risk",
        zh="人身危险",
        en="risk of injury",
        label=("有人身危险", "Risk of injury"),
        kind="yes",
        blank=False,
        about="If true, accident insurance is required.",
    ),
    RecordField(
        name="insurance",
        zh="保险",
        en="insurance",
        minimum=1,
        blank=None,
        about="The insurer and policy.",
    ),
    RecordField(
        name="bring",
        zh="携带物品",
        en="what to bring",
        maximum=500,
        about="What to bring or wear.",
    ),
    RecordField(
        name="address",
        zh="地点",
        en="location",
        hint=("例如：文化广场东门。", "For example: east gate of the Culture Square."),
    ),
    RecordField(name="point", zh="定位", en="map position", kind="other", blank=None),
    RecordField(
        name="place_id",
        zh="阵地",
        en="venue",
        label=("活动阵地", "Venue"),
        kind="id",
        blank=None,
        about="A registered venue. Supplies the default address and map position.",
    ),
    RecordField(
        name="belongs_to",
        zh="所属工作",
        en="related work",
        kind="ids",
        maximum=10,
        blank=[],
        about="Case ids of linked plan items and projects.",
    ),
    RecordField(
        name="organisation_id",
        zh="主办单位",
        en="host organisation",
        kind="organisation",
        required=True,
    ),
    RecordField(
        name="co_hosts",
        zh="协办单位",
        en="co-hosts",
        kind="texts",
        maximum=10,
        blank=[],
        about="The names of other organisations that hold it with the host.",
        hint=("例如：镇司法所、镇卫生院。", "For example: Town Clinic, Justice Office."),
    ),
    RecordField(
        name="person_in_charge_id",
        zh="负责人",
        en="person in charge",
        kind="person",
        about="A volunteer's id; by default the caller's. An API key must send it to create an "
        "activity: take a `volunteer_id` from `GET /rosters`, or one of the `leader_ids` from "
        "`GET /teams`.",
    ),
    RecordField(
        name="contact",
        zh="联系电话",
        en="contact phone",
        kind="text",
        minimum=1,
        maximum=50,
        blank=None,
        hint=("不填则使用活动负责人的手机号。", "Defaults to the number of the person in charge."),
    ),
    RecordField(
        name="mode",
        zh="报名方式",
        en="sign-up method",
        kind="choice",
        blank="first_come",
        choices={
            "first_come": ("先到先得", "first come, first served"),
            "organiser_chooses": ("负责人审核", "organiser approval"),
        },
    ),
    RecordField(name="opens_at", zh="报名开始", en="sign-up opens", kind="moment", blank=None),
    RecordField(name="closes_at", zh="报名截止", en="sign-up closes", kind="moment", blank=None),
    RecordField(
        name="withdrawal_minutes",
        zh="取消报名截止时间",
        en="cancellation deadline",
        label=("取消报名截止", "Cancellation deadline"),
        kind="minutes",
        maximum=60 * 24 * 60,
        blank=0,
    ),
    RecordField(
        name="minimum_age",
        zh="最小年龄",
        en="minimum age",
        kind="number",
        maximum=120,
        blank=None,
        unit="岁|周岁",
    ),
    RecordField(
        name="maximum_age",
        zh="最大年龄",
        en="maximum age",
        kind="number",
        maximum=120,
        blank=None,
        unit="岁|周岁",
    ),
    RecordField(
        name="qualifications",
        zh="所需资格",
        en="qualifications",
        kind="texts",
        maximum=20,
        blank=[],
    ),
    RecordField(name="team_ids", zh="服务队", en="teams", kind="ids", maximum=100, blank=[]),
    RecordField(
        name="check_in",
        zh="签到方式",
        en="check-in method",
        kind="other",
        blank={"location": False, "radius": None},
    ),
    RecordField(name="course", zh="课程要求", en="course requirements", kind="other", blank=None),
    RecordField(name="shifts", zh="场次时间", en="shift times", kind="other", blank=[]),
)
CREDIT_TYPES = {
    "service": ("服务时长", "service hours"),
    "training": ("培训", "training"),
    "nothing": ("不计时长", "no hours"),
}
"""The kinds of credit a role gives. Only service is credited as hours."""
FIELDS_BY_NAME = {field.name: field for field in FIELDS}
ON_ROSTER = tuple(field for field in FIELDS if field.on_roster)
DETAIL_FIELDS = tuple(field for field in FIELDS if isinstance(field, DetailField))
DETAILS_IN_EVENTS = tuple(field for field in DETAIL_FIELDS if field.in_events)
PRIVATE_FIELD_NAMES = frozenset(field.name for field in DETAIL_FIELDS if not field.is_public)
_SHIFT_LABELS = {
    "start": ("开始时间", "start"),
    "end": ("结束时间", "end"),
    "role": ("岗位", "role"),
    "roles": ("岗位", "roles"),
}
"""Labels of shift fields that a change notification can also name."""
FIELD_LABELS = {field.name: (field.zh, field.en) for field in FIELDS} | _SHIFT_LABELS


def with_defaults(record: Mapping[str, Any]) -> dict[str, Any]:
    """Return the record with default values for any missing fields."""
    return {**record, **field_values(FIELDS, record)}


VISIT_ACTIVITY_ID = "0" * 24
"""The id that all visits share, so that the ledger cannot tell one family from another."""


WITHHELD_ADDRESS = "地址保密 · address withheld"
"""The address of every shelter and of its activities. No service stores the real one."""


def is_withheld(record: Mapping[str, object] | None) -> bool:
    """Check whether a venue is a shelter, or an activity is held at one."""
    return record is not None and record.get("address") == WITHHELD_ADDRESS
