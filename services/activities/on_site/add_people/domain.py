"""Validation errors for the people that an organiser types in from a list or sign-in sheet."""

from shared.refusal import Invalid


class MoreToKnow(Invalid):
    zh = "首次登记需要姓名、性别和年龄（或出生年份），用空格隔开，例如：王桂花 女 62岁。"
    en = (
        "For a new person, enter their name, gender and age (or year of birth), for "
        "example: Mary Li f 62."
    )


class UnclearName(Invalid):
    zh = "无法从“{text}”中确定姓名。请每行只写一人，删去备注。"
    en = "“{text}” is not a single name. Write one person per line, without remarks."


class NumberOfNewPerson(Invalid):
    zh = "志愿者编号 {number} 与此人不符，请核对；首次登记无需填写编号。"
    en = (
        "Volunteer number {number} does not match this person. Check it, or leave it out for a "
        "new person."
    )


class LeftBeforeArrival(Invalid):
    zh = "签退时间早于签到时间。"
    en = "The check-out time is before the check-in time."


class NoSuchRealName(Invalid):
    zh = "没有叫“{text}”的志愿者。如果她还没有登记，请把名单里的昵称改成真实姓名。"
    en = "No volunteer is called “{text}”. If she is new, put her real name in the list instead."
