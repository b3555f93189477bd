"""Begin the review of an outline."""

from collections.abc import Iterable, Sequence
from datetime import datetime

from services.registers.planning.plans.domain import review
from services.registers.planning.plans.domain.draft_range import fill_draft
from services.registers.planning.plans.domain.measures import Measure
from services.registers.planning.plans.domain.outline import Outline
from services.registers.planning.plans.domain.parts import (
    dates_only_a_review,
    find_parts,
    standing_alone,
)
from services.registers.planning.plans.domain.proposals import stated_span
from services.registers.planning.plans.domain.review import MAX_PROPOSALS, Draft
from services.registers.planning.plans.domain.spans import Span

_TOO_MANY_PROPOSALS = (
    f"只列出前{MAX_PROPOSALS}项工作和目标。正文全部保留，其余可在保存后设为工作事项。",
    f"Only the first {MAX_PROPOSALS} are proposed. The text is kept whole: add the rest later.",
)


def new_draft(
    key: str,
    block_ids: Iterable[str],
    outline: Outline,
    organisation_id: str,
    span: Span,
    measures: Sequence[Measure],
    at: datetime,
) -> Draft:
    """Return a draft with the proposals of the text's plans. ``span`` stands in for their years."""
    parts = find_parts(outline.blocks)
    stated = stated_span(outline)
    if outline.years and dates_only_a_review(outline.years, outline.blocks, parts):
        stated = None
    span = stated or span
    pieces = (outline.blocks[part["first"] : part["last"] + 1] for part in parts)
    blocks = [block for piece in pieces for block in standing_alone(piece)]
    draft: Draft = {
        **review.unrepaired(len(outline.blocks)),
        "_id": key,
        "organisation_id": organisation_id,
        "year": span.year,
        "end_year": span.end_year,
        "is_year_stated": stated is not None,
        "blocks": [*map(review.stored_block, block_ids, blocks or outline.blocks)],
        "parts": parts,
        "items": {},
        "targets": {},
        "notes": [[*note] for note in outline.notes],
        "is_saved": False,
        "at": at,
        "commands": [],
    }
    if not fill_draft(draft, outline, measures):
        draft["notes"].append([*_TOO_MANY_PROPOSALS])
    return draft
