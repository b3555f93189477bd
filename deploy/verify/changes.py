"""Find what has changed since a checkpoint, from the event histories and the ledgers' blocks."""

from collections.abc import Iterable
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from importlib import import_module

from deploy.verify.chain import journal_ids_in
from deploy.verify.readers import IMPORTED_KINDS, Databases, Document, published_events
from deploy.verify.scope import EVERYTHING, Checkpoint, Scope
from services.hours.core.ledger.domain.blocks import Head
from services.hours.core.ledger.domain.imported import IMPORTED_VOLUME
from services.hours.core.ledger.store.chains import LEDGERS, Ledger
from services.hours.oversight.ledger_audit.store.scans import blocks_after, heads
from shared.contracts.activities import AttendanceRecorded
from shared.contracts.catalogue import SERVICES
from shared.contracts.registers_visits import VisitHoursDecided
from shared.contracts.volunteers import OrganisationChanged, ProfilesMerged, ProfilesSeparated
from shared.contracts.volunteers_imports import EarlierHoursDecided
from shared.replicas.moves import may_have_moved
from shared.storage import outbox

_OVERLAP = timedelta(hours=1)
"""Allows for writes in progress, and for machines whose clocks differ."""
_MAX_JOURNALS = 200_000
"""More ids would not fit into a query."""
_CHANGING_HOURS = [
    contract.type
    for contract in (
        AttendanceRecorded,
        VisitHoursDecided,
        EarlierHoursDecided,
        ProfilesMerged,
        ProfilesSeparated,
    )
]


def take_checkpoint(databases: Databases, now: datetime, previous: Checkpoint | None) -> Checkpoint:
    """Return the checkpoint that a check starting now will reach. It precedes unsent events."""
    at = now - _OVERLAP
    for service in SERVICES:
        outboxes = import_module(f"services.{service}.store").OUTBOXES
        for collection in outbox.list_pending_collections(databases.of(service), outboxes):
            for record in outbox.pending(databases.of(service), collection, 1):
                # An event id starts with its Unix time, in eight hexadecimal digits.
                seconds = min(int(entry["id"][:8], 16) for entry in record[outbox.FIELD])
                at = min(at, datetime.fromtimestamp(seconds, UTC))
    if previous and previous.at <= now:
        at = max(at, previous.at)
    chains = (heads(databases.hours, ledger) for ledger in LEDGERS)
    return Checkpoint(at, {name: head for chain in chains for name, head in chain.items()})


def find_scope(databases: Databases, checkpoint: Checkpoint | None, now: datetime) -> Scope:
    """Return the changes, or everything if they cannot be listed or the clock was set back."""
    if checkpoint is None or checkpoint.at > now:
        return EVERYTHING
    journals, currency = (_read_new_journals(databases, ledger, checkpoint) for ledger in LEDGERS)
    if journals is None or currency is None:
        return EVERYTHING
    recent = replace(databases, scope=Scope(checkpoint))
    people = {event["data"]["volunteer_id"] for event in published_events(recent, _CHANGING_HOURS)}
    people |= {journal["volunteer_id"] for journal in journals}
    accounts = {line["account"] for journal in journals for line in journal["lines"]}
    issuers = sorted(account for account in accounts if account.startswith("issued:"))
    has_moves = may_have_moved(published_events(recent, [OrganisationChanged.type]))
    months = {name.rpartition(":")[2] for name in issuers}
    return Scope(
        checkpoint,
        volunteer_ids=_with_merged_profiles(databases, people),
        journal_ids=[journal["_id"] for journal in journals],
        issuers=issuers,
        volumes=_volumes_of(months),
        months=None if has_moves else sorted(months),
        currency_ids=[journal["_id"] for journal in currency],
        wallets=sorted({line["purse"] for journal in currency for line in journal["lines"]}),
        has_imports=has_moves or any(journal["kind"] in IMPORTED_KINDS for journal in journals),
    )


def _read_new_journals(
    databases: Databases, ledger: Ledger, checkpoint: Checkpoint
) -> list[Document] | None:
    """Return None if there are too many, or if a block or a journal is missing."""
    growth = sum(
        head.number - checkpoint.heads.get(chain, Head()).number
        for chain, head in heads(databases.hours, ledger).items()
    )
    blocks = list(blocks_after(databases.hours, ledger, checkpoint.heads))
    ids = list(journal_ids_in(blocks))
    if len(blocks) < growth or len(ids) > _MAX_JOURNALS:
        return None
    fields = ["kind", "volunteer_id", "lines.account", "lines.purse"]
    journals = list(databases.hours[ledger.journals].find({"_id": {"$in": ids}}, fields))
    return journals if len(journals) == sum(block.get("count", 0) for block in blocks) else None


def _with_merged_profiles(databases: Databases, people: set[str]) -> list[str]:
    merged = databases.volunteers["people"].find(
        {"merge_targets.0": {"$exists": True}}, ["merge_targets"]
    )
    groups = [{row["_id"], *row["merge_targets"]} for row in merged]
    while linked := [group for group in groups if group & people and group - people]:
        people = people.union(*linked)
    return sorted(people)


def _volumes_of(months: Iterable[str]) -> list[int]:
    """Return the volumes that can hold these months' journals, and that of imported hours.

    Accounts follow local months and volumes UTC, so "2026-01" gives 202512, 202601 and 202602.
    """
    numbers = {int(month[:4]) * 12 + int(month[5:]) - 1 for month in months if month[4:5] == "-"}
    near = {number + step for number in numbers for step in (-1, 0, 1)}
    return [IMPORTED_VOLUME, *sorted(number // 12 * 100 + number % 12 + 1 for number in near)]
