"""Helpers shared by the hours pages: pagination, chart labels and check-in method names."""

from datetime import date
from itertools import dropwhile

from flask import request

from shared.pages import Bilingual, t
from shared.pages.words import now, zone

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


Bar = tuple[str, int, str]
"""A chart bar: (label, value, formatted value)."""


def trim_leading_zeros(bars: list[Bar]) -> list[Bar]:
    """Drop the leading months that have no hours."""
    return list(dropwhile(lambda bar: not bar[1], bars))


def format_month(year_month: str, *, with_year: bool = False) -> str:
    """Format "2026-10" as 10月 or Oct, adding the year unless it is the current one."""
    if "-" not in year_month:  # hours imported with only a year
        return t(f"{year_month}年（未分月）", f"{year_month} (no month)")
    first = date.fromisoformat(f"{year_month}-01")
    is_other_year = first.year != now().astimezone(zone()).year
    year = t(f"{first.year}年", f" {first.year}") if with_year or is_other_year else ""
    return t(f"{year}{first.month}月", f"{first:%b}{year}")


def cursor() -> str | None:
    """Return the request's pagination cursor, or None on the first page."""
    return request.args.get("cursor") or None


def next_page_url(path: str, next_cursor: str | None) -> str:
    """Return the URL of a list's next page, or an empty string on the last page."""
    return f"{path}{'&' if '?' in path else '?'}cursor={next_cursor}" if next_cursor else ""


def method_label(key: str) -> str:
    """Return the label of a check-in or check-out method, falling back to its key."""
    return str(METHOD_LABELS.get(key, key))
