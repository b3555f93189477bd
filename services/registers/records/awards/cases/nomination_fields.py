"""The fields of a nomination. The nominee and the nominator see only the METADATA ones."""

from functools import partial

from services.registers.context import Context
from services.registers.records.awards.domain import BACKGROUND, LEVELS, NOMINEE_TYPES
from shared.cases import CaseField, FormGroup, Layout, ListColumn, Sensitivity
from shared.cases.fields import Options
from shared.security.auth import Identity

PERSON_ONLY = ("volunteer_id", "sex", "birth_date", "is_official", *BACKGROUND)
GROUP_ONLY = ("nominee_members",)
OPINION = CaseField(name="opinion", zh="审核意见", en="opinion", minimum=2, maximum=500)

_VISIBLE = Sensitivity.METADATA
_optional = partial(CaseField, required=False, blank=None)
_computed = partial(CaseField, computed=True, blank=None)
_for_form = partial(
    CaseField,
    required=False,
    hint=("只印在推荐表上，不会公示。", "Only for the nomination form; never published."),
)
_background = partial(
    CaseField,
    kind="text",
    maximum=20,
    required=False,
    hint=(
        "只印在推荐表上，不会公示。不填则取自她的志愿者档案。",
        "Only for the nomination form; never published. If empty, it comes from her profile.",
    ),
)
_FROM_PROFILE = (
    "被推荐人是已注册志愿者的，不必填写，将自动取自其档案。",
    "Leave this empty for a registered volunteer: it comes from their profile.",
)


def _open_rounds(_by: Identity, context: Context) -> Options:
    rounds = context.store.awards.rounds_accepting_nominations(context.today.isoformat())
    return [(award["_id"], f"{award['title']} · {award['awarded_by']}") for award in rounds]


