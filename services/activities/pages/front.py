"""The public home page: upcoming activities, news and the signed-in volunteer's next shift."""

from datetime import datetime
from typing import Any

from flask import Response

from services.activities.context import Context
from services.activities.pages.find import period
from services.activities.pages.sign_up_words import check_in_time, state
from services.activities.views import finding
from services.activities.views import front as views
from shared.pages import Pages, show, t
from shared.web import allow, current_or_none

_CARDS, _ON_SATURDAY, _NEWS, _KINDS = 9, 6, 3, 8


def pages(context: Context) -> Pages:
    routes = Pages("front", __name__)

    @routes.get("/")
    @allow("public")
    def front() -> Response:
        now, caller = context.clock(), current_or_none()
        next_sign_up = context.store.mine.next(caller.volunteer_id, now) if caller else None
        return show(
            "activities/front.html",
            title=t("近期志愿活动", "Volunteering near you"),
            heading=False,
            mine=next_sign_up,
            state=state,
            at_the_door=next_sign_up is not None and check_in_time(next_sign_up, now),
            picture=None if caller else views.front_picture(store=context.store),
            news=views.news(store=context.store, now=now, most=_NEWS),
            **_activities(now, context),
        )

    return routes


def _activities(now: datetime, context: Context) -> dict[str, Any]:
    """Return this Saturday's and other upcoming activities, without duplicates."""
    store, saturday = context.store, period("saturday", now.astimezone(context.zone))
    begin, end = saturday or (now, now)
    saturday_cards = finding.during(begin, end, store=store, now=now, most=_ON_SATURDAY)
    upcoming = finding.soon(store=store, now=now, most=_CARDS + len(saturday_cards))
    saturday_series = {card["series"] for card in saturday_cards}
    others = [card for card in upcoming if card["series"] not in saturday_series][:_CARDS]
    return {
        "saturday": views.pictured(saturday_cards, store=store),
        "on": begin,
        "cards": views.pictured(others, store=store),
        "kinds": store.programme.kinds(now)[:_KINDS],
        "why_none": "" if saturday_cards or others else finding.why_none(store=store, now=now),
    }
