"""The API route of a service's export, its download and log, and its counts of records."""

import re
from typing import Any

from flask import Response, make_response, redirect, request
from flask_smorest import Blueprint
from marshmallow import fields

from shared.exports.counts import word_count
from shared.exports.exporter import Exporter
from shared.pages import Form, Pages, fragment
from shared.pages.rendering import empty_fragment
from shared.web import allow, current, sends
from shared.web.files import FileName, serve_file
from shared.web.problems import language
from shared.web.schemas import Id, Input, Text

_CONTENTS = {"volunteers": "志愿者", "activities": "活动", "hours": "时长", "registers": "工作记录"}
_PATH = re.compile("/([0-9a-f]+/)+")
_ZIP = "application/zip"


class MoveOutArgs(Input):
    """The organisation to export, with those below it."""

    organisation_id = Id(required=True)


class MoveOutPeopleArgs(MoveOutArgs):
    """ID numbers need an administrator and a reason."""

    identity_numbers = fields.Boolean(load_default=False)
    reason = Text(load_default="", min=0, max=200)


def download(exporter: Exporter, args: dict[str, Any]) -> Response:
    name = FileName(f"导出数据-{_CONTENTS[exporter.service]}", f"{exporter.service}.zip")
    return serve_file(exporter.run(current(), language(), **args), _ZIP, name)


def blueprint(exporter: Exporter, schema: type[MoveOutArgs] = MoveOutArgs) -> Blueprint:
    """Build the route. It is a GET, as the response to a command would be stored for retries."""
    routes = Blueprint("exports", __name__, url_prefix=f"/api/v1/exports/{exporter.service}")

    @routes.get("")
    @allow("coordinator")
    @routes.arguments(schema(), location="query")
    @sends(routes, _ZIP)
    def export_all(args: dict[str, Any]) -> Response:
        """Export all years' records as a zip of files to import or keep. This is logged."""
        return download(exporter, args)

    return routes


def pages(exporter: Exporter) -> Pages:
    """Build the download, and the fragments of Move in and Move out."""
    routes = Pages("exports", __name__, url_prefix=f"/{exporter.service}")

    @routes.route("/move-out.zip", methods=["GET", "POST"])
    @allow("coordinator")
    def export_all() -> Response:
        """Send the file. Only WeChat's download link uses GET, and it is served earlier."""
        form = Form()
        if not form.sent:
            return make_response(redirect("/office/move-out", 303))
        return download(exporter, {"organisation_id": form.value("organisation_id")})

    @routes.get("/parts/move-outs")
    @allow("coordinator")
    def show_log() -> Response:
        return fragment("exports/log.html", entries=exporter.list_recent(current()))

    def show_count() -> Response:
        """Count one ``kind`` of record under ``path``, or in all of the caller's organisations."""
        paths = current().paths("coordinator")
        if path := request.args.get("path"):
            current().must_reach("coordinator", path)
            paths = [path] if _PATH.fullmatch(path) else []
        counter = exporter.counters.get(request.args.get("kind", ""))
        if counter is None:
            return empty_fragment()
        text = word_count(counter.wording, counter.count(paths))
        return fragment("exports/count.html", text=text)

    if exporter.counters:
        routes.get("/parts/record-count")(allow("coordinator")(show_count))

    return routes
