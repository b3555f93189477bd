"""Acknowledge an alert, escalate it to the desk above, or take charge of the case from there.

A desk that was alerted may be unable to read the case, so its transitions need only
``Access.METADATA``. alerts.py decides whom each save alerts.
"""

from collections.abc import Iterable
from typing import ClassVar

from services.registers.casework.rights_desk.cases.fields import REASON
from services.registers.casework.rights_desk.cases.policy import DeskPolicy, own_desks
from services.registers.casework.rights_desk.domain.alerts import (
    alerts_of,
    newly_undelivered,
    waiting_desk_ids,
)
from services.registers.casework.rights_desk.domain.desks import Desk, DeskTree, ids_on_path
from services.registers.context import Context
from shared.cases import Access, CaseChange, Deadline, Record, Transition, minutes
from shared.cases.policy import Caller
from shared.cases.principals import actor_id
from shared.cases.refusals import ActionNotAllowed
from shared.security.auth import Identity

UNDELIVERED = "escalate_undelivered"


class AlertPolicy(DeskPolicy):
    """A desk policy under which an alerted desk can respond to a case that it does not handle."""

    alerted_transitions: ClassVar[tuple[str, ...]] = ("acknowledge", "take_charge")

    def check_transition(self, caller: Caller, record: Record, name: str, role: str) -> None:
        if not (name in self.alerted_transitions and self.is_alerted(caller, record)):
            super().check_transition(caller, record, name, role)

    def is_alerted(self, caller: Caller, record: Record) -> bool:
        return any(desk.id in alerts_of(record) for desk in self.desks(caller))


def escalation_chain(record: Record, tree: DeskTree) -> list[Desk]:
    """Return the desk that handles a case, followed by the desks above it."""
    desk = tree.handling(record)
    return tree.chain(desk.path, record) if desk else []


def _flag_undelivered(change: CaseChange) -> None:
    deliveries = change.context.store.alert_deliveries.of_case(change.record["_id"])
    for alert in newly_undelivered(change.record, deliveries):
        alert["is_undelivered"] = True


def acknowledge_for_actor(change: CaseChange) -> None:
    record = change.record
    actor = actor_id(change.principal)
    for desk in change.context.store.desks.tree().of_member(actor):
        if desk.id in waiting_desk_ids(record) and actor in desk.eligible_ids(record):
            alerts_of(record)[desk.id].update(
                {"acknowledged_by": actor, "acknowledged_at": change.at}
            )


def _superior_desk(record: Record, user: Identity, context: Context) -> Desk:
    """Return the user's alerted desk above the handling one. Raises ActionNotAllowed."""
    own = {desk.id for desk in own_desks(user, context)} & alerts_of(record).keys()
    for desk in escalation_chain(record, context.store.desks.tree())[1:]:
        if desk.id in own:
            return desk
    raise ActionNotAllowed


def _check_superior(record: Record, user: Identity, context: Context) -> None:
    if (record.get("take_charge") or {}).get("by") != user.volunteer_id:  # or else a retry
        _superior_desk(record, user, context)


def _take_charge(change: CaseChange) -> None:
    """Move the case up to the acting user's desk."""
    change.move_to(_superior_desk(change.record, change.by, change.context).id)
    change.record["offered_to"] = None


def _has_reached_superior(record: Record) -> bool:
    """Return whether a desk above the case's own organisation has been alerted."""
    return not alerts_of(record).keys().isdisjoint(ids_on_path(record["organisation_path"])[1:])


def acknowledgement(states: Iterable[str]) -> Transition:
    """Build the one-tap transition, which a desk can still apply after another closed the case."""
    return Transition(
        "acknowledge",
        "已知悉",
        "Acknowledge",
        sources=tuple(states),
        access=Access.METADATA,
        when=lambda record: bool(waiting_desk_ids(record)),
        on_apply=acknowledge_for_actor,
    )


ESCALATION = (
    Transition(
        "take_charge",
        "提级办理",
        "Take charge",
        access=Access.METADATA,
        when=_has_reached_superior,
        guard=_check_superior,
        inputs=(REASON,),
        on_apply=_take_charge,
        description=(
            "请写明由您所在的权益岗接手的理由。",
            "Say why your desk is taking this over.",
        ),
    ),
    Transition(
        "escalate", "超时未确认，升级提醒", "Not acknowledged in time: escalated", role="system"
    ),
    Transition(
        UNDELIVERED,
        "提醒短信失败或未确认送达，立即升级",
        "An alert SMS failed or was not confirmed: escalated at once",
        role="system",
        on_apply=_flag_undelivered,
    ),
)
# No transition meets this deadline: clearing ``alerted_at`` ends it. ``is_urgent`` lets it escalate
# even while the server's clock is in doubt.
ALERT_DEADLINE = Deadline(
    "alert",
    "确认紧急提醒",
    "Acknowledge the alert",
    within=minutes(lambda record, context: context.settings.alert_minutes),
    counted_from="alerted_at",
    applies=lambda record: bool(record.get("alerted_at")),
    met_by=(),
    on_due="escalate",
    is_urgent=True,
)
