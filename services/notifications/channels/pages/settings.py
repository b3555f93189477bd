"""The page for configuring and testing the channels (/office/settings/sending).

A channel is a way of sending notifications. Its stored record holds the non-secret settings under
``said``. The URL parameter ``by`` is the channel's name.
"""

import re
from email.headerregistry import Address
from typing import Any, NamedTuple
from urllib.parse import urlsplit

from flask import Response, request
from marshmallow import ValidationError, fields, validate

from services.notifications.channels.domain.channels import (
    CHANNELS,
    EMAIL,
    GROUP,
    SMS,
    WECHAT,
    Channel,
)
from services.notifications.channels.domain.deliveries import DEFAULT_DAILY_LIMIT, MAX_DAILY_LIMIT
from services.notifications.channels.domain.wechat import TOPICS
from services.notifications.channels.domain.wechat_errors import port_warning
from services.notifications.channels.domain.wechat_pushes import PUSH_PATH
from services.notifications.channels.operations.configure import (
    configure_channel,
    disable_channel,
    send_test,
)
from services.notifications.channels.operations.confirm_live import confirm_live, get_live_status
from services.notifications.channels.operations.wechat_calls import send_wechat_test
from services.notifications.channels.schemas import (
    WECHAT_SECRETS,
    GroupInput,
    LiveConfirmationInput,
    WeChatInput,
    app_id_field,
)
from services.notifications.channels.web import require_root_administrator
from services.notifications.context import Context
from shared.pages import EditForm, Form, Pages, done, fragment, show, t
from shared.pages.rendering import empty_fragment
from shared.security.auth import is_root_administrator
from shared.storage import restore_hold
from shared.web import allow, current
from shared.web.problems import language
from shared.web.revisions import lock_for_edit
from shared.web.schemas import Input, Prose, Text, WholeNumber

SECRET_FIELDS = {
    "email": ("password",),
    "sms": ("secret_id", "secret_key"),
    "group": ("key",),
    "wechat": WECHAT_SECRETS,
}
"""Fields that are encrypted and never displayed. An empty one keeps its stored value."""
_LABEL = "[A-Za-z0-9_]([A-Za-z0-9_-]{0,61}[A-Za-z0-9])?"

HERE = "/office/settings/sending"
_CHANNEL_PATH = f"{HERE}/<any('email','sms','group','wechat'):by>"
_DEFAULTS: dict[Channel, dict[str, Any]] = {
    EMAIL: {"port": 465, "security": "tls"},
    SMS: {"daily_limit": DEFAULT_DAILY_LIMIT},
    GROUP: {"language": "zh"},
    WECHAT: {"push_mode": "off"},
}
_CHANNELS = {channel.name: channel for channel in CHANNELS}


def _validate_host(value: str) -> None:
    if not re.fullmatch(rf"{_LABEL}([.]{_LABEL})*", value):
        raise ValidationError(
            t(
                "只填服务器地址，例如 smtp.example.com。",
                "Enter only the host name, like smtp.example.com.",
            )
        )


def _validate_ascii(value: str) -> None:
    """Require printable ASCII, which is all that mail servers and SMS providers accept."""
    if not (value.isascii() and (value.isprintable() or not value)):
        raise ValidationError(
            t("只能用英文字母、数字和符号。", "Use only letters A to Z, numbers and symbols.")
        )


def _validate_sender(value: str) -> None:
    _validate_ascii(value)
    try:
        Address(addr_spec=value)
    except ValueError:
        raise ValidationError("Not a valid email address.") from None


def _validate_digits(value: str) -> None:
    if not re.fullmatch("[0-9]*", value):
        raise ValidationError(t("只能填写数字。", "Enter numbers only."))


class MailPage(Input):
    """The mail server form."""

    host = Text(required=True, max=253, validate=_validate_host)
    port = WholeNumber(required=True, min=1, max=65535)
    security = fields.String(required=True, validate=validate.OneOf(("tls", "starttls", "none")))
    sender = fields.Email(required=True, validate=[validate.Length(max=200), _validate_sender])
    user = Text(load_default="", min=0, max=200, validate=_validate_ascii)
    password = fields.String(load_default="", validate=[validate.Length(max=1000), _validate_ascii])


class SmsPage(Input):
    """The SMS account form."""

    app_id = Text(required=True, max=20, validate=_validate_digits)
    secret_id = Text(load_default="", min=0, validate=_validate_ascii)
    secret_key = Text(load_default="", min=0, validate=_validate_ascii)
    sign = Prose(required=True, max=40)
    template = Text(required=True, max=20, validate=_validate_digits)
    code_template = Text(load_default="", min=0, max=20, validate=_validate_digits)
    alert_template = Text(load_default="", min=0, max=20, validate=_validate_digits)
    daily_limit = WholeNumber(load_default=DEFAULT_DAILY_LIMIT, min=1, max=MAX_DAILY_LIMIT)


class WeChatPage(WeChatInput):
    """The WeChat form. The SMS form on the same page already has a field named ``app_id``."""

    app_id = app_id_field("appid")


_SCHEMAS = {
    EMAIL.name: MailPage(),
    SMS.name: SmsPage(),
    GROUP.name: GroupInput(),
    WECHAT.name: WeChatPage(),
}


class ChannelView(NamedTuple):
    """A channel's card.

    ``env_config`` holds read-only settings from the environment. ``has_secrets`` means that secrets
    are stored, so their fields may be left empty.
    """

    form: Form
    env_config: object
    is_on: bool
    can_turn_off: bool
    has_code_template: bool
    has_secrets: bool


