"""The result of a health check."""

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Literal

from shared.observability.metrics import HEALTH, HEALTH_WARNING
from shared.pages import Bilingual

TIMEOUT_SECONDS = 5
WATCH = "watch"
CONTACT = "contact"
"""The checks that ``kindhours watch`` runs, and that it can reach the administrators."""
RESTORE = "restore"
"""The check that fails while a restored copy sends nothing."""
SET_ASIDE = "set_aside"
_SERVER_MATTERS = (
    WATCH,
    CONTACT,
    SET_ASIDE,
    "backup",
    "certificate",
    "data",
    "desks",
    "disk",
    "holidays",
    "logs",
    "servers",
)

Status = Literal["failing", "unknown", "warning", "ok"]
BADGES: dict[Status, tuple[Bilingual, str]] = {
    "failing": (Bilingual("故障", "Error"), "danger"),
    "unknown": (Bilingual("未能检查", "Not checked"), "warning"),
    "warning": (Bilingual("注意", "Warning"), "warning"),
    "ok": (Bilingual("正常", "OK"), "success"),
}
"""The label and style of each status, most severe first."""


@dataclass(frozen=True, slots=True)
class Check:
    """A result. ``text`` says what was found and what to do, and holds no personal data."""

    name: str
    title: Bilingual
    status: Status
    text: Bilingual

    @property
    def is_fault(self) -> bool:
        """Whether the check failed or could not run."""
        return self.status in ("failing", "unknown")

    @property
    def is_server_matter(self) -> bool:
        """Whether staff can work as usual during a fault, so that it needs no banner."""
        return self.name in _SERVER_MATTERS


def worst_first(checks: Iterable[Check]) -> list[Check]:
    return sorted(checks, key=lambda check: list(BADGES).index(check.status))


def export_metrics(checks: Iterable[Check]) -> None:
    """Replace this process's health metrics."""
    HEALTH.clear()
    HEALTH_WARNING.clear()
    for check in checks:
        HEALTH.labels(check.name).set(check.is_fault)
        HEALTH_WARNING.labels(check.name).set(check.status == "warning")
