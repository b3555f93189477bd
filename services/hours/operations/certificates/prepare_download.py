"""Authorise the download of a valid certificate as a PDF."""

from services.hours.context import Context
from services.hours.domain.certificates.certificate import Certificate
from services.hours.domain.certificates.rate_limits import ISSUE_LIMIT
from services.hours.domain.certificates.refusals import CertificateNoLongerValid, NoSuchCertificate
from services.hours.operations.certificates.check_certificate import current_state
from services.hours.operations.certificates.count_attempt import count_attempt
from services.hours.store.certificates.keys import Signer
from shared.auth import Identity


def prepare_download(number: str, *, by: Identity, context: Context) -> tuple[Certificate, Signer]:
    """Return the certificate to render and its issuer's current signing key.

    Only the holder may download it (order 67, article 17).

    Raises NoSuchCertificate, CertificateNoLongerValid (superseded or revoked), TooManyCertificates.
    """
    certificate = context.store.certificates.issued.find(number)
    if certificate is None or certificate["volunteer_id"] != by.volunteer_id:
        raise NoSuchCertificate
    count_attempt(ISSUE_LIMIT, by.volunteer_id, store=context.store, at=context.clock())
    if current_state(certificate, store=context.store)[0] != "stands":
        raise CertificateNoLongerValid
    return certificate, context.store.keys.signer(certificate["issuer_id"])
