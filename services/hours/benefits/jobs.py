"""Scheduled jobs of the ``benefits`` group."""

from services.hours.benefits.certificates.operations.issuers import renew_signing_keys
from services.hours.benefits.rewards.operations.reservations import expire_reservations
from services.hours.context import Context
from shared.background.jobs import Job


def jobs(context: Context) -> tuple[Job, ...]:
    """Return the group's jobs."""
    return (
        Job("expire_reservations", 60, lambda: expire_reservations(context=context)),
        Job(
            "renew_signing_keys",
            300,
            lambda: renew_signing_keys(store=context.store),
            on_any_clock=True,
        ),
    )
