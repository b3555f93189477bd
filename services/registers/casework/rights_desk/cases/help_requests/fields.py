"""The fields of a help request."""

from functools import partial

from services.registers.casework.rights_desk.cases.fields import DESK, EXCLUSION_FIELDS
from services.registers.casework.rights_desk.domain.help_requests import (
    CATEGORIES,
    CHANNELS,
    DANGERS,
    OUTCOMES,
)
from shared.cases import CaseField, FormGroup, Layout, ListColumn, Sensitivity
from shared.cases.layout import by_urgency

_text = partial(CaseField, required=False)
_optional = partial(CaseField, required=False, blank=None)
optional_day = partial(_optional, kind="date", hint=("不填则记为今天。", "Leave empty for today."))

CATEGORY = _optional(
    name="category", zh="类别", en="category", kind="choice", choices=CATEGORIES, radios=True
)
FIELDS = (
    CaseField(name="channel", zh="方式", en="channel", kind="choice", choices=CHANNELS),
    CATEGORY,
    CaseField(
        name="dangers", zh="危险情形", en="danger", kind="choices", required=False, choices=DANGERS
    ),
    _text(name="story", zh="反映的问题", en="problem", maximum=5000),
    _text(name="wants", zh="诉求", en="help wanted", maximum=1000),
    _text(
        name="name", zh="姓名", en="name", kind="text", maximum=50, sensitivity=Sensitivity.MASKED
    ),
    _optional(name="phone", zh="电话", en="phone", kind="phone", blind_index="phone"),
    _optional(
        name="safe_contact",
        zh="安全的联系方式",
        en="safe way to make contact",
        kind="choice",
        choices={
            "none": ("不要联系", "Do not make contact"),
            "call": ("可以打电话", "Phone calls are safe"),
            "sms": ("可以发短信", "Text messages are safe"),
            "any": ("电话、短信、信件均可", "Calls, texts and letters are safe"),
        },
        hint=(
            "请问明求助人怎样联系才安全。不选则不会联系。",
            (
                "Ask the person which way is safe. If you leave this empty, nobody will make "
                "contact."
            ),
        ),
    ),
    _text(name="contact_note", zh="联系时的注意事项", en="precautions when making contact"),
    _text(name="address", zh="住址", en="address", sensitivity=Sensitivity.MASKED),
    _optional(
        name="sex",
        zh="性别",
        en="gender",
        kind="choice",
        choices={"female": ("女", "Female"), "male": ("男", "Male")},
        sensitivity=Sensitivity.ENCRYPTED,
    ),
    _optional(
        name="age",
        zh="年龄",
        en="age",
        kind="number",
        maximum=120,
        sensitivity=Sensitivity.ENCRYPTED,
    ),
    *EXCLUSION_FIELDS,
    optional_day(name="received_on", zh="收到日期", en="date received"),
    _text(name="location", zh="接待地点", en="where received"),
    CaseField(
        name="petition",
        zh="须书面答复的信访事项",
        en="petition that needs a written decision",
        kind="yes",
        required=False,
        blank=False,
    ),
    _text(name="petition_number", zh="信访信息系统编号", en="state petition number", maximum=50),
    DESK,
    _optional(
        name="flood",
        zh="同一网络短时间内大量提交",
        en="one of many from the same network",
        kind="yes",
        computed=True,
    ),
    _optional(
        name="offered_to",
        zh="待接收单位",
        en="being handed over to",
        kind="organisation",
        computed=True,
        sensitivity=Sensitivity.METADATA,
    ),
    _optional(
        name="awaited_agencies",
        zh="待回复部门",
        en="awaiting a reply from",
        kind="texts",
        computed=True,
    ),
    optional_day(name="accepted_on", zh="受理日期", en="date accepted", computed=True),
    optional_day(name="answered_on", zh="答复日期", en="date answered", computed=True),
    _optional(
        name="outcome", zh="结果", en="outcome", kind="choice", choices=OUTCOMES, computed=True
    ),
    _text(name="conclusion", zh="处理意见", en="answer", maximum=5000, computed=True),
)
LAYOUT = Layout(
    columns=(
        "number",
        ListColumn("name", ("求助人", "Person"), note="phone"),
        ListColumn("category", note="dangers"),
        "organisation_id",
        "received_on",
        "next_due",
        "status",
    ),
    badges=("category",),
    subtitle=("channel", "organisation_id"),
    # A new request has the latest deadline, but nobody has judged its danger yet.
    rank=lambda case: 0 if case["status"] == "open" else by_urgency(case),
    lead=("story", "dangers", "wants", "keep_from", "contact_note", "conclusion"),
    cautions=("safe_contact", "contact_note"),
    # The questions about danger, safe contact and who must not know are never folded.
    form_groups=(
        FormGroup(
            ("按账号或组织回避", "Exclude by account or organisation"),
            ("excluded_people", "excluded_organisations"),
        ),
        FormGroup(
            ("诉求、住址和联系注意事项", "Help wanted, address and precautions"),
            ("wants", "contact_note", "address", "sex", "age"),
        ),
        FormGroup(
            ("日期、办理单位等", "Date, desk and other details"),
            ("received_on", "organisation_id", "location", "petition", "petition_number"),
        ),
    ),
)
