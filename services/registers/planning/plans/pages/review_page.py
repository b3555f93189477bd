"""Render the review of a draft: its text in passages, with the proposals beside them.

Messages and panels appear at a subject on the page: "block-<id>", "item-<key>" or "target-<key>".

The page's script sends the digests of the passages that it displays in ``shown``, so that the
response can leave out the unchanged ones.
"""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from flask import Response, request
from marshmallow import ValidationError
from werkzeug.datastructures import MultiDict

from services.registers.context import Context
from services.registers.core.figures.cases.indicators import label_indicators
from services.registers.core.figures.domain.indicators import KINDS
from services.registers.planning.plans import schemas
from services.registers.planning.plans.domain import TARGETS, document, review
from services.registers.planning.plans.domain.document import TextBlock
from services.registers.planning.plans.domain.matching import match_existing
from services.registers.planning.plans.domain.review import Draft, ProposedItem, ProposedTarget
from services.registers.planning.plans.domain.spans import Span
from services.registers.planning.plans.pages import review_form, review_tools
from services.registers.planning.plans.pages.rows import (
    Line,
    grid_of,
    style_options,
)
from services.registers.planning.plans.views.document import month_options, plan_url
from services.registers.planning.plans.views.measures import usable_measures
from shared.ids import id_from
from shared.pages import Form, show, t
from shared.pages.form_data import form_to_json
from shared.replicas.records import OrganisationReplica
from shared.web import current

TARGET_COUNTS = (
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


def show_review(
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
    existing = match_existing(draft, current_items, current_blocks)
    items_by_block = _group_items_by_block(draft, existing)
    items = [item for group in items_by_block.values() for item in group]
    blocks = draft["blocks"]
    # A message's subject is the block or item beside which it appears, if that still exists.
    subjects = [f"block-{row['id']}" for row in blocks] + [f"item-{item.key}" for item in items]
    if message and message.subject not in subjects:
        message = message._replace(subject="")
    measures = _measure_options(home, context)
    boxes = review_form.target_boxes(draft, may_define_indicators(home))
    target_keys = [key for item in items for key, _ in item.targets]
    is_long = len(draft["items"]) + len(draft["targets"]) > _MAX_FULL_MENUS
    # A passage with a suggestion, an error, open tools or a message never counts as unchanged.
    temporary = {f"block-{key}" for key in draft["similar"]} | {*map(_subject_of, form.errors)}
    temporary |= {feedback.subject for feedback in (tools, message) if feedback}
    passages = _passages(review.chosen_blocks(draft), items_by_block)
    passages = [*_with_digests(passages, form, temporary, repr((span, is_long, measures)))]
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
        counts_text=t("已勾选{items}项工作；", "Items ticked: {items}. ") + t(*TARGET_COUNTS),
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


def _with_digests(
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


def may_define_indicators(home: OrganisationReplica) -> bool:
    """Return whether the caller may create indicators for the organisation."""
    return current().reaches("coordinator", home["path"])


def _measure_options(home: OrganisationReplica, context: Context) -> list[tuple[str, str]]:
    may_define = may_define_indicators(home)
    options = [(review_form.NEW_INDICATOR, t("新建指标…", "New indicator…"))] if may_define else []
    options += [
        (key, t(f"{target.zh}（{target.unit}）", target.en.capitalize()))
        for key, target in TARGETS.items()
    ]
    return [*options, *label_indicators([*usable_measures(home, context).values()], context)]
