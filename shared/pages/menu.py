"""The office menu: ten sections with their tabs. Add each new office page here.

A section has tabs, and a tab has pages: Hours › Rewards › Reservations. navigation.py decides which
of them a user sees. A page with ``once_used`` is listed only when its *area*, an optional feature
such as "kiosks", has a record. The *reach* says whose records count: those of the user's
organisation ("own"), also those below it ("within"), or also those above it ("above").
"""

from typing import NamedTuple

from shared.replicas.usage import Reach


class OnceUsed(NamedTuple):
    """The condition for listing a page: a record in one of the ``areas``, within its reach."""

    areas: tuple[tuple[str, Reach], ...]
    starter: str = ""
    """The lowest role that can add the first record. That role finds the unused page under More."""
    always_for: str = ""
    """The lowest role whose main job it is, and for which it is always listed."""


class MenuPage(NamedTuple):
    """An office page, with every address under ``href``. ``role`` is the lowest that opens it."""

    href: str
    zh: str
    en: str
    role: str = "coordinator"
    is_listed: bool = True
    """False for a page that is reached from its tab's pages, such as an import."""
    desk_only: bool = False
    """Listed only for the members of a rights desk."""
    has_years: bool = False
    """The page is also served at ``href/<year>``."""
    icon: str = "gear"
    about: tuple[str, str] = ("", "")
    """The page's purpose in Chinese and English, for the index of settings."""
    once_used: OnceUsed | None = None
    not_for: str = ""
    """The lowest role that has a better page instead."""


class Tab(NamedTuple):
    """A tab. If it has several listed pages, they appear as a switch under the tabs."""

    zh: str
    en: str
    pages: tuple[MenuPage, ...]
    key: str = ""
    """The stored name of a tab that an office may hide."""


class Section(NamedTuple):
    """A menu entry. It opens ``home`` if given, and otherwise the user's first tab."""

    key: str
    icon: str
    zh: str
    en: str
    tabs: tuple[Tab, ...]
    home: str = ""
    is_optional: bool = False
    """An office may hide it."""


def tab(first: MenuPage, *others: MenuPage, key: str = "") -> Tab:
    """Build a tab that is named after its first page."""
    return Tab(first.zh, first.en, (first, *others), key)


def unlisted(href: str, zh: str, en: str, *, role: str = "coordinator") -> MenuPage:
    """Build a page that is reached only from the other pages of its tab."""
    return MenuPage(href, zh, en, role, is_listed=False)


def once_used(area: str, *, starter: str = "") -> OnceUsed:
    """Require a record of the area in the user's organisation or below it."""
    return OnceUsed(((area, "within"),), starter)


TODAY = Section(
    "today",
    "house",
    "今日",
    "Today",
    (tab(MenuPage("/office", "今日", "Today", role="organiser")),),
)

_SCHEDULE = Section(
    "schedule",
    "calendar-week",
    "排班",
    "Schedule",
    (
        tab(MenuPage("/office/schedule/day", "日", "Day", role="organiser")),
        tab(MenuPage("/office/schedule", "周", "Week", role="organiser")),
        tab(MenuPage("/office/schedule/month", "月", "Month", role="organiser")),
        tab(MenuPage("/office/schedule/duties", "值班", "Standing duties", role="organiser")),
        tab(MenuPage("/office/rosters", "花名册", "Roster", role="organiser")),
    ),
    home="/office/schedule",
)

_ACTIVITIES = Section(
    "activities",
    "flag",
    "活动",
    "Activities",
    (
        tab(
            MenuPage("/organise", "即将开展", "Upcoming", role="organiser"),
            unlisted("/office/activities/import", "导入活动", "Import activities"),
        ),
        tab(MenuPage("/organise/to-close", "待结项", "To close", role="organiser")),
        tab(
            MenuPage("/organise/past", "往期", "Past", role="organiser"),
            unlisted("/organise/bulletins", "简报", "Bulletins", role="organiser"),
        ),
        tab(
            MenuPage(
                "/desk/places",
                "阵地",
                "Venues",
                role="organiser",
                icon="geo-alt",
                about=(
                    "妇女之家、儿童之家等活动场所",
                    "Women's centres, children's centres and other venues",
                ),
                once_used=once_used("venues", starter="organiser"),
            ),
            unlisted("/desk/places/import", "导入阵地", "Import venues"),
            unlisted("/desk/venue-types", "阵地类型", "Venue types", role="organiser"),
            key="venues",
        ),
        tab(
            MenuPage(
                "/office/activities/kiosks",
                "签到机",
                "Kiosks",
                role="organiser",
                icon="tablet",
                about=(
                    "在阵地放一台平板，供志愿者自助签到",
                    "A tablet at a venue, where volunteers check in",
                ),
                once_used=once_used("kiosks", starter="organiser"),
            )
        ),
        tab(MenuPage("/office/front", "首页和新闻", "News")),
    ),
)

