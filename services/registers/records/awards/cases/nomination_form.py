"""The nomination form (推荐表) of a person, a family or a collective.

The form is a grid of seven columns, whose widths are ``_WIDTHS``. A ``Box`` is a cell that may span
several. Each organisation from the nominee's up to the round's host gets a box for its opinion and
official stamp (盖章).

Widths are in millimetres. A row's size, such as "slim" or "seal", sets its minimum height, and only
a "long" row may continue on the next page. The photo takes the last column of the first three rows,
so their other boxes must span six columns.
"""

from collections.abc import Iterator
from datetime import date
from itertools import zip_longest

from services.registers.context import Context
from services.registers.core.documents.views.grids import Box, Grid, GridRow, RowSize, grid_as_xlsx
from services.registers.core.documents.views.word_forms import GridDocument
from services.registers.records.awards.cases.documents import (
    complete_from_profiles,
    describe_honours,
    format_field,
)
from services.registers.records.awards.cases.nominations import NOMINATIONS, last_notice_day
from services.registers.records.awards.store import PHOTO_STEP, levels_below_host
from shared.cases import CaseRepository, Record
from shared.cases.display import format_state
from shared.cases.names import Names
from shared.cases.refusals import ActionNotAllowed
from shared.documents.tables import format_full_date
from shared.pages import t
from shared.security.auth import Identity
from shared.web.problems import language

_WIDTHS = {"zh": (24, 21, 20, 21, 20, 21, 29), "en": (29, 19, 18, 19, 22, 20, 29)}


def nomination_form(nomination_id: str, by: Identity, context: Context) -> Grid:
    """Build the form, in which a missing value is an empty cell.

    Raises NoSuchCase, ActionNotAllowed.
    """
    cases = CaseRepository(NOMINATIONS, context)
    nomination = cases.get(nomination_id, by=by)
    # The nominee and the nominator may follow its progress, but that does not open the form.
    if not nomination.has_content:
        raise ActionNotAllowed
    names = Names(NOMINATIONS, [nomination], context)
    photo = None
    # The latest photo upload is stored under the name of its transition.
    if step := nomination.get(PHOTO_STEP):
        photo = cases.attachment(nomination_id, step["photo"]["attachment_id"], by=by).content
    [completed] = complete_from_profiles([nomination], by, context)
    texts = {field.name: format_field(completed, field.name, names) for field in NOMINATIONS.fields}
    award = context.store.awards.get_round(nomination["award_id"])
    photo_box = Box(t("照片", "Photo"), "photo", rows=3, photo=photo)
    if nomination["nominee_type"] == "person":
        rows = _person_rows(texts, photo_box)
    else:
        rows = _group_rows(nomination, texts, photo_box, names)
    rows += [
        _wide_row(t("曾获荣誉", "Honours held"), describe_honours(nomination, context), "short"),
        _wide_row(t("主要事迹", "Achievements"), nomination["deeds"], "long"),
        *_opinion_rows(nomination, award, context),
    ]
    details = (
        nomination["number"],
        texts["source"],
        format_state(NOMINATIONS, nomination, context),
    )
    caption = t("编号：%s\u3000\u3000推荐方式：%s\u3000\u3000%s", "No. %s · Nominated by: %s · %s")
    title = nomination["honour"] + t("推荐表", ": nomination form")
    return Grid(title, caption % details, _WIDTHS[language()], rows)


def render_form(form: Grid, file_format: str) -> bytes:
    """Render the nomination form as "docx" or "xlsx"."""
    return grid_as_xlsx(form) if file_format == "xlsx" else GridDocument(form).to_bytes()


def _pair(zh: str, en: str, text: str, columns: int = 1) -> tuple[Box, Box]:
    return Box(t(zh, en), "label"), Box(text, columns=columns)


def _wide_row(label: str, text: str, size: RowSize) -> GridRow:
    return GridRow([Box(label, "label"), Box(text, "prose", columns=6)], size)


