"""Keep the service summaries of pending nominations current, as the hours service reports them.

A nomination numbers its requests in ``summary_request``, and ignores the replies to earlier ones.
``service_as_of`` is the time of the stored summary. While it is None, a nomination with linked
volunteers cannot be published or awarded.
"""

from collections.abc import Iterable, Sequence
from contextlib import suppress
from datetime import datetime
from functools import partial

from services.registers.context import Context
from services.registers.records.awards.cases.nominations import NOMINATIONS, request_summary
from services.registers.records.awards.domain import PENDING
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


def refresh_summaries(
    volunteer_ids: Iterable[str], context: Context, *, may_have_fallen: bool = False
) -> None:
    """Request the totals again for these people's pending nominations. Safe to rerun.

    Totals that may have fallen are not relied on until the new ones arrive.
    """

    def refresh(change: CaseChange) -> None:
        if change.record["status"] in PENDING:
            request_summary(change)
            if may_have_fallen:
                change.record["service_as_of"] = None

    for key in context.store.awards.pending_nominations_of(volunteer_ids):
        CaseRepository(NOMINATIONS, context).update(key, refresh, by=SYSTEM)


def _store_summary(event: Event, change: CaseChange) -> None:
    record = change.record
    summary = event["data"]
    if summary["request"] == record["summary_request"] and record["status"] in PENDING:
        personal = ("star", "trainings", "sex", "birth_date") if record["volunteer_id"] else ()
        record |= {name: summary[name] for name in ("minutes", "training_minutes", *personal)}
        record["service_as_of"] = datetime.fromisoformat(event["time"])
