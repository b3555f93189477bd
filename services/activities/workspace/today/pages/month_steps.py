"""The activities service's steps in Today's card for the month that is ending."""

from collections.abc import Iterator, Mapping, Sequence
from datetime import date
from typing import NamedTuple

from services.activities.context import Context
from services.activities.past.back_entries.views import describe_legal_date, find_legal_date
from services.activities.past.outstanding.store import UnconfirmedShift
from services.activities.publicity.bulletins.pages.listing import LIST_URL as BULLETINS_URL
from services.activities.staffing.duties.pages.labels import attendance_url, month_url
from services.activities.staffing.duties.views.unconfirmed import Unconfirmed
from services.activities.workspace.today.store import MonthActivity, MonthRecords, read_month
from shared.language.english import agree
from shared.office.back_entry_links import CORRECTION_URL, RECORD_URL, RECORDED_URL
from shared.office.month_end import ClosingMonth, MonthStep, find_closing_month
from shared.office.outstanding.warning import describe_corrections, describe_shifts
from shared.pages import t
from shared.pages.words import short_date
from shared.security.auth import Identity


class MonthEnd(NamedTuple):
    """The card's steps, and the subjects that therefore need no row in the list of tasks."""

    steps: Sequence[MonthStep] = ()
    shift_ids: frozenset[str] = frozenset()
    drafts: Sequence[Unconfirmed] = ()
    drafted_shift_ids: frozenset[str] = frozenset()
    """Next month's shifts in rotas that are drafted and have nobody confirmed yet."""


def read_month_end(by: Identity, drafts: Sequence[Unconfirmed], context: Context) -> MonthEnd:
    """Read the steps. ``drafts`` are the duties with unconfirmed changes to their next shifts."""
    month = find_closing_month(by, context.today, context.store.replicas)
    if month is None:
        return MonthEnd()
    records = read_month(
        context.store.database, month, by.volunteer_id, context.clock(), context.zone
    )
    next_days = _group_by_series(records.next_duty_days)
    own_drafts = {
        draft.duty_id: draft
        for draft in drafts
        if draft.duty_id in next_days and draft.start.date().replace(day=1) == month.next_first
    }
    steps = [
        *_list_attendance_steps(month, records, context),
        *_list_activity_steps(month, records, context),
        *_list_rota_steps(month, records, own_drafts, context),
    ]
    if by.reaches("coordinator", month.office["path"]):
        steps += _list_bulletin_steps(month, records)
    shift_ids = frozenset(shift["_id"] for shift in records.unconfirmed)
    drafted_shift_ids = frozenset(
        shift["shift_id"]
        for duty_id, days in next_days.items()
        if not _has_placed(days) and _is_drafted(duty_id, records)
        for day in days
        for shift in day["shifts"]
    )
    return MonthEnd(steps, shift_ids, [*own_drafts.values()], drafted_shift_ids)


def _has_placed(days: Sequence[MonthActivity]) -> bool:
    return any(shift["placed"] for day in days for shift in day["counts"])


def _is_drafted(duty_id: str, records: MonthRecords) -> bool:
    """Return whether a duty's next month has a draft, or gets one from the closing month."""
    earlier_days = _group_by_series(records.activities).get(duty_id, ())
    return duty_id in records.drafted_duty_ids or _has_placed(earlier_days)


def _group_by_series(activities: Sequence[MonthActivity]) -> dict[str, list[MonthActivity]]:
    """Group the days of each duty or weekly series, whose id is that of its first activity."""
    groups: dict[str, list[MonthActivity]] = {}
    for activity in activities:
        groups.setdefault(activity.get("series") or activity["_id"], []).append(activity)
    return groups


def _list_attendance_steps(
    month: ClosingMonth, records: MonthRecords, context: Context
) -> Iterator[MonthStep]:
    """Yield a step for each duty that had people, and for anything else with unconfirmed shifts."""
    remaining = records.unconfirmed
    for duty_id, days in _group_by_series(records.activities).items():
        if "duty_id" in days[0] and any(day["counts"] for day in days):
            shift_ids = {shift["shift_id"] for day in days for shift in day["shifts"]}
            own = [shift for shift in remaining if shift["_id"] in shift_ids]
            remaining = [shift for shift in remaining if shift["_id"] not in shift_ids]
            href = attendance_url(duty_id, month.first)
            yield _ask_to_confirm(own, href, context) if own else _describe_attendance(days, href)
    by_title: dict[tuple[str, str], list[UnconfirmedShift]] = {}
    for shift in remaining:
        by_title.setdefault((shift["organisation_id"], shift["activity_title"]), []).append(shift)
    for shifts in by_title.values():
        yield _ask_to_confirm(shifts, RECORDED_URL.format(shift_id=shifts[0]["_id"]), context)


def _ask_to_confirm(shifts: Sequence[UnconfirmedShift], href: str, context: Context) -> MonthStep:
    earliest = shifts[0]
    due = find_legal_date(earliest["organisation_path"], earliest["end"], context)
    detail = [earliest["activity_title"], describe_shifts(len(shifts)), describe_legal_date(due)]
    return MonthStep("attendance", "open", detail, t("确认考勤", "Confirm attendance"), href)


