"""The page that shows a template with its first rows filled in, and takes each column's choices."""

from datetime import datetime
from decimal import Decimal
from typing import NamedTuple

from flask import Response, request

from services.hours.core.page_components.pages.office import OfficeContext
from services.hours.reporting.handovers import schemas, web
from services.hours.reporting.handovers.domain.columns import RENAMEABLE, Column, match_option
from services.hours.reporting.handovers.domain.contents import (
    CONTENTS,
    DATE_STYLES,
    IDENTITY_NUMBER,
    ColumnChoice,
)
from services.hours.reporting.handovers.domain.formats import FORMATS, apply_format, format_moment
from services.hours.reporting.handovers.domain.hints import Demands
from services.hours.reporting.handovers.domain.proposals import propose_format
from services.hours.reporting.handovers.domain.unused_text import (
    DOUBTS,
    describe_limit,
    describe_options,
)
from services.hours.reporting.handovers.operations.cells import RowValues
from services.hours.reporting.handovers.operations.review import Review, list_document_names
from services.hours.reporting.handovers.operations.samples import (
    EXAMPLE_MINUTES,
    SHOWN_ROWS,
    make_example_row,
    review_sample,
    review_settings,
)
from services.hours.reporting.handovers.operations.settings import save_settings
from services.hours.reporting.handovers.operations.templates import get_template
from services.hours.reporting.handovers.pages.urls import TEMPLATES_URL, template_url
from services.hours.reporting.handovers.store import Template
from services.hours.reporting.reports.domain import value_label
from shared.json_types import JsonDict
from shared.pages import EditForm, Pages, done, show, t
from shared.spreadsheets.templates.labels import complete_line
from shared.spreadsheets.templates.values import as_text
from shared.web import allow, current
from shared.web.revisions import lock_for_edit

_EXAMPLE_MOMENT = datetime(2026, 5, 4, 9, 30)  # noqa: DTZ001  only its digits are shown
_EXAMPLE_HOURS = Decimal(EXAMPLE_MINUTES) / 60


class ColumnView(NamedTuple):
    """One column's part of the page."""

    cells: list[str]
    hints: list[str]
    options: tuple[str, ...]
    formats: list[tuple[str, str]]
    our_values: list[tuple[str, str | None]]  # each with the option that it matches by itself

    @property
    def option_pairs(self) -> list[tuple[str, str]]:
        return [(option, option) for option in self.options]


def review_pages(context: OfficeContext) -> Pages:
    routes = Pages("handover_settings", __name__, url_prefix=TEMPLATES_URL)

    @routes.route("/<string:template_id>/columns", methods=["GET", "POST"])
    @allow("coordinator")
    def confirm_columns(template_id: str) -> Response:
        lock_for_edit(template_id)
        template = get_template(template_id, by=current(), context=context)
        href = template_url(template_id)
        form = _open_form(template, context)
        confirms = "preview" not in request.form

        def submit() -> None:
            body = form.load(schemas.HandoverTemplateSettings())
            _drop_outdated_choices(body, template)
            save_settings(
                template_id,
                web.to_settings(body),
                confirms=confirms,
                accepts_unused_text=body.get("accepts_unused_text"),
                by=current(),
                context=context,
            )

        if form.sent and form.attempt(submit):
            return done(href if confirms else f"{href}/columns", "模板已保存。", "Template saved.")
        return show(
            "handovers/columns.html",
            title=t("核对模板", "Check the template"),
            status=form.status,
            back=(TEMPLATES_URL, t("按模板报送时长", "Hand hours over")),
            form=form,
            record=template,
            href=href,
            columns=web.list_columns(template),
            contents=[(name, t(content.zh, content.en)) for name, content in CONTENTS.items()],
            date_styles=[(name, _show_date_style(name)) for name in DATE_STYLES],
            **_describe(
                review_sample(
                    template, web.build_figures_reader(context), by=current(), context=context
                ),
                context,
            ),
        )

    return routes


def _open_form(template: Template, context: OfficeContext) -> EditForm:
    """Return the form with the stored settings. A new doubt takes the tick off the earlier ones."""
    review = review_settings(template, by=current(), context=context)
    has_open_doubt = any(unused["reason"] in DOUBTS for unused in review.unused_text)
    choices = review.writer.template["columns"]  # without the names of departed staff
    columns = [
        {**choice, "values": _list_usable_values(choice, column)}
        for choice, column in zip(choices, review.writer.columns, strict=True)
    ]
    stored = {
        "period": "new",
        "includes_handed_over": False,
        **template,
        "columns": columns,
        "accepts_unused_text": not has_open_doubt,
    }
    names = schemas.HandoverTemplateSettings().fields
    return EditForm({name: stored[name] for name in names}, record=template)


