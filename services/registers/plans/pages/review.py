"""The pages that take a plan's text or Word file, and review what was understood.

The review is one form, and the pressed button decides what a POST does: ``repair`` applies a
correction such as splitting an item, ``open`` shows a panel of such corrections, ``tick_all`` ticks
the proposals, and any other saves.

The page's script sends the digests of the passages that it displays in ``shown``, so that the
response can leave out the unchanged ones.

Messages and panels appear at a subject on the page: "block-<id>", "item-<key>" or "target-<key>".
"""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from functools import partial
from typing import Any, NamedTuple
from urllib.parse import parse_qsl

from flask import Response, make_response, redirect, request
from marshmallow import ValidationError
from werkzeug.datastructures import ImmutableMultiDict, MultiDict

from services.registers.context import Context
from services.registers.figures.cases.indicators import label_indicators
from services.registers.figures.domain.indicators import KINDS
from services.registers.plans import schemas
from services.registers.plans.cases.review import load_draft, read_plan, repair_draft
from services.registers.plans.cases.saving import save_review
from services.registers.plans.domain import TARGETS, document, review
from services.registers.plans.domain.document import TextBlock
from services.registers.plans.domain.outline import MAX_CHARACTERS
from services.registers.plans.domain.review import Draft, ProposedItem, ProposedTarget
from services.registers.plans.domain.spans import Span
from services.registers.plans.pages import review_form, review_tools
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
from shared.ids import id_from
from shared.pages import Form, Pages, done, fragment, show, t
from shared.pages.form_data import form_to_json
from shared.pages.notices import Undo
from shared.replicas.records import OrganisationReplica
from shared.web import allow, current

_TARGET_COUNTS = (
    "跟踪{tracked}个目标，{left}个只保留在正文中。",
    "Targets tracked: {tracked}. Left as text: {left}.",
)
_MAX_FULL_MENUS = 60
"""With more proposals, each menu holds only its chosen option until it is used."""


class Message(NamedTuple):
    """The result of a repair. It stands at ``subject``, such as "item-3", or with the questions."""

    text: str
    subject: str = ""
    is_problem: bool = False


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
    """Lines and the proposals beside them."""

    lines: list[Line]
    proposals: list[ReviewItem]
    digest: str = ""  # of all that it shows, except its fields' values
    is_unchanged: bool = False  # the script has it already, so it need not be sent again

    @property
    def subjects(self) -> set[str]:
        return {
            *(f"block-{line.block['id']}" for line in self.lines),
            *(f"item-{item.key}" for item in self.proposals),
            *(f"target-{key}" for item in self.proposals for key, _ in item.targets),
        }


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
    by = current()
    home = selected_organisation(context)
    year, end_year = (request.args.get(name, "") for name in Span._fields)
    year = year or str(context.today.year)
    form = Form({"organisation_id": home["_id"], "year": year, "end_year": end_year})

    def read() -> Draft:
        values = form.load(schemas.NewPlanDraft())
        upload = request.files.get("file")
        chosen = resolve_organisation(
            values["organisation_id"], by, context=context, role="organiser"
        )
        span = Span.of(values).validated()
        file = upload.read() if upload else None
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
    draft, home = load_draft(key, by=current(), context=context)
    form = Form()
    data = request.form
    message = None
    is_saving = form.sent and not data.keys() & {"tick_all", "open"}
    if "repair" in data:
        message = _repair(form, draft, context)
        data = data if message.is_problem else ImmutableMultiDict()  # now stored in the draft
    elif is_saving and form.attempt(lambda: _save(form, draft, home, context)):
        response: Response = form.result
        return response
    if message or form.status != 200:
        draft = context.store.plans.draft(key)
    if draft["is_saved"]:
        url = plan_url(home["_id"], Span.of(draft))
        return done(url, review.DraftSaved.zh, review.DraftSaved.en, is_refusal=True)
    # Keep only the proposals in the part of the file that the user chose as the plan.
    draft = review.chosen(draft)
    proposed = review_form.proposed_values(draft)
    # Render from these merged values, and not from the request, by treating the form as unsent.
    form.first = proposed | review_form.read_entries(draft, data)
    form.sent = False
    # The form sends the proposed years back, so that they can be told from years that the user
    # typed.
    form.first |= {f"proposed.{name}": proposed[name] for name in Span._fields}
    if "tick_all" in data:
        form.first |= dict.fromkeys(review_form.tick_names(draft, _may_define(home)), "on")
    titles = {key: form.value(f"items.{key}.title") or "…" for key in draft["items"]}
    tools = review_tools.tools_for(data.get("opened" if message else "open", ""), draft, titles)
    if tools and "only_panel" in data and data.get("revision") == str(draft["revision"]):
        return fragment("plans/review_tools.html", only_panel=tools)
    return _show_review(form, draft, home, context, tools, message)


