"""Word a certificate's annex, which lists every service, for both its PDF and its preview.

The lines are described in lines.py. ``back_entry`` marks a service that was entered afterwards, and
``in_notice`` one that was still open to objections. ``unit`` is the recording organisation's name,
and ``spans`` are [start, end] pairs. Imported lines come from a spreadsheet of earlier hours.
"""

from collections.abc import Mapping, Sequence
from datetime import tzinfo
from typing import Any, Literal, NamedTuple

from services.hours.benefits.certificates.domain.labels import LABELS, format_duration, format_spans
from services.hours.benefits.certificates.domain.lines import ImportedLine, ServiceLine

SectionKind = Literal["checked_in", "back_entries", "imported"]
# Keys of ``LABELS``. After "serial", their order must match the cells that ``_word_service`` and
# ``_word_import`` return.
_SERVICE_HEADINGS = ("serial", "date", "activity", "role", "place", "in_charge", "time")
_IMPORTED_HEADINGS = ("serial", "period_of_service", "activity_title", "source", "time")


class AnnexCell(NamedTuple):
    """A cell's main text, and the secondary lines below it."""

    text: str
    details: Sequence[str] = ()


class AnnexSection(NamedTuple):
    """A table of the hours that were recorded in one way."""

    kind: SectionKind
    title: str
    continued_title: str
    headings: list[str]
    rows: list[list[AnnexCell]]


class Annex(NamedTuple):
    title: str
    issuer: str
    sections: list[AnnexSection]
    total: str


def word_annex(certificate: Mapping[str, Any], zone: tzinfo) -> Annex:
    """Word a certificate or a draft. The rows are numbered through all sections."""
    language = certificate["language"]
    labels = LABELS[language]
    services = certificate["services"]
    lines_by_kind: dict[SectionKind, list[Any]] = {
        "checked_in": [line for line in services if not line["back_entry"]],
        "back_entries": [line for line in services if line["back_entry"]],
        "imported": certificate.get("imported", []),
    }
    sections = []
    count = 0
    for kind, lines in lines_by_kind.items():
        if kind == "imported":
            headings: Sequence[str] = _IMPORTED_HEADINGS
            cells = [_word_import(line, language) for line in lines]
        else:
            headings = _SERVICE_HEADINGS
            cells = [_word_service(line, language, zone) for line in lines]
        rows = [[AnnexCell(str(serial)), *row] for serial, row in enumerate(cells, count + 1)]
        count += len(rows)
        if rows:
            titles = (labels[kind], labels["continued"].format(title=labels[kind]))
            sections.append(AnnexSection(kind, *titles, [labels[name] for name in headings], rows))
    total = labels["annex_total"].format(time=format_duration(certificate["minutes"], language))
    issuer = labels["field"].format(label=labels["issuer"], value=certificate["issuer"]["name"])
    return Annex(labels["annex"], issuer, sections, total)


def _word_service(line: ServiceLine, language: str, zone: tzinfo) -> list[AnnexCell]:
    notes = [LABELS[language]["in_notice"]] if line["in_notice"] else []
    return [
        AnnexCell(line["date"], format_spans(line["spans"], zone, language)),
        AnnexCell(line["title"], [line["unit"], *notes]),
        AnnexCell(line["role"]),
        AnnexCell(line["place"] or "—"),
        AnnexCell(line["in_charge"] or "—"),
        AnnexCell(format_duration(line["minutes"], language)),
    ]


def _word_import(line: ImportedLine, language: str) -> list[AnnexCell]:
    labels = LABELS[language]
    return [
        AnnexCell(line["date"] or labels["undated"]),
        AnnexCell(line["title"] or "—"),
        AnnexCell(line["source"], [labels["honorary"]] if line["honorary"] else []),
        AnnexCell(format_duration(line["minutes"], language)),
    ]
