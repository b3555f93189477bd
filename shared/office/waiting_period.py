"""Tell a lone coordinator what waits after her colleague has gone, and until when."""

from collections.abc import Iterator
from datetime import datetime

from shared.office.tasks import Task, TaskKind
from shared.pages import Bilingual, t
from shared.pages.words import when
from shared.security.auth import Identity
from shared.sole_decisions.waivers import Office, find_wait_end

WAITING_PERIOD = TaskKind(
    "waiting_period", Bilingual("离任后的等待期", "Wait after a departure"), "", "hourglass-split"
)


def describe_wait(until: datetime | None) -> str:
    """Say why and until when a decision waits, or return "" if it does not."""
    if until is None:
        return ""
    return t(
        f"有同事刚离任，{when(until)} 起您可以单独办理",
        f"A colleague has just left, so you can decide this alone from {when(until)}",
    )


def list_waiting_period(by: Identity, office: Office) -> Iterator[Task]:
    """Yield the line for Today, which also covers requests that have no task of their own."""
    path = min(by.paths("coordinator"), key=len)
    if until := find_wait_end(by, path, office):
        yield WAITING_PERIOD.task(
            "",
            t(
                f"有同事刚离任，少数事项须等到{when(until)}",
                f"A colleague has just left, so a few things wait until {when(until)}",
            ),
            t(
                "指您本人的时长和待遇、确认您经手的账号和认领、开通保密记录。其他人的时长照常立即计入。",
                "These are your own hours and benefits, accounts and claims that you checked "
                "yourself, and access to confidential records. Other people's hours count at once.",
            ),
            href="",
            actions=(),
            urgency="advice",
        )
