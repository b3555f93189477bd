"""REST API of the volunteers service, with one module per resource."""

from flask_smorest import Blueprint

from services.volunteers.context import Context
from services.volunteers.http import (
    directory,
    earlier_hours,
    grants,
    guardians,
    imports,
    me,
    merges,
    organisations,
    people,
    privacy,
    recovery,
    registration,
    second_factors,
    sessions,
    teams,
)


def blueprints(context: Context) -> list[Blueprint]:
    """Return the service's API blueprints."""
    return [
        registration.blueprint(context),
        me.blueprint(context),
        directory.blueprint(context),
        merges.blueprint(context),
        guardians.blueprint(context),
        people.blueprint(context),
        privacy.blueprint(context),
        recovery.blueprint(context),
        sessions.blueprint(context),
        second_factors.blueprint(context),
        organisations.blueprint(context),
        teams.blueprint(context),
        grants.blueprint(context),
        earlier_hours.blueprint(context),
        *imports.blueprints(context),
    ]
