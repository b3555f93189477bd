"""Collect a volunteer's certifiable services, grouped by issuing organisation.

A service is one shift that the volunteer attended.
"""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from typing import NamedTuple, TypeVar

from services.hours.context import Context
from services.hours.domain.certificates.certificate import CertificateRequest, Issuer
from services.hours.domain.certificates.imported_lines import (
    ImportedLine,
    build_imported_line,
    certifiable_imports,
)
from services.hours.domain.certificates.period import DateRange
from services.hours.domain.certificates.service_lines import (
    ActivityDetails,
    ServiceLine,
    active_credits,
    build_service_lines,
)
from services.hours.domain.imported import ImportedJournal
from services.hours.domain.journal_types import Journal
from services.hours.domain.merges import noticed_id
from services.hours.operations.certificates.find_issuer import find_issuer, with_signatories
from services.hours.store import Store

Credit = TypeVar("Credit", Journal, ImportedJournal)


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
    places = {
        key: ActivityDetails(
            activity["address"], people.get(activity["person_in_charge_id"], {}).get("name")
        )
        for key, activity in activities.items()
    }
    return build_service_lines(
        credits_,
        places,
        {key: organisation["name"] for key, organisation in units.items()},
        context.zone,
    )