def _describe_attendance(days: Sequence[MonthActivity], href: str) -> MonthStep:
    """Describe a duty's month in which no shift is ready to be confirmed."""
    title = days[-1]["title"]
    counts = [shift for day in days for shift in day["counts"]]
    label = t("查看", "View")
    if submitted := sum(shift["submitted"] > 0 for shift in counts):
        text = t(
            f"{submitted}个班次已提交，待审核",
            agree(f"{submitted} shift[s] awaiting approval", submitted),
        )
        return MonthStep("attendance", "waiting", [title, text], label, href)
    if waiting := _describe_waiting_corrections(days):
        return MonthStep("attendance", "waiting", [title, waiting], label, href)
    if coming := sum(shift["expected"] > 0 for shift in counts):
        text = t(f"还有{coming}个班次，结束后再确认", agree(f"{coming} shift[s] to come", coming))
        return MonthStep("attendance", "waiting", [title, text], label, href)
    attended = sum(shift["attended"] for shift in counts)
    detail = [
        title,
        t(f"{len(counts)}个班次", agree(f"{len(counts)} shift[s]", len(counts))),
        t(f"到场{attended}人次", agree(f"{attended} attendance[s]", attended)),
    ]
    return MonthStep("attendance", "done", detail, label, href)


def _describe_waiting_corrections(activities: Sequence[MonthActivity]) -> str:
    """Say how many corrections of these activities await approval, or return ""."""
    ids = {batch["_id"] for row in activities for batch in row.get("waiting_corrections", ())}
    return describe_corrections(len(ids)) if ids else ""


def _list_activity_steps(
    month: ClosingMonth, records: MonthRecords, context: Context
) -> Iterator[MonthStep]:
    if not records.holds_activities:
        return
    now = context.clock()
    held = [row for row in records.activities if "duty_id" not in row and row["starts_at"] <= now]
    if not held:
        text = t(f"{month.first.month}月还没有登记活动", f"None recorded for {month.first:%B}")
        yield MonthStep("activities", "open", [text], t("去登记", "Record one"), RECORD_URL)
        return
    waiting = _describe_waiting_corrections(held)
    count = t(f"共{len(held)}场，点名称可更正", f"{len(held)} in all; select one to correct it")
    yield MonthStep(
        "activities",
        "waiting" if waiting else "done",
        [count, waiting],
        t("再登记一场", "Record another"),
        RECORD_URL,
        links=[_link_to_correction(activity, context) for activity in reversed(held)],
    )


def _link_to_correction(activity: MonthActivity, context: Context) -> tuple[str, str]:
    day = activity["starts_at"].astimezone(context.zone).date()
    label = f"{short_date(day, day)} {activity['title']}"
    return label, CORRECTION_URL.format(activity_id=activity["_id"])


def _list_bulletin_steps(month: ClosingMonth, records: MonthRecords) -> Iterator[MonthStep]:
    """Yield the bulletin's step, which is optional in an office that has never issued one."""
    if not records.activities:
        return
    key = f"{month.first:%Y-%m}"
    activity_ids = {activity["_id"] for activity in records.activities}
    name = t("简报", "Bulletin")
    for bulletin in records.bulletins:
        # A bulletin about a single activity has no month.
        if bulletin["month"] == key or activity_ids.issuperset(bulletin["activity_ids"]):
            number = bulletin["choices"]["number"]
            detail = [name, t(f"已编发第{number}期", f"issued as No. {number}")]
            href = f"{BULLETINS_URL}/{bulletin['_id']}"
            yield MonthStep("papers", "done", detail, t("查看", "View"), href)
            return
    href = f"{BULLETINS_URL}?organisation_id={month.office['_id']}&month={key}"
    yield MonthStep(
        "papers",
        "open" if records.issues_bulletins else "optional",
        [name, t("可按当月记录生成", "written from the month's records")],
        t("生成简报", "Write the bulletin"),
        href,
        shortcut=f"{href}&proposed=1",
    )


def _list_rota_steps(
    month: ClosingMonth, records: MonthRecords, drafts: Mapping[str, Unconfirmed], context: Context
) -> Iterator[MonthStep]:
    for duty_id, days in _group_by_series(records.next_duty_days).items():
        title = days[0]["title"]
        href = month_url(duty_id, month.next_first)
        counts = [shift for day in days for shift in day["counts"]]
        missing, first_gap = _count_free_places(days, context)
        # Volunteers may also have taken all places themselves.
        is_arranged = _has_placed(days) or not missing
        if is_arranged and duty_id not in drafts:
            people = sum(shift["people"] for shift in counts)
            text = t(f"已排好{people}人次", agree(f"{people} place[s] filled", people))
            gaps = t(f"还缺{missing}人次", f"{missing} still open") if missing else ""
            yield MonthStep(
                "rota", "done", [title, text, gaps], t("换班或查看", "Swap or view"), href
            )
            continue
        if is_arranged:
            seats = drafts[duty_id].seats
            text = t(f"{seats}人次的调整尚未确认", agree(f"{seats} change[s] not confirmed", seats))
            first_gap = drafts[duty_id].start.date()
        elif duty_id in records.drafted_duty_ids:
            text = t("草稿尚未确认", "the draft is not confirmed")
        elif _is_drafted(duty_id, records):
            text = t(f"已按{month.first.month}月排好草稿", f"drafted from {month.first:%B}")
        else:
            text = t(f"还缺{missing}人次", agree(f"{missing} place[s] to fill", missing))
        since = short_date(first_gap, first_gap)
        detail = [title, text, t(f"{since}起", f"from {since}")]
        yield MonthStep("rota", "open", detail, t("去排班", "Arrange"), href)


def _count_free_places(days: Sequence[MonthActivity], context: Context) -> tuple[int, date]:
    """Count the free places in coming shifts. Return also the day of the first, or else today."""
    taken = {shift["_id"]: shift["people"] for day in days for shift in day["counts"]}
    missing = 0
    starts = []
    for shift in (shift for day in days for shift in day["shifts"]):
        free = sum(role["places"] for role in shift["roles"]) - taken.get(shift["shift_id"], 0)
        if free > 0 and shift["cancelled"] is None and shift["end"] > context.clock():
            missing += free
            starts.append(shift["start"])
    return missing, min(starts, default=context.clock()).astimezone(context.zone).date()