_VOLUNTEERS = Section(
    "volunteers",
    "people",
    "志愿者",
    "Volunteers",
    (
        tab(
            MenuPage("/office/people", "人员", "People"),
            unlisted("/office/people/import", "导入志愿者", "Import volunteers"),
            unlisted("/office/people/confirm-entries", "确认现场登记", "Confirm on-site entries"),
            unlisted("/office/people/adults", "确认已成年", "Confirm adults"),
            unlisted("/office/people/id-numbers", "补填证件号码", "Add ID numbers"),
            unlisted("/office/people/import-qualifications", "导入资格", "Import qualifications"),
        ),
        tab(
            MenuPage(
                "/office/rosters/people",
                "我的志愿者",
                "My volunteers",
                role="organiser",
                not_for="coordinator",
            )
        ),
        tab(MenuPage("/office/teams", "服务队", "Teams")),
        tab(
            MenuPage(
                "/office/records/trainings",
                "培训",
                "Training",
                role="organiser",
                icon="mortarboard",
                about=("登记志愿者参加的培训", "Record the training that volunteers attend"),
                once_used=once_used("training", starter="organiser"),
            ),
            unlisted("/office/records/import-trainings", "导入培训记录", "Import training records"),
            key="training",
        ),
        Tab(
            "荣誉与评选",
            "Honours and awards",
            (
                MenuPage(
                    "/office/records/honours",
                    "已获荣誉",
                    "Honours received",
                    role="organiser",
                    icon="award",
                    about=("登记志愿者获得的荣誉", "Record the honours that volunteers receive"),
                    once_used=once_used("honours", starter="coordinator"),
                ),
                MenuPage(
                    "/desk/awards",
                    "评选表彰",
                    "Award rounds",
                    role="organiser",
                    icon="trophy",
                    about=(
                        "推荐、审核、公示和表彰",
                        "Nominations, reviews, public notice and awards",
                    ),
                    once_used=OnceUsed(
                        (("awards", "within"), ("awards", "above")), starter="coordinator"
                    ),
                ),
                MenuPage(
                    "/office/records/evaluations",
                    "服务评价",
                    "Evaluations",
                    role="organiser",
                    icon="chat-heart",
                    about=(
                        "活动负责人和服务对象对志愿者的评价",
                        "Ratings by organisers and beneficiaries",
                    ),
                    once_used=once_used("evaluations", starter="organiser"),
                ),
                unlisted("/office/records", "荣誉与评选", "Honours and awards", role="organiser"),
                unlisted("/office/records/import-honours", "导入荣誉", "Import honours"),
                unlisted("/desk/nominations", "评选推荐", "Nominations", role="organiser"),
                unlisted("/desk/award-objections", "评选异议", "Award objections"),
            ),
            key="honours",
        ),
        Tab(
            "执委与代表",
            "Committee",
            (
                MenuPage(
                    "/desk/committee",
                    "名册",
                    "Committee roster",
                    icon="people",
                    about=(
                        "名册、联系村和履职记录",
                        "Members, their contact villages and their duties",
                    ),
                    once_used=once_used("committee", starter="coordinator"),
                ),
                MenuPage(
                    "/desk/committee/villages",
                    "联系村（社区）",
                    "Contact villages",
                    once_used=once_used("committee"),
                ),
                MenuPage(
                    "/desk/committee-duties", "履职记录", "Duties", once_used=once_used("committee")
                ),
                unlisted("/desk/committee-members", "执委与代表", "Members and delegates"),
                unlisted("/desk/committee-terms", "历届", "Terms"),
                unlisted(
                    "/desk/committee/import", "导入执委和代表", "Import members and delegates"
                ),
            ),
        ),
        tab(MenuPage("/office/people/duplicates", "重复档案", "Duplicates")),
    ),
)

