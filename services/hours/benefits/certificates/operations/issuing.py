"""Draft and sign certificates, and issue those that a volunteer requests herself.

Under order 67, articles 14 and 15, certificates are free, printable by the volunteer and
state the time, content and recording organisation. Under 民发〔2015〕149号 that organisation
certifies, so there is one certificate for each organisation that recorded, or now holds,
any of the services.

A request's ``fingerprint`` identifies the drafts that its preview showed.
"""

from collections.abc import Sequence
from datetime import date
from secrets import randbits

from pymongo.client_session import ClientSession
from pymongo.errors import BulkWriteError

from services.hours.benefits.certificates.domain import signed_text
from services.hours.benefits.certificates.domain.certificate import (
    CODE_LENGTH,
    Certificate,
    CertificateRequest,
    certificate_number,
    draft_certificate,
    encode_base32,
)
from services.hours.benefits.certificates.domain.period import DateRange
from services.hours.benefits.certificates.domain.previews import must_match_preview
from services.hours.benefits.certificates.domain.rate_limits import ISSUE_LIMIT
from services.hours.benefits.certificates.domain.refusals import (
    IssuerNotReplicated,
    NothingToCertify,
    TooManyServices,
)
from services.hours.benefits.certificates.operations.gathering import Gathered, gather_services
from services.hours.context import Context
from services.hours.core.access.operations import count_attempt
from services.hours.core.replicas.domain import NotActive
from services.hours.oversight.ledger_audit.store.keys import Signer
from services.hours.store import Store
from shared.ids import command_id
from shared.refusal import Refusal
from shared.security.auth import Identity
from shared.storage.mongo import Document

MAX_SERVICES = 2_000


def issue_certificates(
    request: CertificateRequest, *, by: Identity, context: Context
) -> list[Certificate]:
    """Issue all certificates atomically; retrying the command returns the same ones.

    Raises the errors of ``preview_certificates``, CertificatePreviewOutdated, TooManyCertificates.
    """
    store = context.store
    command = command_id()
    if existing := store.certificates.issued.list_for_command(command, by.volunteer_id):
        return existing
    _check_period(request, by, context)
    count_attempt(ISSUE_LIMIT, by.volunteer_id, store=store, at=context.clock())
    drafts = _draft_own(request, by, context)
    must_match_preview(drafts, request.fingerprint)
    return _save(sign_certificates([(draft, command) for draft in drafts], store), store)


def preview_certificates(
    request: CertificateRequest, *, by: Identity, context: Context
) -> list[Certificate]:
    """Return the drafts that the request would issue, without writing anything.

    Raises CertificatePeriodInvalid, NothingToCertify, TooManyServices, IssuerUnprepared (no
    signatories are set), IssuerNotReplicated (not replicated yet), NotActive.
    """
    _check_period(request, by, context)
    return _draft_own(request, by, context)


def _check_period(request: CertificateRequest, by: Identity, context: Context) -> None:
    has_imports = bool(context.store.imported.active([by.volunteer_id]))
    days = DateRange(request.first, request.last)
    days.must_be_certifiable(context.today, has_imports=has_imports)


def _draft_own(request: CertificateRequest, by: Identity, context: Context) -> list[Certificate]:
    person = context.store.replicas.person(by.volunteer_id)
    if person is None:
        raise IssuerNotReplicated
    [gathered] = gather_services(request, [person["_id"]], context=context).values()
    drafts = draft_certificates(request, person, gathered, context=context)
    if person["status"] != "active":
        raise NotActive
    return drafts


def draft_certificates(
    request: CertificateRequest, person: Document, gathered: Gathered, *, context: Context
) -> list[Certificate]:
    """Draft one certificate for each issuer, without writing anything.

    Raises NothingToCertify, TooManyServices, IssuerUnprepared, IssuerNotReplicated.
    """
    if isinstance(gathered, Refusal):
        raise gathered
    drafts = []
    at = context.clock()
    today = at.astimezone(context.zone).date()
    for issuer, services in gathered.items():
        if (count := len(services.lines) + len(services.imported)) > MAX_SERVICES:
            raise TooManyServices(field="from", found=count, most=MAX_SERVICES)
        if services.imported or any(line["minutes"] for line in services.lines):
            listed = (services.lines, services.left_out, services.imported)
            draft = draft_certificate(request, person, issuer, *listed, issued_on=today, at=at)
            # Note the merged duplicate profiles that supplied hours or the volunteer number. If
            # such a merge is undone, verification withholds the certificate's details.
            origins = set(services.merged_origins)
            # ``number_from`` is the merged profile to which her number was first issued.
            if lender_id := person.get("number_from"):
                origins.add(lender_id)
            if origins:
                draft["merged_origins"] = sorted(origins)
            drafts.append(draft)
    if not drafts:
        raise NothingToCertify
    return drafts


def sign_certificates(drafts: Sequence[tuple[Certificate, str]], store: Store) -> list[Certificate]:
    """Add the number, verification code and signed text to each draft, given with its command."""
    issuer_ids = {draft["issuer_id"] for draft, _ in drafts}
    signers = {issuer_id: store.keys.signer(issuer_id) for issuer_id in issuer_ids}
    return [_sign(draft, command, signers[draft["issuer_id"]]) for draft, command in drafts]


def _sign(content: Certificate, command: str, signer: Signer) -> Certificate:
    issued_on = date.fromisoformat(content["issued_on"])
    certificate = {
        "_id": certificate_number(issued_on, f"{command}\x1f{content['issuer_id']}"),
        # Each base-32 character holds five bits.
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
        store.replicas.must_be_active([certificates[0]["volunteer_id"]], session)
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
