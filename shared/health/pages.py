"""A service's section of the system status page, with actions for its dead letters."""

from collections.abc import Callable, Iterable, Mapping

from flask import Response, request

from shared.health import bus_store, stored_secrets
from shared.health.states import explain_reason, longest_delay, state_of
from shared.health.store import SERVICE as HEALTH_SERVICE
from shared.pages import Bilingual, Pages, done, fragment, t
from shared.pages.rendering import empty_fragment
from shared.refusal import Invalid
from shared.replicas.volunteers import Replicas
from shared.security.auth import OutOfScope, is_root_administrator
from shared.storage.mongo import Db, Document
from shared.time.clock import system_clock
from shared.web import allow, current

HEALTH = "/office/health"
_CONFIRMATIONS = {
    "again": ("已开始重试，请过几秒钟刷新本页查看结果。", "The retry will start in a few seconds."),
    "aside": (
        "正在搁置这条消息，请过几秒钟刷新本页查看结果。",
        "The message will be set aside in a few seconds.",
    ),
}


class NoSuchWish(Invalid):
    """Raised when a dead-letter request names an unknown action or handler."""

    zh = "不支持该操作。"
    en = "This action is not available for failed messages."


def pages(
    service: str,
    title: Bilingual,
    labels: Mapping[str, Bilingual],
    database: Db,
    undelivered: Callable[[], bool] = lambda: False,
) -> Pages:
    """Build the status routes. ``labels`` maps each handler of ``service`` to its description.

    Coordinators can view the status; only root administrators can act on dead letters. Times use
    the system clock, even in a simulation. ``undelivered`` reports failing mail or SMS.
    """
    routes = Pages("health", __name__, url_prefix=f"/{service}")

    @routes.get("/parts/health")
    @allow("coordinator")
    def health() -> Response:
        """Render the service's workers, queues and dead letters, or with ``banner`` a warning."""
        overview = bus_store.load_overview(database)
        heartbeats = overview.heartbeats
        state = state_of(overview.snapshot, heartbeats, system_clock(), undelivered=undelivered())
        if "banner" in request.args:
            if state.style != "danger":
                return empty_fragment()
            return fragment("watch/banner.html", decides=is_root_administrator(current()))
        times = [worker["relayed_at"] for worker in heartbeats if worker.get("relayed_at")]
        return fragment(
            "watch/part.html",
            service=service,
            title=title,
            labels=labels,
            snapshot=overview.snapshot,
            state=state,
            workers=len(heartbeats),
            relayed_at=max(times, default=None),
            requests=overview.requests,
            aside=overview.set_aside[: bus_store.MAX_SET_ASIDE],
            has_more_aside=len(overview.set_aside) > bus_store.MAX_SET_ASIDE,
            reason=explain_reason,
            stopped=_handlers_in_state(heartbeats, "stopped"),
            held=_handlers_in_state(heartbeats, "held"),
            late=_handlers_in_state(heartbeats, "late"),
            delay_seconds=longest_delay(heartbeats),
            max_counted=bus_store.MAX_COUNTED,
            is_root_administrator=is_root_administrator(current()),
        )

    @routes.post("/dead-letters")
    @allow("administrator")
    def decide() -> Response:
        """Ask the worker to retry or set aside one dead letter, or all those of a handler."""
        if not is_root_administrator(current()):
            raise OutOfScope
        action = request.form.get("wish", "")
        handler = request.form.get("handler", "")
        if action not in _CONFIRMATIONS or handler not in labels:
            raise NoSuchWish
        key = request.form.get("key", "")[:64] or None
        bus_store.add_request(database, action, handler, key, current(), system_clock())
        return done(HEALTH, *_CONFIRMATIONS[action])

    if service == HEALTH_SERVICE:
        _add_secrets_reminder(routes, database)
    return routes


def _add_secrets_reminder(routes: Pages, database: Db) -> None:
    @routes.get("/parts/secrets")
    @allow("administrator")
    def show_secrets_reminder() -> Response:
        """Render the confirmation button, and afterwards who pressed it and when.

        With ``step``, it is part of the download page, and returns to Today.
        """
        confirmation = stored_secrets.load(database)
        if confirmation["confirmed"] is None or not is_root_administrator(current()):
            return empty_fragment()
        return fragment(
            "watch/secrets_reminder.html",
            is_step="step" in request.args,
            confirmed_at=confirmation["at"],
            confirmer=confirmation["by"] and _name_of(confirmation["by"], database),
        )

    @routes.post("/secrets-confirmation")
    @allow("administrator")
    def confirm_secrets() -> Response:
        if not is_root_administrator(current()):
            raise OutOfScope
        stored_secrets.confirm(database, current().volunteer_id, system_clock())
        return done(
            HEALTH, "已确认密钥文件保存在服务器之外。", "Confirmed: the secrets are stored."
        )


def _name_of(confirmer: str, database: Db) -> str:
    if confirmer == stored_secrets.OPERATOR:
        return t("运维人员（服务器命令）", "the operator on the server")
    person = Replicas(database, people=("name",)).person(confirmer) or {}
    return str(person.get("name") or t("系统管理员", "an administrator"))


def _handlers_in_state(heartbeats: Iterable[Document], state: str) -> set[str]:
    """Return the handlers that any worker reports in ``state``."""
    return {name for worker in heartbeats for name in worker.get(state, ())}
