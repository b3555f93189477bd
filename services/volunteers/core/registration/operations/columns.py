"""Column definitions for the volunteer import and its template (Order 67, article 5).

``Column`` in shared/imports/columns.py describes the options.
"""

import re
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace
from datetime import datetime

from marshmallow import ValidationError, fields, validate

from services.volunteers.core.people.domain.documents import KINDS
from services.volunteers.core.records.domain.formats import is_volunteer_number
from services.volunteers.core.registration.operations.background_columns import BACKGROUND_COLUMNS
from shared.contracts.volunteer_fields import WEEKLY_SLOTS
from shared.contracts.volunteers import NotificationChoices
from shared.imports.births import parse_age, parse_birth
from shared.imports.columns import (
    CellUnreadable,
    Column,
    count_between,
    parse_code,
    parse_labels,
    parse_list,
    parse_remark,
    parse_yes_no,
    text_up_to,
)
from shared.imports.headings import normalise_heading
from shared.imports.json_cells import json_as
from shared.imports.layout import Heading
from shared.imports.organisations import ORGANISATION, VILLAGE_HEADINGS
from shared.parsing.dates import parse_date
from shared.parsing.periods import parse_last_period

_DOCUMENT_LABELS = (
    ("居民身份证", "Resident identity card", "身份证", "二代身份证"),
    ("护照", "Passport"),
    ("港澳居民来往内地通行证", "Mainland travel permit, Hong Kong and Macau", "回乡证"),
    ("台湾居民来往大陆通行证", "Mainland travel permit, Taiwan", "台胞证"),
    ("港澳台居民居住证", "Residence permit, Hong Kong, Macau and Taiwan"),
    ("外国人永久居留身份证", "Foreign permanent resident's card"),
)
# Cells that name a relative, such as 妈妈, 外祖父, 母女 or "grandmother".
_KIN = re.compile(
    "(?:外?祖?[父母爸妈爷奶姥婆公兄哥姐叔伯姑姨舅婶]{1,2}|祖)[亲子女孙妹弟]?|监护人"
    "|(?:grand)?(?:father|mother|parent)|sibling|sister|brother|aunt|uncle",
    re.I,
)
_MEMBERS = re.compile("(?:巾帼)?(?:队员|成员|组员|人员|志愿者|报名人)(?:姓名|名字|名单)?")
_is_email = validate.Email()


def parse_email(text: str, _formats: Sequence[str] = ()) -> str:
    """Validate an email address. Raises CellUnreadable."""
    try:
        return _is_email(text_up_to(200)(text, ()))
    except ValidationError:
        raise CellUnreadable(zh="邮箱地址", en="an email address") from None


def _names_members(heading: Heading) -> bool:
    """Check for a heading such as 队员. As cells hold such words, ``also`` cannot list them."""
    return bool(_MEMBERS.fullmatch(normalise_heading("".join(heading.parts))))


def _parse_number(text: str, _formats: Sequence[str] = ()) -> str:
    if not is_volunteer_number(number := parse_code(text)):
        raise CellUnreadable(zh="12位志愿者编号", en="a 12-digit volunteer number")
    return number


def _parse_instant(text: str, _formats: Sequence[str] = ()) -> datetime:
    with suppress(ValueError):
        if (moment := datetime.fromisoformat(text.strip())).tzinfo:
            return moment
    raise CellUnreadable(zh="时刻，如 2024-03-08T02:30:00Z", en="a time like 2024-03-08T02:30:00Z")


def _parse_slots(text: str, _formats: Sequence[str] = ()) -> list[str]:
    slots = {label: slot for slot, labels in WEEKLY_SLOTS.items() for label in labels}
    try:
        return list(dict.fromkeys(slots[label] for label in parse_labels(text)))
    except KeyError:
        raise CellUnreadable(zh="时段，如 周六上午", en="times such as Saturday morning") from None


