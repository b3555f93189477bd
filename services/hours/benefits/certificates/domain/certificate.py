"""The certificate document, a snapshot of the service its holder chose, and its number and code.

_id            certificate number
code           verification code; appears only on paper and in the QR code
command        id of the issuing command, for idempotent retries
volunteer_id   the holder; issuer_id: the certifying organisation
language       "zh" | "en"; issued_on: local date, "2026-11-21"; at: time of issue
from, to       the local dates between which its services were selected
served         the period that it states (``service_period``); optional, see ``stated_period``
person         {name, sex, number}; sex is None if hidden or unknown. Never holds an ID number
issuer         {name, responsible, handler, contact} at the time of issue
services       service lines (certificates/domain/lines.py)
minutes        their total; back_minutes: the back-entered part
imported       lines of imported hours (lines.py), and imported_minutes: their part of
               ``minutes``; both absent if there are none
left_out       number of services omitted because of a pending objection
attendances    ids of the certified attendances
merged_origins ids of the merged duplicates whose hours or number it has; absent if there are none
printed_by     {volunteer_id, name} of the coordinator who issued it; absent if its holder did
text, key_id   the signed text and the id of its signing key
superseded_at  when one of its credits was reversed, or None
revoked        None, or {at, by, reason}

A credit's id is "<attendance id>-<number>", and its reversal would take the next number.
"""

import hashlib
import re
from collections.abc import Mapping, Sequence
from datetime import date, datetime
from typing import Any, NamedTuple

from services.hours.benefits.certificates.domain.lines import (
    ImportedLine,
    ServiceLine,
    service_period,
)
from shared.language.stored_texts import localise
from shared.parsing.text import clean_code

Certificate = dict[str, Any]

# Crockford's base 32: no letter looks like a digit on paper.
ALPHABET = "0123456789ABCDEFGHJKMNPQRSTVWXYZ"
CODE_LENGTH = 16
_LENGTH = 10
_LOOKALIKES = str.maketrans({"O": "0", "I": "1", "L": "1"})
NUMBER = re.compile(rf"[0-9]{{8}}-[{ALPHABET}]{{{_LENGTH}}}")


class CertificateRequest(NamedTuple):
    """A volunteer's request for a certificate; ``activity_ids`` None means all activities."""

    first: date
    last: date
    language: str
    activity_ids: frozenset[str] | None = None
    organisation_id: str | None = None
    show_sex: bool = True
    fingerprint: str | None = None  # of the preview that she has seen


class Issuer(NamedTuple):
    """The certifying organisation with its signatories and contact (民发〔2015〕149号)."""

    organisation_id: str
    name: str
    responsible: str
    handler: str
    contact: str


def draft_certificate(
    request: CertificateRequest,
    person: Mapping[str, Any],
    issuer: Issuer,
    lines: Sequence[ServiceLine],
    left_out: int,
    imported: Sequence[ImportedLine] = (),
    *,
    issued_on: date,
    at: datetime,
) -> Certificate:
    """Build a certificate without its number, code, command id and signature."""
    certificate: Certificate = {
        "volunteer_id": person["_id"],
        "issuer_id": issuer.organisation_id,
        "language": request.language,
        "from": request.first.isoformat(),
        "to": request.last.isoformat(),
        "served": service_period([*lines, *imported]),
        "issued_on": issued_on.isoformat(),
        "at": at,
        "person": {
            "name": person["name"],
            "sex": (person.get("sex") or None) if request.show_sex else None,
            "number": person["number"],
        },
        "issuer": {
            "name": issuer.name,
            "responsible": issuer.responsible,
            "handler": issuer.handler,
            "contact": issuer.contact,
        },
        "services": [_localise_line(line, request.language) for line in lines],
        "minutes": sum(line["minutes"] for line in lines),
        "back_minutes": sum(line["minutes"] for line in lines if line["back_entry"]),
        "left_out": left_out,
        "superseded_at": None,
        "revoked": None,
    }
    if imported:
        minutes = sum(line["minutes"] for line in imported)
        certificate |= {"imported": list(imported), "imported_minutes": minutes}
        certificate["minutes"] += minutes
    journal_ids = certified_journal_ids(certificate)
    return certificate | {"attendances": [key.rpartition("-")[0] for key in journal_ids]}


def _localise_line(line: ServiceLine, language: str) -> ServiceLine:
    return line | {name: localise(line[name], language) for name in ("title", "role")}


def certified_journal_ids(certificate: Mapping[str, Any]) -> list[str]:
    """Return the ids of the credits that a certificate is based on."""
    imported = [line["journal_id"] for line in certificate.get("imported", ())]
    return [key for line in certificate["services"] for key in line["journals"]] + imported


def reversal_ids_for(journals: Sequence[str]) -> list[str]:
    """Return the ids that reversals of these credits would have: "abc-000" gives "abc-001"."""
    split = (key.rpartition("-") for key in journals)
    return [f"{attendance}-{int(entry) + 1:03d}" for attendance, _, entry in split]


def certificate_state(certificate: Mapping[str, Any], reversed_at: datetime | None) -> str:
    """Return "stands" (valid), "superseded" or "revoked".

    ``reversed_at`` is when one of the certified credits was reversed, if any was.
    """
    if certificate["revoked"]:
        return "revoked"
    return "superseded" if reversed_at or certificate["superseded_at"] else "stands"


def lists_other_people(certificate: Mapping[str, Any], profile_ids: Sequence[str]) -> bool:
    """Return whether the certificate has hours or a number from a merge that was since undone.

    ``profile_ids`` are the holder's id and those of the duplicates still merged into her profile.
    """
    return not set(certificate.get("merged_origins", ())) <= set(profile_ids)


def certificate_number(issued_on: date, seed: str) -> str:
    """Return a number like "20261121-7K3M9Q2XAB": the date and 50 bits of the hash of ``seed``.

    The result is deterministic, so a command retried on the same day finds its certificate.
    """
    bits = int.from_bytes(hashlib.sha256(f"certificate\x1f{seed}".encode()).digest()[:8])
    return f"{issued_on:%Y%m%d}-{encode_base32(bits, _LENGTH)}"


def encode_base32(bits: int, length: int) -> str:
    """Encode the lowest ``5 * length`` bits in base 32."""
    return "".join(ALPHABET[bits >> 5 * position & 31] for position in reversed(range(length)))


def parse_number(user_input: str) -> str | None:
    """Return the certificate number a user entered, normalised, or None if it is malformed."""
    text = _normalise(user_input)
    number = f"{text[:8]}-{text[8:]}"
    return number if NUMBER.fullmatch(number) else None


def parse_code(user_input: str) -> str:
    """Normalise a verification code, ignoring case, width, spaces and hyphens."""
    return _normalise(user_input)


def format_code(code: str) -> str:
    """Format a code for printing: "7K3M 9Q2X AB4D 0WTP"."""
    return " ".join(code[start : start + 4] for start in range(0, len(code), 4))


def _normalise(user_input: str) -> str:
    return clean_code(user_input).translate(_LOOKALIKES)[:64]
