"""HTTP API for the signed-in user's messages and notification settings.

Request schemas end in Input or Args, response schemas in Answer.
"""

from flask.views import MethodView
from flask_smorest import Blueprint
from marshmallow import Schema, fields, validate

from services.notifications.channels.domain.channels import KINDS_WITHOUT_EVENT, Preferences
from services.notifications.context import Context
from services.notifications.inbox import views as inbox_views
from services.notifications.inbox.operations import save_preferences, set_all_read, set_read
from services.notifications.inbox.schemas import MessagesArgs
from services.notifications.messages.domain.catalogue import KINDS
from services.notifications.messages.domain.formatting import LANGUAGES
from services.notifications.store import Store
from shared.json_types import JsonDict
from shared.web import allow, current
from shared.web.revisions import Tagged, etag, if_match
from shared.web.schemas import Input, Instant, YesNo


class MessageAnswer(Schema):
    id = fields.String(required=True)
    kind = fields.String(required=True, validate=validate.OneOf((*KINDS, *KINDS_WITHOUT_EVENT)))
    at = Instant(required=True)
    read_at = Instant(required=True, allow_none=True)
    title = fields.String(required=True)
    body = fields.String(required=True)
    about = fields.Dict(keys=fields.String(), values=fields.String(), required=True)


class MessagesAnswer(Schema):
    language = fields.String(required=True)
    items = fields.List(fields.Nested(MessageAnswer()), required=True)
    next_cursor = fields.String(required=True, allow_none=True)


class UnreadAnswer(Schema):
    unread = fields.Integer(required=True)


class ReadAnswer(Schema):
    """The number of messages that were marked as read."""

    read = fields.Integer(required=True)


class PreferencesInput(Input):
    """Notification settings. A null language or a kind missing from ``email`` uses the default."""

    language = fields.String(required=True, allow_none=True, validate=validate.OneOf(LANGUAGES))
    email = fields.Dict(
        keys=fields.String(validate=validate.OneOf(KINDS)), values=YesNo(), required=True
    )
    sms = YesNo(load_default=None, allow_none=True)
    wechat = YesNo(load_default=None, allow_none=True)


class ChosenAnswer(Schema):
    """The notification settings that the user set explicitly."""

    language = fields.String(required=True, allow_none=True)
    email = fields.Dict(keys=fields.String(), values=fields.Boolean(), required=True)
    sms = fields.Boolean(required=True, allow_none=True)
    wechat = fields.Boolean(required=True, allow_none=True)


class PreferencesAnswer(ChosenAnswer):
    """The effective settings, with the user's explicit choices under ``chosen``."""

    chosen = fields.Nested(ChosenAnswer(), required=True)


def blueprints(context: Context) -> list[Blueprint]:
    """Build the service's API blueprints."""
    return [_message_routes(context), _preference_routes(context.store)]


def _message_routes(context: Context) -> Blueprint:
    routes = Blueprint("messages", __name__, url_prefix="/api/v1/messages")

    @routes.get("")
    @allow("volunteer")
    @routes.arguments(MessagesArgs(), location="query")
    @routes.response(200, MessagesAnswer())
    def messages(args: JsonDict) -> JsonDict:
        """List your messages, newest first."""
        query = inbox_views.InboxQuery(args["unread"], args["cursor"], args["limit"])
        return inbox_views.list_messages(current(), query, store=context.store)

    @routes.get("/unread")
    @allow("volunteer")
    @routes.response(200, UnreadAnswer())
    def unread() -> JsonDict:
        """Count your unread messages."""
        return inbox_views.count_unread(current(), store=context.store)

    @routes.post("/<string:message_id>/read")
    @allow("volunteer", provisional=True)
    @routes.response(200, MessageAnswer())
    def read(message_id: str) -> JsonDict:
        """Mark a message as read, keeping the time it was first read."""
        message = set_read(message_id, current(), context=context)
        return inbox_views.serialise_message(message, store=context.store)

    @routes.post("/read-all")
    @allow("volunteer", provisional=True)
    @routes.response(200, ReadAnswer())
    def read_all() -> JsonDict:
        """Mark all your messages as read and return how many were unread."""
        return {"read": set_all_read(current(), context=context)}

    return routes


def _preference_routes(store: Store) -> Blueprint:
    routes = Blueprint("preferences", __name__, url_prefix="/api/v1/preferences")

    def load() -> JsonDict:
        return inbox_views.get_preferences(current().volunteer_id, store=store)

    @routes.route("")
    class OwnPreferences(MethodView):
        @allow("volunteer")
        @routes.response(200, PreferencesAnswer())
        def get(self) -> Tagged:
            """Get your notification settings."""
            preferences = load()
            return preferences, etag(preferences)

        @allow("volunteer")
        @routes.arguments(PreferencesInput())
        @routes.response(200, PreferencesAnswer())
        @if_match(load, key=lambda: current().volunteer_id)
        def put(self, body: JsonDict) -> Tagged:
            """Replace your notification settings."""
            volunteer_id = current().volunteer_id
            updated = Preferences(body["language"], body["email"], body["sms"], body["wechat"])
            save_preferences(volunteer_id, updated, store=store)
            preferences = load()
            return preferences, etag(preferences)

    return routes
