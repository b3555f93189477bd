"""Alerts for help requests and incidents: notify desks, and escalate until one acknowledges.

For example, a request that reports violence alerts the town's desk. If nobody acknowledges within
``alert_minutes``, the town is alerted again, and so is the county.

A case stores:

- ``alerts``: one ``Alert`` for each desk that was alerted.
- ``alerted_at``: the time of the last round of messages, while danger is unacknowledged.
- ``alerted_ids``: the people whose alert has not ended.
- ``alert_sequence``: the number of its latest alert event.

All are written with the events, so a restart repeats and loses nothing.
"""

from collections.abc import Callable, Collection, Iterable, Sequence
from dataclasses import dataclass
from itertools import pairwise

from services.registers.casework.rights_desk.cases.announcements import FLOOD_PAUSE
from services.registers.casework.rights_desk.cases.escalation import (
    ALERT_DEADLINE,
    UNDELIVERED,
    acknowledge_for_actor,
    escalation_chain,
)
from services.registers.casework.rights_desk.domain.alerts import (
    Alert,
    alerts_of,
    is_urgent,
    waiting_desk_ids,
)
from services.registers.casework.rights_desk.domain.desks import Desk, DeskTree
from shared.cases import CaseChange, Record
from shared.cases.deadlines import update_deadlines
from shared.cases.principals import actor_id
from shared.contracts.registers import AlertEnded, AlertUnanswered, DangerReported, UrgentAlert
from shared.security.auth import Identity

_ESCALATIONS = ("escalate", UNDELIVERED)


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
        # ``alerted_at`` starts the timer of ALERT_DEADLINE, and None stops it.
        if not is_urgent(record) or self._is_answered(record, chain):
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
        has_new_desk = any(desk.id not in alerts_of(case) for desk in self.recipients(chain))
        new_members = _awaited_ids(case, chain) - alerted
        former_members = alerted - _reader_ids(case, chain) - {case["by"]}
        return bool(has_new_desk or new_members or former_members)

    def _is_answered(self, record: Record, chain: Sequence[Desk]) -> bool:
        """Return whether the highest of the first recipients, or a desk above, has acknowledged."""
        answered = alerts_of(record).keys() - waiting_desk_ids(record)
        highest_recipient = len(self.recipients(chain)) - 1
        return any(desk.id in answered for desk in chain[highest_recipient:])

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
        is_repeated = change.transition == "escalate" or _has_new_kind_of_danger(change)
        newcomers = _awaited_ids(record, chain) - _alerted_ids(change.before, tree)
        alerts = alerts_of(record)
        notified = set()
        for desk in chain:
            if desk.id not in alerts:
                continue
            alert = alerts[desk.id]
            members = {*desk.eligible_ids(record)}
            if alert["acknowledged_at"] and change.before:
                continue
            if alert["acknowledged_at"]:  # a member recorded it: only the colleagues need to know
                members.discard(actor_id(change.principal))
            elif not (is_repeated or desk in due):
                members &= newcomers
            if members and not _is_paused_by_flood(change, desk):
                alert["member_ids"] = sorted(members.union(alert.get("member_ids", ())))
                notified |= members
        for member_id in sorted(notified):
            own = (alert for alert in alerts.values() if member_id in alert.get("member_ids", ()))
            started = max(alert.get("started", 0) for alert in own)
            self._publish(change, DangerReported, to=member_id, page=record["_id"], started=started)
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
            started = _next_sequence(change)
            self._publish(change, AlertUnanswered, to=reporter.id, page="reported", started=started)
            return {reporter.id}
        return set() if is_member else {reporter.id}.intersection(before.get("alerted_ids", ()))

    def _publish(
        self, change: CaseChange, contract: type[UrgentAlert], *, to: str, page: str, started: int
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
    """Return the people whose alert has not ended. If none are stored, those awaited."""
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
    valid = {}
    for desk_id, alert in alerts_of(record).items():
        if acknowledged_by := alert["acknowledged_by"]:
            is_valid = not desks.person(acknowledged_by).is_excluded(record)
        else:
            is_valid = desk_id in reachable
        if is_valid:
            valid[desk_id] = alert
    return valid
