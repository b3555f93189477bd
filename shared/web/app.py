"""The Flask application factory used by every service."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

from flask import Flask
from flask_smorest import Blueprint
from werkzeug.middleware.proxy_fix import ProxyFix

from shared.json_types import JsonDict
from shared.observability import logs
from shared.settings import Settings
from shared.storage.format import Format
from shared.storage.mongo import Db
from shared.time.clock import Clock
from shared.web import access, docs, health, problems, revisions
from shared.web.application import Application
from shared.web.format_guard import FormatGuard
from shared.web.middleware import MAX_BODY_BYTES, RequestMiddleware
from shared.web.openapi import DocumentedApi
from shared.web.origin import make_redirect_relative
from shared.web.quick_json import OrjsonProvider
from shared.web.reference import routes as reference
from shared.web.request_log import RequestLog
from shared.web.revocation_cache import RevocationCache


@dataclass(frozen=True, slots=True)
class Kernel:
    """The dependencies of the shared request hooks, stored in ``app.extensions["kindhours"]``."""

    settings: Settings
    database: Db
    clock: Clock
    gate: FormatGuard
    revocations: RevocationCache


def create_app(
    settings: Settings,
    *,
    title: str,
    blueprints: Sequence[Blueprint],
    database: Db,
    clock: Clock,
    webhooks: JsonDict | None = None,
) -> Flask:
    """Create an application with the blueprints, OpenAPI, health, metrics and error handlers.

    ``webhooks`` becomes that part of the OpenAPI document.
    Raises RuntimeError if a route has no access policy.
    """
    logs.configure(settings.service)
    app = Application(settings.service, static_folder=None)
    app.config.update(_config(settings.service, title))
    if webhooks:
        app.config["API_SPEC_OPTIONS"]["webhooks"] = webhooks
    app.json = OrjsonProvider(app)
    gate = FormatGuard(database)
    app.extensions["kindhours"] = Kernel(
        settings, database, clock, gate, RevocationCache(database, clock)
    )
    if settings.baseline:
        app.extensions["request_log"] = RequestLog(app, settings.baseline)
    app.before_request(gate.check)
    app.teardown_request(revisions.release_edit_lock)
    app.after_request(make_redirect_relative)
    api = DocumentedApi(app)
    for blueprint in blueprints:
        _refuse_unknown_filters(blueprint)
        api.register_blueprint(blueprint)
    problems.register(app)
    app.register_blueprint(health.blueprint(settings.service))
    app.register_blueprint(docs.blueprint(f"/api/{settings.service}", title))
    app.register_blueprint(docs.blueprint("/api", "Kindhours API"), name="reference_docs")
    app.register_blueprint(reference.blueprint(settings.service, api))
    access.require_access_policies(app)
    # Rate limits need the client's IP address, which nginx forwards.
    app.wsgi_app = ProxyFix(RequestMiddleware(app), x_for=1)  # type: ignore[method-assign]
    return app


def served(app: Flask, wanted: Format) -> Flask:
    """Warm the application up for gunicorn. It serves only while the data has this format."""
    app.url_map.update()
    if warm_up := app.extensions.get("warm_up"):
        warm_up(app)
    app.extensions["kindhours"].gate.wanted = wanted
    return app


def _refuse_unknown_filters(blueprint: Blueprint) -> None:
    """Let schemas reject unknown query parameters, as they do unknown body fields.

    The framework would drop them, so a misspelt filter would return everything.
    """
    parser = blueprint.ARGUMENTS_PARSER
    parser.DEFAULT_UNKNOWN_BY_LOCATION = {**parser.DEFAULT_UNKNOWN_BY_LOCATION, "query": None}


def _config(service: str, title: str) -> dict[str, Any]:
    return {
        "API_TITLE": title,
        "API_VERSION": "v1",
        "OPENAPI_VERSION": "3.1.0",
        "OPENAPI_URL_PREFIX": f"/api/{service}",
        "OPENAPI_JSON_PATH": "openapi.json",
        "MAX_CONTENT_LENGTH": MAX_BODY_BYTES,
        "MAX_FORM_MEMORY_SIZE": MAX_BODY_BYTES,
        "API_SPEC_OPTIONS": {
            "components": {"securitySchemes": {"bearer": {"type": "http", "scheme": "bearer"}}},
            "security": [{"bearer": []}],
        },
    }
