"""Errors for activities, shifts and sign-ups that do not exist or are hidden from the caller."""

from shared.refusal import NotFound


class NoSuchActivity(NotFound):
    """Raised for an unknown activity or a draft that the caller may not see."""

    zh = "没有这个活动。"
    en = "Activity not found."


class NoSuchShift(NotFound):
    """Raised for an unknown shift or a shift in a draft."""

    zh = "没有这个场次。"
    en = "Shift not found."


class NoSuchSignUp(NotFound):
    """Raised for an unknown sign-up or another volunteer's."""

    zh = "没有这条报名记录。"
    en = "Sign-up not found."
