"""The office menu: ten sections with their tabs. Add each new office page here.

Labels are in Chinese and then English. A page is for coordinators unless it names another ``role``.
menu_entries.py describes the options, and navigation.py decides what a user sees.
"""

from shared.pages.menu_entries import MenuPage, OnceUsed, Section, Tab, once_used, tab, unlisted
from shared.pages.settings_menu import SETTINGS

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
            "Honours",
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
                unlisted("/office/records", "荣誉与评选", "Honours", role="organiser"),
                unlisted("/office/records/commendations/new", "通报表扬", "Commend volunteers"),
                unlisted("/office/records/star-certificates", "星级证书", "Star certificates"),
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
            MenuPage("/office/overview", "工作概况", "Overview", role="organiser"),
            unlisted(
                "/office/overview/records", "概况明细", "Records in the overview", role="organiser"
            ),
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
