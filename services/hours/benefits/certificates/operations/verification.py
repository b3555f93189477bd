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
    state, since = current_state(certificate, store=context.store)
    if _is_withheld(certificate, context.store):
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


def _is_withheld(certificate: Certificate, store: Store) -> bool:
    """Return whether it has hours or a number from a profile merge that was since undone."""
    return lists_other_people(certificate, store.replicas.profile_ids(certificate["volunteer_id"]))


def is_valid(certificate: Certificate, store: Store) -> bool:
    """Return whether the certificate may be downloaded: it is valid, and nothing is withheld."""
    state, _ = current_state(certificate, store=store)
    return state == "stands" and not _is_withheld(certificate, store)


def current_state(certificate: Certificate, *, store: Store) -> tuple[str, datetime | None]:
    """Return the certificate's current state and when it became invalid, if it has.

    Reads the journals directly, so a reversal takes effect immediately.
    """
    reversals = reversal_ids_for(certified_journal_ids(certificate))
    # A profile merge also reverses credits, to move them. Given the profile that the certificate
    # was issued to, the query ignores those that left the hours with the same person.
    reversed_at = store.certificates.credits.earliest_written_at(reversals, origin_of(certificate))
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
    if not is_valid(certificate, context.store):
        raise CertificateNoLongerValid
    withhold_protected([certificate], context)
    return certificate