_HOURS = Section(
    "hours",
    "clock-history",
    "时长",
    "Hours",
    (
        tab(
            MenuPage("/office/hours", "待审核", "To review", role="organiser"),
            unlisted("/office/back-entries", "补录", "Back-entries", role="organiser"),
            unlisted("/office/corrections", "更正申请", "Corrections", role="organiser"),
            unlisted("/office/approvals", "超限时长", "Hours over the daily limit"),
            unlisted("/office/findings", "异常线索", "Anomalies"),
            unlisted("/office/hours/freezes", "时间币冻结", "Frozen wallets"),
            unlisted("/office/hours/stars", "星级申请", "Star rating requests"),
            unlisted("/office/transfers", "转入申请", "Transfers"),
            unlisted("/office/people/import-hours", "导入历史时长", "Import earlier hours"),
        ),
        tab(
            MenuPage("/office/reports", "时长统计", "Totals", role="organiser"),
            unlisted("/office/reports/paper", "时长统计表", "Table of hours"),
            unlisted("/office/reports/export", "导出服务记录", "Export records"),
            unlisted("/office/reports/templates", "按模板报送时长", "Hand hours over"),
        ),
        tab(MenuPage("/office/objections", "公示与异议", "Public notices")),
        tab(MenuPage("/office/hours/certificates", "服务证明", "Certificates")),
        Tab(
            "兑换",
            "Rewards",
            (
                MenuPage(
                    "/office/shop",
                    "凭码领取",
                    "Collect a reward",
                    role="organiser",
                    once_used=once_used("rewards"),
                ),
                MenuPage(
                    "/office/shop/offers",
                    "兑换物品",
                    "Reward items",
                    role="organiser",
                    icon="gift",
                    about=(
                        "志愿者用时间币兑换物品",
                        "Items that volunteers get for their time credits",
                    ),
                    once_used=once_used("rewards", starter="coordinator"),
                ),
                MenuPage(
                    "/office/shop/reservations",
                    "兑换记录",
                    "Reservations",
                    role="organiser",
                    once_used=once_used("rewards"),
                ),
            ),
            key="rewards",
        ),
    ),
)

_FAMILIES = Section(
    "families",
    "heart",
    "关爱",
    "Families",
    (
        tab(MenuPage("/desk/visits/due", "待走访", "Due")),
        tab(
            MenuPage("/desk/families", "家庭档案", "Families"),
            unlisted("/desk/families/import", "导入家庭", "Import families"),
            unlisted("/desk/families/export", "导出家庭", "Export families"),
        ),
        Tab(
            "结对",
            "Pairings",
            (
                MenuPage("/desk/pairings", "结对", "Pairings"),
                MenuPage("/desk/screenings", "违法犯罪记录查询", "Record checks"),
                MenuPage("/desk/visit-pauses", "暂停走访", "Paused volunteers"),
            ),
        ),
        Tab(
            "走访",
            "Visits",
            (
                MenuPage("/desk/visits", "走访记录", "Visits"),
                MenuPage("/desk/visits/pending", "确认走访时长", "Confirm visit hours"),
            ),
        ),
        tab(MenuPage("/desk/gifts", "慰问与救助", "Gifts")),
    ),
    is_optional=True,
)

RIGHTS_DESK = Section(
    "rights_desk",
    "shield-lock",
    "维权",
    "Rights desk",
    (
        tab(MenuPage("/desk/requests", "求助登记", "Help requests", desk_only=True)),
        tab(MenuPage("/desk/incidents", "事件报告", "Incidents", desk_only=True)),
        tab(MenuPage("/desk/members", "权益岗成员", "Members")),
        tab(MenuPage("/desk/statistics", "维权统计", "Statistics")),
    ),
    home="/desk/rights",
    is_optional=True,
)

