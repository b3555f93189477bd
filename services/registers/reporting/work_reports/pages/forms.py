"""The forms on a work report's page: one for each paragraph and section, and a few for the whole.

The checkbox ``left`` leaves a paragraph or section out of the report.
"""

from flask import request

from services.registers.reporting.work_reports.domain.outline import BOXES, Section
from services.registers.reporting.work_reports.operations import (
    SectionEdit,
    SentenceEdit,
    add_photo,
    edit_layout,
    edit_section,
    remove_photo,
    reword_sentence,
    withdraw_report,
)
from services.registers.reporting.work_reports.schemas import (
    ReportBoxes,
    ReportLayoutInput,
    ReportPhotoInput,
    ReportSectionInput,
    SentenceInput,
)
from services.registers.reporting.work_reports.views.document import (
    annexes_of,
)
from services.registers.reporting.work_reports.views.report import Report
from services.registers.reporting.work_reports.web import submit
from shared.json_types import JsonDict
from shared.pages import EditForm, Form
from shared.web.problems import language


def submitted_form(report: Report) -> Form:
    """Return the posted one of the page's many forms, with the current values that it edits."""
    name = request.form.get("name")
    kind = request.form.get("form", "")
    if kind == "layout":
        return layout_form(report)
    if kind == "boxes":
        return boxes_form(report)
    if not name or report.record["sent"]:
        return Form(name=kind)
    for section in report.live_sections(language()):
        if kind == "section" and section["name"] == name:
            return section_form(section, sent=True)
        for paragraph in section["paragraphs"]:
            if kind != "section" and paragraph["name"] == name:
                return sentence_form(paragraph, sent=True)
    return Form(name=kind)


def apply_form(form: Form, report: Report) -> None:
    """Submit, withdraw or edit the report, according to the posted form."""
    match form.name:
        case "send":
            submit(report)
        case "take_back":
            withdraw_report(report)
        # Browsers omit unticked boxes, so a missing ``left`` or ``annexes`` must clear the value.
        case "section":
            data = form.load(ReportSectionInput()) | {"left": "left" in form.submitted}
            edit_section(report, SectionEdit(language(), **data))
        case "layout":
            layout = {"annexes": []} | form.load(ReportLayoutInput(exclude=["boxes", "shortfalls"]))
            edit_layout(report, layout, language())
        case "boxes":
            boxes = dict.fromkeys(BOXES, "") | form.load(ReportBoxes())
            edit_layout(report, {"boxes": boxes}, language())
        case "shortfalls":
            edit_layout(report, {"shortfalls": form.list("shortfalls")}, language())
        case "photo":
            caption = form.load(ReportPhotoInput(only=["caption"]))["caption"]
            file = request.files.get("photo")
            add_photo(report, file.read() if file else b"", caption)
        case "remove_photo":
            remove_photo(report, form.value("photo_id"))
        case _:
            reword_sentence(report, SentenceEdit(language=language(), **form.load(SentenceInput())))


def sentence_form(sentence: JsonDict, *, sent: bool = False) -> EditForm:
    """Build a sentence's edit form; its ``left`` box excludes the sentence from the report."""
    return EditForm({"text": sentence["template"], "left": sentence["left"]}, "sentence", sent=sent)


def section_form(section: Section, *, sent: bool = False) -> EditForm:
    return EditForm({"title": section["title"], "left": section["left"]}, "section", sent=sent)


def boxes_form(report: Report) -> EditForm:
    return EditForm(report.boxes(language()), "boxes")


def layout_form(report: Report) -> EditForm:
    return EditForm({**report.record["layout"], "annexes": annexes_of(report)}, "layout")
