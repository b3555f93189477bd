"""Entry point of the registers worker: consume events, maintain fact rows, send reminders."""

from shared.background.worker import WorkerConfig  # isort: skip  (first: it prepares for eventlet)
from shared.background.worker import run  # isort: skip  (first: it prepares for eventlet)


import os

from services.registers import settings
from services.registers.consumers import handlers
from services.registers.context import Context
from services.registers.jobs import jobs
from services.registers.store import OUTBOXES, Store
from services.registers.store.format import FORMAT
from shared.annual_archives.process import archive_job
from shared.settings import Settings
from shared.storage.mongo import connect


def build(general: Settings) -> WorkerConfig:
    """Build the worker's handlers and jobs on one database connection."""
    own = settings.read()
    context = Context.from_settings(general, Store(connect(general), own.case_keys), own)
    context.store.prepare()
    return WorkerConfig(
        database=context.store.database,
        handlers=handlers(context, amqp_uri=general.amqp_uri),
        outboxes=OUTBOXES,
        jobs=(*jobs(context), archive_job("registers", context.store.database, context.clock)),
    )


if __name__ == "__main__":
    os.nice(5)  # crediting hours has priority
    run("registers", build, FORMAT)
