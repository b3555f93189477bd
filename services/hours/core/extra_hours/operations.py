"""Approve or reject a volunteer's extra hours (minutes over the daily limit).

Approval has two stages, each with a ``ceiling``. With the default rules, a day of 13 hours has 8
credited and 5 ``held``: the parent organisation can raise the day's ``limit`` to 12 (stage 1), and
then the level above it to 13 (stage 2).
"""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, datetime, timedelta
from typing import cast

from pymongo.client_session import ClientSession

from services.hours.context import Context
from services.hours.core.extra_hours.domain import (
    ApprovalOutOfRange,
    NoSuchLongDay,
    NothingWaits,
    OwnRecord,
)
from services.hours.core.ledger.domain.allocation import REACH
from services.hours.core.ledger.domain.approval_types import Approval, ApprovalDecision
from services.hours.core.ledger.domain.daily_limits import DailyLimits
from services.hours.core.ledger.domain.journals import unreversed_stints
from services.hours.core.ledger.domain.refusals import OwnHours
from services.hours.core.ledger.domain.stints import Stint
from services.hours.core.ledger.domain.witnesses import Approver, People, is_own_approval
from services.hours.core.ledger.operations.posting import Entry, allocate_all, post_journals
from services.hours.core.ledger.store.approvals import approver_paths, day_key
from services.hours.core.rules.domain.refusals import SamePersonTwice
from shared.conditions import hours_conditions, require
from shared.context import request_id
from shared.decisions import with_decision
from shared.language.stored_texts import MERGED, UNMERGED
from shared.replicas.conditions import kept_profile
from shared.security.auth import Identity
from shared.sole_decisions.waivers import Waiver, decide_alone, strictest, waive
from shared.storage.repeats import is_retry

APPROVED = "approved"
DECLINED = "declined"
_OUTCOMES = {APPROVED: ("已批准", "Approved"), DECLINED: ("已驳回", "Rejected")}


@dataclass(frozen=True, slots=True)
class Decision:
    """An approver's decision. ``minutes`` is the approved daily total; None means the maximum.

    ``decisions_seen`` is the number of the day's decisions that the approver's page showed.
    """

    approve: bool
    reason: str
    minutes: int | None = None
    decisions_seen: int | None = None


def decide_long_day(
    volunteer_id: str, day: date, decision: Decision, *, by: Identity, context: Context
) -> Approval:
    """Record the decision and return the updated day. Approval reverses and reposts its credits.

    Raises NoSuchLongDay, OutOfScope, OwnHours (the hours are the caller's), OwnRecord (the caller
    recorded the hours), SamePersonTwice (a second person is required), NothingWaits (no minutes are
    held), ApprovalOutOfRange.
    """
    key = day_key(volunteer_id, day)

    def write(session: ClientSession) -> Approval:
        row = context.store.approvals.find(key, session)
        if row is None:
            raise NoSuchLongDay
        context.store.replicas.lock_people([volunteer_id], session)
        waiver = authorise_decision(row, by, context)
        if is_retry(row):
            return row
        _must_be_undecided(row, decision, context)
        if decision.approve:
            waiver = strictest(must_not_have_approved(row, by, context), waiver)
        limit = _approved_limit(row, decision)
        at = context.clock()
        decision_record: ApprovalDecision = {
            "decision": APPROVED if decision.approve else DECLINED,
            "stage": row["stage"],
            "minutes": limit,
            "reason": decision.reason,
            "by": by.volunteer_id,
            "at": at,
            **decide_alone(waiver, "extra_hours", f"{volunteer_id}/{day}", session),
        }
        if not decision.approve:
            # A rejection only takes the day off the queue. Its minutes stay held, so it can still
            # be approved later.
            context.store.approvals.decide(key, decision_record, {}, session)
            return context.store.approvals.set_pending(key, False, session)
        person = kept_profile(context.store.replicas, volunteer_id, session)
        require(hours_conditions(person, row["date"]))
        # Store the new limit first, because the recount reads it from the database.
        context.store.approvals.decide(key, decision_record, {"limit": limit}, session)
        entry = _recount_day(volunteer_id, day, limit, decision.reason, context, session)
        post_journals([entry], context=context, session=session, at=at)
        # The day goes on to the next stage only if this one approved its maximum and more is held.
        served_minutes = row["minutes"] + row["held"]
        return context.store.approvals.set_pending(
            key, _get_ceiling(row) <= limit < served_minutes, session
        )

    return context.store.transaction(write)


def review_approved_limits(
    profile_ids: Sequence[str], context: Context, session: ClientSession
) -> None:
    """Hold the extra hours that a merge shows her to have approved herself, or restore them.

    Such a day goes back on the list of days to approve. Safe to rerun.
    """
    store = context.store
    days = store.approvals.list_decided_among(profile_ids, session)
    if not days:
        return
    store.replicas.lock_people(profile_ids, session)
    people = store.replicas.people(profile_ids, session)
    for row in days:
        limit = _find_valid_limit(row, people)
        if limit == row["limit"]:
            continue
        store.approvals.set_limit(row["_id"], limit, session)
        day = date.fromisoformat(row["date"])
        reason = MERGED if limit < row["limit"] else UNMERGED
        # The day's credits may be with any of the profiles by now.
        entries = [
            _recount_day(key, day, limit, reason, context, session, with_credited=True)
            for key in profile_ids
        ]
        post_journals(entries, context=context, session=session, at=context.clock())


