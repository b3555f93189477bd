"""Revoke a wrongly issued certificate and notify its holder of the reason."""

from services.hours.context import Context
from services.hours.domain.certificates.certificate import Certificate
from services.hours.domain.certificates.refusals import AlreadyRevoked, NoSuchCertificate
from services.hours.domain.refusals import OwnHours
from services.hours.operations.certificates.events import certificate_event
from shared.auth import Identity
from shared.contracts.hours import CertificateRevoked
from shared.storage.repeats import is_retry


def revoke_certificate(number: str, reason: str, *, by: Identity, context: Context) -> Certificate:
    """Revoke the certificate without changing the hours.

    The caller must be a coordinator of the issuer and not the holder.

    Raises NoSuchCertificate, OutOfScope, OwnHours (the hours are the caller's), AlreadyRevoked.
    """
    certificate = context.store.certificates.issued.find(number)
    if certificate is None:
        raise NoSuchCertificate
    issuer = context.store.copies.organisation(certificate["issuer_id"])
    if issuer is None:
        raise NoSuchCertificate
    by.must_reach("coordinator", issuer["path"])
    if certificate["volunteer_id"] == by.volunteer_id:
        raise OwnHours
    if is_retry(certificate):
        return certificate
    at = context.clock()
    revoked = {"at": at, "by": by.volunteer_id, "reason": reason}
    event = certificate_event(CertificateRevoked, certificate, reason, at=at)
    if not context.store.certificates.issued.revoke(number, revoked, event):
        raise AlreadyRevoked
    return {**certificate, "revoked": revoked}
