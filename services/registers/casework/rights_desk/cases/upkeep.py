"""Background work for desks: alerts, announcements, inherited cases, digests and account changes.

The digest is a daily message with the counts of a member's pending work. During a flood of online
requests, messages about them are paused (see announcements.py).
"""

from collections import Counter
from collections.abc import Iterable
from contextlib import suppress
from datetime import timedelta
from functools import partial

from pymongo.client_session import ClientSession

from services.registers.casework.rights_desk.cases import incidents
from services.registers.casework.rights_desk.cases.announcements import (
    FLOOD_PAUSE,
    flood_key,
    needs_announcing,
)
from services.registers.casework.rights_desk.cases.escalation import UNDELIVERED
from services.registers.casework.rights_desk.cases.help_requests import requests
from services.registers.casework.rights_desk.cases.policy import (
    DeskPolicy,
    exclusion_filters,
    invitation_filter,
    own_desks,
)
from services.registers.casework.rights_desk.cases.routing import inherit_case
from services.registers.casework.rights_desk.cases.vacancies import announce_vacancies
from services.registers.casework.rights_desk.domain.alerts import AlertDelivery, newly_undelivered
from services.registers.casework.rights_desk.domain.desks import DeskTree, NoDesk, ids_on_path
from services.registers.context import Context
from services.registers.core.figures.views.confidential_types import REGISTERED
from shared.cases import SYSTEM, CaseRepository, CaseType
from shared.cases.context import Filter
from shared.contracts.envelope import Event
from shared.contracts.registers import DeskAccountChanged, DeskWorkDue
from shared.security.auth import Grant, Identity
from shared.storage.clock_guard import is_trusted
from shared.storage.outbox import outbox_entry

_TYPES = (
    (requests.HELP_REQUESTS, requests.ALERTS),
    (incidents.INCIDENTS, incidents.ALERTS),
)

DIGEST_HOUR = 8
DUE_SOON = timedelta(days=7)


def announce_waiting_work(*, context: Context) -> None:
    """Save the cases whose desks have changed members or moved, so that those get their messages.

    This also announces the requests that arrived during a flood's pause. Safe to rerun.
    """
    tree = context.store.desks.tree()
    if not tree.by_id:
        return
    now = context.clock()
    throttles = context.store.throttles
    paused = [
        desk.id for desk in tree.staffed if throttles.has_hit(flood_key(desk), now, FLOOD_PAUSE)
    ]
    for case_type, alerts in _TYPES:
        cases = CaseRepository(case_type, context)
        where = {
            "status": {"$in": [key for key in case_type.states if not case_type.is_final(key)]},
            "locked_at": None,
            "$nor": [{"status": "triage", "organisation_id": {"$in": paused}}],
        }
        for case in cases.iterate(where, by=SYSTEM):
            if needs_announcing(case, tree) or alerts.is_outdated(case, tree):
                # No field needs editing. The save hook itself works out and sends the missing
                # messages.
                cases.update(case["_id"], case_type.on_save, by=SYSTEM)


def record_alert_deliveries(events: Iterable[Event], *, context: Context) -> None:
    """Store the results of alerts. If an SMS failed or is overdue, alert the next desk at once."""
    for data in (event["data"] for event in events):
        context.store.alert_deliveries.save(
            AlertDelivery(
                case_id=data["case_id"],
                volunteer_id=data["volunteer_id"],
                started=data["started"],
                channel=data["channel"],
                outcome=data["outcome"],
                revision=data["revision"],
                report=data.get("report"),
            )
        )
        if (data["channel"], data["outcome"]) == ("sms", "failed"):
            context.store.transaction(partial(_escalate_undelivered, data["case_id"], context))


def _escalate_undelivered(case_id: str, context: Context, session: ClientSession) -> None:
    deliveries = context.store.alert_deliveries.of_case(case_id)
    for case_type, _ in _TYPES:
        cases = CaseRepository(case_type, context, session)
        case = cases.find_one({"_id": case_id}, by=SYSTEM)
        # ``alerted_at`` is set only while a danger alert awaits its acknowledgement.
        if case and case.get("alerted_at") and newly_undelivered(case, deliveries):
            cases.apply(case_id, UNDELIVERED, by=SYSTEM)


def maintain_desks(*, context: Context) -> None:
    """Move up unreadable cases, announce work and vacancies, and send digests. Safe to rerun."""
    tree = context.store.desks.tree()
    passing_ids = context.store.desks.passing_desk_ids()
    for case_type in desk_types():
        _move_unattended(CaseRepository(case_type, context), tree, passing_ids)
    announce_waiting_work(context=context)
    announce_vacancies(context=context)
    now = context.clock()
    # ``is_trusted`` is false while the server's clock is in doubt.
    if now.astimezone(context.zone).hour >= DIGEST_HOUR and is_trusted(context.store.database, now):
        _send_digests(tree, context)