def find_outdated_limits(
    profile_ids: Sequence[str], context: Context, session: ClientSession
) -> set[str]:
    """Return those of the profiles with a day that ``review_approved_limits`` would change."""
    store = context.store
    days = store.approvals.list_decided_among(profile_ids, session)
    people = store.replicas.people(profile_ids, session) if days else {}
    return {row["volunteer_id"] for row in days if _find_valid_limit(row, people) != row["limit"]}


def _find_valid_limit(row: Approval, people: People) -> int:
    """Return the limit of the day's last approval that is not the volunteer's own, or 0."""
    for decision in reversed(row["decisions"]):
        approver = Approver(decision["by"], decision.get("decided_alone", False))
        is_own = is_own_approval(row["volunteer_id"], [approver], people)
        if decision["decision"] == APPROVED and not is_own:
            return decision["minutes"]
    return 0


def _must_be_undecided(row: Approval, decision: Decision, context: Context) -> None:
    """Raise NothingWaits if no minutes are held, or a colleague has decided in the meantime."""
    if row["held"] and decision.decisions_seen in (None, len(row["decisions"])):
        return
    if not row["decisions"]:
        raise NothingWaits
    last = row["decisions"][-1]
    approver = context.store.replicas.person(last["by"])
    outcome = _OUTCOMES[last["decision"]]
    raise with_decision(NothingWaits(), approver, outcome, last["at"], context.zone)


def authorise_decision(row: Approval, by: Identity, context: Context) -> Waiver | None:
    """Check that the caller may decide this day. Raises OutOfScope, OwnHours, OwnRecord."""
    replicas = context.store.replicas
    [path] = approver_paths([row], replicas)
    by.must_reach("coordinator", path)
    if by.volunteer_id == kept_profile(replicas, row["volunteer_id"])["_id"]:
        return waive(OwnHours(), by, path, context)
    if any(kept_profile(replicas, key)["_id"] == by.volunteer_id for key in row["recorded_by"]):
        return waive(
            OwnRecord(), by, path, context, for_others=True, excluding=[row["volunteer_id"]]
        )
    return None


def must_not_have_approved(row: Approval, by: Identity, context: Context) -> Waiver | None:
    """Raise SamePersonTwice if the caller approved another stage and somebody else can decide."""
    for decision in row["decisions"]:
        is_other_stage = decision["decision"] == APPROVED and decision["stage"] != row["stage"]
        if is_other_stage and decision["by"] == by.volunteer_id:
            [path] = approver_paths([row], context.store.replicas)
            # If the hours are the caller's own, ``authorise_decision`` asks for the reason.
            subjects = [row["volunteer_id"]]
            return waive(SamePersonTwice(), by, path, context, for_others=True, excluding=subjects)
    return None


def _get_ceiling(row: Approval) -> int:
    """Return the ceiling of a day with held minutes, which always has one."""
    return cast(int, row["ceiling"])


def _approved_limit(row: Approval, decision: Decision) -> int:
    """Validate the decision and return the resulting daily limit in minutes."""
    if not decision.approve:
        return int(row["limit"])
    high = min(row["minutes"] + row["held"], _get_ceiling(row))
    limit = high if decision.minutes is None else decision.minutes
    if not row["minutes"] < limit <= high:
        raise ApprovalOutOfRange(field="minutes_up_to", low=row["minutes"] + 1, high=high)
    return int(limit)


def _recount_day(
    volunteer_id: str,
    day: date,
    limit: int,
    reason: str,
    context: Context,
    session: ClientSession,
    *,
    with_credited: bool = False,
) -> Entry:
    """Reallocate the day's held stints under a new limit, or all of them if it may be lower.

    A stint can affect others up to REACH minutes away, which depend
    on their own neighbours, so twice that margin is loaded. No stint is added or removed, so the
    changes passed to ``allocate_all`` are empty.
    """
    days = DailyLimits(context.store.rules.book(), context.zone)
    midnight = datetime.combine(day, datetime.min.time(), context.zone)
    reach = timedelta(minutes=2 * REACH)
    first = midnight - reach
    last = midnight + timedelta(days=1) + reach
    journals = context.store.journals.list_between([volunteer_id], first, last, session)
    stints: dict[str, Stint] = {stint.attendance_id: stint for stint in unreversed_stints(journals)}
    recount_ids = {
        key
        for key, stint in stints.items()
        if (with_credited or stint.count.held) and days.day_of(stint) == day
    }
    allocations = allocate_all(
        {volunteer_id: {}},
        {volunteer_id: stints},
        days,
        recount_ids=recount_ids,
        store=context.store,
        session=session,
    )
    # The activities service previews the day's later credits with this limit.
    event_fields = {key: {"day_limit": limit} for key in recount_ids}
    return Entry(
        volunteer_id,
        allocations[volunteer_id],
        {},
        request_id.get(),
        reason,
        event_fields=event_fields,
    )
