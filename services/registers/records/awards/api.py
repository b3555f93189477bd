"""API routes for award rounds, nominations, their papers, public notices and objections."""

from typing import Any

from flask import Response
from flask_smorest import Blueprint
from marshmallow import Schema, fields, validate

from services.registers.context import Context
from services.registers.core.documents.views.downloads import (
    MIME_TYPES,
    download,
    sheet_as_docx,
    sheet_as_xlsx,
)
from services.registers.records.awards.cases import documents
from services.registers.records.awards.cases.nomination_form import nomination_form, render_form
from services.registers.records.awards.cases.nominations import NOMINATIONS
from services.registers.records.awards.cases.notices import (
    OBJECTIONS,
    Notice,
    list_notices,
    submit_objection,
)
from services.registers.records.awards.cases.rounds import ROUNDS
from shared.cases import CaseView, schemas
from shared.cases.routes import CaseRoutes, routes
from shared.web import allow, current, sends
from shared.web.schemas import Input

_WORD = MIME_TYPES["docx"]
_EXCEL = MIME_TYPES["xlsx"]


class AwardPaperArgs(Input):
    format = fields.String(load_default="docx", validate=validate.OneOf(("docx", "xlsx")))


class AwardNotice(Schema):
    """A nomination on public notice. Objections are accepted until the end of ``last_day``."""

    nomination_id = fields.String()
    award_id = fields.String()
    honour = fields.String()
    awarded_by = fields.String()
    name = fields.String()
    unit = fields.String()
    deeds = fields.String()
    first_day = fields.Date()
    last_day = fields.Date()


class AwardNotices(Schema):
    items = fields.List(fields.Nested(AwardNotice))


class AwardObjectionReceipt(Schema):
    number = fields.String()


def blueprints(context: Context) -> list[Blueprint]:
    rounds = routes(ROUNDS, context, "awards")
    nominations = routes(NOMINATIONS, context, "nominations")

    @rounds.get("/notices")
    @allow("public")
    @rounds.response(200, AwardNotices())
    def get_award_notices() -> dict[str, list[Notice]]:
        """List the nominations that are on public notice today."""
        return {"items": list_notices(context)}

    @rounds.post("/notices/<string:nomination_id>/objections")
    @allow("public", secret=True)
    @rounds.arguments(schemas.create_schema(OBJECTIONS))
    @rounds.response(201, AwardObjectionReceipt())
    def post_award_objection(body: dict[str, Any], nomination_id: str) -> CaseView:
        """Object to a nomination in confidence."""
        return submit_objection(nomination_id, body, context)

    @rounds.get("/<string:key>/summary")
    @allow("coordinator")
    @rounds.arguments(AwardPaperArgs(), location="query")
    @sends(rounds, _WORD, _EXCEL)
    def get_award_summary(args: dict[str, str], key: str) -> Response:
        """Download the summary (汇总表) of the nominations that you may read."""
        write = sheet_as_docx if args["format"] == "docx" else sheet_as_xlsx
        table = documents.summary_table(key, current(), context)
        return download(write(table), "nominations", args["format"], table.title)

    @nominations.get("/<string:key>/form")
    @allow("coordinator")
    @nominations.arguments(AwardPaperArgs(), location="query")
    @sends(nominations, _WORD, _EXCEL)
    def get_nomination_form(args: dict[str, str], key: str) -> Response:
        """Download the nomination form (推荐表)."""
        form = nomination_form(key, current(), context)
        return download(render_form(form, args["format"]), "nomination", args["format"], form.title)

    @nominations.get("/<string:key>/certificate")
    @allow("volunteer")
    @sends(nominations, _WORD)
    def get_award_certificate(key: str) -> Response:
        """Download the certificate of a valid award."""
        certificate = documents.get_certificate(key, current(), context)
        return download(
            documents.certificate_as_docx(certificate), "certificate", "docx", certificate.title
        )

    return [rounds, nominations, _objection_routes(context)]


def _objection_routes(context: Context) -> Blueprint:
    """Build every route except creation, which is public."""
    blueprint = Blueprint(
        OBJECTIONS.collection,
        __name__,
        url_prefix="/api/v1/award-objections",
        description=OBJECTIONS.title[1],
    )
    _ObjectionRoutes(blueprint, OBJECTIONS, context).add_all()
    return blueprint


class _ObjectionRoutes(CaseRoutes):
    def add_create(self) -> None:
        """Leave creation to the notice's route."""
