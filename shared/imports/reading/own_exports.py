"""Recognise the tables that Kindhours writes for people to read, when they are uploaded again.

Their headings are released, and some mean something else in an office's own sheet. 单位 is usually
a workplace, but in the activity register it is the host, and in the exported honours it is the
body that gave the honour. So these meanings apply only to a table with all of an export's headings.

Move out's workbooks have the imports' own headings, and need no entry here.
"""

import re
from collections.abc import Mapping
from dataclasses import dataclass, field

from shared.imports.choices import Choices
from shared.imports.layout import Layout
from shared.refusal import Invalid

_ENDED = ("已离任或已停用", "No longer in office or in use")
# The imports that find a name and a number or title in every sheet of the exported records.
_PERSONAL = frozenset(("volunteers", "hours", "trainings", "honours"))


class ExportOfOtherKind(Invalid):
    zh = "这是本系统导出的{zh}。"
    en = "This is Kindhours' own export of {en}."


@dataclass(frozen=True)
class OwnExport:
    """An exported table, and how the imports read it."""

    headings: tuple[str, str]
    """The Chinese and the English headings that identify it, separated by "|"."""
    importer: str = ""
    fields: Mapping[str, str] = field(default_factory=dict)
    """The fields of that importer by heading, where it would misread one. "" is no field."""
    refused_by: frozenset[str] = frozenset()
    """The importers that would take its rows for records of their own kind."""
    cause: tuple[str, str] = ("", "")
    """The end of the sentence with which those refuse it."""
    ended: Mapping[str, str] = field(default_factory=dict)
    """By heading, a pattern in the rows that have ended. An import cannot store an ending."""
    is_whole: bool = False
    """True if an office's sheet could have these headings too, so that no other may be present."""
    caption: str = ""
    """A pattern that its title or sheet name must have, if even all its headings are usual."""


