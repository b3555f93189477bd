"""The HTTP API of the hours service."""

from flask_smorest import Blueprint

from services.hours import cases
from services.hours.context import Context
from services.hours.http import (
    approvals,
    calendar,
    certificates,
    clock,
    currency,
    custody,
    findings,
    freezes,
    health,
    hours,
    journals,
    moving,
    notices,
    rewards,
    rules,
    trials,
)
from services.hours.http.amendments import back_entries, corrections
from shared.cases.routes import routes


def blueprints(context: Context) -> list[Blueprint]:
    """Return all API blueprints of this service."""
    return [
        hours.blueprint(context),
        journals.blueprint(context),
        rules.blueprint(context),
        trials.blueprint(context),
        currency.blueprint(context),
        approvals.blueprint(context),
        calendar.blueprint(context),
        health.blueprint(context),
        clock.blueprint(context),
        freezes.blueprint(context),
        findings.blueprint(context),
        *custody.blueprints(context),
        notices.blueprint(context),
        notices.deadlines_blueprint(context),
        notices.objections_blueprint(context),
        back_entries.blueprint(context),
        corrections.blueprint(context),
        certificates.blueprint(context),
        *moving.blueprints(context),
        *rewards.blueprints(context),
        *(routes(kind, context, path) for path, kind in cases.ROUTES.items()),
    ]
