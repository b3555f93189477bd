"""The downloads of a series' rota."""

from flask import Response

from services.activities.context import Context
from services.activities.core.rosters.web import rota_download
from shared.pages import Pages
from shared.web import allow


def pages(context: Context) -> Pages:
    routes = Pages("rota_page", __name__, url_prefix="/organise")

    @routes.get("/<string:activity_id>/rota.xlsx")
    @allow("volunteer")
    def download_xlsx(activity_id: str) -> Response:
        return rota_download(activity_id, "xlsx", context)

    @routes.get("/<string:activity_id>/rota.csv")
    @allow("volunteer")
    def download_csv(activity_id: str) -> Response:
        return rota_download(activity_id, "csv", context)

    return routes
