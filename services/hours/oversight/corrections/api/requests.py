"""API routes for correction requests: a volunteer submits, an organiser checks, and a different
person decides.
"""

from typing import Any

from services.hours.context import Context
from services.hours.oversight.corrections import schemas
from services.hours.oversight.corrections.api.proofs import add_proof_routes
from services.hours.oversight.corrections.domain.records import Submission
from services.hours.oversight.corrections.domain.refusals import EitherLineOrShift
from services.hours.oversight.corrections.domain.requests import CorrectionInput, Verdict
from services.hours.oversight.corrections.operations.conditions import with_conditions
from services.hours.oversight.corrections.operations.request_decisions import (
    check_correction,
    decide_correction,
)
from services.hours.oversight.corrections.operations.requests import file_correction
from services.hours.oversight.corrections.operations.submissions import withdraw_request
from services.hours.oversight.corrections.views.submissions import (
    SubmissionFilter,
    list_own_submissions,
    list_submissions,
    read_submission,
    serialise_for,
    serialise_submission,
)
from shared.imports.http import Routes
from shared.web import allow, current
from shared.web.schemas import CursorArgs


def blueprint(context: Context) -> Routes:
    """Build the routes under /api/v1/corrections."""
    routes = Routes(
        "corrections", __name__, url_prefix="/api/v1/corrections", description="Corrections"
    )

    store = context.store

    @routes.get("")
    @allow("organiser")
    @routes.arguments(schemas.CorrectionsArgs(), location="query")
    @routes.response(200, schemas.CorrectionRequests())
    def get_corrections(args: dict[str, Any]) -> dict[str, Any]:
        """List correction requests in your organisations, newest first."""
        status = "checked" if args["waiting"] else args["status"]
        query = SubmissionFilter(args["organisation_id"], status, args["waiting"])
        page = (args["cursor"], args["limit"])
        return list_submissions(
            query, *page, by=current(), repository=store.corrections, context=context
        )

    @routes.get("/me")
    @allow("volunteer")
    @routes.arguments(CursorArgs(), location="query")
    @routes.response(200, schemas.CorrectionRequests())
    def get_my_corrections(args: dict[str, Any]) -> dict[str, Any]:
        """List your correction requests, newest first."""
        page = (args["cursor"], args["limit"])
        return list_own_submissions(
            *page, by=current(), repository=store.corrections, context=context
        )

    @routes.get("/<string:key>")
    @allow("volunteer")
    @routes.response(200, schemas.CorrectionRequest())
    def get_correction(key: str) -> dict[str, Any]:
        """Get a correction request (its author or organisers in scope)."""
        request = read_submission(key, by=current(), repository=store.corrections, context=context)
        return with_conditions(request, current(), context)

    @routes.post("")
    @allow("volunteer")
    @routes.arguments(schemas.CorrectionBody())
    @routes.response(201, schemas.CorrectionRequest())
    def post_correction(body: dict[str, Any]) -> Submission:
        """Request a correction to your hours."""
        if (body["journal_id"] is None) == (body["shift_id"] is None):
            raise EitherLineOrShift(field="journal_id")
        correction = file_correction(CorrectionInput(**body), by=current(), context=context)
        return serialise_for(current(), correction, context)

    @routes.post("/<string:key>/withdraw")
    @allow("volunteer")
    @routes.response(200, schemas.CorrectionRequest())
    def post_withdrawal(key: str) -> Submission:
        """Withdraw your correction request."""
        by = current()
        withdrawn = withdraw_request(key, by=by, context=context)
        return serialise_for(by, withdrawn, context)

    @routes.post("/<string:key>/check")
    @allow("organiser")
    @routes.arguments(schemas.CheckBody())
    @routes.response(200, schemas.CorrectionRequest())
    def post_check(body: dict[str, Any], key: str) -> Submission:
        """Record the result of checking a request. Someone else decides it."""
        checked = check_correction(key, body["finding"], by=current(), context=context)
        return serialise_submission(checked, store=context.store)

    @routes.post("/<string:key>/decide")
    @allow("coordinator")
    @routes.arguments(schemas.DecideBody())
    @routes.response(200, schemas.CorrectionRequest())
    def post_decision(body: dict[str, Any], key: str) -> Submission:
        """Approve a request, optionally with different times, or reject it."""
        verdict = Verdict(body.pop("decision") == "accept", **body)
        decided = decide_correction(key, verdict, by=current(), context=context)
        return serialise_submission(decided, store=context.store)

    response_schema = schemas.CorrectionRequest()
    add_proof_routes(
        routes, context.store.corrections, response_schema, role="volunteer", context=context
    )
    return routes
