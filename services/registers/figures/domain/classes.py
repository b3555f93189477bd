"""Logged classes: training that was recorded as an ordinary activity, without enrolled learners.

A class stays one of the sessions held. Its two further rows make it one course as well, with the
people reached as its learners. An activity with lessons is a course already and gets neither.

The rows are *fact rows*: the countable records behind statistics, whose type is ``what``. For
example, 家政培训班（第二期） is a class, but 家政培训班开班仪式 is a ceremony and is not.
"""

import re
from collections.abc import Sequence

from services.registers.figures.domain.rows import Line

LOGGED = "logged"
"""The ``kind`` of these course and learner rows."""

_TRAINING_CATEGORY = re.compile(r"培训|轮训|\b(?:training|courses?)\b", re.IGNORECASE)
_TRAINING_TITLE = re.compile(
    r"培训班|培训会|培训课|研修班|学习班|训练营|[培轮]训(?:活动|讲座|日)?$|\b(?:training|course)$",
    re.IGNORECASE,
)
# Endings that rule a class out even in a training category: 开班仪式 or 技能大赛.
_NOT_TEACHING = re.compile("(?:仪式|典礼|揭牌|调研|座谈会|筹备会|招聘会|招生|赛)(?:活动)?$")
# Used only for the work report's text. A bare 会 is not enough: 培训会 is no meeting.
_MEETING = re.compile(
    "会议|(?:(?:座谈|推进|部署|动员|总结|表彰|研讨|交流|协调|筹备|议事|恳谈|评审|述职|评议|现场|联席"
    "|工作|调度|执委|常委|妇代|[例年大）)])会|座谈|仪式|典礼|调研|选举)(?:活动)?$"
    r"|\b(?:meeting|conference|congress|ceremony)s?\b",
    re.IGNORECASE,
)
# Text to drop before testing how a title ends: （第二期）, 第3场 or a closing quotation mark.
_SUFFIX = re.compile(r"(?:[(（][^()（）]*[)）]|第?[一二三四五六七八九十\d]+[期场次]|[\s”\"])+$")


def is_class(title: str, category: str) -> bool:
    """Check whether the office's own category or title calls an activity training."""
    title = _SUFFIX.sub("", title)
    is_training = _TRAINING_CATEGORY.search(category) or _TRAINING_TITLE.search(title)
    return bool(is_training) and not _NOT_TEACHING.search(title)


def is_meeting(title: str, category: str) -> bool:
    """Check whether an activity is one that people attend, rather than a service to them."""
    return any(_MEETING.search(_SUFFIX.sub("", words)) for words in (title, category))


def class_row_ids(activity_id: str) -> tuple[str, str]:
    return f"{activity_id}-class", f"{activity_id}-learners"


def class_rows(title: str, rows: Sequence[Line]) -> list[Line]:
    """Build the rows that count an activity as training, from its other rows in date order."""
    if not rows or any(row["what"] == "course" for row in rows):
        return []
    # A class counts with its last session. There, ``kind`` is the activity's category, ``ids`` has
    # its id and then its links, and ``ends`` is the instant from which the row counts.
    # ``other_links`` says how many of those links are teams or a venue.
    last = rows[-1]
    if not is_class(title, last["kind"]):
        return []
    course_id, learners_id = class_row_ids(last["ids"][0])
    shared = ("day", "ends", "path", "ids", "other_links")
    common = {"kind": LOGGED, **{name: last[name] for name in shared if name in last}}
    people = sum(row.get("people", 0) for row in rows)
    learners = [{"_id": learners_id, "what": "learner", **common, "people": people}]
    return [{"_id": course_id, "what": "course", **common}, *(learners if people else ())]
