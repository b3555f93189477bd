"""The plan's page: its text with each item's progress.

An item without a paragraph has a placeholder block of the kind ITEM, for which a sentence is
generated. block_editor.py has the form that edits the text.
"""

from dataclasses import replace
from typing import NamedTuple

from flask import Response, request

from services.registers.context import Context
from services.registers.core.replicas.pages import selected_organisation
from services.registers.planning.plans import schemas
from services.registers.planning.plans.cases.copying import copy_plan
from services.registers.planning.plans.cases.document import editor_of
from services.registers.planning.plans.cases.items import TASKS
from services.registers.planning.plans.domain import TARGETS, document
from services.registers.planning.plans.domain.document import ITEM, NoSuchBlock, TextBlock
from services.registers.planning.plans.domain.spans import Span
from services.registers.planning.plans.pages.block_editor import (
    MODES,
    Editor,
    open_editor,
    page_url,
    save_editor,
)
from services.registers.planning.plans.pages.rows import (
    Line,
    PlanRow,
    english_unit,
    grid_of,
    plan_rows,
    style_options,
    target_name,
)
from services.registers.planning.plans.views.document import (
    Plan,
    item_sentence,
    month_options,
    plan_url,
)
from services.registers.planning.plans.views.measures import get_measures
from services.registers.planning.plans.views.ties import doubtful_ties
from services.registers.planning.plans.web import word_response
from shared.cases.display import format_state
from shared.documents.titles import break_title
from shared.language.english import agree
from shared.pages import Form, Pages, done, show, t
from shared.pages.form_data import load_query
from shared.pages.notices import Undo
from shared.storage.repeats import is_retry
from shared.web import allow, current
from shared.web.problems import language
from shared.web.revisions import lock_for_edit

HREF = "/desk/plan"
YEAR = "/<int(min=2000, max=2100):year>"


class Passage(NamedTuple):
    """Paragraphs, each of one or more lines, and the items beside them."""

    paragraphs: list[list[Line]]
    rows: list[PlanRow]

    @property
    def is_item(self) -> bool:
        return self.paragraphs[0][0].style == ITEM


class YearlyResult(NamedTuple):
    """A long-term target: its result in each year, their total by its kind, and the rate."""

    title: str
    target: str
    wanted: float
    years: list[float | None]
    total: float | None
    rate: str


class Doubt(NamedTuple):
    """A doubtful tie, with the title and the page of its item."""

    title: str
    href: str
    reason: str


def pages(context: Context) -> Pages:
    """Build the routes of the plan's page."""
    routes = Pages("plan", __name__, url_prefix=HREF)

    @routes.route("", methods=["GET", "POST"])
    @allow("organiser")
    def show_current_plan() -> Response:
        return _respond(selected_plan(context, context.today.year))

    @routes.route(YEAR, methods=["GET", "POST"])
    @allow("organiser")
    def show_plan(year: int) -> Response:
        return _respond(selected_plan(context, year))

    return routes


def selected_plan(context: Context, year: int) -> Plan:
    """Return the plan that a page's query names. Raises NoOrganisation, YearsInvalid."""
    span = Span(year, load_query(schemas.PlanArgs())["end_year"]).validated()
    return Plan(selected_organisation(context), span, current(), context)


def _respond(plan: Plan) -> Response:
    if request.args.get("format") == "docx":
        return word_response(plan)
    if request.method == "POST":
        lock_for_edit(plan.stored_id)
    mode = next((name for name in MODES if name in request.args), "")
    if not mode:
        form = Form({"organisation_id": plan.home["_id"]})
        is_done = form.sent and form.attempt(lambda: _run_action(plan))
        return form.result if is_done else _page(plan, form, None)
    editor = open_editor(plan, mode, request.args[mode])
    if editor is None:
        # The block may be gone because an earlier attempt of this same request removed it.
        if is_retry(plan.stored):
            return done(page_url(plan), "已保存。", "Saved.")
        return done(page_url(plan), NoSuchBlock.zh, NoSuchBlock.en, is_refusal=True)
    form = editor.form
    if form.sent and not form.trouble and form.attempt(lambda: save_editor(plan, editor)):
        response: Response = form.result
        return response
    return _page(plan, form, editor)


