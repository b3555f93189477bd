"""Announce all work that reaches a desk, by whatever route.

Every save compares the work that waits on each desk with the case's ``announced`` list, and
notifies the members of the difference. Routes therefore send no messages of their own. The job in
``upkeep`` saves the cases whose desks have changed around them.

The work is a "report" to acknowledge, an "offer" of a hand-over, a "case" to handle, or an unread
"addition" from an online sender. During a flood of online requests, a desk gets one message about
them per FLOOD_PAUSE.
"""

from collections.abc import Collection
from datetime import timedelta
from typing import Literal, NamedTuple, TypedDict

from services.registers.casework.rights_desk.domain.alerts import (
    alerts_of,
    is_urgent,
    waiting_desk_ids,
)
from services.registers.casework.rights_desk.domain.desks import CaseRecord, Desk, DeskTree
from services.registers.casework.rights_desk.domain.help_requests import (
    has_unread_addition,
    last_arrival,
)
from shared.cases import CaseChange
from shared.cases.principals import actor_id
from shared.contracts.registers import (
    CaseAlert,
    HandOverDeclined,
    HandOverOffered,
    IncidentReported,
    WorkArrived,
)
from shared.security.auth import Identity

FLOOD_PAUSE = timedelta(minutes=10)
WorkKind = Literal["report", "offer", "case", "addition"]
_CONTRACTS: dict[WorkKind, type[CaseAlert]] = {
    "report": IncidentReported,
    "offer": HandOverOffered,
    "case": WorkArrived,
    "addition": WorkArrived,
}
# These steps give a case back to a desk that had finished with it or offered it away.
_RETURNS: dict[str | None, type[CaseAlert]] = {
    "reopen": WorkArrived,
    "request_review": WorkArrived,
    "decline_hand_over": HandOverDeclined,
}


class Work(NamedTuple):
    kind: WorkKind
    desk: Desk


class Announcement(TypedDict):
    """A row of a case's ``announced``: work, and the members who know of it."""

    kind: WorkKind
    desk_id: str
    member_ids: list[str]


def announce_work(
    change: CaseChange, url: str, *, is_finished: bool, alerted_ids: Collection[str] = ()
) -> None:
    """Send each member at most one message about new work, in ``on_save``.

    The actor knows already, and so do ``alerted_ids``, who get a danger alert from this save.
    """
    record = change.record
    tree = change.context.store.desks.tree()
    known = _announced(change.before, tree)
    informed = {actor_id(change.principal), *alerted_ids}
    record["announced"] = []
    if is_finished:
        return
    for work in _waiting_work(record, tree):
        returned = _RETURNS.get(change.transition) if work.kind == "case" else None
        if not returned and (earlier := _find(work, known, record)):
            record["announced"].append(earlier)
            continue
        recipients = [key for key in work.desk.eligible_ids(record) if key not in informed]
        if recipients and record["status"] == "triage" and not _is_by_staff(change):
            throttles = change.context.store.throttles
            key = flood_key(work.desk)
            # The first hit opens a pause and may send. ``usage.since`` is when that pause began.
            usage = throttles.hit(key, change.at, FLOOD_PAUSE, change.session)
            if usage.hits > 1:
                if usage.since <= last_arrival(record):
                    continue  # the job announces it after the pause
                recipients = []  # a message has gone out since it arrived
        for member_id in recipients:
            change.publish(
                returned or _CONTRACTS[work.kind],
                volunteer_id=member_id,
                number=record["number"],
                case_url=f"{url}/{record['_id']}",
            )
        informed.update(recipients)
        # This lists every member whom the case does not exclude, also those who needed no message.
        record["announced"].append(_announcement(work, record))


def needs_announcing(case: CaseRecord, tree: DeskTree) -> bool:
    """Return whether an unfinished case has work of which no present member of its desk knows.

    A case that nobody can read must forget who knew of it, so that a member who returns is told.
    """
    if "announced" not in case:
        return True
    if not tree.handling(case):
        return any(row["kind"] == "case" for row in case["announced"])
    return not all(_find(work, case["announced"], case) for work in _waiting_work(case, tree))


def flood_key(desk: Desk) -> str:
    """Return the throttle of a desk's messages about requests that await triage."""
    return f"{desk.id}/triage"


def _is_by_staff(change: CaseChange) -> bool:
    return isinstance(change.principal, Identity)


def _waiting_work(case: CaseRecord, tree: DeskTree) -> list[Work]:
    """List an unfinished case's work, the most specific first.

    The order decides which message a member gets, because only the first is sent.
    """
    handler = tree.handling(case)
    unacknowledged = sorted(waiting_desk_ids(case))
    # Danger has alerts of its own.
    reported = [] if is_urgent(case) else [tree.by_id.get(key) for key in unacknowledged]
    desks: dict[WorkKind, list[Desk | None]] = {
        "report": reported,
        "offer": [tree.by_id.get(case.get("offered_to") or "")],
        "case": [handler],
        "addition": [handler] if has_unread_addition(case) else [],
    }
    return [
        Work(kind, desk)
        for kind, candidates in desks.items()
        for desk in candidates
        if desk and desk.eligible_ids(case)
    ]


def _find(work: Work, known: list[Announcement], case: CaseRecord) -> Announcement | None:
    """Return the announcement of this work, if someone who got it can still act on it."""
    members = {*work.desk.eligible_ids(case)}
    for row in known:
        if (row["kind"], row["desk_id"]) == (work.kind, work.desk.id):
            return row if members.intersection(row["member_ids"]) else None
    return None


def _announcement(work: Work, case: CaseRecord) -> Announcement:
    return {"kind": work.kind, "desk_id": work.desk.id, "member_ids": work.desk.eligible_ids(case)}


def _announced(case: CaseRecord, tree: DeskTree) -> list[Announcement]:
    """Return the stored announcements or, for a case without any, what its desks must know.

    Reports, offers and danger then count as announced, and a desk knows a case that it has
    accepted.
    """
    if not case or "announced" in case:
        return list(case.get("announced", ()))
    is_known = case["status"] not in ("open", "triage") or bool(alerts_of(case))
    return [
        _announcement(work, case)
        for work in _waiting_work(case, tree)
        if work.kind in ("report", "offer")
        or (work.kind == "case" and is_known and work.desk.id == case["organisation_id"])
    ]
