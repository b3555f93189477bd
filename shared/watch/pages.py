"""A service's section of the system status page, with actions for its dead letters."""

from collections.abc import Iterable, Mapping

from flask import Response, request

from shared.auth import Identity, OutOfScope
from shared.clock import system_clock
from shared.pages import Both, Pages, done, fragment
from shared.refusal import Invalid
from shared.storage import kernel
from shared.storage.mongo import Db, Document
from shared.watch import notes
from shared.watch.states import reason_in_words, state_of
from shared.web import allow, current

HEALTH = "/office/health"
_SAID = {
    "again": ("将在几秒钟内重试。", "The retry will start in a few seconds."),
    "aside": ("将在几秒钟内搁置。", "The message will be set aside in a few seconds."),
}


class NoSuchWish(Invalid):
    zh = "不支持该操作。"
    en = "This action is not available for failed messages."


def pages(service: str, title: Both, work: Mapping[str, Both], database: Db) -> Pages:
    """Build the status routes. ``work`` maps each handler of ``service`` to its description.

    Coordinators can view the status; only root administrators can act on dead letters. Times use
    the system clock, even in a simulation.
    """
    routes = Pages("health", __name__, url_prefix=f"/{service}")

    @routes.get("/parts/health")
    @allow("coordinator")
    def health() -> Response:
        snapshot, heartbeats, now = notes.seen(database), kernel.beats(database), system_clock()
        times = [worker["relayed_at"] for worker in heartbeats if worker.get("relayed_at")]
        return fragment(
            "watch/part.html", service=service, title=title, work=work, seen=snapshot,
            state=state_of(snapshot, heartbeats, now), workers=len(heartbeats),
            relayed_at=max(times, default=None),
            requests=notes.latest(database), aside=notes.aside(database), reason=reason_in_words,
            stopped=_named(heartbeats, "stopped"), held=_named(heartbeats, "held"),
            most=notes.MOST_COUNTED, decides=of_all(current()),
        )  # fmt: skip

    @routes.post("/dead-letters")
    @allow("administrator")
    def decide() -> Response:
        if not of_all(current()):
            raise OutOfScope
        action, handler = request.form.get("wish", ""), request.form.get("handler", "")
        if action not in _SAID or handler not in work:
            raise NoSuchWish
        key = request.form.get("key", "")[:64] or None
        notes.ask(database, action, handler, key, current(), system_clock())
        return done(HEALTH, *_SAID[action])

    return routes


def _named(heartbeats: Iterable[Document], state: str) -> set[str]:
    """Return the handlers that any worker reports in ``state``."""
    return {name for worker in heartbeats for name in worker.get(state, ())}


def of_all(caller: Identity) -> bool:
    """Return whether the caller is an administrator of the root organisation (path /<id>/)."""
    return any("/" not in path.strip("/") for path in caller.paths("administrator"))