FOUNDED_ON = Column(
    "founded_on",
    "成立日期",
    "Founded on",
    "可只填年份。不填的，不计入任何一年的新建数。",
    "A year will do. Without a date, it counts as founded in no year.",
    parse=parse_last_period,
    example="2016-03-08",
    also=("成立时间", "成立年份", "成立年月", "组建时间", "组建日期", "建队时间", "Date founded"),
)
"""The column of the team and organisation imports."""
# The help for the columns that another Kindhours installation's export fills in.
_MOVED = ("由“数据迁出”填写。", "Filled in by Move out.")
COLUMNS = (
    Column("name", "姓名", "Name", "证件上的真实姓名。", "As on the ID document.", required=True,
           example="王小芳", also=("志愿者姓名", "真实姓名", "名字", "Full name"),
           names_person=True, known_as=_names_members),
    Column("sex", "性别", "Sex", "与证件一致；居民身份证可不填。",
           "As on the ID document. Optional with a resident identity card.",
           choices={"female": ("女", "Female", "女性", "F"), "male": ("男", "Male", "男性", "M")},
           example="女", also=("Gender",)),
    Column("birth_date", "出生日期", "Birth date",
           "与证件一致；没有证件号码的，可只填年月或年份。",
           "As on the ID document. Without one, a month or year will do.", parse=parse_birth,
           example="1980-02-01",
           also=("出生年月", "出生年月日", "生日", "出生年份", "出生年", "Date of birth")),
    Column("age", "年龄", "Age", "不保存，只用于发现需要监护人同意的儿童。",
           "Not stored. It only shows which children need a guardian's consent.", parse=parse_age,
           listed=False),
    Column("identity_kind", "证件类型", "Document", "空白为居民身份证。",
           "Leave blank for a resident identity card.",
           choices=dict(zip(KINDS, _DOCUMENT_LABELS, strict=True)), example="居民身份证",
           also=("证件种类", "证件名称")),
    Column("identity_number", "证件号码", "Document number", "加密保存。可以以后再补。",
           "Stored encrypted. It can be added later.",
           parse=parse_code, secret=True, example="110101198002010027",
           also=("证件号", "身份证号码", "身份证号", "身份证", "居民身份证号码", "居民身份证号",
                 "公民身份号码", "公民身份证号码", "身份证件号码", "身份号码", "ID number")),
    Column("identity_country", "签发国", "Issuing country", "只有护照需要，三个字母。",
           "For passports: three letters.", parse=text_up_to(3), example="CHN"),
    Column("residence_code", "居住区域代码", "Area of residence",
           "区划代码：区县6位、镇街9位或村（社区）12位；空白为所属组织的区域。",
           "Area code (GB/T 2260): 6 digits for a district, 9 for a town, 12 for a "
           "village. Defaults to the organisation's area.", parse=parse_code,
           example="310101", also=("居住地代码", "居住地区划代码", "区划代码", "行政区划代码"),
           default=("所属组织的区域；组织没有区划代码的留空",
                    "the organisation's area, or empty if that has no code"),
           default_with=("identity_number",),
           looks_like=re.compile(r"[1-6][1-7][0-4]\d{3}(?:\d{3}){0,2}").fullmatch),
    Column("phone", "手机号", "Phone", "没有手机可不填。境外号码以+和国家代码开头。",
           "Leave blank if there is none. Start foreign numbers with + and the country code.",
           parse=parse_code,
           example="13800138000",
           also=("手机号码", "手机", "移动电话", "联系电话", "电话号码", "电话", "联系方式",
                 "Phone number", "Mobile")),
    Column("email", "邮箱", "E-mail", "可不填。", "Optional.", parse=parse_email,
           also=("电子邮箱", "邮箱地址", "电子邮件", "Email")),
    Column("wants_email", "接收邮件", "Wants e-mail", "空白为否。", "Defaults to no.",
           parse=parse_yes_no, choices={}, example="否"),
    Column("language", "语言", "Language", "空白为中文。", "Defaults to Chinese.",
           choices={"zh": ("中文", "Chinese", "简体中文"), "en": ("英文", "English")},
           example="中文", default=("中文", "Chinese")),
    Column("skills", "技能", "Skills", "用顿号或逗号隔开。", "Comma-separated.", parse=parse_list,
           example="急救、手语", also=("特长", "专业特长", "技能特长")),
    Column("service_kinds", "服务类别", "Kinds of service", "用顿号或逗号隔开。",
           "Comma-separated.", parse=parse_list, example="助老、儿童",
           also=("服务类型", "志愿服务类别", "服务意向")),
    *BACKGROUND_COLUMNS,
    Column("consent", "本人同意", "Consent",
           "志愿者本人已阅读并同意个人信息处理说明（记录办法第六条）。",
           "The volunteer has read and accepted the privacy notice (Order 67, article 6).",
           required=True, parse=parse_yes_no, example="是", same_for_all=True,
           unless=("name",),  # a list without this column is asked for a declaration
           also=("是否同意", "本人是否同意", "知情同意", "同意", "是否同意个人信息处理说明",
                 "是否已阅读并同意个人信息处理说明", "我已阅读并同意个人信息处理说明",
                 "本人已阅读并同意个人信息处理说明")),
    replace(ORGANISATION, also=(*ORGANISATION.also, *VILLAGE_HEADINGS), reads_addresses=True),
    Column("town", "乡镇街道", "Town", "用于区分同名的村。", "Tells apart villages of one name.",
           listed=False,
           also=("乡镇", "镇街", "所属镇街", "所在镇街", "所属乡镇", "所在乡镇", "乡镇（街道）")),
    Column("team", "志愿服务队", "Team", "服务队名称，多支用顿号隔开；还没有的，确认后新建。",
           "Team names, comma-separated. New teams are created after confirmation.",
           also=("所属队伍", "所在队伍", "志愿者队伍", "服务队", "队伍", "所属服务队", "所在服务队",
                 "服务队名称", "队伍名称")),
    Column("team_role", "队内职务", "Role in team", "填“队长”的，成为新建服务队的队长。",
           "“Leader” makes this person the leader of a team that the list creates.",
           also=("职务",), listed=False, default=("队员", "member"), default_with=("team",),
           looks_like="队长".__eq__),
    Column("registered_on", "注册日期", "Registered on", "不填的，不计入任何一年的新注册人数。",
           "Without it, the volunteer counts as new in no year.", parse=parse_last_period,
           example="2019-03-08", also=("注册时间", "注册年份", "注册年月")),
    Column("guardian_name", "监护人姓名", "Guardian", "未满14周岁须填写。", "For children.",
           also=("监护人",)),
    Column("guardian_relation", "监护人关系", "Guardian's relation", "与志愿者的关系。",
           "Relationship to the volunteer.", also=("与监护人关系", "与监护人的关系"),
           default=("其他", "other"), default_with=("guardian_name", "guardian_phone"),
           looks_like=_KIN.fullmatch,
           choices={"father": ("父亲", "father", "父"), "mother": ("母亲", "mother", "母"),
                    "grandparent": ("祖父母", "grandparent", "祖父", "祖母", "外祖父", "外祖母"),
                    "sibling": ("兄姐", "sibling", "兄", "姐"), "other": ("其他", "other")}),
    Column("guardian_phone", "监护人电话", "Guardian's phone", "", "", parse=parse_code,
           also=("监护人手机号", "监护人手机号码", "监护人手机", "监护人联系电话")),
    Column("guardian_accompanies", "成年人陪同", "Accompanied",
           "未满10周岁参加活动须由成年人陪同。", "An adult must accompany young children.",
           parse=parse_yes_no),
    Column("external_id", "编号", "Id", "在原系统中的编号。", "The ID in the source system.",
           parse=parse_code, listed=False),
    Column("source", "来源", "Source", "名单出自哪个系统。", "The system the list is from.",
           parse=text_up_to(60), listed=False, same_for_all=True),
    Column("number", "爱心计时编号", "Kindhours number", *_MOVED, parse=_parse_number,
           listed=False),
    Column("status", "迁出时状态", "Status when exported", *_MOVED, listed=False,
           choices={"active": ("正常", "Active", "在册"),
                    "suspended": ("已暂停", "Suspended", "暂停"),
                    "left": ("已退出", "Left")}),
    Column("by_name_only", "仅按姓名登记", "Entered by name only", *_MOVED, parse=parse_yes_no,
           listed=False),
    Column("from_list", "由名单导入", "Imported from a list", *_MOVED, parse=parse_yes_no,
           listed=False),
    Column("availability", "每周可服务时段", "Weekly availability", *_MOVED, parse=_parse_slots,
           listed=False),
    Column("accepts_invitations", "接收活动邀请", "Accepts invitations", *_MOVED,
           parse=parse_yes_no, listed=False),
    Column("accepts_messages", "接收群发消息", "Accepts office messages", *_MOVED,
           parse=parse_yes_no, listed=False),
    Column("moved_preferences", "迁出时的通知设置", "Notification settings at Move out", *_MOVED,
           parse=json_as(fields.Nested(NotificationChoices())), listed=False),
    Column("is_left_off", "不列姓名", "Name left off shared lists", *_MOVED, parse=parse_yes_no,
           listed=False),
    Column("is_adult", "迁出时已确认成年", "Stated adult at Move out", *_MOVED,
           parse=parse_yes_no, listed=False),
    Column("stated_years", "迁出时监护人所填岁数", "Guardian's stated years at Move out", *_MOVED,
           parse=count_between(0, 17), listed=False),
    Column("stated_on", "迁出时岁数填写日", "Day of stated years at Move out", *_MOVED,
           parse=parse_date, listed=False),
    Column("is_deceased", "迁出时已登记去世", "Deceased at Move out", *_MOVED,
           parse=parse_yes_no, listed=False),
    Column("died_on", "迁出时所记去世日", "Day of death at Move out", *_MOVED, parse=parse_date,
           listed=False),
    Column("notice_version", "迁出时说明版本", "Notice version at Move out", *_MOVED,
           parse=text_up_to(20), listed=False),
    Column("accepted_at", "迁出时说明接受时刻", "Notice accepted at Move out", *_MOVED,
           parse=_parse_instant, listed=False),
    Column("child_accepted_at", "迁出时代为接受时刻", "Accepted for the child at Move out", *_MOVED,
           parse=_parse_instant, listed=False),
    Column("note", "备注", "Note", "仅妇联干部可见，排班时显示。已有的备注不会被覆盖。",
           "Only coordinators read it, also when they plan a duty. It overwrites nothing.",
           parse=parse_remark, repeats=True, is_remark=True),
)  # fmt: skip
