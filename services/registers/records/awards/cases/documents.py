"""An award's papers: the summary (汇总表) and the certificate."""

import io
from collections.abc import Sequence
from datetime import date
from typing import NamedTuple

import segno

from services.registers.context import Context
from services.registers.core.documents.views.word_forms import (
    APPROVAL_SIZE,
    CertificateDocument,
    certificate_issuer_size,
    certificate_text_size,
)
from services.registers.core.figures.views.shared_texts import hide_workplaces
from services.registers.core.replicas.views import resolve_organisation
from services.registers.records.awards.cases.nominations import NOMINATIONS, held_honours
from services.registers.records.awards.cases.rounds import ROUNDS
from services.registers.records.awards.domain import ACTIVE, LEVELS
from shared.cases import CaseRepository, Record
from shared.cases.display import format_state, format_value
from shared.cases.names import Names
from shared.cases.refusals import NoSuchCase
from shared.contracts.volunteer_background import word_background
from shared.documents.tables import Cell, Table, format_full_date
from shared.pages import t
from shared.security.auth import Identity
from shared.web.problems import language

_FIELDS = {field.name: field for field in NOMINATIONS.fields}
# The summary's columns in a round for people, and in one for families or other groups.
_PERSON = ("name", "sex", "birth_date", "organisation_id", "workplace", "is_official", "star")
_GROUP = ("name", "organisation_id", "workplace")


class Certificate(NamedTuple):
    title: str
    number: str
    name: str
    text: str
    approval: str
    """The line with the approval's reference, if the round has one."""
    awarded_by: str
    day: date
    url: str
    """The public page that shows whether the award is still valid."""

    @property
    def recipient(self) -> str:
        return self.name + t("：", "")

    @property
    def text_size(self) -> int:
        return certificate_text_size(self.recipient, self.text, self.approval)

    @property
    def approval_size(self) -> int:
        return min(self.text_size, APPROVAL_SIZE)

    @property
    def issuer_size(self) -> int:
        return certificate_issuer_size(self.awarded_by)

    @property
    def code(self) -> segno.QRCode:
        return segno.make(self.url, error="m", micro=False)


def describe_honours(nomination: Record, context: Context) -> str:
    return t("、", "; ").join(
        honour.title + (t("（%s）", " (%s)") % t(*LEVELS[honour.level]) if honour.level else "")
        for honour in held_honours(nomination, context)
    )


def complete_from_profiles(
    nominations: Sequence[Record], by: Identity, context: Context
) -> list[Record]:
    """Return the nominations for paper, with each blank background taken from her profile."""
    ids = (row["volunteer_id"] for row in nominations)
    backgrounds = context.store.replicas.read_backgrounds(ids, by)
    completed: list[Record] = []
    for row in nominations:
        known = word_background(backgrounds.get(row["volunteer_id"], {}), language())
        completed.append({**row, **{name: row.get(name) or text for name, text in known.items()}})
    return hide_workplaces(completed, context)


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
            *(format_field(row, name, names) for name in fields),
            # None means that no volunteer is linked, or that her hours have not arrived yet.
            "" if row["minutes"] is None else round(row["minutes"] / 60, 2),
            describe_honours(row, context),
            format_state(NOMINATIONS, row, context),
        ]
        for row in complete_from_profiles(nominations, by, context)
    ]
    title = award["title"] + t("推荐汇总表", ": summary of nominations")
    note = t("按推荐先后排列，不分名次。", "Listed in the order of nomination, not of merit.")
    office = resolve_organisation(None, by, context=context)["name"]
    return (
        Table(title, heads, rows, note)
        .with_total([], language())
        .with_signatures(office, language())
    )


def format_field(nomination: Record, name: str, names: Names) -> str:
    """Format a field for paper. Older nominations lack some fields."""
    field = _FIELDS[name]
    value = nomination.get(name)
    return (value or "") if field.kind == "date" else format_value(field, value, names)


def get_certificate(nomination_id: str, by: Identity, context: Context) -> Certificate:
    """Return the certificate of an awarded nomination. Raises NoSuchCase for any other.

    It says "awarded the title" (授予) only if the award round has an official approval reference,
    and otherwise "recognised as" (被评为).
    """
    nomination = CaseRepository(NOMINATIONS, context).get(nomination_id, by=by)
    if nomination["status"] != "awarded":
        raise NoSuchCase
    award = context.store.awards.get_round(nomination["award_id"])
    if award["approval"]:
        text = t("被授予“{title}”称号，特发此证。", "is awarded the title “{title}”.")
    else:
        text = t("被评为“{title}”，特发此证，以资鼓励。", "is recognised as “{title}”.")
    return Certificate(
        title=t("荣誉证书", "Certificate of honour"),
        number=nomination["number"],
        name=nomination["name"],
        text=text.format_map(award),
        approval=t("批准文号：", "Approval: ") + award["approval"] if award["approval"] else "",
        awarded_by=award["awarded_by"],
        day=date.fromisoformat(nomination["awarded_on"]),
        url=f"{context.url}/awards/certificates/{nomination_id}",
    )


def certificate_as_docx(certificate: Certificate) -> bytes:
    document = CertificateDocument(
        certificate.title, certificate.recipient, certificate.text, certificate.approval
    )
    picture = io.BytesIO()
    certificate.code.save(picture, kind="png", scale=8, border=2)
    issued = format_full_date(certificate.day, language())
    caption = t("%s 扫码查验", "%s Scan to verify") % certificate.number
    document.issue(certificate.awarded_by, issued, picture.getvalue(), caption)
    return document.to_bytes()
