"""Edit and accept an activity's service agreement, and report who has accepted it.

Each edit adds a version, which the people signed up must accept again. In a series, accepting for 4
May also covers a sign-up for 11 May, if its text is the same.
"""

from collections.abc import Collection, Iterable, Iterator, Sequence
from itertools import islice

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.core.agreements.operations.requests import note_lapses, update_requests
from services.activities.core.programme.domain import lifecycle
from services.activities.core.programme.domain.records import Activity, required
from services.activities.core.programme.operations import (
    can_manage_activity,
    require_managed_activity,
)
from services.activities.core.programme.store.series import series_of
from services.activities.core.sign_ups.domain import agreements
from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.core.sign_ups.operations.form import choose_children
from services.activities.store import Store
from shared.security.auth import Identity
from shared.storage.repeats import is_retry

_EDITABLE = ("draft", "published")
_BATCH_SIZE = 500


def save_agreement(activity_id: str, text: str, by: Identity, *, context: Context) -> Activity:
    """Save a new version, or with "" remove the agreement, and ask those signed up to accept it.

    Later dates of the series follow if they had the same text and the caller manages them.
    Raises NoSuchActivity, OutOfScope, WrongStatus, TooManyVersions.
    """
    store = context.store
    text = text.replace("\r\n", "\n")
    activity = require_managed_activity(activity_id, by, store=store)
    if is_retry(activity):
        return activity
    lifecycle.check_status(activity, *_EDITABLE)
    weeks = store.series.list_activities(series_of(activity), activity["starts_at"])
    later_ids = [
        week["_id"]
        for week in weeks
        if week["status"] in _EDITABLE
        and can_manage_activity(by, week)
        and agreements.get_text(week) == agreements.get_text(activity)
    ]

    def work(session: ClientSession) -> Activity:
        signed_up: set[str] = set()
        for key in dict.fromkeys([activity_id, *later_ids]):
            signed_up |= _add_version(store.activities.require(key, session), text, store, session)
        update_requests(signed_up, context, session)
        return store.activities.require(activity_id, session)

    return store.transaction(work)


def _add_version(activity: Activity, text: str, store: Store, session: ClientSession) -> set[str]:
    """Save the text if it is new, and return the people whom that affects."""
    if text == agreements.get_text(activity):
        return set()
    version = len(activity.get("agreements", ())) + 1
    if text and version > agreements.MAX_VERSIONS:
        raise agreements.TooManyVersions(limit=agreements.MAX_VERSIONS)
    store.agreements.add_version(activity["_id"], text, session)
    for place_id in store.places.get_for_activity(activity["_id"], session):
        store.places.lock(place_id, session)  # a concurrent sign-up is either asked or refused
    return {row["volunteer_id"] for row in store.sign_up_sync.list_live(activity["_id"], session)}


def accept_agreement(
    activity_id: str,
    version: int | None,
    volunteer_ids: Collection[str],
    caller: Identity,
    *,
    context: Context,
) -> None:
    """Accept the current version for the caller, their children or both.

    It covers their other coming dates of the series that have the same text.
    Raises NoSuchActivity, NotYourChild, GuardianMustAccept, NotSignedUp, AgreementChanged.
    """
    # Called only to refuse anybody who is not the caller's child.
    choose_children({*volunteer_ids} - {caller.volunteer_id}, caller, context)
    person = context.store.people.require(caller.volunteer_id)
    if agreements.needs_guardian_consent(person, context.clock(), context.zone):
        raise agreements.GuardianMustAccept()
    _record(activity_id, version, volunteer_ids, caller, context, on_paper=False)


def record_papers(
    activity_id: str,
    version: int | None,
    volunteer_ids: Collection[str],
    by: Identity,
    *,
    context: Context,
) -> None:
    """Record that these people, or their guardians, signed the current version on paper.

    Raises NoSuchActivity, OutOfScope, NotSignedUp, AgreementChanged.
    """
    require_managed_activity(activity_id, by, store=context.store)
    _record(activity_id, version, volunteer_ids, by, context, on_paper=True)


def remove_paper(activity_id: str, acceptance_id: str, by: Identity, *, context: Context) -> None:
    """Remove a paper that was recorded by mistake. Raises NoSuchActivity, OutOfScope."""
    store = context.store
    activity = require_managed_activity(activity_id, by, store=store)
    dates = store.series.list_activities(series_of(activity))
    ids = [activity_id, *(date["_id"] for date in dates if can_manage_activity(by, date))]

    def work(session: ClientSession) -> None:
        if volunteer_id := store.agreements.remove_paper(acceptance_id, ids, session):
            update_requests([volunteer_id], context, session)

    store.transaction(work)


def _record(
    activity_id: str,
    version: int | None,
    volunteer_ids: Collection[str],
    by: Identity,
    context: Context,
    *,
    on_paper: bool,
) -> None:
    store = context.store

    def work(session: ClientSession) -> None:
        activity = store.activities.require(activity_id, session)
        now = context.clock()
        agreement = agreements.require_current(activity, version)
        signed_up = store.sign_ups.list_volunteer_ids(
            activity_id, agreements.BOUND_STATUSES, volunteer_ids
        )
        if {*volunteer_ids} - {*signed_up}:
            raise agreements.NotSignedUp()
        dates = {
            date["_id"]: date
            for date in store.series.list_activities(series_of(activity))
            if agreements.get_text(date) == agreement.text
            and (not on_paper or can_manage_activity(by, date))
        } | {activity_id: activity}
        # These (activity id, volunteer id) pairs get an acceptance each.
        covered = {(activity_id, key) for key in signed_up} | {
            (row["activity_id"], row["volunteer_id"])
            for row in store.agreements.list_upcoming_sign_ups(signed_up, now, session)
            if row["activity_id"] in dates
        }
        people = store.people.get_many(signed_up, session)
        acceptances = []
        for date_id, key in sorted(covered):
            # The same text can have another version number on another date.
            current = required(agreements.get_agreement(dates[date_id]))
            acceptance = agreements.build_acceptance(
                dates[date_id], current, key, by.volunteer_id, now, on_paper=on_paper
            )
            if on_paper:
                acceptance = agreements.with_paper_signer(acceptance, people[key], context.zone)
            acceptances.append(acceptance)
        # First flag the earlier acceptances that no longer count, such as a guardian's for somebody
        # who has turned 18.
        note_lapses(signed_up, context, session)
        if store.agreements.add(acceptances, session):
            update_requests(signed_up, context, session)

    store.transaction(work)


def flag_pending(rows: Iterable[SignUp], context: Context) -> Iterator[SignUp]:
    """Yield the sign-ups, flagging those whose volunteer has not accepted the current version.

    The flag is added to a copy's ``marks``, which the roster displays. It is not stored.
    """
    remaining = iter(rows)
    while batch := list(islice(remaining, _BATCH_SIZE)):
        pending = _find_pending(batch, context)
        for row in batch:
            yield (
                {**row, "marks": [*row["marks"], agreements.PENDING]}
                if row["_id"] in pending
                else row
            )


def _find_pending(rows: Sequence[SignUp], context: Context) -> set[str]:
    store = context.store.agreements
    people = {row["volunteer_id"] for row in rows}
    activities = store.get_activities({row["activity_id"] for row in rows})
    consents = store.load_consents(activities, people, context.clock(), context.zone)
    return {
        row["_id"]
        for row in rows
        if row["status"] in agreements.BOUND_STATUSES
        and consents.is_pending(row["activity_id"], row["volunteer_id"])
    }
