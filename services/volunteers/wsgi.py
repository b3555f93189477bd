"""The gunicorn app: ``gunicorn services.volunteers.wsgi:app``."""

from pathlib import Path

from flask import Flask

from services.volunteers import routes
from services.volunteers.context import Context
from services.volunteers.settings import VolunteerSettings
from services.volunteers.settings import read as read_own
from services.volunteers.staff.api_keys.api import status_blueprint
from services.volunteers.store import Store
from services.volunteers.store.format import FORMAT
from shared.office.routes import shared_blueprints
from shared.pages import register_pages
from shared.settings import Settings, read
from shared.storage.mongo import connect
from shared.time.clock import Clock
from shared.web import create_app, served

_FOLDER = Path(__file__).parent


def create(
    settings: Settings, *, clock: Clock | None = None, own: VolunteerSettings | None = None
) -> Flask:
    """Create the Flask app. Tests can inject a clock and service settings (``own``)."""
    own = own or read_own()
    database = connect(settings)
    context = Context.from_settings(settings, Store(database, own), own, clock)
    app = create_app(
        settings,
        title="Volunteers",
        blueprints=routes.api_blueprints(context),
        database=context.store.database,
        clock=context.clock,
    )
    app.register_blueprint(status_blueprint(context))
    pages = [*routes.page_blueprints(context), *shared_blueprints()]
    register_pages(app, pages, service="volunteers", folder=_FOLDER)
    return app


def __getattr__(name: str) -> Flask:
    """Create ``app`` lazily, so that importing this module needs no environment variables."""
    if name != "app":
        raise AttributeError(name)
    return served(create(read("volunteers")), FORMAT)
