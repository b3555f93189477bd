"""Publish approved and reversed imports to the hours service, one event per volunteer.

Each batch is a transaction, so a restarted worker continues where the last one stopped.
"""

from collections.abc import Iterator, Sequence
from functools import partial

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.domain.earlier_hours.records import HoursImport, VolunteerRows
from services.volunteers.operations.earlier_hours.importer import HoursImporter
from services.volunteers.store.earlier_hours import EarlierHours
from shared.contracts.volunteers_imports import EarlierHoursDecided
from shared.imports.processing import run_next
from shared.storage.outbox import outbox_entry

PEOPLE_PER_BATCH, _ROWS_PER_BATCH = 50, 2_000


def import_hours(*, context: Context) -> None:
    """Publish pending approvals and reversals, then validate the uploaded spreadsheets.

    In that order, validation knows which rows have been imported already.
    """
    store = context.store
    while True:
        if store.earlier_hours.has_running():
            store.transaction(partial(_publish_batch, context))
        elif not run_next(HoursImporter(context), database=store.database, clock=context.clock):
            return


def _publish_batch(context: Context, session: ClientSession) -> None:
    repository = context.store.earlier_hours
    if not (record := repository.lock_running(session)):
        return
    step = _approve_batch if record["status"] == "approving" else _reverse_batch
    groups = step(record, repository, session)
    common = {
        "import_id": record["_id"],
        "organisation_id": record["organisation_id"],
        "organisation_path": context.store.organisations.get(record["organisation_id"])["path"],
        "source": record["source"],
        "submitted_by": record["submitters"][0],
        "reason": record["decisions"][-1]["reason"],
        "time_credits": record["decisions"][-1].get("time_credits", False),
    }
    events = {
        group["_id"]: outbox_entry(
            EarlierHoursDecided,
            group["volunteer_id"],
            {
                **common,
                "volunteer_id": group["volunteer_id"],
                "rows": group["rows"],
                "approved_by": group["approved_by"],
            },
            at=context.clock(),
        )
        for group in groups
    }
    repository.save_step(record, groups, events, session)


def _approve_batch(
    record: HoursImport, repository: EarlierHours, session: ClientSession
) -> list[VolunteerRows]:
    """Approve the next volunteers' rows, except those that another import has brought since."""
    key, approver = record["_id"], record["decisions"][-1]["by"]
    own = repository.record_ids([approver]).get(approver, [approver])
    groups = list(
        _limit_rows(repository.with_status(key, "pending", own, PEOPLE_PER_BATCH, session))
    )
    if not groups:
        has_own_rows = repository.with_status(key, "pending", [], 1, session)
        record["status"] = "pending" if has_own_rows else "approved"
    records = repository.record_ids([group["volunteer_id"] for group in groups])
    imported = repository.approved_periods(records, session)
    for group in groups:
        group["status"], group["approved_by"] = "approved", approver
        if (known := imported.get(group["volunteer_id"])) is None:  # erased since the upload
            group["rows"] = []
            continue
        submitted = _minutes(group)
        group["rows"] = [row for row in group["rows"] if row["key"] not in known]
        record["credited_people"] += bool(group["rows"])
        record["credited_minutes"] += _minutes(group)
        record["repeated_minutes"] += submitted - _minutes(group)
    return groups


def _reverse_batch(
    record: HoursImport, repository: EarlierHours, session: ClientSession
) -> list[VolunteerRows]:
    approved = repository.with_status(record["_id"], "approved", [], PEOPLE_PER_BATCH, session)
    if not (groups := list(_limit_rows(approved))):
        record["status"] = "reversed"
    for group in groups:
        group["status"] = "reversed"
        record["credited_people"] -= 1
        record["credited_minutes"] -= _minutes(group)
    return groups


def _limit_rows(groups: Sequence[VolunteerRows]) -> Iterator[VolunteerRows]:
    """Yield volunteers' groups of rows until one transaction's worth is reached."""
    rows = 0
    for group in groups:
        yield group
        if (rows := rows + len(group["rows"])) >= _ROWS_PER_BATCH:
            return


def _minutes(group: VolunteerRows) -> int:
    return sum(row["minutes"] for row in group["rows"])
