"""Edit a work report's sentences, sections and photos, submit it, and withdraw it.

The text is generated from statistics, so a draft stores only the coordinator's changes: edited
wording in ``texts``, the names of added sentences in ``own``, and those of sentences left out in
``left``. The report keeps its own copy of each photo. Submitting stores a snapshot of the content
under ``sent``. store.py lists all the keys.
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from hashlib import sha256
from typing import Protocol

from pymongo.client_session import ClientSession

from services.registers.context import Context
from services.registers.reporting.work_reports.domain.draft import Draft
from services.registers.reporting.work_reports.domain.errors import (
    NoSuchSection,
    NoSuchSentence,
    NoSuchShortfall,
    ReportFull,
    ReportSent,
    SectionNotEmpty,
)
from services.registers.reporting.work_reports.domain.outline import SHORTCOMINGS, Section, move
from services.registers.reporting.work_reports.domain.pieces import (
    Piece,
    format_template,
    make_approximate,
    parse_template,
)
from services.registers.reporting.work_reports.domain.themes import section_of, topics_in
from shared.cases.attachments import CaseFiles, File
from shared.ids import command_id, id_from
from shared.json_types import JsonDict
from shared.people.text_cleaner import TextCleaner
from shared.pictures import resize_photo
from shared.replicas.records import OrganisationReplica
from shared.security.auth import Identity, OutOfScope
from shared.storage.mongo import Document
from shared.storage.repeats import command_id_field, is_retry

_MAX_SECTIONS = 60

MAX_PHOTOS = 12
_LONGEST_SIDE = 1400

SUBMISSION_LISTENERS: list[Callable[[Document, Context, ClientSession], None]] = []
"""Callbacks of other features, run in the transaction that submits or withdraws a report."""


class EditableReport(Protocol):
    """A report as its editor sees it before a change; ``views.report.Report`` implements it.

    ``record`` holds the stored edits, and ``draft`` is the text generated from the statistics.
    A ``Piece`` is a part of a sentence: plain text, or a figure that updates itself.
    """

    @property
    def organisation(self) -> OrganisationReplica: ...
    @property
    def year(self) -> int: ...
    @property
    def half(self) -> int | None: ...
    @property
    def by(self) -> Identity: ...
    @property
    def context(self) -> Context: ...
    @property
    def record(self) -> Document: ...
    @property
    def cleaner(self) -> TextCleaner: ...
    @property
    def labels(self) -> dict[str, dict[str, str]]: ...
    def draft(self, language: str) -> Draft: ...
    def live_sections(self, language: str) -> list[Section]: ...
    def generated_sentences(self, language: str) -> dict[str, list[Piece]]: ...
    def edited(self, name: str, language: str) -> list[Piece]: ...
    def text_of(self, pieces: Sequence[Piece], language: str) -> str: ...
    def basis_after(self, record: Document, name: str, language: str) -> dict[str, str]: ...


def require_editor(report: EditableReport) -> None:
    """Require a coordinator of this very organisation. Raises OutOfScope."""
    if report.organisation["path"] not in report.by.paths("coordinator"):
        raise OutOfScope


def write_report(
    report: EditableReport, change: Callable[[Document, ClientSession], None], *, sent: bool = False
) -> Document:
    """Apply ``change`` and return the report. Only the organisation's own coordinators may.

    With ``sent`` the report must have been submitted; without it, not yet.
    Raises OutOfScope, ReportSent.
    """
    require_editor(report)

    def work(session: ClientSession) -> Document:
        record = report.context.store.reports.get(
            report.organisation, report.year, report.half, session
        )
        # This command has been applied already.
        if is_retry(record):
            return record
        if bool(record["sent"]) is not sent:
            raise ReportSent
        change(record, session)
        # Keep the last eight command ids, as ``push_command_id`` does, for ``is_retry``.
        record["commands"] = [*record["commands"], *command_id_field().get("commands", ())][-8:]
        report.context.store.reports.save(record, session)
        if bool(record["sent"]) is not sent:
            # The change has just submitted or withdrawn the report.
            for listener in SUBMISSION_LISTENERS:
                listener(record, report.context, session)
        return record

    return report.context.store.transaction(work)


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
        typed = _pieces(report, edit)
        is_rearranged = edit.is_move or edit.left != (name in record["left"])
        # Saving a text confirms it against today's records. Moving or excluding it does not.
        is_confirmed = not is_rearranged or typed != report.edited(name, edit.language)
        texts = {**record["texts"].get(name, {}), edit.language: typed}
        record["texts"][name] = {key: pieces for key, pieces in texts.items() if pieces}
        record["left"] = [other for other in record["left"] if other != name]
        record["left"] += [name] if edit.left else []
        if not edit.name:
            record["own"].append(name)
        if edit.is_move:
            record |= _placement(report, name, edit)
        if typed and is_confirmed:
            basis = report.basis_after(record, name, edit.language)
            record["bases"].setdefault(name, {})[edit.language] = basis
        if not record["texts"][name]:
            del record["texts"][name]
            record["bases"].pop(name, None)
            record["own"] = [other for other in record["own"] if other != name]

    return write_report(report, change)


def _pieces(report: EditableReport, edit: SentenceEdit) -> list[Piece]:
    """Return the text to store, or [] to keep generating it.

    ``rounded`` makes the figures approximate, as in 1300多. A template is the editable text, with
    {{label}} for each figure. An echo is the current text sent back, as a template or with its
    numbers filled in. If it comes with a move or a change of ``left``, the stored text stays, so
    that its live figures do not become plain digits.
    """
    name = edit.name or ""
    language = edit.language
    labels = report.labels[edit.language]
    text = edit.text.replace("\r\n", "\n")
    stored = report.edited(name, language)
    paragraphs = {row.name: row.pieces for row in report.draft(language).paragraphs()}
    # A name that lists topics, such as homes-places, is valid even if they are now grouped
    # otherwise.
    if name and not (name in paragraphs or name in report.record["texts"] or topics_in(name)):
        raise NoSuchSentence
    # Programs send a sentence back as they read it, in order to round, exclude or include it.
    current = stored or report.generated_sentences(language).get(name, [])
    is_rearranged = edit.is_move or edit.left != (name in report.record["left"])
    shown = report.cleaner.clean(report.text_of(current, language))
    is_echo = text in (shown, format_template(current, labels))
    if edit.rounded:
        template = format_template(current, labels) if is_echo else text
        return make_approximate(parse_template(template, labels))
    if (is_echo and is_rearranged) or (edit.is_move and not text):
        return stored
    is_generated = text == format_template(paragraphs.get(name, ()), labels)
    return [] if is_generated else parse_template(text, labels)


def _placement(report: EditableReport, name: str, edit: SentenceEdit) -> Document:
    """Return the record's ``placed`` and ``order`` after a move.

    ``placed`` maps moved paragraphs to their sections, and ``order`` lists all paragraph names.
    """
    sections = {
        section["name"]: [row["name"] for row in section["paragraphs"]]
        for section in report.live_sections(edit.language)
    }
    origin = next((key for key, names in sections.items() if name in names), section_of(name))
    target = edit.section or origin
    if target not in sections:
        raise NoSuchSection
    sections[origin] = [other for other in sections[origin] if other != name]
    sections[target] = move(sections[target], name, edit.position)
    return {
        "placed": report.record["placed"] | ({name: target} if edit.section else {}),
        "order": [other for names in sections.values() for other in names],
    }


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

    An empty title restores a generated section's title. It deletes an added section, which must
    have no paragraphs. Positions count from 1.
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


def edit_layout(report: EditableReport, values: JsonDict, language: str) -> Document:
    """Set the title, addressee, signature, date, annexes, boxes or ticked shortfalls.

    The boxes belong to one language, as edited paragraphs do.
    Raises OutOfScope, ReportSent, NoSuchShortfall.
    """

    def change(record: Document, _: ClientSession) -> None:
        layout = {**values}
        if boxes := layout.pop("boxes", None):
            record["boxes"].setdefault(language, {}).update(boxes)
        if "shortfalls" in layout:
            record |= _tick_shortfalls(report, record, {*layout.pop("shortfalls")}, language)
        record["layout"] |= layout

    return write_report(report, change)


def _tick_shortfalls(
    report: EditableReport, record: Document, names: set[str], language: str
) -> Document:
    """Return the record's changes. A new tick includes its paragraph again if it was excluded."""
    item_ids = {row.name: row.item.id for row in report.draft(language).shortfalls()}
    if names - item_ids.keys():
        raise NoSuchShortfall(field="shortfalls")
    wanted = {f"missed-{item_ids[name]}" for name in names.difference(record["shortfalls"])}
    return {
        "shortfalls": sorted(names),
        "left": [name for name in record["left"] if name not in wanted],
        "left_sections": [
            name for name in record["left_sections"] if not (wanted and name == SHORTCOMINGS)
        ],
    }


