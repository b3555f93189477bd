"""The gunicorn app: ``gunicorn services.notifications.wsgi:app``."""

from functools import partial
from pathlib import Path

from flask import Flask

from services.notifications import routes
from services.notifications.branch_groups import api as groups_api
from services.notifications.channels import api as channels_api
from services.notifications.context import Context
from services.notifications.inbox import api as inbox_api
from services.notifications.settings import NotificationSettings
from services.notifications.settings import read as read_own
from services.notifications.store import Store
from services.notifications.store.format import FORMAT
from services.notifications.webhooks import api as webhooks_api
from services.notifications.webhooks.views import list_tasks
from shared.office.routes import shared_blueprints
from shared.office.task_routes import task_api
from shared.pages import register_pages
from shared.settings import Settings, read
from shared.storage.mongo import connect
from shared.time.clock import Clock
from shared.web import create_app, served

_FOLDER = Path(__file__).parent


def create(
    settings: Settings, *, clock: Clock | None = None, own: NotificationSettings | None = None
) -> Flask:
    """Create the Flask app. Tests pass a clock and the service's settings."""
    own = own or read_own()
    database = connect(settings)
    context = Context.from_settings(settings, Store(database, own), own, clock)
    app = create_app(
        settings,
        title="Notifications",
        blueprints=[
            *inbox_api.blueprints(context),
            channels_api.blueprint(context),
            channels_api.live_blueprint(context),
            groups_api.blueprint(context),
            webhooks_api.blueprint(context),
            task_api("notifications", partial(list_tasks, context=context)),
        ],
        database=context.store.database,
        clock=context.clock,
        webhooks=webhooks_api.describe_webhooks(),
    )
    pages = [*routes.blueprints(context), *shared_blueprints()]
    register_pages(app, pages, service="notifications", folder=_FOLDER)
    return app


def __getattr__(name: str) -> Flask:
    """Create ``app`` lazily, so that importing this module needs no environment variables."""
    if name != "app":
        raise AttributeError(name)
    return served(create(read("notifications")), FORMAT)