def _list_usable_values(choice: ColumnChoice, column: Column) -> list[JsonDict]:
    """Return the stored list values, without a word that the present file's list lacks."""
    return [
        {**pair, "theirs": pair["theirs"] if column.allows(pair["theirs"]) else ""}
        for pair in choice.get("values", ())
    ]


def _drop_outdated_choices(body: JsonDict, template: Template) -> None:
    """Forget the format and list values that the page showed for a column's earlier content."""
    for chosen, stored in zip(body["columns"], template["columns"], strict=False):
        if chosen["holds"] != stored["holds"]:
            chosen.pop("format", None)
            chosen.pop("values", None)


def _describe(review: Review, context: OfficeContext) -> JsonDict:
    writer = review.writer
    rows = review.rows[:SHOWN_ROWS] or [make_example_row(writer, context)]
    layout = writer.template["layout"]
    label_rows = [row for row in writer.guidance.label_rows if row.number != layout["total_row"]]
    lines = {row.number: complete_line(row, writer.facts) for row in label_rows}
    columns = zip(writer.template["columns"], writer.columns, review.demands.columns, strict=True)
    return {
        "views": [_describe_column(*parts, rows, review) for parts in columns],
        "totals": _list_totals(review, rows) if layout["total_row"] else [],
        "row_count": len(review.rows),
        "head": [line for number, line in lines.items() if number < layout["heading_row"]],
        "foot": [line for number, line in lines.items() if number > layout["heading_row"]],
        "notes": writer.guidance.notes,
        "unused_text": review.unused_text,
        "has_doubts": any(unused["reason"] in DOUBTS for unused in review.all_unused),
    }


def _list_totals(review: Review, shown_rows: list[RowValues]) -> list[str]:
    """Return the total row's cells: the template's own text, or else the whole file's total."""
    writer = review.writer
    layout = writer.template["layout"]
    if review.rows:
        totals = writer.add_up(review.rows, review.activity_count)
    else:
        totals = writer.add_up(shown_rows, activity_count=1)
    texts = {row.number: row.texts for row in writer.guidance.label_rows}
    labels = texts.get(layout["total_row"] or 0, {})
    positions = (column["position"] for column in layout["columns"])
    return [labels.get(position) or as_text(totals.get(position)) for position in positions]


def _describe_column(
    choice: ColumnChoice, column: Column, demands: Demands, rows: list[RowValues], review: Review
) -> ColumnView:
    cells = [as_text(column.write(row)) for row in rows]
    if column.holds == IDENTITY_NUMBER:
        cells = [cell and t("（下载时填入）", "(added on download)") for cell in cells]
    hints = [*demands.hints, *map(describe_limit, column.guidance.validation.limits)]
    if column.options:
        hints.append(t("下拉选项：", "Drop-down list: ") + describe_options(column.options))
    stated = propose_format(column.holds, demands)
    patterns = dict.fromkeys(filter(None, (stated, column.format, *FORMATS.get(column.holds, ()))))
    values = _list_our_values(choice, column, review)
    return ColumnView(
        cells=cells,
        hints=hints,
        options=column.options,
        formats=[(pattern, _show_format(pattern, column.holds)) for pattern in patterns],
        our_values=[(value, match_option(value, column.options)) for value in values],
    )


def _list_our_values(choice: ColumnChoice, column: Column, review: Review) -> list[str]:
    """Return the values to choose words for. The stored ones come first, as in the form."""
    language = review.writer.language
    values = [pair["ours"] for pair in choice.get("values", ())]
    if column.holds == "identity_kind":
        values += list_document_names(language)
    elif column.holds == "sex":
        values += [value_label(sex, language) for sex in ("female", "male")]
    elif column.holds == "kind" or (column.options and column.holds in RENAMEABLE):
        texts = (as_text(row.get(column.holds)) for row in review.rows)
        values += [text for text in texts if 0 < len(text) <= schemas.MAX_VALUE_LENGTH]
    return list(dict.fromkeys(values))[: schemas.MAX_VALUES]


def _show_format(pattern: str, holds: str) -> str:
    if holds in ("hours", "year_hours"):
        return as_text(apply_format(_EXAMPLE_HOURS, pattern))
    return format_moment(_EXAMPLE_MOMENT, pattern)


def _show_date_style(name: str) -> str:
    text = DATE_STYLES[name].format(_EXAMPLE_MOMENT)
    return t(text, "In Chinese characters") if name == "chinese" else text