def _run_action(plan: Plan) -> Response:
    """Undo a removal or a replacement. A POST that names neither copies last year's plan."""
    if key := request.form.get("restore"):
        editor_of(plan).restore(key)
        return done(page_url(plan, key), "已恢复该段。", "Paragraph restored.")
    if "earlier" in request.form:
        editor_of(plan).restore_earlier()
        return done(
            page_url(plan),
            "已换回替换前的正文，工作事项和进展不变。",
            "The earlier text is back. Items and their progress are unchanged.",
            undo=Undo(page_url(plan), {"earlier": "1"}),
        )
    had_text = plan.has_text
    count = len(copy_plan(plan.home["_id"], plan.span.year, by=plan.by, context=plan.context))
    zh = f"已复制{count}项工作。"
    en = agree(f"{count} item[s] copied.", count)
    if not had_text and document.has_text(
        plan.context.store.plans.get(plan.home, plan.span)["blocks"]
    ):
        zh += "正文也已复制，请核对其中的年份和日期。"
        en += " The text was copied too: check its years and dates."
    if count and doubtful_ties(replace(plan, span=Span(plan.span.year - 1))):
        zh += "上年有目标的指标与正文不符，没有照搬，请核对各项目标。"
        en += " Check the targets: last year's that disagreed with their text were not kept."
    return done(page_url(plan), zh, en)


def _page(plan: Plan, form: Form, editor: Editor | None) -> Response:
    home = plan.home
    span = plan.span
    store = plan.context.store
    rows = {row.item["_id"]: row for row in plan_rows(plan)}
    groups = document.passages(plan.blocks, lambda block: bool(rows.keys() & block["item_ids"]))
    spans = [*map(Span, range(max(span.year - 1, 2000), min(span.year + 2, 2101)))]
    spans += sorted({*store.plans.long_spans(home["_id"]), span} - {*spans})
    return show(
        "plans/plan.html",
        state_of=lambda item: format_state(TASKS, item, plan.context),
        title=t("工作计划", "Work plan"),
        plan=plan,
        form=form,
        status=form.status,
        filter=Form({"organisation_id": home["_id"]}, name="filter"),
        here=page_url(plan),
        spans=[(plan_url(home["_id"], other), other.label, other == span) for other in spans],
        units=store.replicas.choices(plan.by.paths("organiser")),
        passages=[_passage(group, rows) for group in groups],
        default_title="" if plan.title_blocks else break_title(plan.default_title(language())),
        results=_yearly_results(plan),
        doubts=[] if editor else _doubts(plan),
        editor=editor,
        may_copy=not span.end_year and plan.by.reaches("coordinator", home["path"]),
        has_earlier_text=document.has_text(plan.stored["earlier_blocks"]),
        grid_of=grid_of,
        row_options=_row_options,
        styles=style_options(),
        months=month_options(),
        item_options=[(key, item["title"]) for key, item in plan.items.items()],
    )


def _doubts(plan: Plan) -> list[Doubt]:
    doubts = []
    for key, ties in doubtful_ties(plan).items():
        for progress, words, better in ties:
            tied = target_name(progress)
            zh = f"正文是“{words}”，现按“{tied}（{progress.target.unit}）”统计。"
            en = f"The text says “{words}”, but the target counts “{tied}”."
            if better:
                measure = (
                    TARGETS.get(better.key) or get_measures([better.key], plan.context)[better.key]
                )
                zh += f"建议改为“{measure.zh}”。"
                en += f" Consider “{measure.en}” instead."
            doubts.append(Doubt(plan.items[key]["title"], f"/desk/tasks/{key}", t(zh, en)))
    return doubts


def _row_options(block: TextBlock) -> list[tuple[str, str]]:
    """List a table's rows by their number and first words."""
    options = []
    for index, row in enumerate(block["rows"]):
        words = " ".join(cell["text"] for cell in row)[:20]
        options.append((str(index), t(f"第{index + 1}行 {words}", f"Row {index + 1}: {words}")))
    return options


def _passage(paragraphs: list[list[TextBlock]], rows: dict[str, PlanRow]) -> Passage:
    """Build a passage. Only its first paragraph can have items; ``rows`` has them by id."""
    first = paragraphs[0]
    own = [rows[key] for block in first for key in block["item_ids"] if key in rows]
    if first[0]["kind"] == ITEM:
        text = "".join(item_sentence(row.item, row.progress, language()) for row in own)
        return Passage([[Line(first[0], ITEM, text)]], own)
    return Passage([[*map(Line.of, blocks)] for blocks in paragraphs], own)


def _yearly_results(plan: Plan) -> list[YearlyResult]:
    return [
        YearlyResult(
            item["title"],
            target_name(progress) + t(f"（{progress.target.unit}）", suffix and f" ({suffix})"),
            progress.wanted,
            [*progress.by_year],
            progress.reached if progress.has_value else None,
            f"{progress.percent:g}%" if progress.has_value else "–",
        )
        for item, targets in plan.rows
        for progress in targets
        for suffix in [english_unit(progress).strip()]
        if progress.by_year
    ]
