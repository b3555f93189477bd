"""Entry point for consumers, outbox relay and jobs: ``python -m services.activities.worker``."""

from shared.worker import WorkerConfig, run  # isort: skip  (first: it prepares for eventlet)

from services.activities import consumers, settings
from services.activities.context import Context
from services.activities.operations.courses.expiry_reminders import remind_of_end
from services.activities.operations.presence.close_forgotten import close_forgotten
from services.activities.operations.presence.mark_no_shows import mark_no_shows
from services.activities.operations.publishing.close_activity import close_old
from services.activities.operations.publishing.end_activities import end_activities
from services.activities.operations.publishing.follow_closures import follow_closures
from services.activities.operations.publishing.import_activities import import_activities
from services.activities.operations.rosters.emergency_contacts import delete_expired_contacts
from services.activities.operations.sign_ups.recheck_eligibility import recheck_everyone
from services.activities.operations.sign_ups.remind import remind
from services.activities.operations.sign_ups.waitlist import sweep_waitlists
from services.activities.store import OUTBOXES, Store
from services.activities.store.format import FORMAT
from shared.archives.process import archive_job
from shared.jobs import Job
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
            Job("close_forgotten", 10, lambda: close_forgotten(context=context)),
            Job("remind", 60, lambda: remind(context=context)),
            Job("remind_of_end", 3600, lambda: remind_of_end(context=context)),
            Job("mark_no_shows", 10, lambda: mark_no_shows(context=context)),
            Job("follow_closures", 600, lambda: follow_closures(context=context)),
            Job("recheck_everyone", 3600, lambda: recheck_everyone(context=context)),
            Job("delete_expired_contacts", 3600, lambda: delete_expired_contacts(context=context)),
            Job("close_old", 600, lambda: close_old(context=context)),
            archive_job("activities", context.store.database, context.clock),
        ),
    )


if __name__ == "__main__":
    run("activities", build, FORMAT)