_PLANS = Section(
    "plans",
    "bullseye",
    "计划",
    "Plans",
    (
        Tab(
            "工作计划",
            "Work plan",
            (
                MenuPage(
                    "/desk/plan",
                    "工作计划",
                    "Work plan",
                    role="organiser",
                    has_years=True,
                    icon="bullseye",
                    about=("年度工作事项、目标和进度", "The year's items, targets and progress"),
                    once_used=OnceUsed(
                        (("plan", "own"),), starter="organiser", always_for="coordinator"
                    ),
                ),
                unlisted("/desk/tasks", "工作事项", "Plan items", role="organiser"),
                unlisted("/desk/monitored-indicators", "监测指标", "Monitored indicators"),
            ),
        ),
        Tab(
            "项目",
            "Projects",
            (
                MenuPage(
                    "/desk/projects",
                    "项目",
                    "Projects",
                    role="organiser",
                    icon="briefcase",
                    about=("项目的经费、进度和成效", "Budgets, progress and results"),
                    once_used=once_used("projects", starter="organiser"),
                ),
                MenuPage(
                    "/desk/calls",
                    "项目征集",
                    "Calls for projects",
                    role="organiser",
                    icon="megaphone",
                    about=("向下级组织征集并评审项目", "Invite and assess project proposals"),
                    once_used=once_used("calls", starter="coordinator"),
                ),
                MenuPage(
                    "/desk/applications",
                    "项目申报",
                    "Project proposals",
                    role="organiser",
                    once_used=OnceUsed(
                        (("proposals", "within"), ("calls", "within"), ("calls", "above"))
                    ),
                ),
                unlisted("/desk/expenses", "项目支出", "Project expenses", role="organiser"),
            ),
            key="projects",
        ),
    ),
    is_optional=True,
)

_REPORTS = Section(
    "reports",
    "bar-chart",
    "统计报送",
    "Reports",
    (
        tab(
            MenuPage("/office/overview", "概览", "Overview", role="organiser"),
            unlisted("/desk/figures", "数据明细", "Records behind a figure"),
        ),
        Tab(
            "工作总结",
            "Work report",
            (
                MenuPage("/desk/report", "工作总结", "Work report", has_years=True),
                unlisted("/desk/reported", "填报数据", "Reported figures"),
                unlisted("/desk/indicators", "统计指标", "Indicators"),
            ),
        ),
        Tab(
            "通知与报送",
            "Notices and returns",
            (
                MenuPage(
                    "/desk/office-notices",
                    "发出的通知",
                    "Sent notices",
                    once_used=once_used("notices"),
                ),
                MenuPage(
                    "/desk/returns",
                    "收到的通知",
                    "Received notices",
                    once_used=OnceUsed((("returns", "own"),)),
                ),
            ),
        ),
        tab(
            MenuPage("/desk/registers", "台账", "Registers", role="organiser"),
            unlisted("/desk/retention", "保管与销毁", "Retention"),
        ),
        tab(
            MenuPage(
                "/desk/archives",
                "年度归档",
                "Archives",
                icon="archive",
                about=("把一年的材料整理成档案包", "Package a year's records for the archive"),
                once_used=once_used("archives", starter="coordinator"),
            )
        ),
    ),
)

LOCAL_SETTINGS = MenuPage(
    "/office/settings/local",
    "本级设置",
    "Local settings",
    role="administrator",
    icon="geo-alt",
    about=(
        "区县或镇街自己的名称、菜单、短信份额和企业微信群",
        "A county's or town's own name, menu, SMS share and WeCom group",
    ),
)

