"""A plan under review: the proposals read from its text, and a coordinator's decisions on them."""

import re
from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from datetime import datetime
from typing import Any, NotRequired, TypedDict

from services.registers.plans.domain.document import (
    Span,
    TableCell,
    TextBlock,
    full_text,
    new_block,
    visible,
)
from services.registers.plans.domain.measures import (
    Measure,
    Wording,
    match_measure,
    new_kind,
    new_name,
)
from services.registers.plans.domain.outline import (
    MAX_TITLE_LENGTH,
    Block,
    ItemProposal,
    Outline,
    TargetProposal,
)
from shared.refusal import Conflict, Invalid, NotFound

MAX_PROPOSALS = 500
"""The most items, and the most targets, of one review. Its form must fit into one request."""
_PER_UNIT = re.compile("每(?!年)|各")
_CHANGES = {"增长", "提高", "下降", "降低"}
_CLAUSE_END = re.compile(r"[，。；：！？\n]|[,.;:] ")


class NoSuchDraft(NotFound):
    """Raised when a review is unknown or has expired."""

    zh = "这份待核对的计划不存在或已过期，请重新粘贴或上传。"
    en = "This review does not exist or has expired. Paste or upload the plan again."


class DraftSaved(Conflict):
    """Raised when a review has already been saved as a plan."""

    zh = "这份计划已经保存，请在计划页面上修改。"
    en = "This plan has already been saved. Edit it on its page."


class PlanHasText(Conflict):
    """Raised when saving would replace a plan's text without consent."""

    zh = "{years}年已有计划正文。请确认是否替换，或另选年度。"
    en = "The {years} plan already has a text. Confirm that you want to replace it, or pick a year."


class MonthsMissing(Invalid):
    """Raised when confirmed items state no months."""

    zh = "有{count}项工作的起止月份不全，如“{title}”。请选择月份，或确认按年初至年底安排。"
    en = (
        "Items without a start or end month: {count}, such as “{title}”. "
        "Choose their months, or confirm January and December."
    )


class NoSuchProposal(Invalid):
    """Raised when a decision names something that the review does not contain."""

    zh = "这份计划中没有这一项。"
    en = "The review has no such entry."


class ItemNotConfirmed(Invalid):
    """Raised when a target is confirmed but its item is not."""

    zh = "请同时勾选工作事项“{title}”，或不列入它的目标。"
    en = "Also tick the item “{title}”, or leave its target out."


class ProposedItem(TypedDict):
    """A proposed item beside the block with the id ``block``. Months are None unless stated."""

    block: str
    title: str
    first_month: int | None
    last_month: int | None


class ProposedTarget(TypedDict):
    """A proposed target of the item with the key ``item``.

    ``measure`` is a key of TARGETS or of an indicator, or empty if none clearly fits.
    ``new_kind`` is then the kind of an indicator named ``subject``, if one could be defined.
    ``yearly_amount`` is the stated amount if ``amount`` multiplies it by the plan's years.
    """

    item: str
    words: str
    subject: str
    unit: str
    amount: float
    measure: str
    new_kind: str
    yearly_amount: float | None


class Draft(TypedDict):
    """A plan that was read and awaits its review."""

    _id: str
    organisation_id: str
    year: int
    end_year: int | None
    is_year_stated: bool
    blocks: list[TextBlock]
    items: dict[str, ProposedItem]
    targets: dict[str, ProposedTarget]
    notes: list[list[str]]
    is_saved: bool
    at: datetime
    commands: list[str]


class ConfirmedItem(TypedDict):
    title: str
    first_month: int | None
    last_month: int | None


class NewIndicator(TypedDict):
    name: str
    unit: str
    kind: str


class ConfirmedTarget(TypedDict):
    """A target in one of the existing measures, or in an indicator that saving defines."""

    amount: float
    measure: NotRequired[str]
    new_indicator: NotRequired[NewIndicator]


class Decisions(TypedDict):
    """The result of a review. Proposals that it does not name remain plain text."""

    year: int
    end_year: int | None
    replace: bool
    whole_year: bool
    styles: dict[str, str]
    items: dict[str, ConfirmedItem]
    targets: dict[str, ConfirmedTarget]


def stored_block(key: str, block: Block) -> TextBlock:
    stored = new_block(key, block.kind, block.text)
    stored["marker"], stored["level"] = block.marker, block.level
    stored["is_run_in"] = block.is_run_in
    stored["rows"] = [
        [TableCell(text=cell.text, columns=cell.columns, rows=cell.rows) for cell in row]
        for row in block.rows
    ]
    return stored


def short_title(text: str) -> str:
    """Return the first clause of a text, as the starting point for an item's title."""
    return _CLAUSE_END.split(text.strip(), maxsplit=1)[0][:MAX_TITLE_LENGTH] or text[:1]


