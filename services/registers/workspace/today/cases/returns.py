"""Notices to read or answer, and sent notices whose answers are missing on the due day."""

from collections.abc import Iterator
from datetime import date, timedelta

from services.registers.context import Context
from services.registers.reporting.notices_and_returns.domain.records import NOTICES_URL, RETURNS_URL
from services.registers.reporting.notices_and_returns.domain.status import is_outdated
from services.registers.reporting.notices_and_returns.views.organisations import (
    own_organisation_ids,
)
from services.registers.reporting.notices_and_returns.views.tally import (
    Standing,
    standings_by_notice,
    standings_of_own,
)
from shared.office.tasks import Task, TaskKind
from shared.pages import Bilingual, t
from shared.security.auth import Identity

RECEIVED = TaskKind(
    "office_notice", Bilingual("收到的通知", "Received notices"), RETURNS_URL, "megaphone"
)
MISSING = TaskKind(
    "missing_returns", Bilingual("发出的通知", "Sent notices"), NOTICES_URL, "hourglass-split"
)
_CHASED_FOR = timedelta(days=30)


def list_return_tasks(by: Identity, *, context: Context) -> Iterator[Task]:
    own_ids = own_organisation_ids(by, context)
    yield from RECEIVED.shorten(_received_tasks(own_ids, context))
    yield from MISSING.shorten(_missing_tasks(own_ids, context))


def _received_tasks(own_ids: list[str], context: Context) -> Iterator[Task]:
    standings = standings_of_own(context.store.returns.awaited_from(own_ids), context)
    senders = context.store.replicas.organisations({row.record["sender_id"] for row in standings})
    for standing in standings:
        record = standing.record
        organisation = standing.organisation
        if standing.state != "ended":
            yield RECEIVED.task(
                record["_id"],
                _verb(standing) + record["title"],
                senders[record["sender_id"]]["name"],
                t("发给", "To ") + organisation["name"] if len(own_ids) > 1 else "",
                t("已催办", "Reminder received") if record["reminded_on"] else "",
                href=f"{RETURNS_URL}/{record['_id']}",
                due=date.fromisoformat(record["due"]),
            )


def _verb(standing: Standing) -> str:
    record = standing.record
    if standing.state == "sent_back":
        return t("报送被退回：", "Sent back: ")
    if is_outdated(record):
        return t("下级报送有变动：", "An answer below has changed: ")
    if record["task_id"]:
        return t("上级下达：", "Assigned to you: ")
    return t("待报送：", "Answer: ") if record["needs_answer"] else t("待阅：", "Read: ")


def _missing_tasks(own_ids: list[str], context: Context) -> Iterator[Task]:
    days = (context.today - _CHASED_FOR).isoformat(), context.today.isoformat()
    notices = {row["_id"]: row for row in context.store.returns.due_between(own_ids, *days)}
    if not notices:
        return
    for key, standings in standings_by_notice(notices, context).items():
        if missing := sum(standing.is_missing for standing in standings):
            title = notices[key]["title"]
            total = len(standings)
            yield MISSING.task(
                key,
                t(f"{missing}个单位未报送：{title}", f"{missing} of {total} missing: {title}"),
                href=f"{NOTICES_URL}/{key}",
                due=date.fromisoformat(notices[key]["due"]),
            )
