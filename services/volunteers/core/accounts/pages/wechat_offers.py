"""Decide when other pages lead to WeChat sign-in or offer to link it."""

from flask import request

from services.volunteers.context import Context
from services.volunteers.core.accounts.operations.wechat import find_link
from services.volunteers.core.accounts.pages.consent import is_uninterruptible
from shared.pages import cookies
from shared.pages.return_urls import quote_local_url
from shared.web.caller import device


def is_in_wechat() -> bool:
    """Return whether this is WeChat's browser. WeCom's names it too, but has other users."""
    return "MicroMessenger" in device() and "wxwork" not in device()


def can_use_wechat(context: Context) -> bool:
    return is_in_wechat() and context.store.channels.wechat_account() is not None


def should_sign_in_silently(context: Context) -> bool:
    """Return False after a sign-out or an attempt, even in a browser that keeps no cookies."""
    is_paused = "wechat" in request.args or cookies.get(cookies.WECHAT_PAUSED)
    return not is_paused and can_use_wechat(context)


def with_link_offer(next_url: str, volunteer_id: str, context: Context) -> str:
    """Return ``next_url``, by way of the offer to link if she is in WeChat and has no link."""
    if not can_use_wechat(context) or is_uninterruptible(next_url):
        return next_url
    person = context.store.people.get(volunteer_id)
    can_link = person["status"] == "active" and person.get("provisional_by") is None
    if not can_link or find_link(volunteer_id, context) or next_url.startswith("/me/wechat"):
        return next_url
    return f"/me/wechat?next={quote_local_url(next_url)}"
