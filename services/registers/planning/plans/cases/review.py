"""Read a plan into a draft, and repair that draft."""

from collections.abc import Callable

from services.registers.context import Context
from services.registers.core.replicas.views import resolve_organisation
from services.registers.planning.plans.cases.document import block_ids
from services.registers.planning.plans.domain import review
from services.registers.planning.plans.domain.draft_editor import Outcome, Repair
from services.registers.planning.plans.domain.drafts import new_draft
from services.registers.planning.plans.domain.outline import PlanUnreadable
from services.registers.planning.plans.domain.outline_files import read_file
from services.registers.planning.plans.domain.outline_reader import read_text
from services.registers.planning.plans.domain.repairs import apply_repair
from services.registers.planning.plans.domain.review import (
    Draft,
)
from services.registers.planning.plans.domain.spans import Span
from services.registers.planning.plans.views.measures import matchable_measures
from shared.ids import command_id
from shared.replicas.records import OrganisationReplica
from shared.security.auth import Identity
from shared.storage.repeats import is_retry

_ATTEMPTS = 5


def read_plan(
    home: OrganisationReplica,
    span: Span,
    text: str,
    file: bytes | None,
    *,
    by: Identity,
    context: Context,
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
    outline = read_text(text) if file is None else read_file(file)
    key = command_id()
    draft = new_draft(
        key,
        block_ids(key),
        outline,
        home["_id"],
        span,
        matchable_measures(home, context),
        context.clock(),
    )
    context.store.plans.add_draft(draft)
    return draft


def load_draft(key: str, *, by: Identity, context: Context) -> tuple[Draft, OrganisationReplica]:
    """Return a draft and its organisation. Raises NoSuchDraft, OutOfScope."""
    draft = context.store.plans.draft(key)
    home = resolve_organisation(draft["organisation_id"], by, context=context, role="organiser")
    return draft, home


def repair_draft(
    key: str,
    repair: Repair,
    *,
    by: Identity,
    context: Context,
    before_storing: Callable[[Draft, Outcome], None] | None = None,
) -> tuple[Draft, Outcome]:
    """Apply a repair once, however often its command is retried.

    Raises NoSuchDraft, OutOfScope, DraftSaved, DraftChanged, and the errors of apply_repair.

    ``before_storing`` may change the repaired draft. If another request stores the draft first,
    both it and the repair run again.
    """
    for _ in range(_ATTEMPTS):
        draft, home = load_draft(key, by=by, context=context)
        if is_retry(draft):
            return draft, Outcome(repair.get("block_id", ""))
        review.check_open(draft, repair.get("revision"))
        outcome = apply_repair(draft, repair, matchable_measures(home, context))
        if before_storing:
            before_storing(draft, outcome)
        if context.store.plans.update_draft(draft):
            return draft, outcome
    raise review.DraftChanged
