"""The sheet that takes all of an organisation's typed figures at once (/desk/reported/sheet).

Each figure runs from 1 January, so one that is typed again replaces the earlier one. A row's fields
are named "number-", "includes-" and "reduced-", followed by the indicator's key.
"""

from datetime import date
from decimal import Decimal
from functools import cached_property
from typing import NamedTuple

from flask import Response

from services.registers.context import Context
from services.registers.core.figures.cases.reported import REPORTED, restate_figures
from services.registers.core.figures.domain.errors import RunningTotalFalls, SheetEmpty
from services.registers.core.figures.domain.figures import Period, period_of
from services.registers.core.figures.domain.indicators import Indicator, parse_value
from services.registers.core.figures.pages.reported import (
    INCLUDES,
    SHEET_URL,
    URL,
    check_total,
    is_total,
    recent_mergers,
)
from services.registers.core.figures.schemas import IndicatorValuesArgs
from services.registers.core.figures.views.entries import format_value
from services.registers.core.figures.views.indicators import usable_indicators
from services.registers.core.figures.views.overlaps import Overlap, find_overlaps
from services.registers.core.replicas.views import resolve_organisation
from shared.cases import Record, schemas
from shared.cases.forms import CaseForms
from shared.language.english import agree
from shared.pages import Form, Pages, done, show, t
from shared.pages.form_data import load_query
from shared.pages.notices import NextStep
from shared.refusal import Invalid
from shared.time.dates import year_in_review
from shared.web import allow, current
from shared.web.problems import language

_YEARS = 8


class SheetRow(NamedTuple):
    """An indicator's input. ``question`` names the figure that others already have, if any."""

    key: str
    label: str
    hint: str
    question: str
    asks_to_confirm: bool


def pages(context: Context) -> Pages:
    routes = Pages("figure_sheet", __name__, url_prefix=SHEET_URL)

    @routes.route("", methods=["GET", "POST"])
    @allow("coordinator")
    def enter_figures() -> Response:
        """Show the sheet, or save its figures."""
        sheet = _Sheet(context)
        form = Form()
        if not (form.sent and form.attempt(lambda: sheet.save(form))):
            return sheet.render(form)
        count = form.result
        return done(
            f"{SHEET_URL}?year={sheet.year}&{sheet.query}",
            f"已保存{count}项数据。",
            agree(f"{count} figure[s] saved.", count),
            next_step=NextStep(
                f"/desk/report/{sheet.year}?{sheet.query}", "查看工作总结", "Open the work report"
            ),
        )

    return routes


