"""The API of help requests and of the desks that handle them.

A desk is the group of staff who handle an organisation's confidential cases.
"""

from flask import Response
from flask_smorest import Blueprint

from services.registers.cases.desk_members import DESK_MEMBERS
from services.registers.cases.help_requests import HELP_REQUESTS, exports
from services.registers.context import Context
from services.registers.views.papers import FILE_FORMATS
from services.registers.views.papers.downloads import download
from shared.cases.routes import routes
from shared.cases.schemas import input_schema
from shared.json_types import JsonDict
from shared.web import allow, current, sends


def blueprints(context: Context) -> list[Blueprint]:
    requests = routes(HELP_REQUESTS, context, "help-requests")

    @requests.post("/register")
    @allow("coordinator", secret=True)
    @requests.arguments(input_schema("help_register_export", exports.REGISTER_INPUTS))
    @sends(requests, *(kind.mime for kind in FILE_FORMATS.values()))
    def post_register(body: JsonDict) -> Response:
        """Export your desks' requests of a period (来访登记表). This is logged."""
        return download(
            exports.export_register(body, current(), context), "register", body["format"]
        )

    @requests.post("/<string:key>/record")
    @allow("coordinator", secret=True)
    @requests.arguments(input_schema("help_record_export", exports.RECORD_INPUTS))
    @sends(requests, FILE_FORMATS["docx"].mime)
    def post_record(body: JsonDict, key: str) -> Response:
        """Export a request's dated record as a Word file. This is logged."""
        record = exports.export_record(key, body["reason"], current(), context)
        return download(exports.record_as_docx(record, context), "record", "docx")

    return [requests, routes(DESK_MEMBERS, context, "desk-members")]
