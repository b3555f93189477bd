"""Read a plan into a draft, and save the reviewed draft as a plan with its items."""

from collections import defaultdict
from collections.abc import Mapping
from dataclasses import dataclass
from functools import cached_property
from itertools import islice
from typing import Any

from pymongo.client_session import ClientSession

from services.registers.context import Context
from services.registers.figures.cases.indicators import INDICATOR
from services.registers.figures.domain.indicators import Indicator
from services.registers.plans.cases.document import block_ids
from services.registers.plans.cases.items import TASKS, create_item
from services.registers.plans.domain import TARGETS, EndMonthBeforeStart, document, review
from services.registers.plans.domain.document import MAX_YEARS, Span
from services.registers.plans.domain.measures import Measure
from services.registers.plans.domain.outline import Outline, PlanUnreadable
from services.registers.plans.domain.outline_files import read_file
from services.registers.plans.domain.outline_reader import read_text
from services.registers.plans.domain.review import (
    MAX_PROPOSALS,
    ConfirmedTarget,
    Decisions,
    Draft,
    DraftSaved,
    ItemNotConfirmed,
    NoSuchProposal,
    PlanHasText,
)
from services.registers.plans.domain.targets import (
    MAX_INDICATOR_TARGETS,
    TargetRepeated,
    TooManyTargets,
    UnknownMeasure,
    counted_target,
    indicator_target,
)
from services.registers.plans.views.measures import usable_measures
from services.registers.replicas.views import resolve_organisation
from shared.cases import CaseRepository
from shared.ids import command_id, id_from
from shared.refusal import Refusal
from shared.security.auth import Identity
from shared.storage.mongo import Document
from shared.storage.repeats import is_retry

_YEARS = range(2000, 2101)
_TOO_MANY_PROPOSALS = (
    f"只列出前{MAX_PROPOSALS}项工作和目标。正文全部保留，其余可在保存后设为工作事项。",
    f"Only the first {MAX_PROPOSALS} are proposed. The text is kept whole: add the rest later.",
)


def read_plan(
    home: Document, span: Span, text: str, file: bytes | None, *, by: Identity, context: Context
) -> Draft:
    """Read a text or a file into a draft. ``span`` stands in if the plan names no year.

    Raises PlanUnreadable, OutOfScope.
    """
    by.must_reach("organiser", home["path"])
    if file is not None and text.strip():
        raise PlanUnreadable(
            field="file",
            zh="既粘贴了文字又选择了文件，请只保留一种",
            en="you have both pasted a text and chosen a file; use one of them",
        )
    outline, key = read_text(text) if file is None else read_file(file), command_id()
    stated = _stated_span(outline)
    span = stated or span
    ids = [*islice(block_ids(key), len(outline.blocks))]
    measures = [
        Measure(row.key, row.zh, row.unit, adds_up=row.kind in ("amount", "running"))
        for row in usable_measures(home, context).values()
    ]
    items, targets = review.proposals(outline, ids, stated, measures)
    notes = [[*note] for note in outline.notes]
    if len(items) < len(outline.items) or len(targets) < len(outline.targets):
        notes.append([*_TOO_MANY_PROPOSALS])
    draft = Draft(
        _id=key,
        organisation_id=home["_id"],
        year=span.year,
        end_year=span.end_year,
        is_year_stated=stated is not None,
        blocks=[*map(review.stored_block, ids, outline.blocks)],
        items=items,
        targets=targets,
        notes=notes,
        is_saved=False,
        at=context.clock(),
        commands=[],
    )
    context.store.plans.add_draft(draft)
    return draft


def _stated_span(outline: Outline) -> Span | None:
    if not outline.years:
        return None
    first, last, _ = outline.years
    is_valid = first in _YEARS and last in _YEARS and 0 <= last - first < MAX_YEARS
    return Span(first, last if last > first else None) if is_valid else None


def load_draft(
    key: str, *, by: Identity, context: Context, session: ClientSession | None = None
) -> tuple[Draft, Document]:
    """Return a draft and its organisation. Raises NoSuchDraft, OutOfScope."""
    draft = context.store.plans.draft(key, session)
    home = resolve_organisation(draft["organisation_id"], by, context=context, role="organiser")
    return draft, home


def save_review(key: str, decisions: Decisions, *, by: Identity, context: Context) -> bool:
    """Save a draft's whole text and the confirmed items. Return whether a text was replaced.

    Items that the plan already has are kept, beside their new text if they can be matched.
    Raises NoSuchDraft, DraftSaved, PlanHasText, and the errors of items and targets.
    """
    span, plans = Span.of(decisions).validated(), context.store.plans

    def write(session: ClientSession) -> bool:
        draft, home = load_draft(key, by=by, context=context, session=session)
        plan = plans.get(home, span, session)
        if is_retry(draft):
            return document.has_text(plan["earlier_blocks"])
        if draft["is_saved"]:
            raise DraftSaved
        is_replacing = document.has_text(plan["blocks"])
        if is_replacing and not decisions["replace"]:
            raise PlanHasText(field="replace", years=span.label)
        existing = review.match_existing(
            draft, plans.items(home["_id"], span, session), plan["blocks"]
        )
        _Saving(draft, decisions, existing, home, by, context, session).run()
        plan["earlier_blocks"] = plan["blocks"] if is_replacing else plan["earlier_blocks"]
        items = plans.items(home["_id"], span, session)
        plan["blocks"] = document.with_items(draft["blocks"], items)
        plans.save(plan, session)
        plans.close_draft(key, span, session)
        return is_replacing

    is_replaced: bool = context.store.transaction(write)
    return is_replaced


