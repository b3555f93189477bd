"""The home page: the volunteer's next shift, upcoming activities and news."""

from flask import Response

from services.activities.context import Context
from services.activities.core.browsing.views.cards import (
    add_card_pictures,
    list_upcoming_cards,
)
from services.activities.core.browsing.views.viewer import load_viewer
from services.activities.core.news import views as news_views
from services.activities.core.news.domain import DEFAULT_ILLUSTRATION
from services.activities.core.programme.domain.case_links import to_coordinates
from services.activities.core.programme.domain.records import Activity
from services.activities.core.programme.views import list_public_kinds
from services.activities.core.sign_ups.pages.next_step import NextStep, find_next_step
from services.activities.core.sign_ups.views import clean_own_activity, clean_sign_ups
from shared.pages import Form, Pages, show, t
from shared.pages.maps import map_url
from shared.pages.rendering import current_site
from shared.web import allow, current_or_none

_MAX_CARDS = 8
_MAX_NEWS = 3
_MAX_KINDS = 8


def pages(context: Context) -> Pages:
    routes = Pages("front", __name__)

    @routes.get("/")
    @allow("public")
    def show_home() -> Response:
        store = context.store
        now = context.clock()
        caller = current_or_none()
        viewer = load_viewer(caller, context, now)
        step = find_next_step(clean_sign_ups(viewer.sign_ups, context), now)
        cards = list_upcoming_cards(viewer, context, now=now, limit=_MAX_CARDS)
        next_activity = clean_own_activity(step.sign_up, context) if step else None
        # A volunteer without a current or next shift gets the best card as a suggestion.
        is_suggested = caller and not step and cards and cards[0]["availability"] == "open"
        suggestion = cards.pop(0) if is_suggested else None
        banner = news_views.get_banner_picture_id(store=store)
        news, _ = news_views.list_published_news(store=store, now=now, limit=_MAX_NEWS)
        return show(
            "browsing/home.html",
            title=t("近期志愿活动", "Volunteering near you"),
            heading=False,
            step=step,
            location=next_activity["location"] if next_activity else "",
            route_url=_route_url(step, next_activity) if step and next_activity else "",
            suggestion=suggestion,
            search=Form(),
            cards=add_card_pictures(cards, store=store),
            kinds=list_public_kinds(context, now)[:_MAX_KINDS],
            picture=None if caller else banner,
            link_preview=_preview_home(banner, context),
            news=news,
        )

    return routes


def _preview_home(banner: str | None, context: Context) -> news_views.LinkPreview:
    site = current_site()
    name = t(site.name, site.name_en or site.name) or t("爱心计时", "Kindhours")
    text = t(site.welcome, site.welcome_en) or t("近期志愿活动", "Volunteering near you")
    return news_views.build_link_preview(
        name, text, "/", banner, DEFAULT_ILLUSTRATION, site_url=context.url
    )


def _route_url(step: NextStep, activity: Activity) -> str:
    """Return the map link for a shift that the volunteer has yet to go to."""
    if step.stage in ("check_out", "attended") or step.sign_up["status"] != "accepted":
        return ""
    return map_url(activity["address"], to_coordinates(activity["point"]))
