"""List a plan's doubtful ties, for the office to review."""

from collections.abc import Iterable, Sequence

from services.registers.context import Context
from services.registers.planning.plans.domain import Progress
from services.registers.planning.plans.domain.document import TextBlock
from services.registers.planning.plans.domain.doubtful_ties import DoubtfulTie, find_doubtful_ties
from services.registers.planning.plans.domain.item_text import text_of_item
from services.registers.planning.plans.views.document import Plan
from services.registers.planning.plans.views.measures import matchable_measures
from shared.replicas.records import OrganisationReplica
from shared.storage.mongo import Document


def doubtful_ties(plan: Plan) -> dict[str, list[DoubtfulTie]]:
    """Return the doubtful ties by the id of their item. Other items are left out."""
    return doubtful_ties_in(plan.rows, plan.stored["blocks"], plan.home, plan.context)


def doubtful_ties_in(
    items: Iterable[tuple[Document, Sequence[Progress]]],
    text_blocks: Sequence[TextBlock],
    home: OrganisationReplica,
    context: Context,
) -> dict[str, list[DoubtfulTie]]:
    """Do the same for items whose targets the caller has measured."""
    rows = [(item, targets) for item, targets in items if targets]
    if not rows:
        return {}
    measures = matchable_measures(home, context)
    # A paragraph's number, such as 1、, is no part of what its targets count.
    blocks: list[TextBlock] = [{**block, "marker": ""} for block in text_blocks]
    by_item = {}
    for item, targets in rows:
        text = text_of_item(blocks, item)
        if ties := [*find_doubtful_ties(item["title"], text, targets, measures)]:
            by_item[item["_id"]] = ties
    return by_item
