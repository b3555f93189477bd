"""API routes for messages to the volunteers who signed up for an activity."""

from flask_smorest import Blueprint
from marshmallow import Schema, fields

from services.activities.context import Context
from services.activities.core.messages import views as messages_views
from services.activities.core.messages.operations import SendMessage, send_message
from services.activities.core.messages.schemas import MessageInput
from shared.json_types import JsonDict
from shared.web import allow, current
from shared.web.schemas import Instant


class MessageAnswer(Schema):
    """A sent message. ``people`` is the number of distinct recipients."""

    message_id = fields.String(required=True, attribute="_id")
    activity_id = fields.String(required=True)
    shift_id = fields.String(required=True, allow_none=True)
    role = fields.String(allow_none=True)
    statuses = fields.List(fields.String(), required=True)
    text = fields.String(required=True)
    sender = fields.String(required=True)
    sent_at = Instant(required=True)
    people = fields.Integer(required=True)
    unreachable = fields.Integer(metadata={"description": "The recipients without an account."})


class MessagesAnswer(Schema):
    items = fields.List(fields.Nested(MessageAnswer()), required=True)


def blueprint(context: Context) -> Blueprint:
    """Build the routes. They require only sign-in, as a person in charge may have no role."""
    routes = Blueprint("messages", __name__, url_prefix="/api/v1/activities")

    @routes.post("/<string:activity_id>/messages")
    @allow("volunteer")
    @routes.arguments(MessageInput())
    @routes.response(201, MessageAnswer())
    def create_message(body: JsonDict, activity_id: str) -> JsonDict:
        """Send a message to the volunteers who signed up.

        It goes to their inbox and, if they have chosen so, by email.
        """
        message = SendMessage(activity_id, by=current(), **body)
        return send_message(message, context=context)

    @routes.get("/<string:activity_id>/messages")
    @allow("volunteer")
    @routes.response(200, MessagesAnswer())
    def list_messages(activity_id: str) -> JsonDict:
        """List an activity's sent messages, newest first."""
        return {
            "items": messages_views.list_sent_messages(activity_id, current(), store=context.store)
        }

    return routes
