"""Issue certificates at the counter, for volunteers who do not create their own.

A coordinator of the volunteer's organisation gets the same certificates as the volunteer would,
with the coordinator's name on them and an entry in the volunteer's access log.

A print is the batch of certificates that a coordinator issued together. Only that coordinator may
read its summary or download its PDF.
"""

from collections.abc import Sequence
from datetime import date, datetime, timedelta
from typing import NamedTuple, TypedDict

from pymongo.client_session import ClientSession
from pymongo.errors import DuplicateKeyError

from services.hours.benefits.certificate_printing.domain import (
    MAX_PRINTED_CERTIFICATES,
    MAX_PRINTED_ENTRIES,
    RETENTION_DAYS,
    SKIP_REASONS,
    NoSuchPrint,
    Print,
    PrintDrafts,
    PrintRequest,
    PrintTooLong,
    Skipped,
)
from services.hours.benefits.certificates.domain.certificate import Certificate, CertificateRequest
from services.hours.benefits.certificates.domain.lines import first_imported_day, stated_period
from services.hours.benefits.certificates.domain.period import DateRange
from services.hours.benefits.certificates.domain.previews import (
    fingerprint_drafts,
    must_match_preview,
)
from services.hours.benefits.certificates.domain.rate_limits import ISSUE_LIMIT
from services.hours.benefits.certificates.domain.refusals import (
    CertificateNoLongerValid,
    IssuerNotReplicated,
)
from services.hours.benefits.certificates.operations.gathering import Gathered, gather_services
from services.hours.benefits.certificates.operations.issuing import (
    draft_certificates,
    sign_certificates,
)
from services.hours.benefits.certificates.operations.protected_names import hide_printers
from services.hours.benefits.certificates.operations.verification import (
    current_states,
    select_valid,
    withhold_protected,
)
from services.hours.context import Context
from services.hours.core.access.operations import count_attempt
from services.hours.core.replicas.domain import NoSuchVolunteer, NotActive
from shared.contracts.hours_people import HoursViewed
from shared.ids import command_id, id_from
from shared.refusal import Refusal
from shared.security.auth import Identity
from shared.storage.mongo import Document
from shared.storage.outbox import outbox_entry

_LATEST_PRINTS = 3
_NAMED_CERTIFICATES = 3


def print_certificates(
    request: PrintRequest, *, by: Identity, context: Context, reuses_same: bool = False
) -> Print:
    """Issue the certificates atomically; retrying the command returns the same print.

    A page that is opened again sends a new command. With ``reuses_same``, a valid certificate that
    the caller printed today with the same content is printed again under its number.

    People who cannot get one are listed as skipped. If nobody gets one, the reason is raised: one
    of SKIP_REASONS. Also raises NoSuchVolunteer, OutOfScope, CertificatePeriodInvalid,
    PrintTooLong, IssuerNotReplicated, CertificatePreviewOutdated and TooManyCertificates.
    """
    store = context.store
    print_id = command_id()
    at = context.clock()
    people = load_people(request.volunteer_ids, by=by, context=context)
    if existing := store.prints.find(print_id, by.volunteer_id):
        return existing
    request = _close_period(request, context.today)
    count_attempt(ISSUE_LIMIT, by.volunteer_id, store=store, at=at)
    drafts, skipped = draft_print(request, people, by=by, context=context)
    # If the request comes from a preview, refuse it when the drafts have changed since.
    must_match_preview(drafts, request.fingerprint)
    fingerprints = [fingerprint_drafts([draft]) for draft in drafts]
    recent = (
        store.prints.list_latest(by.volunteer_id, at - timedelta(days=1)) if reuses_same else []
    )
    numbers = _find_valid_numbers(set(fingerprints), recent, context)
    new = {
        key: draft for key, draft in zip(fingerprints, drafts, strict=True) if key not in numbers
    }
    certificates = sign_certificates(
        [(draft, id_from(print_id, draft["volunteer_id"])) for draft in new.values()], store
    )
    numbers |= {key: row["_id"] for key, row in zip(new, certificates, strict=True)}
    record = Print(
        _id=print_id,
        by=by.volunteer_id,
        at=at,
        numbers=[numbers[key] for key in fingerprints],
        skipped=skipped,
        fingerprints=fingerprints,
    )
    for earlier in recent:
        if earlier["numbers"] == record["numbers"] and earlier["skipped"] == skipped:
            return earlier
    holder_ids = sorted({draft["volunteer_id"] for draft in drafts})
    return _save(record, certificates, holder_ids, context)