ACTIVITY_REGISTER = OwnExport(
    ("单位|场次|志愿者人次|受益人次|发放金额（元）", "Day|Activity|Sessions|Handed out"),
    importer="activities",
    fields={"单位": "organisation", "Day": "date", "Activity": "title"},
)
HOURS_BY_PERSON = OwnExport(
    ("序号|姓名|服务次数", "No.|Name|Times served"),
    caption="巾帼志愿服务时长统计表.*单位：次、小时|Volunteer hours by person",
)
_EXPORTS = (
    # Before the daily register, whose headings it has too.
    OwnExport(
        ("场次|志愿者人次|按月汇总", "Activity|Sessions|Monthly summary"),
        refused_by=frozenset(("activities",)),
        cause=(
            "活动台账，其中的值班已按月汇总，不能导入。请在台账页面选择“值班逐日列出”后重新下载",
            (
                "the activity register with its duties summed by month, which cannot be imported. "
                "Choose “Duties by day” on the register's page and download it again"
            ),
        ),
    ),
    ACTIVITY_REGISTER,
    HOURS_BY_PERSON,
    OwnExport(
        ("培训名称|单位|参训人次", "Day|Course|Learners"),
        caption="年培训台账|Courses",
        refused_by=frozenset(("activities", "trainings")),
        cause=(
            "培训台账，只有各期课程的汇总，没有课次和学员，不能导入。迁移数据请用“数据迁出”的文件",
            (
                "the courses register, which lists neither lessons nor learners, and so cannot be "
                "imported. To move records, use the files from Move out"
            ),
        ),
    ),
    OwnExport(
        ("队伍名称|单位|负责人|成立日期", ""),
        importer="teams",
        fields={"单位": "organisation"},
        caption="年志愿服务队台账",
    ),
    OwnExport(
        ("", "Team|Organisation|Leaders|Since"), importer="teams", fields={"Since": "founded_on"}
    ),
    OwnExport(
        ("名称|单位|示范级别|达标项数", "Keeper|Model place of|Points of the standard"),
        importer="places",
        fields={
            "单位": "organisation",
            "Keeper": "keeper_id",
            "Model place of": "level",
            "Model place until": "until",
        },
        ended={"状态": "^(?!使用中).", "State": "^(?!In use)."},
    ),
    OwnExport(
        ("", "Day|Name|Honour|Given by"),
        importer="honours",
        fields={"Day": "date", "Given by": "unit"},
    ),
    OwnExport(
        ("单位|届次|妇联职务|离任日期|走访联系", "Term|In office from|Out of office from"),
        importer="committee",
        fields={"单位": "organisation"},
        ended={"离任日期": ".", "Out of office from": "."},
    ),
    OwnExport(
        (
            "妇联职务|工作单位及职务|联系村（社区）|备注",
            "Post|Workplace and job|Contact villages|Notes",
        ),
        importer="committee",
        ended={"备注": r"\d (?:卸免|去世)$", "Notes": r"(?:Left|Deceased) \d"},
    ),
    OwnExport(
        ("组织|资格（有效期至）|累计分钟", "Qualifications (valid until)|Total minutes"),
        importer="volunteers",
        fields={"组织": "organisation", "状态": "status", "Teams": "team"},
    ),
    # A roster's status and marks are those of a sign-up, and not the volunteer's.
    OwnExport(
        ("场次开始|首次签到|在场分钟", "shift start|first check-in|minutes present"),
        importer="volunteers",
        fields={
            "状态": "",
            "备注": "",
            "status": "",
            "teams": "team",
            "number": "external_id",
            "所属镇街": "organisation",
            "town": "organisation",
        },
        refused_by=frozenset(("hours",)),
        cause=(
            (
                "花名册，其中的分钟数含培训和未计入的时间，不能作为服务时长导入。"
                "请改用“时长 › 时长统计 › 导出服务记录”的文件"
            ),
            (
                "a roster, whose minutes include training and time that was not credited. "
                "To import hours, use the file from Hours › Totals › Export records"
            ),
        ),
    ),
    # The sheets of the five kinds of record, and of imported hours.
    OwnExport(
        ("志愿者编号|姓名|性别|出生日期|联系电话|所属组织|状态", ""),
        importer="volunteers",
        fields={"状态": "status"},
        is_whole=True,
    ),
    OwnExport(
        ("志愿者编号|签到时长（分钟）|补录时长（分钟）", "number|minutes entered afterwards"),
        importer="hours",
        fields={"服务内容": "", "单位": "", "unit": ""},
        refused_by=_PERSONAL - {"hours"},
        cause=("服务记录，请作为历史时长导入", "service records. Import them as earlier hours"),
    ),
    OwnExport(
        ("志愿者编号|活动名称|来源|单位|时长（分钟）", "number|activity|source|unit|minutes"),
        refused_by=_PERSONAL - {"hours"},
        cause=("历史时长，请作为历史时长导入", "imported hours. Import them as earlier hours"),
    ),
    OwnExport(
        ("志愿者编号|培训名称|培训内容|时长（分钟）|单位", "number|title|content|minutes|unit"),
        importer="trainings",
        fields={"单位": "unit"},
        refused_by=_PERSONAL - {"trainings"},
        cause=("培训记录，请作为培训导入", "training records. Import them as training"),
    ),
    OwnExport(
        ("志愿者编号|姓名|荣誉名称|单位|日期", "number|name|honour|unit|date"),
        is_whole=True,
        importer="honours",
        fields={"单位": "unit"},
        refused_by=_PERSONAL - {"honours"},
        cause=("表彰奖励，请作为荣誉导入", "honours. Import them as honours"),
    ),
    OwnExport(
        ("志愿者编号|评价方|评分|逾期", "number|evaluated by|score|late"),
        refused_by=_PERSONAL,
        cause=("服务评价，不能导入", "evaluations, which cannot be imported"),
    ),
)


def find_own_export(layout: Layout) -> OwnExport | None:
    """Return the export that a table is, if any."""
    names = {heading.name for heading in layout.headings}
    captions = " ".join([layout.sheet_name, *layout.titles])
    for export in _EXPORTS:
        wanted = [set(text.split("|")) for text in export.headings]
        has_headings = names in wanted if export.is_whole else any(map(names.issuperset, wanted))
        if has_headings and re.search(export.caption, captions, re.S):
            return export
    return None


def choose_export_fields(layout: Layout, export: OwnExport, importer: str) -> None:
    """Choose the columns' meanings as the uploader would. Her own choices are kept."""
    if importer == export.importer:
        names = {heading.name for heading in layout.headings}
        fields = {name: meaning for name, meaning in export.fields.items() if name in names}
        layout.choices = Choices(headings=fields) | layout.choices


def leave_out_misfits(layout: Layout, export: OwnExport, importer: str) -> None:
    """Refuse a table that is for another import, and skip the rows that have ended."""
    if importer in export.refused_by:
        zh, en = export.cause
        layout.problem = ExportOfOtherKind(field="file", zh=zh, en=en)
    elif importer == export.importer:
        _skip_ended_rows(layout, export)


def _skip_ended_rows(layout: Layout, export: OwnExport) -> None:
    for heading in (item for item in layout.headings if item.name in export.ended):
        for line in layout.data:
            is_chosen = layout.reference(line.number) in layout.choices.rows
            if re.search(export.ended[heading.name], heading.text_in(line)) and not is_chosen:
                layout.skipped[line.number] = _ENDED
    layout.data = [line for line in layout.data if line.number not in layout.skipped]
