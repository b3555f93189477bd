"""The list of registers, each with its number of records and one action."""

from dataclasses import replace
from typing import NamedTuple
from urllib.parse import urlencode

from flask import Response, request

from services.registers.context import Context
from services.registers.core.figures.domain.figures import Period, period_of
from services.registers.core.figures.domain.registers import REGISTERS_URL, ROW_COUNT
from services.registers.core.figures.views.figures import FigureScope
from services.registers.core.figures.views.opening_year import find_opening_year
from services.registers.core.replicas.pages import selected_organisation
from services.registers.records.custom_registers.cases.definitions import list_registers
from services.registers.records.custom_registers.cases.row_type import entry_paths
from services.registers.records.custom_registers.cases.rows import (
    RegisterRows,
    Selection,
    count_rows,
)
from services.registers.records.custom_registers.domain.definitions import role_for
from services.registers.reporting.logbooks.cases.catalogue import REGISTERS
from shared.fields import Words
from shared.language.english import agree
from shared.office.back_entry_links import TRAINING_URL
from shared.pages import show, t
from shared.pages.form_data import load_query
from shared.time.dates import year_in_review
from shared.web import current
from shared.web.schemas import Input, QueryNumber

HREF = "/desk/registers"
_ROWS = ("条", "row[s]")


class IndexArgs(Input):
    year = QueryNumber(load_default=None, min=2000, max=2099)


class _Description(NamedTuple):
    symbol: str
    contents: Words
    unit: Words = _ROWS
    entry_url: str = ""
    """The page on which a coordinator records what the register lists."""


class _Link(NamedTuple):
    href: str
    label: str
    symbol: str


class _Entry(NamedTuple):
    """A line of the list. ``amount`` is a text such as "12 sessions", or ""."""

    title: str
    href: str
    symbol: str
    details: list[str]
    amount: str = ""
    action: _Link | None = None
    is_retired: bool = False


_DESCRIPTIONS = {
    "activities": _Description(
        "flag",
        ("场次、受益人次和发放款物", "Sessions, people reached and aid given"),
        ("场", "session[s]"),
        "/organise/held",
    ),
    "courses": _Description(
        "mortarboard",
        ("各期培训及参训人次", "Each course and its number of learners"),
        ("期", "course[s]"),
        TRAINING_URL,
    ),
    "teams": _Description(
        "people",
        ("各队负责人和成立日期", "Leaders and founding dates"),
        ("支", "team[s]"),
        "/office/teams",
    ),
    "places": _Description(
        "house-heart",
        ("地址、示范级别和使用情况", "Addresses, model levels and use"),
        ("个", "venue[s]"),
        "/desk/places",
    ),
    "projects": _Description(
        "briefcase",
        ("起止日期、预算和合作单位", "Dates, budgets and partners"),
        ("个", "project[s]"),
        "/desk/projects",
    ),
    "honours": _Description(
        "award",
        ("获奖人、级别和授予单位", "Recipients, levels and awarding bodies"),
        ("项", "honour[s]"),
        "/office/records/honours",
    ),
    "committee": _Description(
        "person-badge",
        ("任职情况和履职次数", "Posts held and duties performed"),
        entry_url="/desk/committee",
    ),
    "families": _Description(
        "house-door",
        ("困难类型、需求和救助情况", "Hardships, needs and aid received"),
        entry_url="/desk/families",
    ),
    "children": _Description(
        "backpack",
        ("监护、就学和身体情况", "Guardians, schooling and health"),
        entry_url="/desk/families",
    ),
    "pairings": _Description(
        "link-45deg",
        ("结对双方和最近见面日期", "Who visits whom, and when they last met"),
        entry_url="/desk/pairings",
    ),
    "visits": _Description(
        "door-open",
        ("走访日期、走访人和结果", "Dates, visitors and outcomes"),
        entry_url="/desk/visits/due",
    ),
    "gifts": _Description(
        "gift", ("慰问金、物品和领取人", "Cash, goods and recipients"), entry_url="/desk/gifts"
    ),
    "distribution": _Description(
        "pen",
        ("发放时供领取人签字", "For recipients to sign at the handover"),
        entry_url="/desk/gifts",
    ),
}


