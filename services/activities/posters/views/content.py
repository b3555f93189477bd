"""Collect what a poster says, in the request's language."""

from dataclasses import dataclass

from services.activities.browsing.views import describe_dates, get_illustrations
from services.activities.context import Context
from services.activities.programme.domain.records import Activity
from services.activities.programme.views import describe_location, get_visible_activity
from services.activities.shared_texts.store.people import clean_texts
from shared.pages.words import t
from shared.replicas.branches import branch_id_of
from shared.replicas.site import Letterhead, letterhead, load_site
from shared.web.problems import language


@dataclass(frozen=True, slots=True)
class PosterFact:
    label: str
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
    activity = get_visible_activity(activity_id, None, store=store)
    organisation = store.copies.organisation(activity["organisation_id"]) or {}
    illustration = get_illustrations([activity], store=store)[0]
    dates = describe_dates(activity, store=store, now=context.clock())
    contact = _get_public_contact(activity, context)
    title, location = clean_texts(
        [activity["title"], describe_location(activity, store)],
        [activity_id],
        activity["organisation_path"],
        database=store.database,
        today=context.today,
    )
    facts = (
        PosterFact(t("时间", "When"), dates.next, dates.pattern),
        PosterFact(t("地点", "Where"), location),
        PosterFact(
            t("主办", "Host"),
            organisation.get("name", ""),
            contact and t(f"联系方式：{contact}", f"Contact: {contact}"),
        ),
    )
    prompt, hint = _call_to_action(activity, context, has_dates=bool(dates.next))
    branch_id = branch_id_of(activity["organisation_path"])
    return Poster(
        title=title,
        facts=tuple(fact for fact in facts if fact.text),
        prompt=prompt,
        hint=hint,
        url=f"{context.url}/activities/{activity_id}",
        photo=store.news.picture(illustration["picture"]) if illustration["picture"] else None,
        drawing=illustration["drawing"],
        head=letterhead(store.database, language(), branch_id),
        colour=load_site(store.database, branch_id).colour,
        language=language(),
    )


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
    if activity["closes_at"] and activity["closes_at"] <= context.clock():
        return t("报名已截止", "Sign-up closed"), details
    hint = t("微信扫一扫，或长按图片识别", "Use your camera, or press and hold in WeChat")
    if activity["team_ids"]:
        hint = t("限指定服务队的成员报名", "For members of selected teams")
    return t("扫码报名", "Scan to sign up"), hint
