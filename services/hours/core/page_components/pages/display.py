"""Helpers shared by the hours pages: pagination and check-in method names."""

from flask import request

from shared.pages import Bilingual

PAGE_SIZE = 20

METHOD_LABELS = {
    "qr": Bilingual("扫码", "QR code"),
    "code": Bilingual("签到码", "check-in code"),
    "location": Bilingual("定位", "location"),
    "roll_call": Bilingual("点名", "roll call"),
    "walk_in": Bilingual("现场报名", "walk-in"),
    "offline": Bilingual("离线记录，后上传", "offline, uploaded later"),
    "correction": Bilingual("更正", "correction"),
    "back_entry": Bilingual("事后补录", "back-entry"),
    "visit": Bilingual("走访，经妇联干部确认", "visit, confirmed by a coordinator"),
    "system": Bilingual("系统自动签退", "automatic"),
}


def cursor() -> str | None:
    """Return the request's pagination cursor, or None on the first page."""
    return request.args.get("cursor") or None


def next_page_url(path: str, next_cursor: str | None) -> str:
    """Return the URL of a list's next page, or an empty string on the last page."""
    return f"{path}{'&' if '?' in path else '?'}cursor={next_cursor}" if next_cursor else ""


def method_label(key: str) -> str:
    """Return the label of a check-in or check-out method, falling back to its key."""
    return str(METHOD_LABELS.get(key, key))
