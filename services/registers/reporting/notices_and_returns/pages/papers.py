"""A sent or received notice as a printable page or a Word file."""

from flask import Response, request

from services.registers.context import Context
from services.registers.reporting.notices_and_returns.cases import papers
from services.registers.reporting.notices_and_returns.domain.records import NOTICES_URL, RETURNS_URL
from shared.pages import Pages, show, t
from shared.web import allow, current


def pages(context: Context) -> Pages:
    routes = Pages("notice_papers", __name__)

    @routes.get(f"{NOTICES_URL}/<string:key>/paper")
    @allow("coordinator")
    def show_sent_paper(key: str) -> Response:
        return _respond(papers.sent_paper(key, by=current(), context=context))

    @routes.get(f"{RETURNS_URL}/<string:key>/paper")
    @allow("coordinator")
    def show_received_paper(key: str) -> Response:
        return _respond(papers.received_paper(key, by=current(), context=context))

    return routes


def _respond(letters: list[papers.Letter]) -> Response:
    if request.args.get("format") == "docx":
        return papers.download_paper(letters)
    return show(
        "notices_and_returns/paper.html",
        title=t("打印通知", "Print notice"),
        back=(request.path.removesuffix("/paper"), t("通知", "Notice")),
        letters=letters,
    )
