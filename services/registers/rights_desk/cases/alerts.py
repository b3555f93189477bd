"""Alerts for help requests and incidents: notify desks, and escalate until one acknowledges.

A case stores its ``alerts`` and, while danger is unacknowledged, ``alerted_at``: the time of the
last round of messages. ``alerted_ids`` are the people whose alert has not ended, and
``alert_sequence`` numbers the events. All are written with the events, so a restart repeats and
loses nothing.

To escalate is to alert the desk of the next higher organisation.

A *desk* is the coordinators appointed to handle an organisation's confidential cases. A case's
*chain* is its handling desk and those above it. For example, a request that reports violence alerts
the town's desk. If nobody acknowledges within ``alert_minutes``, the town is alerted again, and so
is the county.

A case is *urgent* if one of its ``dangers`` is ticked, or if it is ``reportable``: the law requires
a police report. A member is *eligible* unless the case excludes them. ``change.record`` is the case
being saved, and ``change.before`` its previous state, which is empty for a new case. A case stores
the latest use of each transition here under its name, such as "escalate". An alert's ``started`` is
the sequence number by which delivery results are matched to it.
"""

from collections.abc import Callable, Collection, Iterable, Sequence
from dataclasses import dataclass
from datetime import timedelta
from itertools import pairwise
from typing import ClassVar

from services.registers.context import Context
from services.registers.rights_desk.cases.announcements import FLOOD_PAUSE
from services.registers.rights_desk.cases.policy import DeskPolicy, exclusion_filters, own_desks
from services.registers.rights_desk.cases.routing import REASON
from services.registers.rights_desk.domain.desks import (
    Alert,
    DeliveryStatus,
    Desk,
    DeskTree,
    SmsReport,
    alerts_of,
    ids_on_path,
    is_urgent,
    newly_undelivered,
    results_of,
    waiting_desk_ids,
)
from services.registers.rights_desk.views import AlertStatus, alert_statuses
from shared.cases import (
    SYSTEM,
    Access,
    CaseChange,
    CaseRepository,
    CaseType,
    CaseView,
    Deadline,
    DetailRow,
    Record,
    Transition,
    minutes,
)
from shared.cases.dates import format_moment
from shared.cases.deadlines import update_deadlines
from shared.cases.policy import Caller
from shared.cases.principals import actor_id
from shared.cases.refusals import ActionNotAllowed
from shared.cases.views import CasePage
from shared.contracts.registers import AlertEnded, AlertUnanswered, DangerReported, UrgentAlert
from shared.pages import t
from shared.security.auth import Identity
from shared.storage.mongo import Document

_MAX_LISTED = 30
# How long after the first escalation is due a reporter without a password sign-in still sees the
# case.
_TIME_TO_CALL = timedelta(minutes=90)
UNDELIVERED = "escalate_undelivered"
_ESCALATIONS = ("escalate", UNDELIVERED)
_DELIVERY_LABELS: dict[DeliveryStatus, tuple[str, str]] = {
    "pending": ("尚未提交", "not yet submitted"),
    "sent": ("已提交", "submitted"),
    "partial": ("部分成员未能发出", "submitted for some members only"),
    "failed": ("未能发出", "could not be sent"),
    "off": ("本站未开通", "not set up"),
}
# These override the labels above, by (the desk's delivery status, the carrier's report).
_REPORT_LABELS: dict[tuple[DeliveryStatus | None, SmsReport | None], tuple[str, str]] = {
    ("sent", "delivered"): ("已送达", "delivered"),
    ("partial", "failed"): ("部分成员未送达", "not delivered to some members"),
    ("partial", "overdue"): ("部分成员超时未确认送达", "not confirmed in time for some members"),
    ("failed", "failed"): ("未送达", "not delivered"),
    ("failed", "overdue"): ("已提交，超时未确认送达", "submitted, but not confirmed in time"),
}


class AlertPolicy(DeskPolicy):
    """A desk policy under which an alerted desk can respond to a case that it does not handle."""

    alerted_transitions: ClassVar[tuple[str, ...]] = ("acknowledge", "take_charge")

    def check_transition(self, caller: Caller, record: Record, name: str, role: str) -> None:
        if not (name in self.alerted_transitions and self.is_alerted(caller, record)):
            super().check_transition(caller, record, name, role)

    def is_alerted(self, caller: Caller, record: Record) -> bool:
        return any(desk.id in alerts_of(record) for desk in self.desks(caller))