def _find_valid_numbers(
    fingerprints: set[str], prints: Sequence[Print], context: Context
) -> dict[str, str]:
    """Return, by fingerprint, the number of a valid certificate of these prints that has it."""
    printed = {
        number: fingerprint
        for record in prints
        for number, fingerprint in zip(
            record["numbers"], record.get("fingerprints", ()), strict=False
        )
        if fingerprint in fingerprints
    }
    if not printed:
        return {}
    store = context.store
    valid = select_valid(store.certificates.issued.find_many([*printed]), store)
    return {printed[row["_id"]]: row["_id"] for row in valid}


def draft_print(
    request: PrintRequest, people: Sequence[Document], *, by: Identity, context: Context
) -> PrintDrafts:
    """Draft the certificates of people whom the caller may read, without writing anything."""
    drafts, skipped = _draft_all(_close_period(request, context.today), people, context)
    printed_by = {"volunteer_id": by.volunteer_id, "name": _get_name(by, context)}
    printed: list[Certificate] = [{**draft, "printed_by": printed_by} for draft in drafts]
    hide_printers(printed, context.store)
    return PrintDrafts(printed, skipped)


def _close_period(request: PrintRequest, today: date) -> PrintRequest:
    """Validate the period, and end it today if it has no end. Raises CertificatePeriodInvalid."""
    last = request.last or today
    # ``has_imports`` selects the longer of two limits on the period's length. The office gets it
    # whether or not these people have imported hours.
    DateRange(request.first or last, last).must_be_certifiable(today, has_imports=True)
    return request._replace(last=last)


def _get_name(by: Identity, context: Context) -> str:
    name = (context.store.replicas.person(by.volunteer_id) or {}).get("name") or by.name
    if not name:
        raise IssuerNotReplicated
    return str(name)


def _draft_all(
    request: PrintRequest, people: Sequence[Document], context: Context
) -> tuple[list[Certificate], list[Skipped]]:
    drafts: list[Certificate] = []
    errors: dict[str, Refusal] = {}
    period = request.first or date.min, request.last or context.today
    wanted = CertificateRequest(*period, request.language, show_sex=request.show_sex)
    gathered = gather_services(wanted, [person["_id"] for person in people], context=context)
    for person in people:
        try:
            drafts += _draft_for(person, wanted, gathered[person["_id"]], context)
        except tuple(SKIP_REASONS) as error:
            errors[person["_id"]] = error
    if not drafts:
        # Nobody gets a certificate: raise the error that comes first in ``SKIP_REASONS``.
        raise min(errors.values(), key=lambda error: list(SKIP_REASONS).index(type(error)))
    entries = sum(len(draft["services"]) + len(draft.get("imported", ())) for draft in drafts)
    if len(drafts) > MAX_PRINTED_CERTIFICATES or entries > MAX_PRINTED_ENTRIES:
        raise PrintTooLong(certificates=MAX_PRINTED_CERTIFICATES, entries=MAX_PRINTED_ENTRIES)
    if not request.first:
        _start_at_earliest_hours(drafts, context)
    return drafts, [
        Skipped(volunteer_id=key, reason=SKIP_REASONS[type(error)]) for key, error in errors.items()
    ]


def _draft_for(
    person: Document, request: CertificateRequest, gathered: Gathered, context: Context
) -> list[Certificate]:
    """Draft a person's certificates, one for each issuing organisation."""
    if person["status"] != "active":
        raise NotActive
    return draft_certificates(request, person, gathered, context=context)


def _start_at_earliest_hours(drafts: Sequence[Certificate], context: Context) -> None:
    """Replace the placeholder ``date.min`` in ``from``. ISO dates compare correctly as strings."""
    imports = context.store.imported.active({draft["volunteer_id"] for draft in drafts})
    first_days = {row["_id"]: first_imported_day(row).isoformat() for row in imports}
    for draft in drafts:
        listed = (line["journal_id"] for line in draft.get("imported", ()))
        days = [first_days[key] for key in listed if key in first_days]
        draft["from"] = min([*days, *(line["date"] for line in draft["services"]), draft["to"]])


def _save(
    record: Print, certificates: Sequence[Certificate], holder_ids: list[str], context: Context
) -> Print:
    """Store the print with its new certificates, or return that of a concurrent retry."""
    store = context.store
    data = {"reader_id": record["by"], "volunteer_ids": holder_ids, "action": "certificate"}
    # This event makes the entry in each holder's access log.
    event = outbox_entry(HoursViewed, record["_id"], data, at=record["at"])

    def write(session: ClientSession) -> None:
        store.prints.add(record, event, session)
        store.replicas.must_be_active(holder_ids, session)
        if certificates:
            store.certificates.issued.add(certificates, session)

    try:
        store.transaction(write)
    except DuplicateKeyError:
        return get_print(record["_id"], record["by"], context=context)
    return record


