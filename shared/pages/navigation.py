"""The office menu. Add an entry here for each new office page."""

from typing import NamedTuple

from shared.auth import Identity

ROOMS = ("/office", "/organise", "/desk")
"""URL prefixes of the pages that show the office menu."""


class Page(NamedTuple):
    """A menu entry. ``role`` is the lowest role that can open it."""

    href: str
    zh: str
    en: str
    role: str = "coordinator"


class Part(NamedTuple):
    zh: str
    en: str
    pages: tuple[Page, ...]


PARTS = (
    Part(
        "待办",
        "To do",
        (
            Page("/office", "待办", "To do", "organiser"),
            Page("/office/hours", "法定期限", "Deadlines", "organiser"),
        ),
    ),
    Part(
        "人员",
        "People",
        (
            Page("/office/people", "志愿者", "Volunteers"),
            Page("/office/people/import", "导入志愿者", "Import volunteers"),
            Page("/office/teams", "服务队", "Teams"),
            Page("/office/organisations", "组织机构", "Organisations"),
            Page("/office/grants", "权限管理", "Roles and permissions"),
            Page("/office/records", "荣誉与培训", "Honours and training", "organiser"),
            Page("/office/transfers", "转入申请", "Transfers"),
            Page("/office/transfers/successions", "机构合并承接", "Mergers"),
        ),
    ),
    Part(
        "活动",
        "Activities",
        (
            Page("/organise", "活动", "Activities", "organiser"),
            Page("/office/rosters", "花名册", "Rosters", "organiser"),
            Page("/desk/plan", "工作计划", "Work plan", "organiser"),
            Page("/desk/projects", "项目", "Projects", "organiser"),
            Page("/desk/calls", "项目征集", "Calls for projects", "organiser"),
            Page("/desk/applications", "项目申报", "Applications", "organiser"),
            Page("/desk/places", "阵地", "Venues", "organiser"),
            Page("/office/activities/import", "导入活动", "Import activities"),
            Page("/office/front", "首页和新闻", "Home page and news"),
        ),
    ),
    Part(
        "时长",
        "Hours",
        (
            Page("/office/back-entries", "补录", "Back-entries", "organiser"),
            Page("/office/corrections", "更正申请", "Corrections", "organiser"),
            Page("/office/approvals", "超限时长", "Extra hours"),
            Page("/office/objections", "公示异议", "Objections"),
            Page("/office/findings", "异常线索", "Anomalies"),
            Page("/office/hours/freezes", "时间币冻结", "Frozen wallets"),
            Page("/office/hours/stars", "星级申请", "Star applications"),
            Page("/office/shop", "凭码领取", "Reward collection", "organiser"),
            Page("/office/shop/offers", "兑换物品", "Rewards", "organiser"),
            Page("/office/shop/reservations", "兑换记录", "Reservations", "organiser"),
        ),
    ),
    Part(
        "报告",
        "Reports",
        (
            Page("/desk/registers", "台账", "Registers", "organiser"),
            Page("/desk/report", "工作总结", "Work report"),
            Page("/office/reports", "年度数据", "Annual statistics", "organiser"),
            Page("/office/reports/export", "导出五类记录", "Export records"),
        ),
    ),
    Part(
        "设置",
        "Settings",
        (
            Page("/office/hours/certificates", "服务证明", "Certificates"),
            Page("/office/rules", "计时规则", "Hour rules", "organiser"),
            Page("/office/rules/trials", "规则试算", "Rule simulations"),
            Page("/office/hours/calendar", "工作日历", "Working days", "organiser"),
            Page("/office/settings", "网站设置", "Site settings", "administrator"),
            Page(
                "/office/settings/sending",
                "邮件、短信和企业微信",
                "Email, SMS and WeCom",
                "administrator",
            ),
            Page("/office/health", "系统状态", "System status"),
            Page("/office/settings/looks", "界面样式", "Style guide", "administrator"),
        ),
    ),
)


class Way(NamedTuple):
    """A menu section filtered for one user. ``here`` is True if it holds the current ``page``."""

    part: Part
    pages: tuple[Page, ...]
    here: bool
    page: Page | None


def ways(path: str, user: Identity | None) -> list[Way]:
    """Return the menu sections the user may open, or an empty list outside the office."""
    if user is None or not user.has("organiser") or not path.startswith(ROOMS):
        return []
    visible = [
        (section, tuple(entry for entry in section.pages if user.has(entry.role)))
        for section in PARTS
    ]
    matching = [entry for _, pages in visible for entry in pages if _within(path, entry.href)]
    page = max(matching, key=lambda entry: len(entry.href), default=None)
    return [Way(section, pages, page in pages, page) for section, pages in visible if pages]


def _within(path: str, href: str) -> bool:
    return path == href or path.startswith(f"{href}/")
