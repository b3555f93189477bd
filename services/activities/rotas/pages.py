"""The printable rota of a series and its downloads."""

from typing import NamedTuple

from flask import Response

from services.activities.context import Context
from services.activities.rotas.api import rota_download
from services.activities.rotas.operations import Rota, RotaCell, RotaPerson, RotaShift, read_rota
from services.activities.sign_ups.pages import organiser_labels
from shared.pages import Pages, show, t
from shared.web import allow, current

_COLUMNS_PER_SHEET = 6  # fit an A4 page


class _Sheet(NamedTuple):
    """Consecutive shifts of a rota, and the people who have any of them."""

    shifts: list[RotaShift]
    rows: list[tuple[RotaPerson, list[RotaCell | None]]]


def _split_into_sheets(rota: Rota) -> list[_Sheet]:
    sheets = []
    for first in range(0, len(rota.shifts), _COLUMNS_PER_SHEET):
        columns = slice(first, first + _COLUMNS_PER_SHEET)
        rows = [(person, person.cells[columns]) for person in rota.people]
        sheets.append(_Sheet(rota.shifts[columns], [row for row in rows if any(row[1])]))
    return sheets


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
            sheets=_split_into_sheets(rota),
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
