"""The drill-down page that lists the rows behind a figure (/desk/figures).

For example, "12 sessions" in the work report links to a list of those sessions. The query's
``what`` is the row type and ``take`` the aggregate, such as "rows" or "sum:minutes". A row with a
``value`` is a reported entry. One with ``is_replaced`` is listed but adds nothing, usually because
another entry includes it.

Its ``included_in`` is then the id of that entry's organisation, or None if the row has lapsed. An
entry's ``kind`` is its indicator's key, and ``fen`` is money in 0.01 yuan.
"""

from collections.abc import Mapping
from decimal import Decimal
from typing import Any, NamedTuple

from flask import Response, make_response, redirect, request
from marshmallow import ValidationError

from services.registers.context import Context
from services.registers.core.figures.domain.entries import MEANINGS
from services.registers.core.figures.domain.figures import (
    ACTIVITIES,
    DUTY_DAYS,
    Figure,
    NoSuchFigure,
)
from services.registers.core.figures.domain.indicators import (
    Indicator,
    recorded_part,
    session_aggregate,
)
from services.registers.core.figures.domain.service_rows import IMPORTED
from services.registers.core.figures.schemas import FigureArgs
from services.registers.core.figures.views.entries import format_value
from services.registers.core.figures.views.figure_rows import read_figure_rows
from services.registers.core.figures.views.figures import FigureScope
from services.registers.core.figures.views.queries import parse_figure_query
from shared.cases.dates import format_day
from shared.documents.tables import format_number
from shared.language.english import agree
from shared.pages import Bilingual, Pages, show, t
from shared.pages.figure_definitions import DEFINITIONS, Definition
from shared.pages.form_data import form_to_json
from shared.pages.words import amount, minutes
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
    "seat": Bilingual("执委与代表", "Members and delegates"),
    "duty": Bilingual("履职记录", "Duties"),
    "volunteer": Bilingual("新增志愿者", "New volunteers"),
    "star": Bilingual("获得星级", "Stars earned"),
    "pairing": Bilingual("结对", "Pairings"),
    "spent": Bilingual("项目支出", "Project expenses"),
}
_DEFINITIONS = {
    ("session", "rows"): DEFINITIONS["sessions"],
    ("session", "sum:people"): DEFINITIONS["reached"],
    ("course", "rows"): DEFINITIONS["courses"],
    ("learner", "rows"): DEFINITIONS["learners"],
    ("learner", "sum:people"): DEFINITIONS["learners"],
    ("presence", "different:who"): DEFINITIONS["volunteers"],
    ("presence", "sum:people"): DEFINITIONS["attendances"],
    ("presence", "sum:minutes"): DEFINITIONS["hours"],
}
_NARROWED = {
    (ACTIVITIES, "rows"): DEFINITIONS["activities_held"],
    (DUTY_DAYS, "rows"): DEFINITIONS["duty_days"],
}
"""The definitions of sessions that the filter ``only`` narrows."""
_ATTENDANCES = ("%s人次", "%s attendance[s]")
_UNITS = {
    ("session", "sum:people"): _ATTENDANCES,
    ("learner", "rows"): _ATTENDANCES,
    ("learner", "sum:people"): _ATTENDANCES,
    ("presence", "rows"): _ATTENDANCES,
    ("presence", "sum:people"): _ATTENDANCES,
    ("presence", "different:who"): ("%s人", "%s volunteer[s]"),
}
"""The wording of each figure that counts people."""
# The label for any other figure, with an empty explanation. Both are (Chinese, English) pairs.
_TOTAL = Definition(("合计", "Total"), ("", ""))
_HOW_COMBINED = {
    "running": (
        "这是各单位最近一次填报的累计数之和。",
        "This adds up each organisation's latest running total.",
    ),
    "stock": (
        "这是各单位最近一次填报的实有数之和。",
        "This adds up how many each organisation last reported having.",
    ),
    "ratio": (
        "这个比率由分子指标的合计除以分母指标的合计得出。",
        "This is the numerator's total divided by the denominator's total.",
    ),
}
_RECORD_URLS = {
    "honour": "/office/records/honours/{id}",
    "award": "/desk/nominations/{id}",
    "reported": "/desk/reported/{id}",
    "place": "/desk/places/{id}",
    "seat": "/desk/committee-members/{id}",
    "duty": "/desk/committee-duties/{id}",
    "spent": "/desk/expenses/{id}",
    "visit": "/desk/visits/{id}",
    "pairing": "/desk/pairings/{id}",
    "gift": "/desk/gifts/{id}",
    "goods": "/desk/gifts/{id}",
    "team": "/office/teams/{id}",
    "organisation": "/office/organisations/{id}",
}
"""The URL of each row type's source record. Other types link to their activity."""
_WITHHELD = {
    "rows": Bilingual(
        "为保护求助人，下级组织填报的求助数据只计入合计，不显示明细。",
        "To protect help seekers, help requests reported by lower organisations are included in "
        "the total but not listed.",
    ),
    "rows_and_value": Bilingual(
        "为保护求助人，此处不含下级组织的求助数据。如需合计，请按半年或全年查看。",
        "To protect help seekers, help requests of lower organisations are left out. Choose a "
        "half-year or a year for the full total.",
    ),
}


