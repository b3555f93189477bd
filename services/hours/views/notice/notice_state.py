"""Determine whether credits are on public notice, held by an objection, or final.

A journal is one hours ledger entry: a credit of minutes or its reversal. Public notice is the
period in which members can object to credited hours before they become final.
"""

from collections.abc import Sequence
from datetime import datetime
from typing import NamedTuple

from services.hours.context import Context
from services.hours.domain.journal_types import Journal
from services.hours.domain.merges import noticed_id
from services.hours.domain.notice.batches import weighted_minutes
from services.hours.domain.visits import is_visit

NOTICE, HELD, FINAL = "notice", "held", "final"


class NoticeState(NamedTuple):
    """A credit's notice state. ``until`` is the notice's end; None until the notice is opened."""

    state: str
    until: datetime | None = None


def get_notice_states(journals: Sequence[Journal], *, context: Context) -> dict[str, NoticeState]:
    """Return the notice state of each credit by journal id; two round trips.

    Visits and journals that earn no time credits are omitted, because they are final at once.
    """
    book = context.store.rules.book()
    credit_ids = [
        noticed_id(journal)
        for journal in journals
        if journal["kind"] == "credit"
        and not is_visit(journal)
        and weighted_minutes(journal, book, context.zone) > 0
    ]
    if not credit_ids:
        return {}
    states = {}
    for batch in context.store.notices.batches_containing(credit_ids):
        for line in batch["lines"]:
            state = HELD if line["held"] else NOTICE
            states[line["journal_id"]] = NoticeState(state, batch["due"])
    unlisted = [key for key in credit_ids if key not in states]
    earned = (
        context.store.time_credit_journals.existing_ids([f"earn:{key}" for key in unlisted])
        if unlisted
        else set()
    )
    for key in unlisted:
        states[key] = NoticeState(FINAL if f"earn:{key}" in earned else NOTICE)
    return {
        journal["_id"]: states[key]
        for journal in journals
        if (key := noticed_id(journal)) in states
    }
