"""Background worker entry point: ``python -m services.volunteers.worker``."""

from shared.background.worker import WorkerConfig  # isort: skip  (first: it prepares for eventlet)
from shared.background.worker import run  # isort: skip  (first: it prepares for eventlet)

from services.volunteers import settings
from services.volunteers.consumers import handlers
from services.volunteers.context import Context
from services.volunteers.earlier_hours.operations.decisions import import_hours
from services.volunteers.moving.operations.jobs import run_imports
from services.volunteers.people.operations import forget_past_states, renew_identity_keys
from services.volunteers.privacy.operations import hash_deleted_accounts
from services.volunteers.reorganisation.operations import follow_moves
from services.volunteers.site.operations import issue_setup_link
from services.volunteers.store import OUTBOXES, Store
from services.volunteers.store.format import build_format
from shared.background.jobs import Job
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
        jobs=(
            Job(
                "follow_moves", 1, lambda: follow_moves(context=context), rest=60, on_any_clock=True
            ),
            Job("import_volunteers", 1, lambda: run_imports(context=context)),
            Job("import_hours", 1, lambda: import_hours(context=context)),
            Job(
                "renew_identity_keys",
                300,
                lambda: renew_identity_keys(store=context.store),
                on_any_clock=True,
            ),
            Job(
                "hash_deleted_accounts",
                10,
                lambda: hash_deleted_accounts(context=context),
                rest=600,
            ),
            Job("forget_past_states", 600, lambda: forget_past_states(context=context)),
        ),
    )


if __name__ == "__main__":
    run("volunteers", build, build_format(settings.read().accesses_days))
