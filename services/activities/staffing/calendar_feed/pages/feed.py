"""A volunteer's iCalendar feed at a secret URL, and the page for subscribing to it."""

import hashlib
from datetime import timedelta
from typing import Any

from flask import Response, redirect, request

from services.activities.context import Context
from services.activities.core.sign_ups.views import clean_sign_ups
from services.activities.staffing.calendar_feed.domain import CalendarPaused
from services.activities.staffing.calendar_feed.operations import (
    RenewCalendar,
    date_texts,
    get_link,
    open_feed,
    renew_calendar,
)
from shared.pages import Pages, done, show, t
from shared.refusal import NotFound
from shared.web import allow, current
from shared.web.files import FileName, serve_file

_HISTORY = timedelta(days=60)


def pages(context: Context) -> Pages:
    routes = Pages("calendar_feed", __name__, url_prefix="/my/shifts")

    @routes.get("/calendar.ics")
    @allow("public")
    def serve_feed() -> Response:
        """Serve the feed, authenticated by its key. Returns 304 if unchanged."""
        try:
            owner = open_feed(request.args.get("key", ""), context=context)
        except CalendarPaused as error:
            return Response(error.text("en"), 503, {"Retry-After": "600"}, mimetype="text/plain")
        except NotFound as error:
            return Response(error.text("en"), 404, mimetype="text/plain")
        rows = context.store.own_sign_ups.list_since(owner["_id"], context.clock() - _HISTORY)
        rows = clean_sign_ups(rows, context)
        texts_since = date_texts(owner, rows, context=context)
        english = request.args.get("lang") == "en"
        from services.activities.staffing.calendar_feed.pages.calendar_file import (
            calendar_file,  # icalendar takes 4 MB
        )

        text = calendar_file(rows, texts_since, context.zone, context.url, english=english)
        name = FileName("志愿服务日程", "kindhours.ics")
        response = serve_file(text, "text/calendar", name, inline=True)
        response.headers["Cache-Control"] = "private, max-age=300"
        response.headers["Referrer-Policy"] = "no-referrer"
        response.set_etag(hashlib.sha256(text).hexdigest()[:32])
        response.make_conditional(request)
        return response

    @routes.get("/calendar")
    @allow("volunteer")
    def show_feed_url() -> Response:
        link = get_link(current(), context=context)
        url = link["url"] + t("", "&lang=en")
        return show(
            "calendar_feed/subscribe.html",
            title=t("将报名同步到手机日历", "Add your shifts to your calendar"),
            back=("/my/shifts", t("我的报名", "My shifts")),
            url=url,
            replaces_ended_link=link["replaces_ended_link"],
            subscribe="webcal:" + url.partition(":")[2],
        )

    @routes.post("/calendar/renew")
    @allow("volunteer")
    def reset_feed_url() -> Any:
        renew_calendar(RenewCalendar(current().volunteer_id), store=context.store)
        zh = "订阅链接已重置，旧链接不再有效。请在日历中重新订阅。"
        en = "Your link has been reset and the old one no longer works. Subscribe again."
        return done("/my/shifts/calendar", zh, en)

    @routes.get("/calendar/renew")
    @allow("volunteer")
    def redirect_to_feed_page() -> Any:
        """Redirect a browser that returns to the form's URL after sign-in."""
        return redirect("/my/shifts/calendar", 303)

    return routes
