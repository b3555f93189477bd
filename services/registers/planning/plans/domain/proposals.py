"""Turn an outline's items and targets into a draft's proposals, and match their measures.

For example, 举办讲座30场 becomes a target of 30 in the measure "sessions". An empty measure leaves
the choice to the user. A proposal's key is its index in the outline, as a string.
"""

import re
from collections import Counter
from collections.abc import Callable, Sequence
from decimal import Decimal

from services.registers.planning.plans.domain.document import compact
from services.registers.planning.plans.domain.draft_text import DraftText
from services.registers.planning.plans.domain.measures import (
    Measure,
    is_team_in_each_village,
    match_measure,
    new_kind,
    new_name,
)
from services.registers.planning.plans.domain.outline import (
    ItemProposal,
    Outline,
    Source,
    TargetProposal,
)
from services.registers.planning.plans.domain.review import (
    MAX_PROPOSALS,
    ProposedItem,
    ProposedTarget,
    short_title,
    stated_months,
)
from services.registers.planning.plans.domain.spans import MAX_YEARS, Span
from services.registers.planning.plans.domain.target_words import sentence_before

_YEARS = range(2000, 2101)
_PER_UNIT = re.compile("每(?!年)|各")
_CHANGES = {"增长", "提高", "下降", "降低"}


def stated_span(outline: Outline) -> Span | None:
    if not outline.years:
        return None
    first, last, _ = outline.years
    is_valid = first in _YEARS and last in _YEARS and 0 <= last - first < MAX_YEARS
    return Span(first, last if last > first else None) if is_valid else None


def proposals(
    outline: Outline,
    text: DraftText,
    locate: Callable[[Source], int],
    span: Span | None,
    indicators: Sequence[Measure],
) -> tuple[dict[str, ProposedItem], dict[str, ProposedTarget]]:
    """Return an outline's items and targets by key. A target outside any item brings its own.

    ``locate`` gives a source's position in the text. ``span`` is None if the plan states no years.
    """
    items = {
        str(index): _proposed_item(item, text, locate(item.source), span)
        for index, item in enumerate(outline.items[:MAX_PROPOSALS])
    }
    targets: dict[str, ProposedTarget] = {}
    taken = set()
    clauses = Counter(target.source for target in outline.targets)
    for index, target in enumerate(outline.targets[:MAX_PROPOSALS]):
        # The target is dropped if this key is not in ``items``: "None", or an item over the limit.
        item_key = str(target.item)
        if target.item is None and len(items) < MAX_PROPOSALS:
            item_key = str(len(outline.items) + index)
            own = ItemProposal(short_title(target.source.words), target.source, target.source.block)
            items[item_key] = _proposed_item(own, text, locate(own.source), span)
        if item_key in items:
            at, start, words, _ = target.source
            sentence = sentence_before(outline.blocks[at].text, start)
            measure = match_measure(target, sentence, indicators)
            total = target
            if measure and is_team_in_each_village(target, sentence):
                villages = Decimal(measure.maximum)
                total = target._replace(amount=villages, unit=measure.unit, qualifiers=())
            proposed = _proposed_target(total, locate(target.source), item_key, span, measure)
            if clauses[target.source] > 1 or target.subject not in words:
                proposed["words"] = _own_words(target)
            if (item_key, proposed["measure"]) in taken:  # an item has one target per measure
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


def _proposed_item(
    item: ItemProposal, text: DraftText, position: int, span: Span | None
) -> ProposedItem:
    first, last = stated_months(item.months, span)
    return ProposedItem(
        block=text.blocks[text.index_at(position)]["id"],
        title=item.title,
        first_month=first,
        last_month=last,
        position=position,
        is_added=False,
    )


def _is_trackable(target: TargetProposal, span: Span | None) -> bool:
    """Return whether a target is a total for the whole organisation to reach by the plan's end."""
    is_ceiling = target.bound == "at_most"  # 不超过5%
    is_growth = target.unit in ("%", "个百分点") and not _CHANGES.isdisjoint(target.qualifiers)
    is_per_unit = any(map(_PER_UNIT.match, target.qualifiers))  # 每村1个
    last_year = span.years[-1] if span else None
    is_for_other_year = target.by_year not in (None, last_year)
    is_for_unknown_years = target.is_yearly and not span
    return not (is_ceiling or is_growth or is_per_unit or is_for_other_year or is_for_unknown_years)


def _proposed_target(
    target: TargetProposal, position: int, item_key: str, span: Span | None, measure: Measure | None
) -> ProposedTarget:
    """Build a proposal that names an existing measure, a kind of new indicator, or neither.

    The kind is "amount" for something that adds up over time, "stock" for a level such as a
    percentage, and "" if no new indicator is offered.
    """
    amount = target.amount
    unit = target.unit
    kind = "" if measure else new_kind(target)
    if not _is_trackable(target, span):
        measure = None
        kind = ""
    if measure and (measure.unit, unit) == ("万元", "元"):
        amount = amount / 10_000
        unit = measure.unit
    # 每年10期 in a plan of five years is a target of 50, if the measure adds up over the years.
    adds_up = measure.adds_up if measure else kind == "amount"
    years = len(span.years) if span and target.is_yearly and adds_up else 1
    # Point at the quantity if it occurs once in the clause, and otherwise at the whole clause.
    words = target.source.words
    quantity = target.quantity if target.quantity and words.count(target.quantity) == 1 else ""
    before = words[: words.index(quantity)]
    return ProposedTarget(
        item=item_key,
        position=position + len(compact(before)),
        length=len(compact(quantity or target.source.words)),
        words=target.source.words,
        subject=new_name(target),
        unit=unit,
        amount=float(amount * years),
        measure=measure.key if measure else "",
        new_kind=kind,
        yearly_amount=float(amount) if years > 1 else None,
    )
