"""Revoke a wrongly issued certificate, or supersede one whose credit is reversed.

Either way the holder is notified. Superseding consumes the service's own events about reversals, so
it adds no cost to crediting. Verification does not depend on it, because that reads the journals
directly.
"""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from datetime import datetime

from services.hours.benefits.certificates.domain.certificate import (
    Certificate,
    certified_journal_ids,
)
from services.hours.benefits.certificates.domain.refusals import AlreadyRevoked, NoSuchCertificate
from services.hours.context import Context
from services.hours.core.ledger.domain.merges import origin_field, origin_of
from services.hours.core.ledger.domain.refusals import OwnHours
from services.hours.store import Store
from shared.context import request_id
from shared.contracts.envelope import Contract, Event
from shared.contracts.hours import CertificateRevoked, CertificateSuperseded
from shared.security.auth import Identity
from shared.sole_decisions.waivers import decide_alone, waive
from shared.storage.outbox import OutboxEntry, outbox_entry
from shared.storage.repeats import is_retry


def revoke_certificate(number: str, reason: str, *, by: Identity, context: Context) -> Certificate:
    """Revoke the certificate without changing the hours.

    The caller must be a coordinator of the issuer and not the holder.

    Raises NoSuchCertificate, OutOfScope, OwnHours (the hours are the caller's), AlreadyRevoked.
    """
    certificate = context.store.certificates.issued.find(number)
    if certificate is None:
        raise NoSuchCertificate
    issuer = context.store.replicas.organisation(certificate["issuer_id"])
    if issuer is None:
        raise NoSuchCertificate
    by.must_reach("coordinator", issuer["path"])
    is_own = certificate["volunteer_id"] == by.volunteer_id
    # ``waive`` raises the error unless the caller may decide alone, in an office of one.
    # ``decide_alone`` then returns the fields that record this on the decision.
    waiver = waive(OwnHours(), by, issuer["path"], context, must_wait=False) if is_own else None
    if is_retry(certificate):
        return certificate
    if certificate.get("revoked"):
        raise AlreadyRevoked
    at = context.clock()
    alone = decide_alone(waiver, "certificate", number)
    revoked = {"at": at, "by": by.volunteer_id, "reason": reason, **alone}
    event = certificate_event(CertificateRevoked, certificate, reason, at=at)
    if not context.store.certificates.issued.revoke(number, revoked, event):
        raise AlreadyRevoked
    return {**certificate, "revoked": revoked}


def supersede_certificates(events: Sequence[Event], *, store: Store) -> None:
    """Supersede each affected certificate once, at the first reversal received. Idempotent."""
    # By attendance id: each journal's sequence number (3 for "abc-003") with its event.
    corrections: defaultdict[str, list[tuple[int, Event]]] = defaultdict(list)
    for event in events:
        # An event describes either one journal or, in ``entries``, several.
        for journal in event["data"].get("entries", [event["data"]]):
            attendance, _, entry = journal["journal_id"].rpartition("-")
            corrections[attendance].append((int(entry), event))
    changes = []
    for certificate in store.certificates.issued.list_for_attendances(corrections):
        if later := _later_corrections(certificate, corrections):
            first = min(later, key=lambda event: event["time"])
            # Trace the new event to the request that made the correction.
            request_id.set(first["requestid"])
            since = datetime.fromisoformat(first["time"])
            reason = first["data"]["reason"]
            outbox_event = certificate_event(CertificateSuperseded, certificate, reason, at=since)
            changes.append((certificate["_id"], since, outbox_event))
    store.certificates.issued.supersede(changes)


def _later_corrections(
    certificate: Certificate, corrections: Mapping[str, Sequence[tuple[int, Event]]]
) -> list[Event]:
    """Return the corrections that were posted after one of the certificate's credits.

    An attendance's journals are numbered in order: "abc-003" affects a certificate that lists
    "abc-002", but "abc-001" does not.

    Events can arrive late, so corrections that the certificate already reflects are ignored.
    So are profile merges that leave the service with the certificate's holder: a merge's event
    lists in ``merged_ids`` the profiles whose certificates stay valid, and ``origin_of`` is the
    profile to which this one was issued.
    """
    return [
        event
        for key in certified_journal_ids(certificate)
        for entry, event in corrections.get(key.rpartition("-")[0], ())
        if entry > int(key.rpartition("-")[2])
        and origin_of(certificate) not in event["data"].get("merged_ids", ())
    ]


def certificate_event(
    contract: type[Contract], certificate: Certificate, reason: str, *, at: datetime
) -> OutboxEntry:
    """Return the outbox event for a superseded or revoked certificate, with the reason."""
    data = {
        "certificate_number": certificate["_id"],
        "volunteer_id": certificate["volunteer_id"],
        **origin_field(certificate),
        "issuer_id": certificate["issuer_id"],
        "issuer": certificate["issuer"]["name"],
        "first_day": certificate["from"],
        "last_day": certificate["to"],
        "issued_on": certificate["issued_on"],
        "reason": reason,
    }
    return outbox_entry(contract, certificate["_id"], data, at=at)
