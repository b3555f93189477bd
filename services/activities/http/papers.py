"""/shifts/{id}/sheet: the sheet to sign as PDF, and what was signed on it typed back in."""

from typing import Any
from urllib.parse import quote

from flask import Response
from flask_smorest import Blueprint
from marshmallow import fields, validate, validates_schema

from services.activities.context import Context
from services.activities.http.entries import EntriesAnswer, PersonInput, shown
from services.activities.operations.presence.admission import Person
from services.activities.operations.presence.type_sheet import (
    MOST_ROWS,
    Signed,
    TypeSheet,
    type_sheet,
)
from services.activities.operations.rosters.print_sheet import print_sheet
from services.activities.views.papers import sheet_pdf
from shared.people.details import WhoIsThat
from shared.web import allow, current, sends
from shared.web.problems import language
from shared.web.schemas import Id, Input, Instant, YesNo

Plain = dict[str, Any]


class SignedInput(PersonInput):
    """``sign_up_id`` of who is listed; or whoever was written below them, as in an entry."""

    sign_up_id = Id()
    role_id = Id(metadata={"description": "Of who is not listed, where there are several."})
    came_at = Instant(required=True)
    left_at = Instant(allow_none=True, load_default=None)

    @validates_schema
    def _one_way(self, data: Plain, **_: Any) -> None:
        if len({"written", "volunteer_id", "sign_up_id"} & set(data)) != 1:
            raise WhoIsThat(field="rows")


class SheetInput(Input):
    rows = fields.List(
        fields.Nested(SignedInput()), required=True, validate=validate.Length(1, MOST_ROWS)
    )
    dry_run = YesNo(load_default=False, metadata={"description": "Preview: enter nobody."})


def blueprint(context: Context) -> Blueprint:
    """Open to a person in charge without a role too."""
    routes = Blueprint("papers", __name__, url_prefix="/api/v1/shifts")

    @routes.get("/<string:shift_id>/sheet")
    @allow("volunteer")
    @sends(routes, "application/pdf")
    def sheet(shift_id: str) -> Response:
        """The list of a shift to be signed on site, by role. From now on it can be typed back."""
        found = print_sheet(shift_id, current(), context=context)
        return pdf(sheet_pdf(found, language(), context.zone), f"签到表-{found['title']}", "sheet")

    @routes.post("/<string:shift_id>/sheet")
    @allow("volunteer")
    @routes.arguments(SheetInput())
    @routes.response(200, EntriesAnswer())
    def type_back(body: Plain, shift_id: str) -> Plain:
        """What was signed, until a day after the shift; each line with an outcome."""
        rows = [signed(row) for row in body["rows"]]
        message = TypeSheet(shift_id, rows, current(), body["dry_run"])
        outcomes = type_sheet(message, context=context)
        return {"rows": [shown(at, one) for at, one in enumerate(outcomes)]}

    return routes


def signed(row: Plain) -> Signed:
    """A line as it is sent."""
    times = {name: row.pop(name, None) for name in ("came_at", "left_at", "role_id")}
    if "sign_up_id" in row:
        return Signed(**times, sign_up_id=row["sign_up_id"])
    return Signed(**times, person=Person(**row))


def pdf(file: bytes, name: str, plain: str) -> Response:
    """A PDF that the browser shows and saves under its name."""
    response = Response(file, mimetype="application/pdf")
    kept = "".join(sign for sign in name if sign not in '\\/:*?"<>|')[:60]
    named = f"filename=\"{plain}.pdf\"; filename*=UTF-8''{quote(kept)}.pdf"
    response.headers["Content-Disposition"] = f"inline; {named}"
    response.headers["X-Content-Type-Options"] = "nosniff"
    return response
