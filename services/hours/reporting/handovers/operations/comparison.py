"""Load a template's rows and the ledger's services, to find what is new and what was corrected.

domain/corrections.py has the rules of the comparison.
"""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence, Set
from dataclasses import dataclass
from datetime import date
from functools import cache
from operator import itemgetter

from services.hours.benefits.certificates.domain.lines import active_credits
from services.hours.benefits.certificates.domain.period import DateRange
from services.hours.context import Context
from services.hours.core.ledger.domain.journal_types import Journal
from services.hours.core.ledger.domain.merges import last_journals
from services.hours.core.ledger.store.services import volumes
from services.hours.reporting.handovers.domain.contents import has_time_column
from services.hours.reporting.handovers.domain.corrections import (
    Correction,
    LedgerRows,
    Line,
    SentRows,
    find_corrections,
    group_lines,
    group_services,
    list_differing,
    list_settled,
    match_rows,
)
from services.hours.reporting.handovers.domain.receivers import Reporter, may_share_receiver
from services.hours.reporting.handovers.domain.refusals import (
    MAX_COMPARED_SERVICES,
    TemplateHistoryTooLong,
    TemplateNotConfirmed,
)
from services.hours.reporting.handovers.domain.services import RowKey, Service, row_key, service_of
from services.hours.reporting.handovers.store import Receiver, Template
from shared.people.profiles import merged_profile_ids
from shared.people.shared_names import is_left_off
from shared.storage.mongo import Document, one_snapshot
from shared.storage.names import normalise_name

_ALL_DAYS = DateRange(date.min, date.max)
_CHAINS_PER_QUERY = 500


@dataclass(frozen=True)
class Comparison:
    """A template's services and rows at one moment, from its first day on."""

    new: list[Service]
    corrections: list[Correction]
    settled: list[Correction]
    handed_over_elsewhere: Set[RowKey]
    """The new rows that another template has given to what may be the same receiver."""


def compare(template: Template, context: Context) -> Comparison:
    """Raise TemplateNotConfirmed or TemplateHistoryTooLong, or return the comparison."""
    if not template["is_confirmed"]:
        raise TemplateNotConfirmed
    with one_snapshot(context.store.database):
        services = _load_services(template, context)
        ledger = group_services(services)
        own = group_lines(_load_lines([template["_id"]], template["since"], ledger, context))
        sent = {**_load_inherited_rows(template, ledger, context), **own}
        holders = _find_holders({key: sent[key] for key in list_differing(sent, ledger)}, context)
        # A row may seem to differ because its service has left the period, or its host has left the
        # organisation. Leaving is no correction, so look these rows up without either filter.
        ledger |= group_services(_load_services_of(holders, context))
    nameable = load_nameable_people(set().union(*holders.values()), context).keys()
    matches = match_rows(sent, ledger, {key: ids & nameable for key, ids in holders.items()})
    matched = {match for key, match in matches.items() if key in own}
    has_times = has_time_column(template["columns"])
    new = [service for service in services if row_key(service) not in matched]
    return Comparison(
        new=new,
        corrections=find_corrections(sent, ledger, matches, has_times=has_times),
        settled=list_settled(sent),
        handed_over_elsewhere=_find_sent_by_others(template, new, ledger, context),
    )


def _find_sent_by_others(
    template: Template, new: Sequence[Service], ledger: LedgerRows, context: Context
) -> set[RowKey]:
    """Return the ledger's rows that other templates for the same receiver have handed over."""
    if not new or template.get("includes_handed_over"):
        return set()
    people = context.store.replicas.people({service["volunteer_id"] for service in new})
    profile_ids = {key for person in people.values() for key in merged_profile_ids(person)}
    shift_ids = {service["shift_id"] for service in new}
    lines = context.store.handovers.lines_of_other_templates(
        template["_id"], profile_ids, shift_ids
    )
    sent = group_lines(_select_for_same_receiver(template, lines, context) if lines else ())
    holders = _find_holders({key: sent[key] for key in list_differing(sent, ledger)}, context)
    return set(match_rows(sent, ledger, holders).values())


def _select_for_same_receiver(
    template: Template, lines: Sequence[Line], context: Context
) -> list[Line]:
    store = context.store
    template_ids = {line["template_id"] for line in lines}
    others = {row["_id"]: row for row in store.handover_templates.list_receivers(template_ids)}
    office_ids = {row["organisation_id"] for row in others.values()}
    listed = store.handover_templates.list_for([template["organisation_id"], *office_ids])
    names: defaultdict[str, list[str]] = defaultdict(list)
    for row in listed:
        names[row["organisation_id"]].append(row["name"])
    own = Reporter(template["name"], names[template["organisation_id"]])
    hosts = store.replicas.organisations({line["organisation_id"] for line in lines})

    @cache
    def is_shared(template_id: str, host_id: str) -> bool:
        if not (other := others.get(template_id)):  # an interrupted deletion in release 0.8
            return False
        office_id = other["organisation_id"]
        if office_id == template["organisation_id"]:
            return _may_replace(template, other)
        has_left = f"/{office_id}/" not in hosts[host_id]["path"] or bool(
            hosts[host_id].get("successor_id") and office_id == host_id
        )
        return may_share_receiver(
            own, Reporter(other["name"], names[office_id]), has_host_left=has_left
        )

    return [line for line in lines if is_shared(line["template_id"], line["organisation_id"])]


def _may_replace(template: Template, other: Receiver) -> bool:
    """Return whether the template may stand in for a deleted one of its own office.

    Templates that an office uses side by side have different receivers. One that was uploaded after
    a deletion may spell the same receiver differently.
    """
    if "deleted_at" not in other:
        return False
    has_same_name = normalise_name(template["name"]) == normalise_name(other["name"])
    return has_same_name or template["at"] >= other["deleted_at"]


