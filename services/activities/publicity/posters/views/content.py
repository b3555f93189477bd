"""Collect what a poster and the text for a WeChat group say, in the request's language."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from itertools import groupby

from services.activities.context import Context
from services.activities.core.browsing.views.cards import get_illustrations
from services.activities.core.browsing.views.dates import describe_dates, list_coming_shifts
from services.activities.core.programme.domain.records import Activity, Shift
from services.activities.core.programme.store.series import series_of
from services.activities.core.programme.views import get_visible_activity
from shared.language.english import agree
from shared.pages.example_texts import translate_lines
from shared.pages.words import clock, day, end_time, t
from shared.parsing.text import clean_text
from shared.replicas.branches import branch_id_of
from shared.replicas.site import Letterhead, letterhead, load_site
from shared.web.problems import language

_MAX_DATE_LINES = 5  # more would leave no room for the picture
_SHIFTS_PER_LINE = 3


@dataclass(frozen=True, slots=True)
class PosterFact:
    label: str  # "" continues the fact above
    text: str
    note: str = ""


@dataclass(frozen=True, slots=True)
class Poster:
    """Everything that is drawn. Equal posters share one cached picture."""

    title: str
    facts: tuple[PosterFact, ...]
    prompt: str
    hint: str
    url: str
    photo: bytes | None
    drawing: str  # used without a photo
    head: Letterhead
    colour: str
    language: str


def get_poster(activity_id: str, context: Context) -> Poster:
    """Return the poster as a signed-out visitor may see it, whoever asks. Raises NoSuchActivity."""
    store = context.store
    activity = get_visible_activity(activity_id, None, context)
    organisation = store.replicas.organisation(activity["organisation_id"]) or {}
    illustration = get_illustrations([activity], store=store)[0]
    dates = _list_dates(activity, context)
    contact = _get_public_contact(activity, context)
    facts = (
        *dates,
        PosterFact(t("地点", "Where"), translate_lines(clean_text(activity["location"]))),
        PosterFact(
            t("主办", "Host"),
            translate_lines(organisation.get("name", "")),
            contact and t(f"联系方式：{contact}", f"Contact: {contact}"),
        ),
    )
    prompt, hint = _call_to_action(activity, context, has_dates=bool(dates))
    branch_id = branch_id_of(activity["organisation_path"])
    head = letterhead(store.database, language(), branch_id)
    return Poster(
        title=translate_lines(clean_text(activity["title"])),
        facts=tuple(fact for fact in facts if fact.text),
        prompt=prompt,
        hint=hint,
        url=f"{context.url}/activities/{activity_id}",
        photo=store.news.picture(illustration["picture"]) if illustration["picture"] else None,
        drawing=illustration["drawing"],
        head=replace(head, name=translate_lines(head.name)),
        colour=load_site(store.database, branch_id).colour,
        language=language(),
    )


def _list_dates(activity: Activity, context: Context) -> list[PosterFact]:
    """List the coming shifts by day, or the next one and their pattern if they do not fit."""
    now = context.clock()
    shifts = list_coming_shifts(activity, now)
    if not shifts:
        return []
    lines = []
    for date, group in groupby(shifts, key=lambda shift: day(shift["start"])):
        times = [_describe_times(shift) for shift in group]
        for first in range(0, len(times), _SHIFTS_PER_LINE):
            joined = t("、", ", ").join(times[first : first + _SHIFTS_PER_LINE])
            lines.append(f"{date} {joined}")
    label = t("时间", "When")
    if len(shifts) == 1 or len(lines) > _MAX_DATE_LINES:
        dates = describe_dates(activity, store=context.store, now=now)
        return [PosterFact(label, dates.next, dates.pattern)]
    facts = [PosterFact(label, lines[0]), *(PosterFact("", line) for line in lines[1:])]
    if _has_later_dates(activity, context):
        facts[-1] = replace(facts[-1], note=_describe_later_dates())
    return facts


def _describe_times(shift: Shift) -> str:
    return f"{clock(shift['start'])}–{end_time(shift['start'], shift['end'])}"


def _has_later_dates(activity: Activity, context: Context) -> bool:
    if activity["starts_at"] is None or activity.get("duty_id"):
        return False
    series = context.store.series
    weeks = series.list_activities(series_of(activity), activity["starts_at"])
    return any(week["status"] == "published" for week in weeks if week["_id"] != activity["_id"])


def _describe_later_dates() -> str:
    return t("以后还有其他日期，见活动页面", "More dates are on the activity's page")


def get_group_text(activity_id: str, context: Context) -> str:
    """Return the text for a WeChat group, with every coming shift. Raises NoSuchActivity.

    Like the poster, it says only what a signed-out visitor may see, whoever asks.
    """
    store = context.store
    activity = get_visible_activity(activity_id, None, context)
    organisation = store.replicas.organisation(activity["organisation_id"]) or {}
    title = activity["title"]
    dates = _describe_shifts(list_coming_shifts(activity, context.clock()))
    is_open = bool(dates) and not _is_sign_up_closed(activity, context)
    if dates and _has_later_dates(activity, context):
        dates.append(_describe_later_dates())
    facts = {
        t("时间", "When"): "\n".join(["", *dates] if len(dates) > 1 else dates),
        t("地点", "Where"): activity["location"],
        t("自带", "Bring"): activity.get("bring"),
        t("主办", "Host"): organisation.get("name", ""),
        t("联系方式", "Contact"): _get_public_contact(activity, context),
    }
    link_label = t("报名", "Sign up") if is_open else t("详情", "Details")
    facts[link_label] = f"{context.url}/activities/{activity_id}"
    description = activity["description"] if activity["description"] != title else ""
    lines = [t(f"【{title}】", title), description]
    if not is_open:
        lines.insert(1, _call_to_action(activity, context, has_dates=bool(dates))[0])
    lines += [f"{label}{t('：', ': ')}{text}" for label, text in facts.items() if text]
    return clean_text("\n".join(filter(None, lines)))


def _describe_shifts(shifts: Sequence[Shift]) -> list[str]:
    lines = []
    for shift in shifts:
        count = sum(role["places"] for role in shift["roles"])
        places = t(f"（{count}个名额）", agree(f" ({count} place[s])", count)) if count else ""
        lines.append(f"{day(shift['start'])} {_describe_times(shift)}{places}")
    return lines


def _is_sign_up_closed(activity: Activity, context: Context) -> bool:
    return bool(activity["closes_at"] and activity["closes_at"] <= context.clock())


def _get_public_contact(activity: Activity, context: Context) -> str:
    """Return the number that the organiser entered, unless the activity's page withholds it."""
    if not activity.get("contact"):
        return ""
    phone = context.store.people.contacts_by_activity([activity])[activity["_id"]]["phone"]
    return phone.removeprefix("+86") if phone == activity["contact"] else ""


def _call_to_action(activity: Activity, context: Context, *, has_dates: bool) -> tuple[str, str]:
    details = t("扫码查看详情", "Scan for details")
    if activity["status"] == "cancelled":
        return t("活动已取消", "Cancelled"), details
    if activity["status"] != "published" or not has_dates:
        return t("活动已结束", "This has ended"), details
    if _is_sign_up_closed(activity, context):
        return t("报名已截止", "Sign-up closed"), details
    hint = t("微信扫一扫，或长按图片识别", "Use your camera, or press and hold in WeChat")
    if activity["team_ids"]:
        hint = t("限指定服务队的成员报名", "For members of selected teams")
    return t("扫码报名", "Scan to sign up"), hint
