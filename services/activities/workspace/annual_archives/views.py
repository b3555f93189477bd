"""Closed activities as items of the annual archive. Rosters carry no contact details."""

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from datetime import datetime, timedelta
from functools import partial

from services.activities.context import Context
from services.activities.core.programme.domain.held_dates import get_held_dates
from services.activities.core.programme.domain.records import (
    Activity,
    Shift,
    required,
    select_fields,
)
from services.activities.core.sign_ups.domain.agreements import list_versions
from services.activities.core.sign_ups.domain.records import Interval, SignUp
from services.activities.core.sign_ups.views import list_signers
from services.activities.workspace.annual_archives.domain import SeriesMonth, choose_months
from services.activities.workspace.annual_archives.store import iter_finished, list_attendees
from shared.annual_archives.items import Content, Enclosure, Entry, Scope, Section, facts
from shared.storage.archives import ArchiveStore, Notice

_CREDIT_TYPES = {"service": "志愿服务", "training": "培训", "nothing": "不计时"}
_ROSTER = ("序号", "姓名", "志愿者编号", "岗位", "签到", "签退", "类别", "计入分钟")
_SIGNERS = ("姓名", "志愿者编号", "版本", "方式", "监护人或登记人", "时间")
_METHODS = {"self": "本人同意", "guardian": "监护人同意", "paper": "纸质签署"}
_DATA = ("status", "kind", "organisation_id", "starts_at", "ends_at", "results", "head_counts")
_Attendance = tuple[SignUp, Interval]


def list_entries(scope: Scope, *, context: Context) -> Iterator[Entry | Notice]:
    """List activities under the day on which they ended.

    An activity that is "ended" has yet to be closed by its organiser, and is only counted in a
    notice. One that was cancelled after it began is listed. Entries of other years may be yielded
    too, because the archive selects by ``day``. ``load`` builds an entry's content on demand.
    The days of a duty or a weekly series can share one entry a month.
    """
    store = context.store
    unclosed = 0
    path = store.replicas.known_organisation(scope.organisation_id)["path"]
    names = {row["_id"]: row["name"] for row in store.replicas.within_year([path], scope.year)}
    new_year = datetime(scope.year, 1, 1, tzinfo=context.zone)
    finished = [*iter_finished(store.database, [*names], new_year)]
    closed = [activity for activity in finished if activity["status"] != "ended"]
    numbered = {row["key"] for row in ArchiveStore(store.database).numbers(scope.organisation_id)}
    months = choose_months(closed, numbered, context.zone, by_month=scope.duties_by_month)
    for month, days in months.items():
        yield _month_entry(month, days, names[month.organisation_id], context)
    in_months = {day["_id"] for days in months.values() for day in days}
    for activity in finished:
        if activity["_id"] in in_months:
            continue
        end = _end_of(activity, context)
        host = names[activity["organisation_id"]]
        if activity["status"] == "ended":
            unclosed += end.year == scope.year
            continue
        # An activity without exact days has ``held_in``: its first and last month or year.
        held_in = activity.get("held_in", [f"{end:%Y%m%d}"])[-1]
        yield Entry(
            key=activity["_id"],
            series="activities",
            title=activity["title"],
            author=host,
            day=held_in.replace("-", "").ljust(8, "0"),  # catalogues write 0 for an unknown part
            load=partial(_content, activity["_id"], host, context),
        )
    if unclosed:
        yield Notice(
            zh=f"有{unclosed}个已结束的活动尚未结项，本次未归档。",
            en=f"Activities left out because they have ended but are not closed yet: {unclosed}.",
        )


def _end_of(activity: Activity, context: Context) -> datetime:
    end = required(activity["ends_at"]) - timedelta(seconds=1)  # midnight ends the day before
    if activity["status"] == "cancelled":
        end = min(end, required(activity["cancelled_at"]))
    return end.astimezone(context.zone)


