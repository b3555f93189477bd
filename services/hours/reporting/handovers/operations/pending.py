"""Preview a template's next hand-over: which new services are ready, and who must wait."""

from collections.abc import Iterable, Mapping, Set
from dataclasses import dataclass
from datetime import date
from typing import Literal, NamedTuple

from services.hours.benefits.certificates.domain.period import DateRange
from services.hours.context import Context
from services.hours.reporting.handovers.domain.contents import has_identity_column
from services.hours.reporting.handovers.domain.refusals import HandoverDateInvalid
from services.hours.reporting.handovers.domain.rows import FiguresReader
from services.hours.reporting.handovers.domain.services import (
    Service,
    fingerprint,
    list_people,
    row_key,
)
from services.hours.reporting.handovers.operations.comparison import Comparison
from services.hours.reporting.handovers.operations.files import FileContents, describe_services
from services.hours.reporting.handovers.store import Template
from shared.people.shared_names import is_left_off, may_be_named
from shared.security.auth import Identity
from shared.storage.mongo import Document

Reason = Literal[
    "no_id_number", "other_organisation", "may_be_minor", "name_left_off", "deleted", "handed_over"
]


class Waiting(NamedTuple):
    """A person whose new hours cannot go into the file. They stay new."""

    volunteer_id: str
    reason: Reason
    minutes: int


@dataclass(frozen=True)
class Pending:
    """The preview of a template's next hand-over, up to and including ``last``."""

    last: date
    ready: list[Service]
    waiting: list[Waiting]
    people: Mapping[str, Document]
    needs_ticket: bool
    fingerprint: str


def preview(
    template: Template, comparison: Comparison, last: date | None, *, by: Identity, context: Context
) -> Pending:
    """Sort the new services into those that are ready and those that wait."""
    last = last or context.today
    if not date.fromisoformat(template["since"]) <= last <= context.today:
        raise HandoverDateInvalid(field="to", first=template["since"], last=context.today)
    services = [service for service in comparison.new if service["date"] <= last.isoformat()]
    people = context.store.replicas.people(list_people(services))
    left_off_ids = context.store.left_off_names.ids()
    reasons = {
        key: find_reason(people.get(key), template, left_off_ids, by, context.today)
        for key in list_people(services)
    }
    ready = []
    waiting: dict[tuple[str, Reason], int] = {}
    for service in services:
        key = service["volunteer_id"]
        is_handed_over = row_key(service) in comparison.handed_over_elsewhere
        reason: Reason | None = "handed_over" if is_handed_over else reasons[key]
        if reason:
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


def describe_pending(
    template: Template, pending: Pending, read_figures: FiguresReader, *, context: Context
) -> FileContents:
    """Return the contents that the next hand-over's file would have."""
    people = {key: pending.people[key] for key in list_people(pending.ready)}
    return describe_services(template, pending.ready, people, context.today, read_figures)


def count_imported_minutes(template: Template, last: date, read_figures: FiguresReader) -> int:
    """Count the imported minutes of a template's period, which no hand-over has.

    Raises TableTooLong.
    """
    days = DateRange(date.fromisoformat(template["since"]), last)
    return read_figures(template["organisation_id"], days, "person").table.total.imported_minutes


def needs_ticket(template: Template, people: Iterable[Document], by: Identity) -> bool:
    """Return whether the file would have the ID number of any of these people."""
    if not has_identity_column(template["columns"]):
        return False
    return any(_find_missing_number(person, by) is None for person in people)


def find_reason(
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
