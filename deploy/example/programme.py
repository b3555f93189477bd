"""The example's past, current and upcoming activities.

Days are relative to today, and hours are in local time.
"""

from calendar import SATURDAY
from datetime import date
from typing import NamedTuple

from deploy.example.county import COUNTY, HOSPITAL, REGULARS, STONE, TOWN, WILLOW
from shared.contracts.activity_fields import CLASS, CULTURE, SERVICE_WORK, SUPPORT_VISIT, TALK

FIRST_DAY = -86
"""The start of the three busy months, which follow ``early_history``."""


class ActivityScript(NamedTuple):
    """The script for one activity. ``day`` is negative for the past.

    ``sign_ups`` beyond ``places`` join the waitlist.
    """

    title: str
    kind: str
    host: str  # the name of the organisation that runs it
    address: str
    day: int
    hour: float  # start time
    hours: float  # duration
    places: int
    sign_ups: int
    bring: str = ""  # what volunteers should bring
    has_selection: bool = False
    """Whether the organiser selects among the applicants."""
    gives: str = "service"  # what the hours count as, such as service or training
    qualification: str = ""
    """The required qualification, if any."""
    minimum: int | None = None
    """The number of people without which the shift is short; by default all its places."""
    absent: int = 0  # how many of the first to sign up do not check in

    @property
    def nature(self) -> str:
        """What it counts as."""
        return CLASS if self.kind == _SKILLS else _NATURES.get(self.title, SERVICE_WORK)

    @property
    def guests(self) -> int:
        """The number of people reached, as counted by the organiser."""
        return self.places * 9 + self.sign_ups

    @property
    def goods(self) -> dict[str, int]:
        """The quantities handed out, by name."""
        return {"宣传册": self.guests * 2}


