"""Tags and operation ids. Both follow from a route's path, so they are as stable as the path."""

import re
from typing import NamedTuple

_PREFIX = "/api/v1/"
_PARAMETER = re.compile(r"\{(\w+)\}")


class Tag(NamedTuple):
    name: str
    description: str
    paths: str
    """A regex for the start of its paths. A parameter is reduced to ``*``, which ``.`` matches."""


# In the reference's order. The longest match wins, and other paths get their first segment.
TAGS = (
    Tag("Sign-in", "登录 · Get a token for a person", "sessions"),
    Tag("API keys", "接口密钥 · Give a program its own access", "grants/keys"),
    Tag("Activities", "活动 · Create, publish, change and close", "activities|shifts/./cancel"),
    Tag(
        "Sign-ups",
        "报名 · Sign up, select, invite and withdraw",
        "sign-ups|shifts|activities/./(sign-ups|sign-up-form|agreement|stand-in-offers)",
    ),
    Tag(
        "Attendance",
        "签到 · Check in and out, and correct attendance",
        "check-ins|check-outs|attendances|kiosks|shifts/./(code|roll-call|entries|sheet|attendance)"
        "|shifts/./arrivals|activities/./joining",
    ),
    Tag(
        "Rosters",
        "花名册与排班 · See who is expected and who came",
        "rosters|schedule|activities/./(rota|emergency-contacts)",
    ),
    Tag("Hours", "时长 · Read balances, statements and totals", "hours|journals|records"),
    Tag("Webhooks", "事件推送 · Receive events as they happen", "webhooks"),
    Tag("Volunteers", "志愿者 · Register people and keep their profiles", "volunteers"),
    Tag(
        "Organisations",
        "组织 · Organisations, teams and roles",
        "organisations|branches|teams|grants",
    ),
    Tag("Certificates", "证明 · Issue and check certificates of service", "certificates"),
    Tag(
        "Hour corrections",
        "补录与更正 · Back-entries, corrections, extra hours and transfers",
        "back-entries|corrections|approvals|transfers",
    ),
    Tag(
        "Hour checks",
        "公示与核查 · Public notices, objections and findings",
        "notices|objections|findings|duties",
    ),
    Tag("Rules", "计时规则 · How hours are counted", "rules|calendar"),
    Tag(
        "Time credits",
        "时间币 · Credits and rewards",
        "currency|offers|reservations|successions",
    ),
    Tag(
        "Recognition",
        "星级与荣誉 · Stars, honours, training and evaluations",
        "stars|honours|trainings|evaluations",
    ),
    Tag("Messages", "消息 · The inbox and its channels", "messages|preferences"),
    Tag("Imports and exports", "导入导出 · Spreadsheets and archives", "imports|exports|archives"),
    Tag(
        "Office",
        "办公 · Today, search and the installation's state",
        "today|search|checklist|sole-decisions|health|clock",
    ),
    Tag("Plans", "工作计划 · The year's plan and its items", "plans|tasks|monitored-indicators"),
    Tag(
        "Reports",
        "统计与报告 · Figures, returns, registers and the work report",
        "reports|reported|returns|figures|indicators|overview|registers|forms",
    ),
    Tag("Custom registers", "自建台账 · Registers that an office defines", "custom-registers"),
    Tag("Projects", "项目 · Calls, proposals and expenses", "projects|calls|applications|expenses"),
    Tag("Venues", "阵地 · The office's venues", "places|venue-types"),
    Tag("Committee", "执委会 · Terms, members and duties", "committee(-[a-z]+)?"),
    Tag("Awards", "评选 · Rounds and nominations", "awards|nominations|award-objections"),
    Tag(
        "Families",
        "家庭关爱 · Families, pairings, visits and gifts",
        "families|pairings|visits|gifts|screenings|visit-pauses",
    ),
    Tag(
        "Rights desk",
        "维权 · Help requests and incidents",
        "help-requests|incidents|desk-members",
    ),
)
# The way from signing in to credited hours. Each comes first under its tag.
MAIN_JOB = (
    "post_sessions",
    "post_activities",
    "post_activity_publish",
    "post_shift_sign_ups",
    "get_shift_code",
    "post_check_ins",
    "post_check_outs",
    "get_rosters",
    "get_hours_me",
)


def tag_of(path: str) -> str:
    route = _PARAMETER.sub("*", path.removeprefix(_PREFIX))
    matches = {
        match.end(): tag.name for tag in TAGS if (match := re.match(f"({tag.paths})(/|$)", route))
    }
    if matches:
        return matches[max(matches)]
    return route.partition("/")[0].replace("-", " ").capitalize()


def operation_id(method: str, path: str) -> str:
    """Return a name such as ``post_activity_publish`` or ``get_reports_by_year``."""
    words = [method]
    for segment in re.split("[/.]", path.removeprefix(_PREFIX)):
        if not (parameter := _PARAMETER.fullmatch(segment)):
            words.append(segment.replace("-", "_"))
            continue
        name = parameter[1].removesuffix("_id")
        singular = _singular(words[-1])
        if singular != words[-1] and name in ("key", singular):
            words[-1] = singular
        else:
            words.append(f"by_{name}")
    return "_".join(words)


def _singular(word: str) -> str:
    return re.sub("s$", "", re.sub("ies$", "y", re.sub("ches$", "ch", word)))
