"""Scheduled jobs of the ``oversight`` group."""

from services.hours.context import Context
from services.hours.oversight.anomalies.operations import detect
from services.hours.oversight.corrections.operations.submissions import clear_proofs, encrypt_proofs
from services.hours.oversight.deadlines.operations import remind_of_deadlines
from services.hours.oversight.ledger_audit.operations import seal_books
from services.hours.oversight.public_notices.operations import finalise_notices, open_new_notices
from services.hours.oversight.rule_simulations.operations.recount import recount_by_rules
from shared.background.jobs import Job


def jobs(context: Context) -> tuple[Job, ...]:
    """Return the group's jobs."""
    return (
        Job("list_credits", 5, lambda: open_new_notices(context=context), on_any_clock=True),
        Job("settle_notices", 5, lambda: finalise_notices(context=context)),
        Job("remind_of_duties", 600, lambda: remind_of_deadlines(context=context)),
        Job("detect", 60, lambda: detect(context=context, limits=context.settings.limits)),
        Job("clear_proofs", 600, lambda: clear_proofs(context=context)),
        Job("seal_proofs", 60, lambda: encrypt_proofs(context=context), on_any_clock=True),
        Job("recount_by_rules", 1, lambda: recount_by_rules(context=context)),
        Job("seal_books", 300, lambda: seal_books(context=context)),
    )