def proposals(
    outline: Outline, block_ids: Sequence[str], span: Span | None, indicators: Sequence[Measure]
) -> tuple[dict[str, ProposedItem], dict[str, ProposedTarget]]:
    """Return an outline's items and targets by key. A target outside any item brings its own.

    ``span`` is None if the plan states no years.
    """
    items = {
        str(index): _proposed_item(item, block_ids, span)
        for index, item in enumerate(outline.items[:MAX_PROPOSALS])
    }
    targets: dict[str, ProposedTarget] = {}
    taken, clauses = set(), Counter(target.source for target in outline.targets)
    for index, target in enumerate(outline.targets[:MAX_PROPOSALS]):
        item_key = str(target.item)
        if target.item is None and len(items) < MAX_PROPOSALS:
            item_key = str(len(outline.items) + index)
            own = ItemProposal(short_title(target.source.words), target.source, target.source.block)
            items[item_key] = _proposed_item(own, block_ids, span)
        if item_key in items:
            at, start, words, _ = target.source
            sentence = outline.blocks[at].text[max(start - 80, 0) : start].rpartition("。")[2]
            is_named = clauses[target.source] == 1 and target.subject in words
            own_words = words if is_named else target.subject
            measure = match_measure(target, Wording(own_words, sentence + words), indicators)
            proposed = _proposed_target(target, item_key, span, measure)
            if not is_named:
                proposed["words"] = _own_words(target)
            if (item_key, proposed["measure"]) in taken:  # it may be a part of the first
                proposed["measure"] = ""
            taken.add((item_key, proposed["measure"]))
            targets[str(index)] = proposed
    return items, targets


def _own_words(target: TargetProposal) -> str:
    """Name a target whose clause states other targets too, or does not say what is counted."""
    if not target.unit:  # an English quantity includes its noun
        return target.quantity
    qualifiers = "".join(word for word in target.qualifiers if word not in target.quantity)
    return f"{target.subject} {qualifiers}{target.quantity}".strip()


def _proposed_item(item: ItemProposal, block_ids: Sequence[str], span: Span | None) -> ProposedItem:
    years = (None, span and span.year)
    months = item.months if item.months and item.months.year in years else None
    return ProposedItem(
        block=block_ids[item.source.block],
        title=item.title,
        first_month=months.first if months else None,
        last_month=months.last if months and not months.ends_next_year else None,
    )


def _proposed_target(
    target: TargetProposal, item_key: str, span: Span | None, measure: Measure | None
) -> ProposedTarget:
    amount, unit = target.amount, target.unit
    kind = "" if measure else new_kind(target)
    is_other_period = target.by_year not in (None, span and span.years[-1])
    is_share = any(map(_PER_UNIT.match, target.qualifiers))
    is_growth = unit in ("%", "个百分点") and not _CHANGES.isdisjoint(target.qualifiers)
    is_partial = is_share or is_other_period or (target.is_yearly and not span)
    if target.bound == "at_most" or is_growth or is_partial:
        measure, kind = None, ""
    if measure and (measure.unit, unit) == ("万元", "元"):
        amount, unit = amount / 10_000, measure.unit
    adds_up = measure.adds_up if measure else kind == "amount"
    years = len(span.years) if span and target.is_yearly and adds_up else 1
    return ProposedTarget(
        item=item_key,
        words=target.source.words,
        subject=new_name(target),
        unit=unit,
        amount=float(amount * years),
        measure=measure.key if measure else "",
        new_kind=kind,
        yearly_amount=float(amount) if years > 1 else None,
    )


def match_existing(
    draft: Draft, items: Sequence[Mapping[str, Any]], current: Iterable[TextBlock]
) -> dict[str, Mapping[str, Any]]:
    """Pair proposals with the plan's items: by their title, or else by their unchanged text."""
    unmatched, matches = [*items], {}
    texts = {key: _wording(block) for block in visible(current) for key in block["item_ids"]}
    new_texts = {block["id"]: _wording(block) for block in draft["blocks"]}
    for by_title in (True, False):
        for key, proposal in draft["items"].items():
            wanted = proposal["title"] if by_title else new_texts[proposal["block"]]
            for item in () if key in matches else unmatched:
                if wanted == (item["title"] if by_title else texts.get(item["_id"])):
                    matches[key] = item
                    unmatched.remove(item)
                    break
    return matches


def _wording(block: TextBlock) -> str:
    """Return a block's text without its number, which a revision may change."""
    return block["text"] or full_text(block)


def months_of(item: ConfirmedItem) -> tuple[int, int]:
    """Return an item's months, with January and December for those that it leaves open."""
    return item["first_month"] or 1, item["last_month"] or 12


def check_months(items: Iterable[ConfirmedItem]) -> None:
    """Require every item to state both months. Raises MonthsMissing."""
    if titles := [row["title"] for row in items if not (row["first_month"] and row["last_month"])]:
        raise MonthsMissing(field="whole_year", count=len(titles), title=titles[0])
