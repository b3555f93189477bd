"""Edit and accept an activity's service agreement, and report who has accepted it."""

from collections.abc import Collection, Iterable, Iterator, Sequence
from itertools import islice

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.programme.domain import lifecycle
from services.activities.programme.domain.records import Activity
from services.activities.programme.operations.permissions import (
    can_manage_activity,
    require_managed_activity,
)
from services.activities.sign_ups.domain import agreements
from services.activities.sign_ups.domain.records import SignUp
from services.activities.sign_ups.operations.form import choose_children
from services.activities.store import Store
from shared.contracts.activities_sign_ups import AgreementRevised
from shared.security.auth import Identity
from shared.storage.outbox import outbox_entry
from shared.storage.repeats import is_retry

_EDITABLE = ("draft", "published")
_BATCH_SIZE = 500


def save_agreement(activity_id: str, text: str, by: Identity, *, context: Context) -> Activity:
    """Save a new version, or with "" remove the agreement, and ask those signed up to accept it.

    Later dates of the series follow if they had the same text and the caller manages them.
    Raises NoSuchActivity, OutOfScope, WrongStatus, TooManyVersions.
    """
    store, text = context.store, text.replace("\r\n", "\n")
    activity = require_managed_activity(activity_id, by, store=store)
    if is_retry(activity):
        return activity
    lifecycle.check_status(activity, *_EDITABLE)
    weeks = store.series.list_activities(
        store.series.find_series_id(activity), activity["starts_at"]
    )
    later_ids = [
        week["_id"]
        for week in weeks
        if week["status"] in _EDITABLE
        and can_manage_activity(by, week)
        and agreements.get_text(week) == agreements.get_text(activity)
    ]

    def work(session: ClientSession) -> Activity:
        for key in dict.fromkeys([activity_id, *later_ids]):
            _add_version(store.activities.require(key, session), text, context, session)
        return store.activities.require(activity_id, session)

    return store.transaction(work)


def _add_version(activity: Activity, text: str, context: Context, session: ClientSession) -> None:
    store, now = context.store, context.clock()
    if text == agreements.get_text(activity):
        return
    version = len(activity.get("agreements", ())) + 1
    if text and version > agreements.MAX_VERSIONS:
        raise agreements.TooManyVersions(limit=agreements.MAX_VERSIONS)
    store.agreements.add_version(activity["_id"], text, session)
    if not text:
        return
    for place_id in store.places.get_for_activity(activity["_id"], session):
        store.places.lock(place_id, session)  # a concurrent sign-up is either asked or refused
    live = store.sign_up_sync.list_live(activity["_id"], session)
    rows = {row["volunteer_id"]: row["_id"] for row in live if row["end"] > now}
    recipients = dict(rows)
    for key, person in store.people.get_many(rows, session).items():
        if agreements.needs_guardian_consent(person, now, context.zone):
            recipients |= dict.fromkeys(person.get("guardian_ids", ()), rows[key])
    data = {
        "activity_id": activity["_id"],
        "activity_title": activity["title"],
        "agreement_version": version,
    }
    events = []
    for key, row_id in recipients.items():
        addressed = {**data, "volunteer_id": key} | (
            {} if key in rows else {"is_about_child": True}
        )
        events.append((row_id, outbox_entry(AgreementRevised, row_id, addressed, at=now)))
    store.sign_ups.push_events(events, session)


def accept_agreement(
    activity_id: str,
    version: int | None,
    volunteer_ids: Collection[str],
    caller: Identity,
    *,
    context: Context,
) -> None:
    """Accept the current version for the caller, their children or both.

    Raises NoSuchActivity, NotYourChild, GuardianMustAccept, NotSignedUp, AgreementChanged.
    """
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
    require_managed_activity(activity_id, by, store=context.store)
    context.store.agreements.remove_paper(activity_id, acceptance_id)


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
        activity, now = store.activities.require(activity_id, session), context.clock()
        agreement = agreements.require_current(activity, version)
        signed_up = store.sign_ups.list_volunteer_ids(
            activity_id, agreements.BOUND_STATUSES, volunteer_ids
        )
        if {*volunteer_ids} - {*signed_up}:
            raise agreements.NotSignedUp()
        acceptances = [
            agreements.build_acceptance(
                activity, agreement, key, by.volunteer_id, now, on_paper=on_paper
            )
            for key in signed_up
        ]
        store.agreements.add(acceptances, session)

    store.transaction(work)


def flag_pending(rows: Iterable[SignUp], store: Store) -> Iterator[SignUp]:
    """Yield the sign-ups, flagging those whose volunteer has not accepted the current version."""
    remaining = iter(rows)
    while batch := list(islice(remaining, _BATCH_SIZE)):
        pending = _find_pending(batch, store)
        for row in batch:
            yield (
                {**row, "marks": [*row["marks"], agreements.PENDING]}
                if row["_id"] in pending
                else row
            )


def _find_pending(rows: Sequence[SignUp], store: Store) -> set[str]:
    versions = {
        activity["_id"]: agreement.version
        for activity in store.agreements.list_activities({row["activity_id"] for row in rows})
        if (agreement := agreements.get_agreement(activity))
    }
    if not versions:
        return set()
    holders = agreements.holders_by_profile(
        store.people.get_many({row["volunteer_id"] for row in rows}).values()
    )
    accepted = {
        (row["activity_id"], holders[row["volunteer_id"]])
        for row in store.agreements.list_acceptances(versions, holders)
        if row["version"] == versions[row["activity_id"]]
    }
    return {
        row["_id"]
        for row in rows
        if row["activity_id"] in versions
        and row["status"] in agreements.BOUND_STATUSES
        and (row["activity_id"], row["volunteer_id"]) not in accepted
    }
