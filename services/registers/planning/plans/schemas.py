"""The request and response schemas of a plan's text, its review and its items' targets."""

from typing import Any

from marshmallow import Schema, ValidationError, fields, validate, validates_schema

from services.registers.core.figures.domain.indicators import MAX_VALUE
from services.registers.planning.plans.domain.document import STYLES
from services.registers.planning.plans.domain.outline import MAX_BLOCKS, MAX_CHARACTERS
from services.registers.planning.plans.domain.repairs import ARGUMENTS
from services.registers.planning.plans.domain.review import MAX_PROPOSALS
from services.registers.planning.plans.domain.targets import MAX_INDICATOR_TARGETS
from shared.cases.schema_fields import CaseUpload
from shared.web.schema_fields import Measure
from shared.web.schemas import Id, Input, PastedText, Prose, QueryNumber, Text, WholeNumber, YesNo

NEW_INDICATOR_KINDS = ("amount", "running", "stock")
_END_YEAR = {"description": "The last year of a plan of several years."}
_REVISION = {"description": "The draft's revision. If it has changed, the request is refused."}


def _year(**options: Any) -> WholeNumber:
    return WholeNumber(min=2000, max=2100, unit="年", **options)


def _month(**options: Any) -> WholeNumber:
    return WholeNumber(min=1, max=12, unit="月|月份", **options)


def _style(**options: Any) -> fields.String:
    return fields.String(validate=validate.OneOf(STYLES), **options)


def _amount() -> Measure:
    return Measure(required=True, validate=validate.Range(min=0, max=MAX_VALUE))


def _by_key(values: fields.Field[Any], limit: int, description: str) -> fields.Dict:
    return fields.Dict(
        keys=fields.String(validate=validate.Length(max=24)),
        values=values,
        load_default=dict,
        validate=validate.Length(max=limit),
        metadata={"description": description},
    )


class PlanArgs(Input):
    organisation_id = Id(
        load_default=None, metadata={"description": "Defaults to your organisation."}
    )
    end_year = QueryNumber(load_default=None, min=2000, max=2100, metadata=_END_YEAR)


class NewPlanDraft(Input):
    """A plan to read: its ``text`` or a Word ``file``. The years apply if it names none."""

    organisation_id = Id(load_default=None)
    year = _year(required=True)
    end_year = _year(load_default=None, metadata=_END_YEAR)
    text = PastedText(load_default="", min=0, max=10 * MAX_CHARACTERS)
    file = fields.Nested(CaseUpload(), load_default=None)


class ConfirmedPlanItem(Input):
    title = Prose(required=True, max=100)
    first_month = _month(load_default=None)
    last_month = _month(load_default=None)


class NewPlanIndicator(Input):
    name = Text(required=True, min=2, max=40)
    unit = Text(required=True, max=20)
    kind = fields.String(required=True, validate=validate.OneOf(NEW_INDICATOR_KINDS))


class ConfirmedPlanTarget(Input):
    """A target in a counted figure or an indicator (``measure``), or in a ``new_indicator``."""

    amount = _amount()
    measure = Text(max=50)
    new_indicator = fields.Nested(NewPlanIndicator())


class PlanDecisions(Input):
    """The result of a review. The whole text is saved; proposals left out create no records."""

    year = _year(required=True)
    end_year = _year(load_default=None, metadata=_END_YEAR)
    replace = YesNo(load_default=False, metadata={"description": "Replace the plan's text."})
    whole_year = YesNo(
        load_default=False,
        metadata={"description": "Items without months start in January and end in December."},
    )
    only_part = YesNo(
        load_default=False,
        metadata={"description": "Leave out the text before the plan's start and after its end."},
    )
    revision = WholeNumber(min=0, max=10**9, load_default=None, metadata=_REVISION)
    styles = _by_key(_style(), MAX_BLOCKS, "Corrected styles by block id.")
    items = _by_key(fields.Nested(ConfirmedPlanItem()), MAX_PROPOSALS, "By proposal key.")
    targets = _by_key(fields.Nested(ConfirmedPlanTarget()), MAX_PROPOSALS, "By proposal key.")


class PlanRepair(Input):
    """A change to a draft's proposals or styles. It never changes the text.

    - ``add_item``, ``add_target``, ``split_item``: at the ``words`` that begin in ``block_id``
    - ``join_items``: ``item`` becomes part of ``to_item``
    - ``move_target``: ``target`` goes to ``to_item``; ``detach_target``: it goes to a new item
    - ``restyle``: ``block_id`` gets ``style``; ``restyle_similar``: so do ``similar_block_ids``
    - ``start_here``, ``end_here``: the plan's first or last block is ``block_id``
    - ``choose_part``: the plan is ``part``, an index into ``parts``; ``choose_all``: the whole text
    - ``undo``: take back the latest repair
    """

    action = fields.String(required=True, validate=validate.OneOf(ARGUMENTS))
    revision = WholeNumber(min=0, max=10**9, metadata=_REVISION)
    block_id = Id()
    words = PastedText(min=1, max=2 * MAX_CHARACTERS)
    occurrence = WholeNumber(
        min=1,
        max=MAX_CHARACTERS,
        metadata={"description": "Counted from 1. Needed if the block repeats the words."},
    )
    item = Text(max=24)
    to_item = Text(max=24)
    target = Text(max=24)
    style = _style()
    part = WholeNumber(min=0, max=MAX_BLOCKS)

    @validates_schema
    def require_arguments(self, repair: dict[str, Any], **_: Any) -> None:
        if missing := [name for name in ARGUMENTS[repair["action"]] if name not in repair]:
            raise ValidationError({name: ["Missing data for required field."] for name in missing})


