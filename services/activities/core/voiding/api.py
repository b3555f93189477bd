"""API routes to void and restore an activity."""

from typing import Any

from flask_smorest import Blueprint

from services.activities.context import Context
from services.activities.core.impacts.api import respond_with_preview
from services.activities.core.programme.schemas import ActivityAnswer, Reason
from services.activities.core.programme.views import serialise_activity
from services.activities.core.voiding.operations import VoidActivity, void_activity
from shared.impacts.domain import Consent
from shared.impacts.schemas import ImpactResponse, ReasonAndConsent, take_consent
from shared.json_types import JsonDict
from shared.web import allow, current
from shared.web.revisions import etag


def blueprint(context: Context) -> Blueprint:
    """Build the routes. Voiding and restoring return the updated activity."""
    routes = Blueprint("voiding", __name__, url_prefix="/api/v1/activities")

    def respond(request: VoidActivity) -> Any:
        activity = serialise_activity(void_activity(request, context=context), context.store)
        return activity, 200, etag(activity)

    @routes.post("/<string:activity_id>/void")
    @allow("organiser")
    @routes.arguments(ReasonAndConsent())
    @routes.response(200, ActivityAnswer())
    def void(body: JsonDict, activity_id: str) -> Any:
        """Void an activity that was recorded twice or never held.

        Its hours are reversed and statistics exclude it. Requires a coordinator if anyone attended.
        """
        consent = take_consent(body)
        return respond(VoidActivity(activity_id, body["reason"], current(), consent=consent))

    @routes.post("/<string:activity_id>/void/preview")
    @allow("organiser")
    @routes.response(200, ImpactResponse())
    def preview_voiding(activity_id: str) -> JsonDict:
        """Preview whose hours voiding an activity would reverse."""

        def run(consent: Consent) -> None:
            request = VoidActivity(activity_id, "", current(), consent=consent)
            void_activity(request, context=context)

        return respond_with_preview(run, context)

    @routes.post("/<string:activity_id>/restore")
    @allow("organiser")
    @routes.arguments(Reason())
    @routes.response(200, ActivityAnswer())
    def restore(body: dict[str, str], activity_id: str) -> Any:
        """Restore a voided activity with its attendance and hours."""
        return respond(VoidActivity(activity_id, body["reason"], current(), undo=True))

    return routes