SETTINGS = Section(
    "settings",
    "gear",
    "设置",
    "Settings",
    (
        Tab(
            "组织",
            "Organisation",
            (
                MenuPage(
                    "/office/settings",
                    "网站设置",
                    "Site settings",
                    role="administrator",
                    icon="palette",
                    about=(
                        "名称、标志、颜色，以及菜单中显示的功能",
                        "Name, logo, colour and the areas shown in the menu",
                    ),
                ),
                LOCAL_SETTINGS,
                MenuPage(
                    "/office/settings/first-day",
                    "初始设置",
                    "Getting started",
                    role="administrator",
                    icon="list-check",
                    about=("从添加组织到第一个活动的步骤", "The steps to your first activity"),
                ),
                MenuPage(
                    "/office/organisations",
                    "组织机构",
                    "Organisations",
                    icon="diagram-3",
                    about=("镇街、村（社区）和单位", "Towns, villages and units"),
                ),
                MenuPage(
                    "/office/transfers/successions",
                    "机构合并承接",
                    "Organisation mergers",
                    icon="sign-merge-left",
                    about=(
                        "村（社区）合并后，由承接组织接收人员和记录",
                        "Hand a merged village's people and records to its successor",
                    ),
                ),
            ),
        ),
        Tab(
            "权限",
            "Access",
            (
                MenuPage(
                    "/office/grants",
                    "权限管理",
                    "Roles and permissions",
                    icon="person-lock",
                    about=(
                        "分配发布活动、管理志愿者和审核时长的权限",
                        "Who may run activities, manage volunteers and approve hours",
                    ),
                ),
                MenuPage(
                    "/office/grants/invitations",
                    "邀请同事",
                    "Invite colleagues",
                    icon="person-plus",
                    about=(
                        "发链接或二维码，请同事加入并获得权限",
                        "Give a role by a one-time link or QR code",
                    ),
                ),
                MenuPage(
                    "/office/settings/keys",
                    "API 密钥",
                    "API keys",
                    role="administrator",
                    icon="key",
                    about=("授权其他系统访问指定数据", "Give another program limited access"),
                ),
                MenuPage(
                    "/office/grants/sole-decisions",
                    "单独办理记录",
                    "Decided alone",
                    icon="person-exclamation",
                    about=(
                        "本应两人办理、因无人复核而由一人办理的事项",
                        "Decisions taken without a second person",
                    ),
                ),
            ),
        ),
        Tab(
            "计时",
            "Hour rules",
            (
                MenuPage(
                    "/office/rules",
                    "计时规则",
                    "Hour rules",
                    role="organiser",
                    icon="sliders",
                    about=("时长和时间币的计算规则", "How hours and time credits are calculated"),
                ),
                unlisted("/office/rules/waiting", "待确认的新规则", "Rules to confirm"),
                MenuPage(
                    "/office/rules/trials",
                    "规则试算",
                    "Rule simulations",
                    icon="calculator",
                    about=(
                        "用已有的考勤试算：改了规则，时长会怎样变化",
                        "Try a new rule on past records",
                    ),
                    once_used=once_used("simulations", starter="coordinator"),
                ),
                MenuPage(
                    "/office/hours/calendar",
                    "工作日历",
                    "Working days",
                    role="organiser",
                    icon="calendar-check",
                    about=(
                        "计算办理期限所用的节假日和调休",
                        "Holidays and make-up days for deadlines",
                    ),
                ),
            ),
        ),
        Tab(
            "通知渠道",
            "Channels",
            (
                MenuPage(
                    "/office/settings/sending",
                    "邮件、短信和微信",
                    "Email, SMS and WeChat",
                    role="administrator",
                    icon="send",
                    about=("设置用什么方式给志愿者发通知", "How messages reach volunteers"),
                ),
                MenuPage(
                    "/office/settings/webhooks",
                    "事件推送",
                    "Webhooks",
                    role="administrator",
                    icon="broadcast",
                    about=("把活动和时长的变动通知其他系统", "Send events to other systems"),
                ),
            ),
        ),
        Tab(
            "数据",
            "Data",
            (
                MenuPage(
                    "/office/move-in",
                    "数据迁入",
                    "Move in",
                    icon="box-arrow-in-down",
                    about=(
                        "从现有表格导入人员、时长和活动",
                        "Import people, hours and activities from spreadsheets",
                    ),
                ),
                MenuPage(
                    "/office/move-out",
                    "数据迁出",
                    "Move out",
                    icon="box-arrow-up",
                    about=("把历年记录导出为 Excel", "Export all years' records to Excel"),
                ),
            ),
        ),
        Tab(
            "系统",
            "System",
            (
                MenuPage(
                    "/office/health",
                    "系统状态",
                    "System status",
                    icon="activity",
                    about=("查看系统和备份是否正常", "Whether services and backups are working"),
                ),
                MenuPage(
                    "/office/settings/looks",
                    "界面样式",
                    "Style guide",
                    role="administrator",
                    icon="brush",
                    about=("页面使用的界面组件", "The components that pages are built from"),
                ),
            ),
        ),
    ),
    home="/office/settings/all",
)
"""Its tabs are the groups of one index page, ``home``."""

MENU = (
    TODAY,
    _SCHEDULE,
    _ACTIVITIES,
    _VOLUNTEERS,
    _HOURS,
    _FAMILIES,
    RIGHTS_DESK,
    _PLANS,
    _REPORTS,
    SETTINGS,
)

OPTIONAL_AREAS: dict[str, Section | Tab] = {
    **{section.key: section for section in MENU if section.is_optional},
    **{tab.key: tab for section in MENU for tab in section.tabs if tab.key},
}
"""The sections and tabs that an office may hide, by their names in the site settings."""
