"""The printable rota of a series and its downloads."""

from flask import Response

from services.activities.context import Context
from services.activities.rotas.api import rota_download
from services.activities.rotas.operations import read_rota
from services.activities.sign_ups.pages import organiser_labels
from shared.pages import Pages, show, t
from shared.web import allow, current


def pages(context: Context) -> Pages:
    routes = Pages("rota_page", __name__, url_prefix="/organise")

    @routes.get("/<string:activity_id>/rota")
    @allow("volunteer")
    def show_rota(activity_id: str) -> Response:
        rota = read_rota(activity_id, current(), context=context)
        return show(
            "rotas/rota.html",
            title=t("排班表", "Rota"),
            back=(f"/organise/{activity_id}", rota.title),
            rota=rota,
            statuses=organiser_labels.SIGN_UPS,
        )

    @routes.get("/<string:activity_id>/rota.xlsx")
    @allow("volunteer")
    def download_xlsx(activity_id: str) -> Response:
        return rota_download(activity_id, "xlsx", context)

    @routes.get("/<string:activity_id>/rota.csv")
    @allow("volunteer")
    def download_csv(activity_id: str) -> Response:
        return rota_download(activity_id, "csv", context)

    return routes
