"""API routes and schemas for commendations and star certificates."""

from flask import Response
from flask_smorest import Blueprint
from marshmallow import Schema, fields

from services.hours.benefits.commendations import web
from services.hours.benefits.commendations.cases import (
    CommendationRequest,
    commend,
    revoke_commendation,
)
from services.hours.benefits.commendations.schemas import (
    ChosenVolunteers,
    CommendationBody,
    CommendationRevocation,
)
from services.hours.benefits.commendations.views.recipients import (
    Commendation,
    load_commendation,
    read_commendation,
)
from services.hours.context import Context
from shared.documents.word import DOCX_TYPE
from shared.json_types import JsonDict
from shared.web import allow, current, sends


class CommendedVolunteer(Schema):
    """A recipient. Her `name` is empty if her account was deleted."""

    honour_id = fields.String()
    volunteer_id = fields.String()
    name = fields.String()
    number = fields.String()
    organisation = fields.String()
    is_named = fields.Boolean(metadata={"description": "Whether a shared list may name her."})
    is_revoked = fields.Boolean()


class CommendationAnswer(Schema):
    """The honours of one title, year, giver and date in your organisations."""

    commendation_id = fields.String()
    title = fields.String(attribute="terms.title")
    for_year = fields.Integer(attribute="terms.for_year")
    unit = fields.String(attribute="terms.unit")
    date = fields.String(attribute="terms.date")
    recipients = fields.List(fields.Nested(CommendedVolunteer()))


def blueprint(context: Context) -> Blueprint:
    """Build the routes under /api/v1/honours/commendations."""
    routes = Blueprint(
        "commendations",
        __name__,
        url_prefix="/api/v1/honours/commendations",
        description="One honour for several volunteers",
    )

    @routes.post("")
    @allow("coordinator")
    @routes.arguments(CommendationBody())
    @routes.response(201, CommendationAnswer())
    def post_commendation(body: JsonDict) -> Commendation:
        """Record one honour for all these volunteers, or for none.

        The same title, year, giver and date add people to the same commendation, each once.
        """
        key = commend(CommendationRequest(**body), by=current(), context=context)
        return load_commendation(key, by=current(), context=context)

    @routes.get("/<string:commendation_id>")
    @allow("coordinator")
    @routes.response(200, CommendationAnswer())
    def get_commendation(commendation_id: str) -> Commendation:
        """Get a commendation. The read appears in each recipient's access log."""
        return read_commendation(commendation_id, by=current(), context=context)

    @routes.get("/<string:commendation_id>.pdf")
    @allow("coordinator")
    @sends(routes, web.PDF_TYPE)
    def get_honour_certificates(commendation_id: str) -> Response:
        """Download a certificate for each valid honour, as one PDF."""
        return web.serve_certificates(commendation_id, context)

    @routes.get("/<string:commendation_id>.docx")
    @allow("coordinator")
    @sends(routes, DOCX_TYPE)
    def get_commended_names(commendation_id: str) -> Response:
        """Download the list of names, which follows the rule for shared lists."""
        return web.serve_name_list(commendation_id, context)

    @routes.post("/<string:commendation_id>/revoke")
    @allow("coordinator")
    @routes.arguments(CommendationRevocation())
    @routes.response(200, CommendationAnswer())
    def post_commendation_revocation(body: JsonDict, commendation_id: str) -> Commendation:
        """Revoke all the commendation's honours in your organisations."""
        revoke_commendation(commendation_id, body["reason"], by=current(), context=context)
        return load_commendation(commendation_id, by=current(), context=context)

    return routes


def star_blueprint(context: Context) -> Blueprint:
    """Build the route for star certificates."""
    routes = Blueprint(
        "star_certificates", __name__, url_prefix="/api/v1/stars", description="Star certificates"
    )

    @routes.get("/certificates.pdf")
    @allow("coordinator")
    @routes.arguments(ChosenVolunteers(), location="query")
    @sends(routes, web.PDF_TYPE)
    @routes.alt_response(409, "DEFAULT_ERROR")
    def get_star_certificates(args: JsonDict) -> Response:
        """Download one PDF for those of these volunteers who are active and hold a star."""
        return web.serve_star_certificates(args["volunteer_ids"], context)

    return routes
