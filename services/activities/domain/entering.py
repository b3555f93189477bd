"""Reasons why a line of a list or of a paper sheet cannot be entered."""

from shared.refusal import Invalid


class MoreToKnow(Invalid):
    """Raised when a new person lacks a name, sex or age."""

    zh = "首次登记需要姓名、性别和年龄（或出生年份），用空格隔开，例如：王桂花 女 62岁。"
    en = "A new person needs a name, sex and age (or year of birth): Mary Li f 62."


class UnclearName(Invalid):
    zh = "无法从“{text}”中确定姓名。请每行只写一人，删去备注。"
    en = "“{text}” is not a single name. Write one person per line, without remarks."


class NumberOfNewPerson(Invalid):
    zh = "编号 {number} 对不上。请核对；首次登记的人不用写编号。"
    en = "Volunteer number {number} does not fit. Check it, or leave it out for a new person."


class LeftBeforeArrival(Invalid):
    zh = "签退时间早于签到时间。"
    en = "The check-out time is before the check-in time."
