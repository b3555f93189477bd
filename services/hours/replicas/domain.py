"""Errors for volunteers and organisations that are unknown or inactive."""

from shared.refusal import Forbidden, NotFound


class NotActive(Forbidden):
    """Raised when a suspended or former volunteer's hours would be spent, donated, transferred or
    certified, all of which are irreversible.
    """

    zh = "该账号已停用或已退出，不能使用时间币，也不能开具证明。请联系妇联干部。"
    en = "This account is not active, so it cannot use time credits or create certificates."


class NoSuchVolunteer(NotFound):
    zh = "未找到该志愿者。"
    en = "Volunteer not found."


class NoSuchOrganisation(NotFound):
    zh = "未找到该组织。"
    en = "Organisation not found."
