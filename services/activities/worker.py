"""Entry point for consumers, outbox relay and jobs: ``python -m services.activities.worker``."""

from shared.background.worker import WorkerConfig  # isort: skip  (first: it prepares for eventlet)
from shared.background.worker import run  # isort: skip  (first: it prepares for eventlet)

from services.activities import consumers, settings
from services.activities.context import Context
from services.activities.jobs import jobs
from services.activities.store import OUTBOXES, Store
from services.activities.store.format import FORMAT
from shared.annual_archives.process import archive_job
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
        jobs=(*jobs(context), archive_job("activities", context.store.database, context.clock)),
    )


if __name__ == "__main__":
    run("activities", build, FORMAT)
