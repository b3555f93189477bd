"""Select what a certificate prints, for a verifier or a preview: no ids, reasons or accounts."""

from typing import Any

from services.hours.benefits.certificates.domain.certificate import Certificate
from services.hours.benefits.certificates.domain.lines import stated_period
from services.hours.benefits.certificates.domain.summary import summarise_by_activity

_LINE_FIELDS = (
    "date",
    "spans",
    "title",
    "role",
    "place",
    "in_charge",
    "unit",
    "minutes",
    "back_entry",
    "in_notice",
)
_CONTENT_FIELDS = (
    "language",
    "from",
    "to",
    "issued_on",
    "person",
    "issuer",
    "minutes",
    "back_minutes",
    "left_out",
)


def printed_content(draft: Certificate) -> dict[str, Any]:
    """Return the printed fields that a certificate has before it is numbered and signed."""
    printed = {key: draft[key] for key in _CONTENT_FIELDS}
    printed["served"] = stated_period(draft)
    printed["summary"] = summarise_by_activity(draft)
    printed["services"] = [{key: line[key] for key in _LINE_FIELDS} for line in draft["services"]]
    if "printed_by" in draft:
        printed["printed_by"] = draft["printed_by"]["name"]
    if "imported" in draft:
        printed["imported_minutes"] = draft["imported_minutes"]
        printed["imported"] = [
            {key: value for key, value in line.items() if key != "journal_id"}
            for line in draft["imported"]
        ]
    return printed


def printed_fields(certificate: Certificate) -> dict[str, Any]:
    """Return the printed fields of an issued certificate, with its number and signed text."""
    signature = {key: certificate[key] for key in ("_id", "key_id", "text")}
    return printed_content(certificate) | signature
