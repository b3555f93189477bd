"""Apply the hours service's events to nominations."""

from collections.abc import Sequence
from contextlib import suppress
from datetime import datetime
from functools import partial

from services.registers.cases.awards.nominations import NOMINATIONS
from services.registers.context import Context
from services.registers.domain.awards import PENDING
from shared.cases import SYSTEM, CaseChange, CaseRepository
from shared.cases.refusals import NoSuchCase, StepTaken
from shared.contracts.envelope import Event
from shared.contracts.hours_rewards import ServiceSummarised


def update_nominations(events: Sequence[Event], *, context: Context) -> None:
    """Store service summaries, and revoke awards whose honour was revoked. Safe to rerun."""
    nominations = CaseRepository(NOMINATIONS, context)
    for event in events:
        data = event["data"]
        with suppress(NoSuchCase, StepTaken):  # not from a round, or already revoked
            if event["type"] == ServiceSummarised.type:
                nominations.update(data["nomination_id"], partial(_store_summary, event), by=SYSTEM)
            else:
                nominations.apply(
                    data["honour_id"], "revoke", {"reason": data["reason"]}, by=SYSTEM
                )


def _store_summary(event: Event, change: CaseChange) -> None:
    record, summary = change.record, event["data"]
    if summary["request"] == record["summary_request"] and record["status"] in PENDING:
        personal = ("star", "trainings", "sex", "birth_date") if record["volunteer_id"] else ()
        record |= {name: summary[name] for name in ("minutes", "training_minutes", *personal)}
        record["service_as_of"] = datetime.fromisoformat(event["time"])
