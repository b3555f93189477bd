"""Entry point of the hours worker: event consumers, outbox publishing and periodic jobs."""

from shared.background.worker import WorkerConfig  # isort: skip  (first: it prepares for eventlet)
from shared.background.worker import owner  # isort: skip  (first: it prepares for eventlet)
from shared.background.worker import run  # isort: skip  (first: it prepares for eventlet)


from functools import partial

from services.hours import settings
from services.hours.consumers import handlers
from services.hours.context import Context
from services.hours.core.ledger.store import chains
from services.hours.jobs import jobs
from services.hours.store import OUTBOXES, Store
from services.hours.store.format import FORMAT
from services.hours.workspace.health.operations import report_hold
from shared.settings import Settings
from shared.storage.mongo import connect


def build(general: Settings) -> WorkerConfig:
    """Assemble the worker's handlers, outboxes and jobs on one database connection."""
    hours_settings = settings.read()
    database = connect(general)
    partition = hours_settings.partition or chains.acquire_partition(database, owner())
    context = Context.from_settings(
        general,
        Store(
            database, hours_settings.master_keys, partition=partition, rules=hours_settings.rules
        ),
        hours_settings,
    )
    context.store.prepare()
    return WorkerConfig(
        database=database,
        handlers=handlers(context, amqp_uri=general.amqp_uri),
        outboxes=OUTBOXES,
        jobs=jobs(context),
        on_clock_change=partial(report_hold, database),
        can_continue=lambda: (
            bool(hours_settings.partition) or chains.renew_lease(database, partition, owner())
        ),
    )


if __name__ == "__main__":
    run("hours", build, FORMAT)
