"""Collect a volunteer's certifiable services by issuer, and issue self-service certificates.

Under order 67, articles 14 and 15, certificates are free, printable by the volunteer and
state the time, content and recording organisation. Under 民发〔2015〕149号 that organisation
certifies, so there is one certificate for each organisation that recorded, or now holds,
any of the services.

A credit that is on public notice can be certified unless somebody has objected to it. A request's
``fingerprint`` identifies the drafts that its preview showed.
"""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from datetime import date, datetime
from secrets import randbits
from typing import NamedTuple, TypeVar

from pymongo.client_session import ClientSession
from pymongo.errors import BulkWriteError

from services.hours.benefits.certificates.domain import signed_text
from services.hours.benefits.certificates.domain.certificate import (
    CODE_LENGTH,
    Certificate,
    CertificateRequest,
    Issuer,
    certificate_number,
    certified_journal_ids,
    draft_certificate,
    encode_base32,
)
from services.hours.benefits.certificates.domain.lines import (
    ActivityDetails,
    ImportedLine,
    ServiceLine,
    active_credits,
    build_imported_line,
    build_service_lines,
    certifiable_imports,
)
from services.hours.benefits.certificates.domain.period import DateRange
from services.hours.benefits.certificates.domain.previews import must_match_preview
from services.hours.benefits.certificates.domain.rate_limits import ISSUE_LIMIT
from services.hours.benefits.certificates.domain.refusals import (
    IssuerNotReplicated,
    NothingToCertify,
    TooManyServices,
)
from services.hours.benefits.certificates.operations.issuers import find_issuer, with_signatories
from services.hours.benefits.certificates.operations.protected_names import hide_in_lines
from services.hours.context import Context
from services.hours.core.access.operations import count_attempt
from services.hours.core.ledger.domain.imported import ImportedJournal
from services.hours.core.ledger.domain.journal_types import Journal
from services.hours.core.ledger.domain.merges import noticed_id
from services.hours.core.replicas.domain import NotActive
from services.hours.store import Store
from shared.ids import command_id
from shared.security.auth import Identity
from shared.storage.mongo import Document

MAX_SERVICES = 2_000

Credit = TypeVar("Credit", Journal, ImportedJournal)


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
    return _save([sign_certificate(draft, command, store) for draft in drafts], store)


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
    drafts = draft_certificates(request, person, at=context.clock(), context=context)
    if person["status"] != "active":
        raise NotActive
    return drafts


def draft_certificates(
    request: CertificateRequest, person: Document, *, at: datetime, context: Context
) -> list[Certificate]:
    """Draft one certificate for each issuer, without writing anything.

    Raises NothingToCertify, TooManyServices, IssuerUnprepared, IssuerNotReplicated.
    """
    drafts = []
    today = at.astimezone(context.zone).date()
    for issuer, services in gather_services(request, person["_id"], context=context).items():
        if (count := len(services.lines) + len(services.imported)) > MAX_SERVICES:
            raise TooManyServices(field="from", found=count, most=MAX_SERVICES)
        if services.imported or any(line["minutes"] for line in services.lines):
            # ``*services`` passes the fields of ``CertifiableServices`` in their declared order.
            draft = draft_certificate(request, person, issuer, *services, issued_on=today, at=at)
            journal_ids = certified_journal_ids(draft)
            # Note the merged duplicate profiles that supplied hours or the volunteer number. If
            # such a merge is undone, verification withholds the certificate's details.
            origins = set(context.store.certificates.credits.merged_origins(journal_ids))
            # ``number_from`` is the merged profile to which her number was first issued.
            if lender_id := person.get("number_from"):
                origins.add(lender_id)
            if origins:
                draft["merged_origins"] = sorted(origins)
            drafts.append(draft)
    if not drafts:
        raise NothingToCertify
    return drafts


def sign_certificate(content: Certificate, command: str, store: Store) -> Certificate:
    """Add the number, verification code and signed text to a draft certificate."""
    signer = store.keys.signer(content["issuer_id"])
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
        store.replicas.must_be_active(certificates[0]["volunteer_id"], session)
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


