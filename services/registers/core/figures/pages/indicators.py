"""The indicators of an organisation with their values (/desk/indicators), and their definitions.

An indicator with a ``register_id`` is counted from a custom register, so nobody enters its values.
The URL parameter ``fact`` is an indicator's key.
"""

from collections.abc import Sequence
from dataclasses import replace
from typing import Any, NamedTuple

from flask import Response

from services.registers.context import Context
from services.registers.core.figures.cases.indicators import INDICATOR, label_indicators
from services.registers.core.figures.domain.figures import period_of
from services.registers.core.figures.domain.indicators import INSTRUCTIONS, KINDS, Indicator
from services.registers.core.figures.domain.readings import Reading
from services.registers.core.figures.domain.registers import REGISTERS_URL
from services.registers.core.figures.pages.reported import URL as REPORTED_URL
from services.registers.core.figures.pages.rows import list_rows
from services.registers.core.figures.schemas import IndicatorValuesArgs
from services.registers.core.figures.views.entries import format_value
from services.registers.core.figures.views.figure_rows import read_figure_rows
from services.registers.core.figures.views.figures import (
    FigureScope,
    figure_api_url,
    figure_page_url,
)
from services.registers.core.figures.views.opening_year import find_opening_year
from services.registers.core.figures.views.queries import read_usable_indicators
from services.registers.core.replicas.views import resolve_organisation
from shared.cases import CaseField, CaseView, PageAction
from shared.cases.detail_rows import CaseDisplay, FieldRow
from shared.cases.pages import CasePages
from shared.cases.permissions import Permissions
from shared.pages import Form, show, t
from shared.pages.form_data import load_query
from shared.time.dates import year_in_review
from shared.web import current

URL = "/desk/indicators"
_YEARS = 8
_NO_VALUE = "–"
_LATEST_ENTRIES = 5


class IndicatorRow(NamedTuple):
    name: str
    href: str
    details: list[str]
    value: str
    earlier: str
    entries_href: str
    enter_href: str

    @property
    def is_blank(self) -> bool:
        """Whether it has no value for this period or the year before."""
        return self.value == _NO_VALUE and not self.earlier


class IndicatorPages(CasePages):
    """The case pages, with a list that also has the presets and the values."""

    detail_template = "figures/indicator.html"

    def __init__(self, context: Context) -> None:
        super().__init__(INDICATOR, context, URL)
        self._context = context

    def list_page(self) -> Response:
        args = load_query(IndicatorValuesArgs())
        by = current()
        context = self._context
        year = args["year"] or year_in_review(context.today)
        scope, readings = read_usable_indicators(args | {"year": year}, by, context)
        # A year with a value has records, which spares a query.
        is_settled = args["year"] or any(reading.value for _, reading in readings)
        if not is_settled and find_opening_year(scope.organisation, context) != year:
            year = context.today.year
            scope, readings = read_usable_indicators(args | {"year": year}, by, context)
        years = sorted({year, *range(context.today.year, context.today.year - _YEARS, -1)})
        earlier = _year_before(scope, args["half"]).readings(scope.indicators)
        rows = [
            (row, _indicator_row(row, reading, earlier[row.key], scope))
            for row, reading in readings
        ]
        selected = {"organisation_id": scope.organisation["_id"], "year": year}
        return show(
            "figures/indicators.html",
            title=t(*INDICATOR.title),
            description=t(*INDICATOR.description),
            filters=Form({**selected, "half": args["half"] or ""}),
            organisations=context.store.replicas.choices(by.paths("coordinator")),
            years=[(year, str(year)) for year in reversed(years)],
            halves=[
                ("", t("全年", "Whole year")),
                (1, t("上半年", "First half")),
                (2, t("下半年", "Second half")),
            ],
            defined=[row for indicator, row in rows if indicator.organisation_id],
            presets=[row for indicator, row in rows if not indicator.organisation_id],
            new_url=f"{URL}/new?organisation_id={scope.organisation['_id']}",
        )

    def detail_context(self, case: CaseView) -> dict[str, Any]:
        store = self._context.store.indicators
        indicator = store.get_many([case["_id"]])[case["_id"]]
        parts = store.get_many(indicator.parts) if indicator.kind == "ratio" else {}
        # Display a copy with the parts' names in place of their keys. A ratio is confidential if a
        # part is, which its own record does not say.
        described = {**case, "confidential": indicator.confidential}
        for name, part in zip(("numerator", "denominator"), parts.values(), strict=False):
            described[name] = t(*part.words)
        view = CaseView(described, case.access, case.masked)
        display = CaseDisplay(INDICATOR, view, [], URL, self.context)
        instruction = FieldRow(t("填报说明", "What to enter"), t(*INSTRUCTIONS[indicator.kind]))
        if indicator.register_id:
            text = t("按台账自动统计，无需填报。", "Nothing: it is counted from the register.")
            instruction = instruction._replace(text=text)
        return {
            "lead": [*display.lead(), instruction],
            "details": display.details(),
            "obstacle": "",  # do not warn a lower office that it cannot change the definition
            **self._this_year(indicator, case),
        }

    def _this_year(self, indicator: Indicator, case: CaseView) -> dict[str, Any]:
        """Read this year's value for the defining organisation, or else for the caller's own."""
        by = current()
        context = self._context
        key = indicator.key
        is_reached = by.reaches("coordinator", context.store.replicas.path_of(case))
        home = resolve_organisation(
            case["organisation_id"] if is_reached else None, by, context=context
        )
        year = context.today.year
        scope = FigureScope(home, period_of(year, None), by, context)
        if key not in scope.indicators:
            return {"reading": None}
        now, earlier = (each.readings([key])[key] for each in (scope, _year_before(scope, None)))
        row = _indicator_row(indicator, now, earlier, scope)
        entries = (
            read_figure_rows(scope, indicator.figure, None, _LATEST_ENTRIES)["items"]
            if row.entries_href
            else []
        )
        return {
            "reading": row,
            "reading_label": t(f"{home['name']} · {year}年", f"{home['name']} · {year}"),
            "reported": list_rows(entries, scope),
        }

    def detail_actions(self, case: CaseView, permissions: Permissions) -> Sequence[PageAction]:
        if register_id := case.get("register_id"):
            href = f"{REGISTERS_URL}/{register_id}"
            return [PageAction(t("查看台账", "View register"), href, "table", is_primary=True)]
        if case["kind"] == "ratio" or case["status"] == "retired":
            return ()
        href = f"{REPORTED_URL}/new?fact={case['_id']}"
        return [PageAction(t("填报", "Enter a value"), href, "plus-lg", is_primary=True)]

    def rare_transitions(self, case: CaseView) -> tuple[str, ...]:
        return ("retire",)

    def show_form(
        self, form: Form, title: str, fields: Sequence[CaseField], key: str = "", **variables: Any
    ) -> Response:
        """Keep offering a ratio's parts after they have been retired."""
        stored = filter(None, (form.first.get(name) for name in ("numerator", "denominator")))
        parts = self._context.store.indicators.get_many(stored if key else ()).values()
        retired = label_indicators([part for part in parts if part.is_retired], self._context)
        shown = [_with_options(field, retired) for field in fields]
        return super().show_form(form, title, shown, key, **variables)


