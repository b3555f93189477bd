"""The REST API of the activities service, with one module per resource."""

from flask_smorest import Blueprint

from services.activities.context import Context
from services.activities.http import (
    activities,
    check_ins,
    entries,
    files,
    held,
    imports,
    lessons,
    messages,
    papers,
    rosters,
    series,
    sign_ups,
    steps,
    voiding,
)


def blueprints(context: Context) -> list[Blueprint]:
    """Return the service's API blueprints."""
    return [
        imports.blueprint(context),
        held.blueprint(context),
        activities.blueprint(context),
        voiding.blueprint(context),
        steps.blueprint(context),
        sign_ups.blueprint(context),
        lessons.blueprint(context),
        check_ins.blueprint(context),
        rosters.blueprint(context),
        messages.blueprint(context),
        entries.blueprint(context),
        papers.blueprint(context),
        files.blueprint(context),
        series.blueprint(context),
    ]
