"""The badges of a volunteer's status and qualifications."""

from datetime import date, timedelta
from typing import NamedTuple

from services.volunteers.core.people.domain.attributes import Qualification, stated_expiry
from services.volunteers.core.people.domain.search import EXPIRING_DAYS
from services.volunteers.core.people.pages import labels
from shared.pages import t
from shared.pages.words import full_date

_STATUS_TONES = {"active": "success", "suspended": "warning", "left": "secondary"}


class Badge(NamedTuple):
    text: str
    tone: str


def status_badge(status: str) -> Badge:
    return Badge(str(labels.STATUSES[status]), _STATUS_TONES[status])


def qualification_badge(entry: Qualification, today: date, *, dated: bool = False) -> Badge:
    """Return the badge, which gives the last day of validity if that is near or ``dated``."""
    name = entry["name"]
    until = entry["until"]
    if not until:
        return Badge(name, "success")
    stated = full_date(stated_expiry(entry) or until)
    if until < today.isoformat():
        return Badge(t(f"{name} 已过期（{stated}）", f"{name} expired {stated}"), "danger")
    text = t(f"{name} 有效期至{stated}", f"{name} until {stated}")
    if until <= (today + timedelta(days=EXPIRING_DAYS)).isoformat():
        return Badge(text, "warning")
    return Badge(text if dated else name, "success")
