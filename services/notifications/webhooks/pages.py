"""The pages under Settings for endpoints, their deliveries and their audit log."""

from datetime import datetime
from typing import NamedTuple

from flask import Response, request

from services.notifications.context import Context
from services.notifications.webhooks import views
from services.notifications.webhooks.domain.payloads import TOPICS, topic_of
from services.notifications.webhooks.domain.records import Attempt, Delivery, Endpoint
from services.notifications.webhooks.operations import manage
from services.notifications.webhooks.schemas import WebhookDeliveryQuery, WebhookInput
from services.notifications.webhooks.store import ENDPOINTS, secret_revision
from services.notifications.webhooks.views import PAGE
from shared.office.task_lists import Badge
from shared.pages import Bilingual, Form, Pages, Undo, done, show, t
from shared.pages.form_data import load_query
from shared.refusal import Changed
from shared.web import allow, current
from shared.web.revisions import lock_for_edit

_TITLE = Bilingual("事件推送", "Webhooks")
_ROWS = 25
_TOPICS = {
    "activity": Bilingual("活动", "Activities"),
    "sign_up": Bilingual("报名", "Sign-ups"),
    "attendance": Bilingual("出勤", "Attendance"),
    "hours": Bilingual("时长及更正", "Hours and corrections"),
    "webhook": Bilingual("测试", "Test"),
}
_STATES = {
    "pending": (Bilingual("待发送", "Pending"), "warning"),
    "failed": (Bilingual("失败", "Failed"), "danger"),
    "delivered": (Bilingual("已送达", "Delivered"), "success"),
}
_FAILURES = {
    "timeout": Bilingual("对方响应超时", "No response in time"),
    "connection": Bilingual("无法连接", "Connection failed"),
    "proxy": Bilingual("出口代理无应答或未放行", "Outgoing proxy down or refusing"),
    "tls": Bilingual("对方的证书或加密设置有误", "Certificate or TLS error"),
    "response": Bilingual("对方的响应无法识别", "Invalid response"),
    "host_unknown": Bilingual("找不到服务器", "Server not found"),
    "not_allowed": Bilingual("该网址所在网络不允许访问", "Network not allowed"),
    "secret_lost": Bilingual("密钥无法读取，请更换密钥", "Secret unreadable: replace it"),
}
_ACTIONS = {
    "create": Bilingual("添加", "Added"),
    "pause": Bilingual("暂停", "Paused"),
    "resume": Bilingual("恢复推送", "Resumed"),
    "rotate": Bilingual("更换密钥", "Replaced the secret"),
    "test": Bilingual("发送测试", "Sent a test"),
    "resend": Bilingual("重发一条", "Resent a delivery"),
    "resend_failed": Bilingual("重发全部失败记录", "Resent all failed"),
    "delete": Bilingual("删除", "Deleted"),
}


class EndpointRow(NamedTuple):
    view: views.EndpointView
    href: str
    topics: str
    badge: Badge


class DeliveryRow(NamedTuple):
    id: str
    at: datetime
    topic: Bilingual
    type: str
    badge: Badge
    attempts: list[tuple[datetime, Bilingual]]
    """The time and result of each attempt, the newest first."""
    next_at: datetime | None


def pages(context: Context) -> Pages:
    """Build the routes, for administrators."""
    routes = Pages("webhooks", __name__, url_prefix=PAGE)

    @routes.get("")
    @allow("administrator")
    def list_endpoints() -> Response:
        rows = [_endpoint_row(view) for view in views.list_endpoints(current(), context)]
        return show("webhooks/list.html", title=str(_TITLE), rows=rows)

    @routes.route("/new", methods=["GET", "POST"])
    @allow("administrator", secret=True)
    def add_endpoint() -> Response:
        form = Form({"topics": list(TOPICS)})

        def add() -> manage.IssuedSecret:
            new = manage.NewEndpoint(**form.load(WebhookInput()))
            lock_for_edit(ENDPOINTS)
            return manage.add_endpoint(new, by=current(), context=context)

        if form.sent and form.attempt(add):
            return _show_secret(form.result, is_rotation=False)
        return show(
            "webhooks/new.html",
            title=t("添加接收地址", "Add an endpoint"),
            back=(PAGE, _TITLE),
            status=form.status,
            form=form,
            organisations=context.store.replicas.choices(current().paths("administrator")),
            topics=[(topic, str(_TOPICS[topic])) for topic in TOPICS],
        )

    @routes.get("/log")
    @allow("administrator")
    def show_log() -> Response:
        log = views.list_log(current(), request.args.get("cursor"), _ROWS, context)
        title = t("操作记录", "Audit log")
        return show("webhooks/log.html", title=title, back=(PAGE, _TITLE), labels=_ACTIONS, log=log)

    @routes.get("/<string:endpoint_id>")
    @allow("administrator")
    def show_endpoint(endpoint_id: str) -> Response:
        endpoint = manage.get_endpoint(endpoint_id, current(), context)
        query = load_query(WebhookDeliveryQuery()) | {"limit": _ROWS}
        page = context.store.webhook_deliveries.list_page(endpoint_id, **query)
        view = views.describe_endpoint(endpoint, context)
        counts = {"pending": view.pending, "failed": view.failed}
        return show(
            "webhooks/endpoint.html",
            title=endpoint["name"],
            back=(PAGE, _TITLE),
            row=_endpoint_row(view),
            secret_revision=secret_revision(endpoint),
            query=query,
            chips=[(name, label, counts.get(name)) for name, (label, _) in _STATES.items()],
            deliveries=[_delivery_row(delivery, endpoint) for delivery in page["items"]],
            next_cursor=page["next_cursor"],
        )

    _add_commands(routes, context)

    @routes.post("/<string:endpoint_id>/resend-failed")
    @allow("administrator")
    def resend_failed(endpoint_id: str) -> Response:
        manage.resend_failed(endpoint_id, by=current(), context=context)
        return done(
            f"{PAGE}/{endpoint_id}", "已安排重发，请稍后刷新查看结果。", "Queued to be sent again."
        )

    @routes.post("/<string:endpoint_id>/deliveries/<string:delivery_id>/resend")
    @allow("administrator")
    def resend(endpoint_id: str, delivery_id: str) -> Response:
        manage.resend(endpoint_id, delivery_id, by=current(), context=context)
        return done(
            f"{PAGE}/{endpoint_id}", "已安排重发，请稍后刷新查看结果。", "Queued to be sent again."
        )

    return routes


