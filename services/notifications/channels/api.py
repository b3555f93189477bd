"""HTTP API with which a root administrator manages WeChat and confirms a restored copy."""

from flask.views import MethodView
from flask_smorest import Blueprint
from marshmallow import Schema, fields

from services.notifications.channels.domain.channels import WECHAT
from services.notifications.channels.operations.configure import configure_channel, disable_channel
from services.notifications.channels.operations.confirm_live import (
    LiveStatus,
    confirm_live,
    get_live_status,
)
from services.notifications.channels.operations.wechat_calls import send_wechat_test
from services.notifications.channels.schemas import (
    WECHAT_SECRETS,
    LiveConfirmationInput,
    WeChatInput,
)
from services.notifications.channels.web import require_root_administrator
from services.notifications.context import Context
from shared.json_types import JsonDict
from shared.web import allow, current
from shared.web.problems import language
from shared.web.revisions import Tagged, etag, if_match
from shared.web.schemas import Instant


class WeChatAnswer(Schema):
    """The settings without the secrets; null while WeChat is off."""

    settings = fields.Dict(
        keys=fields.String(), values=fields.String(), required=True, allow_none=True
    )
    revision = fields.Integer(required=True)


class LiveConfirmation(Schema):
    """Whether this installation sends messages. The times are null if it was never restored."""

    is_live = fields.Boolean(required=True)
    backup_at = Instant(required=True, allow_none=True)
    confirmed_at = Instant(required=True, allow_none=True)
    confirmed_by = fields.String(
        required=True, allow_none=True, metadata={"description": "A volunteer's id, or `operator`."}
    )
    waiting = fields.Integer(required=True, metadata={"description": "The notices being held."})


def blueprint(context: Context) -> Blueprint:
    routes = Blueprint("wechat", __name__, url_prefix="/api/v1/messages/wechat")

    def load() -> JsonDict:
        require_root_administrator()
        return context.store.sending.get_record(WECHAT)

    def describe() -> Tagged:
        record = load()
        return {"settings": record.get("said"), "revision": record["revision"]}, etag(record)

    @routes.route("")
    class Account(MethodView):
        @allow("administrator")
        @routes.response(200, WeChatAnswer())
        def get(self) -> Tagged:
            """Get the service account's settings."""
            return describe()

        @allow("administrator", secret=True)
        @routes.arguments(WeChatInput())
        @routes.response(200, WeChatAnswer())
        @if_match(load, key=lambda: "sending")
        def put(self, body: JsonDict) -> Tagged:
            """Replace the settings. A different app ID voids all volunteers' links."""
            require_root_administrator()
            secrets = {name: body.pop(name) for name in WECHAT_SECRETS}
            by = current().volunteer_id
            configure_channel(WECHAT, body, secrets, by=by, context=context)
            return describe()

        @allow("administrator")
        @routes.response(204)
        def delete(self) -> None:
            """Turn WeChat off and delete its secret."""
            require_root_administrator()
            disable_channel(WECHAT, by=current().volunteer_id, context=context)

    @routes.post("/test")
    @allow("administrator")
    @routes.response(204)
    def send_test() -> None:
        """Check the credentials and send yourself a message for each template."""
        require_root_administrator()
        send_wechat_test(current().volunteer_id, language(), context=context)

    return routes


def live_blueprint(context: Context) -> Blueprint:
    routes = Blueprint("live", __name__, url_prefix="/api/v1/messages/live-confirmation")

    @routes.get("")
    @allow("administrator")
    @routes.response(200, LiveConfirmation())
    def get_confirmation() -> LiveStatus:
        """Check whether messages are held after a restore."""
        require_root_administrator()
        return get_live_status(context.store, context.clock())

    @routes.post("")
    @allow("administrator")
    @routes.arguments(LiveConfirmationInput())
    @routes.response(200, LiveConfirmation())
    def confirm(body: JsonDict) -> LiveStatus:
        """Confirm that this restored copy is the live installation."""
        require_root_administrator()
        confirm_live(context.store, current().volunteer_id, context.clock(), **body)
        return get_live_status(context.store, context.clock())

    return routes
