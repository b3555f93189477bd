"""Move sign-ups and course results from a duplicate volunteer profile to the one that is kept.

Undoing the merge moves them back. The *origin* is the duplicate, and the *holder* the profile that
should have its data now. Each shift is one transaction, and a rerun finishes the rest.
"""

from collections.abc import Iterable, Sequence
from functools import partial

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.courses.operations.results import record_course_results
from services.activities.profile_changes import domain as profile_changes_domain
from services.activities.programme.domain import records
from services.activities.programme.domain.lifecycle import is_over
from services.activities.programme.domain.records import Activity, required
from services.activities.programme.domain.role_credits import TRAINING
from services.activities.sign_ups.domain import payloads, rules
from services.activities.sign_ups.domain.records import SignUp, SignUpChanges
from services.activities.sign_ups.domain.terminations import close_interval_early
from services.activities.sign_ups.operations.transaction import TransactionContext
from services.activities.sign_ups.operations.waitlist import placement_event_data, promote_next
from services.activities.sign_ups.operations.withdrawal import auto_check_out_events
from services.activities.sign_ups.store.sign_ups import Change
from shared.contracts.activities_sign_ups import SignUpWaitlisted
from shared.ids import id_from
from shared.language.stored_texts import MERGED
from shared.refusal import Changed
from shared.replicas.merges import Merge
from shared.storage.outbox import OutboxEntry, outbox_entry


def follow_merges(volunteer_ids: Iterable[str], *, context: Context) -> set[str]:
    """Move the data of merges that involve these profiles; return the ids that now have it.

    Raises Hold (retry later).
    """
    involved = context.store.merges.involving(volunteer_ids)
    for merge in involved:
        _follow(merge, context)
    return {merge.holder for merge in involved}


def _follow(merge: Merge, context: Context) -> None:
    """Move one duplicate's sign-ups, and recompute the results of finished courses."""
    store = context.store
    rows = store.merged_sign_ups.list_for_people(merge.holders)
    rows = [row for row in rows if merge.origin in profile_changes_domain.split(row)]
    # The lessons of a revoked pass stay behind: they would earn the holder a new pass.
    results = store.people.require(merge.origin).get("earned", ()) if merge.chain else ()
    revoked = {result["activity_id"] for result in results if result.get("revoked")}
    for row in rows:
        if row["volunteer_id"] != merge.holder and row["activity_id"] not in revoked:
            store.transaction(partial(_move_sign_up, row["_id"], merge.origin, context))
    course_ids = {row["activity_id"] for row in rows if row.get("gives") == TRAINING}
    for course in store.activities.get_many(course_ids).values():
        if is_over(course, context.clock()):
            record_course_results(course, merge.holders, context=context)
    store.merges.move_rows(merge)


def _move_sign_up(key: str, origin: str, context: Context, session: ClientSession) -> None:
    store = context.store
    transaction = TransactionContext(store, context.settings, context.clock(), session)
    holder = store.merges.lock(origin, session).holder
    source = store.sign_ups.get(key, session)
    # If the holder is not replicated yet, its own event resumes the merge.
    if not source or source["volunteer_id"] == holder or not store.people.get(holder, session):
        return
    staying = profile_changes_domain.split(source)
    if (part := staying.pop(origin, None)) is None:
        return
    target = store.sign_ups.get(id_from(source["shift_id"], holder), session)
    parts = profile_changes_domain.split(target) if target else {}
    events = []
    if (
        target
        and target["open"]
        and (interval := close_interval_early(part, transaction.now, MERGED))
    ):
        events = auto_check_out_events(source, interval, transaction.now)
        part |= {"open": None, "intervals": [*part["intervals"], interval]}
    if origin in parts:  # a late back-entry made a second row for the origin
        part = profile_changes_domain.join(parts[origin], part)
    parts[origin] = part
    if not profile_changes_domain.can_combine(parts):
        return
    if part.get("guardian_id") == source["volunteer_id"]:
        part["guardian_id"] = holder
        store.merged_sign_ups.move_children(part, source["volunteer_id"], session)
    _replace(source, staying, source["volunteer_id"], (), transaction)
    _replace(target, parts, holder, events, transaction)
    activity = store.activities.require(source["activity_id"], session)
    store.places.set_counts(activity["_id"], store.sign_up_sync.counts(activity, session), session)
    if displaced := source.get("displaced"):
        restored = holder if origin in displaced else source["volunteer_id"]
        _waitlist_if_overfull(id_from(source["shift_id"], restored), activity, transaction)
    for row in filter(None, (source, target)):
        promote_next(records.counter_id(row["shift_id"], row["role_id"]), transaction)


def _waitlist_if_overfull(key: str, activity: Activity, transaction: TransactionContext) -> None:
    """Waitlist a restored sign-up, with its family, if its place has gone to someone else."""
    store, session, now = transaction.store, transaction.session, transaction.now
    restored = store.sign_ups.get(key, session)
    if not restored or restored["status"] != "accepted" or restored["start"] <= now:
        return
    place_id = records.counter_id(restored["shift_id"], restored["role_id"])
    counter = store.places.get(place_id, session)
    family = store.sign_ups.list_family(restored, session)
    has_attended = any(row["open"] or row["intervals"] for row in family)
    if not counter or counter["taken"] <= counter["places"] or has_attended:
        return
    for row in family:
        store.places.adjust_counts(place_id, session, taken=-1)
        counter = store.places.claim(place_id, session, allow_accept=False)
        fields: SignUpChanges = {"status": "waitlisted", "queue": counter["queued"]}
        data = placement_event_data(
            {**row, **fields}, activity, transaction.settings, position=counter["waiting"]
        )
        event = outbox_entry(SignUpWaitlisted, row["_id"], data, at=now)
        if not store.sign_ups.save(Change(row, fields, [event]), session):
            raise Changed()
        busy = store.people.require(row["volunteer_id"], session)["busy"]
        store.people.set_busy(row["volunteer_id"], rules.remove_busy_time(busy, row), session)


def _replace(
    old: SignUp | None,
    parts: profile_changes_domain.Parts,
    volunteer_id: str,
    events: Sequence[OutboxEntry],
    transaction: TransactionContext,
) -> None:
    """Replace a person's sign-up with the combination of ``parts``; update their busy times."""
    store, session = transaction.store, transaction.session
    person = store.people.require(volunteer_id, session)
    busy = person["busy"]
    if old:
        busy = rules.remove_busy_time(busy, old)
    if parts:
        row = profile_changes_domain.combine(parts, volunteer_id) | payloads.fields_from_volunteer(
            person
        )
        row["_id"] = id_from(row["shift_id"], volunteer_id)
        store.merged_sign_ups.put(row, events, session)
        if row["status"] == "accepted" and row["end"] > transaction.now:
            busy = rules.add_busy_time(busy, row, transaction.now)
    else:
        store.merged_sign_ups.delete(required(old), session)
    store.people.set_busy(volunteer_id, busy, session)