def index_page(context: Context) -> Response:
    """List the registers of the chosen year, or else of the organisation's opening year."""
    by = current()
    home = selected_organisation(context)
    today = context.today
    chosen_year = load_query(IndexArgs())["year"]
    year = chosen_year or year_in_review(today)
    scope = FigureScope(home, period_of(year).until(today.isoformat()), by, context)
    counts = _count_records(scope)
    # A year with an activity has records, which spares a query.
    if not (chosen_year or counts["activities"]) and find_opening_year(home, context) != year:
        year = today.year
        scope = replace(scope, period=period_of(year).until(today.isoformat()))
        counts = _count_records(scope)
    query = {"year": str(year)} if year != today.year else {}
    if request.args.get("organisation_id"):
        query["organisation_id"] = home["_id"]
    everyday = [name for name, register in REGISTERS.items() if not register.unmasked_rows]
    confidential = [name for name in REGISTERS if name not in everyday and by.has("coordinator")]
    return show(
        "logbooks/registers.html",
        title=t("台账", "Registers"),
        home=home,
        year=year,
        years=sorted({today.year, today.year - 1, year}, reverse=True),
        everyday=[_built_in_entry(name, counts.get(name), query) for name in everyday],
        confidential=[_built_in_entry(name, counts.get(name), query) for name in confidential],
        custom=_custom_entries(period_of(year) if year < today.year else None, context),
        layouts=context.store.layouts.list_for_organisations(home["path"].strip("/").split("/")),
        can_define=by.has("coordinator"),
    )


def entry_url(name: str) -> str:
    """Return the page on which the user records what a register lists, or "" for none."""
    return _DESCRIPTIONS[name].entry_url if current().has("coordinator") else ""


def _count_records(scope: FigureScope) -> dict[str, int]:
    """Count the records of each register that shows a count."""
    return {
        name: int(register.count_records(scope) or 0)
        for name, register in REGISTERS.items()
        if register.count_records
    }


def _built_in_entry(name: str, count: int | None, query: dict[str, str]) -> _Entry:
    """Offer a register with records for download, and an empty one's first step."""
    register = REGISTERS[name]
    description = _DESCRIPTIONS[name]
    href = f"{HREF}/{name}?{urlencode(query)}".removesuffix("?")
    entry = _Entry(t(*register.title), href, description.symbol, [t(*description.contents)])
    if count is None:
        return entry
    action = None
    if count:
        as_shown = {"duties": "monthly"} if name == "activities" else {}
        file_url = f"{HREF}/{name}?{urlencode(query | as_shown | {'format': 'xlsx'})}"
        action = _Link(file_url, "Excel", "download")
    elif current().has("coordinator"):
        action = _Link(description.entry_url, t("登记", "Add"), "plus-lg")
    return entry._replace(amount=_format_count(count, description.unit), action=action)


def _custom_entries(past_year: Period | None, context: Context) -> list[_Entry]:
    """List the custom registers with all their rows, or with those that count in a past year."""
    by = current()
    registers = sorted(list_registers(by, context), key=lambda register: register["status"])
    offices = context.store.replicas.organisations({row["organisation_id"] for row in registers})
    if past_year:
        query = "?" + urlencode({"period": "_".join(past_year)})
        selection = Selection(period=past_year)
        counts = {
            register["_id"]: int(RegisterRows(register, context).totals(selection, by)[ROW_COUNT])
            for register in registers
        }
    else:
        query = ""
        counts = count_rows(registers, by, context)
    entries = []
    for register in registers:
        href = f"{REGISTERS_URL}/{register['_id']}"
        is_open = register["status"] == "open"
        can_enter = is_open and entry_paths(register, by, role_for(register), context)
        privacy = t("含个人信息", "Names people") if register["names_people"] else ""
        entries.append(
            _Entry(
                register["title"],
                href + query,
                "table",
                [offices[register["organisation_id"]]["name"], privacy],
                _format_count(counts[register["_id"]], _ROWS),
                _Link(f"{href}/new", t("登记", "Add"), "plus-lg") if can_enter else None,
                is_retired=not is_open,
            )
        )
    return entries


def _format_count(count: int, unit: Words) -> str:
    return t(f"{count:,}{unit[0]}", f"{count:,} {agree(unit[1], count)}")
