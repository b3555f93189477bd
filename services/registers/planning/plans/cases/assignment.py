"""Assign a plan item to lower organisations.

Each assignee gets its own copy of the item. The copy's ``above`` lists the items that it descends
from, nearest first. For example, a county assigns "12 lectures" to three towns, and each town's
plan gets an item with a target of 4.

``store.replicas`` holds the replicas of organisations, and ``copy_id`` gives an item's id in next
year's plan. Neither concerns an assignee's copy.
"""

from collections.abc import Callable, Mapping, Sequence

from pymongo.client_session import ClientSession

from services.registers.context import Context
from services.registers.planning.plans.cases.items import TASKS, field_values
from services.registers.planning.plans.domain import (
    HandedDown,
    NobodyChosen,
    NotBelow,
)
from services.registers.planning.plans.domain.shares import Allocation, allocations, share_fields
from services.registers.planning.plans.domain.targets import indicator_targets
from services.registers.planning.plans.store import copy_id, position_of
from services.registers.planning.plans.views.measures import get_measures
from shared.cases import (
    CaseRepository,
    CaseView,
    Record,
)
from shared.ids import id_from
from shared.security.auth import Identity
from shared.storage.repeats import is_retry

ASSIGNMENT_LISTENERS: list[
    Callable[[Record, Sequence[Record], Identity, Context, ClientSession], None]
] = []
"""Higher features' steps in an assignment's transaction. They get the item and its copies."""


def assign_item(
    key: str,
    organisation_ids: Sequence[str],
    shares: Mapping[str, str | float],
    *,
    by: Identity,
    context: Context,
) -> list[CaseView]:
    """Create a copy of the item, with a share of its targets, in each given lower organisation.

    ``shares`` gives each one's targets by measure. Other targets' remainders are divided.
    An organisation that cancelled its copy can be assigned it again. Raises StepTaken if the item
    is no longer open, NobodyChosen for an empty list, NotBelow for a non-descendant, HandedDown if
    already assigned, and NoSuchCase, NoOrganisation or OutOfScope.
    """
    if not organisation_ids:
        raise NobodyChosen(field="organisation_ids")
    replicas = context.store.replicas

    def write(session: ClientSession) -> list[CaseView]:
        tasks = CaseRepository(TASKS, context, session)
        item = tasks.get(key, by=by)
        path = TASKS.organisation.current_path(item, context)
        by.must_reach("coordinator", path)
        keys = _assignment_ids(item, organisation_ids, context, session)
        stored = {row["_id"]: row for row in tasks.find_by_ids([*keys], by=by)}
        if existing := [row for row in stored.values() if key in row.get("above", ())]:
            # This same request created them, so repeat its result.
            if all(is_retry(row) for row in existing):
                return existing
            units = replicas.organisations({keys[row["_id"]] for row in existing}).values()
            names = [organisation["name"] for organisation in units]
            raise HandedDown(field="organisation_ids", names=names)
        if TASKS.state_of(item) != TASKS.initial_state:
            raise TASKS.wrong_state_error
        for organisation_id in keys.values():
            child_path = replicas.known_organisation(organisation_id, "organisation_ids")["path"]
            if child_path == path or not child_path.startswith(path):
                raise NotBelow(field="organisation_ids")
        # Concurrent assignments conflict here, so they cannot both divide the same remainder.
        context.store.indicators.lock(f"shares-{key}", session)
        values = {
            **field_values(item, context),
            **share_fields(allocations_of(item, context), shares, len(keys)),
            # The responsible organisation and the person in charge are not handed down.
            "unit": "",
            "owner_id": None,
        }
        values |= {"above": [key, *item.get("above", ())], "position": position_of(item)}
        for unlinked in stored:  # an existing copy may lack its links
            context.store.plan_items.link_assignment(unlinked, values["above"], session)
        assigned = [
            stored.get(new)
            or tasks.create(
                {**values, "organisation_id": organisation_id},
                by=by,
                case_id=new,
                check_people=False,
            )
            for new, organisation_id in keys.items()
        ]
        for listener in ASSIGNMENT_LISTENERS:
            listener(item, assigned, by, context, session)
        return assigned

    created: list[CaseView] = context.store.transaction(write)
    return created


def allocations_of(item: Record, context: Context) -> list[Allocation]:
    """Return an item's targets with the amounts that are already assigned."""
    indicators = get_measures(indicator_targets(item), context)
    return allocations(item, context.store.plan_items.direct_assignments(item["_id"]), indicators)


def _assignment_ids(
    item: Record, organisation_ids: Sequence[str], context: Context, session: ClientSession
) -> dict[str, str]:
    """Map the id of each assignee's item to its organisation.

    An item that was also assigned last year gets the id of that assignment's copy, so that
    assigning and copying cannot both create it.
    """
    plan_items = context.store.plan_items
    key = item["_id"]
    cancellations = plan_items.count_cancelled_assignments(key, session)
    ids = {
        # Each cancelled copy keeps its id, so the next assignment needs a different one.
        assignee: id_from("handed", key, assignee, *["again"] * cancellations[assignee])
        for assignee in organisation_ids
    }
    for original in plan_items.plan(item["organisation_id"], item["year"] - 1, session=session):
        if copy_id(original["_id"]) == key:
            for row in plan_items.direct_assignments(original["_id"]):
                if not plan_items.is_cancelled_item(copy_id(row["_id"]), session):
                    ids[row["organisation_id"]] = copy_id(row["_id"])
    # An existing assignment keeps its id, so that the caller finds it and refuses a second.
    ids |= {row["organisation_id"]: row["_id"] for row in plan_items.direct_assignments(key)}
    return {ids[assignee]: assignee for assignee in organisation_ids}


def assignable_children(item: Record, context: Context) -> list[tuple[str, str]]:
    """Return (id, name) of the active child organisations not yet assigned this item."""
    path = TASKS.organisation.current_path(item, context)
    assigned = {
        copy["organisation_id"] for copy in context.store.plan_items.direct_assignments(item["_id"])
    }
    organisations = context.store.replicas.within([path])
    return [
        (organisation["_id"], organisation["name"])
        for organisation in organisations
        if organisation["path"].count("/") == path.count("/") + 1
        and organisation["status"] == "active"
        and organisation["_id"] not in assigned
    ]
