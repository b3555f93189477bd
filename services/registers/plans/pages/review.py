"""The pages that take a plan's text or Word file, and review what was understood."""

from collections import defaultdict
from collections.abc import Mapping
from typing import Any, NamedTuple

from flask import Response, make_response, redirect, request
from marshmallow import Schema, ValidationError
from werkzeug.datastructures import MultiDict

from services.registers.context import Context
from services.registers.figures.cases.indicators import label_indicators
from services.registers.figures.domain.indicators import KINDS, Indicator, parse_value
from services.registers.plans.api import schemas
from services.registers.plans.cases.review import load_draft, read_plan, save_review
from services.registers.plans.domain import TARGETS, document, review
from services.registers.plans.domain.document import Span
from services.registers.plans.domain.outline import MAX_CHARACTERS
from services.registers.plans.domain.review import Decisions, Draft, ProposedItem, ProposedTarget
from services.registers.plans.pages.document import HREF
from services.registers.plans.pages.rows import (
    Line,
    grid_of,
    style_options,
)
from services.registers.plans.views.document import month_options, plan_url
from services.registers.plans.views.measures import usable_measures
from services.registers.replicas.pages import selected_organisation
from services.registers.replicas.views import resolve_organisation
from shared.pages import Form, Pages, done, show, t
from shared.pages.form_data import form_to_json
from shared.pages.notices import Undo
from shared.refusal import Invalid
from shared.storage.mongo import Document
from shared.web import allow, current
from shared.web.problems import language

_NEW = "new"
"""The choice of measure that defines an indicator."""


class ReviewItem(NamedTuple):
    """A proposed item and its targets. ``existing`` is the title of the item that it matches."""

    key: str
    proposal: ProposedItem
    targets: list[tuple[str, ProposedTarget]]
    existing: str

    @property
    def lacks_months(self) -> bool:
        is_stated = self.proposal["first_month"] and self.proposal["last_month"]
        return not (is_stated or self.existing)


class ReviewPassage(NamedTuple):
    """Lines, each with its position in the draft, and the proposals beside them."""

    lines: list[tuple[int, Line]]
    proposals: list[ReviewItem]


def pages(context: Context) -> Pages:
    """Build the routes that import a plan."""
    routes = Pages("plan_import", __name__, url_prefix=f"{HREF}/import")

    @routes.route("", methods=["GET", "POST"])
    @allow("organiser")
    def import_plan() -> Response:
        return _import_page(context)

    @routes.route("/<string:draft_id>", methods=["GET", "POST"])
    @allow("organiser")
    def review_plan(draft_id: str) -> Response:
        return _review_page(context, draft_id)

    return routes


def _import_page(context: Context) -> Response:
    by, home = current(), selected_organisation(context)
    year, end_year = (request.args.get(name, "") for name in Span._fields)
    year = year or str(context.today.year)
    form = Form({"organisation_id": home["_id"], "year": year, "end_year": end_year})

    def read() -> Draft:
        values, upload = form.load(schemas.NewPlanDraft()), request.files.get("file")
        chosen = resolve_organisation(
            values["organisation_id"], by, context=context, role="organiser"
        )
        span, file = Span.of(values).validated(), upload.read() if upload else None
        return read_plan(chosen, span, values["text"], file, by=by, context=context)

    if form.sent and form.attempt(read):
        return make_response(redirect(f"{HREF}/import/{form.result['_id']}", 303))
    return show(
        "plans/import.html",
        title=t("导入工作计划", "Import a plan"),
        form=form,
        status=form.status,
        units=context.store.copies.choices(by.paths("organiser")),
        limit=MAX_CHARACTERS,
        back=(f"{HREF}?organisation_id={home['_id']}", t("工作计划", "Work plan")),
    )