def count_work(case_type: CaseType, user: Identity, context: Context) -> dict[str, int]:
    """Count the cases that need a member's attention, among those that the member may see."""
    cases = CaseRepository(case_type, context)
    now = context.clock()
    own = [desk.id for desk in own_desks(user, context)]
    at_desk = {"organisation_id": {"$in": own}}
    filters: dict[str, Filter] = {
        "new": {**at_desk, "status": {"$in": [case_type.initial_state, "triage"]}},
        "due_soon": {**at_desk, "next_due": {"$gt": now, "$lte": now + DUE_SOON}},
        "overdue": {**at_desk, "next_due": {"$lte": now}},
        "offered": {"offered_to": {"$in": own}},
        "overdue_elsewhere": {"organisation_id": {"$nin": own}, "next_due": {"$lte": now}},
    }
    return {name: cases.count(where, by=user) for name, where in filters.items()}


def report_account_changes(events: Iterable[Event], *, context: Context) -> None:
    """Notify the desks of a change to a member's or adviser's sign-in, once per event."""
    store = context.store
    tree = store.desks.tree()
    if not tree.staffed:
        return
    for event in events:
        person_id = event["data"]["volunteer_id"]
        recipients: set[str] = set()
        for desk in tree.of_member(person_id):
            # A sole member has no colleague to notify, so notify the desk above.
            witness = desk if len(desk.members) > 1 else tree.above(desk) or desk
            recipients.update(witness.eligible_ids())
        for case_type in desk_types():
            cases = CaseRepository(case_type, context)
            for case in cases.iterate(invitation_filter(person_id, context), by=SYSTEM):
                if case.has_content and (handler := tree.handling(case)):
                    recipients.update(handler.eligible_ids(case))
        for recipient_id in recipients - {person_id}:
            number = (store.replicas.person(person_id) or {})["number"]
            data = {"volunteer_id": recipient_id, "number": number}
            notice = outbox_entry(DeskAccountChanged, person_id, data, at=context.clock())
            store.desks.notify_once(recipient_id, event["id"], [notice])
        _report_to_coordinators(event, tree, recipients, context)


def _report_to_coordinators(
    event: Event, tree: DeskTree, notified_ids: set[str], context: Context
) -> None:
    """Tell those who can staff a desk if the account of its only possible reader has changed.

    The account may be in other hands or unable to open cases, and no other member would notice.
    """
    store = context.store
    member_id = event["data"]["volunteer_id"]
    organisation_ids = {
        key
        for desk in tree.of_member(member_id)
        if all(row.eligible_ids() == [member_id] for row in tree.chain(desk.path))
        for key in ids_on_path(store.replicas.known_organisation(desk.id)["path"])
    }
    if not organisation_ids:
        return
    number = (store.replicas.person(member_id) or {})["number"]
    notices = [
        outbox_entry(
            DeskAccountChanged,
            member_id,
            {"volunteer_id": person.id, "number": number},
            at=context.clock(),
        )
        for person in store.desks.coordinators(sorted(organisation_ids))
        if person.id not in {member_id, *notified_ids}
    ]
    # A coordinator may have no appointment, so the member's own stores the key.
    store.desks.notify_once(member_id, event["id"], notices)


def desk_types() -> list[CaseType]:
    """Return the case types that desks handle."""
    types = (entry.case_type for entry in REGISTERED.values())
    return [case_type for case_type in types if isinstance(case_type.policy, DeskPolicy)]


def _move_unattended(cases: CaseRepository, tree: DeskTree, passing_ids: set[str]) -> None:
    """Pass cases to the desk above if their own desk has no member who may read them.

    The desks of ``passing_ids`` keep theirs, because a successor is about to take her seat.
    """
    for desk in filter(tree.above, tree.by_id.values()):
        if desk.id in passing_ids:
            continue
        # Match the cases that exclude every member. For a desk without members, that is all.
        conditions: list[Filter] = [{"$or": exclusion_filters(member)} for member in desk.members]
        where = {"$and": [{"organisation_id": desk.id}, *conditions]}
        # Counting first lets the exclusion indexes answer, which a sorted query might not use.
        if not cases.count(where, by=SYSTEM):
            continue
        for case in cases.iterate(where, by=SYSTEM):
            with suppress(NoDesk):  # it waits for the next appointment
                # Even SYSTEM cannot read a locked case, so that is moved without a transition.
                if case.has_content:
                    cases.apply(case["_id"], "inherit", by=SYSTEM)
                else:
                    cases.update(case["_id"], inherit_case, by=SYSTEM)


def _send_digests(tree: DeskTree, context: Context) -> None:
    desks = context.store.desks
    today = context.today.isoformat()
    member_ids = {key for desk in tree.staffed for key in desk.eligible_ids()}
    for member_id in member_ids - desks.notified_of(today):
        # Count as the member, so that the numbers do not reveal cases that exclude them.
        grants = tuple(Grant("coordinator", desk.path) for desk in tree.of_member(member_id))
        counts: Counter[str] = Counter()
        for case_type in desk_types():
            counts.update(count_work(case_type, Identity(member_id, "", grants), context))
        data = {"volunteer_id": member_id, "counts": dict(counts)}
        digest = outbox_entry(DeskWorkDue, member_id, data, at=context.clock())
        # The day is recorded even without a digest, so each member's work is counted once a day.
        desks.notify_once(member_id, today, [digest] if counts.total() else [])