def _month_entry(month: SeriesMonth, days: list[Activity], host: str, context: Context) -> Entry:
    """List a month under its last day, with every title that it had."""
    year, number = month.month.split("-")
    titles = _join_different((day["title"] for day in days), "、")
    return Entry(
        key=month.key,
        series="activities",
        title=f"{titles}（{year}年{int(number)}月）",
        author=host,
        day=f"{max(_end_of(day, context) for day in days):%Y%m%d}",
        load=partial(_month_content, [day["_id"] for day in days], host, context),
    )


def _content(activity_id: str, host: str, context: Context) -> Content:
    activity = context.store.activities.require(activity_id)
    return Content(
        sections=[
            facts("基本情况", _details(activity, host, context)),
            _results([activity]),
            Section("总结", activity.get("summary") or "未填写总结。"),
            _shifts([activity], context),
            _roster(_list_attendances([activity], context), context),
            *_agreement(activity, context),
        ],
        data=_data(activity),
        photos=_photos(activity, context),
    )


def _month_content(activity_ids: list[str], host: str, context: Context) -> Content:
    """Put all that the days' own items would hold into one, stating what they share once."""
    days = [context.store.activities.require(key) for key in activity_ids]
    attendances = _list_attendances(days, context)
    by_day = [_details(day, host, context) for day in days]
    details = {label: _join_different(row[label] for row in by_day) for label in by_day[0]}
    details["时间"] = " 至 ".join(dict.fromkeys(_date(day, context) for day in (days[0], days[-1])))
    details["出勤"] = _describe_attendance(attendances, context)
    summaries = (f"{_date(day, context)}：{day['summary']}" for day in days if day.get("summary"))
    return Content(
        sections=[
            facts("基本情况", details),
            _results(days),
            Section("总结", "\n".join(summaries)),
            _shifts(days, context),
            _roster(attendances, context),
            *_month_agreements(days, context),
        ],
        data={"days": [{"title": day["title"], **_data(day)} for day in days]},
        photos=[
            photo._replace(label=f"{_date(day, context)} {photo.label}")
            for day in days
            for photo in _photos(day, context)
        ],
    )


def _month_agreements(days: Sequence[Activity], context: Context) -> list[Section]:
    """Return each different text once, and then each day's signers."""
    texts = []
    signers = []
    for day in days:
        for section in _agreement(day, context):
            if section.rows:
                heading = f"{section.heading}（{_date(day, context)}）"
                signers.append(replace(section, heading=heading))
            elif section not in texts:
                texts.append(section)
    return [*texts, *signers]


def _describe_attendance(attendances: Sequence[_Attendance], context: Context) -> str:
    if not attendances:
        return ""
    days = {sign_up["start"].astimezone(context.zone).date() for sign_up, _ in attendances}
    people = {sign_up["volunteer_id"] for sign_up, _ in attendances}
    hours, minutes = divmod(sum(interval.get("credited") or 0 for _, interval in attendances), 60)
    return f"{len(days)}天，{len(people)}人，计入{hours}小时" + (f"{minutes}分" if minutes else "")


def _join_different(texts: Iterable[str | None], separator: str = "\n") -> str:
    return separator.join(dict.fromkeys(text for text in texts if text))


def _details(activity: Activity, host: str, context: Context) -> dict[str, str | None]:
    start = required(activity["starts_at"])
    end = required(activity["ends_at"])
    # An imported activity without times has only a first and a last day, month or year.
    dates = get_held_dates(activity, context.zone) or (_local(start, context), _local(end, context))
    return {
        "主办单位": host,
        "负责人": (context.store.people.get(activity["person_in_charge_id"]) or {}).get("name"),
        "类别": activity["kind"],
        "时间": " 至 ".join(dict.fromkeys(dates)),
        "地点": activity["address"],
        "内容": activity["description"],
        "风险提示": activity["risks"],
        "保险": activity["insurance"],
        "中途取消的原因": activity["reason"] if activity["status"] == "cancelled" else "",
    }


def _data(activity: Activity) -> dict[str, object]:
    return {"activity_id": activity["_id"], **select_fields(activity, _DATA)}


