"""Save a reviewed draft as a plan with its items: prepare everything, then store it at once.

The writes are prepared outside the transaction. If what they rely on has changed by the commit,
BatchOutdatedError makes ``retry_outdated`` start again.

A proposal's key is valid only within the draft, and is not the saved item's id. Its ``position`` is
an offset in the text, whereas a saved item's is its sort key. In the decisions, ``only_part`` saves
just the chosen range, and ``whole_year`` accepts January and December for missing months.
"""

from collections import defaultdict
from collections.abc import Mapping
from functools import partial
from typing import Any, cast

from pymongo.client_session import ClientSession

from services.registers.context import Context
from services.registers.core.figures.cases.indicators import INDICATOR, check_new_names
from services.registers.core.figures.domain.indicators import Indicator, IndicatorKind
from services.registers.planning.plans.cases.document import block_ids
from services.registers.planning.plans.cases.items import TASKS, new_item_values
from services.registers.planning.plans.cases.review import load_draft
from services.registers.planning.plans.domain import (
    TARGETS,
    EndMonthBeforeStart,
    document,
    item_blocks,
    review,
)
from services.registers.planning.plans.domain.draft_text import DraftText, cut_at_added_items
from services.registers.planning.plans.domain.item_text import text_of_item
from services.registers.planning.plans.domain.matching import match_existing
from services.registers.planning.plans.domain.review import (
    ConfirmedTarget,
    Decisions,
    Draft,
    ItemNotConfirmed,
    NoSuchProposal,
    PlanHasText,
)
from services.registers.planning.plans.domain.spans import Span
from services.registers.planning.plans.domain.targets import (
    MAX_INDICATOR_TARGETS,
    TargetRepeated,
    TooManyTargets,
    UnknownMeasure,
    counted_target,
    indicator_target,
)
from services.registers.planning.plans.store import new_position
from services.registers.planning.plans.views.measures import usable_measures
from shared.cases import CaseRepository
from shared.cases.batches import BatchOutdatedError, CaseBatch, Write, retry_outdated
from shared.ids import id_from
from shared.refusal import Refusal
from shared.replicas.records import OrganisationReplica
from shared.security.auth import Identity
from shared.storage.mongo import Document
from shared.storage.repeats import is_retry

_MAX_IMPORTED_TEXT = 500


def save_review(key: str, decisions: Decisions, *, by: Identity, context: Context) -> bool:
    """Save a draft's text and the confirmed items. Return whether a text was replaced.

    Items that the plan already has are kept, beside their new text if they can be matched.
    Raises NoSuchDraft, DraftSaved, DraftChanged, PlanHasText, and the errors of items and targets.
    """
    span = Span.of(decisions).validated()
    plans = context.store.plans

    def attempt() -> bool:
        draft, home = load_draft(key, by=by, context=context)
        if is_retry(draft):
            return document.has_text(plans.get(home, span)["earlier_blocks"])
        review.check_open(draft, decisions["revision"])
        try:
            return _Saving(review.chosen(draft), decisions, home, by, context).run()
        except Refusal:
            if plans.draft(key)["is_saved"]:  # by the other request of a double submit
                raise BatchOutdatedError from None
            raise

    return retry_outdated(attempt)


