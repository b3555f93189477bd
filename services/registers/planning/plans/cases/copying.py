"""Copy last year's plan.

A copy's id is derived from its original's (``copy_id``). So a town's copy can refer to the county's
copy before that exists. ``above`` lists the higher offices' items from which an item was assigned,
nearest first, and ``part_of`` names the item of a multi-year plan that it belongs to.

Throughout, ``items`` are last year's and ``planned`` this year's.
"""

from functools import partial

from pymongo.client_session import ClientSession

from services.registers.context import Context
from services.registers.planning.plans.cases.items import TASKS, field_values
from services.registers.planning.plans.domain import (
    NothingToCopy,
)
from services.registers.planning.plans.domain.document import has_text
from services.registers.planning.plans.domain.doubtful_ties import DoubtfulTie
from services.registers.planning.plans.domain.item_blocks import copied_text
from services.registers.planning.plans.domain.shares import goal_fields, goals_of
from services.registers.planning.plans.domain.spans import Span
from services.registers.planning.plans.store import copy_id, position_of
from services.registers.planning.plans.views.document import Plan
from services.registers.planning.plans.views.ties import doubtful_ties
from shared.cases import (
    CaseRepository,
    CaseView,
    Record,
)
from shared.cases.batches import BatchOutdatedError, CaseBatch, retry_outdated
from shared.replicas.records import OrganisationReplica
from shared.security.auth import Identity
from shared.storage.mongo import Document, one_snapshot
from shared.storage.repeats import is_retry


def copy_plan(organisation_id: str, year: int, *, by: Identity, context: Context) -> list[CaseView]:
    """Copy the previous year's items that have not been copied yet and return the new records.

    Its text is copied too, unless this year already has one.
    Copies keep their order, and are linked as their originals were, whichever level copies first.
    A doubtful tie is not copied.
    An item already entered under the same title is skipped, unless such a link needs its copy.
    Raises NoOrganisation, OutOfScope, NothingToCopy.
    """
    home = context.store.replicas.known_organisation(organisation_id)
    by.must_reach("coordinator", home["path"])

    return retry_outdated(lambda: _copy(home, year, by, context))


def _copy(home: OrganisationReplica, year: int, by: Identity, context: Context) -> list[CaseView]:
    store = context.store
    tasks = CaseRepository(TASKS, context)
    with one_snapshot(store.database):
        items, planned = (store.plan_items.plan(home["_id"], at) for at in (year - 1, year))
        earlier, plan = (store.plans.get(home, Span(at)) for at in (year - 1, year))
        existing = tasks.find_by_ids([copy_id(item["_id"]) for item in items], by=by)
    # A retried request returns what it created before, which may have been only the text.
    if (replayed := [*filter(is_retry, existing)]) or is_retry(plan):
        return replayed
    new = _copies(items, planned, home, year, context)
    for key, ties in doubtful_ties(Plan(home, Span(year - 1), by, context)).items():
        if copy_id(key) in new:
            new[copy_id(key)] = _with_right_ties(new[copy_id(key)], ties)
    for copy in existing:
        new.pop(copy["_id"], None)
    copies_text = has_text(earlier["blocks"]) and not has_text(plan["blocks"])
    if not (new or copies_text):
        raise NothingToCopy(year=year - 1)
    # Do not refuse the copy because of who was in charge last year.
    create = partial(CaseRepository.create, by=by, check_people=False)
    writes = {key: partial(create, values=values, case_id=key) for key, values in new.items()}
    batch = CaseBatch(TASKS, context, writes)

    def commit(session: ClientSession) -> None:
        """Write the batch, which was prepared outside the transaction, unless it is outdated."""
        latest = store.plans.get(home, Span(year), session)
        is_moved = store.replicas.known_organisation(home["_id"])["path"] != home["path"]
        stored = store.plan_items.plan(home["_id"], year, session=session)
        if is_moved or latest != plan or stored != planned:
            raise BatchOutdatedError
        batch.commit(session)
        if copies_text:
            successors = _successors(
                items, store.plan_items.plan(home["_id"], year, session=session)
            )
            latest["blocks"] = copied_text(earlier["blocks"], year, successors)
            store.plans.save(latest, session)

    store.transaction(commit)
    return tasks.find_by_ids([*new], by=by)


def _copies(
    items: list[Document],
    planned: list[Document],
    home: OrganisationReplica,
    year: int,
    context: Context,
) -> dict[str, Document]:
    """Return the copies' values by id, skipping items already entered or assigned this year."""
    keys = {copy_id(item["_id"]): item for item in items}
    long_term = context.store.plans.long_term_items(home["_id"], year)
    assigned = {item["above"][0] for item in planned if item.get("above")}
    entered = {item["title"] for item in planned if item["_id"] not in keys}
    copies = {}
    for key, item in keys.items():
        if item["title"] in entered and not _is_linked(item, context):
            continue
        # Drop the links to offices that are no longer above this one, as after a move.
        links = context.store.plan_items.links_within(item.get("above", ()), home["path"])
        above = [*map(copy_id, links)]
        # Skip the copy if the higher office has already assigned this year's item.
        if assigned.isdisjoint(above[:1]):
            kept = {"above": above, "position": position_of(item)}
            if any(row["_id"] == item.get("part_of") for row in long_term):
                kept["part_of"] = item["part_of"]
            copies[key] = {**field_values(item, context), **kept, "year": year}
    return copies


def _with_right_ties(values: Document, ties: list[DoubtfulTie]) -> Document:
    """Move each doubtful target to the measure that agrees with its words, or else leave it out."""
    goals = goals_of(values)
    amounts = [goals.pop(tie.progress.name) for tie in ties]
    for tie, amount in zip(ties, amounts, strict=True):
        # A number is not carried into or out of 万元, and a counted target is whole.
        if (
            tie.better
            and "万元" not in (tie.better.unit, tie.progress.target.unit)
            and not amount % 1
        ):
            goals.setdefault(tie.better.key, amount)
    return values | goal_fields(goals)


def _successors(originals: list[Document], planned: list[Document]) -> dict[str, str]:
    """Map last year's item ids to their copies, or to the items entered under the same titles."""
    copies = {copy_id(item["_id"]) for item in originals} & {item["_id"] for item in planned}
    by_title = {item["title"]: item["_id"] for item in planned if item["_id"] not in copies}
    return {
        item["_id"]: key
        for item in originals
        for copy in [copy_id(item["_id"])]
        if (key := copy if copy in copies else by_title.pop(item["title"], None))
    }


def _is_linked(item: Record, context: Context) -> bool:
    """Check whether the item was assigned from a parent or to a lower organisation."""
    return bool(item.get("above") or any(context.store.plan_items.direct_assignments(item["_id"])))
