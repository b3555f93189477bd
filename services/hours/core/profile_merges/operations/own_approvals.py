"""Report the records that a merge shows their own volunteer to have approved.

Each back-entry, or import of hours or a balance, becomes a finding for a colleague to review.
"""

from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence

from pymongo.client_session import ClientSession

from services.hours.context import Context
from services.hours.core.held_hours.domain import HeldRecord, own_approval_base
from services.hours.core.held_hours.operations import (
    back_entry_record,
    find_own_approvals,
    find_uncounted_back_entries,
)
from services.hours.core.ledger.domain import merges
from services.hours.core.ledger.domain.imported import (
    ImportedJournal,
    claimed_minutes,
    import_approvers,
    import_record,
)
from services.hours.core.ledger.domain.journals import minutes_of
from services.hours.core.ledger.domain.witnesses import (
    ApprovedRecord,
)
from services.hours.core.time_credits.domain import carried
from services.hours.store import Store
from shared.ids import id_from
from shared.replicas.conditions import kept_profile


def update_findings(profile_ids: Sequence[str], context: Context, session: ClientSession) -> None:
    """Give each self-approved record of these profiles one finding. Safe to rerun.

    The open findings follow from the ledger: one is deleted if the merge is undone or the import is
    reversed.
    """
    store = context.store
    store.replicas.lock_people(profile_ids, session)
    held = dict(_find_back_entries(profile_ids, store, session))
    held |= _find_imported_hours(profile_ids, store, session)
    for record, balance in _find_balances(profile_ids, store, session):
        held.setdefault(record, balance).balance = balance.balance

    findings = store.own_approvals.list_for_profiles(profile_ids, session)
    declined = {row["base"] for row in findings if row["status"] == "declined"}
    dismissals = Counter(row["base"] for row in findings if row["status"] == "dismissed")
    unneeded = {row["base"] for row in findings if row["status"] == "open"}
    for record, details in held.items():
        base = own_approval_base(record)
        unneeded.discard(base)
        if base not in declined:
            # A dismissed finding is followed by another if its reviewer turns out to be her too.
            key = id_from(base, str(dismissals[base]))
            store.own_approvals.save_open(
                key,
                record,
                details,
                holder_id=kept_profile(store.replicas, record.origin_id, session)["_id"],
                path=store.replicas.known_organisation(details.organisation_id)["path"],
                now=context.clock(),
                session=session,
            )
    store.own_approvals.delete_open(sorted(unneeded), session)


def update_import_findings(
    profile_ids: Sequence[str], context: Context, session: ClientSession
) -> None:
    """Update the findings after an import or its reversal, if it can have opened or closed one."""
    store = context.store
    findings = store.own_approvals.list_for_profiles(profile_ids, session)
    if (
        any(row["status"] == "open" for row in findings)
        or _find_imported_hours(profile_ids, store, session)
        or any(_find_balances(profile_ids, store, session))
    ):
        update_findings(profile_ids, context, session)


def _find_back_entries(
    profile_ids: Sequence[str], store: Store, session: ClientSession
) -> Iterator[tuple[ApprovedRecord, HeldRecord]]:
    journals = store.journals.list_for_volunteers(profile_ids, session)
    lasts = [
        last for last in merges.list_movable(journals) if merges.origin_of(last) in profile_ids
    ]
    own_ids = find_uncounted_back_entries(lasts, store, session).own
    for last in lasts:
        if last["attendance_id"] in own_ids:
            details = HeldRecord(
                last["organisation_id"],
                last["activity_title"],
                minutes=abs(minutes_of(last)),
                journal_id=last["_id"],
            )
            yield back_entry_record(last), details


def _find_imported_hours(
    profile_ids: Sequence[str], store: Store, session: ClientSession
) -> dict[ApprovedRecord, HeldRecord]:
    """Sum the self-approved rows, except those that a colleague approved in another import."""
    rows = store.imported.unreversed(profile_ids, session)
    own_approvals = find_own_approvals(import_approvers(rows), store, session)
    counted = {(row["volunteer_id"], row["key"]) for row in rows if claimed_minutes(row)}
    waiting: defaultdict[ApprovedRecord, list[ImportedJournal]] = defaultdict(list)
    for row in rows:
        if import_record(row) in own_approvals and (row["volunteer_id"], row["key"]) not in counted:
            waiting[import_record(row)].append(row)
    return {
        record: HeldRecord(
            own_rows[0]["organisation_id"],
            own_rows[0]["source"],
            minutes=sum(row["row_minutes"] for row in own_rows),
        )
        for record, own_rows in waiting.items()
    }


def _find_balances(
    profile_ids: Sequence[str], store: Store, session: ClientSession
) -> Iterator[tuple[ApprovedRecord, HeldRecord]]:
    journals = store.time_credit_journals.carried_for(profile_ids, session)
    lasts = carried.last_carries(journals).values()
    unreversed = [last for last in lasts if not last["carried"].get("is_final")]
    own_approvals = find_own_approvals(carried.carry_approvers(unreversed), store, session)
    for last in unreversed:
        if (record := carried.carry_record(last)) in own_approvals:
            details = HeldRecord(
                carried.importing_organisation_id(last),
                last["carried"]["source"],
                balance=carried.carried_minutes(last),
            )
            yield record, details
