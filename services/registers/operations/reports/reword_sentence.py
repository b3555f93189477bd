"""Edit, move, exclude or add a sentence of a work report.

A sentence is a list of pieces: literal text, or a reference to a figure (a computed statistic)
whose current value is filled in. The stored report holds edited wording in ``texts``, and the names
of added and excluded sentences in ``own`` and ``left``.
"""

from dataclasses import dataclass

from pymongo.client_session import ClientSession

from services.registers.domain.refusals import NoSuchSection, NoSuchSentence
from services.registers.domain.report.outline import move
from services.registers.domain.report.topics import OTHER
from services.registers.domain.report.wording import (
    Piece,
    format_template,
    mark_approximate,
    parse_template,
)
from services.registers.operations.reports.write_report import EditableReport, write_report
from shared.ids import command_id
from shared.storage.mongo import Document


@dataclass(frozen=True, slots=True)
class SentenceEdit:
    """An edit to the sentence ``name``, or a new sentence if that is None.

    Empty ``text`` restores a generated sentence or deletes an added one, except in a move to a
    ``section`` or ``position``. ``left`` excludes the sentence from the report.
    """

    name: str | None
    language: str
    text: str
    rounded: bool
    left: bool
    section: str | None
    position: int | None

    @property
    def is_move(self) -> bool:
        return bool(self.section or self.position)


def reword_sentence(report: EditableReport, edit: SentenceEdit) -> Document:
    """Apply the edit. Raises OutOfScope, ReportSent, NoSuchSentence, NoSuchSection."""
    name = edit.name or f"own-{command_id()}"

    def change(record: Document, _: ClientSession) -> None:
        texts = {**record["texts"].get(name, {}), edit.language: _pieces(report, edit)}
        record["texts"][name] = {key: pieces for key, pieces in texts.items() if pieces}
        record["left"] = [other for other in record["left"] if other != name]
        record["left"] += [name] if edit.left else []
        if not edit.name:
            record["own"].append(name)
        if edit.is_move:
            record |= _placement(report, name, edit)
        if not record["texts"][name]:
            del record["texts"][name]
            record["own"] = [other for other in record["own"] if other != name]

    return write_report(report, change)


def _pieces(report: EditableReport, edit: SentenceEdit) -> list[Piece]:
    """Return the text to store, or [] to keep generating it."""
    name, language, labels = edit.name or "", edit.language, report.labels[edit.language]
    text, stored = edit.text.replace("\r\n", "\n"), report.edited(name, language)
    paragraphs = {row.name: row.pieces for row in report.draft(language).paragraphs()}
    if name and name not in paragraphs and name not in report.record["texts"]:
        raise NoSuchSentence
    # Programs send a sentence back as they read it, in order to round, exclude or include it.
    current = stored or report.generated_sentences(language).get(name, [])
    is_rearranged = edit.is_move or edit.left != (name in report.record["left"])
    is_echo = text in (report.text_of(current, language), format_template(current, labels))
    if edit.rounded:
        template = format_template(current, labels) if is_echo else text
        return mark_approximate(parse_template(template, labels))
    if (is_echo and is_rearranged) or (edit.is_move and not text):
        return stored
    is_generated = text == format_template(paragraphs.get(name, ()), labels)
    return [] if is_generated else parse_template(text, labels)


def _placement(report: EditableReport, name: str, edit: SentenceEdit) -> Document:
    """Return the record's ``placed`` and ``order`` after a move."""
    sections = {
        section["name"]: [row["name"] for row in section["paragraphs"]]
        for section in report.live_sections(edit.language)
    }
    origin = next((key for key, names in sections.items() if name in names), OTHER)
    target = edit.section or origin
    if target not in sections:
        raise NoSuchSection
    sections[origin] = [other for other in sections[origin] if other != name]
    sections[target] = move(sections[target], name, edit.position)
    return {
        "placed": report.record["placed"] | ({name: target} if edit.section else {}),
        "order": [other for names in sections.values() for other in names],
    }
