"""List and read back-entries and correction requests, and the entries concerned."""

from collections.abc import Iterator, Sequence
from typing import Any, NamedTuple

from services.hours.context import Context
from services.hours.core.access.views import COORDINATOR, log_read
from services.hours.core.ledger.domain.journal_types import Journal
from services.hours.core.ledger.domain.refusals import NoSuchJournal
from services.hours.core.ledger.views import (
    StatementEntry,
    clean_records,
    name_people,
    serialise_entry,
)
from services.hours.core.replicas.views import with_organisations, with_people
from services.hours.oversight.corrections.domain.back_entries import must_be_past_service
from services.hours.oversight.corrections.domain.records import Submission
from services.hours.oversight.corrections.domain.refusals import EitherLineOrShift, NoSuchShift
from services.hours.oversight.corrections.store.submissions import Submissions
from services.hours.store import Store
from shared.security.auth import Identity
from shared.sole_decisions.waivers import has_no_colleague
from shared.storage.mongo import Document

READER = "organiser"


class NamedSubmission(Submission):
    """A submission as pages and the API show it."""

    names: dict[str, str | None]  # of everyone involved, by id
    people: dict[str, Document]  # the volunteer's profile, by id


class SubmissionFilter(NamedTuple):
    """A filter on organisation subtree, status and whether the caller can decide the request.

    ``waiting`` leaves out the caller's own hours and whatever she submitted or checked, unless she
    has no colleague.
    """

    organisation_id: str | None = None
    status: str | None = None
    waiting: bool = False


def list_submissions(
    filters: SubmissionFilter,
    cursor: str | None,
    limit: int,
    *,
    by: Identity,
    repository: Submissions,
    context: Context,
) -> dict[str, Any]:
    """Return a page of the requests in the caller's scope as organiser, newest first.

    Raises NoSuchOrganisation, OutOfScope, CursorInvalid.
    """
    store = context.store
    paths = _paths_in_scope(filters, by, store)
    leaves_out_own = filters.waiting and not has_no_colleague(by, context)
    reviewer_id = by.volunteer_id if leaves_out_own else None
    rows, next_cursor = repository.list_for_review(
        paths, filters.status, reviewer_id, cursor, limit
    )
    return {"items": list(_with_names(rows, store)), "next_cursor": next_cursor}


def list_own_submissions(
    cursor: str | None, limit: int, *, by: Identity, repository: Submissions, context: Context
) -> dict[str, Any]:
    """Return a page of the caller's own requests, newest first. Raises CursorInvalid."""
    rows, next_cursor = repository.list_for_volunteer(by.volunteer_id, cursor, limit)
    return {"items": _as_own(rows, context), "next_cursor": next_cursor}


def read_submission(
    key: str, *, by: Identity, repository: Submissions, context: Context
) -> NamedSubmission:
    """Return one request, for its volunteer or an organiser in scope.

    Raises NoSuchBackEntry, NoSuchCorrection, OutOfScope.
    """
    store = context.store
    record = repository.get(key)
    if record["volunteer_id"] != by.volunteer_id:
        by.must_reach(READER, store.replicas.path_of(record))
    log_read([record["volunteer_id"]], by, context=context)
    return serialise_for(by, record, context)


def serialise_for(reader: Identity, record: Submission, context: Context) -> NamedSubmission:
    """Return the record with the names that this reader, its volunteer or staff, may see."""
    if record["volunteer_id"] == reader.volunteer_id:
        return _as_own([record], context)[0]
    return serialise_submission(record, store=context.store)


def serialise_submission(record: Submission, *, store: Store) -> NamedSubmission:
    """Return the record with the names of the people involved."""
    return next(_with_names([record], store))


def _paths_in_scope(filters: SubmissionFilter, by: Identity, store: Store) -> Sequence[str]:
    role = "coordinator" if filters.waiting else READER
    paths = by.paths(role)
    if filters.organisation_id:
        organisation = store.replicas.known_organisation(filters.organisation_id)
        by.must_reach(role, organisation["path"])
        paths = [organisation["path"]]
    return paths


