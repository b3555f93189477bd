"""Open the register that a URL names and serve its export, for the pages and the API."""

from collections.abc import Callable
from typing import Any, TypeVar, cast

from flask import Blueprint as FlaskBlueprint
from flask import Response, g
from werkzeug.local import LocalProxy

from services.registers.context import Context
from services.registers.records.custom_registers.cases.definitions import get_register
from services.registers.records.custom_registers.cases.exporting import export_rows
from services.registers.records.custom_registers.cases.rows import RegisterRows, Selection
from shared.imports.web import file_response
from shared.json_types import JsonDict
from shared.web import current

Subject = TypeVar("Subject")
REGISTER = "/<string:custom_register_id>"


def for_requested_register(build: Callable[[str], Subject]) -> Subject:
    """Return a proxy for the shared import routes, whose subject is built once in each request."""

    def resolve() -> Any:
        if "register_import" not in g:
            g.register_import = build(g.custom_register_id)
        return g.register_import

    return cast(Subject, LocalProxy(resolve))


def take_register_from_url(routes: FlaskBlueprint) -> None:
    @routes.url_value_preprocessor
    def take(_endpoint: str | None, values: JsonDict | None) -> None:
        g.custom_register_id = (values or {}).pop("custom_register_id")


def open_rows(register_id: str, context: Context) -> RegisterRows:
    return RegisterRows(get_register(register_id, current(), context), context)


def export_response(
    rows: RegisterRows, selection: Selection, kind: str, note: str = ""
) -> Response:
    content = export_rows(rows, selection, kind, current(), note)
    return file_response(content, "register", kind, rows.register["title"])
