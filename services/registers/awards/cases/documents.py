"""An award's papers: the nomination form (推荐表), the summary (汇总表) and the certificate."""

import io
from collections.abc import Iterator
from datetime import date
from textwrap import wrap
from typing import NamedTuple

import segno

from services.registers.awards.cases.nominations import NOMINATIONS, held_honours, last_notice_day
from services.registers.awards.cases.rounds import ROUNDS
from services.registers.awards.domain import ACTIVE, LEVELS
from services.registers.awards.store import levels_below_host
from services.registers.context import Context
from services.registers.documents.views.downloads import sheet_as_xlsx
from services.registers.documents.views.tables import Cell, Table
from services.registers.documents.views.word import OfficialDocument
from services.registers.replicas.views import resolve_organisation
from shared.cases import CaseRepository, Record
from shared.cases.display import Names, format_state, format_value
from shared.cases.refusals import ActionNotAllowed, NoSuchCase
from shared.pages import t
from shared.security.auth import Identity
from shared.web.problems import language

_FIELDS = {field.name: field for field in NOMINATIONS.fields}
_PERSON = ("name", "sex", "birth_date", "organisation_id", "workplace", "is_official", "star")
_GROUP = ("name", "organisation_id", "workplace")
_ROOM_FOR_SEAL = "\n" * 5
_CELL_LENGTH = 600  # a row must fit on a page, and within Excel's greatest row height


class Certificate(NamedTuple):
    title: str
    number: str
    name: str
    text: str
    awarded_by: str
    day: date
    url: str
    """The public page that shows whether the award is still valid."""

    @property
    def code(self) -> segno.QRCode:
        return segno.make(self.url, error="m", micro=False)


def describe_honours(nomination: Record, context: Context) -> str:
    return t("、", "; ").join(
        honour.title + (t("（%s）", " (%s)") % t(*LEVELS[honour.level]) if honour.level else "")
        for honour in held_honours(nomination, context)
    )


def nomination_form(nomination_id: str, by: Identity, context: Context) -> Table:
    """Build the form, with a row to seal for each level. Raises NoSuchCase, ActionNotAllowed."""
    nomination = CaseRepository(NOMINATIONS, context).get(nomination_id, by=by)
    if not nomination.has_content:
        raise ActionNotAllowed
    names = Names(NOMINATIONS, [nomination], context)
    is_person = nomination["nominee_type"] == "person"
    fields = (*_PERSON, "trainings") if is_person else (*_GROUP, "nominee_members")
    rows: list[list[Cell]] = [
        [t(*_FIELDS[name].words), _cell(nomination, name, names)]
        for name in (*fields, "training_minutes", "minutes", "source")
    ]
    rows.append([t("曾获荣誉", "Honours held"), describe_honours(nomination, context)])
    deeds = wrap(nomination["deeds"], _CELL_LENGTH, replace_whitespace=False)
    rows += [
        ["" if index else t(*_FIELDS["deeds"].words), part] for index, part in enumerate(deeds)
    ]
    rows += _progress_rows(nomination, context)
    title = nomination["honour"] + t("推荐表", ": nomination form")
    return Table(title, [t("编号", "Number"), nomination["number"]], rows)


def _progress_rows(nomination: Record, context: Context) -> Iterator[list[Cell]]:
    copies = context.store.copies
    levels = [*(levels_below_host(nomination, copies) or ()), nomination["host_id"]]
    organisations = copies.organisations(levels)
    reviews = {row["level_id"]: f"{row['opinion']}  {row['day']}" for row in nomination["reviews"]}
    for level_id in levels:
        label = t("%s意见", "Opinion of %s") % organisations[level_id]["name"]
        yield [label, reviews.get(level_id, "") + _ROOM_FOR_SEAL + t("（盖章）", "(seal)")]
    yield [t("资格审查", "Vetting"), (nomination["vetted"] or {}).get("evidence", "")]
    if first := nomination["notice_from"]:
        award = context.store.awards.get_round(nomination["award_id"])
        last = last_notice_day(nomination, award, context)
        yield [t("公示时间", "Public notice"), t(f"{first}至{last}", f"{first} to {last}")]
    yield [t("状态", "Status"), format_state(NOMINATIONS, nomination)]


def summary_table(award_id: str, by: Identity, context: Context) -> Table:
    """List the pending and successful nominations that the caller may read, never by merit."""
    award = CaseRepository(ROUNDS, context).get(award_id, by=by)
    where = {"award_id": award_id, "status": {"$in": ACTIVE}}
    nominations = sorted(
        CaseRepository(NOMINATIONS, context).export(where, by=by), key=lambda row: row["number"]
    )
    names = Names(NOMINATIONS, nominations, context)
    fields = _PERSON if award["nominee_type"] == "person" else _GROUP
    heads = [t("编号", "Number"), *(t(*_FIELDS[name].words) for name in fields)]
    heads += [t("服务时长（小时）", "Hours"), t("曾获荣誉", "Honours held"), t("状态", "Status")]
    rows: list[list[Cell]] = [
        [
            row["number"],
            *(_cell(row, name, names) for name in fields),
            "" if row["minutes"] is None else round(row["minutes"] / 60, 2),
            describe_honours(row, context),
            format_state(NOMINATIONS, row),
        ]
        for row in nominations
    ]
    title = award["title"] + t("推荐汇总表", ": summary of nominations")
    note = t("按推荐先后排列，不分名次。", "Listed in the order of nomination, not of merit.")
    office = resolve_organisation(None, by, context=context)["name"]
    return (
        Table(title, heads, rows, note)
        .with_total([], language())
        .with_signatures(office, language())
    )


def _cell(nomination: Record, name: str, names: Names) -> str:
    field, value = _FIELDS[name], nomination[name]
    return (value or "") if field.kind == "date" else format_value(field, value, names)


def get_certificate(nomination_id: str, by: Identity, context: Context) -> Certificate:
    """Return a valid award's certificate. Only an approved round may speak of conferring."""
    nomination = CaseRepository(NOMINATIONS, context).get(nomination_id, by=by)
    if nomination["status"] != "awarded":
        raise NoSuchCase
    award = context.store.awards.get_round(nomination["award_id"])
    if award["approval"]:
        text = t(
            "被授予“{title}”称号，特发此证。（{approval}）",
            "is awarded the title “{title}” (approval {approval}).",
        )
    else:
        text = t("在寻找活动中被揭晓为“{title}”，特发此证。", "is recognised as “{title}”.")
    return Certificate(
        title=t("荣誉证书", "Certificate of honour"),
        number=nomination["number"],
        name=nomination["name"],
        text=text.format_map(award),
        awarded_by=award["awarded_by"],
        day=date.fromisoformat(nomination["awarded_on"]),
        url=f"{context.url}/awards/certificates/{nomination_id}",
    )


def certificate_as_docx(certificate: Certificate) -> bytes:
    document, picture = OfficialDocument(certificate.title), io.BytesIO()
    document.remove_page_numbers()
    document.addressee(certificate.name + t("：", ""))
    document.paragraph(certificate.text)
    document.sign(certificate.awarded_by, certificate.day, language())
    certificate.code.save(picture, kind="png", scale=6, border=36)  # the border keeps it small
    document.picture(picture.getvalue(), t("%s 扫码查验", "%s Scan to verify") % certificate.number)
    return document.to_bytes()


def render_form(form: Table, file_format: str) -> bytes:
    """Render the nomination form as "docx" or "xlsx"."""
    if file_format == "xlsx":
        return sheet_as_xlsx(form, is_form=True)
    document = OfficialDocument(form.title)
    document.table(form)
    return document.to_bytes()