def _with_names(rows: Sequence[Submission], store: Store) -> Iterator[NamedSubmission]:
    people = store.replicas.people({person_id for row in rows for person_id in _involved_ids(row)})
    for row in rows:
        names = {
            person_id: people.get(person_id, {}).get("name") for person_id in _involved_ids(row)
        }
        volunteer = {row["volunteer_id"]: people.get(row["volunteer_id"], {})}
        yield {**row, "names": names, "people": volunteer}


def _as_own(rows: Sequence[Submission], context: Context) -> list[NamedSubmission]:
    """Return a volunteer's requests as she reads them: without other people's hidden names."""
    named = list(_with_names(clean_records(rows, context), context.store))
    names = name_people({key for row in rows for key in _involved_ids(row)}, context)
    for row in named:
        others = row["names"].keys() - {row["volunteer_id"]}
        row["names"].update({key: names.get(key) for key in others})
    return named


def _involved_ids(row: Submission) -> Iterator[str]:
    yield row["volunteer_id"]
    yield row["filed_by"]
    for step in (row.get("check"), row.get("decision")):
        if step:
            yield step["by"]


def get_correction_subject(
    journal_id: str, shift_id: str, *, by: Identity, store: Store
) -> Document:
    """Return the title and times of the caller's entry, or of a shift with a missing entry.

    Exactly one of the ids must be "". Raises EitherLineOrShift, NoSuchJournal, NoSuchShift.
    """
    if bool(journal_id) == bool(shift_id):
        raise EitherLineOrShift
    if journal_id:
        journal = store.journals.find(journal_id)
        if journal is None or journal.get("volunteer_id") != by.volunteer_id:
            raise NoSuchJournal
        return {**journal, "journal_id": journal_id, "shift_id": None}
    activity = store.replicas.activity_for_shift(shift_id)
    if activity is None:
        raise NoSuchShift
    times = next(shift for shift in activity["shifts"] if shift["shift_id"] == shift_id)
    return {
        "journal_id": None,
        "shift_id": shift_id,
        "activity_title": activity["title"],
        "organisation_path": activity["organisation_path"],
        "attendance_id": None,
        "shift_start": times["start"],
        "shift_end": times["end"],
        "check_in_at": times["start"],
        "check_out_at": times["end"],
    }


def must_accept_hours(shift_id: str, *, context: Context) -> None:
    """Refuse a shift for which nobody can add hours now, so that a form can say so at once.

    An unknown shift passes. Raises as ``must_be_past_service`` does.
    """
    if activity := context.store.replicas.activity_for_shift(shift_id):
        must_be_past_service(activity, shift_id, context.clock())


def read_credit(
    key: str, *, by: Identity, context: Context, language: str
) -> tuple[Document, Journal]:
    """Return (statement entry, journal); the entry's ``reversed_by`` is its reversal or None.

    Raises NoSuchJournal, OutOfScope.
    """
    journal = context.store.journals.find(key)
    if journal is None:
        raise NoSuchJournal
    by.must_reach(COORDINATOR, context.store.replicas.path_of(journal))
    log_read([journal["volunteer_id"]], by, context=context)
    chain = context.store.journals.chains([journal["attendance_id"]])
    reversal = next((other for other in chain if other.get("reverses") == key), None)
    line = {**serialise_entry(journal, context.zone, language), "reversed_by": reversal}
    entries = with_organisations(
        with_people([line], store=context.store), "organisation_id", store=context.store
    )
    return entries[0], journal


def entry_for_correction(
    request: Submission, *, context: Context, language: str
) -> StatementEntry | None:
    """Return the statement entry that a correction request refers to, if there is one."""
    journal = context.store.journals.find(request["journal_id"]) if request["journal_id"] else None
    return serialise_entry(journal, context.zone, language) if journal else None