@dataclass(frozen=True, slots=True)
class Alerts:
    """The alerts of the case type at ``url``.

    ``recipients`` picks the desks to alert at once, from the chain that starts at the handling
    desk. Danger escalates until the highest of them, or a desk above it, has acknowledged.
    With ``is_for_all_cases``, they also acknowledge cases without danger, and the reporter sees it.
    """

    url: str
    recipients: Callable[[Sequence[Desk]], Sequence[Desk]]
    is_for_all_cases: bool

    def update(self, change: CaseChange, *, actor_acknowledges: bool = True) -> set[str]:
        """Alert the desks that are due, in ``on_save`` of an unfinished case; return the people.

        Any action by a member acknowledges the case for that member's desk.
        """
        record = change.record
        tree = change.context.store.desks.tree()
        chain = escalation_chain(record, tree)
        alerts = _valid_alerts(change)
        due = self._due_desks(change, chain, alerts)
        for desk in due:
            alerts[desk.id] = Alert(
                desk_id=desk.id,
                sent_at=change.at,
                acknowledged_by=None,
                acknowledged_at=None,
                started=_next_sequence(change),
            )
        record["alerts"] = [*alerts.values()]
        if actor_acknowledges:
            acknowledge_for_actor(change)
        answered = alerts.keys() - waiting_desk_ids(record)
        # ``alerted_at`` starts the timer of ALERT_DEADLINE, and None stops it. The slice is the
        # highest of the first recipients, and the desks above it.
        if not is_urgent(record) or any(
            desk.id in answered for desk in chain[len(self.recipients(chain)) - 1 :]
        ):
            record["alerted_at"] = None
        elif due or change.transition == "escalate" or not record.get("alerted_at"):
            record["alerted_at"] = change.at
        update_deadlines(change.deadlines, record, None, change.at, change.context)
        if not is_urgent(record):
            end_alerts(change)
            return set()
        notified = self._notify_members(change, chain, due)
        # These people's alerts stay in force. Everyone else's unsent messages are cancelled.
        remaining = notified | _awaited_ids(record, chain) | self._notify_reporter(change, chain)
        if not isinstance(change.principal, Identity):  # so nobody has acknowledged anything
            remaining |= _alerted_ids(change.before, tree) & _reader_ids(record, chain)
        end_alerts(change, remaining)
        return notified

    def is_outdated(self, case: Record, tree: DeskTree) -> bool:
        """Return whether desks or their members have changed since an unfinished case was saved."""
        if not (self.is_for_all_cases or is_urgent(case)):
            return False
        chain = escalation_chain(case, tree)
        alerted = _alerted_ids(case, tree)
        return bool(
            any(desk.id not in alerts_of(case) for desk in self.recipients(chain))
            or _awaited_ids(case, chain) - alerted
            or alerted - _reader_ids(case, chain) - {case["by"]}
        )

    def _due_desks(
        self, change: CaseChange, chain: Sequence[Desk], alerts: dict[str, Alert]
    ) -> list[Desk]:
        """Return the desks that this change must alert.

        ``chain`` has the case's desk and those above it, nearest first. ``alerts`` is by desk id.
        """
        recipients = self.recipients(chain)
        if _has_new_danger(change) and not change.record.get("alerted_at"):
            # No alert is waiting to be acknowledged, so the desks alerted earlier hear again too.
            return [desk for desk in chain if desk in recipients or desk.id in alerts]
        due = [desk for desk in recipients if desk.id not in alerts]
        if change.transition == "escalate" and not due:
            not_alerted = [desk for desk in chain if desk.id not in alerts]
            return not_alerted[:1]
        if change.transition == UNDELIVERED:
            # Add the desk above each one that the messages did not reach.
            failed_ids = {key for key, alert in alerts.items() if alert.get("is_undelivered")}
            for lower, upper in pairwise(chain):
                if lower.id in failed_ids and upper.id not in alerts and upper not in due:
                    due.append(upper)
        return due

    def _notify_members(
        self, change: CaseChange, chain: Sequence[Desk], due: Sequence[Desk]
    ) -> set[str]:
        """Publish a round of danger alerts, one for each person even if they sit on two desks."""
        record = change.record
        tree = change.context.store.desks.tree()
        repeats = change.transition == "escalate" or _has_new_kind_of_danger(change)
        newcomers = _awaited_ids(record, chain) - _alerted_ids(change.before, tree)
        alerts = alerts_of(record)
        notified = set()
        for desk in (desk for desk in chain if desk.id in alerts):
            alert = alerts[desk.id]
            members = {*desk.eligible_ids(record)}
            if alert["acknowledged_at"]:  # a member recorded it: only the colleagues need to know
                members = members - {actor_id(change.principal)} if not change.before else set()
            elif not (repeats or desk in due):
                members &= newcomers
            if members and not _is_paused_by_flood(change, desk):
                alert["member_ids"] = sorted(members.union(alert.get("member_ids", ())))
                notified |= members
        for member_id in sorted(notified):
            own = (alert for alert in alerts.values() if member_id in alert.get("member_ids", ()))
            started = max(alert.get("started", 0) for alert in own)
            self._publish(change, DangerReported, member_id, record["_id"], started)
        return notified

    def _notify_reporter(self, change: CaseChange, chain: Sequence[Desk]) -> set[str]:
        """Ask the reporter to telephone at the first escalation. Return them while that holds."""
        record = change.record
        before = change.before
        reporter = change.context.store.desks.person(record["by"])
        if not record["alerted_at"] or not reporter.is_active or reporter.is_excluded(record):
            return set()
        # The earlier state has neither transition's key if the case has never escalated.
        is_first = change.transition in _ESCALATIONS and not any(map(before.get, _ESCALATIONS))
        # Someone who passed a request on must not learn of later danger or of a transfer.
        is_own = any(alert["sent_at"] == record["at"] for alert in record["alerts"])
        is_member = reporter.id in _awaited_ids(record, chain)
        if is_first and (self.is_for_all_cases or is_own) and not is_member:
            self._publish(change, AlertUnanswered, reporter.id, "reported", _next_sequence(change))
            return {reporter.id}
        return set() if is_member else {reporter.id}.intersection(before.get("alerted_ids", ()))

    def _publish(
        self, change: CaseChange, contract: type[UrgentAlert], to: str, page: str, started: int
    ) -> None:
        """Publish an alert for one person, with only the case's number and a link."""
        change.publish(
            contract,
            volunteer_id=to,
            number=change.record["number"],
            case_url=f"{self.url}/{page}",
            sequence=_next_sequence(change),
            started=started,
        )


