"""API routes that close a duty for a period, and the previews of a duty's changes."""

from flask_smorest import Blueprint

from services.activities.context import Context
from services.activities.core.impacts.api import respond_with_preview
from services.activities.staffing.duties import schemas
from services.activities.staffing.duties.api.duties import PREFIX
from services.activities.staffing.duties.domain.pattern import parse_month
from services.activities.staffing.duties.domain.records import Closure
from services.activities.staffing.duties.operations import closures, duties
from services.activities.staffing.duties.operations.discarding import discard_draft
from services.activities.staffing.duties.web import close_for_period
from shared.impacts.domain import Consent
from shared.impacts.schemas import ConsentInput, ImpactResponse, take_consent
from shared.json_types import JsonDict
from shared.web import allow, current


def closure_blueprint(context: Context) -> Blueprint:
    routes = Blueprint("duty_closures", __name__, url_prefix=f"{PREFIX}/<string:duty_id>/closures")

    @routes.post("")
    @allow("organiser")
    @routes.arguments(schemas.DutyClosureInput())
    @routes.response(201, schemas.DutyClosure())
    def close_duty(body: JsonDict, duty_id: str) -> Closure:
        """Close a duty for a period. Each person whose shifts are cancelled gets one message."""
        return close_for_period(duty_id, body, take_consent(body), context)

    @routes.delete("/<string:closure_id>")
    @allow("organiser")
    @routes.arguments(ConsentInput(), location="query")
    @routes.response(204)
    def reopen_duty(query: JsonDict, duty_id: str, closure_id: str) -> None:
        """Call off a closure. Its shifts that have not started come back with their people."""
        closures.reopen_duty(duty_id, closure_id, current(), take_consent(query), context=context)

    @routes.post("/preview")
    @allow("organiser")
    @routes.arguments(schemas.DutyClosureInput())
    @routes.response(200, ImpactResponse())
    def preview_duty_closure(body: JsonDict, duty_id: str) -> JsonDict:
        """Preview whom closing a duty for a period would affect."""

        def run(consent: Consent) -> None:
            close_for_period(duty_id, body, consent, context)

        return respond_with_preview(run, context)

    @routes.post("/<string:closure_id>/reopen/preview")
    @allow("organiser")
    @routes.response(200, ImpactResponse())
    def preview_duty_reopening(duty_id: str, closure_id: str) -> JsonDict:
        """Preview whose shifts calling off a closure would restore."""

        def run(consent: Consent) -> None:
            closures.reopen_duty(duty_id, closure_id, current(), consent, context=context)

        return respond_with_preview(run, context)

    return routes


def preview_blueprint(context: Context) -> Blueprint:
    routes = Blueprint("duty_previews", __name__, url_prefix=f"{PREFIX}/<string:duty_id>")

    @routes.post("/preview")
    @allow("organiser")
    @routes.arguments(schemas.DutyChanges())
    @routes.response(200, ImpactResponse())
    def preview_duty_edit(body: JsonDict, duty_id: str) -> JsonDict:
        """Preview whom an edit of a duty would affect."""
        take_consent(body)
        from_day = body.pop("from_day", None)

        def run(consent: Consent) -> None:
            duties.change_duty(
                duty_id, body, current(), consent, from_day=from_day, context=context
            )

        return respond_with_preview(run, context)

    @routes.post("/end/preview")
    @allow("organiser")
    @routes.response(200, ImpactResponse())
    def preview_duty_end(duty_id: str) -> JsonDict:
        """Preview whom ending a duty would affect."""

        def run(consent: Consent) -> None:
            duties.end_duty(duty_id, current(), consent, context=context)

        return respond_with_preview(run, context)

    @routes.post("/months/<string:month>/discard/preview")
    @allow("organiser")
    @routes.response(200, ImpactResponse())
    def preview_duty_discarding(duty_id: str, month: str) -> JsonDict:
        """Preview which changes discarding a month's draft would lose."""

        def run(consent: Consent) -> None:
            discard_draft(duty_id, parse_month(month), current(), consent, context=context)

        return respond_with_preview(run, context)

    return routes