def load_nameable_people(volunteer_ids: Iterable[str], context: Context) -> dict[str, Document]:
    """Return these people, without those who are deleted or left off shared lists."""
    replicas = context.store.replicas
    people = replicas.people(volunteer_ids)
    # For a merged duplicate, the profile that it was merged into decides whether it is left off.
    holders = replicas.people({person.get("merged_into") or "" for person in people.values()})
    left_off_ids = context.store.left_off_names.ids()
    return {
        key: person
        for key, person in people.items()
        if person.get("closed") != "erased"
        and not is_left_off(holders.get(person.get("merged_into") or "", person), left_off_ids)
    }


def _list_host_ids(template: Template, context: Context) -> list[str]:
    replicas = context.store.replicas
    path = replicas.known_organisation(template["organisation_id"])["path"]
    return [organisation["_id"] for organisation in replicas.within([path])]


def _load_services(template: Template, context: Context) -> list[Service]:
    """Return the services that the organisation and those below it hosted."""
    days = DateRange(date.fromisoformat(template["since"]), context.today)
    return load_hosted_services(_list_host_ids(template, context), days, context)


def load_hosted_services(
    host_ids: Sequence[str], days: DateRange, context: Context
) -> list[Service]:
    """Return the services at these organisations' activities. Raises TemplateHistoryTooLong."""
    store = context.store
    services: list[Service] = []
    first, last = days.around(context.zone)
    volunteer_ids = store.counts.list_volunteer_ids(host_ids, first.year, last.year)
    # A volume is one UTC month of the ledger, such as 202605.
    for volume in volumes(first, last):
        services += _list_services(
            store.services.journals_in_month(volume, host_ids, volunteer_ids), days, context
        )
        if len(services) > MAX_COMPARED_SERVICES:
            raise TemplateHistoryTooLong(most=f"{MAX_COMPARED_SERVICES:,}")
    return services


def _load_services_of(holders: Mapping[RowKey, Set[str]], context: Context) -> list[Service]:
    """Return the holders' services at the rows' shifts, whatever their day or host."""
    if not holders:
        return []
    journals = context.store.journals.list_at_shifts(
        set().union(*holders.values()), {key.shift_id for key in holders}
    )
    return _list_services(journals, _ALL_DAYS, context)


def _list_services(journals: Iterable[Journal], days: DateRange, context: Context) -> list[Service]:
    zone = context.zone
    services = (service_of(credit, zone) for credit in active_credits(journals, days, zone))
    return [service for service in services if service["minutes"]]


def _load_lines(
    template_ids: Sequence[str], since: str, ledger: LedgerRows, context: Context
) -> list[Line]:
    """Return the period's lines, and earlier ones whose service may have moved into the period."""
    handovers = context.store.handovers
    lines = handovers.lines_since(template_ids, since)
    shift_ids = {key.shift_id for key in ledger.keys() - group_lines(lines).keys()}
    return lines + handovers.earlier_lines(template_ids, since, shift_ids)


def _load_inherited_rows(template: Template, ledger: LedgerRows, context: Context) -> SentRows:
    """Return the rows that deleted templates gave to this one's receiver, to list corrections.

    These are the rows of its own office's templates, and those of the hosts that it has now.
    """
    store = context.store
    deleted_ids = store.handover_templates.list_deleted_ids()
    if not deleted_ids or template.get("includes_handed_over"):
        return {}
    office_id = template["organisation_id"]
    receivers = store.handover_templates.list_receivers(deleted_ids)
    own_ids = {row["_id"] for row in receivers if row["organisation_id"] == office_id}
    host_ids = set(_list_host_ids(template, context))
    lines = [
        line
        for line in _load_lines(deleted_ids, template["since"], ledger, context)
        if line["template_id"] in own_ids or line["organisation_id"] in host_ids
    ]
    by_template: defaultdict[str, list[Line]] = defaultdict(list)
    for line in _select_for_same_receiver(template, lines, context):
        by_template[line["template_id"]].append(line)
    # If several of them handed a row over, the receiver has that of the last.
    rows: dict[RowKey, list[Line]] = {}
    for receiver in sorted(receivers, key=itemgetter("deleted_at")):
        rows |= group_lines(by_template[receiver["_id"]])
    return rows


def _find_holders(rows: SentRows, context: Context) -> dict[RowKey, set[str]]:
    """Return the profiles that may have each row's service now.

    These are the row's own profile, and those to which a merge or its undo took its attendances.
    A merge leaves a reversed attendance behind but takes its replacement, so the profiles that
    these are merged into count too.
    """
    attendance_ids = [line["attendance_id"] for lines in rows.values() for line in lines]
    last = _load_last_journals(attendance_ids, context)
    holders = {
        key: {key.volunteer_id, *(last[line["attendance_id"]]["volunteer_id"] for line in lines)}
        for key, lines in rows.items()
    }
    people = context.store.replicas.people(set().union(*holders.values()))
    for volunteer_ids in holders.values():
        chains = [people.get(key, {}).get("merge_chain", ()) for key in volunteer_ids]
        volunteer_ids.update(*chains)
    return holders


def _load_last_journals(attendance_ids: Sequence[str], context: Context) -> dict[str, Journal]:
    journals: list[Journal] = []
    for start in range(0, len(attendance_ids), _CHAINS_PER_QUERY):
        journals += context.store.journals.chains(attendance_ids[start : start + _CHAINS_PER_QUERY])
    return last_journals(journals)