def _add_commands(routes: Pages, context: Context) -> None:
    @routes.post("/<string:endpoint_id>/test")
    @allow("administrator")
    def send_test(endpoint_id: str) -> Response:
        delivery = manage.send_test(endpoint_id, by=current(), context=context)
        href = f"{PAGE}/{endpoint_id}"
        result = _describe_attempt(delivery["attempts"][-1])
        if delivery["state"] == "delivered":
            return done(href, "测试事件已送达。", "The test was delivered.")
        zh = f"测试失败：{result.zh}。"
        en = f"The test failed: {result.en}."
        return done(href, zh, en, is_refusal=True)

    @routes.post("/<string:endpoint_id>/pause")
    @allow("administrator")
    def pause(endpoint_id: str) -> Response:
        href = f"{PAGE}/{endpoint_id}"
        if manage.pause_endpoint(endpoint_id, by=current(), context=context).was_paused:
            return done(href, "该接收地址此前已暂停。", "This endpoint was already paused.")
        zh = "已暂停推送。暂停期间的变动将在恢复后补发。"
        en = "Paused. New events wait until you resume."
        return done(href, zh, en, undo=Undo(f"{href}/resume"))

    @routes.post("/<string:endpoint_id>/resume")
    @allow("administrator")
    def resume(endpoint_id: str) -> Response:
        manage.resume_endpoint(endpoint_id, by=current(), context=context)
        return done(
            f"{PAGE}/{endpoint_id}",
            "已恢复推送，此前未发出的内容即将补发。",
            "Sending the pending events.",
        )

    @routes.post("/<string:endpoint_id>/rotate")
    @allow("administrator", secret=True)
    def rotate_secret(endpoint_id: str) -> Response:
        revision = request.form.get("secret_revision", "")
        try:
            issued = manage.rotate_secret(endpoint_id, revision, by=current(), context=context)
        except Changed:
            return done(
                f"{PAGE}/{endpoint_id}",
                "您打开页面后，密钥已被更换，本次未再更换。操作人见“操作记录”。",
                "The secret has been replaced since you opened the page, so nothing was changed. "
                "The audit log shows who replaced it.",
                is_refusal=True,
            )
        return _show_secret(issued, is_rotation=True)

    @routes.post("/<string:endpoint_id>/delete")
    @allow("administrator")
    def delete(endpoint_id: str) -> Response:
        manage.delete_endpoint(endpoint_id, by=current(), context=context)
        return done(PAGE, "接收地址已删除。", "The endpoint has been deleted.")


def _show_secret(issued: manage.IssuedSecret, *, is_rotation: bool) -> Response:
    return show(
        "webhooks/secret.html",
        title=t("签名密钥", "Signing secret"),
        back=(PAGE, _TITLE),
        name=issued.endpoint["name"],
        href=f"{PAGE}/{issued.endpoint['_id']}",
        secret=issued.secret,
        is_rotation=is_rotation,
    )


def _endpoint_row(view: views.EndpointView) -> EndpointRow:
    endpoint = view.endpoint
    if endpoint["state"] == "paused":
        badge = Badge(t("已暂停", "Paused"), "danger" if view.problems else "secondary")
    elif endpoint["failures"]:
        badge = Badge(t("重试中", "Retrying"), "warning")
    else:
        badge = Badge(t("已启用", "Active"), "success")
    topics = t("、", ", ").join(str(_TOPICS[topic]) for topic in endpoint["topics"])
    return EndpointRow(view, f"{PAGE}/{endpoint['_id']}", topics, badge)


def _delivery_row(delivery: Delivery, endpoint: Endpoint) -> DeliveryRow:
    payload = delivery["payload"]
    (label, tone) = _STATES[delivery["state"]]
    due_at = delivery["due_at"] if endpoint["state"] == "active" else None
    return DeliveryRow(
        id=delivery["_id"],
        at=datetime.fromisoformat(payload["timestamp"]),
        topic=_TOPICS[topic_of(payload["type"])],
        type=payload["type"],
        badge=Badge(str(label), tone),
        attempts=[(row["at"], _describe_attempt(row)) for row in reversed(delivery["attempts"])],
        next_at=due_at and max(due_at, endpoint["wait_until"] or due_at),
    )


def _describe_attempt(attempt: Attempt) -> Bilingual:
    if failure := attempt["failure"]:
        return _FAILURES[failure]
    return Bilingual(f"对方返回 {attempt['status']}", f"HTTP {attempt['status']}")