def _save(form: Form, draft: Draft, home: OrganisationReplica, context: Context) -> Response:
    if not (draft["is_part_chosen"] or draft["is_saved"]):
        raise review.PartNotChosen(field="part")
    measures = usable_measures(home, context)
    decisions = review_form.read_decisions(form, review.chosen(draft), measures)
    url = plan_url(home["_id"], Span.of(decisions))
    tracked = len(decisions["targets"])
    total = len(review.chosen(draft)["targets"])
    zh, en = (
        text.format(tracked=tracked, left=total - tracked) if total else ""
        for text in _TARGET_COUNTS
    )
    # The result says whether an earlier text was replaced. A failure raises an error.
    if not save_review(draft["_id"], decisions, by=current(), context=context):
        return done(url, f"计划已保存。{zh}", f"Plan saved. {en}".strip())
    zh = f"已替换正文，原有工作事项和进展不变。{zh}"
    en = f"Text replaced. Items and progress were kept. {en}".strip()
    return done(url, zh, en, undo=Undo(url, {"earlier": "1"}))


def _repair(form: Form, draft: Draft, context: Context) -> Message:
    """Apply the pressed button's repair. A refusal is shown in its place, not above the page."""

    def apply() -> Message:
        repair = review_form.read_repair(request.form)
        entries = review_form.read_entries(draft, request.form)
        keep = partial(review_form.store_entries, entries, draft, repair)
        _, outcome = repair_draft(
            draft["_id"], repair, by=current(), context=context, before_storing=keep
        )
        subject = f"item-{outcome.item}" if outcome.item else f"block-{outcome.block_id}"
        return Message(t(*review_tools.CONFIRMATIONS[repair["action"]]), subject)

    if form.attempt(apply):
        message: Message = form.result
        return message
    problem = form.trouble or " ".join(text for texts in form.errors.values() for text in texts)
    form.trouble = None
    form.errors = {}
    block_id = dict(parse_qsl(request.form["repair"])).get("block_id")
    return Message(problem, f"block-{block_id}", is_problem=True)


def _entered_span(form: Form, draft: Draft) -> Span:
    """Return the years in the form, or the draft's while those are invalid."""
    schema = schemas.PlanDecisions(only=Span._fields)
    try:
        return Span.of(schema.load(form_to_json(schema, MultiDict(form.first))))
    except ValidationError:
        return Span.of(draft)


def _group_items_by_block(
    draft: Draft, existing: Mapping[str, Mapping[str, Any]]
) -> defaultdict[str, list[ReviewItem]]:
    """Return the proposed items with their targets, by the id of the block that states them.

    ``existing`` has the saved item that each proposal matches. A finished item gets no targets.
    """
    targets: defaultdict[str, list[tuple[str, ProposedTarget]]] = defaultdict(list)
    for key, target in draft["targets"].items():
        if existing.get(target["item"], {}).get("status") != "done":
            targets[target["item"]].append((key, target))
    items: defaultdict[str, list[ReviewItem]] = defaultdict(list)
    for key, proposal in draft["items"].items():
        title = existing.get(key, {}).get("title", "")
        items[proposal["block"]].append(ReviewItem(key, proposal, targets[key], title))
    return items


