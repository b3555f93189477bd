"""Counts of the items awaiting a user's decision, by kind."""

from dataclasses import dataclass

from services.hours.anomalies.store import FindingFilter
from services.hours.anomalies.views import findings_in_scope
from services.hours.context import Context
from services.hours.corrections.store import Submissions
from services.hours.corrections.views import SubmissionFilter, list_submissions
from services.hours.extra_hours.views import list_pending_approvals
from services.hours.notices.cases import OBJECTIONS
from services.hours.recognition.cases.stars import STARS
from services.hours.rules.views import rules_to_confirm
from services.hours.transfers.cases import TRANSFERS
from shared.cases import (
    CaseRepository,
    CaseType,
)
from shared.security.auth import Identity
from shared.storage.mongo import Document

MAX_COUNT = 99


@dataclass(frozen=True, slots=True)
class PendingCount:
    """The number of pending items of one kind; ``more`` is true if the count was capped."""

    kind: str
    count: int
    more: bool


def count_pending_decisions(by: Identity, *, context: Context) -> list[PendingCount]:
    """Count the items the caller can decide as a coordinator, and the correction requests they can
    check as an organiser. Each count is capped at 99.
    """
    limit, store = MAX_COUNT + 1, context.store

    def count_cases(kind: CaseType) -> list[Document]:
        page = CaseRepository(kind, context).page(by=by, state=kind.initial_state, limit=limit)
        return list(page["items"])

    def count_submissions(
        repository: Submissions, state: str, *, waiting: bool = True
    ) -> list[Document]:
        query = SubmissionFilter(None, state, waiting=waiting)
        page = list_submissions(query, None, limit, by=by, repository=repository, store=store)
        return list(page["items"])

    checks = count_submissions(store.corrections, "filed", waiting=False)
    pending = {
        "checks": [
            correction for correction in checks if correction["volunteer_id"] != by.volunteer_id
        ]
    }
    if by.has("coordinator"):
        open_findings = FindingFilter((), None, "open")
        pending |= {
            "approvals": list_pending_approvals(by, None, limit, store=store)["items"],
            "objections": count_cases(OBJECTIONS),
            "back_entries": count_submissions(store.back_entries, "filed"),
            "corrections": count_submissions(store.corrections, "checked"),
            "stars": count_cases(STARS),
            "transfers": count_cases(TRANSFERS),
            "findings": findings_in_scope(None, open_findings, None, limit, by=by, store=store)[
                "items"
            ],
            "rules": rules_to_confirm(by, context.today, limit, store=store),
        }
    return [
        PendingCount(kind, min(len(rows), MAX_COUNT), len(rows) > MAX_COUNT)
        for kind, rows in pending.items()
    ]
