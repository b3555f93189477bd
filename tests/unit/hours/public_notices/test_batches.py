"""Grouping a block's credits into public notices.

A block is a group of ledger entries (journals) written together. A batch is the stored notice
that lists one organisation's new credits, so that members can object. Batches with the same id
would overwrite each other.
"""

from datetime import UTC, datetime

from services.hours.core.ledger.domain.journals import build_credit
from services.hours.core.ledger.domain.stints import Count, build_stint
from services.hours.core.rules.domain.values import Rules
from services.hours.oversight.public_notices.domain import build_batches
from shared.time.working_days import WorkingDays
from tests.unit.hours.attendances import ORGANISATION, ZONE, attendance


def test_credits_from_before_and_after_an_organisation_moved_are_all_stored():
    block = {"_id": "page", "at": datetime(2026, 5, 8, tzinfo=UTC)}
    journals = []
    for parent in ("old", "new"):
        data = attendance(name=parent, organisation_path=f"/{parent}/{ORGANISATION}/")
        journals.append(build_credit(build_stint(data, Rules(), ZONE), Count(60), 0, block["at"]))
    batches = build_batches(block, journals, Rules(), WorkingDays(), ZONE)
    by_id = {batch["_id"]: batch for batch in batches}
    listed = [line["journal_id"] for batch in by_id.values() for line in batch["lines"]]
    assert listed == [journal["_id"] for journal in journals]
