"""Decide which of a merged volunteer's profiles should have each credit, or that none may."""

from collections.abc import Mapping, Sequence
from typing import NamedTuple

from pymongo.client_session import ClientSession

from services.hours.context import Context
from services.hours.core.held_hours.operations import (
    find_requiring_hosts,
    find_uncounted_back_entries,
)
from services.hours.core.ledger.domain import merges
from services.hours.core.ledger.domain.journal_types import Journal
from services.hours.core.ledger.domain.witnesses import (
    People,
    check_attendance,
    involved_ids,
    vouched_window,
)
from shared.replicas.identity_rule import hold_reason


class MovePlan(NamedTuple):
    """The credits that are not as they should be, and what was read to decide that."""

    moves: list[merges.Assignment]
    people: People
    has_own_approval: bool  # of a back-entry


def plan_moves(
    lasts: Sequence[Journal],
    holder_ids: Mapping[str, str],
    context: Context,
    session: ClientSession,
) -> MovePlan:
    """Check the journals of credited or withheld attendances, given their holders by origin."""
    store = context.store
    witness_ids = {key for last in lasts for key in involved_ids(last)}
    people = store.replicas.people({*holder_ids, *holder_ids.values(), *witness_ids}, session)
    holders = {origin: people[key] for origin, key in holder_ids.items() if key in people}
    # If a holder is not replicated yet, its own event resumes the merge.
    lasts = [last for last in lasts if merges.origin_of(last) in holders]
    without_id = [
        last for last in lasts if not holders[merges.origin_of(last)].get("identified", True)
    ]
    hosts_requiring_id = find_requiring_hosts(without_id, context) if without_id else set()
    back_entries = find_uncounted_back_entries(lasts, store, session)

    def is_held(last: Journal) -> bool:
        """Check whether the credit must wait for the holder's confirmation or ID number."""
        holder = holders[merges.origin_of(last)]
        # Switching the ID rule on takes back no credit that a listed person already has.
        has_credit = last["kind"] == "credit" and last["volunteer_id"] == holder["_id"]
        is_id_required = last["organisation_id"] in hosts_requiring_id and not has_credit
        return hold_reason(holder, is_id_required=is_id_required) is not None

    def assign(last: Journal) -> merges.Assignment:
        own_word = check_attendance(last, people)
        vouched = vouched_window(own_word)
        if "evidence" in last:  # a back-entry waits for no confirmation or ID number
            key = last["attendance_id"]
            must_withhold = key in back_entries.own or key in back_entries.cancelled
        else:
            must_withhold = (own_word is not None and vouched is None) or is_held(last)
        if must_withhold:
            return merges.Assignment(last, None)
        return merges.Assignment(last, holder_ids[merges.origin_of(last)], vouched)

    return MovePlan(merges.list_moves(lasts, assign), people, bool(back_entries.own))
