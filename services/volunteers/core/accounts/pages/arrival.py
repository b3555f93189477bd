"""Explain why a visitor is asked to sign in, and keep her way on to registration."""

import re
from typing import NamedTuple
from urllib.parse import urlencode, urlsplit

from flask import request

from shared.pages import Bilingual

_REASONS = {
    "/c": Bilingual("请先登录，再签到。", "Sign in first to check in."),
    "/activities/": Bilingual("请先登录，再报名。", "Sign in first to sign up."),
    "/my/shifts": Bilingual("登录后可查看您的报名。", "Sign in to see your shifts."),
    "/messages": Bilingual("登录后可查看您的消息。", "Sign in to read your messages."),
    "/hours": Bilingual("登录后可查看您的服务时长。", "Sign in to see your hours."),
}
_ANY_PAGE = Bilingual("登录后回到您要看的页面。", "Sign in to continue to your page.")
_DOOR_URL = re.compile(r"(/c/[A-Za-z0-9_-]+)\?ticket=([a-z0-9-]{1,100})")
_ACTIVITY_URL = re.compile(r"/activities/([0-9a-f]{24})")


class Destination(NamedTuple):
    """The activity that a visitor has come for, by its shared link or by its code at the door."""

    path: str
    part: str  # the activities service's fragment that shows it
    is_door: bool


def find_destination(next_url: str) -> Destination | None:
    """Return the activity that ``next_url`` leads to, if any."""
    if match := _DOOR_URL.fullmatch(next_url):
        return Destination(match[1], f"/activities/parts/in-view?ticket={match[2]}", is_door=True)
    if match := _ACTIVITY_URL.fullmatch(next_url):
        part = f"/activities/parts/in-view?activity_id={match[1]}"
        return Destination(next_url, part, is_door=False)
    return None


def sign_in_reason(next_url: str) -> str:
    """Return what signing in leads to, or nothing if no page was asked for."""
    path = urlsplit(next_url).path
    if path == "/":
        return ""
    reasons = (
        reason
        for start, reason in _REASONS.items()
        if path == start or path.startswith(start.rstrip("/") + "/")
    )
    return str(next(reasons, _ANY_PAGE))


def registration_url(next_url: str) -> str:
    """Return the URL of /register with the page to return to and the activity's host."""
    values = {
        "next": "" if next_url == "/" else next_url,
        "organisation_id": request.args.get("organisation_id", ""),
    }
    query = urlencode({name: value for name, value in values.items() if value}, safe="/")
    return f"/register?{query}" if query else "/register"
