"""The drill-down page that lists the rows behind a figure (/desk/figures)."""

from typing import Any

from flask import Response, request
from marshmallow import ValidationError

from services.registers.context import Context
from services.registers.documents.views.tables import format_number
from services.registers.figures.api import FigureArgs, parse_figure_query
from services.registers.figures.domain.figures import Figure, NoSuchFigure
from services.registers.figures.domain.indicators import (
    INDICATORS,
    recorded_part,
    session_aggregate,
)
from shared.pages import Bilingual, Pages, show, t
from shared.pages.figure_definitions import DEFINITIONS
from shared.pages.form_data import form_to_json
from shared.web import allow, current

ROW_TYPE_LABELS = {
    "session": Bilingual("场次", "Sessions"),
    "course": Bilingual("培训", "Courses"),
    "presence": Bilingual("志愿服务", "Attendances"),
    "learner": Bilingual("参训", "Learners"),
    "honour": Bilingual("荣誉", "Honours"),
    "award": Bilingual("评选结果", "Award winners"),
    "team": Bilingual("服务队", "Teams"),
    "organisation": Bilingual("组织", "Organisations"),
    "reported": Bilingual("填报", "Reported figures"),
    "place": Bilingual("阵地", "Venues"),
    "visit": Bilingual("走访", "Visits"),
    "gift": Bilingual("慰问", "Gifts and grants"),
    "goods": Bilingual("慰问物品", "Goods given"),
    "spent": Bilingual("项目支出", "Project expenses"),
}
_DEFINITIONS = {
    ("session", "rows"): DEFINITIONS["sessions"],
    ("session", "sum:people"): DEFINITIONS["reached"],
    ("course", "rows"): DEFINITIONS["courses"],
    ("learner", "rows"): DEFINITIONS["learners"],
    ("presence", "different:who"): DEFINITIONS["volunteers"],
    ("presence", "sum:people"): DEFINITIONS["attendances"],
    ("presence", "sum:minutes"): DEFINITIONS["hours"],
}
_RECORD_URLS = {
    "honour": "/office/records/honours/{id}",
    "award": "/desk/nominations/{id}",
    "reported": "/desk/reported/{id}",
    "place": "/desk/places/{id}",
    "spent": "/desk/expenses/{id}",
    "visit": "/desk/visits/{id}",
    "gift": "/desk/gifts/{id}",
    "goods": "/desk/gifts/{id}",
    "team": "/office/teams/{id}",
    "organisation": "/office/organisations/{id}",
}
"""The URL of each row type's source record. Other types link to their activity."""


def pages(context: Context) -> Pages:
    """Build the drill-down route."""
    routes = Pages("figures", __name__, url_prefix="/desk/figures")

    @routes.get("")
    @allow("coordinator")
    def show_figure() -> Response:
        """Show a figure's value and a page of the records counted in it."""
        try:
            args: dict[str, Any] = FigureArgs().load(form_to_json(FigureArgs(), request.args))
        except ValidationError:
            raise NoSuchFigure from None
        definition, scope = parse_figure_query(args, current(), context)
        page = scope.page(definition, args["cursor"], args["limit"])
        return show(
            "figures/figure.html",
            title=_title(definition),
            value=format_number(page["value"]),
            definition=_DEFINITIONS.get((args["what"], args["take"])),
            first=args["first"],
            last=args["last"],
            organisation=scope.organisation["name"],
            items=[{**row, "href": _href(row)} for row in page["items"]],
            from_cases=page["from_cases"] and format_number(page["from_cases"]),
            withheld=page["withheld"],
            next_cursor=page["next_cursor"],
            back=("/desk/report", t("工作总结", "Work report")),
        )

    return routes


def _title(figure: Figure) -> str:
    """Name the type of the rows, or the indicator if it adds up several types."""
    if session_aggregate(figure):
        indicator = INDICATORS[figure.filters["kind"]]
        return t(indicator.zh, indicator.en.capitalize())
    return str(ROW_TYPE_LABELS[(recorded_part(figure) or figure).filters["what"]])


def _href(line: dict[str, Any]) -> str:
    if "activity_id" in line:
        return f"/organise/{line['activity_id']}"
    return _RECORD_URLS.get(line["what"], "").format(id=line["id"].partition("-")[0])
