"""Collect a volunteer's certifiable services, grouped by issuing organisation."""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from typing import NamedTuple

from services.hours.context import Context
from services.hours.domain.certificates.certificate import CertificateRequest, Issuer
from services.hours.domain.certificates.period import Days
from services.hours.domain.certificates.services import Line, Place, lines_of, standing_credits
from services.hours.domain.journals import Journal
from services.hours.operations.certificates.issuer_of import issuer_of, prepared
from services.hours.store import Store


class Gathered(NamedTuple):
    """The service lines for one issuer; ``left_out`` counts those omitted due to objections."""

    lines: list[Line]
    left_out: int


def gather_services(
    request: CertificateRequest, volunteer_id: str, *, context: Context
) -> dict[Issuer, Gathered]:
    """Return the active credits that match the request as service lines, by issuer.

    Raises IssuerUnprepared, IssuerOnItsWay.
    """
    days = Days(request.first, request.last)
    journals = context.store.certificates.credits.between(volunteer_id, *days.around(context.zone))
    selected = [
        credit
        for credit in standing_credits(journals, days, context.zone)
        if (request.activity_ids is None or credit["activity_id"] in request.activity_ids)
        and request.organisation_id in (None, credit["organisation_id"])
    ]
    notice = context.store.certificates.credits.in_notice(credit["_id"] for credit in selected)
    return {
        issuer: _gathered(credits_, notice, context)
        for issuer, credits_ in _by_issuer(selected, volunteer_id, context.store).items()
    }


def _by_issuer(
    credits_: Iterable[Journal], volunteer_id: str, store: Store
) -> Mapping[Issuer, list[Journal]]:
    by_issuer: defaultdict[Issuer, list[Journal]] = defaultdict(list)
    issuers: dict[str, Issuer] = {}
    for credit in credits_:
        recorder = credit["organisation_id"]
        if recorder not in issuers:
            organisation = issuer_of(recorder, volunteer_id, store=store)
            issuers[recorder] = prepared(organisation, store=store)
        by_issuer[issuers[recorder]].append(credit)
    return by_issuer


def _gathered(credits_: Sequence[Journal], notice: Mapping[str, int], context: Context) -> Gathered:
    """Build the lines without objections; ``notice`` maps credits on notice to objection counts."""
    lines = _lines(credits_, context)
    for line in lines:
        line["in_notice"] = any(key in notice for key in line["journals"])
    undisputed = [line for line in lines if not any(notice.get(key) for key in line["journals"])]
    return Gathered(undisputed, len(lines) - len(undisputed))


def _lines(credits_: Sequence[Journal], context: Context) -> list[Line]:
    """Build the lines, adding the address, person in charge and organisation name from replicas."""
    names = context.store.certificates.names
    activities = names.activities(credit["activity_id"] for credit in credits_)
    people = names.people(activity["person_in_charge_id"] for activity in activities.values())
    units = names.organisations(credit["organisation_id"] for credit in credits_)
    places = {
        key: Place(activity["address"], people.get(activity["person_in_charge_id"], {}).get("name"))
        for key, activity in activities.items()
    }
    return lines_of(
        credits_,
        places,
        {key: organisation["name"] for key, organisation in units.items()},
        context.zone,
    )
