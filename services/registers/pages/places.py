"""Places for everybody: where they are, when they open, what is on; and the sign at the door."""

from datetime import datetime
from typing import Any

import segno
from flask import Response

from services.registers.cases.places import PLACES, position_of
from services.registers.context import Context
from services.registers.store.activities import next_shift
from shared.cases import reading
from shared.cases.kind import Record
from shared.cases.standing import found, rows_of
from shared.contracts.envelope import instant
from shared.pages import Pages, show, t
from shared.web import allow, current

_MOST = 500


def public(context: Context) -> Pages:
    """What a passer-by sees who scans the sign."""
    routes = Pages("public_places", __name__, url_prefix="/places")

    @routes.get("")
    @allow("public")
    def places() -> Response:
        some = rows_of(PLACES, context).latest({"status": PLACES.first}, None, _MOST)
        return show(
            "registers/places.html", title=t("阵地", "Places"), types=_types(),
            places=sorted(some, key=lambda one: (one["organisation_path"], one["title"])),
        )  # fmt: skip

    @routes.get("/<string:key>")
    @allow("public")
    def place(key: str) -> Response:
        one = found(PLACES, key, context)
        return show(
            "registers/place.html", title=one["title"], place=one, types=_types(),
            point=position_of(one) if one["point"] else None, on=_on(one, context),
            back=("/places", t("阵地", "Places")),
        )  # fmt: skip

    return routes


def door(context: Context) -> Pages:
    """The sign to print: its code leads to the place's public page, and checks nobody in."""
    routes = Pages("door", __name__, url_prefix="/desk/places")

    @routes.get("/<string:key>/door")
    @allow("organiser")
    def sign(key: str) -> Response:
        one = reading.one(PLACES, key, by=current(), context=context)
        code = segno.make(f"{context.url}/places/{key}", error="m", micro=False)
        return show(
            "registers/door.html", title=one["title"], place=one, code=code.svg_data_uri(scale=10),
            back=(f"/desk/places/{key}", one["title"]),
        )  # fmt: skip

    return routes


def _types() -> dict[str, str]:
    [field] = [one for one in PLACES.fields if one.name == "type"]
    return {key: t(*said) for key, said in field.choices.items()}


def _on(place: Record, context: Context) -> list[dict[str, Any]]:
    """What is on there now, and what comes."""
    now = context.clock()
    some = []
    for one in context.store.activities.on_at(place["_id"], now):
        shift = next_shift(one, instant(now))
        start, end = (datetime.fromisoformat(shift[name]) for name in ("start", "end"))
        some.append({"id": one["_id"], "title": one["title"], "start": start, "end": end})
    return [{**one, "now": one["start"] <= now} for one in some]