def _photos(activity: Activity, context: Context) -> list[Enclosure]:
    return [
        Enclosure(photo["about"], partial(_image, activity["_id"], photo["_id"], context))
        for photo in context.store.photos.list_for_activity(activity["_id"])
    ]


def _results(activities: Sequence[Activity]) -> Section:
    """Add up the results: ``guests`` are the people reached, and 100 ``fen`` are one yuan.

    ``head_counts`` are the numbers of volunteers that an imported register gave without names.
    """
    counts = (row["count"] for activity in activities for row in activity.get("head_counts", ()))
    values: dict[str, object] = {"志愿者人次（导入）": sum(counts) or None}
    if results := [activity["results"] for activity in activities if activity.get("results")]:
        goods: Counter[str] = Counter()
        for result in results:
            goods.update(result["goods"])
        values |= {
            "受益群众": sum(result["guests"] for result in results),
            "物资": "、".join(f"{name}×{count}" for name, count in goods.items()),
            "资金（元）": f"{sum(result['fen'] for result in results) / 100:.2f}",
        }
    return facts("成果", values)


def _shifts(activities: Sequence[Activity], context: Context) -> Section:
    rows = [
        (
            _local(shift["start"], context),
            _local(shift["end"], context),
            role["name"],
            role["places"],
            "已取消" if _is_cancelled(shift, activity) else "",
        )
        for activity in activities
        for shift in activity["shifts"]
        for role in shift["roles"]
    ]
    return Section("场次", columns=("开始", "结束", "岗位", "名额", "备注"), rows=rows)


def _is_cancelled(shift: Shift, activity: Activity) -> bool:
    cancelled_at = activity.get("cancelled_at") if activity["status"] == "cancelled" else None
    return bool(shift["cancelled"] or (cancelled_at and cancelled_at < shift["end"]))


def _list_attendances(activities: Sequence[Activity], context: Context) -> list[_Attendance]:
    return [
        (sign_up, interval)
        for activity in activities
        for sign_up in list_attendees(context.store.database, activity["_id"])
        for interval in sign_up["intervals"]
        if not interval["void"]
    ]


def _roster(attendances: Sequence[_Attendance], context: Context) -> Section:
    """List each check-in with its check-out, in the columns of _ROSTER.

    ``gives`` is what the role earns. ``credited`` is missing until the ledger reports the minutes.
    """
    rows = [
        (
            index,
            sign_up["name"],
            sign_up["number"],
            sign_up["role"],
            _local(interval["check_in_at"], context),
            _local(interval["check_out_at"], context),
            _CREDIT_TYPES[sign_up.get("gives") or "service"],
            interval.get("credited"),
        )
        for index, (sign_up, interval) in enumerate(attendances, 1)
    ]
    return Section("花名册", "" if rows else "没有签到记录。", _ROSTER, rows)


def _agreement(activity: Activity, context: Context) -> list[Section]:
    """Return each version of the service agreement, and who accepted which."""
    texts = [
        Section(f"志愿服务协议（第{version}版）", text) for version, text in list_versions(activity)
    ]
    rows: list[tuple[object, ...]] = []
    for signer in list_signers(activity, context):
        person = (signer.name, signer.number)
        rows += [
            (
                *person,
                item.version,
                _METHODS[item.method] + ("" if item.is_valid else "（已失效）"),
                item.by_name,
                _local(item.at, context),
            )
            for item in signer.acceptances
        ]
        if signer.is_pending:
            rows.append((*person, None, "未同意最终版本", None, None))
    return [*texts, Section("协议签署记录", columns=_SIGNERS, rows=rows)] if rows else texts


def _image(activity_id: str, photo_id: str, context: Context) -> bytes:
    photo = context.store.photos.get(activity_id, photo_id)
    return photo["data"] if photo else b""


def _date(activity: Activity, context: Context) -> str:
    return f"{required(activity['starts_at']).astimezone(context.zone):%Y-%m-%d}"


def _local(moment: datetime, context: Context) -> str:
    return f"{moment.astimezone(context.zone):%Y-%m-%d %H:%M}"
