"""Bulk work plan operations: copy last year's plan, assign an item to lower organisations.

A plan item (``task`` in storage) is one piece of an organisation's annual work, with numeric
targets.
"""

from collections.abc import Sequence

from pymongo.client_session import ClientSession

from services.registers.cases.tasks import TASKS
from services.registers.context import Context
from services.registers.domain.plan import (
    HandedDown,
    NobodyChosen,
    NotBelow,
    NothingToCopy,
    split_targets,
)
from services.registers.store.cases import copy_id, position_of
from shared.auth import Identity
from shared.cases import (
    CaseRepository,
    CaseView,
    Record,
)
from shared.ids import id_from
from shared.storage.mongo import Document
from shared.storage.repeats import is_retry


def copy_plan(organisation_id: str, year: int, *, by: Identity, context: Context) -> list[CaseView]:
    """Copy the previous year's items that have not been copied yet and return the new records.

    Copies keep their order, and are linked as their originals were, whichever level copies first.
    An item already entered under the same title is skipped, unless such a link needs its copy.
    Raises NoOrganisation, OutOfScope, NothingToCopy.
    """
    home = context.store.copies.known_organisation(organisation_id)
    by.must_reach("coordinator", home["path"])

    def write(session: ClientSession) -> list[CaseView]:
        tasks = CaseRepository(TASKS, context, session)
        items = context.store.cases.plan(organisation_id, year - 1, session)
        keys = {copy_id(item["_id"]): item for item in items}
        existing = {row["_id"]: row for row in tasks.find_by_ids([*keys], by=by)}
        if replayed := [row for row in existing.values() if is_retry(row)]:
            return replayed
        planned = context.store.cases.plan(organisation_id, year, session)
        assigned = {item["above"][0] for item in planned if item.get("above")}
        entered = {item["title"] for item in planned if item["_id"] not in keys}
        new = {}
        for key, item in keys.items():
            if item["title"] in entered and not _is_linked(item, context):
                continue
            links = context.store.cases.links_within(item.get("above", ()), home["path"])
            above = [*map(copy_id, links)]
            if key not in existing and assigned.isdisjoint(above[:1]):
                kept = {"above": above, "position": position_of(item)}
                new[key] = {**_field_values(item, context), **kept, "year": year}
        if not new:
            raise NothingToCopy(year=year - 1)
        return [
            tasks.create(
                values,
                by=by,
                case_id=key,
                check_people=False,
            )
            for key, values in new.items()
        ]

    created: list[CaseView] = context.store.transaction(write)
    return created


def _is_linked(item: Record, context: Context) -> bool:
    """Check whether the item was assigned from a parent or to a lower organisation."""
    return bool(item.get("above") or any(context.store.cases.direct_assignments(item["_id"])))


def assign_item(
    key: str, organisation_ids: Sequence[str], *, by: Identity, context: Context
) -> list[CaseView]:
    """Create a copy of the item, with a share of its targets, in each given lower organisation.

    An organisation that cancelled its copy can be assigned it again. Raises StepTaken if the item
    is no longer open, NobodyChosen for an empty list, NotBelow for a non-descendant, HandedDown if
    already assigned, and NoSuchCase, NoOrganisation or OutOfScope.
    """
    if not organisation_ids:
        raise NobodyChosen(field="organisation_ids")
    copies = context.store.copies

    def write(session: ClientSession) -> list[CaseView]:
        tasks = CaseRepository(TASKS, context, session)
        item = tasks.get(key, by=by)
        path = TASKS.organisation.current_path(item, context)
        by.must_reach("coordinator", path)
        keys = _assignment_ids(item, organisation_ids, context, session)
        stored = {row["_id"]: row for row in tasks.find_by_ids([*keys], by=by)}
        if existing := [row for row in stored.values() if key in row.get("above", ())]:
            if all(is_retry(row) for row in existing):
                return existing
            units = copies.organisations({keys[row["_id"]] for row in existing}).values()
            names = "、".join(organisation["name"] for organisation in units)
            raise HandedDown(field="organisation_ids", names=names)
        if TASKS.state_of(item) != TASKS.initial_state:
            raise TASKS.wrong_state_error
        for organisation_id in keys.values():
            child_path = copies.known_organisation(organisation_id, "organisation_ids")["path"]
            if child_path == path or not child_path.startswith(path):
                raise NotBelow(field="organisation_ids")
        values = {
            **_field_values(item, context),
            **split_targets(item, len(keys)),
            "unit": "",
            "owner_id": None,
        }
        values |= {"above": [key, *item.get("above", ())], "position": position_of(item)}
        for unlinked in stored:  # copied by an earlier release, which dropped the links
            context.store.cases.link_assignment(unlinked, values["above"], session)
        return [
            stored.get(new)
            or tasks.create(
                {**values, "organisation_id": organisation_id},
                by=by,
                case_id=new,
                check_people=False,
            )
            for new, organisation_id in keys.items()
        ]

    created: list[CaseView] = context.store.transaction(write)
    return created


def _assignment_ids(
    item: Record, organisation_ids: Sequence[str], context: Context, session: ClientSession
) -> dict[str, str]:
    """Map the id of each assignee's item to its organisation.

    An item that was also assigned last year gets the id of that assignment's copy, so that
    assigning and copying cannot both create it.
    """
    cases, key = context.store.cases, item["_id"]
    cancellations = cases.count_cancelled_assignments(key, session)
    ids = {
        assignee: id_from("handed", key, assignee, *["again"] * cancellations[assignee])
        for assignee in organisation_ids
    }
    for original in cases.plan(item["organisation_id"], item["year"] - 1, session):
        if copy_id(original["_id"]) == key:
            for row in cases.direct_assignments(original["_id"]):
                if not cases.is_cancelled_item(copy_id(row["_id"]), session):
                    ids[row["organisation_id"]] = copy_id(row["_id"])
    ids |= {row["organisation_id"]: row["_id"] for row in cases.direct_assignments(key)}
    return {ids[assignee]: assignee for assignee in organisation_ids}


def assignable_children(item: Record, context: Context) -> list[tuple[str, str]]:
    """Return (id, name) of the active child organisations not yet assigned this item."""
    path = TASKS.organisation.current_path(item, context)
    assigned = {
        copy["organisation_id"] for copy in context.store.cases.direct_assignments(item["_id"])
    }
    organisations = context.store.copies.within([path])
    return [
        (organisation["_id"], organisation["name"])
        for organisation in organisations
        if organisation["path"].count("/") == path.count("/") + 1
        and organisation["status"] == "active"
        and organisation["_id"] not in assigned
    ]


def _field_values(item: Record, context: Context) -> Document:
    """Return the item's field values, keeping only custom values that are still valid."""
    settings = TASKS.form_settings(TASKS.organisation.current_path(item, context), context)
    own = settings.valid_values(item.get("own", {}))
    return {
        **{
            field.stored_name: item.get(field.stored_name, field.blank)
            for field in TASKS.input_fields
        },
        "own": own,
    }
