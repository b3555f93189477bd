"""A kiosk code as a card, on its owner's phone or for a coordinator to print."""

from base64 import b64encode

from flask import Response, request

from services.activities.context import Context
from services.activities.core.attendance.pages.dashboard import qr_response
from services.activities.on_site.kiosks.domain import group_digits
from services.activities.on_site.kiosks.operations.codes import end_own_code, get_code, issue_code
from shared.pages import Pages, done, show, t
from shared.web import allow, current


def pages(context: Context) -> Pages:
    routes = Pages("kiosk_code", __name__)

    def render(volunteer_id: str, title: str, back: tuple[str, str]) -> Response:
        view = get_code(volunteer_id, current(), context=context)
        code = view["code"]
        return show(
            "kiosks/code.html",
            title=title,
            back=back,
            name=view["name"],
            has_ended=view["has_ended"],
            digits=code and group_digits(code),
            picture=code and _to_data_url(code),
        )

    def issue(volunteer_id: str) -> Response:
        issue_code(volunteer_id, current(), context=context)
        return done(request.path, "已生成新的签到号。", "A new kiosk code has been issued.")

    @routes.get("/my/code/kiosk")
    @allow("volunteer")
    def show_own_code() -> Response:
        back = ("/my/code", t("我的个人码", "My personal code"))
        return render(current().volunteer_id, t("我的签到号", "My kiosk code"), back)

    @routes.post("/my/code/kiosk")
    @allow("volunteer")
    def issue_own_code() -> Response:
        return issue(current().volunteer_id)

    @routes.post("/my/code/kiosk/end")
    @allow("volunteer", provisional=True)
    def end_code() -> Response:
        end_own_code(current(), context=context)
        return done("/my/code/kiosk", "签到号已停用。", "Your kiosk code no longer works.")

    @routes.get("/office/activities/kiosks/codes/<string:volunteer_id>")
    @allow("coordinator")
    def show_code(volunteer_id: str) -> Response:
        back = (f"/office/people/{volunteer_id}", t("志愿者资料", "Profile"))
        return render(volunteer_id, t("签到号", "Kiosk code"), back)

    @routes.post("/office/activities/kiosks/codes/<string:volunteer_id>")
    @allow("coordinator")
    def issue_code_for(volunteer_id: str) -> Response:
        return issue(volunteer_id)

    return routes


def _to_data_url(code: str) -> str:
    return f"data:image/svg+xml;base64,{b64encode(qr_response(code).get_data()).decode()}"
