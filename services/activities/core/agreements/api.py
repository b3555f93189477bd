"""API routes for an activity's service agreement and its acceptances."""

from flask_smorest import Blueprint
from marshmallow import Schema, fields, validate

from services.activities.context import Context
from services.activities.core.agreements.operations import acceptance
from services.activities.core.agreements.schemas import AcceptanceInput, AgreementInput
from services.activities.core.programme.domain.records import Activity
from services.activities.core.programme.views import (
    get_activity_for_caller,
    get_managed_activity,
    require_visible,
)
from services.activities.core.sign_ups.domain import agreements
from services.activities.core.sign_ups.views import list_own_signers, list_signers
from shared.json_types import JsonDict
from shared.web import allow, current, current_or_none
from shared.web.revisions import Tagged, etag, if_match
from shared.web.schemas import Instant


class AgreementVersion(Schema):
    version = fields.Integer(required=True)
    text = fields.String(required=True)


class AgreementResponse(Schema):
    """``current`` is null if the activity has no agreement."""

    current = fields.Nested(AgreementVersion(), required=True, allow_none=True)
    versions = fields.List(fields.Nested(AgreementVersion()), required=True)


class AgreementAcceptance(Schema):
    """``by_name`` is the guardian who accepted, or the organiser who recorded a signed paper."""

    acceptance_id = fields.String(required=True)
    version = fields.Integer(required=True)
    method = fields.String(required=True, validate=validate.OneOf(["self", "guardian", "paper"]))
    by_name = fields.String(required=True, allow_none=True)
    at = Instant(required=True)
    is_valid = fields.Boolean(
        required=True,
        metadata={"description": "False if the signer could not give it, or no longer can."},
    )


class AgreementSigner(Schema):
    """``is_pending`` means signed up without having accepted the current version."""

    volunteer_id = fields.String(required=True)
    name = fields.String(required=True)
    is_pending = fields.Boolean(required=True)
    acceptances = fields.List(fields.Nested(AgreementAcceptance()), required=True)


class AgreementSignerList(Schema):
    items = fields.List(fields.Nested(AgreementSigner()), required=True)


def blueprint(context: Context) -> Blueprint:
    routes = Blueprint(
        "agreements", __name__, url_prefix="/api/v1/activities/<string:activity_id>/agreement"
    )

    def load(activity_id: str) -> JsonDict:
        activity = get_managed_activity(activity_id, current(), store=context.store)
        return {**_serialise(activity), "commands": activity.get("commands", [])}

    @routes.get("")
    @allow("public")
    @routes.response(200, AgreementResponse())
    def get_agreement(activity_id: str) -> Tagged:
        """Get the service agreement and its earlier versions."""
        body = _serialise(get_activity_for_caller(activity_id, current_or_none(), context))
        return body, etag(body)

    @routes.put("")
    @allow("volunteer")
    @routes.arguments(AgreementInput())
    @routes.response(200, AgreementResponse())
    @if_match(load)
    def put_agreement(body: JsonDict, activity_id: str) -> Tagged:
        """Save a new version, also on later dates of the series that had the same text."""
        activity = acceptance.save_agreement(activity_id, body["text"], current(), context=context)
        return _serialise(activity), etag(_serialise(activity))

    @routes.get("/acceptances/mine")
    @allow("volunteer")
    @routes.response(200, AgreementSignerList())
    def list_my_acceptances(activity_id: str) -> JsonDict:
        """List what you and your children have accepted."""
        return _list_own(activity_id, context)

    @routes.get("/acceptances")
    @allow("volunteer")
    @routes.response(200, AgreementSignerList())
    def list_acceptances(activity_id: str) -> JsonDict:
        """List who has accepted which version, as an organiser."""
        return _list_all(activity_id, context)

    @routes.post("/acceptances")
    @allow("volunteer")
    @routes.arguments(AcceptanceInput())
    @routes.response(200, AgreementSignerList())
    def accept_agreement(body: JsonDict, activity_id: str) -> JsonDict:
        """Accept the current version after signing up, for yourself or your children."""
        version = body["agreement_version"]
        people = body["volunteer_ids"]
        acceptance.accept_agreement(activity_id, version, people, current(), context=context)
        return _list_own(activity_id, context)

    @routes.post("/papers")
    @allow("volunteer")
    @routes.arguments(AcceptanceInput())
    @routes.response(200, AgreementSignerList())
    def record_papers(body: JsonDict, activity_id: str) -> JsonDict:
        """Record that people signed the current version on paper."""
        version = body["agreement_version"]
        people = body["volunteer_ids"]
        acceptance.record_papers(activity_id, version, people, current(), context=context)
        return _list_all(activity_id, context)

    @routes.delete("/papers/<string:acceptance_id>")
    @allow("volunteer")
    @routes.response(204)
    def remove_paper(activity_id: str, acceptance_id: str) -> None:
        """Remove a paper that was recorded by mistake."""
        acceptance.remove_paper(activity_id, acceptance_id, current(), context=context)

    return routes


def _list_own(activity_id: str, context: Context) -> JsonDict:
    activity = require_visible(activity_id, current(), context.store)
    return {"items": list_own_signers(activity, current(), context)}


def _list_all(activity_id: str, context: Context) -> JsonDict:
    activity = get_managed_activity(activity_id, current(), store=context.store)
    return {"items": list_signers(activity, context)}


def _serialise(activity: Activity) -> JsonDict:
    agreement = agreements.get_agreement(activity)
    return {
        "current": agreement._asdict() if agreement else None,
        "versions": [version._asdict() for version in agreements.list_versions(activity)],
    }
