"""Scheduled jobs of the ``on_site`` group."""

from services.activities.context import Context
from services.activities.on_site.kiosks.operations.codes import reencrypt_codes
from shared.background.jobs import Job


def jobs(context: Context) -> tuple[Job, ...]:
    """Return the group's jobs."""
    return (Job("reencrypt_kiosk_codes", 3600, lambda: reencrypt_codes(context=context)),)
