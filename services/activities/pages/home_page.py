"""The public home page: upcoming activities, news and the signed-in volunteer's next shift."""

from datetime import datetime
from typing import Any

from flask import Response

from services.activities.context import Context
from services.activities.pages.search_page import parse_period
from services.activities.pages.sign_up_labels import can_check_in_or_out, state
from services.activities.views import browse
from services.activities.views import home_page as views
from shared.pages import Pages, show, t
from shared.web import allow, current_or_none

_MAX_CARDS, _MAX_SATURDAY_CARDS, _MAX_NEWS, _MAX_KINDS = 9, 6, 3, 8


def pages(context: Context) -> Pages:
    routes = Pages("front", __name__)

    @routes.get("/")
    @allow("public")
    def show_home() -> Response:
        now, caller = context.clock(), current_or_none()
        next_sign_up = (
            context.store.own_sign_ups.get_next(caller.volunteer_id, now) if caller else None
        )
        return show(
            "activities/home.html",
            title=t("近期志愿活动", "Volunteering near you"),
            heading=False,
            next_sign_up=next_sign_up,
            state=state,
            can_check_in=next_sign_up is not None and can_check_in_or_out(next_sign_up, now),
            picture=None if caller else views.get_banner_picture_id(store=context.store),
            news=views.list_published_news(store=context.store, now=now, limit=_MAX_NEWS),
            **_featured_activities(now, context),
        )

    return routes


def _featured_activities(now: datetime, context: Context) -> dict[str, Any]:
    """Return this Saturday's and other upcoming activities, without duplicates."""
    store, saturday = context.store, parse_period("saturday", now.astimezone(context.zone))
    begin, end = saturday or (now, now)
    saturday_cards = browse.list_cards_between(
        begin, end, store=store, now=now, limit=_MAX_SATURDAY_CARDS
    )
    upcoming = browse.list_upcoming_cards(
        store=store, now=now, limit=_MAX_CARDS + len(saturday_cards)
    )
    saturday_series = {card["series"] for card in saturday_cards}
    others = [card for card in upcoming if card["series"] not in saturday_series][:_MAX_CARDS]
    return {
        "saturday": views.add_card_pictures(saturday_cards, store=store),
        "on": begin,
        "cards": views.add_card_pictures(others, store=store),
        "kinds": store.programme.kinds(now)[:_MAX_KINDS],
        "why_none": ""
        if saturday_cards or others
        else browse.empty_list_reason(store=store, now=now),
    }
