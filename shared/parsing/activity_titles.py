"""Suggest an activity's nature from its title and category, before the activity is saved.

>>> [suggest_nature(title, "") for title in ("月嫂技能班", "春节走访慰问", "慰问演出", "邻里节")]
['class', 'support_visit', 'culture', None]
"""

import re

from shared.contracts.activity_fields import (
    CLASS,
    CULTURE,
    MEETING,
    SERVICE_WORK,
    SUPPORT_VISIT,
    TALK,
)

_SUFFIX = re.compile(r"(?:[(（][^()（）]*[)）]|第?[一二三四五六七八九十\d]+[期场次]|[\s”\"])+$")
_TRAINING_CATEGORY = re.compile(r"培训|轮训|\b(?:training|courses?)\b", re.IGNORECASE)
_TRAINING_TITLE = re.compile(
    r"培训班|培训会|培训课|研修班|学习班|训练营|[培轮]训(?:活动|讲座|日)?$|\b(?:training|course)$",
    re.IGNORECASE,
)
# Endings that rule a class out even in a training category: 开班仪式 or 技能大赛.
_NOT_TEACHING = re.compile("(?:仪式|典礼|揭牌|调研|座谈会|筹备会|招聘会|招生|赛)(?:活动)?$")
# A bare 会 is not enough: 招聘会 is no meeting.
_MEETING = re.compile(
    "会议|(?:(?:座谈|推进|部署|动员|总结|表彰|研讨|交流|协调|筹备|议事|恳谈|评审|述职|评议|现场|联席"
    "|工作|调度|执委|常委|妇代|[例年大）)])会|座谈|仪式|典礼|调研|选举)(?:活动)?$"
    r"|\b(?:meeting|conference|congress|ceremony)s?\b",
    re.IGNORECASE,
)
_GATHERING = re.compile("(?:会|赛|讲座|[讲课]堂)$")
# The first match wins: 广场舞展演志愿服务 is service, and 慰问演出 is a show.
_HINTS = (
    (SERVICE_WORK, r"志愿服务(?:活动|行动)?$|托管|四点半|[值夜早晚白]班"),
    (CLASS, r"班$|\bclass$"),
    (CULTURE, r"[表展汇]演|演出|晚会|联欢|运动会|赛(?:活动)?$|广场舞|健步走|文[艺体]|游园|concert"),
    (SUPPORT_VISIT, r"慰问|送温暖|看望"),
    (TALK, r"讲座|宣[讲传教]|[讲课]堂|普法|党课|科普|\b(?:talk|lecture)\b"),
    (SERVICE_WORK, r"服务|义[诊剪]|清[理洁扫]|整治|巡[河逻查]|植树|[敬助]老|辅导|clean-?up"),
)


def strip_suffix(title: str) -> str:
    """Drop what hides how a title ends: （第二期）, 第3场 or a closing quotation mark."""
    return _SUFFIX.sub("", title)


def is_attended(title: str, nature: str) -> bool:
    """Check whether people take part (参加), as in a meeting or a fair, rather than being served.

    This chooses only the words for their number, on the forms and in the work report.
    """
    return nature in (MEETING, CULTURE) or bool(_GATHERING.search(strip_suffix(title)))


def suggest_nature(title: str, category: str) -> str | None:
    """Return the nature that the words suggest, if any."""
    if (nature := infer_unstated_nature(title, category)) != SERVICE_WORK:
        return nature
    words = strip_suffix(title).casefold()
    return next((nature for nature, hint in _HINTS if re.search(hint, words)), None)


def infer_unstated_nature(title: str, category: str) -> str:
    """Return what an activity counted as before it had a nature: a class, a meeting or service.

    Migrations and the events in the history need this rule unchanged, so that their figures stay.
    """
    ending = strip_suffix(title)
    is_training = _TRAINING_CATEGORY.search(category) or _TRAINING_TITLE.search(ending)
    if is_training and not _NOT_TEACHING.search(ending):
        return CLASS
    is_meeting = _MEETING.search(ending) or _MEETING.search(strip_suffix(category))
    return MEETING if is_meeting else SERVICE_WORK
