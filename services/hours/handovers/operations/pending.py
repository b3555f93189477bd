"""Compare the ledger with what was handed over: what is new, who must wait, what was corrected.

A *hand-over* reports hours to another platform in that platform's spreadsheet, the *template*. A
*service* is a credited attendance, and a *line* records that it was handed over. A service without
a line is *new*. One that differs from its line, say 90 minutes against 120, is a *correction*,
which is *settled* once a coordinator has dealt with it. A *ticket* carries ID numbers from the
volunteers service for one download.
"""

from collections.abc import Iterable, Mapping, Set
from dataclasses import dataclass
from datetime import date
from typing import Literal, NamedTuple

from services.hours.certificates.domain.lines import active_credits
from services.hours.certificates.domain.period import DateRange
from services.hours.context import Context
from services.hours.handovers.domain.contents import has_identity_column
from services.hours.handovers.domain.refusals import (
    MAX_COMPARED_SERVICES,
    HandoverDateInvalid,
    TemplateHistoryTooLong,
    TemplateNotConfirmed,
)
from services.hours.handovers.domain.services import (
    Correction,
    Line,
    Service,
    find_corrections,
    fingerprint,
    last_settled,
    list_people,
    service_of,
)
from services.hours.handovers.store import Template
from services.hours.ledger.domain.journal_types import Journal
from services.hours.statistics.store.services import volumes
from shared.ids import id_from
from shared.people.shared_names import is_left_off, may_be_named
from shared.security.auth import Identity
from shared.storage.mongo import Document, one_snapshot

Reason = Literal["no_id_number", "other_organisation", "may_be_minor", "name_left_off", "deleted"]
_ALL_DAYS = DateRange(date.min, date.max)
_CHAINS_PER_QUERY = 500


class Waiting(NamedTuple):
    """A person whose new hours cannot go into the file. They stay new."""

    volunteer_id: str
    reason: Reason
    minutes: int


@dataclass(frozen=True)
class Comparison:
    """A template's services and lines at one moment, from its first day on."""

    new: list[Service]
    corrections: list[Correction]
    settled: list[Correction]


@dataclass(frozen=True)
class Pending:
    """The preview of a template's next hand-over, up to and including ``last``."""

    last: date
    ready: list[Service]
    waiting: list[Waiting]
    people: Mapping[str, Document]
    needs_ticket: bool
    fingerprint: str


def line_id(template: Template, service: Service) -> str:
    return id_from(template["_id"], service["attendance_id"])


def compare(template: Template, context: Context) -> Comparison:
    """Raise TemplateNotConfirmed or TemplateHistoryTooLong, or return the comparison."""
    if not template["is_confirmed"]:
        raise TemplateNotConfirmed
    store = context.store
    with one_snapshot(store.database):
        current = _load_services(template, context)
        lines = _load_lines(template, current, context)
        known = {line["attendance_id"] for line in lines}
        new = [service for key, service in current.items() if key not in known]
        # A line may lack its service because that was reversed, or because it has left the period
        # or the organisation. Leaving is no correction, so look these up without either filter.
        absent = sorted(known - current.keys())
        for start in range(0, len(absent), _CHAINS_PER_QUERY):
            chains = store.journals.chains(absent[start : start + _CHAINS_PER_QUERY])
            current |= _index_services(chains, _ALL_DAYS, context)
    lines.sort(key=lambda line: (line["date"], line["_id"]))
    settled = [correction for line in lines if (correction := last_settled(line))]
    return Comparison(new, find_corrections(lines, current), settled)


def preview(
    template: Template, comparison: Comparison, last: date | None, *, by: Identity, context: Context
) -> Pending:
    """Sort the new services into those that are ready and those that wait."""
    last = last or context.today
    if not date.fromisoformat(template["since"]) <= last <= context.today:
        raise HandoverDateInvalid(field="to", first=template["since"], last=context.today)
    services = [service for service in comparison.new if service["date"] <= last.isoformat()]
    people = context.store.copies.people(list_people(services))
    left_off_ids = context.store.left_off_names.ids()
    reasons = {
        key: _find_reason(people.get(key), template, left_off_ids, by, context.today)
        for key in list_people(services)
    }
    ready = []
    waiting: dict[tuple[str, Reason], int] = {}
    for service in services:
        key = service["volunteer_id"]
        if reason := reasons[key]:
            waiting[key, reason] = waiting.get((key, reason), 0) + service["minutes"]
        else:
            ready.append(service)
    return Pending(
        last=last,
        ready=ready,
        waiting=[Waiting(key, reason, minutes) for (key, reason), minutes in waiting.items()],
        people=people,
        needs_ticket=needs_ticket(template, (people[key] for key in list_people(ready)), by),
        fingerprint=fingerprint(ready, template["revision"]),
    )


def needs_ticket(template: Template, people: Iterable[Document], by: Identity) -> bool:
    """Return whether the file would have the ID number of any of these people."""
    if not has_identity_column(template["columns"]):
        return False
    return any(_find_missing_number(person, by) is None for person in people)


def _find_reason(
    person: Document | None, template: Template, left_off_ids: Set[str], by: Identity, today: date
) -> Reason | None:
    """Return the first reason why the person's hours must wait, or None if they are ready.

    ``left_off_ids`` are the people whose names are kept off shared lists. A template with
    ``includes_unidentified`` takes people without an ID number too.
    """
    if person is None or person.get("closed") == "erased":
        return "deleted"
    if is_left_off(person, left_off_ids):
        return "name_left_off"
    requires_number = has_identity_column(template["columns"])
    requires_number = requires_number and not template["includes_unidentified"]
    if requires_number and (reason := _find_missing_number(person, by)):
        return reason
    # Left-off names were handled above, so ``may_be_named`` fails here only for a possible minor.
    if not (template["includes_minors"] or may_be_named(person, left_off_ids, today)):
        return "may_be_minor"
    return None


def _find_missing_number(person: Document, by: Identity) -> Reason | None:
    """Return why the caller cannot get this person's ID number, or None if she can."""
    if not by.reaches("coordinator", person["organisation_path"]):
        return "other_organisation"
    return "no_id_number" if person.get("identified") is False else None


def _load_services(template: Template, context: Context) -> dict[str, Service]:
    """Return the services that the organisation and those below it hosted, by attendance."""
    store = context.store
    path = store.copies.known_organisation(template["organisation_id"])["path"]
    host_ids = [organisation["_id"] for organisation in store.copies.within([path])]
    days = DateRange(date.fromisoformat(template["since"]), context.today)
    services: dict[str, Service] = {}
    # A volume is one UTC month of the ledger, such as 202605.
    for volume in volumes(*days.around(context.zone)):
        services |= _index_services(
            store.services.journals_in_month(volume, host_ids), days, context
        )
        if len(services) > MAX_COMPARED_SERVICES:
            raise TemplateHistoryTooLong(most=f"{MAX_COMPARED_SERVICES:,}")
    return services


def _index_services(
    journals: Iterable[Journal], days: DateRange, context: Context
) -> dict[str, Service]:
    zone = context.zone
    services = (service_of(credit, zone) for credit in active_credits(journals, days, zone))
    return {service["attendance_id"]: service for service in services if service["minutes"]}


def _load_lines(template: Template, current: Mapping[str, Service], context: Context) -> list[Line]:
    """Return the period's lines, and earlier ones whose service was moved into the period."""
    handovers = context.store.handovers
    lines = handovers.lines_since(template["_id"], template["since"])
    known = {line["attendance_id"] for line in lines}
    others = [line_id(template, service) for key, service in current.items() if key not in known]
    return lines + handovers.lines_by_id(others)
