"""Word a certificate's first page, for both its PDF and its preview.

The certificate's keys are listed in certificate.py. ``back_minutes`` were entered afterwards, and
``left_out`` counts services omitted because of an open objection. A service is ``in_notice`` if it
was still open to objections when the certificate was issued.
"""

from collections.abc import Container, Mapping
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from services.hours.benefits.certificates.domain.labels import (
    DOCUMENT_LABELS,
    LABELS,
    PAGE_LABELS,
    format_date,
    format_duration,
    format_gender,
    format_times,
    format_when,
    split_duration,
)
from services.hours.benefits.certificates.domain.lines import count_attendances, stated_period
from services.hours.benefits.certificates.domain.summary import stated_times, summarise_by_activity


@dataclass(frozen=True, slots=True)
class HolderDocument:
    """The holder's ID document, which one PDF prints and nothing stores."""

    kind: str
    number: str = field(repr=False)


class Front(NamedTuple):
    """The texts of the first page, from top to bottom, except the number and the QR code.

    ``total`` has figures with their units: [(2, "hours"), (28, "minutes")]. Each of ``rows`` is
    [title, times served, duration], without the times if ``headings`` has no such column.
    """

    issuer: str
    title: str
    subtitle: str
    opening: str
    name: str
    details: list[str]
    statement: str
    total: list[tuple[int, str]]
    headings: list[str]
    rows: list[list[str]]
    notes: str
    signers: list[str]
    contact: str
    sealed_by: str
    issued_on: str
    small_print: list[str]


def word_front(
    certificate: Mapping[str, Any],
    document: HolderDocument | None = None,
    unprintable: Container[str] = (),
) -> Front:
    """Word a certificate or a draft. ``unprintable`` are the characters that the font lacks."""
    language = certificate["language"]
    labels = LABELS[language]
    issuer = certificate["issuer"]
    # None if some hours have no count, such as an imported yearly total. The page then states no
    # number of times at all.
    times = stated_times(certificate)
    headings = [labels["role"], *([labels["times"]] if times else []), labels["time"]]
    return Front(
        issuer=issuer["name"],
        title=labels["title"],
        subtitle=labels["subtitle"],
        opening=labels["opening"],
        name=certificate["person"]["name"],
        details=_describe_holder(certificate, document),
        statement=labels["statement"].format(
            when=format_when(stated_period(certificate), language),
            times=format_times(times, language) if times else "",
        ),
        total=split_duration(certificate["minutes"], language),
        headings=headings,
        rows=_word_summary(certificate),
        notes=_word_notes(certificate, unprintable),
        signers=[
            labels["field"].format(label=labels[name], value=issuer[name])
            for name in ("handler", "responsible")
        ],
        contact=labels["field"].format(label=labels["contact"], value=issuer["contact"]),
        sealed_by=labels["sealed_by"].format(issuer=issuer["name"]),
        issued_on=format_date(certificate["issued_on"], language),
        small_print=[labels["foot"].format(origin=_describe_origin(certificate)), labels["basis"]],
    )


def _describe_holder(certificate: Mapping[str, Any], document: HolderDocument | None) -> list[str]:
    language = certificate["language"]
    person = certificate["person"]
    values = {
        PAGE_LABELS[language]["sex"]: format_gender(person["sex"], language),
        PAGE_LABELS[language]["volunteer_number"]: person["number"],
    }
    if document:
        kinds = DOCUMENT_LABELS[language]
        values[kinds.get(document.kind, kinds["other"])] = document.number
    pattern = LABELS[language]["field"]
    return [pattern.format(label=label, value=value) for label, value in values.items() if value]


def _word_summary(certificate: Mapping[str, Any]) -> list[list[str]]:
    return [
        [
            row["title"],
            *([] if row["times"] is None else [str(row["times"])]),
            format_duration(row["minutes"], certificate["language"]),
        ]
        for row in summarise_by_activity(certificate)
    ]


def _word_notes(certificate: Mapping[str, Any], unprintable: Container[str]) -> str:
    """Say everything that qualifies the total, because this page may be shown without the annex."""
    language = certificate["language"]
    labels = LABELS[language]
    notes = [labels["see_annex"]]
    parts = {
        "back_part": certificate["back_minutes"],
        "imported_part": certificate.get("imported_minutes", 0),
    }
    named_parts = [
        labels[name].format(time=format_duration(minutes, language))
        for name, minutes in parts.items()
        if minutes
    ]
    if named_parts:
        notes.append(labels["parts"].format(parts=labels["and"].join(named_parts)))
    if in_notice := [line for line in certificate["services"] if line["in_notice"]]:
        notes.append(labels["some_in_notice"].format(count=count_attendances(in_notice)))
    if certificate["left_out"]:
        notes.append(labels["left_out"].format(left_out=certificate["left_out"]))
    name = certificate["person"]["name"]
    if rare := [character for character in name if character in unprintable]:
        codes = " ".join(f"U+{ord(character):04X}" for character in rare)
        notes.append(labels["rare_name"].format(codes=codes))
    return ("" if language == "zh" else " ").join(notes)


def _describe_origin(certificate: Mapping[str, Any]) -> str:
    labels = LABELS[certificate["language"]]
    if printed_by := certificate.get("printed_by"):
        return labels["by_office"].format(name=printed_by["name"])
    return labels["by_holder"]
