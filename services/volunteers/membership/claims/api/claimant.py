"""API routes with which a claimant asks for a code and enters it."""

from flask_smorest import Blueprint
from marshmallow import Schema, fields

from services.volunteers.context import Context
from services.volunteers.core.people.domain.numbers import get_own_number
from services.volunteers.core.records.schemas import text_field, texts_field
from services.volunteers.core.registration.operations.register import Registration
from services.volunteers.core.registration.schemas import RegistrationInput
from services.volunteers.membership.claims.api.office import add_office_routes
from services.volunteers.membership.claims.operations import proof
from services.volunteers.membership.claims.schemas import ClaimCodeInput
from shared.json_types import JsonDict
from shared.web import allow, current
from shared.web.caller import client_network


class ClaimCodeAnswer(Schema):
    sends_codes = fields.Boolean(
        required=True, metadata={"description": "Whether this site can send codes by SMS at all."}
    )


class ClaimFiledAnswer(ClaimCodeAnswer):
    claim_id = text_field()


class ClaimedAnswer(Schema):
    numbers = texts_field()


def blueprint(context: Context) -> Blueprint:
    """Build the routes under /volunteers/claims and /volunteers/me/claim-code."""
    routes = Blueprint("claims", __name__, url_prefix="/api/v1/volunteers")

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

    add_office_routes(routes, context)
    return routes
