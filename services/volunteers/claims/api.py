"""API routes with which a volunteer claims her record, and a coordinator decides claims."""

from flask_smorest import Blueprint
from marshmallow import Schema, fields, validate

from services.volunteers.claims import views
from services.volunteers.claims.domain import EVIDENCE, STATUSES
from services.volunteers.claims.operations import decisions, pairs, proof
from services.volunteers.claims.schemas import AcceptClaimInput, ClaimCodeInput, PairCheckInput
from services.volunteers.claims.views import ClaimDetails, ClaimSummary
from services.volunteers.context import Context
from services.volunteers.duplicates.schemas import UnmergeInput
from services.volunteers.people.domain.numbers import get_own_number
from services.volunteers.people.operations import log_list_access
from services.volunteers.records.schemas import text_field, texts_field
from services.volunteers.registration.operations.register import Registration
from services.volunteers.registration.schemas import RegistrationInput
from shared.json_types import JsonDict
from shared.storage.paging import CursorPage
from shared.web import allow, current
from shared.web.caller import client_network
from shared.web.schemas import CursorArgs, Instant


class PairCheckOutcome(Schema):
    outcome = fields.String(required=True, validate=validate.OneOf(pairs.OUTCOMES))


class ClaimCheck(Schema):
    """What a shift's staff found out in person."""

    by = text_field()
    at = Instant(required=True)
    is_same = fields.Boolean(required=True)


class ClaimCodeAnswer(Schema):
    sends_codes = fields.Boolean(
        required=True, metadata={"description": "Whether this site can send codes by SMS at all."}
    )


class ClaimFiledAnswer(ClaimCodeAnswer):
    claim_id = text_field()


class ClaimedAnswer(Schema):
    numbers = texts_field()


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


def blueprint(context: Context) -> Blueprint:
    """Build the routes under /volunteers/claims and /volunteers/me/claim-code."""
    routes = Blueprint("claims", __name__, url_prefix="/api/v1/volunteers")
    _add_document_routes(routes, context)
    _add_account_routes(routes, context)
    _add_office_routes(routes, context)
    _add_pair_routes(routes, context)
    return routes


def _add_document_routes(routes: Blueprint, context: Context) -> None:
    @routes.post("/claims")
    @allow("public", secret=True)
    @routes.arguments(RegistrationInput())
    @routes.response(202, ClaimFiledAnswer())
    def file_claim(body: JsonDict) -> JsonDict:
        """Claim the record with your ID document, after a registration was refused with 409.

        The response does not reveal whether there is such a record, or whether a code was sent.
        """
        address = client_network()
        claim_id = proof.claim_by_document(Registration(**body), address=address, context=context)
        return {"claim_id": claim_id, "sends_codes": proof.can_send_codes(context)}

    @routes.post("/claims/<string:claim_id>/code")
    @allow("public", secret=True)
    @routes.response(202, ClaimCodeAnswer())
    def resend_claim_code(claim_id: str) -> JsonDict:
        """Request a new code for a claim."""
        proof.resend_code(claim_id, address=client_network(), context=context)
        return {"sends_codes": proof.can_send_codes(context)}

    @routes.put("/claims/<string:claim_id>/code")
    @allow("public", secret=True)
    @routes.arguments(ClaimCodeInput())
    @routes.response(200, ClaimedAnswer())
    def enter_claim_code(body: JsonDict, claim_id: str) -> JsonDict:
        """Complete a claim. You can then sign in with the password that you chose."""
        address = client_network()
        record = proof.prove_by_document(claim_id, body["code"], address=address, context=context)
        return {"numbers": [record["number"]]}


def _add_account_routes(routes: Blueprint, context: Context) -> None:
    @routes.post("/me/claim-code")
    @allow("volunteer", secret=True)
    @routes.response(202, ClaimCodeAnswer())
    def request_own_claim_code() -> JsonDict:
        """Request a code for records with your name and phone, without learning if any exist."""
        proof.request_own_code(address=client_network(), actor=current(), context=context)
        return {"sends_codes": proof.can_send_codes(context)}

    @routes.put("/me/claim-code")
    @allow("volunteer", secret=True)
    @routes.arguments(ClaimCodeInput())
    @routes.response(200, ClaimedAnswer())
    def enter_own_claim_code(body: JsonDict) -> JsonDict:
        """Merge those records into your account. Their hours follow in the background."""
        address = client_network()
        records = proof.prove_own(body["code"], address=address, actor=current(), context=context)
        return {"numbers": [get_own_number(record) for record in records]}


def _add_office_routes(routes: Blueprint, context: Context) -> None:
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


def _add_pair_routes(routes: Blueprint, context: Context) -> None:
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
