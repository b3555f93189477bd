"""The architecture diagram's labels in both languages."""

from typing import NamedTuple


class DiagramLabels(NamedTuple):
    """Labels in one language. ``owns`` has a line per service, ``steps`` one per check-out step."""

    people: str
    one_address: str
    each: str
    web: str
    database: str
    worker: str
    bus: str
    owns: tuple[str, str, str, str, str]
    steps_title: str
    steps: tuple[str, str, str, str, str, str]


SERVICES = ("volunteers", "activities", "hours", "notifications", "registers")
LABELS = {
    "en": DiagramLabels(
        people="phones and desktops",
        one_address="nginx · reverse proxy",
        each="each with its own MongoDB database",
        web="web",
        database="database",
        worker="worker",
        bus="RabbitMQ",
        owns=(
            "people, roles, organisations",
            "shifts, sign-ups, attendance",
            "journals, accounts, stars",
            "inbox and email",
            "statistics, work reports",
        ),
        steps_title="How a check-out is processed",
        steps=(
            "the phone submits the code on the screen",
            "one write stores the attendance and its event",
            "the relay publishes it; the broker confirms",
            "credited: double entry, exactly once",
            "the credit is published the same way",
            "the volunteer is notified: “2 h credited”",
        ),
    ),
    "zh": DiagramLabels(
        people="手机与电脑",
        one_address="nginx · 统一入口",
        each="各用自己的 MongoDB 数据库",
        web="接口",
        database="数据库",
        worker="后台",
        bus="RabbitMQ",
        owns=(
            "人员、权限、服务队、组织",
            "场次、报名、签到、花名册",
            "分录、账户、星级",
            "消息与邮件",
            "台账、统计、工作总结",
        ),
        steps_title="一次签退的处理流程",
        steps=(
            "手机提交现场屏幕上的签到码",
            "一次写入：考勤与事件在同一条记录里",
            "中继发布事件，等到确认为止",
            "计入时长：复式记账，不重不漏",
            "入账的消息以同样方式发布",
            "通知志愿者：已计入 2 小时",
        ),
    ),
}
