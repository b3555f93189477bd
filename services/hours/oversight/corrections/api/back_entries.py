"""API routes for back-entries (hours recorded after the event).

An organiser submits a back-entry with evidence, and a different person approves it. It is a
batch of one, so these routes also reach each line of a larger batch.
"""

from typing import Any

from services.hours.context import Context
from services.hours.oversight.corrections import schemas
from services.hours.oversight.corrections.api.proofs import add_proof_routes
from services.hours.oversight.corrections.domain.back_entries import Presence
from services.hours.oversight.corrections.domain.records import Submission
from services.hours.oversight.corrections.operations.batch_review import BatchReview
from services.hours.oversight.corrections.operations.single_entries import (
    approve_back_entry,
    decline_back_entry,
    file_back_entry,
    withdraw_back_entry,
)
from services.hours.oversight.corrections.views.submissions import (
    SubmissionFilter,
    list_submissions,
    read_submission,
    serialise_submission,
)
from shared.imports.http import Routes
from shared.web import allow, current


def _with_conditions(entry: Submission, context: Context) -> dict[str, Any]:
    """Add a waiting line's unmet conditions. They name staff, so its volunteer gets none."""
    by = current()
    is_own = entry["volunteer_id"] == by.volunteer_id
    reviews = [] if is_own else BatchReview(by, context).list_open([entry])
    return {**entry, "unmet_conditions": reviews[0].unmet if reviews else []}


def blueprint(context: Context) -> Routes:
    """Build the routes under /api/v1/back-entries."""
    routes = Routes(
        "back_entries", __name__, url_prefix="/api/v1/back-entries", description="Back-entries"
    )

    store = context.store

    @routes.get("")
    @allow("organiser")
    @routes.arguments(schemas.BackEntriesArgs(), location="query")
    @routes.response(200, schemas.BackEntries())
    def get_back_entries(args: dict[str, Any]) -> dict[str, Any]:
        """List back-entries in your organisations, newest first."""
        status = "filed" if args["waiting"] else args["status"]
        query = SubmissionFilter(args["organisation_id"], status, args["waiting"])
        page = (args["cursor"], args["limit"])
        return list_submissions(
            query, *page, by=current(), repository=store.back_entries, context=context
        )

    @routes.get("/<string:key>")
    @allow("volunteer")
    @routes.response(200, schemas.BackEntry())
    def get_back_entry(key: str) -> dict[str, Any]:
        """Get a back-entry (its volunteer or organisers in scope)."""
        entry = read_submission(key, by=current(), repository=store.back_entries, context=context)
        return _with_conditions(entry, context)

    @routes.post("")
    @allow("organiser")
    @routes.arguments(schemas.BackEntryBody())
    @routes.response(201, schemas.BackEntry())
    def post_back_entry(body: dict[str, Any]) -> dict[str, Any]:
        """Submit a back-entry for another volunteer who could not check in."""
        reason = body.pop("reason")
        presence = Presence(**body)
        back_entry = file_back_entry(presence, reason, by=current(), context=context)
        return _with_conditions(serialise_submission(back_entry, store=store), context)

    @routes.post("/<string:key>/withdraw")
    @allow("organiser")
    @routes.response(200, schemas.BackEntry())
    def post_withdrawal(key: str) -> Submission:
        """Withdraw a back-entry you submitted."""
        withdrawn = withdraw_back_entry(key, by=current(), context=context)
        return serialise_submission(withdrawn, store=store)

    @routes.post("/<string:key>/approve")
    @allow("coordinator")
    @routes.arguments(schemas.ApproveBody())
    @routes.response(200, schemas.BackEntry())
    @routes.alt_response(412)
    def post_approval(body: dict[str, Any], key: str) -> Submission:
        """Approve a back-entry submitted by someone else and credit its hours."""
        approved = approve_back_entry(key, body["proof_sha256"], by=current(), context=context)
        return serialise_submission(approved, store=context.store)

    @routes.post("/<string:key>/decline")
    @allow("coordinator")
    @routes.arguments(schemas.DeclineBody())
    @routes.response(200, schemas.BackEntry())
    def post_rejection(body: dict[str, Any], key: str) -> Submission:
        """Reject a back-entry, giving a reason."""
        declined = decline_back_entry(key, body["reason"], by=current(), context=context)
        return serialise_submission(declined, store=context.store)

    add_proof_routes(
        routes, context.store.back_entries, schemas.BackEntry(), role="organiser", context=context
    )
    return routes
