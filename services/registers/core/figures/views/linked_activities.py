"""The activities that are linked to a plan item, project or venue, as its children."""

from typing import Literal

from pymongo.client_session import ClientSession

from services.registers.context import Context
from services.registers.core.figures.domain.rows import day_of
from services.registers.core.figures.store.subjects import next_shift
from shared.cases import AboutChildren, Record
from shared.contracts.envelope import format_instant


class ActivitiesStillPlanned(AboutChildren):
    zh = "还有已发布、尚未结束的活动：{zh_names}。这些活动不会自动取消，如不再举办，请修改或取消。"
    en = (
        "Still planned: {en_names}. Nothing is cancelled automatically, so change or cancel any "
        "activity that will not take place."
    )


class ActivitiesStillLinked(AboutChildren):
    zh = "已有活动关联这条记录：{zh_names}。这些活动仍计入本组织的总数，可在活动中改选其他记录。"
    en = (
        "Activities linked to this record: {en_names}. They stay in the organisation's totals, "
        "and you can link them to another record."
    )


class ActivitiesAfterClosing(AboutChildren):
    zh = "这一天之后，这里还开展过活动：{zh_names}。请核对停用日期，或先更改这些活动的阵地。"
    en = (
        "Activities were held here after that day: {en_names}. Check the date, or first change "
        "their venue."
    )


class ActivitiesBeforeOpening(AboutChildren):
    zh = "建成日期之前，这里已开展过活动：{zh_names}。请核对建成日期，或先更改这些活动的阵地。"
    en = (
        "Activities were held here before that opening date: {en_names}. Check the date, or first "
        "change their venue."
    )


def find_planned(case: Record, context: Context, _session: ClientSession | None) -> list[Record]:
    """List the published activities that have not ended, each with its next day."""
    now = context.clock()
    planned: list[Record] = []
    for activity in context.store.activities.upcoming_at(case["_id"], now):
        start = next_shift(activity, format_instant(now))["start"]
        planned.append({"title": activity["title"], "day": day_of(start, context.zone)})
    return planned


def find_linked(case: Record, context: Context, _session: ClientSession | None) -> list[Record]:
    """List the activities that count for a case, each once a year."""
    return _list_sessions(case, context, "year")


def find_held(case: Record, context: Context, _session: ClientSession | None) -> list[Record]:
    """List the linked activities once for each day on which they were held, up to today."""
    today = context.today.isoformat()
    return [row for row in _list_sessions(case, context, "day") if row["day"] <= today]


def _list_sessions(case: Record, context: Context, per: Literal["year", "day"]) -> list[Record]:
    """List the first session per year or day. One held outside the case's office has no title."""
    store = context.store
    key = case["_id"]
    keys = [key, *store.plan_links.assigned_ids([key]).get(key, ())]
    rows = store.lines.first_sessions(keys, per)
    if not rows:
        return []
    home = store.replicas.path_of(case)
    own = store.activities.get_many(
        row["activity_id"] for row in rows if row["path"].startswith(home)
    )
    return [
        {"title": own.get(row["activity_id"], {}).get("title", ""), "day": row["day"]}
        for row in rows
    ]
