"""/desk/figures: a figure opened, with the lines it is made of."""

from typing import Any

from flask import Response, request
from marshmallow import ValidationError

from services.registers.context import Context
from services.registers.domain.refusals import NoSuchFigure
from services.registers.http.figures import FigureArgs, figure_of
from services.registers.views.papers.words import plain
from shared.pages import Both, Pages, show, t
from shared.pages.filling import filled
from shared.web import allow, current

WHATS = {
    "session": Both("场次", "Sessions"),
    "course": Both("培训", "Courses"),
    "presence": Both("志愿服务", "Attendances"),
    "learner": Both("参训", "Learners"),
    "honour": Both("荣誉", "Honours"),
    "team": Both("服务队", "Teams"),
    "organisation": Both("组织", "Organisations"),
    "reported": Both("填报", "Reported"),
    "place": Both("阵地", "Places"),
    "spent": Both("项目支出", "Spent"),
}
_PLACES = {
    "honour": "/office/records/honours/{id}",
    "reported": "/desk/reported/{id}",
    "place": "/desk/places/{id}",
    "spent": "/desk/expenses/{id}",
    "team": "/office/teams/{id}",
    "organisation": "/office/organisations/{id}",
}
"""Where a line's record is; that of others is their activity."""


def pages(context: Context) -> Pages:
    """The list behind a number."""
    routes = Pages("figures", __name__, url_prefix="/desk/figures")

    @routes.get("")
    @allow("coordinator")
    def figure() -> Response:
        try:
            args: dict[str, Any] = FigureArgs().load(filled(FigureArgs(), request.args))
        except ValidationError:
            raise NoSuchFigure from None
        wanted, about = figure_of(args, current(), context)
        found = about.page(wanted, args["cursor"], args["limit"])
        return show(
            "registers/figure.html", title=str(WHATS[args["what"]]), value=plain(found["value"]),
            first=args["first"], last=args["last"], organisation=about.organisation["name"],
            items=[{**one, "href": _href(one)} for one in found["items"]],
            withheld=found["withheld"],
            next_cursor=found["next_cursor"], back=("/desk/report", t("工作总结", "Work report")),
        )  # fmt: skip

    return routes


def _href(line: dict[str, Any]) -> str:
    if "activity_id" in line:
        return f"/organise/{line['activity_id']}"
    return _PLACES.get(line["what"], "").format(id=line["id"].removesuffix("-model"))