@dataclass
class _Saving:
    """One attempt to apply decisions: it writes the items and links them to the draft's blocks."""

    draft: Draft
    decisions: Decisions
    existing: Mapping[str, Mapping[str, Any]]
    home: Document
    by: Identity
    context: Context
    session: ClientSession

    @cached_property
    def _indicators(self) -> dict[str, Indicator]:
        return usable_measures(self.home, self.context, session=self.session)

    def run(self) -> None:
        blocks, decisions = self.draft["blocks"], self.decisions
        indexes = {block["id"]: index for index, block in enumerate(blocks)}
        for name, keys, known in (
            ("styles", decisions["styles"], indexes),
            ("items", decisions["items"], self.draft["items"]),
            ("targets", decisions["targets"], self.draft["targets"]),
        ):
            if unknown := keys.keys() - known.keys():
                raise NoSuchProposal(field=f"{name}.{min(unknown)}")
        for key, style in decisions["styles"].items():
            document.restyle(blocks[indexes[key]], style)
        if not (decisions["end_year"] or decisions["whole_year"]):
            new = (item for key, item in decisions["items"].items() if key not in self.existing)
            review.check_months(new)
        targets = self._targets()
        for key, proposal in self.draft["items"].items():
            index = indexes[proposal["block"]]
            if key in self.existing:
                blocks[index]["item_ids"].append(self._update(self.existing[key], targets[key]))
            elif key in decisions["items"]:
                values = {**targets[key], "chapter": document.chapter_at(blocks, index)}
                blocks[index]["item_ids"].append(self._create(key, values))

    def _create(self, key: str, values: Document) -> str:
        item, span = self.decisions["items"][key], Span.of(self.decisions)
        first, last = review.months_of(item)
        if last < first and not span.end_year:
            raise EndMonthBeforeStart(field=f"items.{key}.last_month")
        item_id = id_from("proposed", self.draft["_id"], key)
        values |= {"title": item["title"], "first_month": first, "last_month": last}
        create_item(item_id, values, self.home, span, self.by, self.context, self.session)
        return item_id

    def _update(self, item: Mapping[str, Any], values: Document) -> str:
        if values:
            goals = item.get("indicator_targets", {}) | values["indicator_targets"]
            tasks = CaseRepository(TASKS, self.context, self.session)
            tasks.edit(item["_id"], values | {"indicator_targets": goals}, by=self.by)
        return str(item["_id"])

    def _targets(self) -> defaultdict[str, Document]:
        """Return the field values of the confirmed targets, by the key of their item."""
        by_item: defaultdict[str, Document] = defaultdict(dict)
        for key, target in self.decisions["targets"].items():
            item_key, name = self.draft["targets"][key]["item"], f"targets.{key}"
            if item_key not in self.decisions["items"] and item_key not in self.existing:
                title = self.draft["items"][item_key]["title"]
                raise ItemNotConfirmed(field=f"{name}.measure", title=title)
            values, measure = by_item[item_key], self._measure(target, key)
            goals = values.setdefault("indicator_targets", {})
            if measure in values or measure in goals:
                raise TargetRepeated(field=f"{name}.measure")
            if measure in TARGETS:
                values[measure] = counted_target(target["amount"], f"{name}.amount")
            elif len(goals) < MAX_INDICATOR_TARGETS:
                indicator = self._indicators[measure]
                goals[measure] = indicator_target(indicator, target["amount"], f"{name}.amount")
            else:
                raise TooManyTargets(field=f"{name}.measure", limit=MAX_INDICATOR_TARGETS)
        return by_item

    def _measure(self, target: ConfirmedTarget, key: str) -> str:
        """Return a target's measure. A new indicator is defined once, however often it is named."""
        measure, new = target.get("measure", ""), target.get("new_indicator")
        if measure in TARGETS or measure in self._indicators:
            return measure
        if measure or not new:
            raise UnknownMeasure(field=f"targets.{key}.measure")
        for known in self._indicators.values():
            if (known.zh, known.unit, known.kind) == (new["name"], new["unit"], new["kind"]):
                return known.key
        indicator_id = id_from("indicator", self.draft["_id"], key)
        values = {field.stored_name: field.blank for field in INDICATOR.input_fields}
        values |= {"title": new["name"], "unit": new["unit"], "kind": new["kind"]}
        try:
            CaseRepository(INDICATOR, self.context, self.session).create(
                values | {"organisation_id": self.home["_id"]}, by=self.by, case_id=indicator_id
            )
        except Refusal as refusal:
            refusal.field = f"targets.{key}.new_indicator.name"
            raise
        self._indicators.update(
            self.context.store.indicators.get_many([indicator_id], self.session)
        )
        return indicator_id