def pages(context: Context) -> Pages:
    """Build the routes, for root administrators only. Secrets are never displayed."""
    routes = Pages("sending", __name__)

    @routes.route(HERE, methods=["GET", "POST"])
    @allow("administrator", secret=True)
    def edit_channels() -> Response:
        """Show the channel forms and save the submitted one."""
        require_root_administrator()
        lock_for_edit("sending")
        forms = (_form(channel, context) for channel in _CHANNELS.values())
        submitted = next((form for form in forms if form.sent), Form())
        if submitted.name and submitted.attempt(lambda: _save(submitted, context)):
            return done(
                HERE,
                "已保存。请发送测试消息，确认能否收到。",
                "Settings saved. Send a test to check them.",
            )
        return _render_page(submitted, context)

    @routes.post(_CHANNEL_PATH)
    @allow("administrator")
    def send_test_message(by: str) -> Response:
        """Send a test message to the administrator or the group immediately."""
        require_root_administrator()
        form = Form()
        user_id = current().volunteer_id
        channel = _CHANNELS[by]
        only = request.form.get("only", "")
        if channel is WECHAT:
            if form.attempt(lambda: send_wechat_test(user_id, language(), context=context)):
                return done(HERE, "已提交，请在您的微信中查收。", "Submitted. Check your WeChat.")
        elif form.attempt(
            lambda: send_test(channel, user_id, language(), context=context, only=only)
        ):
            to = form.result or t("企业微信群", "the WeCom group")
            return done(
                HERE, f"已提交，请在 {to} 查收。", f"Submitted for {to}. Check that it arrives."
            )
        return _render_page(form, context)

    @routes.post(f"{_CHANNEL_PATH}/off")
    @allow("administrator")
    def turn_off_channel(by: str) -> Response:
        """Turn the channel off."""
        require_root_administrator()
        form = Form()
        user_id = current().volunteer_id
        if form.attempt(lambda: disable_channel(_CHANNELS[by], by=user_id, context=context)):
            return done(HERE, "已停用。", "The channel has been turned off.")
        return _render_page(form, context)

    return routes


def restore_pages(context: Context) -> Pages:
    """Build the banner and the confirmation of a restored copy."""
    routes = Pages("restored", __name__)

    @routes.post("/notifications/live-confirmation")
    @allow("administrator")
    def confirm_restored_copy() -> Response:
        """Confirm that this restored copy is the live installation."""
        require_root_administrator()
        form = Form()
        user_id = current().volunteer_id

        def confirm() -> None:
            choice = form.load(LiveConfirmationInput())
            confirm_live(context.store, user_id, context.clock(), **choice)

        if form.attempt(confirm):
            return done(HERE, "已确认为正式系统，恢复发送。", "Confirmed as live. Sending resumes.")
        return _render_page(form, context)

    @routes.get("/notifications/parts/restore-banner")
    @allow("volunteer")
    def show_restore_banner() -> Response:
        """Warn on every office page while a restored copy sends nothing."""
        if not restore_hold.is_held(context.store.database):
            return empty_fragment()
        return fragment("channels/restore_banner.html", decides=is_root_administrator(current()))

    return routes


def _form(channel: Channel, context: Context) -> Form:
    stored = context.store.sending.get_record(channel).get("said", {})
    if channel is WECHAT and stored:
        stored["appid"] = stored.pop("app_id")
    return EditForm(_DEFAULTS[channel] | stored, channel.name)


def _save(form: Form, context: Context) -> None:
    config = form.load(_SCHEMAS[form.name])
    secrets = {name: config.pop(name) for name in SECRET_FIELDS[form.name]}
    user_id = current().volunteer_id
    configure_channel(_CHANNELS[form.name], config, secrets, by=user_id, context=context)


def _render_page(submitted: Form, context: Context) -> Response:
    """Render the page, with any errors of the submitted form."""
    return show(
        "channels/sending.html",
        title=t("邮件、短信和微信", "Email, SMS and WeChat"),
        status=submitted.status,
        form=submitted,
        live=get_live_status(context.store, context.clock()),
        email=_channel_view(EMAIL, submitted, context),
        sms=_channel_view(SMS, submitted, context),
        group=_channel_view(GROUP, submitted, context),
        wechat=_channel_view(WECHAT, submitted, context),
        topics=TOPICS.values(),
        domain=urlsplit(context.url).hostname,
        port_warning=port_warning(context.url),
        push_url=context.url.rstrip("/") + PUSH_PATH,
        push_mode=context.store.sending.get_record(WECHAT).get("said", {}).get("push_mode"),
        report_refusal=context.store.sms_reports.find_refusal(),
    )


def _channel_view(channel: Channel, submitted: Form, context: Context) -> ChannelView:
    env_config = context.store.sending.from_environment(channel)
    config = context.store.sending.get_record(channel).get("said")
    return ChannelView(
        form=submitted if submitted.name == channel.name else _form(channel, context),
        env_config=env_config,
        is_on=bool(env_config or config),
        can_turn_off=bool(config and not env_config),
        has_code_template=bool(
            getattr(env_config, "code_template", config and config.get("code_template"))
        ),
        # Only email has a ``user``. If that is empty, no password is stored.
        has_secrets=bool(config and config.get("user", True)),
    )
