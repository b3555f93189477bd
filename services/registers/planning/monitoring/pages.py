"""The monitoring table, the form for one year's values, and each indicator's pages."""

from collections.abc import Sequence
from typing import Any

from flask import Response, request
from marshmallow import Schema

from services.registers.context import Context
from services.registers.core.documents.pages import BackLink, table_response
from services.registers.core.replicas.views import resolve_organisation
from services.registers.planning.monitoring import domain, views
from services.registers.planning.monitoring.cases import MONITORED, enter_values
from services.registers.planning.monitoring.store import list_monitored
from services.registers.planning.plans.domain.spans import Span
from services.registers.planning.plans.pages.document import HREF, YEAR
from services.registers.planning.plans.schemas import PlanArgs
from services.registers.planning.plans.views.document import plan_url
from shared.cases import CaseField, CaseView, DetailRow
from shared.cases.forms import CaseForms
from shared.cases.pages import CasePages
from shared.documents.tables import Table
from shared.pages import EditForm, Form, Pages, done, show, t
from shared.pages.form_data import load_query
from shared.web import allow, current
from shared.web.problems import language
from shared.web.revisions import lock_for_edit


def _table_url(organisation_id: str, span: Span) -> str:
    return plan_url(organisation_id, span, "/monitoring")


class _FormsWithUnit(CaseForms):
    def load(self, form: Form, schema: Schema, fields: Sequence[CaseField]) -> dict[str, Any]:
        """Read each number in the unit that the same form states."""
        form.submitted = form.submitted.copy()
        for name, text in [*form.submitted.items()]:
            # A year's input is named like "yearly_values.0.value". Texts such as ≥70% become bare
            # numbers here, because the schema accepts nothing else.
            if text.strip() and name.rpartition(".")[2] in ("baseline", "target", "value"):
                unit = form.submitted.get("unit", "")
                direction = form.submitted.get("direction", "")
                amount = domain.without_bound(text, direction) if name == "target" else text
                value = domain.read_value(amount, unit, name)
                form.submitted[name] = "" if value is None else str(value)
        return super().load(form, schema, fields)


class MonitoredPages(CasePages):
    context: Context

    @property
    def forms(self) -> CaseForms:
        return _FormsWithUnit(self.case_type, self.context, current())

    def detail_context(self, case: CaseView) -> dict[str, Any]:
        sources = self.context.store.indicators.get_many(filter(None, [case["source"]]))
        label = t("取自统计指标", "Read from the indicator")
        return {
            "back": (
                _table_url(case["organisation_id"], Span.of(case)),
                t("两规监测", "Monitoring"),
            ),
            "extra_rows": [DetailRow(label, t(*row.words)) for row in sources.values()],
        }

    def after_write(self, case: CaseView) -> Response:
        return done(_table_url(case["organisation_id"], Span.of(case)), "已保存。", "Saved.")


def blueprints(context: Context) -> list[Pages]:
    routes = Pages("monitoring", __name__, url_prefix=HREF)

    @routes.get(f"{YEAR}/monitoring")
    @allow("coordinator")
    def show_table(year: int) -> Response:
        return _table_page(year, context)

    @routes.route(f"{YEAR}/monitoring/values", methods=["GET", "POST"])
    @allow("coordinator")
    def enter_year(year: int) -> Response:
        return _values_page(year, context)

    return [routes, MonitoredPages(MONITORED, context, "/desk/monitored-indicators").blueprint()]


def _table_page(year: int, context: Context) -> Response:
    """Show the plan that the query names, or else the latest that includes the year."""
    by = current()
    args = load_query(PlanArgs())
    this_year = context.today.year
    home = resolve_organisation(args["organisation_id"], by, context=context)
    records = list_monitored(context.store.database, home["_id"])
    spans = sorted({*map(Span.of, records)})
    span = Span(year, args["end_year"]).validated()
    # Link back to the plan that the user came from, before ``span`` is widened below.
    back = BackLink(plan_url(home["_id"], span), t("工作计划", "Work plan"))
    if not span.end_year:
        span = max((other for other in spans if year in other.years), default=span)
    own = [record for record in records if Span.of(record) == span]
    rows = views.monitoring_rows(own, home, by, context)
    is_excel = request.args.get("format") == "xlsx"
    title = t("两规监测", "Monitoring")
    tables = views.monitoring_tables(rows, this_year, language(), has_numbers=is_excel)
    # There is one table per span, and these rows all have the same one.
    table = tables[0] if tables else Table(title, [t("指标", "Indicator")], [])
    return table_response(
        table._replace(title=home["name"] + t("", ": ") + table.title),
        f"monitoring-{span.year}",
        back,
        "monitoring/table.html",
        home=home,
        span=span,
        spans=[(_table_url(home["_id"], other), other.label, other == span) for other in spans],
        years=[other for other in span.years if other <= this_year],
        rows=rows,
        describe_target=views.describe_target,
        describe_status=views.describe_status,
    )


def _values_page(year: int, context: Context) -> Response:
    by = current()
    home = resolve_organisation(load_query(PlanArgs())["organisation_id"], by, context=context)
    lock_for_edit(f"{home['_id']}/monitoring")
    records = views.monitored_in(home, year, context) if year <= context.today.year else []
    typed = {f"value_{row['_id']}": row for row in records if not row["source"]}
    stored = {name: domain.entered_values(row).get(year) for name, row in typed.items()}
    form = EditForm(stored)
    url = _table_url(home["_id"], Span(year))

    def save() -> None:
        values = {
            name: domain.read_value(form.submitted[name], row["unit"], name)
            for name, row in typed.items()
            if name in form.submitted  # one that was added meanwhile keeps its value
        }
        # Saving checks this too, but its error would not name this form's input.
        for name, value in values.items():
            domain.check_percentage(typed[name], value or 0, name)
        changed = {typed[name]["_id"]: new for name, new in values.items() if new != stored[name]}
        enter_values(year, changed, by, context)

    if form.sent and form.attempt(save):
        return done(url, f"已保存{year}年数值。", f"The values of {year} are saved.")
    years = {other for row in records for other in Span.of(row).years}
    return show(
        "monitoring/values.html",
        title=t(f"填写{year}年数值", f"Values of {year}"),
        status=form.status,
        back=(url, t("两规监测", "Monitoring")),
        form=form,
        home=home,
        year=year,
        years=sorted(other for other in years if other <= context.today.year),
        # Each is (input name, record, last year's value).
        inputs=[
            (name, row, domain.entered_values(row).get(year - 1)) for name, row in typed.items()
        ],
        read=[row["title"] for row in records if row["source"]],
    )
