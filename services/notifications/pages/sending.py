"""/office/settings/sending: by what the site reaches people, and whether that works."""

from typing import Any

from flask import Response, request

from services.notifications.context import Context
from services.notifications.domain.channels import CHANNELS, EMAIL, GROUP, SMS, Channel
from services.notifications.operations.choose_sending import choose_sending
from services.notifications.operations.leave_sending import leave_sending
from services.notifications.operations.send_test import send_test
from services.notifications.pages.sending_forms import SECRETS, GroupPage, MailPage, SmsPage
from shared.auth import OutOfScope
from shared.pages import EditForm, Form, Pages, done, show, t
from shared.watch.pages import of_all
from shared.web import allow, current
from shared.web.problems import language
from shared.web.revisions import lock_for_edit

HERE = "/office/settings/sending"
_BY = f"{HERE}/<any('email','sms','group'):by>"
_SCHEMAS = {EMAIL.name: MailPage(), SMS.name: SmsPage(), GROUP.name: GroupPage()}
_FIRST: dict[Channel, dict[str, Any]] = {
    EMAIL: {"port": 465, "security": "tls"},
    GROUP: {"language": "zh"},
}
_CHANNELS = {one.name: one for one in CHANNELS}


def pages(context: Context) -> Pages:
    """For administrators of the whole tree. No secret is ever shown."""
    routes = Pages("sending", __name__)

    @routes.route(HERE, methods=["GET", "POST"])
    @allow("administrator", secret=True)
    def sending() -> Response:
        """Each of the forms is saved by itself."""
        _must_be_of_all()
        lock_for_edit("sending")
        forms = (_form(channel, context) for channel in _CHANNELS.values())
        sent = next((form for form in forms if form.sent), Form())
        if sent.name and sent.attempt(lambda: _save(sent, context)):
            return done(
                HERE, "已保存。请发一条测试消息，看是否收得到。", "Saved. Now send yourself a test."
            )
        return _shown(sent, context)

    @routes.post(_BY)
    @allow("administrator")
    def test(by: str) -> Response:
        """To my own address, or to the group, now."""
        _must_be_of_all()
        form, me = Form(), current().volunteer_id
        channel, only = _CHANNELS[by], request.form.get("only", "")
        if form.attempt(lambda: send_test(channel, me, language(), context=context, only=only)):
            to = form.result or t("企业微信群", "the WeCom group")
            return done(HERE, f"已发往 {to}，请查收。", f"Sent to {to}. Please look.")
        return _shown(form, context)

    @routes.post(f"{_BY}/off")
    @allow("administrator")
    def leave(by: str) -> Response:
        _must_be_of_all()
        form, me = Form(), current().volunteer_id
        if form.attempt(lambda: leave_sending(_CHANNELS[by], by=me, context=context)):
            return done(HERE, "已停用。", "It is off.")
        return _shown(form, context)

    return routes


def _form(channel: Channel, context: Context) -> Form:
    stored = context.store.sending.chosen(channel).get("said")
    return EditForm(stored or _FIRST.get(channel, {}), channel.name)


def _save(form: Form, context: Context) -> None:
    said = form.load(_SCHEMAS[form.name])
    typed = {name: said.pop(name) for name in SECRETS[form.name]}
    me = current().volunteer_id
    choose_sending(_CHANNELS[form.name], said, typed, by=me, context=context)


def _must_be_of_all() -> None:
    if not of_all(current()):
        raise OutOfScope


def _shown(sent: Form, context: Context) -> Response:
    """``sent``: what was just tried, with what is wrong with it."""
    return show(
        "notifications/sending.html",
        title=t("邮件、短信和群", "E-mail, SMS and group"),
        status=sent.status,
        back=("/office/settings", t("网站设置", "The site")),
        form=sent,
        email=_way(EMAIL, sent, context),
        sms=_way(SMS, sent, context),
        group=_way(GROUP, sent, context),
    )


def _way(channel: Channel, sent: Form, context: Context) -> dict[str, Any]:
    """``outside``: what the environment sets, which is only shown; else a form. ``kept``: there are
    secrets, which stay while their fields are empty."""
    outside = context.store.sending.outside(channel)
    said = context.store.sending.chosen(channel).get("said")
    form = sent if sent.name == channel.name else _form(channel, context)
    return {
        "outside": outside,
        "on": bool(outside or said),
        "has_code_template": bool(
            getattr(outside, "code_template", said and said.get("code_template"))
        ),
        "chosen": bool(said),
        "kept": bool(said and said.get("user", True)),
        "form": form,
    }
