"""Change a work report's sections, the text around them, and its choice of annexes."""

from collections.abc import Mapping
from dataclasses import dataclass

from pymongo.client_session import ClientSession

from services.registers.domain.refusals import NoSuchSection, ReportFull, SectionNotEmpty
from services.registers.domain.report.outline import move
from services.registers.domain.report.topics import SHORTCOMINGS
from services.registers.operations.reports.write_report import EditableReport, write_report
from shared.ids import command_id
from shared.storage.mongo import Document

_MAX_SECTIONS = 60


@dataclass(frozen=True, slots=True)
class SectionEdit:
    """An edit to the section ``name``, or a new section. None leaves a value as it is."""

    language: str
    name: str | None = None
    title: str | None = None
    left: bool | None = None
    position: int | None = None


def edit_section(report: EditableReport, edit: SectionEdit) -> Document:
    """Apply the edit. A new section goes before the shortcomings unless it has a position.

    Raises OutOfScope, ReportSent, NoSuchSection, SectionNotEmpty, ReportFull.
    """
    name = edit.name or f"own-{command_id()}"
    sections = {section["name"]: section for section in report.live_sections(edit.language)}
    generated_title = report.draft(edit.language).section_titles().get(name)

    def change(record: Document, _: ClientSession) -> None:
        if edit.name and name not in sections:
            raise NoSuchSection
        if not edit.name and len(sections) >= _MAX_SECTIONS:
            raise ReportFull(most=_MAX_SECTIONS)
        if edit.title and edit.title != generated_title:
            record["section_titles"][name] = edit.title
        elif edit.title is not None:
            if generated_title is None and sections[name]["paragraphs"]:
                raise SectionNotEmpty
            record["section_titles"].pop(name, None)
        if edit.left is not None:
            others = [other for other in record["left_sections"] if other != name]
            record["left_sections"] = [*others, name] if edit.left else others
        if edit.position or not edit.name:
            position = edit.position or [*sections].index(SHORTCOMINGS) + 1
            record["section_order"] = move(sections, name, position)

    return write_report(report, change)


def edit_layout(report: EditableReport, values: Mapping[str, object]) -> Document:
    """Set the title, addressee, signature, date or annexes. Raises OutOfScope, ReportSent."""
    return write_report(report, lambda record, _: record["layout"].update(values))