_GREEN = "环境保护"
_ELDERLY = "助老"
_CHILDREN = "关爱儿童"
_SKILLS = "技能培训"
_LAW = "法律援助"
_LARGE = "大型活动"
_CULTURE = "文化体育"
_SUPPORT = "便民服务"
_NATURES = {
    **dict.fromkeys(("冬日送温暖", "困境妇女入户慰问"), SUPPORT_VISIT),
    **dict.fromkeys(("反家暴宣传日", "反诈宣传进村口", "反家暴法律讲堂"), TALK),
    **dict.fromkeys(("六一游园会", "亲子绘本共读", "儿童绘本共读"), CULTURE),
}
DESCRIPTIONS = {
    _GREEN: "分组清理垃圾、杂草和小广告，顺便向沿途居民讲讲垃圾分类。工具由主办单位准备。",
    _ELDERLY: "陪老人说说话、量量血压、理理发，搭把手做些家务，并留意他们还缺什么。",
    _CHILDREN: "陪孩子们读书、做手工、做游戏，照看他们的安全，直到家长来接。",
    _SKILLS: "协助老师签到和发放资料，一对一帮学员把当天的内容练会。",
    _LAW: "在现场发放宣传册，引导群众向律师咨询，并做好登记。涉及隐私的内容请保密。",
    _LARGE: "维持秩序、指引路线、解答问询，照顾老人和孩子，遇到情况及时报告。",
    _CULTURE: "布置场地、引导观众入座，活动结束后一起把场地收拾干净。",
    _SUPPORT: "为环卫工人、快递员和有需要的居民提供热水和歇脚的地方。",
}
"""The description of each kind of activity."""
_ALL_DAY = 0, 8.5, 8  # day, hour and hours
MONTHLY = (
    ActivityScript("年货大集志愿服务", _LARGE, TOWN, "青禾镇老街", *_ALL_DAY, 19, 17, absent=1),
    ActivityScript("新春敬老日", _ELDERLY, STONE, "石桥村居家养老站", *_ALL_DAY, 14, 13),
    ActivityScript("三八维权服务日", _LAW, COUNTY, "柯桥区市民广场", *_ALL_DAY, 18, 18, absent=2),
    ActivityScript("春季植绿护绿", _GREEN, WILLOW, "柳岸镇文化广场", *_ALL_DAY, 19, 17, absent=1),
    ActivityScript("春游踏青护导", _CULTURE, TOWN, "青禾溪滨步道", *_ALL_DAY, 17, 16, absent=1),
    ActivityScript("六一游园会", _CHILDREN, STONE, "白石镇文化礼堂", *_ALL_DAY, 18, 18),
    ActivityScript("夏日送清凉", _SUPPORT, COUNTY, "柯桥区市民广场", *_ALL_DAY, 17, 14, absent=2),
    ActivityScript(
        "暑期安全一日营", _CHILDREN, WILLOW, "长塘村小学操场", *_ALL_DAY, 17, 15, absent=1
    ),
    ActivityScript("丰收节志愿服务", _LARGE, TOWN, "青禾镇农贸市场", *_ALL_DAY, 20, 19, absent=1),
    ActivityScript("金秋敬老服务日", _ELDERLY, STONE, "古井村文化礼堂", *_ALL_DAY, 20, 20),
    ActivityScript("反家暴宣传日", _LAW, COUNTY, "柯桥区妇女之家", *_ALL_DAY, 21, 19, absent=2),
    ActivityScript(
        "冬日送温暖", _ELDERLY, WILLOW, "柳岸镇便民服务中心", *_ALL_DAY, 22, 21, absent=1
    ),
)
"""The early history's activity for each month, at its size in the first year."""
PAST = (
    ActivityScript("环溪清洁行动", _GREEN, TOWN, "青禾溪滨步道", -80, 9, 2.5, 9, 8, "手套、饮用水"),
    ActivityScript(
        "高龄老人入户探访", _ELDERLY, STONE, "石桥村居家养老站", -74, 14, 2, 6, 6, absent=1
    ),
    ActivityScript("亲子绘本共读", _CHILDREN, WILLOW, "长塘村儿童之家", -68, 9.5, 2, 5, 5),
    ActivityScript("反诈宣传进村口", _LAW, TOWN, "青禾镇农贸市场", -61, 18.5, 2, 7, 6),
    ActivityScript("美丽庭院互评", _GREEN, STONE, "古井村文化礼堂", -55, 8.5, 3, 7, 7),
    ActivityScript(
        "急救知识培训日", _SKILLS, COUNTY, "柯桥区妇女之家", -48, 9, 3, 12, 12, absent=1
    ),
    ActivityScript(
        "独居老人理发日", _ELDERLY, TOWN, "青禾村居家养老站", -41, 9, 3, 6, 6, "理发工具（有的话）"
    ),
    ActivityScript(
        "广场舞展演志愿服务", _CULTURE, WILLOW, "柳岸镇文化广场", -36, 18.5, 2.5, 8, 6, absent=1
    ),
    ActivityScript("家风家训展讲解", _CULTURE, STONE, "白石镇文化礼堂", -31, 14, 3, 5, 5),
    ActivityScript(
        "乡村夜市秩序引导", _LARGE, TOWN, "青禾镇老街", -26, 18.5, 2, 10, 9, "红马甲", absent=1
    ),
    ActivityScript("留守儿童心愿行动", _CHILDREN, WILLOW, "南湖村儿童之家", -20, 9, 3.5, 7, 6),
    ActivityScript(
        "健康义诊引导",
        _ELDERLY,
        COUNTY,
        "区人民医院门诊广场",
        -15,
        8,
        4,
        10,
        10,
        "红马甲",
        absent=1,
    ),
    ActivityScript("垃圾分类劝导", _GREEN, STONE, "石桥村口", -11, 18, 2, 6, 6),
    ActivityScript("旧衣捐赠整理", _ELDERLY, WILLOW, "柳岸镇便民服务中心", -7, 14, 3, 8, 6),
    ActivityScript("困境妇女入户慰问", _ELDERLY, TOWN, "溪南村妇女之家", -4, 14, 2.5, 6, 5),
    ActivityScript("用电安全入户排查", _ELDERLY, STONE, "古井村文化礼堂", -3, 9, 2, 4, 4),
    ActivityScript("河道巡查护水", _GREEN, WILLOW, "柳岸镇文化广场", -2, 9, 2, 4, 4),
    ActivityScript(
        "乡村文化长廊讲解", _CULTURE, TOWN, "青禾镇文化长廊", -1, 14, 2.5, 7, 7, absent=1
    ),
)
CLOSED = {script.title for script in PAST if script.day < -5}
"""More recent activities still wait for their organisers to close them."""
BACK_ENTERED = ("乡村夜市秩序引导", "乡村文化长廊讲解")
"""The activities whose absent volunteer has a back-entry that awaits approval.

On any date, one of them lies in the month being reported, so the county sees their town waiting.
"""
SUMMARIES = {
    "环溪清洁行动": "清理溪岸垃圾",
    "留守儿童心愿行动": "给孩子们送去书包和台灯",
    "反诈宣传进村口": (
        "志愿者结合身边案例，用方言讲解常见骗局，同时介绍反家庭暴力法和12338妇女维权热线。"
    ),
    "急救知识培训日": "练习心肺复苏和止血包扎",
    "健康义诊引导": "协助医生量血压、测血糖",
}
"""The organisers' summaries. As in a real office, most activities have a few words or none."""
FESTIVAL = ActivityScript(
    "邻里节志愿服务", _LARGE, COUNTY, "柯桥区市民广场", 6, 8, 4, 20, 16, "红马甲、饮用水"
)
UPCOMING = (
    ActivityScript(
        "环溪清洁日", _GREEN, TOWN, "青禾溪滨步道", 1, 9, 2, 12, 11, "手套、饮用水", minimum=10
    ),
    ActivityScript(
        "家门口的健康义诊", _ELDERLY, STONE, "石桥村居家养老站", 2, 8.5, 3, 8, 4, "红马甲"
    ),
    ActivityScript(
        "敬老院陪伴与理发",
        _ELDERLY,
        TOWN,
        "青禾镇敬老院",
        3,
        14,
        2,
        8,
        7,
        "理发工具（有的话）",
        minimum=6,
    ),
    ActivityScript("广场舞展演志愿服务", _CULTURE, WILLOW, "柳岸镇文化广场", 4, 18.5, 2, 8, 8),
    ActivityScript("儿童绘本共读", _CHILDREN, TOWN, "青禾村儿童之家", 5, 9.5, 1.5, 6, 8),
    FESTIVAL,
    ActivityScript(
        "反家暴法律讲堂", _LAW, TOWN, "青禾镇便民服务中心", 8, 19, 1.5, 4, 4, has_selection=True
    ),
    ActivityScript("长者手机课堂", _SKILLS, STONE, "古井村文化礼堂", 9, 14, 2, 6, 6),
    ActivityScript("亲子运动会引导", _CHILDREN, WILLOW, "长塘村小学操场", 11, 8.5, 3, 10, 8),
    ActivityScript("法律援助进乡村", _LAW, COUNTY, "白石镇文化礼堂", 12, 9, 3, 6, 5, minimum=4),
)
MEALS = ActivityScript("老年食堂送餐", _ELDERLY, STONE, "石桥村居家养老站", 1, 16.5, 1.5, 3, 3)
_HOMEWORK = ActivityScript(
    "四点半作业辅导", _CHILDREN, WILLOW, "长塘村儿童之家", 2, 16.5, 1.5, 2, 2
)
_GUIDES = ActivityScript("门诊导医", _SUPPORT, HOSPITAL, "区人民医院门诊广场", 1, 13.5, 2, 2, 2)
REPEATED = ((_GUIDES, (1, 4, 8)), (MEALS, (1, 3, 5, 7, 10, 12)), (_HOMEWORK, (2, 6, 9, 13)))
"""The upcoming activities that have a shift on each of several days."""
STANDING_DUTY = "妇女之家值班"
DUTY_CENTRE = "柳岸镇妇女之家"
DRAFT = ActivityScript("图书角整理", _CHILDREN, TOWN, "青禾村儿童之家", 13, 9, 2, 8, 0)

