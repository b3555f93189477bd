"""Ask volunteers and guardians to accept a service agreement, once per series and text.

A person "owes" an acceptance while signed up for a coming activity without a valid acceptance of
its current agreement. A "request" is the message that asks for it, and its "topic" is the series
and the text. Signing up for ten Saturdays with one text therefore causes one message. For a minor,
the guardians get one too.

What is owed is derived from the current sign-ups, profiles and acceptances, so it does not matter
how it came about, and events may repeat or arrive in any order. A recipient's replica holds the
keys of the requests that were sent and are still open.
"""

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from datetime import datetime
from functools import partial
from typing import Literal, NamedTuple

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.core.programme.domain.records import Activity
from services.activities.core.programme.store.series import series_of
from services.activities.core.replicas.domain import VolunteerReplica
from services.activities.core.sign_ups.domain import agreements
from shared.contracts.activities_sign_ups import AgreementRevised
from shared.contracts.event import Event
from shared.ids import id_from
from shared.json_types import JsonDict
from shared.security.auth import Identity
from shared.storage.outbox import outbox_entry

_BATCH_SIZE = 200
People = Mapping[str, VolunteerReplica]


class _Request(NamedTuple):
    """The earliest date for which a recipient has to accept, or as a minor to ask a guardian."""

    activity: Activity
    role: Literal["self", "minor", "guardian"]

    @property
    def topic(self) -> str:
        return id_from(series_of(self.activity), agreements.get_text(self.activity))

    @property
    def key(self) -> str:
        return f"{self.topic}-{self.role}"


class _Updates(NamedTuple):
    keys: dict[str, set[str]]  # the open requests of each recipient
    messages: list[JsonDict]
    has_changes: bool


def follow_sign_ups(events: Sequence[Event], *, context: Context) -> None:
    rows = [event["data"] for event in events]
    activities = context.store.agreements.get_activities({row["activity_id"] for row in rows})
    _follow({row["volunteer_id"] for row in rows if row["activity_id"] in activities}, context)


def follow_profiles(volunteer_ids: Collection[str], *, context: Context) -> None:
    """Recheck what these changed people, and their children, have accepted and owe."""
    if profiles := context.store.people.get_with_merged(volunteer_ids):
        family = {*profiles, *context.store.people.list_child_ids(profiles)}
        _follow(family, context)
        note_lapses(family, context)


def follow_undone_claims(events: Sequence[Event], *, context: Context) -> None:
    """Void the acceptances of somebody who had wrongly claimed a volunteer's profile.

    The claimant held the account from ``disowned_since``. Its owner is asked to accept again.
    """
    for event in events:
        if since := (data := event["data"]).get("disowned_since"):
            period = map(datetime.fromisoformat, (since, data["not_before"] or event["time"]))
            _follow(context.store.agreements.disown(data["volunteer_id"], *period), context)


def recheck_requests(*, context: Context) -> None:
    """Catch up on what no event announces: an 18th birthday, or the end of the last date.

    It also notes a lapse that preceded its acceptance or an upgrade, before the activity is over.
    """
    store = context.store
    now = context.clock()
    people = store.people.get_many(store.agreements.list_represented(now))
    adults = [
        key
        for key, person in people.items()
        if not agreements.needs_guardian_consent(person, now, context.zone)
    ]
    follow_profiles(adults, context=context)
    note_lapses(people, context)
    _follow(store.people.list_ids_with_agreement_requests(), context)


def note_lapses(
    volunteer_ids: Collection[str], context: Context, session: ClientSession | None = None
) -> None:
    """Record which of these people's acceptances count, for when their activities are over."""
    store = context.store.agreements
    rows = store.list_acceptances(None, volunteer_ids, session)
    activities = store.get_activities({row["activity_id"] for row in rows}, session)
    consents = store.load_consents(
        activities, volunteer_ids, context.clock(), context.zone, session
    )
    changes = {
        row["_id"]: is_lapsed
        for row in consents.acceptances
        if (is_lapsed := not consents.is_valid(row)) != row.get("is_lapsed", False)
    }
    store.set_lapsed(changes, session)


def update_requests(
    volunteer_ids: Collection[str], context: Context, session: ClientSession
) -> None:
    """Send these people and their guardians the new requests, and close the settled ones."""
    _cover_duty_days(volunteer_ids, context, session)
    updates = _find_updates(volunteer_ids, context, session)
    now = context.clock()
    context.store.people.set_agreement_requests(updates.keys, session)
    events = [
        (data["volunteer_id"], outbox_entry(AgreementRevised, data["volunteer_id"], data, at=now))
        for data in updates.messages
    ]
    context.store.people.push_events(events, session)


