"""/messages/preferences: in which language I am told, and which news come by e-mail or SMS."""

from flask import Response
from marshmallow import fields, validate

from services.notifications import views
from services.notifications.domain.channels import SMS
from services.notifications.domain.people import Preferences
from services.notifications.domain.phrases import LANGUAGES
from services.notifications.operations.choose_preferences import choose_preferences
from services.notifications.pages.kinds import KINDS, SUBJECTS
from services.notifications.store import Store
from shared.pages import EditForm, Pages, done, show, t
from shared.web import allow, current
from shared.web.revisions import lock_for_edit
from shared.web.schemas import Input

HERE = "/messages/preferences"
IN_ITS_OWN_WORDS = {"zh": "中文", "en": "English"}


class Chosen(Input):
    """``email``: the kinds that are ticked."""

    language = fields.String(load_default=None, allow_none=True, validate=validate.OneOf(LANGUAGES))
    email = fields.List(fields.String(validate=validate.OneOf(tuple(KINDS))), load_default=list)
    sms = fields.Boolean(load_default=None, allow_none=True)


def pages(store: Store) -> Pages:
    """What follows the registration goes on following it until it is chosen otherwise."""
    routes = Pages("preferences", __name__)

    @routes.route(HERE, methods=["GET", "POST"])
    @allow("volunteer")
    def preferences() -> Response:
        mine, texting = current().volunteer_id, SMS in store.sending.channels()
        lock_for_edit(mine)
        known = views.preferences(mine, store=store)
        chosen = known["chosen"]
        form = EditForm(
            {
                "language": chosen["language"] or "",
                "email": [kind for kind, wanted in known["email"].items() if wanted],
                "sms": known["sms"],
            }
        )

        def choose() -> None:
            given = form.load(Chosen())
            ticked, usual = set(given["email"]), known["usual_email"]
            email = {
                kind: kind in ticked
                for kind in KINDS
                if kind in chosen["email"] or (kind in ticked) != usual
            }
            sms = given["sms"] if texting else chosen["sms"]
            choose_preferences(mine, Preferences(given["language"], email, sms), store=store)

        if form.sent and form.attempt(choose):
            return done(HERE, "设置已保存。", "Your choices are saved.")
        return show(
            "notifications/preferences.html", title=t("怎样通知我", "How I am told"),
            status=form.status, form=form, subjects=SUBJECTS,
            kinds=[(kind, about.name) for kind, about in KINDS.items()],
            languages=[(word, IN_ITS_OWN_WORDS[word]) for word in LANGUAGES],
            address=known["address"], texting=texting, back=("/messages", t("消息", "Messages")),
        )  # fmt: skip

    return routes
