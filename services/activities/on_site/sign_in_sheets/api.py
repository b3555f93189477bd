"""API routes to print a shift's sign-in sheet and enter the completed sheet."""

from typing import Any

from flask import Response
from flask_smorest import Blueprint
from marshmallow import fields, validate, validates_schema

from services.activities.context import Context
from services.activities.on_site.add_people.api import EntriesAnswer, PersonInput, serialise_outcome
from services.activities.on_site.add_people.operations.lines import PersonLine
from services.activities.on_site.sign_in_sheets.operations import (
    MAX_ROWS,
    RecordSignInSheet,
    SheetLine,
    print_sheet,
    record_sign_in_sheet,
)
from services.activities.on_site.sign_in_sheets.views import sheet_pdf
from services.activities.on_site.sign_in_sheets.web import pdf_response
from shared.json_types import JsonDict
from shared.people.details import WhoIsThat
from shared.web import allow, current, sends
from shared.web.problems import language
from shared.web.schemas import Id, Input, Instant, YesNo


class SignedInput(PersonInput):
    """A row of a sign-in sheet: ``sign_up_id`` for a listed volunteer, or a walk-in's details."""

    sign_up_id = Id()
    role_id = Id(metadata={"description": "A walk-in's role, if the shift has several."})
    came_at = Instant(required=True)
    left_at = Instant(allow_none=True, load_default=None)

    @validates_schema
    def _require_one_identifier(self, data: JsonDict, **_: Any) -> None:
        if len({"written", "volunteer_id", "sign_up_id"} & set(data)) != 1:
            raise WhoIsThat(field="rows")


class SheetInput(Input):
    """The rows of a completed paper sheet. ``dry_run`` validates them without saving."""

    rows = fields.List(
        fields.Nested(SignedInput()), required=True, validate=validate.Length(1, MAX_ROWS)
    )
    dry_run = YesNo(load_default=False, metadata={"description": "Preview without saving."})


def blueprint(context: Context) -> Blueprint:
    """Build the routes. They require only sign-in, as a person in charge may have no role."""
    routes = Blueprint("papers", __name__, url_prefix="/api/v1/shifts")

    @routes.get("/<string:shift_id>/sheet")
    @allow("volunteer")
    @sends(routes, "application/pdf")
    def download_sheet(shift_id: str) -> Response:
        """Download a shift's sign-in sheet as a PDF.

        A sheet can only be entered after it has been downloaded.
        """
        sheet_data = print_sheet(shift_id, current(), context=context)
        return pdf_response(
            sheet_pdf(sheet_data, language(), context.zone),
            f"签到表-{sheet_data['title']}",
            "sheet",
        )

    @routes.post("/<string:shift_id>/sheet")
    @allow("volunteer")
    @routes.arguments(SheetInput())
    @routes.response(200, EntriesAnswer())
    def submit_completed_sheet(body: JsonDict, shift_id: str) -> JsonDict:
        """Enter a completed sign-in sheet, with an outcome for each row.

        Allowed until a day after the shift.
        """
        rows = [parse_sheet_row(row) for row in body["rows"]]
        message = RecordSignInSheet(shift_id, rows, current(), body["dry_run"])
        outcomes = record_sign_in_sheet(message, context=context)
        return {
            "rows": [serialise_outcome(index, outcome) for index, outcome in enumerate(outcomes)]
        }

    return routes


def parse_sheet_row(row: JsonDict) -> SheetLine:
    """Convert a loaded ``SignedInput`` for the operation."""
    times = {name: row.pop(name, None) for name in ("came_at", "left_at", "role_id")}
    if "sign_up_id" in row:
        return SheetLine(**times, sign_up_id=row["sign_up_id"])
    return SheetLine(**times, person=PersonLine(**row, is_literal=True))
