"""HTTP API with which an administrator manages endpoints and their deliveries."""

from functools import partial
from typing import get_args

from flask import request
from flask_smorest import Blueprint
from marshmallow import Schema, fields, validate

from services.notifications.context import Context
from services.notifications.webhooks import views
from services.notifications.webhooks.domain.payloads import payload_schemas
from services.notifications.webhooks.domain.records import (
    Action,
    Delivery,
    Endpoint,
    Failure,
)
from services.notifications.webhooks.operations import manage
from services.notifications.webhooks.schemas import STATES, WebhookDeliveryQuery, WebhookInput
from services.notifications.webhooks.store import ENDPOINTS, secret_revision
from shared.json_types import JsonDict
from shared.storage.paging import CursorPage
from shared.web import allow, current
from shared.web.openapi import documents_if_match
from shared.web.revisions import Tagged, etag, lock_for_edit
from shared.web.schemas import CursorArgs, Instant


class WebhookEndpoint(Schema):
    """An endpoint, with the numbers of its pending and failed deliveries."""

    endpoint_id = fields.String(required=True, attribute="_id")
    name = fields.String(required=True)
    url = fields.String(required=True)
    organisation_id = fields.String(required=True)
    topics = fields.List(fields.String(), required=True)
    state = fields.String(required=True, metadata={"description": "active or paused."})
    pause_reason = fields.String(
        required=True,
        allow_none=True,
        metadata={"description": "administrator, gone, failing or restore."},
    )
    created_at = Instant(required=True)
    failing_since = Instant(required=True, allow_none=True)
    dropped_at = Instant(
        required=True,
        allow_none=True,
        metadata={"description": "When an event was last dropped because the backlog was full."},
    )
    previous_secret_until = Instant(
        required=True,
        allow_none=True,
        metadata={"description": "When the secret before the current one ends, if it still works."},
    )
    pending = fields.Integer(required=True)
    failed = fields.Integer(required=True)


class WebhookWithSecret(WebhookEndpoint):
    """An endpoint with its new signing secret."""

    secret = fields.String(
        required=True,
        allow_none=True,
        metadata={"description": "Shown only now. Null in a retry more than ten minutes later."},
    )


class WebhookEndpoints(Schema):
    items = fields.List(fields.Nested(WebhookEndpoint()), required=True)


class WebhookAttempt(Schema):
    """One request: the receiver's HTTP status, or else the reason why there was none."""

    at = Instant(required=True)
    status = fields.Integer(required=True, allow_none=True)
    failure = fields.String(
        required=True, allow_none=True, metadata={"description": ", ".join(get_args(Failure))}
    )


class WebhookDelivery(Schema):
    """One event for one endpoint, with its last 20 attempts."""

    delivery_id = fields.String(
        required=True, attribute="_id", metadata={"description": "Sent as `webhook-id`."}
    )
    payload = fields.Dict(required=True)
    state = fields.String(required=True, validate=STATES)
    due_at = Instant(required=True, allow_none=True)
    attempts = fields.List(fields.Nested(WebhookAttempt()), required=True)


class WebhookDeliveries(Schema):
    items = fields.List(fields.Nested(WebhookDelivery()), required=True)
    next_cursor = fields.String(required=True, allow_none=True)


class WebhookLogEntry(Schema):
    """An administrator's command on an endpoint."""

    at = Instant(required=True)
    by = fields.String(required=True)
    action = fields.String(required=True, validate=validate.OneOf(get_args(Action)))
    endpoint_id = fields.String(required=True)
    endpoint_name = fields.String(required=True)
    host = fields.String(required=True)


class WebhookLog(Schema):
    items = fields.List(fields.Nested(WebhookLogEntry()), required=True)
    next_cursor = fields.String(required=True, allow_none=True)


def _serialise(view: views.EndpointView) -> JsonDict:
    return {
        **view.endpoint,
        "pending": view.pending,
        "failed": view.failed,
        "previous_secret_until": view.previous_secret_until,
    }


def _describe(endpoint: Endpoint, context: Context) -> JsonDict:
    return _serialise(views.describe_endpoint(endpoint, context))


def _etag(endpoint: Endpoint) -> dict[str, str]:
    return etag({"revision": secret_revision(endpoint)})


def describe_webhooks() -> JsonDict:
    """Return the ``webhooks`` of the OpenAPI document: the requests that an endpoint receives."""
    headers = [
        {"in": "header", "name": f"webhook-{name}", "required": True, "schema": {"type": "string"}}
        for name in ("id", "timestamp", "signature")
    ]
    return {
        topic: {
            "post": {
                "summary": ", ".join(schema["properties"]["type"]["enum"]),
                "description": "Signed as Standard Webhooks. May arrive twice, and in any order.",
                "security": [],
                "parameters": headers,
                "requestBody": {
                    "required": True,
                    "content": {"application/json": {"schema": schema}},
                },
                "responses": {"2XX": {"description": "Received. Any other response is a failure."}},
            }
        }
        for topic, schema in payload_schemas().items()
    }