class ListedRow(NamedTuple):
    title: str
    href: str
    day: str
    amount: str
    details: list[str]
    people: str = ""
    time: str = ""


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
        page = read_figure_rows(scope, definition, args["cursor"], args["limit"])
        # A custom register's rows are not listed here. Without entries, show the register instead.
        if "register_url" in page and not page["items"]:
            return make_response(redirect(page["register_url"], 303))
        general = _DEFINITIONS.get((args["what"], args["take"]), _TOTAL)
        label, meaning = _NARROWED.get((definition.filters.get("only", ""), args["take"]), general)
        indicator = (
            scope.indicators.get(args.get("kind", "")) if args["what"] == "reported" else None
        )
        meaning = _HOW_COMBINED.get(indicator.kind, meaning) if indicator else meaning
        unit = _UNITS.get((args["what"], args["take"]))
        value = format_number(page["value"] if page["has_value"] else None)
        if unit and page["has_value"]:
            value = t(unit[0], agree(unit[1], page["value"])) % value
        elif args["take"] == "sum:minutes":
            value += t("小时", "")
        return show(
            "figures/figure.html",
            title=t(*label) if label != _TOTAL[0] else _title(definition, indicator),
            value=value,
            counts_people=bool(unit),
            label=t(*label),
            meaning=t(*meaning),
            first=args["first"],
            last=args["last"],
            organisation=scope.organisation["name"],
            rows=list_rows(page["items"], scope),
            register_url=page.get("register_url"),
            notes=_privacy_notes(page),
            next_cursor=page["next_cursor"],
            back=("/desk/report", t("工作总结", "Work report")),
        )

    return routes


def _title(figure: Figure, indicator: Indicator | None) -> str:
    """Name the type of the rows, or the indicator unless it counts one type of record.

    ``recorded_part`` is the query for the records that a built-in indicator counts, such as gifts.
    ``session_aggregate`` is set if it counts sessions as well.
    """
    recorded = recorded_part(figure)
    if indicator and (session_aggregate(figure) or not recorded):
        return t(*indicator.words)
    return str(ROW_TYPE_LABELS[(recorded or figure).filters["what"]])


def _privacy_notes(page: dict[str, Any]) -> list[str]:
    notes = []
    if page["from_cases"]:
        text = t(
            "由保密记录自动统计，不显示明细：",
            "Counted from confidential records, which are not listed: ",
        )
        notes.append(text + format_number(page["from_cases"]))
    if page["withheld"] in _WITHHELD:
        notes.append(str(_WITHHELD[page["withheld"]]))
    return notes


