"""The REST API of the activities service, with one module per resource."""

from flask_smorest import Blueprint

from services.activities.context import Context
from services.activities.http import (
    activities,
    archive,
    check_ins,
    entries,
    imports,
    invitations,
    lessons,
    messages,
    past_activities,
    rosters,
    series,
    series_sign_ups,
    sign_in_sheets,
    sign_up_forms,
    sign_ups,
    transitions,
    voiding,
)
from services.activities.operations.move_out import build_exporter
from shared.archives import routes as archives
from shared.archives.service import Archives
from shared.exports import routes as exports


def blueprints(context: Context) -> list[Blueprint]:
    """Return the service's API blueprints."""
    return [
        imports.blueprint(context),
        exports.blueprint(build_exporter(context)),
        archives.blueprint(Archives("activities", context), "/api/v1/archives/activities"),
        past_activities.blueprint(context),
        activities.blueprint(context),
        voiding.blueprint(context),
        transitions.blueprint(context),
        sign_ups.blueprint(context),
        invitations.blueprint(context),
        lessons.blueprint(context),
        check_ins.blueprint(context),
        rosters.blueprint(context),
        messages.blueprint(context),
        entries.blueprint(context),
        sign_in_sheets.blueprint(context),
        archive.blueprint(context),
        series.blueprint(context),
        series_sign_ups.blueprint(context),
        sign_up_forms.blueprint(context),
    ]
