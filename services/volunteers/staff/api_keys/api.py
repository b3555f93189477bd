"""API routes with which administrators manage API keys, and the one at which nginx checks them."""

from typing import get_args

import flask
from flask_smorest import Blueprint
from marshmallow import Schema, fields, validate

from services.volunteers.context import Context
from services.volunteers.staff.api_keys import operations, views
from services.volunteers.staff.api_keys.domain import Cause, Status
from services.volunteers.staff.api_keys.schemas import ApiKeyInput
from services.volunteers.staff.api_keys.store import COLLECTION
from shared.contracts.volunteers_api_keys import Effect
from shared.json_types import JsonDict
from shared.security.api_keys import ENDED_HEADER, ID_HEADER
from shared.storage.mongo import Document
from shared.storage.paging import CursorPage
from shared.web import allow, current
from shared.web.revisions import lock_for_edit
from shared.web.schemas import CursorArgs, Instant


class ApiKeyResponse(Schema):
    """An API key, without its text."""

    key_id = fields.String(required=True)
    name = fields.String(required=True)
    organisation_id = fields.String(required=True)
    permissions = fields.List(fields.String(), required=True)
    status = fields.String(required=True, validate=validate.OneOf(get_args(Status)))
    created_by = fields.String(required=True)
    created_at = Instant(required=True)
    expires_on = fields.Date(required=True)
    last_used_at = Instant(
        required=True, allow_none=True, metadata={"description": "Up to an hour early."}
    )
    revoked_at = Instant(required=True, allow_none=True)
    revoked_by = fields.String(required=True, allow_none=True)
    revocation_cause = fields.String(
        required=True,
        allow_none=True,
        metadata={"description": f"One of: {', '.join(get_args(Cause))}."},
    )


class NewApiKey(ApiKeyResponse):
    """A new API key."""

    key = fields.String(
        required=True,
        allow_none=True,
        metadata={"description": "The bearer token. It is sent once: a retry gets null."},
    )


class ApiKeyList(Schema):
    items = fields.List(fields.Nested(ApiKeyResponse()), required=True)


class ApiKeyUse(Schema):
    """A successful request with a key."""

    at = Instant(required=True)
    method = fields.String(required=True)
    path = fields.String(required=True)
    effect = fields.String(
        allow_none=True, metadata={"description": f"One of: {', '.join(get_args(Effect))}."}
    )


class ApiKeyUseList(Schema):
    items = fields.List(fields.Nested(ApiKeyUse()), required=True)
    next_cursor = fields.String(required=True, allow_none=True)


def blueprint(context: Context) -> Blueprint:
    """Build the routes under /api/v1/grants/keys."""
    routes = Blueprint("api_keys", __name__, url_prefix="/api/v1/grants/keys")

    @routes.get("")
    @allow("administrator")
    @routes.response(200, ApiKeyList())
    def list_api_keys() -> dict[str, list[views.KeyRow]]:
        """List the API keys in your scope."""
        return {"items": views.list_keys(current(), context=context)}

    @routes.post("")
    @allow("administrator", secret=True)
    @routes.arguments(ApiKeyInput())
    @routes.response(201, NewApiKey())
    def create_api_key(body: JsonDict) -> JsonDict:
        """Create an API key for a program, within an organisation that you administer."""
        lock_for_edit(COLLECTION)
        key, text = operations.create_key(**body, actor=current(), context=context)
        return {**views.serialise_keys([key], context)[0], "key": text}

    @routes.delete("/<string:api_key_id>")
    @allow("administrator")
    @routes.response(204)
    def revoke_api_key(api_key_id: str) -> None:
        """Revoke an API key. It stops working at once."""
        operations.revoke_key(api_key_id, actor=current(), context=context)

    @routes.get("/<string:api_key_id>/uses")
    @allow("administrator")
    @routes.arguments(CursorArgs(), location="query")
    @routes.response(200, ApiKeyUseList())
    def list_api_key_uses(args: JsonDict, api_key_id: str) -> CursorPage[Document]:
        """List a key's writes, and each hour's first read of a route, newest first."""
        key = operations.get_managed_key(api_key_id, current(), context)
        return views.list_uses(key, args["cursor"], args["limit"], context)

    return routes


def status_blueprint(context: Context) -> flask.Blueprint:
    """Build the route at which nginx asks whether a key has ended. nginx keeps it internal.

    The other services learn of a revocation by an event, which waits while a worker or the broker
    is down.
    """
    routes = flask.Blueprint("key_status", __name__)

    @routes.get("/volunteers/key-status")
    def get_key_status() -> flask.Response:
        key_id = flask.request.headers.get(ID_HEADER, "")
        has_ended = operations.has_key_ended(key_id, context=context)
        return flask.Response(status=204, headers={ENDED_HEADER: "yes"} if has_ended else {})

    return routes