def end_alerts(change: CaseChange, remaining: Collection[str] = ()) -> None:
    """Cancel the unsent alerts of everyone except ``remaining``."""
    alerted = _alerted_ids(change.before, change.context.store.desks.tree())
    for person_id in sorted(alerted.difference(remaining)):
        number = change.record["number"]
        sequence = _next_sequence(change)
        change.publish(AlertEnded, volunteer_id=person_id, number=number, sequence=sequence)
    change.record["alerted_ids"] = sorted(remaining)


def stop_escalation(change: CaseChange) -> None:
    change.record["alerted_at"] = None
    if change.record["deadlines"].pop(ALERT_DEADLINE.name, None) and change.record["next_due"]:
        update_deadlines(change.deadlines, change.record, None, change.at, change.context)


def awaiting_user(cases: CaseRepository, user: Identity, context: Context) -> list[CaseView]:
    """List the newest cases that the user's desks have yet to acknowledge."""
    if not (own := [desk.id for desk in own_desks(user, context)]):
        return []
    waiting = {"alerts": {"$elemMatch": {"desk_id": {"$in": own}, "acknowledged_at": None}}}
    # The user may have only the metadata, which cannot be filtered by alerts.
    ids = [
        case["_id"]
        for case in cases.find({**waiting, "locked_at": None}, by=SYSTEM, limit=_MAX_LISTED)
    ]
    return cases.find_by_ids(ids, by=user) if ids else []


def reported_cases(
    case_type: CaseType, user: Identity, context: Context, cursor: str | None, limit: int
) -> CasePage:
    """List the cases that the user entered and is not excluded from. The user may not read them.

    A relative may hold the phone, so without a full password sign-in only recent cases are listed.
    """
    person = context.store.desks.person(user.volunteer_id)
    # In the first two cases, a member of staff may control the account instead of its owner.
    if user.provisional or user.proof == "staff" or not person.is_active:
        return {"items": [], "next_cursor": None}
    where: Document = {"by": person.id, "locked_at": None, "$nor": exclusion_filters(person)}
    if not user.opens_powers:
        shown_for = timedelta(minutes=context.settings.alert_minutes) + _TIME_TO_CALL
        where["at"] = {"$gte": context.clock() - shown_for}
    cases = CaseRepository(case_type, context)
    return cases.page(by=SYSTEM, where=where, cursor=cursor, limit=limit)


