"""The gunicorn app: ``gunicorn services.activities.wsgi:app``."""

from pathlib import Path

from flask import Flask

from services.activities import routes
from services.activities.context import Context
from services.activities.settings import ActivitySettings
from services.activities.settings import read as read_own
from services.activities.store import Store
from services.activities.store.format import FORMAT
from shared.office.routes import shared_blueprints
from shared.pages import register_pages
from shared.settings import Settings, read
from shared.storage.mongo import connect
from shared.time.clock import Clock
from shared.web import create_app, served

_FOLDER = Path(__file__).parent


def create(
    settings: Settings, *, clock: Clock | None = None, own: ActivitySettings | None = None
) -> Flask:
    """Create the Flask app. Tests can pass a clock and the service's own settings."""
    own = own or read_own()
    database = connect(settings)
    context = Context.from_settings(settings, Store(database), own, clock)
    app = create_app(
        settings,
        title="Activities",
        blueprints=routes.api_blueprints(context),
        database=context.store.database,
        clock=context.clock,
    )
    pages = [*routes.page_blueprints(context), *shared_blueprints()]
    register_pages(app, pages, service="activities", folder=_FOLDER)
    return app


def __getattr__(name: str) -> Flask:
    """Create ``app`` lazily, so that importing this module needs no environment variables."""
    if name != "app":
        raise AttributeError(name)
    return served(create(read("activities")), FORMAT)
