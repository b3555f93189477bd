"""The fields of a committee's terms and members, and the layout of the members' pages."""

from services.registers.records.committee import domain
from shared.cases import CaseField, Cell, FormGroup, Layout, ListColumn
from shared.fields import Kind
from shared.pages import t


def _optional_text(
    name: str, zh: str, en: str, maximum: int = 20, kind: Kind = "text"
) -> CaseField:
    return CaseField(name=name, zh=zh, en=en, kind=kind, required=False, maximum=maximum)


def _derived_day(name: str, zh: str, en: str) -> CaseField:
    return CaseField(name=name, zh=zh, en=en, kind="date", computed=True, blank=None)


TERM_FIELDS = (
    CaseField(
        name="ordinal",
        zh="届次",
        en="term number",
        kind="number",
        minimum=1,
        maximum=99,
        unit="届",
        hint=("只填数字。", "Enter the number only."),
    ),
    CaseField(name="starts", zh="选举日期", en="election date", kind="date"),
    CaseField(
        name="ends",
        zh="届满日期",
        en="planned end",
        kind="date",
        hint=(
            "届满前90天，“今日”页会提醒您换届。",
            "The Today page reminds you of the election 90 days before this date.",
        ),
    ),
)


NAME = CaseField(
    name="name", zh="姓名", en="name", kind="text", minimum=1, maximum=50, stored_as="title"
)
SEAT_FIELDS = (
    CaseField(
        name="post",
        zh="妇联职务",
        en="post",
        kind="choice",
        choices=domain.POSTS,
        required=False,
        blank=None,
        hint=(
            "只是妇女代表、不担任执委等职务的，此项不选。",
            "Leave empty if she is only a delegate and holds no post.",
        ),
    ),
    CaseField(
        name="is_delegate", zh="妇女代表", en="delegate", kind="yes", required=False, blank=False
    ),
)
WORKPLACE = _optional_text("workplace", "工作单位及职务", "workplace and job", 100, "prose")
MEMBER_FIELDS = (
    CaseField(name="term_id", zh="届次", en="term", kind="case"),
    NAME,
    WORKPLACE,
    *SEAT_FIELDS,
    CaseField(
        name="post_since",
        zh="改任日期",
        en="in this post since",
        kind="date",
        required=False,
        blank=None,
        hint=(
            "修改职务时填写，此前的名册仍显示原职务。不填的从当天算起；原来登记有误的，请填当选日期。",
            "If blank, a new post counts from today. To fix a mistake, enter her election date.",
        ),
    ),
    CaseField(
        name="volunteer_id",
        zh="志愿者资料",
        en="volunteer profile",
        kind="person",
        required=False,
        blank=None,
        hint=(
            "她也是志愿者的，选上她的档案，即可显示服务时长，打印名册时自动补上基本情况。",
            "If she is a volunteer, her profile gives her hours and the roster's background.",
        ),
    ),
    CaseField(
        name="phone",
        zh="联系电话",
        en="phone",
        kind="phone",
        required=False,
        hint=(
            "电话不会出现在名册和台账上。",
            "The phone number does not appear on rosters or registers.",
        ),
    ),
    CaseField(
        name="birth_date",
        zh="出生年月",
        en="month of birth",
        kind="date",
        approximate=True,
        required=False,
        blank=None,
        hint=("例如 1980-05", "For example, 1980-05"),
    ),
    _optional_text("ethnicity", "民族", "ethnic group"),
    _optional_text("politics", "政治面貌", "political affiliation"),
    _optional_text("education", "学历", "education"),
    _optional_text("sector", "界别", "sector", 50),
    CaseField(
        name="entry",
        zh="届中增替补",
        en="mid-term entry",
        kind="choice",
        choices=domain.ENTRIES,
        required=False,
        blank=None,
        hint=(
            "届中增补或替补的才选，换届时当选的不选。",
            (
                "Only for someone who joined during the term. Leave empty if she was elected "
                "at its start."
            ),
        ),
    ),
    CaseField(
        name="joined_on",
        zh="增替补日期",
        en="date of entry",
        kind="date",
        required=False,
        blank=None,
    ),
    _optional_text("entry_reason", "增替补原因", "reason for entry", 200, "prose"),
    CaseField(
        name="village_ids",
        zh="联系村（社区）",
        en="contact villages",
        kind="ids",
        required=False,
        blank=[],
        maximum=100,
    ),
    _derived_day("since", "任职日期", "in office from"),
    _derived_day("until", "离任日期", "out of office from"),
)
MEMBER_LAYOUT = Layout(
    columns=(
        "name",
        ListColumn(
            "seat", ("职务", "Post"), value=lambda member: Cell(t(*domain.seat_label(member)))
        ),
        "organisation",
        "workplace",
        "since",
        "status",
    ),
    summary=(
        "各级、各届的执委和代表，可逐个新增或导入名单。",
        "Add the members and delegates of each term one by one, or import their list.",
    ),
    rank=lambda member: (
        member["organisation_path"],
        bool(member["until"]),
        domain.roster_order(member),
    ),
    omitted=("term_id", "name", "post", "is_delegate", "workplace", "entry", "joined_on"),
    form_groups=(
        FormGroup(
            ("联系方式和个人情况", "Contact and personal details"),
            (
                "volunteer_id",
                "phone",
                "birth_date",
                "ethnicity",
                "politics",
                "education",
                "sector",
            ),
        ),
        FormGroup(("届中增替补", "Mid-term entry"), ("entry", "joined_on", "entry_reason")),
        FormGroup(("负责联系的范围", "Area of responsibility"), ("village_ids",)),
    ),
)
