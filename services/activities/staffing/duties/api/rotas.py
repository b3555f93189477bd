"""API routes that import a rota into a month. Each responds with the month's imports."""

from functools import partial

from flask import request
from flask_smorest import Blueprint
from marshmallow import Schema, fields
from werkzeug.datastructures import FileStorage

from services.activities.context import Context
from services.activities.staffing.duties.api.duties import PREFIX
from services.activities.staffing.duties.domain.pattern import parse_month
from services.activities.staffing.duties.operations import rotas
from services.activities.staffing.duties.operations.rota_answers import answer_question
from services.activities.staffing.duties.operations.sheets import open_sheet
from services.activities.staffing.duties.schemas import DutyRotaAnswer, DutyRotaInput, DutyRotaText
from services.activities.staffing.duties.web import list_rotas
from shared.imports.http import File, Routes
from shared.imports.web import raise_upload_limit
from shared.json_types import JsonDict
from shared.web import allow, current
from shared.web.schemas import Input, Instant

_PREFIX = f"{PREFIX}/<string:duty_id>/months/<string:month>/rotas"


class DutyRotaFile(Input):
    """A workbook or a CSV file."""

    file = File(required=True)


class DutyRotaItem(Schema):
    """A name or mark that was not placed, with its cell or line."""

    where = fields.String(required=True)
    name = fields.String(required=True)
    when = fields.String(required=True)


class DutyRotaOption(Schema):
    value = fields.String(required=True)
    label = fields.String(required=True)


class DutyRotaGroup(Schema):
    """A question or a reason, with the items that it keeps out. A reason has an empty `key`."""

    kind = fields.String(required=True)
    key = fields.String(required=True)
    text = fields.String(required=True)
    is_skipped = fields.Boolean(required=True)
    options = fields.List(fields.Nested(DutyRotaOption()), required=True)
    items = fields.List(fields.Nested(DutyRotaItem()), required=True)
    days = fields.List(fields.Date(), required=True)


class DutyRotaUnusedText(Schema):
    """A text with `words` that were not used, and how many names and marks it may govern."""

    where = fields.String(required=True)
    text = fields.String(required=True)
    words = fields.String(required=True)
    governs = fields.Integer(required=True)


class DutyRotaPerson(Schema):
    """A name and whom it was taken for. An answer with its `key` changes that."""

    key = fields.String(required=True)
    name = fields.String(required=True)
    volunteer_id = fields.String(required=True)
    label = fields.String(required=True)


class DutyRota(Schema):
    """An import, with its turns counted by what an undo does to them.

    It removes those that are `drafted` or attendance `to_confirm`, drafts the opposite of those
    `notified`, and leaves those `kept`. `placeable` turns have become possible since.
    """

    rota_id = fields.String(required=True)
    at = Instant(required=True)
    file_name = fields.String(required=True)
    drafted = fields.Integer(required=True)
    to_confirm = fields.Integer(required=True)
    notified = fields.Integer(required=True)
    kept = fields.Integer(required=True)
    placeable = fields.Integer(required=True)
    people = fields.List(fields.Nested(DutyRotaPerson()), required=True)
    questions = fields.List(fields.Nested(DutyRotaGroup()), required=True)
    unplaced = fields.List(fields.Nested(DutyRotaGroup()), required=True)
    unused_text = fields.List(fields.Nested(DutyRotaUnusedText()), required=True)


class DutyRotaList(Schema):
    """A month's imports, the latest first."""

    items = fields.List(fields.Nested(DutyRota()), required=True)


def import_blueprint(context: Context) -> Blueprint:
    routes = Routes("duty_rotas", __name__, url_prefix=_PREFIX)
    read = partial(_read, context)

    @routes.before_request
    def allow_large_file() -> None:
        if request.endpoint == "duty_rotas.upload_duty_rota":
            raise_upload_limit()

    @routes.get("")
    @allow("organiser")
    @routes.response(200, DutyRotaList())
    def list_duty_rotas(duty_id: str, month: str) -> JsonDict:
        """List the month's imported rotas, with their questions and what was not placed."""
        return read(duty_id, month)

    @routes.post("")
    @allow("organiser")
    @routes.arguments(DutyRotaText())
    @routes.response(200, DutyRotaList())
    def paste_duty_rota(body: JsonDict, duty_id: str, month: str) -> JsonDict:
        """Import a pasted rota: coming shifts as a draft, past ones as attendance to confirm."""
        rotas.import_rota(duty_id, parse_month(month), body["text"], current(), context=context)
        return read(duty_id, month)

    @routes.post("/files")
    @allow("organiser")
    @routes.arguments(DutyRotaFile(), location="files", unknown=None)
    @routes.response(200, DutyRotaList())
    def upload_duty_rota(form: dict[str, FileStorage], duty_id: str, month: str) -> JsonDict:
        """Import a rota from a workbook or a CSV file."""
        upload = rotas.Upload(form["file"].filename or "", form["file"].read())
        rotas.import_rota(duty_id, parse_month(month), upload, current(), context=context)
        return read(duty_id, month)

    return routes


def review_blueprint(context: Context) -> Blueprint:
    routes = Blueprint("duty_rota_review", __name__, url_prefix=_PREFIX)
    read = partial(_read, context)

    @routes.post("/answers")
    @allow("organiser")
    @routes.arguments(DutyRotaAnswer())
    @routes.response(200, DutyRotaList())
    def answer_duty_rota(body: JsonDict, duty_id: str, month: str) -> JsonDict:
        """Answer a question, and place what that settles."""
        rota = _name_rota(body, duty_id, month)
        answer_question(
            rota,
            body["key"],
            body["value"],
            person=body["person"],
            days=body["days"],
            context=context,
        )
        return read(duty_id, month)

    @routes.post("/place")
    @allow("organiser")
    @routes.arguments(DutyRotaInput())
    @routes.response(200, DutyRotaList())
    def place_duty_rota(body: JsonDict, duty_id: str, month: str) -> JsonDict:
        """Place the turns that have become possible, as after a volunteer was added."""
        rotas.place_again(_name_rota(body, duty_id, month), context=context)
        return read(duty_id, month)

    @routes.post("/close")
    @allow("organiser")
    @routes.arguments(DutyRotaInput())
    @routes.response(200, DutyRotaList())
    def close_duty_rota(body: JsonDict, duty_id: str, month: str) -> JsonDict:
        """Delete an import's questions and its list. It can still be undone."""
        rotas.close_list(_name_rota(body, duty_id, month), context=context)
        return read(duty_id, month)

    @routes.post("/undo")
    @allow("organiser")
    @routes.arguments(DutyRotaInput())
    @routes.response(200, DutyRotaList())
    def undo_duty_rota(body: JsonDict, duty_id: str, month: str) -> JsonDict:
        """Take back an import. Nobody is notified, and submitted attendance stays."""
        rotas.undo_rota(_name_rota(body, duty_id, month), context=context)
        return read(duty_id, month)

    return routes


def _name_rota(body: JsonDict, duty_id: str, month: str) -> rotas.RotaRequest:
    return rotas.RotaRequest(duty_id, parse_month(month), body["rota_id"], current())


def _read(context: Context, duty_id: str, month: str) -> JsonDict:
    opened = open_sheet(duty_id, parse_month(month), current(), context=context)
    return {"items": list_rotas(opened, context)}
