"""The page /me/sessions. Its buttons post to the features that own each item."""

from flask import Response

from services.volunteers.context import Context
from services.volunteers.core.accounts.domain import is_recognised_device
from services.volunteers.core.accounts.operations.wechat import find_link
from services.volunteers.core.accounts.views import list_sign_in_attempts
from services.volunteers.staff.account_access.views import get_account_access
from shared.pages import Pages, show, t
from shared.security.auth import ROLE_NAMES_ZH
from shared.web import allow, current


def pages(context: Context) -> Pages:
    routes = Pages("account_access", __name__)

    @routes.get("/me/sessions")
    @allow("volunteer")
    def show_access() -> Response:
        """List where the caller's account is open, and recent sign-in attempts."""
        link = find_link(current().volunteer_id, context)
        return show(
            "account_access/access.html",
            title=t("登录设备和链接", "Devices and links"),
            back=("/me", t("我的资料", "My profile")),
            access=get_account_access(current(), link, context=context),
            attempts=list_sign_in_attempts(current(), context.store),
            device_label=_label_device,
            role_names={role: t(zh, role.capitalize()) for role, zh in ROLE_NAMES_ZH.items()},
        )

    return routes


def _label_device(name: str) -> str:
    return name if is_recognised_device(name) else t("未知设备", "Unknown device")
