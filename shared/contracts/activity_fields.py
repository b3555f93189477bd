"""What an activity says of itself, each field once.

From here come what the API takes and answers, what a new activity begins with, the sheet's labels,
columns of the roster and its export, and the names of what has changed in messages. A record that
is older than a field says its ``blank``.
"""

from collections.abc import Mapping
from typing import Any

from shared.fields import RecordField, said

FIELDS = (
    RecordField(
        name="title", zh="名称", en="title", label=("活动名称", "Title"),
        needed=True, least=1, most=100,
    ),
    RecordField(name="kind", zh="类别", en="kind", kind="text", needed=True, least=1, most=50),
    RecordField(
        name="description", zh="内容", en="description", label=("内容", "What is done"), most=5000,
    ),
    RecordField(
        name="risks", zh="风险提示", en="stated risks", label=("风险提示", "Risks"), most=2000,
        hint=("没有风险也请写明“无特殊风险”。", "Where there are none, say so."),
    ),
    RecordField(
        name="bodily_risk", zh="人身危险", en="bodily risk", label=("有人身危险", "Bodily risk"),
        kind="yes", blank=False, about="Then accident insurance is needed.",
    ),
    RecordField(
        name="insurance", zh="保险", en="insurance", least=1, blank=None,
        about="Which: insurer, policy.",
    ),
    RecordField(
        name="bring", zh="携带物品", en="what to bring", most=500, about="What to bring or wear.",
    ),
    RecordField(
        name="address", zh="地点", en="address",
        hint=("例如：文化广场东门。", "For example: east gate of the Culture Square."),
    ),
    RecordField(name="point", zh="定位", en="point on the map", kind="other", blank=None),
    RecordField(
        name="place_id", zh="阵地", en="place", label=("在哪个阵地", "At which place"), kind="id",
        blank=None, about="A place of the registers. Its address and point fill what is left out.",
    ),
    RecordField(
        name="belongs_to", zh="所属工作", en="work it belongs to", kind="ids", most=10, blank=[],
        about="An item of the year's plan, a project; cases of the registers.",
    ),
    RecordField(
        name="organisation_id", zh="主办单位", en="organising unit", kind="organisation",
        needed=True,
    ),
    RecordField(name="person_in_charge_id", zh="负责人", en="person in charge", kind="person"),
    RecordField(
        name="contact", zh="联系电话", en="phone to call", kind="text", least=1, most=50,
        blank=None,
        hint=("不填就用负责人的手机号。", "Left out, it is the phone of the person in charge."),
    ),
    RecordField(
        name="mode", zh="报名方式", en="how people get a place", kind="choice", blank="first_come",
        choices={
            "first_come": ("先到先得", "first come"),
            "organiser_chooses": ("负责人挑选", "the organiser chooses"),
        },
    ),
    RecordField(name="opens_at", zh="报名开始", en="sign-up opens", kind="moment", blank=None),
    RecordField(name="closes_at", zh="报名截止", en="sign-up closes", kind="moment", blank=None),
    RecordField(
        name="withdrawal_minutes", zh="退出截止时间", en="deadline for giving it back",
        label=("退出截止", "Withdrawal deadline"), kind="minutes", most=60 * 24 * 60, blank=0,
    ),
    RecordField(
        name="minimum_age", zh="最小年龄", en="lowest age", kind="number", most=120, blank=None,
        unit="岁|周岁",
    ),
    RecordField(
        name="maximum_age", zh="最大年龄", en="highest age", kind="number", most=120, blank=None,
        unit="岁|周岁",
    ),
    RecordField(
        name="qualifications", zh="所需资格", en="qualifications", kind="texts", most=20, blank=[],
    ),
    RecordField(name="team_ids", zh="服务队", en="teams", kind="ids", most=100, blank=[]),
    RecordField(
        name="check_in", zh="签到方式", en="how people check in", kind="other",
        blank={"location": False, "radius": None},
    ),
    RecordField(name="course", zh="课程要求", en="terms of the course", kind="other", blank=None),
    RecordField(name="shifts", zh="场次时间", en="times of the shifts", kind="other", blank=[]),
)  # fmt: skip
GIVES = {
    "service": ("服务时长", "service hours"),
    "training": ("培训", "training"),
    "nothing": ("不计时长", "no hours"),
}
"""What a role gives those who take part. Only service is credited."""
BY_NAME = {one.name: one for one in FIELDS}
ON_ROSTER = tuple(one for one in FIELDS if one.on_roster)
_OTHERS = {
    "start": ("开始时间", "start"),
    "end": ("结束时间", "end"),
    "role": ("岗位", "role"),
    "roles": ("岗位", "roles"),
}
"""What else a change may name."""
NAMES = {one.name: (one.zh, one.en) for one in FIELDS} | _OTHERS


def whole(record: Mapping[str, Any]) -> dict[str, Any]:
    """A record with the fields that are younger than it."""
    return {**record, **said(FIELDS, record)}
