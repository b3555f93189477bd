"""Read the history of one attendance: its credits, reversals, objections and corrections."""

from typing import Any

from services.hours.context import Context
from services.hours.domain.journals import entry_of
from services.hours.domain.ledger.blocks import BLOCK
from services.hours.domain.refusals import NoSuchJournal
from services.hours.views.access import authorise_read
from services.hours.views.notice.becoming_final import progress_of
from services.hours.views.statement import line_of
from shared.auth import Identity


def chain_of(journal_id: str, by: Identity, *, context: Context, language: str) -> dict[str, Any]:
    """Return the history for the volunteer or one of their coordinators.

    ``steps`` are statement entries, oldest first; ``stands`` is the active credit or None;
    ``minutes`` is the current total; ``organisation`` is the recorder's name. Callers must not
    reveal who raised the ``objections``. Raises NoSuchJournal, OutOfScope.
    """
    attendance, _, entry = journal_id.rpartition("-")
    rows = context.store.journals.chains([attendance]) if attendance and entry.isdigit() else []
    chain = sorted((row for row in rows if row["kind"] != BLOCK), key=entry_of)
    if not any(row["_id"] == journal_id for row in chain):
        raise NoSuchJournal
    volunteer_id = chain[0]["volunteer_id"]
    authorise_read(volunteer_id, by, context=context)
    notice_states = progress_of(chain, context=context)
    steps = [line_of(row, context.zone, language, notice_states.get(row["_id"])) for row in chain]
    last = steps[-1]
    objections = context.store.cases.against([row["_id"] for row in chain])
    organisation = context.store.copies.organisation(last["organisation_id"]) or {}
    return {
        "volunteer_id": volunteer_id,
        "steps": steps,
        "stands": last if last["kind"] == "credit" else None,
        "minutes": sum(step["minutes"] for step in steps),
        "organisation": organisation.get("name", ""),
        "objections": objections,
        "corrections": context.store.corrections.about(volunteer_id, attendance),
    }