class _Sheet:
    """The sheet of the requested organisation, for a year or its first half."""

    def __init__(self, context: Context) -> None:
        args = load_query(IndicatorValuesArgs())
        today = context.today
        self._context = context
        self._home = resolve_organisation(args["organisation_id"], current(), context=context)
        self.year: int = min(args["year"] or year_in_review(today), today.year)
        self._half = 1 if args["half"] == 1 else None
        self._period = period_of(self.year, self._half)
        self._settings = REPORTED.form_settings(self._home["path"], context)
        self._forms = CaseForms(REPORTED, context, current())

    @property
    def query(self) -> str:
        return f"organisation_id={self._home['_id']}" + ("&half=1" if self._half else "")

    @cached_property
    def _indicators(self) -> list[Indicator]:
        """List the office's own indicators before the presets, without the computed ones."""
        usable = usable_indicators(self._home, self._context).values()
        typed = (row for row in usable if row.kind != "ratio" and not row.register_id)
        return sorted(typed, key=lambda row: (not row.organisation_id, row.confidential))

    @cached_property
    def _overlaps(self) -> dict[str, Overlap]:
        return find_overlaps(self._indicators, self._home, self._period, current(), self._context)

    @property
    def _until_today(self) -> Period:
        return self._period.until(self._context.today.isoformat())

    def save(self, form: Form) -> int:
        """Save the filled rows, unless one has an error, and return their number."""
        filled = [row for row in self._indicators if form.value(f"number-{row.key}").strip()]
        if not filled:
            raise SheetEmpty
        entries = []
        for indicator in filled:
            try:
                entries.append(self._load_row(form, indicator))
            except Invalid as error:
                form.wrong(error.field or "", error.text(language()))
        source = self._load_source(form, filled[0])
        if not form.errors:
            restate_figures([{**source, **entry} for entry in entries], current(), self._context)
        return len(entries)

    def _load_row(self, form: Form, indicator: Indicator) -> Record:
        key = indicator.key
        value = parse_value(indicator, form.value(f"number-{key}"), f"number-{key}")
        overlap = self._overlaps[key]
        includes = self._load_answer(form, indicator)
        is_reduced = form.ticked(f"reduced-{key}")
        if includes and not is_reduced:
            check_total(value, overlap, indicator, f"number-{key}")
            self._check_first_half(value, indicator)
        # A confidential total must cover whole half-years. Later records add to any other figure.
        period = self._period if indicator.confidential else self._until_today
        return {
            "fact": key,
            "number": str(value),
            "day": period.last,
            "meaning": "stock" if indicator.kind == "stock" else "running",
            "is_total": includes,
            "is_reduced": is_reduced,
        }

    def _check_first_half(self, value: Decimal, indicator: Indicator) -> None:
        """Raise RunningTotalFalls if a year's total is less than her figure for its first half."""
        half = period_of(self.year, 1)
        if indicator.kind == "stock" or self._until_today.last <= half.last:
            return
        overlaps = find_overlaps([indicator], self._home, half, current(), self._context)
        if (own := overlaps[indicator.key].own) and value < own:
            raise RunningTotalFalls(field=f"number-{indicator.key}", day=half.last, value=str(own))

    def _load_answer(self, form: Form, indicator: Indicator) -> bool:
        """Read whether a figure includes the others. It is the whole total if there are none.

        A confidential figure may have parts that are withheld, so it always needs an answer.
        """
        overlap = self._overlaps[indicator.key]
        if not (overlap.others or indicator.confidential):
            return overlap.is_possible
        question = f"includes-{indicator.key}" if overlap.others else INCLUDES.name
        return is_total(form.value(question), overlap, indicator, question)

    def _load_source(self, form: Form, indicator: Indicator) -> Record:
        """Validate what all entries share, with the office's own fields, as a single entry's."""
        single = Form()
        single.submitted = form.submitted.copy()
        single.submitted["organisation_id"] = self._home["_id"]
        single.submitted["fact"] = indicator.key
        single.submitted["number"] = "0"
        single.submitted["day"] = self._period.last
        schema = schemas.create_schema(REPORTED, self._settings)
        return self._forms.load(single, schema, REPORTED.input_fields)

    def render(self, form: Form) -> Response:
        context = self._context
        rows = [self._describe(indicator, form) for indicator in self._indicators]
        for row in rows:
            form.error_labels |= {f"{name}-{row.key}": row.label for name in ("number", "includes")}
        source = [field for field in REPORTED.input_fields if field.name == "paper"]
        years = sorted({self.year, *range(context.today.year, context.today.year - _YEARS, -1)})
        selected = {
            "organisation_id": self._home["_id"],
            "year": self.year,
            "half": self._half or "",
        }
        return show(
            "figures/figure_sheet.html",
            title=t("一表填报", "Enter several figures"),
            status=form.status,
            back=(URL, t("填报数据", "Reported figures")),
            form=form,
            rows=rows,
            last_day=date.fromisoformat(self._until_today.last),
            answers=[(value, t(*label)) for value, label in INCLUDES.choices.items()],
            asks_coverage=INCLUDES.name in form.errors or bool(form.value(INCLUDES.name)),
            controls=self._forms.controls(self._settings.form_fields(source)),
            mergers=recent_mergers(current(), context),
            filters=Form(selected, name="period"),
            organisations=context.store.replicas.choices(current().paths("coordinator")),
            years=[(year, str(year)) for year in reversed(years)],
            halves=[("", t("全年", "Whole year")), (1, t("上半年", "First half"))],
        )

    def _describe(self, indicator: Indicator, form: Form) -> SheetRow:
        key = indicator.key
        _, others, own = self._overlaps[key]
        unit = indicator.suffixes[1].strip()
        hints = []
        if indicator.kind == "stock":
            hints.append(t("填期末实有数。", "How many there are at the end."))
        if own is not None:
            entered = format_value(own, indicator)
            hints.append(
                t(f"已填报{entered}，再填则以新数为准。", f"A new figure replaces your {entered}.")
            )
        question = ""
        if others:
            known = format_value(others, indicator)
            question = t(
                f"下级和系统记录已有{known}，您填的数是否已包含？",
                f"Lower organisations and the records give {known}. Does yours include that?",
            )
        return SheetRow(
            key=key,
            label=t(
                f"{indicator.zh}（{indicator.unit}）", indicator.words[1] + (unit and f" ({unit})")
            ),
            hint=t("", " ").join(hints),
            question=question,
            asks_to_confirm=f"number-{key}" in form.errors or form.ticked(f"reduced-{key}"),
        )