def _cover_duty_days(
    volunteer_ids: Collection[str], context: Context, session: ClientSession
) -> None:
    """Extend these families' acceptances to the duty days that they were given afterwards.

    A duty is a weekly pattern of shifts, and each of its days is an activity of its own.
    ``carry_over`` copies an acceptance from a day with the same text, or returns None.
    """
    store = context.store.agreements
    now = context.clock()
    family = {*volunteer_ids, *context.store.people.list_child_ids(volunteer_ids, session)}
    rows = store.list_upcoming_sign_ups(family, now, session)
    days = store.get_activities({row["activity_id"] for row in rows}, session)
    seats = {
        (row["activity_id"], row["volunteer_id"])
        for row in rows
        if "duty_id" in days.get(row["activity_id"], {})
    }
    if seats:
        people = context.store.people.get_with_merged(family, session)
        given = store.list_acceptances(None, people, session)
        days |= store.get_activities({row["activity_id"] for row in given}, session)
        consents = store.load_consents(days, family, now, context.zone, session)
        copies = (consents.carry_over(days[day_id], key) for day_id, key in sorted(seats))
        store.add([copy for copy in copies if copy], session)


def find_other_pending_date(activity: Activity, caller: Identity, context: Context) -> str | None:
    """Return the id of another date of the series whose agreement the caller has yet to accept."""
    owed = _list_owed(context.store.people.get_with_merged([caller.volunteer_id]), context, None)
    dates = (
        request.activity
        for request in owed[caller.volunteer_id].values()
        if request.role != "guardian" or caller.child_ids
    )
    ids = (date["_id"] for date in dates if series_of(date) == series_of(activity))
    return next((key for key in ids if key != activity["_id"]), None)


def _follow(volunteer_ids: Iterable[str], context: Context) -> None:
    """Look for changes with plain reads, and only then take the recipients' locks."""
    ids = sorted(volunteer_ids)
    for start in range(0, len(ids), _BATCH_SIZE):
        batch = ids[start : start + _BATCH_SIZE]
        if _find_updates(batch, context, None).has_changes:
            context.store.transaction(partial(update_requests, batch, context))


def _find_updates(
    volunteer_ids: Collection[str], context: Context, session: ClientSession | None
) -> _Updates:
    """Work out the open requests and new messages of these people and their guardians.

    The first loop keeps the stored keys that are still owed. The second adds a key and a message
    for what is owed but not sent yet. In both, ``key`` is a person's id and ``name`` is a request's
    key. After a merge of duplicate profiles, the "holder" is the profile that was kept.
    """
    people = context.store.people.get_with_merged(volunteer_ids, session)
    guardian_ids = {key for person in people.values() for key in person.get("guardian_ids", ())}
    people |= context.store.people.get_with_merged(guardian_ids - people.keys(), session)
    owed = _list_owed(people, context, session)
    before = {key: {*person.get("agreement_requests", ())} for key, person in people.items()}
    keys: dict[str, set[str]] = {}
    sent: defaultdict[str, set[str]] = defaultdict(set)
    for key, person in people.items():
        # A duplicate's messages move to the kept profile, except those about a child.
        holder_id = person.get("merged_into") or key
        keys[key] = {
            name
            for name, request in owed[holder_id].items()
            if name in before[key] and (holder_id == key or request.role != "guardian")
        }
        sent[holder_id] |= keys[key]
    messages: list[JsonDict] = []
    for key in people:
        new = [request for name, request in owed[key].items() if name not in sent[key]]
        keys[key] |= {request.key for request in new}
        # The last request of a topic wins, so the recipient's own replaces one about a child.
        new.sort(key=lambda request: request.role != "guardian")
        by_topic = {request.topic: request for request in new}
        messages += (_event_data(key, request) for request in by_topic.values())
    return _Updates(keys, messages, keys != before)


def _list_owed(
    recipients: People, context: Context, session: ClientSession | None
) -> defaultdict[str, dict[str, _Request]]:
    """Return the requests by recipient and key. Only those of ``recipients`` are complete."""
    store = context.store
    now = context.clock()
    zone = context.zone
    family = {*recipients, *store.people.list_child_ids(recipients, session)}
    rows = store.agreements.list_upcoming_sign_ups(family, now, session)
    activities = store.agreements.get_activities({row["activity_id"] for row in rows}, session)
    consents = store.agreements.load_consents(activities, family, now, zone, session)
    owed: defaultdict[str, dict[str, _Request]] = defaultdict(dict)
    for row in rows:
        if not consents.is_pending(row["activity_id"], row["volunteer_id"]):
            continue
        activity = activities[row["activity_id"]]
        person = consents.people[consents.holder_id(row["volunteer_id"])]
        if activity["status"] != "published" or person["status"] != "active":
            continue
        is_minor = agreements.needs_guardian_consent(person, now, zone)
        requests = {person["_id"]: _Request(activity, "minor" if is_minor else "self")}
        guardian_ids = person.get("guardian_ids", []) if is_minor else []
        for key in guardian_ids:
            if key in recipients and agreements.can_sign(recipients[key], now, zone):
                requests[key] = _Request(activity, "guardian")
        for key, request in requests.items():
            # The sign-ups come earliest first, so a request names its earliest date.
            owed[key].setdefault(request.key, request)
    return owed


def _event_data(recipient_id: str, request: _Request) -> JsonDict:
    return {
        "activity_id": request.activity["_id"],
        "activity_title": request.activity["title"],
        "agreement_version": len(request.activity["agreements"]),
        "volunteer_id": recipient_id,
        **({"is_about_child": True} if request.role == "guardian" else {}),
        **({"is_minor": True} if request.role == "minor" else {}),
    }
