"""Name on a county's Today each town that has unconfirmed shifts in a month that has ended."""

from collections.abc import Sequence
from urllib.parse import urlencode

from services.activities.context import Context
from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.past.back_entries.views import find_legal_date
from services.activities.past.outstanding.store import HostBacklog, LowerOffices
from shared.language.english import agree
from shared.office.hours_table_links import TOTALS_URL
from shared.office.outstanding.warning import describe_shifts, format_hours
from shared.office.tasks import Action, Task, TaskKind
from shared.pages import Bilingual, t
from shared.replicas.records import OrganisationReplica
from shared.time.periods import first_day

LATE_OFFICE = TaskKind(
    "late_office",
    Bilingual("考勤未确认的单位", "Organisations with unconfirmed shifts"),
    TOTALS_URL,
    "check2-square",
)


def list_late_office_tasks(lower: LowerOffices, context: Context) -> list[Task]:
    by_office: dict[str, list[HostBacklog]] = {}
    for backlog in lower.backlogs:
        if office := lower.find(backlog["organisation_path"]):
            by_office.setdefault(office["_id"], []).append(backlog)
    return LATE_OFFICE.shorten(
        _build_task(office, by_office[office["_id"]], context)
        for office in lower.offices
        if office["_id"] in by_office
    )


def list_remaining(rows: Sequence[SignUp], lower: LowerOffices, context: Context) -> list[SignUp]:
    """Leave out the sign-ups that a town's task covers, and name the town in this month's."""
    this_month = context.today.replace(day=1)
    remaining: list[SignUp] = []
    for row in rows:
        office = lower.find(row["organisation_path"])
        if office is None:
            remaining.append(row)
        elif row["start"].astimezone(context.zone).date() >= this_month:
            remaining.append(row | {"activity_title": f"{office['name']} {row['activity_title']}"})
    return remaining


def _build_task(
    office: OrganisationReplica, backlogs: Sequence[HostBacklog], context: Context
) -> Task:
    """Build the task for the latest month of the office's ``backlogs``, which are oldest first."""
    month = max(backlog["month"] for backlog in backlogs)
    latest = [backlog for backlog in backlogs if backlog["month"] == month]
    count = sum(backlog["shifts"] for backlog in latest)
    earlier = sum(backlog["shifts"] for backlog in backlogs) - count
    hours = format_hours(sum(backlog["minutes"] for backlog in latest))
    first = first_day(month)
    name = office["name"]
    shifts = describe_shifts(count)
    query = {"organisation_id": office["parent_id"], "view": "units", "period": month}
    href = f"{TOTALS_URL}?{urlencode(query)}"
    earlier_text = t(
        f"更早的月份另有{earlier}个班次",
        agree(f"{earlier} more shift[s] in earlier months", earlier),
    )
    return LATE_OFFICE.task(
        office["_id"],
        t(f"{name}{first.month}月有{shifts}", f"{name} has {shifts} in {first:%B}"),
        t(f"最多{hours}小时还没有计入", f"Up to {hours} h are not counted yet"),
        earlier_text if earlier else None,
        href=href,
        actions=[Action(t("查看并提醒", "View and remind"), href)],
        due=find_legal_date(backlogs[0]["organisation_path"], backlogs[0]["first_end"], context),
    )
