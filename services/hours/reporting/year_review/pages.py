"""The page on which a volunteer sees the card of her year, and its download."""

from base64 import b64encode
from typing import Any

from flask import Response, request

from services.hours.context import Context
from services.hours.reporting.year_review.views.card import own_card, render_card
from services.hours.reporting.year_review.views.summary import (
    FIRST_YEAR,
    NoSuchYear,
    get_year_review,
)
from services.hours.reporting.year_review.web import card_response
from shared.pages import Pages, show, t
from shared.web import allow, current

_YEARS_OFFERED = 3


def pages(context: Context) -> Pages:
    routes = Pages("year_card", __name__, url_prefix="/hours/year")

    @routes.get("")
    @allow("volunteer")
    def show_year() -> Response:
        """Show the card inline, as WeChat would request a linked picture without the session."""
        args = _read_args()
        review = get_year_review(current().volunteer_id, args["year"], context)
        card = (
            own_card(review, current(), context, named=args["named"])
            if review.minutes > 0
            else None
        )
        return show(
            "year_review/year.html",
            title=t("年度回顾", "My year in review"),
            back=("/hours", t("我的", "Me")),
            year=review.year,
            years=_years_to_offer(review.year, context),
            named=args["named"],
            card=card,
            image=b64encode(render_card(card)).decode() if card else "",
        )

    @routes.get("/card.jpg")
    @allow("volunteer")
    def download_card() -> Response:
        return card_response(_read_args(), context)

    return routes


def _years_to_offer(shown: int, context: Context) -> list[int]:
    """Return this year, and the recent years that are shown or have hours."""
    this_year = context.today.year
    volunteer_id = current().volunteer_id
    return [
        year
        for year in range(this_year, this_year - _YEARS_OFFERED, -1)
        if year in (this_year, shown) or get_year_review(volunteer_id, year, context).minutes > 0
    ]


def _read_args() -> dict[str, Any]:
    year = request.args.get("year", type=int)
    if year is None and request.args.get("year"):
        raise NoSuchYear(field="year", first=FIRST_YEAR)
    return {"year": year, "named": request.args.get("named") == "1"}