def _review_page(context: Context, key: str) -> Response:
    by = current()
    draft, home = load_draft(key, by=by, context=context)
    form = Form(_proposed_values(draft))

    def save() -> Response:
        decisions = _decisions(form, draft, usable_measures(home, context))
        url = plan_url(home["_id"], Span.of(decisions))
        if not save_review(key, decisions, by=by, context=context):
            return done(url, "计划已保存。", "Plan saved.")
        zh, en = (
            "已替换正文，原有工作事项和进展不变。",
            "Text replaced. Items and progress were kept.",
        )
        return done(url, zh, en, undo=Undo(url, {"earlier": "1"}))

    if form.sent and "tick_all" in request.form:
        form.submitted = request.form.copy()
        for name in _tick_names(draft):
            form.submitted[name] = "on"
    elif form.sent and form.attempt(save):
        response: Response = form.result
        return response
    if draft["is_saved"]:
        url = plan_url(home["_id"], Span.of(draft))
        return done(url, review.DraftSaved.zh, review.DraftSaved.en, is_refusal=True)
    return _show_review(form, draft, home, context)


def _tick_names(draft: Draft) -> list[str]:
    """Name the checkboxes. A target that matches no measure has none, and needs a choice."""
    return [f"items.{key}.tick" for key in draft["items"]] + [
        f"targets.{key}.tick" for key, target in draft["targets"].items() if target["measure"]
    ]


def _proposed_values(draft: Draft) -> dict[str, Any]:
    targets = {
        key: {
            "amount": f"{target['amount']:f}".rstrip("0").rstrip("."),
            "measure": target["measure"],
            "new_indicator": {
                "name": target["subject"],
                "unit": target["unit"],
                "kind": target["new_kind"],
            },
        }
        for key, target in draft["targets"].items()
    }
    styles = {str(index): document.style_of(block) for index, block in enumerate(draft["blocks"])}
    return {
        **(Span.of(draft)._asdict() if draft["is_year_stated"] else {}),
        "items": draft["items"],
        "targets": targets,
        "styles": styles,
    }


def _decisions(form: Form, draft: Draft, indicators: Mapping[str, Indicator]) -> Decisions:
    """Load the ticked rows. Raises ValidationError, with the names of the form's fields."""
    data, errors = form.submitted, dict[str, Any]()

    def load(schema: Schema, body: dict[str, Any], prefix: str = "") -> Any:
        try:
            return schema.load(body)
        except ValidationError as error:
            errors.update({prefix + name: text for name, text in error.messages_dict.items()})
            return {}

    item_schema, target_schema = schemas.ConfirmedPlanItem(), schemas.ConfirmedPlanTarget()
    body = form_to_json(
        schemas.PlanDecisions(only=("year", "end_year", "replace", "whole_year")), data
    )
    body["styles"] = {
        block["id"]: style
        for index, block in enumerate(draft["blocks"])
        if (style := data.get(f"styles.{index}"))
    }
    decisions: Decisions = load(schemas.PlanDecisions(), body)
    rows = _rows_by_prefix(data)
    decisions["items"] = {
        key: load(item_schema, form_to_json(item_schema, row), f"items.{key}.")
        for key in draft["items"]
        if "tick" in (row := rows["items", key]) and "title" in row
    }
    decisions["targets"] = {}
    for key, target in draft["targets"].items():
        row = rows["targets", key]
        if "define" in row and not row.get("measure"):
            row["measure"] = _NEW
        if "tick" in row if target["measure"] else row.get("measure"):
            try:
                row["amount"] = _read_amount(row, indicators)
            except Invalid as mistake:
                errors[f"targets.{key}.amount"] = [mistake.text(language())]
                continue
            values = form_to_json(target_schema, row)
            values.pop("measure" if row.get("measure") == _NEW else "new_indicator", None)
            decisions["targets"][key] = load(target_schema, values, f"targets.{key}.")
    if errors:
        raise ValidationError(errors)
    return decisions


