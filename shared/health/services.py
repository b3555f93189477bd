"""The check of one service's worker and queues, as the status page's section shows it."""

from datetime import datetime

from shared.health.bus_store import load_snapshot
from shared.health.checks import Check, Status
from shared.health.states import state_of
from shared.pages import Bilingual
from shared.storage import kernel
from shared.storage.mongo import Db

TITLES = {
    "volunteers": Bilingual("志愿者", "Volunteers"),
    "activities": Bilingual("活动", "Activities"),
    "hours": Bilingual("服务时长", "Hours"),
    "notifications": Bilingual("消息", "Messages"),
    "registers": Bilingual("台账", "Registers"),
}
_STATUSES: dict[str, Status] = {"warning": "warning", "danger": "failing"}
_RUNNING = Bilingual("后台程序正在运行。", "The background worker is running.")


def check_service(service: str, database: Db, now: datetime) -> Check:
    """Examine a service, given its own database."""
    state = state_of(load_snapshot(database), kernel.live_workers(database), now)
    if status := _STATUSES.get(state.style):
        return Check(service, TITLES[service], status, state.text)
    return Check(service, TITLES[service], "ok", _RUNNING)