# A three-lesson course, its qualification, and a shift that requires it.
FIRST_AID = "急救证"
ABOUT_COURSE = "三次课学习心肺复苏、止血和包扎，至少出勤两次可获得急救证。"
COURSE = ActivityScript(
    "救护员培训班", _SKILLS, COUNTY, "柯桥区妇女之家", -34, 19, 2, 16, 8, gives="training"
)
NEXT_COURSE = ActivityScript(
    "救护员培训班（第二期）", _SKILLS, COUNTY, "柯桥区妇女之家", 10, 19, 2, 16, 5, gives="training"
)
DUTY = ActivityScript(
    "邻里节急救点值守",
    _LARGE,
    COUNTY,
    "柯桥区市民广场",
    6,
    8,
    4,
    2,
    1,
    qualification=FIRST_AID,
    minimum=1,
)

# Every Saturday the same five look after the children: they are near their first star.
SATURDAYS = ActivityScript(
    "周末爱心托管班", _CHILDREN, TOWN, "青禾村儿童之家", 0, 8.5, 8, 6, 5, "午餐", minimum=4
)
CARERS = ("volunteer", "沈玉兰", "陈丽华", "俞春燕", "许文静")
ROTA = tuple(resident.name for resident in REGULARS if resident.name not in CARERS)
"""The volunteers who take turns at all other activities."""
VOLUNTEER_EVENINGS = {"反诈宣传进村口": 0, "乡村夜市秩序引导": 1}
"""How many minutes early the demo volunteer leaves each evening activity.

This leaves the account just short of 100 hours, so that its next check-out earns a star.
"""