def _read_amount(row: Mapping[str, str], indicators: Mapping[str, Indicator]) -> str:
    """Convert a target's amount to its indicator's unit. Raises the errors of parse_value."""
    measure, text = row.get("measure", ""), row.get("amount", "")
    indicator = indicators.get(measure)
    if measure == _NEW and (unit := row.get("new_indicator.unit", "").strip()):
        indicator = Indicator("", row.get("new_indicator.name", ""), "", unit)
    return str(parse_value(indicator, text, "amount")) if indicator and text.strip() else text


def _rows_by_prefix(data: MultiDict[str, str]) -> defaultdict[tuple[str, str], MultiDict[str, str]]:
    """Group fields such as items.3.title by their list and key."""
    rows: defaultdict[tuple[str, str], MultiDict[str, str]] = defaultdict(MultiDict)
    for name, value in data.items():
        if name.count(".") > 1:
            group, key, field = name.split(".", 2)
            rows[group, key][field] = value
    return rows


def _entered_span(form: Form, draft: Draft) -> Span:
    """Return the years in the form, or the draft's while those are invalid."""
    schema = schemas.PlanDecisions(only=Span._fields)
    try:
        return Span.of(form.load(schema) if form.sent else draft)
    except ValidationError:
        return Span.of(draft)


def _show_review(form: Form, draft: Draft, home: Document, context: Context) -> Response:
    span, plans = _entered_span(form, draft), context.store.plans
    has_year = bool(form.value("year"))
    current_blocks = plans.get(home, span)["blocks"] if has_year else []
    current_items = plans.items(home["_id"], span) if has_year else []
    existing = review.match_existing(draft, current_items, current_blocks)
    targets: defaultdict[str, list[tuple[str, ProposedTarget]]] = defaultdict(list)
    for key, target in draft["targets"].items():
        if existing.get(target["item"], {}).get("status") != "done":
            targets[target["item"]].append((key, target))
    beside: defaultdict[str, list[ReviewItem]] = defaultdict(list)
    for key, proposal in draft["items"].items():
        title = existing.get(key, {}).get("title", "")
        beside[proposal["block"]].append(ReviewItem(key, proposal, targets[key], title))
    items = [item for group in beside.values() for item in group]
    return show(
        "plans/review.html",
        title=t("核对工作计划", "Review the plan"),
        form=form,
        status=form.status,
        home=home,
        span=span,
        is_year_stated=draft["is_year_stated"],
        notes=[t(zh, en) for zh, en in draft["notes"]],
        passages=_passages(draft, beside),
        item_count=len(items),
        target_count=sum(len(item.targets) for item in items),
        without_months=0 if span.end_year else sum(item.lacks_months for item in items),
        unmatched=[row for item in items for row in item.targets if not row[1]["measure"]],
        is_replacing=document.has_text(current_blocks),
        styles=style_options(),
        months=month_options(),
        measures=_measure_options(home, context),
        kinds=[(kind, t(*KINDS[kind])) for kind in schemas.NEW_INDICATOR_KINDS],
        grid_of=grid_of,
        back=(plan_url(home["_id"], Span(span.year)), t("工作计划", "Work plan")),
    )


def _passages(draft: Draft, beside: Mapping[str, list[ReviewItem]]) -> list[ReviewPassage]:
    positions = {block["id"]: index for index, block in enumerate(draft["blocks"])}
    groups = document.passages(draft["blocks"], lambda block: block["id"] in beside)
    return [
        ReviewPassage(
            [(positions[block["id"]], Line.of(block)) for blocks in group for block in blocks],
            [item for block in group[0] for item in beside.get(block["id"], ())],
        )
        for group in groups
    ]


def _measure_options(home: Document, context: Context) -> list[tuple[str, str]]:
    may_define = current().reaches("coordinator", home["path"])
    options = [(_NEW, t("新建指标…", "New indicator…"))] if may_define else []
    options += [
        (key, t(f"{target.zh}（{target.unit}）", target.en.capitalize()))
        for key, target in TARGETS.items()
    ]
    return [*options, *label_indicators([*usable_measures(home, context).values()], context)]