class CertifiableServices(NamedTuple):
    """The service lines for one issuer; ``left_out`` counts those omitted due to objections."""

    lines: list[ServiceLine]
    left_out: int
    imported: Sequence[ImportedLine] = ()


def gather_services(
    request: CertificateRequest, volunteer_id: str, *, context: Context
) -> dict[Issuer, CertifiableServices]:
    """Return the active credits that match the request as service lines, by issuer.

    Raises IssuerUnprepared (no signatories are set), IssuerNotReplicated (not replicated yet).
    """
    days = DateRange(request.first, request.last)
    journals = context.store.certificates.credits.between(volunteer_id, *days.around(context.zone))
    selected = [
        credit
        for credit in active_credits(journals, days, context.zone)
        if (request.activity_ids is None or credit["activity_id"] in request.activity_ids)
        and request.organisation_id in (None, credit["organisation_id"])
    ]
    # A credit that a profile merge posted again is on public notice under its earlier id.
    credit_ids = {noticed_id(credit): credit["_id"] for credit in selected}
    objections = context.store.certificates.credits.in_notice(credit_ids)
    notice = {credit_ids[key]: count for key, count in objections.items()}
    services = {
        issuer: _exclude_disputed(credits_, notice, context)
        for issuer, credits_ in _group_by_issuer(selected, volunteer_id, context.store).items()
    }
    imported = [
        credit
        for credit in certifiable_imports(
            context.store.imported.active([volunteer_id]), days, context.zone
        )
        # The form offers each import as if it were an activity, under the import's id.
        if (request.activity_ids is None or credit["import_id"] in request.activity_ids)
        and request.organisation_id in (None, credit["organisation_id"])
    ]
    for issuer, journals_of_issuer in _group_by_issuer(
        imported, volunteer_id, context.store
    ).items():
        lines = [build_imported_line(credit) for credit in journals_of_issuer]
        services[issuer] = services.get(issuer, CertifiableServices([], 0))._replace(imported=lines)
    return services


def _group_by_issuer(
    credits_: Iterable[Credit], volunteer_id: str, store: Store
) -> Mapping[Issuer, list[Credit]]:
    """Group credits by who certifies them, which a transfer or a merger may have changed."""
    by_issuer: defaultdict[Issuer, list[Credit]] = defaultdict(list)
    issuers: dict[str, Issuer] = {}
    for credit in credits_:
        recorder = credit["organisation_id"]
        if recorder not in issuers:
            organisation = find_issuer(recorder, volunteer_id, store=store)
            issuers[recorder] = with_signatories(organisation, store=store)
        by_issuer[issuers[recorder]].append(credit)
    return by_issuer


def _exclude_disputed(
    credits_: Sequence[Journal], notice: Mapping[str, int], context: Context
) -> CertifiableServices:
    """Build the lines without objections; ``notice`` maps credits on notice to objection counts."""
    lines = _build_lines(credits_, context)
    for line in lines:
        line["in_notice"] = any(key in notice for key in line["journals"])
    undisputed = [line for line in lines if not any(notice.get(key) for key in line["journals"])]
    return CertifiableServices(undisputed, len(lines) - len(undisputed))


def _build_lines(credits_: Sequence[Journal], context: Context) -> list[ServiceLine]:
    """Build the lines, adding the address, person in charge and organisation name from replicas."""
    names = context.store.certificates.names
    activities = names.activities(credit["activity_id"] for credit in credits_)
    people = names.people(activity["person_in_charge_id"] for activity in activities.values())
    units = names.organisations(credit["organisation_id"] for credit in credits_)
    details = {
        key: ActivityDetails(
            activity["address"],
            people.get(activity["person_in_charge_id"], {}).get("name"),
            activity.get("kind"),
        )
        for key, activity in activities.items()
    }
    lines = build_service_lines(
        credits_,
        details,
        {key: organisation["name"] for key, organisation in units.items()},
        context.zone,
    )
    hide_in_lines(lines, context)
    return lines
