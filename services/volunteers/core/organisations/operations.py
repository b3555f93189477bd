"""Add, rename, move, close and reopen organisations. Moves and closures cascade to descendants.

``organisations.lock`` makes concurrent changes to the tree conflict, since two moves could
otherwise form a cycle. Reopening does not cascade.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date, datetime
from typing import Any

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.core.organisations.domain import holds
from services.volunteers.core.organisations.domain.outlines import (
    CodeDiffers,
    Line,
    check_level,
    level_below,
    line_error,
    parse_outline,
)
from services.volunteers.core.organisations.domain.tree import (
    MAX_DESCENDANTS,
    OrganisationMerged,
    ParentClosed,
    TooManyBelow,
    build_path,
    check_move,
    check_placement,
    parse_area_code,
    record_move,
    split_path,
)
from services.volunteers.core.organisations.store.districts import is_district
from services.volunteers.core.organisations.store.queries import changed_fields
from services.volunteers.core.records.domain.stated_dates import check_stated
from services.volunteers.core.records.domain.types import (
    Organisation,
    OrganisationChanges,
    Reorganisation,
)
from services.volunteers.store import Store
from shared.contracts.volunteers import OrganisationReorganised
from shared.ids import command_id, id_from, new_id
from shared.refusal import Refusal
from shared.security.auth import Identity
from shared.sole_decisions.waivers import find_colleagues
from shared.storage.outbox import outbox_entry

BATCH_SIZE = 500
_MAX_BATCHES = 40  # then the job releases its lease and the next run continues


@dataclass(frozen=True, slots=True, kw_only=True)
class NewOrganisation:
    """Input for a new organisation. ``code`` is a GB/T 2260 code, extended to 9 digits for towns
    and 12 for villages.
    """

    name: str
    level: str
    parent_id: str
    code: str | None = None
    founded_on: date | None = None


def add_organisation(
    details: NewOrganisation, *, actor: Identity, context: Context
) -> Organisation:
    """Create and return an organisation.

    Raises OutOfScope, NoSuchOrganisation, LevelMisplaced, CodeUnknown, OrganisationExists.
    """
    # A retry of the request has the same id, and so finds the organisation that it created.
    node_id = command_id()

    def work(session: ClientSession) -> Organisation:
        context.store.organisations.lock(session)
        if existing := context.store.organisations.find(node_id, session):
            return existing
        parent = context.store.organisations.get_active(
            details.parent_id, session, field="parent_id"
        )
        actor.must_reach("administrator", parent["path"])
        check_placement(details.level, parent)
        code = parse_area_code(details.level, details.code, is_district)
        node = new_node(node_id, details.name, details.level, code, parent, context.clock())
        if details.founded_on:
            node["founded_on"] = check_stated(details.founded_on, context.today)
        context.store.organisations.insert(node, node["created_at"], session)
        return node

    return context.store.transaction(work)


def new_node(
    node_id: str, name: str, level: str, code: str | None, parent: Organisation | None, at: datetime
) -> Organisation:
    """Build the document for a new organisation."""
    return {
        "_id": node_id,
        "name": name,
        "level": level,
        "code": code,
        "parent_id": parent["_id"] if parent else None,
        "path": build_path(node_id, parent),
        "status": "active",
        "revision": 1,
        "created_at": at,
    }


def add_outline(text: str, parent_id: str, *, actor: Identity, context: Context) -> int:
    """Create the listed organisations in one transaction and return how many are new.

    Existing names are skipped, so a list can be resubmitted. Raises OutOfScope, NoSuchOrganisation,
    TooManyLines, LineRefused.
    """
    lines = parse_outline(text)

    def work(session: ClientSession) -> int:
        context.store.organisations.lock(session)
        top = context.store.organisations.get_active(parent_id, session, field="rows")
        actor.must_reach("administrator", top["path"])
        # ``ancestors[n]`` is the parent of the next line at depth n.
        ancestors = [top]
        created = 0
        for line in lines:
            parent = ancestors[line.depth]
            node = context.store.organisations.find_child(parent["_id"], line.name, session)
            try:
                if node is None:
                    node = _create_from_line(line, parent, context, session)
                    created = created + 1
                elif parse_area_code(node["level"], line.code, is_district) not in (
                    None,
                    node.get("code"),
                ):
                    raise CodeDiffers
            except Refusal as error:
                raise line_error(line.number, line.name, error) from error
            ancestors[line.depth + 1 :] = [node]
        return created

    try:
        return context.store.transaction(work)
    except Refusal as refusal:
        refusal.field = "rows"
        raise


def _create_from_line(
    line: Line, parent: Organisation, context: Context, session: ClientSession
) -> Organisation:
    level = level_below(parent["level"], line.unit)
    check_placement(level, parent)
    check_level(line, level)
    code = parse_area_code(level, line.code, is_district)
    key = id_from(parent["_id"], line.name, new_id())
    node = new_node(key, line.name, level, code, parent, context.clock())
    # "" means that the date is unknown. Without the key, the day of creation would count.
    node["founded_on"] = ""
    context.store.organisations.insert(node, node["created_at"], session)
    return node


def _detail_updates(
    node: Organisation, patch: Mapping[str, Any], today: date
) -> OrganisationChanges:
    updates: OrganisationChanges = {}
    for key in ("name", "status"):
        if key in patch:
            updates[key] = patch[key]
    if "founded_on" in patch:
        updates["founded_on"] = check_stated(patch["founded_on"], today)
    if "code" in patch:
        updates["code"] = parse_area_code(node["level"], patch["code"], is_district)
    return updates


def change_organisation(
    organisation_id: str, patch: Mapping[str, Any], *, actor: Identity, context: Context
) -> Organisation:
    """Apply a partial update of name, code, parent_id or status and return the organisation.

    Descendants are moved or closed in the same transaction. Within seconds their events are
    published and the paths of volunteers, teams and roles are updated. Raises OutOfScope,
    MovedUnderItself, LevelMisplaced, ParentClosed, TooManyBelow, OrganisationExists,
    OrganisationMerged.

    With ``all_years`` in the patch, earlier years also count under the present parent.
    """

    def work(session: ClientSession) -> Organisation:
        context.store.organisations.lock(session)
        node = context.store.organisations.get(organisation_id, session)
        actor.must_reach("administrator", node["path"])
        updates = _detail_updates(node, patch, context.today)
        if patch.get("parent_id", node["parent_id"]) != node["parent_id"]:
            parent = context.store.organisations.get_active(
                patch["parent_id"], session, field="parent_id"
            )
            actor.must_reach("administrator", parent["path"])
            check_move(
                node, parent, context.store.organisations.levels_below(node["path"], session)
            )
            updates |= move_changes(node, parent, context)
        if patch.get("all_years"):
            updates["former_parents"] = []
        # A merged organisation cannot be moved or reopened. A move and ``all_years`` both set
        # ``former_parents``.
        if node.get("merger") and (
            "former_parents" in updates or updates.get("status") == "active"
        ):
            raise OrganisationMerged
        if updates.get("status") == "active":
            _check_parent_open({**node, **updates}, context.store, session)
        changes = changed_fields(node, updates)
        if not changes:
            return node
        # Must precede the change, which could otherwise make void staff invitations valid again.
        context.store.organisations.prepare_change(session)
        closing = changes.get("status") == "closed"
        reorganisation = None
        if closing or "path" in changes:
            change = "closed" if closing else "moved"
            reorganisation = begin_reorganisation(
                node, change, actor.volunteer_id, context, session
            )
        return save_with_subtree(
            node,
            changes,
            reorganisation,
            context,
            session,
            closing=closing,
            max_below=MAX_DESCENDANTS,
        )

    changed = context.store.transaction(work)
    # Publish the first batch of the descendants' events now. A background job does the rest.
    publish_cascaded_changes(context=context, rounds=1)
    return changed


def begin_reorganisation(
    node: Organisation, change: str, actor_id: str, context: Context, session: ClientSession
) -> Reorganisation | None:
    """Tell the present and recent coordinators at and below the node that it is reorganised.

    Those who took over a closed node's records are told too. Return the reorganisation, or None if
    the administrator has no colleague to wait for. Call this before the tree changes.
    """
    at = context.clock()
    colleagues = find_colleagues(
        actor_id, node["path"], context, _list_heirs(node, context, session)
    )
    data = {"organisation": node["name"], "change": change}
    notices = [
        outbox_entry(OrganisationReorganised, key, {**data, "volunteer_id": key}, at=at)
        for key in colleagues.local_ids
    ]
    context.store.organisations.add_events(node["_id"], notices, session)
    if colleagues.waiting_ends is None:
        return None
    return Reorganisation(
        id=id_from(node["_id"], "reorganisation", str(node["revision"])),
        organisation_id=node["_id"],
        change=change,
        by=actor_id,
        at=at,
        until=colleagues.waiting_ends,
    )


def _list_heirs(node: Organisation, context: Context, session: ClientSession) -> list[str]:
    """Return the organisations above a closed one, up to the first that is open.

    Their coordinators read its records. A merged organisation lies under its successor. Positions
    on hold count too: after a merger is revoked, the former successor still has the records.
    """
    positions = [holds.position_of(node), *(hold["position"] for hold in node.get("holds", ()))]
    heir_ids = []
    for position in positions:
        if position["status"] != "closed":
            continue
        for ancestor_id in reversed(split_path(position["path"])[:-1]):
            heir_ids.append(ancestor_id)
            if context.store.organisations.get(ancestor_id, session)["status"] != "closed":
                break
    return heir_ids


def save_with_subtree(
    node: Organisation,
    changes: OrganisationChanges,
    reorganisation: Reorganisation | None,
    context: Context,
    session: ClientSession,
    *,
    closing: bool = False,
    max_below: int | None = None,
) -> Organisation:
    """Save a node's changes. Move its descendants along and, with ``closing``, close them.

    Every change of position passes through here, so that each node gets its hold in the same event.
    Raises TooManyBelow if more than ``max_below`` descendants would change.
    """
    organisations = context.store.organisations
    position = holds.position_of({**node, **changes})
    if closing or position["path"] != node["path"]:
        below = organisations.list_below(node["path"], session)
        if max_below is not None and len(below) > max_below:
            raise TooManyBelow(most=max_below)
        held: dict[str, OrganisationChanges] = {}
        for row in below:
            after = holds.position_below(row, node["path"], position["path"], closing=closing)
            if after != holds.position_of(row):
                held[row["_id"]] = holds.hold_changes(holds.holds_after(row, after, reorganisation))
        organisations.set_before_cascade(held, session)
        organisations.cascade(node["path"], position["path"], closing=closing, session=session)
    if position != holds.position_of(node):
        changes = changes | holds.hold_changes(holds.holds_after(node, position, reorganisation))
    return organisations.change(node, changes, at=context.clock(), session=session)


def move_changes(
    node: Organisation, parent: Organisation | None, context: Context
) -> OrganisationChanges:
    """Return the fields that put a node under ``parent``, leaving earlier years where they were.

    Three fields remember the move. ``moved_from`` holds old paths until volunteers, teams and roles
    are updated. ``former_parents`` says under which parent earlier years count. ``past_parent_ids``
    lists every earlier parent, so that imports recognise old lists.
    """
    changes: OrganisationChanges = {
        "parent_id": parent["_id"] if parent else None,
        "path": build_path(node["_id"], parent),
        "moved_from": [*node.get("moved_from", ()), {"path": node["path"], "at": context.clock()}],
    }
    if node["parent_id"]:
        history = node.get("former_parents", ())
        changes["former_parents"] = record_move(history, node["parent_id"], context.today.year)
        changes["past_parent_ids"] = sorted({*node.get("past_parent_ids", ()), node["parent_id"]})
    return changes


def _check_parent_open(node: Organisation, store: Store, session: ClientSession) -> None:
    if node["parent_id"] is None:
        return
    if store.organisations.get(node["parent_id"], session)["status"] != "active":
        raise ParentClosed(field="status")


def publish_cascaded_changes(*, context: Context, rounds: int = _MAX_BATCHES) -> int:
    """Publish pending changes in batches and return their number. Safe to interrupt."""
    published = 0
    for _ in range(rounds):
        published += (
            count := context.store.organisations.publish_pending(BATCH_SIZE, context.clock())
        )
        if count < BATCH_SIZE:
            break
    return published