def _person_rows(texts: dict[str, str], photo: Box) -> list[GridRow]:
    born = texts["birth_date"][:7].replace("-", t(".", "-"))
    rows = (
        [
            *_pair("姓名", "Name", texts["name"]),
            *_pair("性别", "Gender", texts["sex"]),
            *_pair("出生年月", "Born", born),
            photo,
        ],
        [
            *_pair("民族", "Ethnicity", texts["ethnicity"]),
            *_pair("政治面貌", "Political status", texts["political_status"]),
            *_pair("学历", "Education", texts["education"]),
        ],
        _pair("单位\n及职务", "Workplace and position", texts["workplace"], 5),
        [
            *_pair("所属组织", "Organisation", texts["organisation_id"], 3),
            *_pair("是否\n领导干部", "Senior official", texts["is_official"], 2),
        ],
    )
    service = [
        *_pair("服务时长", "Hours volunteered", texts["minutes"]),
        *_pair("星级", "Stars", texts["star"]),
        *_pair("培训时长", "Training hours", texts["training_minutes"], 2),
    ]
    return [
        *map(GridRow, rows),
        GridRow(service, "slim"),
        _wide_row(t("参加培训", "Training"), texts["trainings"], "slim"),
        _wide_row(t("简历", "Career"), texts["career"], "short"),
    ]


def _group_rows(
    nomination: Record, texts: dict[str, str], photo: Box, names: Names
) -> list[GridRow]:
    is_family = nomination["nominee_type"] == "family"
    name = ("家庭名称", "Family") if is_family else ("集体名称", "Collective")
    members = (names.person_name(row["member_id"]) for row in nomination["nominee_members"])
    rows = (
        [*_pair(*name, texts["name"], 5), photo],
        _pair("所在单位", "Workplace", texts["workplace"], 5),
        _pair("所属组织", "Organisation", texts["organisation_id"], 5),
        [
            *_pair("服务时长", "Hours volunteered", texts["minutes"], 3),
            *_pair("培训时长", "Training hours", texts["training_minutes"], 2),
        ],
    )
    label = t("成员中的志愿者", "Members who volunteer")
    return [*map(GridRow, rows), _wide_row(label, t("、", ", ").join(members), "short")]


def _opinion_rows(nomination: Record, award: Record, context: Context) -> Iterator[GridRow]:
    """Yield a box to seal for each level. Vetting and the notice precede the host's.

    The levels below the host stand two to a row, so that a villager's form fits one page.
    """
    replicas = context.store.replicas
    host_id = nomination["host_id"]
    # The levels come lowest first. None means that the nominee is no longer below the host.
    below = [*(levels_below_host(nomination, replicas) or ())]
    organisations = replicas.organisations([*below, host_id])
    reviews = {row["level_id"]: row for row in nomination["reviews"]}

    def boxes(level_id: str, columns: int) -> tuple[Box, Box]:
        opinion = ""
        day = t("年\u3000\u3000月\u3000\u3000日", "Date:" + "\u3000" * 5)
        if review := reviews.get(level_id):
            opinion = review["opinion"]
            day = _full_date(review["day"])
        label = t("%s\n意见", "Opinion of %s") % organisations[level_id]["name"]
        closing = f"{t('（盖章）', '(seal)')}\n{day}"
        return Box(label, "label"), Box(opinion, "prose", columns, closing=closing)

    for left, right in zip_longest(below[::2], below[1::2]):
        yield GridRow([*boxes(left, 3), *boxes(right, 2)] if right else boxes(left, 6), "seal")
    yield _wide_row(t("资格审查", "Vetting"), _vetting(nomination), "slim")
    yield _wide_row(t("公示时间", "Public notice"), _notice(nomination, award, context), "slim")
    yield GridRow(boxes(host_id, 6), "seal")


def _vetting(nomination: Record) -> str:
    if not (vetted := nomination["vetted"]):
        return ""
    result = t("已核实材料，未发现问题", "Verified, with no concerns")
    evidence = vetted.get("evidence")
    return result + (t("（%s）", " (%s)") % evidence if evidence else "")


def _notice(nomination: Record, award: Record, context: Context) -> str:
    if not nomination["notice_from"]:
        return ""
    last = format_full_date(last_notice_day(nomination, award, context), language())
    return _full_date(nomination["notice_from"]) + t("至", " to ") + last


def _full_date(day: str) -> str:
    return format_full_date(date.fromisoformat(day), language())
