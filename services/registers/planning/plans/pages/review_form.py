"""The fields of a review: their proposed values, what was entered, and the decisions in them.

The fields are named like items.3.title. The values that the user changed are stored in the draft
with each repair, as its ``entries``, so that they outlast it.

The checkbox ``tick`` confirms a proposal. A target that matched no measure may have ``define``
instead, which creates an indicator for it.
"""

from collections import defaultdict
from collections.abc import Mapping
from typing import Any
from urllib.parse import parse_qsl

from marshmallow import Schema, ValidationError
from werkzeug.datastructures import MultiDict

from services.registers.core.figures.domain.indicators import Indicator, parse_value
from services.registers.planning.plans import schemas
from services.registers.planning.plans.domain.draft_editor import Outcome, Repair
from services.registers.planning.plans.domain.review import Decisions, Draft, EntryChange
from services.registers.planning.plans.domain.spans import Span
from shared.pages import Form, t
from shared.pages.form_data import flatten_record, form_to_json
from shared.refusal import Invalid
from shared.web.problems import language

NEW_INDICATOR = "new"
"""The choice of measure that defines an indicator."""
# The form's general checkboxes: replace the existing text, accept January and December for missing
# months, and save only the chosen part of the text.
_BOXES = ("replace", "whole_year", "only_part")
_MAX_STORED_VALUE = 1000


