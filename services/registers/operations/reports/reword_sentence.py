"""Edit, exclude or add a sentence of a work report.

A sentence is a list of pieces: literal text, or a reference to a figure (a computed statistic)
whose current value is filled in. The stored report holds edited wording in ``texts``, and the names
of added and excluded sentences in ``own`` and ``left``.
"""

from collections.abc import Sequence
from dataclasses import dataclass

from services.registers.context import Context
from services.registers.domain.report.wording import Piece
from services.registers.operations.reports.write_report import ReportRef, write_report
from shared.ids import command_id
from shared.storage.mongo import Document


@dataclass(frozen=True, slots=True)
class SentenceEdit:
    """An edit to the sentence ``name``, or a new sentence if that is None.

    Empty ``pieces`` restore a generated sentence or delete an added one. ``left`` excludes it from
    the report.
    """

    name: str | None
    language: str
    pieces: Sequence[Piece]
    left: bool = False


def reword_sentence(ref: ReportRef, edit: SentenceEdit, *, context: Context) -> Document:
    """Apply the edit and return the report. Raises OutOfScope, ReportSent."""
    name = edit.name or f"own-{command_id()}"

    def change(report: Document) -> None:
        texts = {**report["texts"].get(name, {}), edit.language: [*edit.pieces]}
        report["texts"][name] = {key: pieces for key, pieces in texts.items() if pieces}
        report["left"] = [other for other in report["left"] if other != name]
        report["left"] += [name] if edit.left else []
        if not edit.name:
            report["own"].append(name)
        if not report["texts"][name]:
            del report["texts"][name]
            report["own"] = [other for other in report["own"] if other != name]

    return write_report(ref, change, context=context)
