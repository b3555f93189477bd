"""Collect volunteers' certifiable services by issuer, with the same queries for one or many.

A credit that is on public notice can be certified unless somebody has objected to it.
"""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence, Set
from datetime import tzinfo
from typing import NamedTuple, TypeVar

from services.hours.benefits.certificates.domain.certificate import CertificateRequest, Issuer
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
from services.hours.benefits.certificates.operations.issuers import IssuerFinder
from services.hours.benefits.certificates.operations.protected_names import hide_in_lines
from services.hours.benefits.certificates.store.contents import Listing
from services.hours.context import Context
from services.hours.core.ledger.domain.imported import ImportedJournal
from services.hours.core.ledger.domain.journal_types import Journal
from services.hours.core.ledger.domain.merges import noticed_id
from shared.refusal import Refusal

Credit = TypeVar("Credit", Journal, ImportedJournal)


class CertifiableServices(NamedTuple):
    """The service lines for one issuer; ``left_out`` counts those omitted due to objections.

    ``merged_origins`` are the duplicate profiles from which a merge brought any of the hours.
    """

    lines: list[ServiceLine]
    left_out: int
    imported: list[ImportedLine]
    merged_origins: set[str]

    @property
    def minutes(self) -> int:
        recorded = sum(int(line["minutes"]) for line in self.lines)
        return recorded + sum(line["minutes"] for line in self.imported)


Gathered = Mapping[Issuer, CertifiableServices] | Refusal
"""A volunteer's services, or IssuerUnprepared, SignatoryDeparted or IssuerNotReplicated."""


class _Details(NamedTuple):
    """The replicated details of credits, and the ids of those on notice or objected to."""

    activities: Mapping[str, ActivityDetails]
    units: Mapping[str, str]
    noticed_ids: Set[str]
    disputed_ids: Set[str]


def gather_services(
    request: CertificateRequest, volunteer_ids: Sequence[str], *, context: Context
) -> dict[str, Gathered]:
    """Return each volunteer's active credits that match the request, as service lines."""
    recorded = _select_credits(request, volunteer_ids, context)
    imported = _select_imports(request, volunteer_ids, context)
    details = _load_details(recorded, context)
    issuers = IssuerFinder(volunteer_ids, context.store)
    recorded_by_holder = _group_by_holder(recorded)
    imported_by_holder = _group_by_holder(imported)
    gathered: dict[str, Gathered] = {}
    lines: list[ServiceLine] = []
    for key in volunteer_ids:
        try:
            credits_ = _group_by_issuer(recorded_by_holder[key], issuers)
            imports = _group_by_issuer(imported_by_holder[key], issuers)
        except Refusal as refusal:
            gathered[key] = refusal
            continue
        gathered[key] = by_issuer = {
            issuer: _build_services(credits_[issuer], imports[issuer], details, context.zone)
            for issuer in dict.fromkeys([*credits_, *imports])
        }
        lines += (line for services in by_issuer.values() for line in services.lines)
    hide_in_lines(lines, context)
    return gathered


def _select_credits(
    request: CertificateRequest, volunteer_ids: Sequence[str], context: Context
) -> list[Journal]:
    days = DateRange(request.first, request.last)
    journals = context.store.certificates.credits.between(volunteer_ids, *days.around(context.zone))
    return [
        credit
        for credit in active_credits(journals, days, context.zone)
        if (request.activity_ids is None or credit["activity_id"] in request.activity_ids)
        and request.organisation_id in (None, credit["organisation_id"])
    ]


def _select_imports(
    request: CertificateRequest, volunteer_ids: Sequence[str], context: Context
) -> list[ImportedJournal]:
    days = DateRange(request.first, request.last)
    active = context.store.imported.active(volunteer_ids)
    return [
        credit
        for credit in certifiable_imports(active, days, context.zone)
        # The form offers each import as if it were an activity, under the import's id.
        if (request.activity_ids is None or credit["import_id"] in request.activity_ids)
        and request.organisation_id in (None, credit["organisation_id"])
    ]


def _load_details(credits_: Sequence[Journal], context: Context) -> _Details:
    names = context.store.certificates.names
    activities = names.activities(credit["activity_id"] for credit in credits_)
    people = names.people(activity["person_in_charge_id"] for activity in activities.values())
    units = names.organisations(credit["organisation_id"] for credit in credits_)
    # A credit that a profile merge posted again is on public notice under its earlier id.
    credit_ids = {noticed_id(credit): credit["_id"] for credit in credits_}
    unopened = context.store.unopened_notices.find_ends(context.zone, credit_ids.keys())
    listings = {key: Listing(due) for key, due in unopened.items()}
    listings |= context.store.certificates.credits.listed(credit_ids.keys())
    now = context.clock()
    return _Details(
        activities={
            key: ActivityDetails(
                activity["address"],
                people.get(activity["person_in_charge_id"], {}).get("name"),
                activity.get("kind"),
            )
            for key, activity in activities.items()
        },
        units={key: organisation["name"] for key, organisation in units.items()},
        noticed_ids={credit_ids[key] for key, listing in listings.items() if listing.due > now},
        disputed_ids={credit_ids[key] for key, listing in listings.items() if listing.objections},
    )


def _group_by_holder(credits_: Iterable[Credit]) -> defaultdict[str, list[Credit]]:
    by_holder: defaultdict[str, list[Credit]] = defaultdict(list)
    for credit in credits_:
        by_holder[credit["volunteer_id"]].append(credit)
    return by_holder


def _group_by_issuer(
    credits_: Iterable[Credit], issuers: IssuerFinder
) -> defaultdict[Issuer, list[Credit]]:
    """Group credits by who certifies them, which a transfer or a merger may have changed."""
    by_issuer: defaultdict[Issuer, list[Credit]] = defaultdict(list)
    for credit in credits_:
        by_issuer[issuers.find(credit["organisation_id"], credit["volunteer_id"])].append(credit)
    return by_issuer


def _build_services(
    credits_: Sequence[Journal], imports: Sequence[ImportedJournal], details: _Details, zone: tzinfo
) -> CertifiableServices:
    """Build the lines, leaving out those with an objection."""
    lines = build_service_lines(credits_, details.activities, details.units, zone)
    for line in lines:
        line["in_notice"] = not details.noticed_ids.isdisjoint(line["journals"])
    undisputed = [line for line in lines if details.disputed_ids.isdisjoint(line["journals"])]
    certified_ids = {key for line in undisputed for key in line["journals"]}
    origins = {row.get("merged_from") for row in credits_ if row["_id"] in certified_ids}
    origins |= {row.get("merged_from") for row in imports}
    return CertifiableServices(
        lines=undisputed,
        left_out=len(lines) - len(undisputed),
        imported=[build_imported_line(credit) for credit in imports],
        merged_origins={origin for origin in origins if origin},
    )