class PrintedRow(TypedDict):
    number: str
    volunteer_id: str
    name: str
    first: str
    last: str
    served: list[str]
    minutes: int
    issuer: str
    state: str


class SkippedRow(TypedDict):
    volunteer_id: str
    name: str
    reason: str


class PrintSummary(TypedDict):
    print_id: str
    at: datetime
    items: list[PrintedRow]
    skipped: list[SkippedRow]


class LatestPrint(NamedTuple):
    record: Print
    names: list[str]  # of its first holders
    has_more: bool  # certificates, of holders who may not be among these


def load_people(volunteer_ids: Sequence[str], *, by: Identity, context: Context) -> list[Document]:
    """Return each volunteer once, in the given order. Raises NoSuchVolunteer, OutOfScope."""
    ids = list(dict.fromkeys(volunteer_ids))
    people = context.store.replicas.people(ids)
    if len(people) < len(ids):
        raise NoSuchVolunteer
    for person in people.values():
        by.must_reach("coordinator", person["organisation_path"])
    return [people[key] for key in ids]


def get_print(print_id: str, coordinator_id: str, *, context: Context) -> Print:
    """Return one of the coordinator's own prints. Raises NoSuchPrint."""
    record = context.store.prints.find(print_id, coordinator_id)
    if record is None:
        raise NoSuchPrint
    return record


def list_latest_prints(*, by: Identity, context: Context) -> list[LatestPrint]:
    """List the caller's latest prints that she can still download, newest first.

    As on a print's own page, a holder has her present name, and none outside the caller's scope.
    """
    store = context.store
    since = context.clock() - timedelta(days=RETENTION_DAYS)
    records = store.prints.list_latest(by.volunteer_id, since, _LATEST_PRINTS)
    first = [number for record in records for number in record["numbers"][:_NAMED_CERTIFICATES]]
    certificates = store.certificates.issued.find_many(first)
    people = store.replicas.people([row["volunteer_id"] for row in certificates])
    holders = {
        row["_id"]: person
        for row in certificates
        if (person := people.get(row["volunteer_id"]))
        and by.reaches("coordinator", person["organisation_path"])
    }
    latest = []
    for record in records:
        named = [holders[key] for key in record["numbers"][:_NAMED_CERTIFICATES] if key in holders]
        names = {person["_id"]: person["name"] for person in named}
        latest.append(LatestPrint(record, [*names.values()], len(named) < len(record["numbers"])))
    return latest


def prepare_print(print_id: str, *, by: Identity, context: Context) -> list[Certificate]:
    """Return the print's certificates that are still valid and whose holders are still active.

    Raises NoSuchPrint, OutOfScope, CertificateNoLongerValid (none is left), TooManyCertificates.

    The call counts towards the caller's rate limit and is written to the volunteers' access logs.
    """
    store = context.store
    record = get_print(print_id, by.volunteer_id, context=context)
    count_attempt(ISSUE_LIMIT, by.volunteer_id, store=store, at=context.clock())
    certificates = store.certificates.issued.find_many(record["numbers"])
    people = load_people([row["volunteer_id"] for row in certificates], by=by, context=context)
    active = {person["_id"] for person in people if person["status"] == "active"}
    valid = select_valid([row for row in certificates if row["volunteer_id"] in active], store)
    if not valid:
        raise CertificateNoLongerValid
    if others := sorted({row["volunteer_id"] for row in valid} - {by.volunteer_id}):
        store.reads.add(by.volunteer_id, others, context.clock())
    withhold_protected(valid, context)
    return valid


def summarise_print(record: Print, *, by: Identity, context: Context) -> PrintSummary:
    """List the certificates and the people left out. Raises OutOfScope."""
    certificates = context.store.certificates.issued.find_many(record["numbers"])
    ids = [row["volunteer_id"] for row in (*certificates, *record["skipped"])]
    names = {row["_id"]: row["name"] for row in load_people(ids, by=by, context=context)}
    states = current_states(certificates, store=context.store)
    items = [
        PrintedRow(
            number=row["_id"],
            volunteer_id=row["volunteer_id"],
            name=names[row["volunteer_id"]],
            first=row["from"],
            last=row["to"],
            served=stated_period(row),
            minutes=row["minutes"],
            issuer=row["issuer"]["name"],
            state=state,
        )
        for row, (state, _) in zip(certificates, states, strict=True)
    ]
    skipped = [SkippedRow(**row, name=names[row["volunteer_id"]]) for row in record["skipped"]]
    return {"print_id": record["_id"], "at": record["at"], "items": items, "skipped": skipped}
