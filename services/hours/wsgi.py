"""The gunicorn app: ``gunicorn services.hours.wsgi:app``."""

from pathlib import Path

from flask import Flask

from services.hours import routes
from services.hours.context import Context
from services.hours.settings import HoursSettings
from services.hours.settings import read as read_own
from services.hours.store import Store
from services.hours.store.format import FORMAT
from shared.office.routes import shared_blueprints
from shared.pages import register_pages
from shared.settings import Settings, read
from shared.storage.mongo import connect
from shared.time.clock import Clock
from shared.web import create_app, served

_FOLDER = Path(__file__).parent


def create(
    settings: Settings, *, clock: Clock | None = None, own: HoursSettings | None = None
) -> Flask:
    """Create the Flask app. Tests can pass a clock and the hours settings (``own``)."""
    own = own or read_own()
    # A separate ledger partition keeps web requests from contending with the worker's batches.
    partition = own.partition or "web"
    database = connect(settings)
    store = Store(database, own.master_keys, partition=partition, rules=own.rules)
    context = Context.from_settings(settings, store, own, clock)
    app = create_app(
        settings,
        title="Hours",
        blueprints=routes.api_blueprints(context),
        database=context.store.database,
        clock=context.clock,
    )
    pages = [*routes.page_blueprints(context), *shared_blueprints()]
    register_pages(app, pages, service="hours", folder=_FOLDER)
    return app


def __getattr__(name: str) -> Flask:
    """Create ``app`` lazily, so that importing this module needs no environment variables."""
    if name != "app":
        raise AttributeError(name)
    return served(create(read("hours")), FORMAT)