def _with_options(field: CaseField, extra: Sequence[tuple[str, str]]) -> CaseField:
    if (options := field.options) is None:
        return field
    return replace(field, options=lambda by, context: [*options(by, context), *extra])


def _year_before(scope: FigureScope, half: int | None) -> FigureScope:
    period = period_of(int(scope.period.first[:4]) - 1, half)
    return FigureScope(scope.organisation, period, scope.by, scope.context)


def _indicator_row(
    indicator: Indicator, reading: Reading, earlier: Reading, scope: FigureScope
) -> IndicatorRow:
    # Only the organisation's own coordinators may list a confidential indicator's entries.
    is_listable = reading.value is not None and scope.can_list(indicator.figure)
    takes_values = indicator.kind != "ratio" and not (indicator.is_retired or indicator.register_id)
    query = f"organisation_id={scope.organisation['_id']}&fact={indicator.key}"
    entries_href = figure_page_url(figure_api_url(indicator.figure, scope))
    return IndicatorRow(
        name=t(*indicator.words),
        href=f"{URL}/{indicator.key}" if indicator.organisation_id else "",
        details=[
            t(*KINDS[indicator.kind]),
            t("按记录自动统计", "Counted from records") if is_listable and reading.recorded else "",
            t("保密", "Confidential") if indicator.confidential else "",
            t("已停用", "Retired") if indicator.is_retired else "",
        ],
        value=_describe(reading, indicator),
        earlier="" if earlier.value is None else format_value(earlier.value, indicator),
        entries_href=entries_href if is_listable else "",
        enter_href=f"{REPORTED_URL}/new?{query}" if takes_values else "",
    )


def _describe(reading: Reading, indicator: Indicator) -> str:
    if reading.is_suppressed and reading.own_value is not None:
        own = format_value(reading.own_value, indicator)
        return t(
            f"本级填报{own}；为保护当事人，合计不公开",
            f"Entered here: {own}. The total is withheld to protect the people concerned",
        )
    if reading.is_suppressed:
        return t("为保护当事人，不公开", "Withheld to protect the people concerned")
    # The second half-year is the year's total less June's, which is missing or larger.
    if reading.is_unknown:
        return t(
            "算不出下半年的数，请核对上半年的填报",
            "Cannot be calculated: check the first half-year's entries",
        )
    return _NO_VALUE if reading.value is None else format_value(reading.value, indicator)