def alert_rows(case: Record, context: Context) -> list[DetailRow]:
    """Say which desk has known of the case since when, what went out, and whom to telephone."""
    alerts = alerts_of(case)
    deliveries = context.store.alert_deliveries.of_case(case["_id"])
    people = context.store.copies.people(
        key or ""
        for alert in alerts.values()
        for key in (alert["acknowledged_by"], *alert.get("member_ids", ()))
    )

    def name_of(person_id: str | None) -> str:
        return str(people.get(person_id or "", {}).get("name", ""))

    rows = []
    for status in alert_statuses(case, context):
        alert = alerts[status["desk_id"]]
        lines = [
            t("通知：", "Alerted: ") + format_moment(status["sent_at"]),
            *delivery_lines(status),
        ]
        results = results_of(alert, "sms", deliveries)
        overdue = {key for key, row in results.items() if row.get("report") == "overdue"}
        missed = {key for key, row in results.items() if row["outcome"] == "failed"} - overdue
        for label, member_ids in (
            (t("未收到短信：", "No SMS for: "), missed),
            (t("短信未确认送达：", "SMS not confirmed for: "), overdue),
        ):
            if member_ids:
                lines.append(label + t("、", ", ").join(sorted(map(name_of, member_ids))))
        if moment := status["acknowledged_at"]:
            name = name_of(alert["acknowledged_by"])
            lines.append(t("已知悉：", "Acknowledged: ") + f"{format_moment(moment)} {name}")
        else:
            lines.append(t("尚未确认", "Not yet acknowledged") + f" {status['phone']}")
        rows.append(DetailRow(status["desk"], "\n".join(lines).strip()))
    return rows


def delivery_lines(status: AlertStatus) -> list[str]:
    """Say what became of a desk's SMS and email. Once it has acknowledged, none is awaited."""
    channels = (
        (t("短信：", "SMS: "), status["sms"], status["sms_report"]),
        (t("邮件：", "Email: "), status["email"], None),
    )
    return [
        label + t(*_REPORT_LABELS.get((delivery, report), _DELIVERY_LABELS[delivery]))
        for label, delivery, report in channels
        if delivery and not (delivery == "pending" and status["acknowledged_at"])
    ]


def escalation_chain(record: Record, tree: DeskTree) -> list[Desk]:
    """Return the desk that handles a case, followed by the desks above it."""
    desk = tree.handling(record)
    return tree.chain(desk.path, record) if desk else []


def _next_sequence(change: CaseChange) -> int:
    """Increment the case's event counter, and return the new value."""
    sequence: int = change.record.get("alert_sequence", 0) + 1
    change.record["alert_sequence"] = sequence
    return sequence


def _member_ids(record: Record, chain: Iterable[Desk], desk_ids: Collection[str]) -> set[str]:
    return {key for desk in chain if desk.id in desk_ids for key in desk.eligible_ids(record)}


def _reader_ids(record: Record, chain: Iterable[Desk]) -> set[str]:
    """Return the eligible members of the alerted desks."""
    return _member_ids(record, chain, alerts_of(record))


def _awaited_ids(record: Record, chain: Iterable[Desk]) -> set[str]:
    """Return the members whom the next round would alert again."""
    return (
        _member_ids(record, chain, waiting_desk_ids(record)) if record.get("alerted_at") else set()
    )


def _alerted_ids(record: Record, tree: DeskTree) -> set[str]:
    """Return the people whose alert has not ended. Release 0.3 did not store them."""
    if "alerted_ids" in record:
        return {*record["alerted_ids"]}
    return _awaited_ids(record, tree.by_id.values())


def _is_paused_by_flood(change: CaseChange, desk: Desk) -> bool:
    """Count an alert about a request in triage, and return whether to hold it back.

    Online requests await triage if too many came from one network. For these, a desk is alerted
    once per FLOOD_PAUSE.
    """
    throttles = change.context.store.throttles
    return bool(
        change.record["status"] == "triage"
        and throttles.hit(desk.id, change.at, FLOOD_PAUSE, change.session).hits > 1
    )


def _flag_undelivered(change: CaseChange) -> None:
    deliveries = change.context.store.alert_deliveries.of_case(change.record["_id"])
    for alert in newly_undelivered(change.record, deliveries):
        alert["is_undelivered"] = True


def _has_new_danger(change: CaseChange) -> bool:
    """Also count a known danger that a step reports again."""
    is_reported = bool(change.transition and change.values.get("dangers"))
    return is_reported or _has_new_kind_of_danger(change)


def _has_new_kind_of_danger(change: CaseChange) -> bool:
    if change.record.get("reportable") and not change.before.get("reportable"):
        return True
    return bool({*(change.record.get("dangers") or ())} - {*(change.before.get("dangers") or ())})


def _valid_alerts(change: CaseChange) -> dict[str, Alert]:
    """Drop the alerts of desks that can no longer respond, or that an excluded person answered."""
    record = change.record
    desks = change.context.store.desks
    reachable = {desk.id for desk in desks.tree().staffed if desk.eligible_ids(record)}
    return {
        desk_id: alert
        for desk_id, alert in alerts_of(record).items()
        if (
            not desks.person(alert["acknowledged_by"]).is_excluded(record)
            if alert["acknowledged_by"]
            else desk_id in reachable
        )
    }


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