FIELDS = (
    CaseField(
        name="award_id",
        zh="评选项目",
        en="award round",
        kind="id",
        options=_open_rounds,
        sensitivity=_VISIBLE,
    ),
    _computed(name="honour", zh="荣誉名称", en="honour", sensitivity=_VISIBLE),
    _computed(name="level", zh="级别", en="level", kind="choice", choices=LEVELS),
    _computed(
        name="nominee_type", zh="评选对象", en="nominee type", kind="choice", choices=NOMINEE_TYPES
    ),
    _optional(
        name="volunteer_id",
        zh="志愿者",
        en="volunteer",
        kind="person",
    ),
    CaseField(
        name="name",
        zh="姓名或名称",
        en="nominee's name",
        kind="text",
        required=False,
        maximum=60,
        sensitivity=_VISIBLE,
    ),
    _optional(
        name="organisation_id",
        zh="所属组织",
        en="organisation",
        kind="organisation",
        options=lambda _by, context: context.store.replicas.choices(["/"]),
        hint=_FROM_PROFILE,
    ),
    CaseField(
        name="workplace",
        zh="单位及职务",
        en="workplace and position",
        required=False,
        maximum=100,
        sensitivity=_VISIBLE,
    ),
    CaseField(
        name="deeds",
        zh="主要事迹",
        en="achievements",
        minimum=2,
        maximum=3000,
        sensitivity=_VISIBLE,
        hint=(
            "一般800至1200字。公示时公开，请勿写入电话、住址或他人隐私。",
            (
                "This appears in the public notice. Leave out phone numbers, addresses and other "
                "people's private details."
            ),
        ),
    ),
    _optional(
        name="sex",
        zh="性别",
        en="gender",
        kind="choice",
        choices={"female": ("女", "Female"), "male": ("男", "Male")},
        hint=_FROM_PROFILE,
    ),
    _optional(
        name="birth_date", zh="出生日期", en="date of birth", kind="date", hint=_FROM_PROFILE
    ),
    _background(name="ethnicity", zh="民族", en="ethnicity"),
    _background(name="political_status", zh="政治面貌", en="political status"),
    _background(name="education", zh="学历", en="education"),
    _for_form(name="career", zh="简历", en="career", maximum=600),
    _optional(
        name="is_official",
        zh="领导干部",
        en="senior official",
        kind="yes",
        blank=False,
        hint=("推荐对象是领导干部的请勾选。", "Tick this if the nominee is one."),
    ),
    CaseField(
        name="nominee_members",
        zh="成员中的志愿者",
        en="members who volunteer",
        kind="members",
        required=False,
        maximum=30,
        members=(CaseField(name="member_id", zh="志愿者", en="volunteer", kind="person"),),
        hint=(
            "所填志愿者的服务时长合计为该家庭或集体的时长；这些人不能审核本推荐。",
            ("These volunteers' hours count for the nominee. They cannot review this nomination."),
        ),
    ),
    CaseField(
        name="earlier_honours",
        zh="系统外的曾获荣誉",
        en="honours not on record",
        kind="members",
        required=False,
        maximum=10,
        members=(
            CaseField(name="title", zh="荣誉名称", en="title", minimum=1, maximum=100),
            CaseField(name="level", zh="级别", en="level", kind="choice", choices=LEVELS),
        ),
    ),
    _computed(
        name="source",
        zh="推荐方式",
        en="nominated by",
        kind="choice",
        choices={
            "self": ("自荐", "The nominee"),
            "person": ("他荐", "Another person"),
            "organisation": ("组织推荐", "An organisation"),
        },
    ),
    _computed(name="minutes", zh="服务时长", en="hours volunteered", kind="minutes"),
    _computed(name="star", zh="星级", en="star rating", kind="number"),
    _computed(name="training_minutes", zh="培训时长", en="training hours", kind="minutes"),
    _computed(name="trainings", zh="参加培训", en="training", kind="texts"),
    _computed(name="service_as_of", zh="服务记录截至", en="service record as of", kind="moment"),
    _computed(
        name="reviews",
        zh="各级意见",
        en="reviews",
        kind="members",
        maximum=10,
        blank=[],
        members=(
            CaseField(name="level_id", zh="组织", en="organisation", kind="organisation"),
            OPINION,
            CaseField(name="reviewer_id", zh="审核人", en="reviewer", kind="person"),
            CaseField(name="day", zh="日期", en="date", kind="date"),
        ),
    ),
    _computed(
        name="has_consent",
        zh="同意公开",
        en="consent to publication",
        kind="yes",
        blank=False,
        sensitivity=_VISIBLE,
    ),
    _computed(
        name="notice_from",
        zh="公示开始日期",
        en="notice start date",
        kind="date",
        sensitivity=_VISIBLE,
    ),
    _computed(name="awarded_on", zh="授予日期", en="award date", kind="date", sensitivity=_VISIBLE),
    _computed(name="until", zh="复核日期", en="next review", kind="date", sensitivity=_VISIBLE),
)
LAYOUT = Layout(
    columns=(
        ListColumn("name", ("推荐对象", "Nominee"), note="workplace"),
        "honour",
        "organisation_id",
        "minutes",
        ListColumn("at", ("推荐日期", "Nominated on")),
        "status",
    ),
    heading=("name",),
    subtitle=("honour", "organisation_id"),
    lead=("deeds", "minutes", "reviews"),
    omitted=("nominee_type", "notice_from"),
    form_groups=(
        FormGroup(
            ("推荐集体或未注册的人员", "A group, or someone without an account"),
            ("name", "organisation_id", "nominee_members"),
            "volunteer_id",
        ),
        FormGroup(
            ("个人情况（用于推荐表）", "Personal details for the form"),
            ("sex", "birth_date", "ethnicity", "political_status", "education", "career"),
        ),
        FormGroup(("曾获荣誉", "Earlier honours"), ("earlier_honours",)),
    ),
)

PHOTO = CaseField(
    name="photo",
    zh="照片",
    en="photo",
    kind="file",
    photo_side=600,
    hint=(
        "只印在推荐表上，不会公示。再次上传即可更换。",
        "Only for the nomination form; never published. Upload another to replace it.",
    ),
)
