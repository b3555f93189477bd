"""The office's list of kiosks, where staff add and revoke them."""

from flask import Response, request

from services.activities.context import Context
from services.activities.on_site.kiosks.domain import group_digits
from services.activities.on_site.kiosks.operations import devices
from services.activities.on_site.kiosks.schemas import KioskInput
from shared.pages import Bilingual, Form, Pages, done, show, t
from shared.web import allow, current

_PATH = "/office/activities/kiosks"
_BADGES = {
    "waiting": (Bilingual("待配对", "Waiting to be paired"), "warning"),
    "expired": (Bilingual("配对码已过期", "Pairing code expired"), "secondary"),
    "active": (Bilingual("已配对", "Paired"), "success"),
    "paused": (Bilingual("阵地已停用", "Venue out of use"), "warning"),
    "revoked": (Bilingual("已停用", "Revoked"), "secondary"),
}


def pages(context: Context) -> Pages:
    routes = Pages("kiosks", __name__, url_prefix=_PATH)

    def render(form: Form) -> Response:
        kiosks = devices.list_kiosks(current(), context=context)
        venues = devices.list_venues(current(), context=context)
        owners = context.store.replicas.organisations({row["organisation_id"] for row in venues})
        return show(
            "kiosks/list.html",
            title=t("签到机", "Kiosks"),
            status=form.status,
            form=form,
            is_adding=form.sent or "add" in request.args,
            kiosks=sorted(kiosks, key=lambda kiosk: kiosk["status"] in ("expired", "revoked")),
            venues=[
                (row["_id"], f"{row['title']} · {owners[row['organisation_id']]['name']}")
                for row in venues
                if row["organisation_id"] in owners
            ],
            badges=_BADGES,
            group_digits=group_digits,
            tablet_url=f"{context.url}/kiosk",
        )

    @routes.get("")
    @allow("organiser")
    def show_kiosks() -> Response:
        return render(Form())

    @routes.post("")
    @allow("organiser")
    def add_kiosk() -> Response:
        form = Form()
        if not form.attempt(
            lambda: devices.add_kiosk(**form.load(KioskInput()), by=current(), context=context)
        ):
            return render(form)
        return done(_PATH, "已添加，请在平板上配对。", "Kiosk added. Now pair the tablet.")

    @routes.post("/<string:kiosk_id>/revoke")
    @allow("organiser")
    def revoke_kiosk(kiosk_id: str) -> Response:
        devices.revoke_kiosk(kiosk_id, current(), context=context)
        return done(_PATH, "签到机已停用。", "Kiosk revoked.")

    return routes
