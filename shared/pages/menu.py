"""The office menu. Add an entry here for each new office page."""

from typing import NamedTuple

from shared.security.auth import Identity

OFFICE_PREFIXES = ("/office", "/organise", "/desk")
"""URL prefixes of the pages that show the office menu."""


class MenuEntry(NamedTuple):
    """A menu entry. ``role`` is the lowest role that can open it."""

    href: str
    zh: str
    en: str
    role: str = "coordinator"
    desk_only: bool = False
    """Shown by the registers service, to desk members. Such entries share one section."""


class MenuSection(NamedTuple):
    zh: str
    en: str
    pages: tuple[MenuEntry, ...]


MENU = (
    MenuSection(
        "待办",
        "To do",
        (
            MenuEntry("/office", "待办", "To do", "organiser"),
            MenuEntry("/desk", "工作台", "My desk"),
            MenuEntry("/office/hours", "法定期限", "Deadlines", "organiser"),
            MenuEntry("/desk/requests", "求助登记", "Help requests", desk_only=True),
            MenuEntry("/desk/incidents", "事件报告", "Incidents", desk_only=True),
        ),
    ),
    MenuSection(
        "人员",
        "People",
        (
            MenuEntry("/office/people", "志愿者", "Volunteers"),
            MenuEntry("/office/people/import", "导入志愿者", "Import volunteers"),
            MenuEntry("/office/people/duplicates", "重复资料", "Duplicates"),
            MenuEntry("/office/teams", "服务队", "Teams"),
            MenuEntry("/office/organisations", "组织机构", "Organisations"),
            MenuEntry("/office/grants", "权限管理", "Roles and permissions"),
            MenuEntry("/office/records", "荣誉与培训", "Honours and training", "organiser"),
            MenuEntry("/desk/awards", "评选表彰", "Awards", "organiser"),
            MenuEntry("/office/transfers", "转入申请", "Transfers"),
            MenuEntry("/office/transfers/successions", "机构合并承接", "Mergers"),
        ),
    ),
    MenuSection(
        "活动",
        "Activities",
        (
            MenuEntry("/organise", "活动", "Activities", "organiser"),
            MenuEntry("/office/rosters", "花名册", "Rosters", "organiser"),
            MenuEntry("/desk/plan", "工作计划", "Work plan", "organiser"),
            MenuEntry("/desk/projects", "项目", "Projects", "organiser"),
            MenuEntry("/desk/calls", "项目征集", "Calls for projects", "organiser"),
            MenuEntry("/desk/applications", "项目申报", "Applications", "organiser"),
            MenuEntry("/desk/places", "阵地", "Venues", "organiser"),
            MenuEntry("/office/activities/import", "导入活动", "Import activities"),
            MenuEntry("/office/front", "首页和新闻", "Home page and news"),
        ),
    ),
    MenuSection(
        "关爱",
        "Care",
        (
            MenuEntry("/desk/visits/due", "走访", "Visit families"),
            MenuEntry("/desk/families", "家庭档案", "Families"),
            MenuEntry("/desk/pairings", "结对", "Pairings"),
            MenuEntry("/desk/visits", "走访记录", "Visits"),
            MenuEntry("/desk/visits/pending", "确认走访时长", "Confirm visit hours"),
            MenuEntry("/desk/gifts", "慰问与救助", "Gifts and grants"),
            MenuEntry("/desk/screenings", "违法犯罪记录查询", "Record checks"),
            MenuEntry("/desk/visit-pauses", "暂停走访", "Paused volunteers"),
        ),
    ),
    MenuSection(
        "时长",
        "Hours",
        (
            MenuEntry("/office/back-entries", "补录", "Back-entries", "organiser"),
            MenuEntry("/office/corrections", "更正申请", "Corrections", "organiser"),
            MenuEntry("/office/people/import-hours", "导入历史时长", "Import earlier hours"),
            MenuEntry("/office/approvals", "超限时长", "Hours over the daily limit"),
            MenuEntry("/office/objections", "公示异议", "Objections"),
            MenuEntry("/office/findings", "异常线索", "Anomalies"),
            MenuEntry("/office/hours/freezes", "时间币冻结", "Frozen wallets"),
            MenuEntry("/office/hours/stars", "星级申请", "Star rating applications"),
            MenuEntry("/office/shop", "凭码领取", "Reward collection", "organiser"),
            MenuEntry("/office/shop/offers", "兑换物品", "Rewards", "organiser"),
            MenuEntry("/office/shop/reservations", "兑换记录", "Reservations", "organiser"),
        ),
    ),
    MenuSection(
        "报告",
        "Reports",
        (
            MenuEntry("/desk/registers", "台账", "Registers", "organiser"),
            MenuEntry("/desk/report", "工作总结", "Work report"),
            MenuEntry("/office/reports", "年度数据", "Annual statistics", "organiser"),
            MenuEntry("/office/reports/export", "导出五类记录", "Export records"),
            MenuEntry("/desk/archives", "年度归档", "Annual archives"),
        ),
    ),
    MenuSection(
        "设置",
        "Settings",
        (
            MenuEntry("/office/hours/certificates", "服务证明", "Certificates"),
            MenuEntry("/desk/members", "权益岗", "Rights desk"),
            MenuEntry("/office/rules", "计时规则", "Hour rules", "organiser"),
            MenuEntry("/office/rules/trials", "规则试算", "Rule simulations"),
            MenuEntry("/office/hours/calendar", "工作日历", "Working days", "organiser"),
            MenuEntry("/office/settings", "网站设置", "Site settings", "administrator"),
            MenuEntry(
                "/office/settings/sending",
                "邮件、短信和企业微信",
                "Email, SMS and WeCom",
                "administrator",
            ),
            MenuEntry("/office/move-in", "数据迁入", "Move in"),
            MenuEntry("/office/move-out", "数据迁出", "Move out"),
            MenuEntry("/office/health", "系统状态", "System status"),
            MenuEntry("/office/settings/looks", "界面样式", "Style guide", "administrator"),
        ),
    ),
)


class VisibleSection(NamedTuple):
    """A menu section filtered for one user. ``here`` is True if it holds the current ``page``."""

    part: MenuSection
    pages: tuple[MenuEntry, ...]
    here: bool
    page: MenuEntry | None


def build_menu(path: str, user: Identity | None) -> list[VisibleSection]:
    """Return the menu sections the user may open, or an empty list outside the office."""
    if user is None or not user.has("organiser") or not path.startswith(OFFICE_PREFIXES):
        return []
    visible = [
        (section, tuple(entry for entry in section.pages if user.has(entry.role)))
        for section in MENU
    ]
    matching = [entry for _, pages in visible for entry in pages if _within(path, entry.href)]
    page = max(matching, key=lambda entry: len(entry.href), default=None)
    return [
        VisibleSection(section, pages, page in pages, page) for section, pages in visible if pages
    ]


def _within(path: str, href: str) -> bool:
    return path == href or (href != "/desk" and path.startswith(f"{href}/"))
