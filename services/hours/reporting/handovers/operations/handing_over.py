"""Record a hand-over, download it, and undo it.

A hand-over stores its lines, but not its file, which is built again for each download.

ID numbers are not stored in this service. They arrive with the request, in a short-lived signed
ticket (shared/security/identity_tickets.py).
"""

from collections.abc import Mapping, Sequence
from datetime import date
from typing import NamedTuple

from pymongo.client_session import ClientSession
from pymongo.errors import DuplicateKeyError

from services.hours.benefits.certificates.domain.period import DateRange
from services.hours.context import Context
from services.hours.reporting.handovers.domain.corrections import Line
from services.hours.reporting.handovers.domain.refusals import (
    MAX_SERVICES,
    HandoverTooLong,
    HandoverUndone,
    IdentityTicketMissing,
    NobodyLeftInHandover,
    NoSuchHandover,
    NothingToHandOver,
    PendingHoursChanged,
    TemplateNotConfirmed,
)
from services.hours.reporting.handovers.domain.rows import FiguresReader
from services.hours.reporting.handovers.domain.services import (
    Service,
    count_times,
    list_people,
    sum_minutes,
)
from services.hours.reporting.handovers.operations.comparison import compare, load_nameable_people
from services.hours.reporting.handovers.operations.files import (
    FileContents,
    FilledFile,
    build_file,
    check_file_count,
    describe_services,
    log_download,
)
from services.hours.reporting.handovers.operations.pending import needs_ticket, preview
from services.hours.reporting.handovers.operations.templates import get_template
from services.hours.reporting.handovers.store import Handover, Template, Undoing
from shared.ids import command_id, id_from
from shared.security.auth import Identity
from shared.security.identity_tickets import TICKET_FIELD, IdentityNumber
from shared.storage.mongo import Document

Numbers = Mapping[str, IdentityNumber]


class HandoverRequest(NamedTuple):
    """The last day to include, the ``fingerprint`` of the preview, and a ticket's ID numbers."""

    last: date | None = None
    fingerprint: str | None = None
    numbers: Numbers | None = None


class Contents(NamedTuple):
    """A hand-over with those of its lines that a new download may have."""

    handover: Handover
    template: Template
    lines: list[Line]
    people: Mapping[str, Document]
    omitted_people: int


def hand_over(
    template_id: str, request: HandoverRequest, *, by: Identity, context: Context
) -> Handover:
    """Record the new services as handed over, all or none. A retry returns the same hand-over."""
    template = get_template(template_id, by=by, context=context)
    handover_id = command_id()
    if existing := context.store.handovers.find(handover_id):
        return existing
    pending = preview(template, compare(template, context), request.last, by=by, context=context)
    # With nothing ready, skip this check so that ``check_size`` raises NothingToHandOver.
    if pending.ready and request.fingerprint not in (None, pending.fingerprint):
        raise PendingHoursChanged
    services = pending.ready
    if pending.needs_ticket:
        numbers = require_numbers(request.numbers)
        # People whose ID number is not in the ticket are left out. Their services stay new, and
        # they are added to ``waiting_people`` below.
        if not template["includes_unidentified"]:
            services = [service for service in services if service["volunteer_id"] in numbers]
    check_size(template, services)
    people_count = len(list_people(services))
    handover = Handover(
        _id=handover_id,
        template_id=template_id,
        by=by.volunteer_id,
        at=context.clock(),
        first_date=min(service["date"] for service in services),
        last_date=max(service["date"] for service in services),
        people=people_count,
        services=count_times(services),
        minutes=sum_minutes(services),
        waiting_people=len(pending.waiting) + len(list_people(pending.ready)) - people_count,
    )
    return _save(handover, template, services, context)


def check_size(template: Template, services: Sequence[Service]) -> None:
    """Raise NothingToHandOver, HandoverTooLong or TooManyActivityFiles."""
    if not services:
        raise NothingToHandOver
    if len(services) > MAX_SERVICES:
        raise HandoverTooLong(most=f"{MAX_SERVICES:,}")
    check_file_count(template, services)


def _save(
    handover: Handover, template: Template, services: Sequence[Service], context: Context
) -> Handover:
    """Store the hand-over with its lines. Raises PendingHoursChanged.

    ``lock`` fails if a colleague has just handed hours over, or edited the template.
    """
    store = context.store
    lines: list[Line] = [
        {
            **service,
            "_id": id_from(handover["_id"], service["attendance_id"]),
            "template_id": template["_id"],
            "handover_id": handover["_id"],
            "settled": [],
        }
        for service in services
    ]

    def write(session: ClientSession) -> None:
        if not store.handover_templates.lock(template, session):
            raise PendingHoursChanged
        store.handovers.add(handover, lines, session)

    try:
        store.transaction(write)
    except (DuplicateKeyError, PendingHoursChanged) as error:
        if existing := store.handovers.find(handover["_id"]):  # a concurrent retry was first
            return existing
        raise PendingHoursChanged from error
    return handover


def get_handover(handover_id: str, *, by: Identity, context: Context) -> tuple[Handover, Template]:
    """Return a hand-over and its template. Raises NoSuchHandover, OutOfScope."""
    handover = context.store.handovers.find(handover_id)
    if handover is None:
        raise NoSuchHandover
    return handover, get_template(handover["template_id"], by=by, context=context)


def get_contents(handover_id: str, *, by: Identity, context: Context) -> Contents:
    """Load the lines, without the people who have since been deleted or left off shared lists."""
    handover, template = get_handover(handover_id, by=by, context=context)
    lines = context.store.handovers.lines_of(handover_id)
    people = load_nameable_people(list_people(lines), context)
    kept = [line for line in lines if line["volunteer_id"] in people]
    return Contents(handover, template, kept, people, len(list_people(lines)) - len(people))


def describe_handover(
    contents: Contents, read_figures: FiguresReader, *, context: Context
) -> FileContents:
    """Return the contents that a new download of a hand-over would have."""
    handover, template, lines, people, _ = contents
    days = DateRange(*map(date.fromisoformat, (handover["first_date"], handover["last_date"])))
    filled_on = handover["at"].astimezone(context.zone).date()
    return describe_services(template, lines, people, filled_on, read_figures, days=days)


def download(
    contents: Contents,
    numbers: Numbers | None,
    read_figures: FiguresReader,
    *,
    by: Identity,
    context: Context,
) -> FilledFile:
    """Fill the template as it is set up today with the minutes handed over, and log that."""
    handover, template, lines, people, _ = contents
    if "undone" in handover:
        raise HandoverUndone
    if not template["is_confirmed"]:
        raise TemplateNotConfirmed
    if not lines:
        raise NobodyLeftInHandover
    if needs_ticket(template, people.values(), by):
        require_numbers(numbers)
    filled = describe_handover(contents, read_figures, context=context)
    file = build_file(template, filled, numbers or {}, by=by, context=context)
    log_download(template, filled, file, by=by, context=context)
    return file


def undo_handover(handover_id: str, *, by: Identity, context: Context) -> Handover:
    """Make a hand-over's services new again. Undoing it twice changes nothing."""
    get_handover(handover_id, by=by, context=context)
    undoing = Undoing(by=by.volunteer_id, at=context.clock())
    store = context.store
    store.transaction(lambda session: store.handovers.undo(handover_id, undoing, session))
    return get_handover(handover_id, by=by, context=context)[0]


def require_numbers(numbers: Numbers | None) -> Numbers:
    if numbers is None:
        raise IdentityTicketMissing(field=TICKET_FIELD)
    return numbers
