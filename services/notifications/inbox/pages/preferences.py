"""The notification settings page (/messages/preferences): language and channels."""

from flask import Response
from marshmallow import fields, validate

from services.notifications.channels.domain.channels import ALERT_KINDS, SMS, WECHAT, Preferences
from services.notifications.channels.domain.deliveries import has_failed_sms
from services.notifications.inbox import views as inbox_views
from services.notifications.inbox.operations import save_preferences
from services.notifications.inbox.pages.kinds import CATEGORIES, KINDS, WORK_CATEGORIES
from services.notifications.messages.domain.formatting import LANGUAGES
from services.notifications.store import Store
from shared.pages import EditForm, Pages, done, fragment, show, t
from shared.storage import restore_hold
from shared.web import allow, current
from shared.web.revisions import lock_for_edit
from shared.web.schemas import Input

HERE = "/messages/preferences"
LANGUAGE_NAMES = {"zh": "中文", "en": "English"}


class Chosen(Input):
    """The settings form; ``email`` lists the ticked notification kinds."""

    language = fields.String(load_default=None, allow_none=True, validate=validate.OneOf(LANGUAGES))
    email = fields.List(fields.String(validate=validate.OneOf(tuple(KINDS))), load_default=list)
    sms = fields.Boolean(load_default=None, allow_none=True)
    wechat = fields.Boolean(load_default=None, allow_none=True)


def pages(store: Store) -> Pages:
    """Build the settings route. A kind keeps following the registration default until changed."""
    routes = Pages("preferences", __name__)

    @routes.route(HERE, methods=["GET", "POST"])
    @allow("volunteer")
    def preferences() -> Response:
        """Show and save the caller's notification settings."""
        volunteer_id = current().volunteer_id
        channels = store.sending.channels()
        sms_enabled = SMS in channels
        wechat_enabled = WECHAT in channels
        lock_for_edit(volunteer_id)
        effective = inbox_views.get_preferences(volunteer_id, store=store)
        overrides = effective["chosen"]
        form = EditForm(
            {
                "language": overrides["language"] or "",
                "email": [kind for kind, enabled in effective["email"].items() if enabled],
                "sms": effective["sms"],
                "wechat": effective["wechat"],
            }
        )

        def save_form() -> None:
            data = form.load(Chosen())
            ticked = set(data["email"])
            default = effective["usual_email"]
            # Store only kinds that were chosen before or now differ from the default.
            email = {
                kind: kind in ticked
                for kind in KINDS
                if kind not in ALERT_KINDS
                if kind in overrides["email"] or (kind in ticked) != default
            }
            sms = data["sms"] if sms_enabled else overrides["sms"]
            wechat = data["wechat"] if wechat_enabled else overrides["wechat"]
            chosen = Preferences(data["language"], email, sms, wechat)
            save_preferences(volunteer_id, chosen, store=store)

        if form.sent and form.attempt(save_form):
            return done(HERE, "设置已保存。", "Your settings have been saved.")
        return show(
            "inbox/preferences.html",
            title=t("通知设置", "Notification settings"),
            status=form.status,
            form=form,
            subjects=CATEGORIES,
            work_subjects=WORK_CATEGORIES,
            always_sent=ALERT_KINDS,
            kinds=[(kind, definition.name) for kind, definition in KINDS.items()],
            languages=[(code, LANGUAGE_NAMES[code]) for code in LANGUAGES],
            address=effective["address"],
            sms_enabled=sms_enabled,
            wechat_enabled=wechat_enabled,
            back=("/messages", t("消息", "Messages")),
        )

    @routes.get("/notifications/parts/alerts")
    @allow("volunteer")
    def warn_of_missing_sms() -> Response:
        """Warn on the pages of help requests and incidents if alerts cannot be sent by SMS."""
        return fragment(
            "inbox/alerts.html",
            is_held=restore_hold.is_held(store.database),
            sms_enabled=SMS in store.sending.channels(),
            has_failed=has_failed_sms(store.alerts.get(current().volunteer_id)),
            has_phone=bool(store.phones.get_number(current().volunteer_id)),
        )

    return routes
