"""Verify a certificate, and authorise the download of a valid one.

Anyone who has its number and code may verify it (order 67, article 16).

A certificate is revoked by its issuer, and superseded when a journal that it certifies is reversed.
"""

import hmac
from collections.abc import Sequence
from datetime import datetime
from typing import Any

from services.hours.benefits.certificates.domain.certificate import (
    Certificate,
    certificate_state,
    certified_journal_ids,
    lists_other_people,
    parse_code,
    parse_number,
    reversal_ids_for,
)
from services.hours.benefits.certificates.domain.printed import printed_fields
from services.hours.benefits.certificates.domain.rate_limits import ISSUE_LIMIT, VERIFY_LIMIT
from services.hours.benefits.certificates.domain.refusals import (
    CertificateNoLongerValid,
    NoSuchCertificate,
)
from services.hours.benefits.certificates.operations.protected_names import hide_in_certificates
from services.hours.context import Context
from services.hours.core.access.operations import count_attempt, count_wrong_guess
from services.hours.core.ledger.domain.merges import origin_of
from services.hours.store import Store
from shared.contracts.activity_fields import WITHHELD_ADDRESS
from shared.security.auth import Identity

_UNKNOWN: dict[str, Any] = {"state": "unknown", "since": None, "certificate": None}


def check_certificate(number: str, code: str, *, address: str, context: Context) -> dict[str, Any]:
    """Return {state, since, certificate} with the certificate's printed fields.

    ``state`` is "stands" (valid), "superseded", "revoked" or "unknown"; ``since`` is when it became
    invalid. A wrong code looks the same as an unknown number. The fields are withheld if an undone
    merge has made some of the hours somebody else's. Raises TooManyChecks.

    ``address`` is the client's network address, by which attempts are rate-limited.
    """
    at = context.clock()
    count_attempt(VERIFY_LIMIT, address, store=context.store, at=at)
    parsed_number = parse_number(number)
    certificate = context.store.certificates.issued.find(parsed_number) if parsed_number else None
    if certificate is None or not _code_matches(certificate["code"], parse_code(code)):
        # A wrong guess uses up more of the rate limit than a correct one.
        count_wrong_guess(VERIFY_LIMIT, address, store=context.store, at=at)
        return _UNKNOWN
    [(state, since)] = current_states([certificate], store=context.store)
    if _list_withheld([certificate], context.store):
        # The merge is undone, but the ledger may not have reversed the moved credits yet.
        state = "superseded" if state == "stands" else state
        return {"state": state, "since": since or at, "certificate": None}
    withhold_protected([certificate], context)
    return {"state": state, "since": since, "certificate": printed_fields(certificate)}


def withhold_protected(certificates: Sequence[Certificate], context: Context) -> None:
    """Hide a name that has since been left off, and the address of a venue that is a shelter.

    The given dicts are changed in place; the stored certificates are not.
    """
    store = context.store
    hide_in_certificates(certificates, context)
    lines = [line for certificate in certificates for line in certificate["services"]]
    # A line's journals all belong to one shift, so the first id is enough to find its venue.
    hidden = store.certificates.names.served_at_shelters(line["journals"][0] for line in lines)
    for line in lines:
        if line["journals"][0] in hidden:
            line["place"] = WITHHELD_ADDRESS


def _list_withheld(certificates: Sequence[Certificate], store: Store) -> set[str]:
    """Return the numbers of those with hours or a number from a merge that was since undone."""
    holders = store.replicas.people({row["volunteer_id"] for row in certificates})
    withheld = set()
    for certificate in certificates:
        holder_id = certificate["volunteer_id"]
        merged_ids = holders.get(holder_id, {}).get("merged_ids", ())
        if lists_other_people(certificate, [holder_id, *merged_ids]):
            withheld.add(certificate["_id"])
    return withheld


def select_valid(certificates: Sequence[Certificate], store: Store) -> list[Certificate]:
    """Return the certificates that may be downloaded: they are valid, and nothing is withheld."""
    states = current_states(certificates, store=store)
    withheld = _list_withheld(certificates, store)
    return [
        certificate
        for certificate, (state, _) in zip(certificates, states, strict=True)
        if state == "stands" and certificate["_id"] not in withheld
    ]


def current_states(
    certificates: Sequence[Certificate], *, store: Store
) -> list[tuple[str, datetime | None]]:
    """Return each certificate's current state and when it became invalid, if it has.

    Reads the journals directly, so a reversal takes effect immediately.
    """
    # A profile merge also reverses credits, to move them. Given the profile that the certificate
    # was issued to, the query ignores those that left the hours with the same person.
    reversals = [
        (reversal_ids_for(certified_journal_ids(row)), origin_of(row)) for row in certificates
    ]
    times = store.certificates.credits.earliest_written_at(reversals)
    return [_state_of(row, at) for row, at in zip(certificates, times, strict=True)]


def _state_of(
    certificate: Certificate, reversed_at: datetime | None
) -> tuple[str, datetime | None]:
    state = certificate_state(certificate, reversed_at)
    if state == "revoked":
        return state, certificate["revoked"]["at"]
    return state, reversed_at or certificate["superseded_at"]


def _code_matches(code: str, entered_code: str) -> bool:
    return hmac.compare_digest(code.encode(), entered_code.encode())


def prepare_download(number: str, *, by: Identity, context: Context) -> Certificate:
    """Return the certificate to render.

    Only the holder may download it (order 67, article 17).

    Raises NoSuchCertificate, CertificateNoLongerValid (superseded or revoked), TooManyCertificates.
    """
    certificate = context.store.certificates.issued.find(number)
    if certificate is None or certificate["volunteer_id"] != by.volunteer_id:
        raise NoSuchCertificate
    # Downloading and issuing share one rate limit.
    count_attempt(ISSUE_LIMIT, by.volunteer_id, store=context.store, at=context.clock())
    if not select_valid([certificate], context.store):
        raise CertificateNoLongerValid
    withhold_protected([certificate], context)
    return certificate
