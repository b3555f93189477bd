"""The Settings section of the office menu. Add each new settings page here."""

from shared.pages.menu_entries import (
    ROOT_ADMINISTRATOR,
    MenuPage,
    Section,
    Tab,
    once_used,
    unlisted,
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
                    changed_by=ROOT_ADMINISTRATOR,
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
                    changed_by=ROOT_ADMINISTRATOR,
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
                    "/office/grants/hand-over",
                    "工作交接",
                    "Hand over work",
                    icon="arrow-left-right",
                    about=(
                        "调离时，把角色、权益岗和负责的工作一并交给接手人",
                        "Give your roles, desk and work to a successor when you leave",
                    ),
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
                    changed_by="coordinator",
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
                    changed_by=ROOT_ADMINISTRATOR,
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
                    changed_by=ROOT_ADMINISTRATOR,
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
