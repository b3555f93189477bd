"""Background worker entry point: ``python -m services.volunteers.worker``."""

from shared.background.worker import WorkerConfig  # isort: skip  (first: it prepares for eventlet)
from shared.background.worker import run  # isort: skip  (first: it prepares for eventlet)

from services.volunteers import settings
from services.volunteers.consumers import handlers
from services.volunteers.context import Context
from services.volunteers.jobs import jobs
from services.volunteers.store import OUTBOXES, Store
from services.volunteers.store.format import build_format
from services.volunteers.workspace.site.operations import issue_setup_link
from shared.observability.logs import logger
from shared.settings import Settings
from shared.storage.mongo import connect


def build(general: Settings) -> WorkerConfig:
    """Assemble the service's event handlers, outboxes and scheduled jobs."""
    config = settings.read()
    context = Context.from_settings(general, Store(connect(general), config), config)
    context.store.prepare()
    if link := issue_setup_link(general.public_url, context=context):
        logger().info("no administrator yet: open this link to set up Kindhours", setup_link=link)
    return WorkerConfig(
        database=context.store.database,
        handlers=handlers(context, amqp_uri=general.amqp_uri),
        outboxes=OUTBOXES,
        jobs=jobs(context),
    )


if __name__ == "__main__":
    run("volunteers", build, build_format(settings.read().accesses_days))
