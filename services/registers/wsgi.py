"""The gunicorn app: ``gunicorn services.registers.wsgi:app``."""

from functools import partial
from pathlib import Path

from flask import Flask

from services.registers import routes
from services.registers.context import Context
from services.registers.settings import RegistersSettings
from services.registers.settings import read as read_own
from services.registers.store import Store
from services.registers.store.format import FORMAT
from services.registers.workspace.later_endings.cases import repeat_later_endings
from shared.cases.tour_guard import guard_tour
from shared.office.routes import shared_blueprints
from shared.pages import register_pages
from shared.settings import Settings, read
from shared.storage.mongo import connect
from shared.time.clock import Clock
from shared.web import create_app, served

_FOLDER = Path(__file__).parent


def create(
    settings: Settings, *, clock: Clock | None = None, own: RegistersSettings | None = None
) -> Flask:
    """Create the Flask app. Tests pass a clock and the service's settings."""
    own = own or read_own()
    database = connect(settings)
    context = Context.from_settings(settings, Store(database, own.case_keys), own, clock)
    app = create_app(
        settings,
        title="Registers",
        blueprints=routes.api_blueprints(context),
        database=context.store.database,
        clock=context.clock,
    )
    # Restored data must not wait for the worker to end its former members' access.
    gate = app.extensions["kindhours"].gate
    gate.before_opening = partial(repeat_later_endings, context=context)
    pages = [*routes.page_blueprints(context), *shared_blueprints()]
    register_pages(app, pages, service="registers", folder=_FOLDER)
    if settings.tour_file:
        guard_tour(app, context.store.database, Path(settings.tour_file))
    return app


def __getattr__(name: str) -> Flask:
    """Create ``app`` lazily, so that importing this module needs no environment variables."""
    if name != "app":
        raise AttributeError(name)
    return served(create(read("registers")), FORMAT)
