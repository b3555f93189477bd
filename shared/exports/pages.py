"""A service's part of Move in and Move out: its download, its log and its counts of records."""

import re

from flask import Response, make_response, redirect, request

from shared.exports.counts import word_count
from shared.exports.exporter import Exporter
from shared.exports.web import download
from shared.pages import Form, Pages, fragment
from shared.pages.rendering import empty_fragment
from shared.web import allow, current

_PATH = re.compile("/([0-9a-f]+/)+")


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
        """List the exports before ``?cursor=``. Ids sort by time, so it fits every service."""
        cursor = request.args.get("cursor") or None
        entries, next_cursor = exporter.page_log(current(), cursor)
        return fragment(
            "exports/log.html", entries=entries, next_cursor=next_cursor, is_first_page=not cursor
        )

    def show_count() -> Response:
        """Count each ``kind`` of record under ``path``, or in all of the caller's organisations."""
        paths = current().paths("coordinator")
        if path := request.args.get("path"):
            current().must_reach("coordinator", path)
            paths = [path] if _PATH.fullmatch(path) else []
        kinds = request.args.getlist("kind")
        counters = [counter for kind, counter in exporter.counters.items() if kind in kinds]
        if not counters:
            return empty_fragment()
        texts = [word_count(counter.wording, counter.count(paths)) for counter in counters]
        return fragment("exports/count.html", texts=texts)

    if exporter.counters:
        routes.get("/parts/record-count")(allow("coordinator")(show_count))

    return routes