def proposed_values(draft: Draft) -> dict[str, str]:
    """Return every field's value before any entry. An unticked box is empty."""
    items = {
        key: {name: item.get(name) or "" for name in ("tick", "title", "first_month", "last_month")}
        for key, item in draft["items"].items()
    }
    targets = {
        key: {
            "tick": "",
            "define": "",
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
    years = {name: (draft["is_year_stated"] and draft.get(name)) or "" for name in Span._fields}
    values = {**years, **dict.fromkeys(_BOXES, ""), "items": items, "targets": targets}
    return {name: str(value) for name, value in flatten_record(values).items()}


def read_entries(draft: Draft, data: Mapping[str, str]) -> dict[str, str]:
    """Return what differs from the proposals: as submitted or, for rows not sent, as stored."""
    # They are stored as [field name, value] pairs.
    entries = {entry[0]: entry[1] for entry in draft["entries"]}
    rows = {name.rpartition(".")[0] for name in data}
    for name, proposed in proposed_values(draft).items():
        row, _, field = name.rpartition(".")
        # Browsers omit unticked boxes, so a box that is missing from a submitted row is unticked.
        if name in data or (row in rows and field in ("tick", "define", *_BOXES)):
            entries[name] = data.get(name, "")[:_MAX_STORED_VALUE]
            # For the years, compare with the proposal that the page showed ("proposed.year"), since
            # a repair may have changed the draft's.
            if entries[name] == data.get(f"proposed.{name}", proposed):
                del entries[name]
    return entries


def store_entries(
    entered: Mapping[str, str], before: Draft, repair: Repair, draft: Draft, outcome: Outcome
) -> None:
    """Keep the entries in a repaired draft. Undoing restores those that only the repair changed.

    ``before`` and ``draft`` are the draft before and after the repair. ``outcome`` has the keys of
    the resulting item and its targets. A value of None removes an entry, so the proposal shows
    again.
    """
    entries: dict[str, str | None] = {**entered}
    if repair["action"] == "undo":
        if before["undo"]:
            for change in before["undo"][-1]["entries"]:
                if entered.get(change["name"]) == change["after"]:
                    entries[change["name"]] = change["before"]
    else:
        entries = {
            **_with_ticks(entered, repair, outcome),
            **_months(entered, before, repair, outcome),
        }
        draft["undo"][-1]["entries"] = [
            EntryChange(name=name, before=entered.get(name), after=entries.get(name))
            for name in sorted({*entered, *entries})
            if entered.get(name) != entries.get(name)
        ]
    if Span.of(draft) != Span.of(before):  # the consent was for another year's text
        entries["replace"] = None
    draft["entries"] = [[name, value] for name, value in entries.items() if value is not None]


def _months(
    entered: Mapping[str, str], before: Draft, repair: Repair, outcome: Outcome
) -> dict[str, str]:
    """Carry the months that the user chose over to a split or joined item."""
    is_join = repair["action"] == "join_items"
    keys = [repair["item"], outcome.item] if is_join else [outcome.split_from]
    values = {**proposed_values(before), **entered}
    months = {}
    # Take the earliest first month and the latest last month. For other repairs, ``split_from`` is
    # "", which matches no field.
    for field, end in (("first_month", 0), ("last_month", -1)):
        names = [f"items.{key}.{field}" for key in keys]
        if any(map(entered.get, names)):
            chosen = sorted(filter(None, map(values.get, names)), key=lambda month: month.zfill(2))
            months[f"items.{outcome.item}.{field}"] = chosen[end]
    return months


def _with_ticks(entered: Mapping[str, str], repair: Repair, outcome: Outcome) -> dict[str, str]:
    """Tick what the repair shows to be wanted."""
    entries = dict(entered)
    action = repair["action"]
    if action == "add_target":
        entries |= {
            f"targets.{key}.{box}": "on" for key in outcome.targets for box in ("tick", "define")
        }
    # The selected words become the title, in place of one that was typed earlier.
    if action == "add_item":
        entries.pop(f"items.{outcome.item}.title", None)
    sources = [f"items.{repair.get('item')}.tick"] + [
        f"targets.{key}.{name}" for key in outcome.targets for name in ("tick", "define", "measure")
    ]
    is_new = action in ("add_item", "split_item", "detach_target")
    if outcome.item and (is_new or any(map(entries.get, sources))):
        entries[f"items.{outcome.item}.tick"] = "on"
    return entries


def read_repair(data: MultiDict[str, str]) -> Repair:
    """Load the pressed button's request, with the panel's fields. Raises ValidationError."""
    schema = schemas.PlanRepair()
    fields = data.to_dict() | dict(parse_qsl(data["repair"]))
    repair: Repair = schema.load(form_to_json(schema, MultiDict(fields)))
    return repair


def target_boxes(draft: Draft, may_define: bool) -> dict[str, str]:
    """Name the checkbox of each target that has an indicator, or the name for a new one."""
    return {
        key: "tick" if target["measure"] else "define"
        for key, target in draft["targets"].items()
        if target["measure"] or (may_define and target["new_kind"])
    }


def is_tracked(form: Form, draft: Draft, key: str, box: str | None) -> bool:
    """Return whether saving the form would track a target. ``box`` is from target_boxes."""
    is_chosen = not draft["targets"][key]["measure"] and form.value(f"targets.{key}.measure")
    return bool(is_chosen or (box and form.ticked(f"targets.{key}.{box}")))


def tick_names(draft: Draft, may_define: bool) -> list[str]:
    """Name the checkboxes of "Tick all". The other targets need a choice of indicator."""
    return [f"items.{key}.tick" for key in draft["items"]] + [
        f"targets.{key}.{box}" for key, box in target_boxes(draft, may_define).items()
    ]


def read_decisions(form: Form, draft: Draft, indicators: Mapping[str, Indicator]) -> Decisions:
    """Load the ticked rows. Raises ValidationError, with the names of the form's fields."""
    data = form.submitted
    errors = dict[str, Any]()

    def load(schema: Schema, body: dict[str, Any], prefix: str = "") -> Any:
        try:
            return schema.load(body)
        except ValidationError as error:
            errors.update({prefix + name: text for name, text in error.messages_dict.items()})
            return {}

    item_schema = schemas.ConfirmedPlanItem()
    target_schema = schemas.ConfirmedPlanTarget()
    body = form_to_json(schemas.PlanDecisions(only=("year", "end_year", "revision", *_BOXES)), data)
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
            row["measure"] = NEW_INDICATOR
        if "tick" in row and not row.get("measure"):
            zh = "请为目标“%s”选择指标，或取消勾选。"
            en = "Choose an indicator for the target “%s”, or untick it."
            errors[f"targets.{key}.measure"] = [t(zh, en) % target["words"]]
        # A target with a proposed measure needs a tick. For any other, choosing one is enough.
        elif "tick" in row if target["measure"] else row.get("measure"):
            try:
                row["amount"] = _read_amount(row, indicators)
            except Invalid as mistake:
                errors[f"targets.{key}.amount"] = [mistake.text(language())]
                continue
            values = form_to_json(target_schema, row)
            values.pop("measure" if row.get("measure") == NEW_INDICATOR else "new_indicator", None)
            decisions["targets"][key] = load(target_schema, values, f"targets.{key}.")
    if errors:
        raise ValidationError(errors)
    return decisions


def _read_amount(row: Mapping[str, str], indicators: Mapping[str, Indicator]) -> str:
    """Convert a target's amount to its indicator's unit. Raises the errors of parse_value."""
    measure = row.get("measure", "")
    text = row.get("amount", "")
    indicator = indicators.get(measure)
    # The indicator does not exist yet, so parse with a stand-in that has only its name and unit.
    if measure == NEW_INDICATOR and (unit := row.get("new_indicator.unit", "").strip()):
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
