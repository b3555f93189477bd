"""API keys for programs: their format, and the routes that each permission opens.

A key opens only the routes in ``PERMISSIONS``. It acts as its creator, so that every two-person
safeguard counts the two as one person, but only with the permission's role in its organisation.
"""

import hashlib
import re
import secrets
from datetime import UTC, datetime
from typing import NamedTuple

from shared.refusal import Forbidden, NotYet, TooMany
from shared.security.tokens import NotSignedIn

PREFIX = "kh_"
REQUESTS_PER_MINUTE = 300
"""The limit for one key in one service."""
ID_HEADER = "X-Api-Key-Id"
ENDED_HEADER = "X-Api-Key-Ended"
"""nginx sends the volunteers service a key's id, and adds its answer to the request."""
_FORMAT = re.compile(rf"{PREFIX}([0-9a-f]{{24}})([0-9a-f]{{8}})_[0-9a-f]{{64}}")


class Permission(NamedTuple):
    """A named set of routes under /api/v1, and the role with which a key calls them."""

    zh: str
    en: str
    role: str
    routes: tuple[str, ...]


PERMISSIONS = {
    "activities:read": Permission(
        "查看活动和排班",
        "Read activities and the schedule",
        "organiser",
        ("GET /activities", "GET /activities/{id}", "GET /schedule"),
    ),
    "rosters:read": Permission(
        "查看花名册（姓名和考勤）",
        "Read rosters (names and attendance)",
        "organiser",
        ("GET /rosters", "GET /sign-ups/{id}"),
    ),
    "hours:read": Permission(
        "查看每位志愿者的时长",
        "Read each volunteer's hours",
        "coordinator",
        ("GET /hours/volunteers/{id}",),
    ),
    "organisations:read": Permission(
        "查看组织和服务队",
        "Read organisations and teams",
        "organiser",
        ("GET /organisations", "GET /organisations/{id}", "GET /teams", "GET /teams/{id}"),
    ),
    "statistics:read": Permission(
        "查看时长统计",
        "Read statistics of hours",
        "organiser",
        ("GET /hours/totals", "GET /records/year"),
    ),
    "activities:write": Permission(
        "发布、修改和取消活动",
        "Publish, edit and cancel activities",
        "organiser",
        (
            "POST /activities",
            "PATCH /activities/{id}",
            "POST /activities/{id}/publish",
            "POST /activities/{id}/cancel",
        ),
    ),
    "sign-ups:write": Permission(
        "代为报名、审核和移出",
        "Add, accept and remove sign-ups",
        "organiser",
        (
            "POST /shifts/{id}/entries",
            "POST /sign-ups/{id}/accept",
            "POST /sign-ups/{id}/decline",
        ),
    ),
    "attendance:write": Permission(
        "登记签到和签退",
        "Record check-ins and check-outs",
        "organiser",
        ("POST /shifts/{id}/roll-call",),
    ),
}
READ_ONLY = tuple(name for name in PERMISSIONS if name.endswith(":read"))
_BY_ROUTE = {route: name for name, row in PERMISSIONS.items() for route in row.routes}


class KeyInvalid(NotSignedIn):
    zh = "API 密钥无效、已过期或已撤销。"
    en = "This API key is invalid, expired or revoked."


class KeyNotYet(NotYet):
    """Raised for a new key that the service's replica does not have yet."""

    zh = "新的 API 密钥正在生效，请稍后重试。"
    en = "This API key is new and not active yet. Try again in a moment."


class ClosedToKeys(Forbidden):
    zh = "API 密钥不能用于此操作。"
    en = "An API key cannot be used for this."


class PermissionMissing(Forbidden):
    zh = "此 API 密钥没有 {permission} 权限。"
    en = "This API key does not have the permission {permission}."


class KeyRateExceeded(TooMany):
    zh = "此 API 密钥请求过多，请 {seconds} 秒后重试。"
    en = "This API key has sent too many requests. Try again in {seconds} seconds."


class PresentedKey(NamedTuple):
    """The parts of a key's text. None of them is verified yet."""

    key_id: str
    issued_at: datetime
    secret_hash: str


def generate_key(key_id: str, at: datetime) -> str:
    """Return a key's text: its id, its time of issue and 256 random bits."""
    return f"{PREFIX}{key_id}{int(at.timestamp()):08x}_{secrets.token_hex(32)}"


def parse_key(text: str) -> PresentedKey:
    """Split and hash a key. A fast hash is enough for random bits. Raises KeyInvalid."""
    if not (match := _FORMAT.fullmatch(text)):
        raise KeyInvalid
    issued_at = datetime.fromtimestamp(int(match[2], 16), UTC)
    return PresentedKey(match[1], issued_at, hashlib.sha256(text.encode()).hexdigest())


def route_name(method: str, rule: str) -> str:
    """Name a Flask rule as ``PERMISSIONS`` does. A page keeps a name that none of them has."""
    path = re.sub("<[^>]+>", "{id}", rule)
    is_api = path.startswith("/api/v1/")
    return f"{method.upper()} {path.removeprefix('/api/v1') if is_api else f'page {path}'}"


def permission_for(route: str) -> str | None:
    """Return the permission that opens the named route, or None if it is closed to keys."""
    return _BY_ROUTE.get(route)
