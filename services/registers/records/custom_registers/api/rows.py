"""API routes for a custom register's rows.

The API nests a row's cells by column key, as in {"values": {"c1": "王芳", "c2": "12.5"}}. A stored
row has c1 and c2 at its top level. Numbers, dates and ids are all stored and returned as strings,
which keeps decimals exact. Only a file's value is a dict.
"""

from functools import partial

from flask import Response, request
from flask_smorest import Blueprint
from marshmallow import Schema

from services.registers.context import Context
from services.registers.records.custom_registers import schemas
from services.registers.records.custom_registers.cases.definitions import (
    get_own_register,
)
from services.registers.records.custom_registers.cases.moved_away import count_moved_away
from services.registers.records.custom_registers.cases.row_type import END_DAY
from services.registers.records.custom_registers.cases.rows import RegisterRows, Selection, log_read
from services.registers.records.custom_registers.domain.definitions import shown_columns
from services.registers.records.custom_registers.web import (
    REGISTER,
    export_response,
    open_rows,
)
from shared.cases import Record
from shared.cases.routes import HISTORY_PAGE, dump_history
from shared.cases.schemas import create_schema, edit_schema, input_schema, page_schema
from shared.cases.web import attachment_response
from shared.imports import sheets
from shared.json_types import JsonDict
from shared.web import allow, current, sends
from shared.web.revisions import Tagged, etag, if_match
from shared.web.schemas import CursorArgs

_ROWS = f"{REGISTER}/rows"
_ROW = f"{_ROWS}/<string:custom_row_id>"


def add_row_routes(routes: Blueprint, context: Context) -> None:
    """Declare the routes that read and write a register's rows."""

    @routes.get(_ROWS)
    @allow("organiser")
    @routes.arguments(schemas.CustomRowArgs(), location="query")
    @routes.response(200, schemas.CustomRows())
    def get_rows(args: JsonDict, custom_register_id: str) -> JsonDict:
        """List or search the rows that you may see, newest first, with a period's values."""
        rows = open_rows(custom_register_id, context)
        by = current()
        selection = Selection(*map(args.pop, Selection._fields))
        page = rows.page(by=by, where=rows.filter_for(selection, by), **args)
        rows.turn_back(page["items"], selection.period)
        log_read(rows.register, "list", by, context)
        return {
            **page,
            "items": [*map(partial(_with_values, rows), page["items"])],
            "moved_away": sum(count for _, count in count_moved_away(rows, selection, by)),
        }

    @routes.get(f"{REGISTER}/export")
    @allow("organiser")
    @routes.arguments(schemas.CustomRowExport(), location="query")
    @sends(routes, sheets.CSV, sheets.XLSX)
    def get_export(args: JsonDict, custom_register_id: str) -> Response:
        """Download the rows, except void ones."""
        kind = args.pop("format")
        return export_response(open_rows(custom_register_id, context), Selection(**args), kind)

    @routes.get(f"{REGISTER}/accesses")
    @allow("coordinator")
    @routes.arguments(CursorArgs(), location="query")
    @routes.response(200, page_schema(schemas.CustomRegisterRead()))
    def get_accesses(args: JsonDict, custom_register_id: str) -> JsonDict:
        """List who has read a register that names people, newest first."""
        own = {"register_id": get_own_register(custom_register_id, current(), context)["_id"]}
        items, next_cursor = context.store.custom_registers.reads.newest(own, **args)
        return {"items": items, "next_cursor": next_cursor}

    # A write with an Idempotency-Key normally has its response stored for replay. ``secret=True``
    # turns that off, since a row may hold personal data and the copy would outlast an erasure. A
    # retry runs the route again, and the repository recognises it. Reads are never stored, and a
    # definition holds no rows, so neither needs the flag.
    @routes.post(_ROWS)
    @allow("organiser", secret=True)
    @routes.arguments(schemas.NewCustomRow())
    @routes.response(201, schemas.CustomRow())
    def post_row(body: JsonDict, custom_register_id: str) -> Tagged:
        """Add a row."""
        rows = open_rows(custom_register_id, context)
        return _read(rows, rows.create(_load(rows, body, is_edit=False), by=current())["_id"])

    @routes.get(_ROW)
    @allow("organiser")
    @routes.response(200, schemas.CustomRow())
    def get_row(custom_register_id: str, custom_row_id: str) -> Tagged:
        """Get a row, with its ETag."""
        return _read(open_rows(custom_register_id, context), custom_row_id)

    @routes.patch(_ROW)
    @allow("organiser", secret=True)
    @routes.arguments(schemas.ChangedCustomRow())
    @routes.response(200, schemas.CustomRow())
    @if_match(
        lambda register_id, row_id: open_rows(register_id, context).get(row_id, by=current()),
        key=lambda: request.path.rpartition("/")[2],  # the lock that the row's edit page takes
    )
    def patch_row(body: JsonDict, custom_register_id: str, custom_row_id: str) -> Tagged:
        """Change the given values of a row. Null empties one."""
        rows = open_rows(custom_register_id, context)
        rows.edit(custom_row_id, _load(rows, body, is_edit=True), by=current())
        return _read(rows, custom_row_id)

    @routes.get(f"{_ROW}/history")
    @allow("organiser")
    @routes.arguments(CursorArgs(), location="query")
    @routes.response(200, HISTORY_PAGE)
    def get_history(args: JsonDict, custom_register_id: str, custom_row_id: str) -> JsonDict:
        """List a row's changes, newest first."""
        rows = open_rows(custom_register_id, context)
        page = rows.history(custom_row_id, by=current(), **args)
        log_read(rows.register, "view", current(), context, custom_row_id)
        return dump_history(rows.case_type, page)

    @routes.get(f"{_ROW}/attachments/<string:attachment_id>")
    @allow("organiser")
    @sends(routes, "application/octet-stream")
    def get_file(custom_register_id: str, custom_row_id: str, attachment_id: str) -> Response:
        """Download a row's file."""
        rows = open_rows(custom_register_id, context)
        file = rows.attachment(custom_row_id, attachment_id, by=current())
        return attachment_response(file, attachment_id, confidential=False)

    for name, summary, body in (
        ("end", "Stop counting a row of a stock from a day.", input_schema("row_end", [END_DAY])),
        ("void", "Void a row, so that it counts in no period.", None),
        ("reopen", "Restore a void or ended row.", None),
        ("erase", "Erase values of a row, with their history.", schemas.CustomRowErasure()),
    ):
        _add_transition(routes, name, summary, body, context)


