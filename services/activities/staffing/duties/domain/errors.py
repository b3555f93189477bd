"""The reasons why a person cannot be put into a shift."""

from shared.refusal import Conflict


class OnLeave(Conflict):
    zh = "此人这一天已请假。"
    en = "On leave that day."


class NotFreeThen(Conflict):
    """Raised for a clash. It names no other shift, whoever asks."""

    zh = "此人这个时间已有安排。"
    en = "Not free at that time."


class CellFull(Conflict):
    zh = "这一班已经排满。"
    en = "This shift is full."


class CellOver(Conflict):
    zh = "这一班已经结束，不能再调整。"
    en = "This shift is over and cannot be changed."


class ChildAlone(Conflict):
    zh = "儿童须由监护人陪同，请在当天的名单中和监护人一起添加。"
    en = "A child must come with a guardian. Add them together on that day's list."


class ExchangeBlocked(Conflict):
    zh = "对调的另一人不能参加换到的班次，因此两人的班次都未改动。"
    en = "The other person in this swap cannot take the new shift, so neither shift changes."
