"""The reorganisations whose confidential records have not passed on yet, and their tasks."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from datetime import datetime
from typing import TypedDict

from services.volunteers.context import Context
from services.volunteers.core.organisations.domain.tree import split_path
from services.volunteers.core.records.domain.types import Hold, Organisation
from services.volunteers.membership.records_holds.domain import can_confirm
from shared.office.tasks import Task, TaskKind
from shared.pages import Bilingual, t
from shared.pages.words import when
from shared.security.auth import Identity

HOLD = TaskKind(
    "records_hold",
    Bilingual("保密档案交接", "Hand-over of confidential records"),
    "/office/organisations/holds",
    "shield-lock",
    is_decision=True,
)


class HoldView(TypedDict):
    """A reorganisation, as far as it concerns the caller."""

    hold_id: str
    organisation_id: str
    organisation: str
    change: str
    successor: str | None
    parent: str | None
    administrator: str | None
    at: datetime
    until: datetime
    confirmers: list[str]
    can_confirm: bool


def list_holds(by: Identity, *, context: Context) -> list[HoldView]:
    """List the holds of the organisations that are or were in the caller's scope, oldest first."""
    offices = {split_path(path)[-1] for path in by.paths("coordinator")}
    by_id: dict[str, list[Hold]] = defaultdict(list)
    for node in context.store.organisations.list_held():
        for hold in node["holds"]:
            was_in_scope = not offices.isdisjoint(split_path(hold["position"]["path"]))
            if was_in_scope or by.reaches("coordinator", node["path"]):
                by_id[hold["id"]].append(hold)
    views = (_build_view(holds, by, context) for holds in by_id.values())
    return sorted(views, key=lambda view: view["at"])


def _build_view(holds: Sequence[Hold], by: Identity, context: Context) -> HoldView:
    """Describe one reorganisation by the highest of its holds that the caller sees."""
    store = context.store
    hold = min(holds, key=lambda hold: len(split_path(hold["position"]["path"])))
    node = store.organisations.get(hold["organisation_id"])
    deciders = store.staff.deciders(split_path(hold["position"]["path"]), "coordinator")
    ids = {hold["by"], by.volunteer_id, *(decider.volunteer_id for decider in deciders)}
    people = {person["_id"]: person for person in store.people.find_many(ids)}
    caller = people.get(by.volunteer_id)
    administrator = people.get(hold["by"])
    merger = node.get("merger")
    return HoldView(
        hold_id=hold["id"],
        organisation_id=node["_id"],
        organisation=node["name"],
        change=hold["change"],
        successor=_find_name(merger["successor_id"] if merger else None, context),
        parent=_find_name(node["parent_id"], context),
        administrator=administrator["name"] if administrator else None,
        at=hold["at"],
        until=hold["until"],
        confirmers=sorted(row["name"] for row in people.values() if can_confirm(row, hold)),
        can_confirm=caller is not None
        and not by.key
        and any(can_confirm(caller, row) for row in holds),
    )


def _find_name(organisation_id: str | None, context: Context) -> str | None:
    node: Organisation | None = None
    if organisation_id:
        node = context.store.organisations.find(organisation_id)
    return node["name"] if node else None


def list_hold_tasks(by: Identity, *, context: Context) -> Iterator[Task]:
    """Ask second people to confirm, and tell the others until when the records wait."""
    for hold in list_holds(by, context=context):
        until = when(hold["until"])
        yield HOLD.task(
            hold["hold_id"],
            f"{HOLD.label}{t('：', ': ')}{hold['organisation']}",
            t(f"经第二人确认，或到{until}交接", f"Waits for a second person, or until {until}"),
            href=HOLD.href,
            actions=None if hold["can_confirm"] else (),
        )