class _Saving:
    """One attempt to apply decisions: it writes the items and links them to the draft's blocks."""

    def __init__(
        self,
        draft: Draft,
        decisions: Decisions,
        home: OrganisationReplica,
        by: Identity,
        context: Context,
    ) -> None:
        self.draft = draft
        self.decisions = decisions
        self.span = Span.of(decisions)
        self.home = home
        self.by = by
        self.context = context
        self._current_text = context.store.plans.get(home, self.span)["blocks"]
        self._current_items = context.store.plans.items(home["_id"], self.span)
        # The plan's stored items that match a proposal, by the proposal's key.
        self._existing = match_existing(draft, self._current_items, self._current_text)
        self._indicators = usable_measures(home, context)
        self._new_indicators: dict[str, Indicator] = {}  # by the field that names it
        # The indicators that targets name, by key, as they were when the amounts were read.
        self._used: dict[str, Indicator] = {}

    def run(self) -> bool:
        is_replacing = document.has_text(self._current_text)
        if is_replacing and not self.decisions["replace"]:
            raise PlanHasText(field="replace", years=self.span.label)
        self._check_decisions()
        # Must come first: it also fills ``_new_indicators`` and ``_used``.
        writes = self._link_items()
        definitions = {
            row.key: partial(self._define, row, field)
            for field, row in self._new_indicators.items()
        }
        indicators = CaseBatch(INDICATOR, self.context, definitions)
        items = CaseBatch(TASKS, self.context, writes)
        self.context.store.transaction(partial(self._commit, indicators, items))
        return is_replacing

    def _commit(self, indicators: CaseBatch, items: CaseBatch, session: ClientSession) -> None:
        """Store the plan, with a number of commands that does not depend on its size."""
        store = self.context.store
        plans = self.context.store.plans
        home = self.home
        draft = plans.draft(self.draft["_id"], session)
        plan = plans.get(home, self.span, session)
        if (
            draft["is_saved"]
            or draft["revision"] != self.draft["revision"]
            or plan["blocks"] != self._current_text
            or plans.items(home["_id"], self.span, session) != self._current_items
            or store.replicas.known_organisation(home["_id"])["path"] != home["path"]
        ):
            raise BatchOutdatedError
        plans.close_draft(draft["_id"], self.span, session)
        if names := {field: row.zh for field, row in self._new_indicators.items()}:
            check_new_names(names, home["path"], self.context, session)
            indicators.commit(session)
        for key, stored in store.indicators.get_many(self._used, session).items():
            if (stored.unit, stored.kind) != (self._used[key].unit, self._used[key].kind):
                raise BatchOutdatedError
        store.indicators.set_used(self._used, session)
        items.commit(session)
        if document.has_text(plan["blocks"]):
            # Keep the replaced text, so that the user can restore it.
            plan["earlier_blocks"] = plan["blocks"]
        is_cut = self.decisions["only_part"]
        blocks = review.chosen_blocks(self.draft) if is_cut else self.draft["blocks"]
        plan["blocks"] = item_blocks.with_items(
            blocks, plans.items(home["_id"], self.span, session)
        )
        plans.save(plan, session)

    def _check_decisions(self) -> None:
        decisions = self.decisions
        for name, keys, known in (
            ("styles", decisions["styles"], [block["id"] for block in self.draft["blocks"]]),
            ("items", decisions["items"], self.draft["items"]),
            ("targets", decisions["targets"], self.draft["targets"]),
        ):
            if unknown := keys.keys() - {*known}:
                raise NoSuchProposal(field=f"{name}.{min(unknown)}")
        if not (decisions["end_year"] or decisions["whole_year"]):
            new = (item for key, item in decisions["items"].items() if key not in self._existing)
            review.check_months(new)

    def _link_items(self) -> dict[str, Write]:
        """Put the items' ids into the draft's blocks, and return the writes of those items."""
        draft = self.draft
        targets = self._targets()
        for block in draft["blocks"]:
            if style := self.decisions["styles"].get(block["id"]):
                document.restyle(block, style)
        keys = [key for key in draft["items"] if self._is_confirmed(key)]
        # This splits paragraphs at items that the user added, so it must precede the indexes.
        cut_at_added_items(draft, keys, block_ids(f"{draft['_id']} cut"))
        blocks = review.chosen_blocks(draft)
        now = self.context.clock()
        indexes = {block["id"]: index for index, block in enumerate(blocks)}
        count = self.context.store.plans.count_items(self.home["_id"], self.span.year)
        writes: dict[str, Write] = {}
        new_items: dict[str, tuple[str, Document]] = {}
        text = DraftText(draft["blocks"])
        for number, key in enumerate(keys, count):
            index = indexes[draft["items"][key]["block"]]
            item = self._existing.get(key)
            item_id = item["_id"] if item else id_from("proposed", draft["_id"], key)
            blocks[index]["item_ids"].append(item_id)
            # Other proposals may have been joined to this item. Note them on their blocks, with the
            # titles by which the item's rows are found in a table.
            for part in draft["items"][key].get("joined", ()):
                joined = text.blocks[text.index_at(part["position"])].setdefault("joined", {})
                joined.setdefault(item_id, []).extend((draft["items"][key]["title"], part["title"]))
            if not item:
                chapter = item_blocks.chapter_at(blocks, index)
                position = new_position(now, number)
                values = {**targets[key], "chapter": chapter, "position": position}
                new_items[key] = (item_id, values)
            elif targets[key]:
                writes[item_id] = self._update(item, targets[key])
        # An item's text ends where the next item begins, so all ids must be in the blocks by now.
        for key, (item_id, values) in new_items.items():
            words = text_of_item(blocks, {"_id": item_id, "title": draft["items"][key]["title"]})
            values["imported_text"] = words[:_MAX_IMPORTED_TEXT]
            writes[item_id] = self._creation(key, item_id, values)
        return writes

    def _is_confirmed(self, item_key: str) -> bool:
        return item_key in self.decisions["items"] or item_key in self._existing

    def _creation(self, key: str, item_id: str, values: Document) -> Write:
        item = self.decisions["items"][key]
        first, last = review.months_of(item)
        if last < first and not self.span.end_year:
            raise EndMonthBeforeStart(field=f"items.{key}.last_month")
        values |= {"title": item["title"], "first_month": first, "last_month": last}
        values = new_item_values(values, self.home, self.span)
        return lambda tasks: tasks.create(values, by=self.by, case_id=item_id)

    def _update(self, item: Mapping[str, Any], values: Document) -> Write:
        goals = item.get("indicator_targets", {}) | values["indicator_targets"]
        values |= {"indicator_targets": goals}
        return lambda tasks: tasks.edit(item["_id"], values, by=self.by)

    def _targets(self) -> defaultdict[str, Document]:
        """Return the field values of the confirmed targets, by the key of their item."""
        by_item: defaultdict[str, Document] = defaultdict(dict)
        for key, target in self.decisions["targets"].items():
            item_key = self.draft["targets"][key]["item"]
            name = f"targets.{key}"
            if not self._is_confirmed(item_key):
                title = self.draft["items"][item_key]["title"]
                raise ItemNotConfirmed(field=f"{name}.measure", title=title)
            values = by_item[item_key]
            measure = self._measure(target, key)
            goals = values.setdefault("indicator_targets", {})
            if measure in values or measure in goals:
                raise TargetRepeated(field=f"{name}.measure")
            if measure in TARGETS:
                values[measure] = counted_target(target["amount"], f"{name}.amount")
            elif len(goals) < MAX_INDICATOR_TARGETS:
                indicator = self._used[measure] = self._indicators[measure]
                goals[measure] = indicator_target(indicator, target["amount"], f"{name}.amount")
            else:
                raise TooManyTargets(field=f"{name}.measure", limit=MAX_INDICATOR_TARGETS)
        return by_item

    def _measure(self, target: ConfirmedTarget, key: str) -> str:
        """Return a target's measure. A new indicator is defined once, however often it is named."""
        measure = target.get("measure", "")
        new = target.get("new_indicator")
        if measure in TARGETS or measure in self._indicators:
            return measure
        if measure or not new:
            raise UnknownMeasure(field=f"targets.{key}.measure")
        name = new["name"]
        unit = new["unit"].replace("％", "%")
        for known in self._indicators.values():
            if (known.zh, known.unit, known.kind) == (name, unit, new["kind"]):
                return known.key
        indicator_id = id_from("indicator", self.draft["_id"], key)
        indicator = Indicator(indicator_id, name, name, unit, cast(IndicatorKind, new["kind"]))
        self._indicators[indicator_id] = indicator
        self._new_indicators[f"targets.{key}.new_indicator.name"] = indicator
        return indicator_id

    def _define(self, indicator: Indicator, field_name: str, repository: CaseRepository) -> None:
        values = {field.stored_name: field.blank for field in INDICATOR.input_fields}
        values |= {"title": indicator.zh, "unit": indicator.unit, "kind": indicator.kind}
        values["organisation_id"] = self.home["_id"]
        try:
            repository.create(values, by=self.by, case_id=indicator.key)
        except Refusal as refusal:
            refusal.field = field_name
            raise