def blueprint(context: Context) -> Blueprint:
    routes = Blueprint(
        "webhooks", __name__, url_prefix="/api/v1/webhooks", description="Events for other systems"
    )

    describe = partial(_describe, context=context)
    _add_delivery_routes(routes, context)

    @routes.get("")
    @allow("administrator")
    @routes.response(200, WebhookEndpoints())
    def list_webhooks() -> JsonDict:
        """List the endpoints of the caller's organisations."""
        return {"items": [*map(_serialise, views.list_endpoints(current(), context))]}

    @routes.post("")
    @allow("administrator", secret=True)
    @routes.arguments(WebhookInput())
    @routes.response(201, WebhookWithSecret())
    def add_webhook(body: JsonDict) -> Tagged:
        """Add an endpoint for an organisation and those below it."""
        lock_for_edit(ENDPOINTS)
        issued = manage.add_endpoint(manage.NewEndpoint(**body), by=current(), context=context)
        return {**describe(issued.endpoint), "secret": issued.secret}, _etag(issued.endpoint)

    @routes.get("/log")
    @allow("administrator")
    @routes.arguments(CursorArgs(), location="query")
    @routes.response(200, WebhookLog())
    def list_webhook_log(query: JsonDict) -> CursorPage[JsonDict]:
        """List who changed an endpoint or resent deliveries, newest first."""
        return views.list_log(current(), query["cursor"], query["limit"], context)

    @routes.get("/<string:endpoint_id>")
    @allow("administrator")
    @routes.response(200, WebhookEndpoint())
    def get_webhook(endpoint_id: str) -> Tagged:
        """Get an endpoint. Its ETag changes when the secret is replaced."""
        endpoint = manage.get_endpoint(endpoint_id, current(), context)
        return describe(endpoint), _etag(endpoint)

    @routes.delete("/<string:endpoint_id>")
    @allow("administrator")
    @routes.response(204)
    def delete_webhook(endpoint_id: str) -> None:
        """Delete an endpoint with its secret and deliveries."""
        manage.delete_endpoint(endpoint_id, by=current(), context=context)

    @routes.post("/<string:endpoint_id>/pause")
    @allow("administrator")
    @routes.response(200, WebhookEndpoint())
    def pause_webhook(endpoint_id: str) -> JsonDict:
        """Stop sending. Events are still queued."""
        return describe(manage.pause_endpoint(endpoint_id, by=current(), context=context).endpoint)

    @routes.post("/<string:endpoint_id>/resume")
    @allow("administrator")
    @routes.response(200, WebhookEndpoint())
    def resume_webhook(endpoint_id: str) -> JsonDict:
        """Resume sending, and retry all pending deliveries now."""
        return describe(manage.resume_endpoint(endpoint_id, by=current(), context=context))

    @routes.post("/<string:endpoint_id>/rotate")
    @allow("administrator", secret=True)
    @documents_if_match
    @routes.response(200, WebhookWithSecret())
    def rotate_webhook_secret(endpoint_id: str) -> Tagged:
        """Replace the secret. For a day, requests are also signed with the one before it.

        Another replacement within that day ends the older secret at once, and requires If-Match.
        """
        revision = request.headers.get("If-Match", "").strip().removeprefix("W/").strip('"')
        issued = manage.rotate_secret(endpoint_id, revision or None, by=current(), context=context)
        return {**describe(issued.endpoint), "secret": issued.secret}, _etag(issued.endpoint)

    return routes


def _add_delivery_routes(routes: Blueprint, context: Context) -> None:
    @routes.post("/<string:endpoint_id>/test")
    @allow("administrator")
    @routes.response(200, WebhookDelivery())
    def test_webhook(endpoint_id: str) -> Delivery:
        """Send a `webhook.test` event now and return the result."""
        return manage.send_test(endpoint_id, by=current(), context=context)

    @routes.post("/<string:endpoint_id>/resend-failed")
    @allow("administrator")
    @routes.response(200, WebhookEndpoint())
    def resend_failed_webhooks(endpoint_id: str) -> JsonDict:
        """Queue all failed deliveries again."""
        return _describe(manage.resend_failed(endpoint_id, by=current(), context=context), context)

    @routes.get("/<string:endpoint_id>/deliveries")
    @allow("administrator")
    @routes.arguments(WebhookDeliveryQuery(), location="query")
    @routes.response(200, WebhookDeliveries())
    def list_webhook_deliveries(query: JsonDict, endpoint_id: str) -> CursorPage[Delivery]:
        """List the deliveries of the last 30 days, the newest event first."""
        manage.get_endpoint(endpoint_id, current(), context)
        return context.store.webhook_deliveries.list_page(endpoint_id, **query)

    @routes.post("/<string:endpoint_id>/deliveries/<string:delivery_id>/resend")
    @allow("administrator")
    @routes.response(200, WebhookDelivery())
    def resend_webhook(endpoint_id: str, delivery_id: str) -> Delivery:
        """Queue a delivery again, with the same `webhook-id`."""
        return manage.resend(endpoint_id, delivery_id, by=current(), context=context)
