"""Closed activities as items of the annual archive. Rosters carry no contact details."""

from collections.abc import Iterator
from datetime import datetime, timedelta
from functools import partial

from services.activities.annual_archives.store import iter_finished, list_attendees
from services.activities.context import Context
from services.activities.programme.domain.held_dates import get_held_dates
from services.activities.programme.domain.records import Activity, required, select_fields
from services.activities.sign_ups.domain.agreements import list_versions
from services.activities.sign_ups.views import list_signers
from shared.annual_archives.items import Content, Enclosure, Entry, Scope, Section, facts
from shared.storage.archives import Notice

_CREDIT_TYPES = {"service": "志愿服务", "training": "培训", "nothing": "不计时"}
_ROSTER = ("序号", "姓名", "志愿者编号", "岗位", "签到", "签退", "类别", "计入分钟")
_SIGNERS = ("姓名", "志愿者编号", "版本", "方式", "监护人或登记人", "时间")
_METHODS = {"self": "本人同意", "guardian": "监护人同意", "paper": "纸质签署"}
_DATA = ("status", "kind", "organisation_id", "starts_at", "ends_at", "results", "head_counts")


def list_entries(scope: Scope, *, context: Context) -> Iterator[Entry | Notice]:
    """List activities under the day on which they ended.

    An activity that is "ended" has yet to be closed by its organiser, and is only counted in a
    notice. One that was cancelled after it began is listed. Entries of other years may be yielded
    too, because the archive selects by ``day``. ``load`` builds an entry's content on demand.
    """
    store = context.store
    unclosed = 0
    path = store.copies.known_organisation(scope.organisation_id)["path"]
    names = {row["_id"]: row["name"] for row in store.copies.within_year([path], scope.year)}
    new_year = datetime(scope.year, 1, 1, tzinfo=context.zone)
    for activity in iter_finished(store.database, [*names], new_year):
        end = required(activity["ends_at"]) - timedelta(seconds=1)  # midnight ends the day before
        if activity["status"] == "cancelled":
            end = min(end, required(activity["cancelled_at"]))
        end = end.astimezone(context.zone)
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


def _content(activity_id: str, host: str, context: Context) -> Content:
    store = context.store
    activity = store.activities.require(activity_id)
    start = required(activity["starts_at"])
    end = required(activity["ends_at"])
    # An imported activity without times has only a first and a last day, month or year.
    dates = get_held_dates(activity, context.zone) or (_local(start, context), _local(end, context))
    details = {
        "主办单位": host,
        "负责人": (store.people.get(activity["person_in_charge_id"]) or {}).get("name"),
        "类别": activity["kind"],
        "时间": " 至 ".join(dict.fromkeys(dates)),
        "地点": activity["address"],
        "内容": activity["description"],
        "风险提示": activity["risks"],
        "保险": activity["insurance"],
        "中途取消的原因": activity["reason"] if activity["status"] == "cancelled" else "",
    }
    return Content(
        sections=[
            facts("基本情况", details),
            _results(activity),
            Section("总结", activity.get("summary") or "未填写总结。"),
            _shifts(activity, context),
            _roster(activity_id, context),
            *_agreement(activity, context),
        ],
        data={"activity_id": activity_id, **select_fields(activity, _DATA)},
        photos=[
            Enclosure(photo["about"], partial(_image, activity_id, photo["_id"], context))
            for photo in store.photos.list_for_activity(activity_id)
        ],
    )


def _results(activity: Activity) -> Section:
    """Describe the results: ``guests`` are the people reached, and 100 ``fen`` are one yuan.

    ``head_counts`` are the numbers of volunteers that an imported register gave without names.
    """
    imported = sum(session["count"] for session in activity.get("head_counts", ()))
    values: dict[str, object] = {"志愿者人次（导入）": imported or None}
    if results := activity.get("results"):
        values |= {
            "受益群众": results["guests"],
            "物资": "、".join(f"{name}×{count}" for name, count in results["goods"].items()),
            "资金（元）": f"{results['fen'] / 100:.2f}",
        }
    return facts("成果", values)


def _shifts(activity: Activity, context: Context) -> Section:
    cancelled_at = activity.get("cancelled_at") if activity["status"] == "cancelled" else None
    rows = [
        (
            _local(shift["start"], context),
            _local(shift["end"], context),
            role["name"],
            role["places"],
            "已取消"
            if shift["cancelled"] or (cancelled_at and cancelled_at < shift["end"])
            else "",
        )
        for shift in activity["shifts"]
        for role in shift["roles"]
    ]
    return Section("场次", columns=("开始", "结束", "岗位", "名额", "备注"), rows=rows)


def _roster(activity_id: str, context: Context) -> Section:
    """List each check-in with its check-out, in the columns of _ROSTER.

    ``gives`` is what the role earns. ``credited`` is missing until the ledger reports the minutes.
    """
    attendances = (
        (sign_up, interval)
        for sign_up in list_attendees(context.store.database, activity_id)
        for interval in sign_up["intervals"]
        if not interval["void"]
    )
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


def _local(moment: datetime, context: Context) -> str:
    return f"{moment.astimezone(context.zone):%Y-%m-%d %H:%M}"