def list_rows(rows: list[dict[str, Any]], scope: FigureScope) -> list[ListedRow]:
    """List the rows that count, and then those that another figure includes."""
    has_entries = any("value" in row or "is_replaced" in row for row in rows)
    members = scope.members if has_entries else []
    names = {member["_id"]: member["name"] for member in members}
    parents = {member.get("parent_id") for member in members}
    # Do not link to a team whose page the caller may not open.
    unlinked_ids = scope.unmanaged_team_ids({row["id"] for row in rows if row["what"] == "team"})
    listed = []
    for row in sorted(_merge_attendances(rows), key=lambda row: "is_replaced" in row):
        if "value" in row and (indicator := scope.indicators.get(row["kind"])):
            line = _entry_row(row, indicator, has_lower=row["organisation_id"] in parents)
        else:
            line = _record_row(row)
        if row["id"] in unlinked_ids:
            line = line._replace(href="")
        note = [_replacement(row, names)] if "is_replaced" in row else []
        listed.append(line._replace(details=[*line.details, *note]))
    return listed


def _merge_attendances(rows: list[dict[str, Any]]) -> list[dict[str, Any]]:
    """Add up an activity's attendances of one day, which look alike because they name nobody."""
    merged: dict[object, dict[str, Any]] = {}
    for row in rows:
        key = row["id"]
        if (
            row["what"] in ("presence", "learner")
            and "activity_id" in row
            and "is_replaced" not in row
        ):
            key = (row["what"], row["activity_id"], row["organisation_id"], row["day"])
        if key in merged:
            for name in ("people", "minutes"):
                merged[key][name] = merged[key].get(name, 0) + row.get(name, 0)
        else:
            merged[key] = dict(row)
    return [*merged.values()]


def _replacement(row: dict[str, Any], names: Mapping[str, str]) -> str:
    if not (name := names.get(row["included_in"])):
        return t("不再计入", "no longer counted")
    if row["included_in"] == row["organisation_id"]:
        return t("以本单位另一次填报为准", "replaced by another of its entries")
    return t(f"已含在{name}的数据中", f"included in {name}")


def _entry_row(row: dict[str, Any], indicator: Indicator, *, has_lower: bool) -> ListedRow:
    """Describe a reported value. A return has the period asked about, and its indicator's kind."""
    value = format_value(Decimal(row["value"]), indicator)
    if "is_replaced" in row:
        value = t(f"（{value}）", f"({value})")
    # A row with a URL comes from a return: the answer to a higher office's notice.
    meaning = indicator.kind if "url" in row else row.get("meaning")
    days = " – ".join(format_day(row[name]) for name in ("first", "day") if name in row)
    details = [
        t(*MEANINGS[meaning]) if meaning else "",
        t("含下级", "includes lower organisations") if row["is_total"] and has_lower else "",
    ]
    return ListedRow(
        row["organisation"],
        row.get("url") or _href(row),
        days,
        f"{t(*indicator.words)} {value}",
        details,
    )


def _record_row(row: dict[str, Any]) -> ListedRow:
    people = row.get("people")
    goods = [f"{name} {quantity}" for name, quantity in row.get("goods", {}).items()]
    untitled = (
        t("导入的时长", "Imported hours")
        if row.get("kind") == IMPORTED
        else str(ROW_TYPE_LABELS[row["what"]])
    )
    day = format_day(row["day"]) if row["day"] else t("日期不详", "Date unknown")
    return ListedRow(
        row.get("title") or untitled,
        _href(row),
        day,
        t("{}元", "{} yuan").format(amount(row["fen"] / 100)) if row.get("fen") else "",
        [row["organisation"], *goods],
        f"{people:,}" if people else "",
        minutes(row["minutes"]) if row.get("minutes") else "",
    )


def _href(line: dict[str, Any]) -> str:
    if "activity_id" in line:
        return f"/organise/{line['activity_id']}"
    # Drop a suffix such as "-model" or "-goods" to get the source record's id.
    return _RECORD_URLS.get(line["what"], "").format(id=line["id"].partition("-")[0])