def add_photo(report: EditableReport, upload: bytes, caption: str) -> Document:
    """Add a photo, or set its caption if the report has it already.

    Raises OutOfScope, ReportSent, ReportFull and the errors of ``resize_photo``.
    """
    require_editor(report)
    image, _ = resize_photo(upload, _LONGEST_SIDE)
    files = CaseFiles(report.context)
    photo_id = id_from(report.record["_id"], sha256(upload).hexdigest())

    def change(record: Document, session: ClientSession) -> None:
        for photo in record["photos"]:
            if photo["photo_id"] == photo_id:
                photo["caption"] = caption
                return
        if len(record["photos"]) >= MAX_PHOTOS:
            raise ReportFull(most=MAX_PHOTOS)
        record["photos"].append({"photo_id": photo_id, "caption": caption, "file": stored["photo"]})
        files.link(stored["photo"], session)

    with files.upload({"photo": File("photo.jpg", image)}) as stored:
        return write_report(report, change)


def remove_photo(report: EditableReport, photo_id: str) -> Document:
    """Remove a photo if the report has it. Raises OutOfScope, ReportSent."""
    before = report.record["photos"]

    def change(record: Document, _: ClientSession) -> None:
        record["photos"] = [photo for photo in record["photos"] if photo["photo_id"] != photo_id]

    record = write_report(report, change)
    for photo in before:
        if photo["photo_id"] == photo_id and photo not in record["photos"]:
            CaseFiles(report.context).delete(photo["file"])
    return record


def submit_report(report: EditableReport, snapshot: Document) -> Document:
    """Store a snapshot of the tables and text in both languages. Raises OutOfScope, ReportSent."""

    def change(record: Document, _: ClientSession) -> None:
        record["sent"] = {"at": report.context.clock(), "by": report.by.volunteer_id, **snapshot}

    return write_report(report, change)


def withdraw_report(report: EditableReport) -> Document:
    """Discard the snapshot, so that the report uses live data. Raises OutOfScope, ReportSent."""
    return write_report(report, lambda record, _: record.update(sent=None), sent=True)
