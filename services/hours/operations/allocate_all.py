"""Compute the postings for several volunteers' claims, allowing for approved extra hours.

A claim is one attendance's time, submitted for crediting. A posting is the credit or reversal that
one attendance needs; an allocation is all the postings for one volunteer. A long day is a day on
which a volunteer exceeded the daily limit on hours.
"""

from collections.abc import Collection, Mapping
from dataclasses import replace
from datetime import date

from pymongo.client_session import ClientSession

from services.hours.domain.allocation import Allocation, Claims, allocate
from services.hours.domain.claims import Claim
from services.hours.domain.daily_limits import DailyLimits
from services.hours.domain.long_days import LongDay, build_approval_request
from services.hours.domain.merges import origin_of
from services.hours.store import Store

Changes = Mapping[str, Mapping[str, Claim | None]]
"""Claims by volunteer id and attendance id; None removes a claim."""


def allocate_all(
    changes: Changes,
    credited: Mapping[str, Claims],
    days: DailyLimits,
    *,
    store: Store,
    session: ClientSession,
    recount_ids: Collection[str] = (),
) -> dict[str, Allocation]:
    """Return each volunteer's allocation; ``recount_ids`` lists attendances to recount unchanged.

    If a day is over its limit, one query loads its approvals and another records the held minutes.
    """
    allocations = {
        person: allocate(own_changes, credited.get(person, {}), days, recount_ids)
        for person, own_changes in changes.items()
    }
    over_limit = {
        person: allocation.long_days
        for person, allocation in allocations.items()
        if allocation.long_days
    }
    if not over_limit:
        return allocations
    for person, limits in _approved_limits(over_limit, store, session).items():
        own_limits = replace(days, approved=limits)
        allocations[person] = allocate(
            changes[person], credited.get(person, {}), own_limits, recount_ids
        )
    store.approvals.save_days(
        [
            build_approval_request(person, day, its, days)
            for person, allocation in allocations.items()
            for day, its in allocation.long_days.items()
            if day in _changed_days(allocation, days)
        ],
        session,
    )
    return allocations


def _approved_limits(
    over_limit: Mapping[str, Mapping[date, LongDay]], store: Store, session: ClientSession
) -> dict[str, dict[date, int]]:
    """Return the highest limit approved for each day, also under records merged since."""
    sources = {
        (person, record_id, day)
        for person, long_days in over_limit.items()
        for day, long_day in long_days.items()
        for record_id in (person, *(origin_of(claim.record) for claim, _ in long_day.claims))
    }
    approved = store.approvals.approved_limits([source[1:] for source in sources], session)
    limits: dict[str, dict[date, int]] = {}
    for person, record_id, day in sources:
        if limit := approved.get(record_id, {}).get(day):
            own = limits.setdefault(person, {})
            own[day] = max(limit, own.get(day, 0))
    return limits


def _changed_days(allocation: Allocation, days: DailyLimits) -> set[date]:
    claims = [
        claim for posting in allocation.postings for claim in (posting.credited, posting.reversed)
    ]
    return {days.day_of(claim) for claim in claims if claim}