def _add_transition(
    routes: Blueprint, name: str, summary: str, schema: Schema | None, context: Context
) -> None:
    def apply(body: JsonDict | None = None, **path: str) -> Tagged:
        rows = open_rows(path["custom_register_id"], context)
        row_id = path["custom_row_id"]
        values = input_schema(name, rows.case_type.transition(name).inputs).load(body or {})
        rows.apply(row_id, name, values, by=current())
        return _read(rows, row_id)

    apply.__name__ = f"{name}_row"
    apply.__doc__ = summary
    view = routes.response(200, schemas.CustomRow())(apply)
    view = routes.arguments(schema)(view) if schema else view
    # The response is the whole row, so it is ``secret`` like the writes in ``add_row_routes``.
    routes.post(f"{_ROW}/{name}")(allow("organiser", secret=True)(view))


def _load(rows: RegisterRows, body: JsonDict, *, is_edit: bool) -> JsonDict:
    """Flatten a request's ``values`` and validate them against the register's columns."""
    # A number column is a text field that is parsed on saving, so it would refuse a JSON number.
    # ``isinstance`` would also match booleans, and let true through as the text "True".
    values = {
        key: str(value) if type(value) in (int, float) else value
        for key, value in body.pop("values").items()
    }
    optional = [field.name for field in rows.case_type.fields] if is_edit else []
    schema = (edit_schema if is_edit else create_schema)(rows.case_type)
    return dict(schema.load(values | body, partial=optional))


def _read(rows: RegisterRows, row_id: str) -> Tagged:
    row = rows.get(row_id, by=current())
    return _with_values(rows, row), etag(row)


def _with_values(rows: RegisterRows, row: Record) -> JsonDict:
    """Add the API's ``values``: every column that is not hidden, with None for an empty cell.

    ``or None`` does not lose a zero, which is stored as the string "0".
    """
    keys = (column["key"] for column in shown_columns(rows.register))
    return {**row, "values": {key: row.get(key) or None for key in keys}}
