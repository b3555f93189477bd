"""API routes for rewards, honours, training, evaluations and the records export."""

from flask_smorest import Blueprint

from services.hours.context import Context
from services.hours.http.rewards import export, records, shop


def blueprints(context: Context) -> list[Blueprint]:
    """Return this package's blueprints."""
    return [
        shop.offers_blueprint(context),
        shop.reservations_blueprint(context),
        *records.blueprints(context),
        export.blueprint(context),
    ]
