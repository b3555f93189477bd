"""Recognise a training session by its title or category.

For example, 家政培训班（第二期） is a class, but 家政培训班开班仪式 is a ceremony and is not.
"""

import re

_TRAINING_CATEGORY = re.compile(r"培训|轮训|\b(?:training|courses?)\b", re.IGNORECASE)
_TRAINING_TITLE = re.compile(
    r"培训班|培训会|培训课|研修班|学习班|训练营|[培轮]训(?:活动|讲座|日)?$|\b(?:training|course)$",
    re.IGNORECASE,
)
# Endings that rule a class out even in a training category: 开班仪式 or 技能大赛.
_NOT_TEACHING = re.compile("(?:仪式|典礼|揭牌|调研|座谈会|筹备会|招聘会|招生|赛)(?:活动)?$")
_SUFFIX = re.compile(r"(?:[(（][^()（）]*[)）]|第?[一二三四五六七八九十\d]+[期场次]|[\s”\"])+$")


def strip_suffix(title: str) -> str:
    """Drop what hides how a title ends: （第二期）, 第3场 or a closing quotation mark."""
    return _SUFFIX.sub("", title)


def is_class(title: str, category: str) -> bool:
    """Check whether the office's own category or title calls an activity training."""
    title = strip_suffix(title)
    is_training = _TRAINING_CATEGORY.search(category) or _TRAINING_TITLE.search(title)
    return bool(is_training) and not _NOT_TEACHING.search(title)