def _show_review(
    form: Form,
    draft: Draft,
    home: OrganisationReplica,
    context: Context,
    tools: review_tools.Tools | None,
    message: Message | None,
) -> Response:
    span = _entered_span(form, draft)
    plans = context.store.plans
    has_year = bool(form.value("year"))
    current_blocks = plans.get(home, span)["blocks"] if has_year else []
    current_items = plans.items(home["_id"], span) if has_year else []
    existing = review.match_existing(draft, current_items, current_blocks)
    items_by_block = _group_items_by_block(draft, existing)
    items = [item for group in items_by_block.values() for item in group]
    blocks = draft["blocks"]
    # A message's subject is the block or item beside which it appears, if that still exists.
    subjects = [f"block-{row['id']}" for row in blocks] + [f"item-{item.key}" for item in items]
    if message and message.subject not in subjects:
        message = message._replace(subject="")
    measures = _measure_options(home, context)
    boxes = review_form.target_boxes(draft, _may_define(home))
    target_keys = [key for item in items for key, _ in item.targets]
    is_long = len(draft["items"]) + len(draft["targets"]) > _MAX_FULL_MENUS
    # A passage with a suggestion, an error, open tools or a message never counts as unchanged.
    temporary = {f"block-{key}" for key in draft["similar"]} | {*map(_subject_of, form.errors)}
    temporary |= {feedback.subject for feedback in (tools, message) if feedback}
    passages = _passages(review.chosen_blocks(draft), items_by_block)
    passages = [*_compared(passages, form, temporary, repr((span, is_long, measures)))]
    return show(
        "plans/review.html",
        title=t("核对工作计划", "Review the plan"),
        form=form,
        status=form.status,
        home=home,
        span=span,
        is_year_stated=draft["is_year_stated"],
        notes=[t(zh, en) for zh, en in draft["notes"]],
        draft=draft,
        text_before=[*map(Line.of, blocks[: draft["first"]])],
        passages=passages,
        text_after=[*map(Line.of, blocks[draft["last"] + 1 :])],
        tools=tools,
        message=message,
        parts=review_tools.part_choices(draft),
        selection_choices=[*review_tools.selection_choices(), *review_tools.range_choices()],
        is_long=is_long,
        item_count=len(items),
        target_count=len(target_keys),
        boxes=boxes,
        counts_text=t("已勾选{items}项工作；", "Items ticked: {items}. ") + t(*_TARGET_COUNTS),
        ticked_count=sum(
            form.ticked(f"items.{item.key}.tick") for item in items if not item.existing
        ),
        tracked_count=sum(
            review_form.is_tracked(form, draft, key, boxes.get(key)) for key in target_keys
        ),
        without_months=0 if span.end_year else sum(item.lacks_months for item in items),
        unmatched=[row for item in items for row in item.targets if row[0] not in boxes],
        is_replacing=document.has_text(current_blocks),
        styles=dict(style_options()),
        months=[(str(month), label) for month, label in month_options()],
        measures=measures,
        kinds=[(kind, t(*KINDS[kind])) for kind in schemas.NEW_INDICATOR_KINDS],
        grid_of=grid_of,
        back=(plan_url(home["_id"], Span(span.year)), t("工作计划", "Work plan")),
    )


def _passages(
    blocks: Sequence[TextBlock], beside: Mapping[str, list[ReviewItem]]
) -> list[ReviewPassage]:
    groups = document.passages(blocks, lambda block: block["id"] in beside)
    return [
        ReviewPassage(
            [Line.of(block) for paragraph in group for block in paragraph],
            [item for block in group[0] for item in beside.get(block["id"], ())],
        )
        for group in groups
    ]


def _subject_of(field: str) -> str:
    """Return "item-3" for a field such as items.3.title."""
    group, _, rest = field.partition(".")
    return f"{group[:-1]}-{rest.partition('.')[0]}"


def _compared(
    passages: list[ReviewPassage], form: Form, temporary: set[str], settings: str
) -> Iterator[ReviewPassage]:
    """Give each passage a digest, and flag those that the browser already displays.

    ``temporary`` names the subjects with temporary content, such as an error. Their passages get no
    digest, so they are sent both now and next time.
    """
    sent = request.form.to_dict()
    shown = {*sent.get("shown", "").split()}
    # Digests leave out field values, so also resend a passage whose values differ from those
    # submitted. A missing checkbox is unticked, and any other missing field is unchanged.
    changed = {
        _subject_of(name)
        for name, value in form.first.items()
        if sent.get(name, "" if name.endswith((".tick", ".define")) else value) != value
    }
    for passage in passages:
        digest = "" if temporary & passage.subjects else id_from(settings, repr(passage))
        is_unchanged = digest in shown and changed.isdisjoint(passage.subjects)
        yield passage._replace(digest=digest, is_unchanged=is_unchanged)


def _may_define(home: OrganisationReplica) -> bool:
    """Return whether the caller may create indicators for the organisation."""
    return current().reaches("coordinator", home["path"])


def _measure_options(home: OrganisationReplica, context: Context) -> list[tuple[str, str]]:
    may_define = _may_define(home)
    options = [(review_form.NEW_INDICATOR, t("新建指标…", "New indicator…"))] if may_define else []
    options += [
        (key, t(f"{target.zh}（{target.unit}）", target.en.capitalize()))
        for key, target in TARGETS.items()
    ]
    return [*options, *label_indicators([*usable_measures(home, context).values()], context)]