_WEEKS = 12

DROP_IN_CENTRE = "青禾镇暖心驿站"
_DAY_DUTY = ActivityScript(
    "暖心驿站值守", _SUPPORT, TOWN, DROP_IN_CENTRE, 0, 0, 6, 8, 6, "保温杯", minimum=6
)
_NIGHT_DUTY = _DAY_DUTY._replace(title="暖心驿站夜间值守", hour=22, hours=10)
LONGEST_DUTY_HOURS = _NIGHT_DUTY.hours
_DAY_STARTS = (6, 9, 13, 17)


def saturdays(today: date) -> list[ActivityScript]:
    """Return the children's club on each of the last twelve Saturdays."""
    last = -((today.weekday() - SATURDAY) % 7 or 7)
    return [SATURDAYS._replace(day=last - 7 * week) for week in reversed(range(_WEEKS))]


def coming_saturdays(today: date) -> list[int]:
    """Return the days of the children's club in the next two weeks."""
    first = (SATURDAY - today.weekday()) % 7 or 7
    return [first, first + 7]


def past(today: date) -> list[ActivityScript]:
    """Return the past activities.

    The demo volunteer's evening activities move from Saturday to Sunday, because the Saturday
    children's club already uses up the daily limit on hours.
    """
    return [
        script._replace(day=script.day + 1)
        if script.title in VOLUNTEER_EVENINGS and (today.weekday() + script.day) % 7 == SATURDAY
        else script
        for script in PAST
    ]


def duty_at(hour: int) -> ActivityScript:
    """Return a shift that is under way during this hour of today, and for at least one more."""
    if hour < _DAY_STARTS[0]:
        return _NIGHT_DUTY._replace(day=-1)
    if hour >= _NIGHT_DUTY.hour:
        return _NIGHT_DUTY
    return _DAY_DUTY._replace(hour=max(start for start in _DAY_STARTS if start <= hour))
