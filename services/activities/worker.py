"""Entry point for consumers, outbox relay and jobs: ``python -m services.activities.worker``."""

from shared.background.worker import WorkerConfig  # isort: skip  (first: it prepares for eventlet)
from shared.background.worker import run  # isort: skip  (first: it prepares for eventlet)

from services.activities import consumers, settings
from services.activities.attendance.operations.after_shift import (
    close_forgotten_check_ins,
    mark_no_shows,
)
from services.activities.closing.operations.closing import close_overdue_activities, end_activities
from services.activities.context import Context
from services.activities.courses.operations.results import remind_of_expiry
from services.activities.import_export.operations.importer import import_activities
from services.activities.publishing.operations.organisation_closure import follow_closures
from services.activities.sign_ups.operations.eligibility import recheck_everyone
from services.activities.sign_ups.operations.emergency_contacts import delete_expired_contacts
from services.activities.sign_ups.operations.reminders import remind
from services.activities.sign_ups.operations.waitlist import sweep_waitlists
from services.activities.store import OUTBOXES, Store
from services.activities.store.format import FORMAT
from shared.archives.process import archive_job
from shared.background.jobs import Job
from shared.settings import Settings
from shared.storage.mongo import connect


def build(general: Settings) -> WorkerConfig:
    """Assemble the service's event handlers, outboxes and scheduled jobs."""
    context = Context.from_settings(general, Store(connect(general)), settings.read())
    context.store.prepare()
    return WorkerConfig(
        database=context.store.database,
        handlers=consumers.handlers(context, amqp_uri=general.amqp_uri),
        outboxes=OUTBOXES,
        urgent=True,
        jobs=(
            Job("sweep_waitlists", 3, lambda: sweep_waitlists(context=context)),
            Job("end_activities", 15, lambda: end_activities(context=context)),
            Job("import_activities", 1, lambda: import_activities(context=context)),
            Job("close_forgotten", 10, lambda: close_forgotten_check_ins(context=context)),
            Job("remind", 60, lambda: remind(context=context)),
            Job("remind_of_end", 3600, lambda: remind_of_expiry(context=context)),
            Job("mark_no_shows", 10, lambda: mark_no_shows(context=context)),
            Job("follow_closures", 600, lambda: follow_closures(context=context)),
            Job("recheck_everyone", 3600, lambda: recheck_everyone(context=context)),
            Job("delete_expired_contacts", 3600, lambda: delete_expired_contacts(context=context)),
            Job("close_old", 600, lambda: close_overdue_activities(context=context)),
            archive_job("activities", context.store.database, context.clock),
        ),
    )


if __name__ == "__main__":
    run("activities", build, FORMAT)
