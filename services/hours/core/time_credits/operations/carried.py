"""Post the balances that are imported from an earlier time bank, and follow merges with them."""

from collections.abc import Sequence
from datetime import datetime

from pymongo.client_session import ClientSession

from services.hours.context import Context
from services.hours.core.held_hours.operations import find_own_approvals
from services.hours.core.time_credits.domain.carried import (
    carry_approvers,
    chain_id,
    journals_for_decision,
    journals_for_merges,
    last_carries,
)
from services.hours.core.time_credits.domain.journals import (
    TimeCreditJournal,
)
from services.hours.core.time_credits.operations.posting import post_time_credits
from shared.contracts.envelope import Event
from shared.people.profiles import merged_profile_ids


def post_balances(
    events: Sequence[Event], context: Context, session: ClientSession, at: datetime
) -> None:
    """Carry the balances of approved imports, and take back those of reversed ones."""
    # ``bank`` has the minutes deposited and spent in the earlier time bank, if there was one.
    decisions = [event["data"] for event in events if event["data"].get("bank")]
    if not decisions:
        return
    store = context.store
    people = {decision["volunteer_id"] for decision in decisions}
    # A chain is one volunteer's carry in one import, with its later reversals. ``lasts`` has the
    # latest journal of each.
    lasts = last_carries(store.time_credit_journals.carried_for(people, session))
    journals: list[TimeCreditJournal] = []
    for decision in decisions:
        bank = decision["bank"]
        if not (bank["deposited_minutes"] or bank["spent_minutes"]):
            continue
        chain = chain_id(decision["volunteer_id"], decision["import_id"])
        added = journals_for_decision(decision, lasts.get(chain), at)
        lasts |= last_carries(added)
        journals += added
    post_time_credits(journals, store=store, session=session, at=at)


def follow_merged_balances(
    volunteer_ids: Sequence[str], context: Context, session: ClientSession
) -> None:
    """Withhold or restore these profiles' imported balances after a merge or its undo.

    A balance that was imported for two merged profiles counts once. Safe to rerun.
    """
    store = context.store
    profile_ids = set(volunteer_ids)
    for person in store.replicas.people(volunteer_ids, session).values():
        profile_ids |= merged_profile_ids(person)
    lasts = last_carries(store.time_credit_journals.carried_for(profile_ids, session)).values()
    if not lasts:
        return
    people = store.replicas.people(profile_ids, session)
    # The last id in ``merge_chain`` is the profile that remains after all merges.
    holders = {
        key: person["merge_chain"][-1]
        for key, person in people.items()
        if person.get("merge_chain")
    }
    at = context.clock()
    own_approvals = find_own_approvals(carry_approvers(lasts), store, session)
    journals = list(journals_for_merges(lasts, holders, own_approvals, at))
    post_time_credits(journals, store=store, session=session, at=at)
