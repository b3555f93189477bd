"""A work report as it is handed in: title, addressee, included sections, signature and annexes."""

from typing import TypedDict

from services.registers.domain.lines import organisation_id_of
from services.registers.domain.refusals import NoSuchReportPhoto
from services.registers.domain.report.outline import ANNEXES, Paper, Section, included
from services.registers.domain.report.topics import OPENING
from services.registers.views.report import Report
from shared.cases.attachments import CaseFiles, StoredFile


class Photo(TypedDict):
    photo_id: str
    caption: str
    file: StoredFile


def paper_of(report: Report, language: str) -> Paper:
    """Return the live draft, or a submitted report's snapshot."""
    sent, context = report.record["sent"], report.context
    if not sent:
        sections = included(report.live_sections(language))
        return _build(report, language, sections, context.today.isoformat())
    if "paper" in sent:
        paper: Paper = sent["paper"][language]
    else:  # earlier releases submitted only sentences
        rows = [{**row, "marker": "", "records": []} for row in sent["sentences"][language]]
        body = Section(name=OPENING, title="", heading="", left=False, paragraphs=rows)
        paper = _build(report, language, [body], f"{sent['at'].astimezone(context.zone):%Y-%m-%d}")
    return {
        **paper,
        "sections": [
            {**section, "paragraphs": report.from_snapshot(section["paragraphs"], language)}
            for section in paper["sections"]
        ],
    }


def annexes_of(report: Report) -> list[str]:
    return [name for name in ANNEXES if name in report.record["layout"].get("annexes", ANNEXES)]


def photos_of(report: Report) -> list[Photo]:
    """List the photos. Parent organisations see them only as an annex."""
    return report.record["photos"] if report.is_own or "photos" in annexes_of(report) else []


def photo_of(report: Report, photo_id: str) -> bytes:
    """Return a photo as a JPEG. Raises NoSuchReportPhoto."""
    for photo in photos_of(report):
        if photo["photo_id"] == photo_id:
            return CaseFiles(report.context).read(photo["file"]).content
    raise NoSuchReportPhoto


def _build(report: Report, language: str, sections: list[Section], day: str) -> Paper:
    typed, home = report.record["layout"], report.organisation
    parent_id = organisation_id_of(home["path"].removesuffix(f"{home['_id']}/"))
    parent = report.context.store.copies.organisation(parent_id) if parent_id else None
    return Paper(
        title=typed.get("title") or title_of(report, language),
        addressee=(typed.get("addressee") or (parent["name"] if parent else "")).rstrip(":："),
        signature=typed.get("signature") or home["name"],
        date=typed.get("date") or day,
        sections=sections,
    )


def title_of(report: Report, language: str) -> str:
    """Return the report's title, like 文溪县妇女联合会2026年上半年工作总结."""
    name, year = report.organisation["name"], report.year
    if language == "en":
        half = {None: "", 1: "first half of ", 2: "second half of "}[report.half]
        return f"{name}: work report, {half}{year}"
    half = {None: "", 1: "上半年", 2: "下半年"}[report.half]
    return f"{name}{year}年{half}工作总结"