class NewPlanBlock(Input):
    """Text to add, a block for each line: ``after`` a block, or at the end of the body."""

    text = Prose(required=True, max=MAX_CHARACTERS)
    style = _style(load_default="prose")
    after = Id(load_default=None)


class ChangedPlanBlock(Input):
    """New values of a block. A table takes ``cells``, its full grid.

    ``add_row`` then adds an empty row below the row of that index, counted from 0, and
    ``remove_row`` removes an empty one. ``move`` applies last.
    """

    marker = Prose(min=0, max=30)
    text = Prose(min=0, max=MAX_CHARACTERS)
    style = _style()
    cells = fields.List(fields.List(Prose(min=0, max=MAX_CHARACTERS)))
    add_row = fields.Integer(validate=validate.Range(min=0))
    remove_row = fields.Integer(validate=validate.Range(min=0))
    move = fields.String(load_default=None, validate=validate.OneOf(("up", "down")))


class PlanBlockItem(Input):
    """An item of the plan (``task_id``), or the title and months of a new one."""

    task_id = Id()
    title = Prose(max=100)
    first_month = _month()
    last_month = _month()


class PlanItemTarget(Input):
    indicator = Text(required=True, max=50)
    amount = _amount()


class PlanItemTargets(Input):
    """An item's targets in indicators, and the item of a longer plan that it is ``part_of``."""

    targets = fields.List(
        fields.Nested(PlanItemTarget()),
        load_default=list,
        validate=validate.Length(max=MAX_INDICATOR_TARGETS),
    )
    part_of = Id(load_default=None)


class PlanCell(Schema):
    """A table cell and the columns and rows that it spans. The cells that it covers are empty."""

    text = fields.String(required=True)
    columns = fields.Integer(required=True)
    rows = fields.Integer(required=True)


class PlanBlock(Schema):
    """A paragraph, part of a paragraph or table. It reads as ``marker`` followed by ``text``.

    A block of kind "item" has no text, and marks the place of an item without a paragraph.
    """

    block_id = fields.String(required=True, attribute="id")
    kind = fields.String(required=True)
    marker = fields.String(required=True)
    text = fields.String(required=True)
    level = fields.Integer(required=True)
    is_run_in = fields.Boolean(
        required=True, metadata={"description": "It continues the paragraph before it."}
    )
    rows = fields.List(fields.List(fields.Nested(PlanCell())), required=True)
    task_ids = fields.List(fields.String(), required=True, attribute="item_ids")


class PlanText(Schema):
    year = fields.Integer(required=True)
    end_year = fields.Integer(required=True, allow_none=True)
    blocks = fields.List(fields.Nested(PlanBlock()), required=True)


class ProposedPlanItem(Schema):
    """A proposed item. Its months are null unless the text states them."""

    block_id = fields.String(required=True, attribute="block")
    title = fields.String(required=True)
    first_month = fields.Integer(required=True, allow_none=True)
    last_month = fields.Integer(required=True, allow_none=True)


class ProposedPlanTarget(Schema):
    """A proposed target of the proposed ``item``. ``measure`` is empty if none clearly fits."""

    item = fields.String(required=True)
    words = fields.String(required=True)
    subject = fields.String(required=True)
    unit = fields.String(required=True)
    amount = fields.Float(required=True)
    measure = fields.String(required=True)


class PlanPart(Schema):
    """A part of a text that holds more than one plan, or a "review" or "notice" beside its plan."""

    kind = fields.String(required=True)
    title = fields.String(required=True)
    first = fields.Integer(required=True, metadata={"description": "An index into the blocks."})
    last = fields.Integer(required=True)


class PlanDraft(PlanText):
    """A plan as it was understood. It is kept for a week."""

    draft_id = fields.String(required=True, attribute="_id")
    is_year_stated = fields.Boolean(
        required=True, metadata={"description": "If false, the years are those of the request."}
    )
    organisation_id = fields.String(required=True)
    items = fields.Dict(fields.String(), fields.Nested(ProposedPlanItem()), required=True)
    targets = fields.Dict(fields.String(), fields.Nested(ProposedPlanTarget()), required=True)
    notes = fields.List(fields.String(), required=True)
    is_saved = fields.Boolean(required=True)
    revision = fields.Integer(required=True)
    parts = fields.List(fields.Nested(PlanPart()), required=True)
    first = fields.Integer(
        required=True,
        metadata={"description": "Proposals come from the blocks at the indexes first to last."},
    )
    last = fields.Integer(required=True)
    similar_block_ids = fields.List(
        fields.String(),
        required=True,
        metadata={"description": "The blocks like the one that was just restyled."},
    )
    can_undo = fields.Boolean(required=True)
