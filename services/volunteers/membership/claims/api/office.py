"""API routes with which staff decide claims and pair checks."""

from flask_smorest import Blueprint
from marshmallow import Schema, fields, validate

from services.volunteers.context import Context
from services.volunteers.core.people.domain.claims import EVIDENCE, STATUSES
from services.volunteers.core.people.operations import log_list_access
from services.volunteers.core.records.schemas import text_field
from services.volunteers.membership.claims import views
from services.volunteers.membership.claims.operations import decisions, pairs
from services.volunteers.membership.claims.schemas import AcceptClaimInput, PairCheckInput
from services.volunteers.membership.claims.views import ClaimDetails, ClaimSummary
from services.volunteers.membership.duplicates.schemas import UnmergeInput
from shared.json_types import JsonDict
from shared.storage.paging import CursorPage
from shared.web import allow, current
from shared.web.schemas import CursorArgs, Instant


class PairCheckOutcome(Schema):
    outcome = fields.String(required=True, validate=validate.OneOf(pairs.OUTCOMES))


class ClaimCheck(Schema):
    """What a shift's staff found out in person."""

    by = text_field()
    at = Instant(required=True)
    is_same = fields.Boolean(required=True)


class ClaimSummaryAnswer(Schema):
    """A claim, with its record's name and number. Only a claimant by ID document has no account."""

    claim_id = text_field()
    record_id = text_field()
    account_id = text_field(null=True)
    name = text_field()
    number = text_field()
    evidence = fields.String(required=True, validate=validate.OneOf(EVIDENCE))
    status = fields.String(required=True, validate=validate.OneOf(STATUSES))
    at = Instant(required=True)
    decided_at = Instant(required=True, allow_none=True)
    decided_by = text_field(null=True)
    check = fields.Nested(ClaimCheck(), required=True, allow_none=True)


class ClaimSideAnswer(Schema):
    volunteer_id = text_field(null=True)
    number = text_field(null=True)
    name = text_field()
    sex = text_field()
    birth_date = text_field()
    phone = text_field(null=True)
    organisation = text_field()
    identity_kind = text_field()


class ClaimAnswer(ClaimSummaryAnswer):
    record = fields.Nested(ClaimSideAnswer(), required=True)
    claimant = fields.Nested(ClaimSideAnswer(), required=True, allow_none=True)
    rivals = fields.Integer(required=True, metadata={"description": "Other claims on the record."})


class ClaimsAnswer(Schema):
    items = fields.List(fields.Nested(ClaimSummaryAnswer()))
    next_cursor = fields.String(allow_none=True)


def add_office_routes(routes: Blueprint, context: Context) -> None:
    """Declare the routes that list, decide and undo claims, and answer a pair check."""

    @routes.get("/claims")
    @allow("coordinator")
    @routes.arguments(CursorArgs(), location="query")
    @routes.response(200, ClaimsAnswer())
    def list_claims(args: JsonDict) -> CursorPage[ClaimSummary]:
        """List the claims that await a decision in your scope. Access is logged."""
        page = views.list_open_claims(current(), args["cursor"], args["limit"], context.store)
        ids = [row["record_id"] for row in page["items"]]
        log_list_access(ids, actor=current(), context=context)
        return page

    @routes.get("/claims/<string:claim_id>")
    @allow("coordinator")
    @routes.response(200, ClaimAnswer())
    def get_claim(claim_id: str) -> ClaimDetails:
        """Get a claim with the details of the record and the claimant. Access is logged."""
        return views.view_claim(claim_id, actor=current(), context=context)

    @routes.post("/claims/<string:claim_id>/accept")
    @allow("coordinator")
    @routes.arguments(AcceptClaimInput())
    @routes.response(200, ClaimSummaryAnswer())
    def accept(body: JsonDict, claim_id: str) -> ClaimSummary:
        """Give the record to the claimant."""
        claim = decisions.accept_claim(claim_id, **body, actor=current(), context=context)
        return views.summarise_claim(claim, context.store)

    @routes.post("/claims/<string:claim_id>/decline")
    @allow("coordinator")
    @routes.response(200, ClaimSummaryAnswer())
    def decline(claim_id: str) -> ClaimSummary:
        """Decline a claim. The claimant is not notified."""
        claim = decisions.decline_claim(claim_id, actor=current(), context=context)
        return views.summarise_claim(claim, context.store)

    @routes.post("/claims/<string:claim_id>/undo")
    @allow("coordinator")
    @routes.arguments(UnmergeInput())
    @routes.response(200, ClaimSummaryAnswer())
    def undo(body: JsonDict, claim_id: str) -> ClaimSummary:
        """Undo an accepted claim."""
        claim = decisions.undo_claim(claim_id, **body, actor=current(), context=context)
        return views.summarise_claim(claim, context.store)

    @routes.put("/<string:volunteer_id>/pair-check")
    @allow("volunteer")
    @routes.arguments(PairCheckInput())
    @routes.response(200, PairCheckOutcome())
    def answer_pair_check(body: JsonDict, volunteer_id: str) -> JsonDict:
        """Record whether an account and a listed profile belong to the woman in front of you.

        Open the check with `POST /shifts/{shift_id}/pairs/{volunteer_id}/check` first. That takes
        effect a moment later; until then the response is 409.
        """
        outcome = pairs.answer_check(volunteer_id, **body, actor=current(), context=context)
        return {"outcome": outcome}
