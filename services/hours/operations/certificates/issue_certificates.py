"""Issue a volunteer's self-service certificates.

Under order 67, articles 14 and 15, certificates are free, printable by the volunteer and
state the time, content and recording organisation. Under 民发〔2015〕149号 that organisation
certifies, so there is one certificate for each organisation that recorded, or now holds,
any of the services.
"""

from datetime import date
from secrets import randbits

from pymongo.client_session import ClientSession
from pymongo.errors import BulkWriteError

from services.hours.context import Context
from services.hours.domain.certificates import signed_text
from services.hours.domain.certificates.certificate import (
    Certificate,
    CertificateRequest,
    draft_certificate,
)
from services.hours.domain.certificates.numbers import (
    CODE_LENGTH,
    certificate_number,
    encode_base32,
)
from services.hours.domain.certificates.period import DateRange
from services.hours.domain.certificates.rate_limits import ISSUE_LIMIT
from services.hours.domain.certificates.refusals import (
    IssuerNotReplicated,
    NothingToCertify,
    TooManyServices,
)
from services.hours.operations.certificates.count_attempt import count_attempt
from services.hours.operations.certificates.gather_services import gather_services
from services.hours.store import Store
from shared.auth import Identity
from shared.ids import command_id

MAX_SERVICES = 2_000


def issue_certificates(
    request: CertificateRequest, *, by: Identity, context: Context
) -> list[Certificate]:
    """Issue all certificates atomically; retrying the command returns the same ones.

    Raises CertificatePeriodInvalid, NothingToCertify, TooManyServices, IssuerUnprepared (no
    signatories are set), IssuerNotReplicated (not replicated yet), TooManyCertificates, NotActive.
    """
    command, at = command_id(), context.clock()
    if existing := context.store.certificates.issued.list_for_command(command, by.volunteer_id):
        return existing
    today = at.astimezone(context.zone).date()
    has_imports = bool(context.store.imported.active([by.volunteer_id]))
    DateRange(request.first, request.last).must_be_certifiable(today, has_imports=has_imports)
    count_attempt(ISSUE_LIMIT, by.volunteer_id, store=context.store, at=at)
    person = context.store.copies.person(by.volunteer_id)
    if person is None:
        raise IssuerNotReplicated
    certificates = []
    for issuer, services in gather_services(request, by.volunteer_id, context=context).items():
        if (count := len(services.lines) + len(services.imported)) > MAX_SERVICES:
            raise TooManyServices(field="from", found=count, most=MAX_SERVICES)
        if services.imported or any(line["minutes"] for line in services.lines):
            content = draft_certificate(request, person, issuer, *services, issued_on=today, at=at)
            certificates.append(_sign(content, command, context.store))
    if not certificates:
        raise NothingToCertify
    return _save(certificates, context.store)


def _sign(content: Certificate, command: str, store: Store) -> Certificate:
    """Add the number, verification code and signed text to a draft certificate."""
    signer = store.keys.signer(content["issuer_id"])
    issued_on = date.fromisoformat(content["issued_on"])
    certificate = {
        "_id": certificate_number(issued_on, f"{command}\x1f{content['issuer_id']}"),
        "code": encode_base32(randbits(5 * CODE_LENGTH), CODE_LENGTH),
        "command": command,
        **content,
        "key_id": signer.key_id,
    }
    message = signed_text.text_to_sign(certificate, signer.key_id)
    certificate["text"] = message + signed_text.encode_signature(signer.key.sign(message.encode()))
    return certificate


def _save(certificates: list[Certificate], store: Store) -> list[Certificate]:
    """Store all or none. If a concurrent retry stored them first, return its certificates."""

    def write(session: ClientSession) -> None:
        store.copies.must_be_active(certificates[0]["volunteer_id"], session)
        store.certificates.issued.add(certificates, session)

    try:
        store.transaction(write)
    except BulkWriteError:
        existing = store.certificates.issued.list_for_command(
            certificates[0]["command"], certificates[0]["volunteer_id"]
        )
        if not existing:
            raise
        return existing
    return certificates
