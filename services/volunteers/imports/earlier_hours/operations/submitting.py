"""Store the checked rows of a file as an import that awaits approval.

A staged record has ``volunteer_id``, ``rows`` (its new amounts), ``caption`` (a hash of the table's
title) and ``compared_with`` (see dependencies.py). It has ``person`` if a profile is to be created,
and ``written_as`` if the user chose her (see earlier_choices.py).
A time bank's record has ``bank``, which is None unless the row brings a balance, and a summary's
has ``total``. A record with ``repeats`` only lists the ``keys`` that the file shares with that
group of an earlier import.
"""

from collections.abc import Iterable, Iterator, Sequence

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.core.registration.operations.newcomers import add_newcomer
from services.volunteers.imports.earlier_hours.domain import (
    EarlierRow,
    HoursImport,
    Repeat,
)
from services.volunteers.imports.earlier_hours.store import GroupDetails
from services.volunteers.imports.import_undo.operations.recording import Recorder
from shared.imports.importer import Entry
from shared.imports.jobs import record_outdated, submitters
from shared.parsing.identity_numbers import redact
from shared.refusal import Refusal
from shared.storage.mongo import Document

_MAX_COMBINED = 10  # amounts in a staged record, so that a batch of them fits in a transaction


def _add_details(details: GroupDetails, record: Document) -> None:
    """Copy what a staged record says about its volunteer's group."""
    if "compared_with" in record:
        details["compared_with"] = record["compared_with"]
    if "bank" in record:
        details["is_banked"] = True
    if record.get("bank"):
        details["bank"] = record["bank"]
    if "total" in record:
        details["total"] = record["total"]


def _can_join(first: Document, second: Document) -> bool:
    """Check for two records of a known volunteer that differ only in their amounts."""
    if "person" in first or len(first["rows"]) + len(second["rows"]) > _MAX_COMBINED:
        return False
    return first | {"rows": None} == second | {"rows": None}


def join_entries(entries: Iterable[Entry]) -> Iterator[Entry]:
    """Join a volunteer's consecutive rows, which are stored in one document anyway."""
    held: Entry | None = None
    for entry in entries:
        if held and _can_join(held.record, entry.record):
            record = held.record | {"rows": held.record["rows"] + entry.record["rows"]}
            held = Entry([], record, held.rows + entry.rows)
            continue
        if held:
            yield held
        held = entry
    if held:
        yield held


def submit_records(
    records: Sequence[Document], job: Document, context: Context, session: ClientSession
) -> None:
    """Add the rows to the import, which awaits approval, and store its new people."""
    rows: dict[str, list[EarlierRow]] = {}
    captions: dict[str, set[str]] = {}
    spellings: dict[str, set[str]] = {}
    details: dict[str, GroupDetails] = {}
    repeats = (
        (
            row["repeats"],
            Repeat(import_id=job["_id"], volunteer_id=row["volunteer_id"], keys=row["keys"]),
        )
        for row in records
        if "repeats" in row
    )
    context.store.earlier_hours.note_repeats(repeats, session)
    records = [record for record in records if record.get("rows") or record.get("bank")]
    recorder = Recorder(job, context, session)
    ids = _add_people(records, job, context, session, recorder)
    recorder.note_hours()
    recorder.save()
    for record in records:
        if key := ids.get(record["volunteer_id"], record["volunteer_id"]):
            rows.setdefault(key, []).extend(record["rows"])
            captions.setdefault(key, set()).add(record.get("caption", ""))
            if "written_as" in record:
                spellings.setdefault(key, set()).add(record["written_as"])
            _add_details(details.setdefault(key, {}), record)
    if rows:
        submitted = _build_import(job, context)
        context.store.earlier_hours.submit(submitted, rows, captions, spellings, details, session)


def _build_import(job: Document, context: Context) -> HoursImport:
    record: HoursImport = {
        "_id": job["_id"],
        "organisation_id": job["organisation_id"],
        "organisation_path": job["organisation_path"],
        "source": job["source"],
        "file_name": redact(job["file_name"]),
        "submitters": submitters(job),
        "submitted_at": context.clock(),
        "summary": job["summary"].copy(),
        "status": "pending",
        "decisions": [],
        "credited_people": 0,
        "credited_minutes": 0,
        "repeated_minutes": 0,
    }
    if "depends_on" in record["summary"]:  # a stored preview may lack it
        record["depends_on"] = record["summary"].pop("depends_on")
    return record


def _add_people(
    records: Sequence[Document],
    job: Document,
    context: Context,
    session: ClientSession,
    recorder: Recorder,
) -> dict[str, str | None]:
    """Map each provisional id to the stored one, or to None if her organisation has closed."""
    ids: dict[str, str | None] = {}
    newcomers = {row["volunteer_id"]: row["person"] for row in records if "person" in row}
    for key, person in newcomers.items():
        try:
            stored_id = add_newcomer(person, context, session)
            recorder.note_newcomer(key, stored_id)
            ids[key] = stored_id
        except Refusal:
            ids[key] = None
            record_outdated(context.store.database, job["_id"], person["name"], session)
    return ids
