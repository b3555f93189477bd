"""Check that events, inbox messages and totals match the stored records (invariant I6)."""

from collections.abc import Iterator
from datetime import datetime
from itertools import islice

from pymongo import ASCENDING

from deploy.verify.findings import check
from deploy.verify.readers import (
    BACK_ENTRY,
    JOURNALS_ONLY,
    ORIGIN,
    Databases,
    Db,
    Document,
    journals,
    merge_join,
    minutes_of,
    published_events,
)
from deploy.verify.scope import among
from services.hours.core.ledger.domain.imported import IMPORTED_VOLUME
from services.notifications.channels.domain.channels import KINDS_WITHOUT_EVENT
from services.notifications.messages.store import Inbox
from services.volunteers.core.people.store.past_states import TRANSIENT_TYPES
from shared.contracts.activities_sign_ups import SignUpChanged
from shared.contracts.catalogue import SUBSCRIPTIONS
from shared.contracts.envelope import Event, format_instant
from shared.ids import id_from
from shared.replicas.merges import Merge
from shared.storage import outbox

NOTIFIED_TYPES = tuple(kind.type for kind in SUBSCRIPTIONS["notifications.tell_volunteer"])
_LEDGER = ("hours.hours_credited", "hours.hours_corrected")
_UNCOUNTED_KINDS = [*KINDS_WITHOUT_EVENT, *(name.split(".", 1)[1] for name in TRANSIENT_TYPES)]
"""The messages that have no event, or outlive it."""
_BATCH_SIZE = 1_000
_RECIPIENT = {"$ifNull": ["$merged_from", "$volunteer_id"]}  # a merge moves messages


@check("I6")
def check_inboxes(databases: Databases, since: datetime | None = None) -> Iterator[str]:
    """Check that each notifiable event has exactly one message, and that there are no extras.

    Events before ``since`` or whose messages have expired are skipped. So are people who
    deleted their account or were ever recorded as deceased.
    """
    checkpoint = databases.scope.checkpoint
    closed = _list_closed_accounts(databases)
    starts = (since, Inbox(databases.notifications).expired_before())
    since = max(filter(None, starts), default=None)
    expected = 0
    for events in _in_batches(_notified_events(databases, since, closed)):
        # Events of TRANSIENT_TYPES are later deleted from the history, so neither they nor their
        # messages are counted.
        expected += sum(event["type"] not in TRANSIENT_TYPES for event in events)
        # If one of two merged profiles is closed, the message may exist but is not required.
        # ``expected`` is therefore only an upper limit.
        certain = [event for event in events if _recipients(event).isdisjoint(closed)]
        yield from _find_message_faults(certain, databases.notifications)
    stored = databases.notifications["messages"].count_documents(
        {
            "kind": {"$nin": _UNCOUNTED_KINDS},
            "$expr": {"$not": {"$in": [_RECIPIENT, list(closed)]}},
            **({"at": {"$gte": since}} if since else {}),
            **(_from_checkpoint(checkpoint.at) if checkpoint else {}),
        }
    )
    if stored > expected:
        yield f"there are {stored} messages for {expected} events"


def count_required_messages(databases: Databases) -> int:
    """Count the events whose message must be in an inbox now."""
    closed = _list_closed_accounts(databases)
    events = _notified_events(databases, Inbox(databases.notifications).expired_before(), closed)
    return sum(_recipients(event).isdisjoint(closed) for event in events)


def _list_closed_accounts(databases: Databases) -> set[str]:
    return set(databases.volunteers["people"].distinct("_id", {"closed": {"$exists": True}}))


def _notified_events(
    databases: Databases, since: datetime | None, closed: set[str]
) -> Iterator[Event]:
    first_time = format_instant(since) if since else ""
    for event in published_events(databases, NOTIFIED_TYPES):
        # A merge has one message of its own, not one for each credit that it moves.
        # So has a duty's month, not one for each of its shifts. A corrected back-entry has only
        # the message of its new credit.
        is_covered = "merged_ids" in event["data"] or "summarised" in event["data"]
        has_message = not is_covered and not _recipients(event) <= closed
        if has_message and event["time"] >= first_time:
            yield event


def _from_checkpoint(at: datetime) -> Document:
    """Return a filter for the messages of the events that ``published_events`` yields."""
    # An event's id starts with its time, except for UNDATED types, which are always read in full.
    undated = [name.split(".", 1)[1] for name in outbox.UNDATED]
    return {"$nor": [{"event_id": {"$lt": outbox.first_id_at(at)}, "kind": {"$nin": undated}}]}


@check("I6")
def check_sign_up_events(databases: Databases) -> Iterator[str]:
    """Check that the latest revision of each sign-up was published."""
    event_types = (name for name in NOTIFIED_TYPES if name.startswith("activities."))
    last: dict[str, int] = {}
    for event in published_events(databases, [*event_types, SignUpChanged.type]):
        data = event["data"]
        # Organisers' messages and course results do not change a sign-up.
        if "revision" in data and "sign_up_id" in data:
            last[data["sign_up_id"]] = max(last.get(data["sign_up_id"], 0), data["revision"])
    # A merge deletes sign-ups. The history may also lack the event of one that it created.
    rewritten = {row["_id"] for row in databases.activities["merged_sign_ups"].find()}
    merged_back_entries = _find_merged_back_entries(databases)
    fields = {"revision": 1, "marks": 1}
    in_scope = among("_id", list(last) if databases.scope.checkpoint else None)
    rows = databases.activities["sign_ups"].find(in_scope, fields, batch_size=_BATCH_SIZE)
    stored = ((row["_id"], row) for row in rows.sort("_id", ASCENDING))
    for key, published, row in merge_join(iter(sorted(last.items())), stored):
        revision = row["revision"] if row else None
        # Revision 0 needs no event: the later lessons of a course may be stored with it.
        if revision == (published or 0) or key in rewritten:
            continue
        # The history may lack the event for a revision that a back-entry raised.
        is_ahead = revision is not None and revision > (published or 0)
        roster_flags = row.get("marks", ()) if row else ()
        has_back_entry = key in merged_back_entries or BACK_ENTRY in roster_flags
        if not (is_ahead and has_back_entry):
            yield f"sign-up {key} is at revision {revision}, {published} was published last"


def _find_merged_back_entries(databases: Databases) -> set[str]:
    """Return the ids of the sign-ups that a merge may have given a back-entry.

    An undo takes the entry and its roster flag away again, but the sign-up keeps its revision.
    """
    merged = databases.volunteers["people"].find(
        {"merge_targets.0": {"$exists": True}}, ["merge_targets"]
    )
    # ``merge_targets`` lists every profile that this one was ever merged into. Those and the
    # profile itself are the ``holders``, which may have its sign-ups.
    holders = {person["_id"]: Merge.from_person(person).holders for person in merged}
    involved = list({key for keys in holders.values() for key in keys})
    entries = databases.hours["journals"].find(
        {
            "volume": {"$gt": IMPORTED_VOLUME},
            "volunteer_id": {"$in": involved},
            "checked_in_by": BACK_ENTRY,
        },
        {"shift_id": 1, "origin": ORIGIN},
    )
    return {
        id_from(entry["shift_id"], holder)
        for entry in entries
        for holder in holders.get(entry["origin"], ())
    }


@check("I6")
def check_journal_events(databases: Databases) -> Iterator[str]:
    """Check that each attendance's latest journal was published once, with the right minutes."""
    minutes: dict[str, int] = {}
    for event in published_events(databases, _LEDGER):
        data = event["data"]
        if data["journal_id"] in minutes:
            yield f"journal {data['journal_id']} was announced twice"
        minutes[data["journal_id"]] = data["minutes"]
    new = among("_id", databases.scope.journal_ids)
    for _, chains in journals(databases, match=new):
        for chain in chains.values():
            last = chain[-1]
            counts = minutes_of(last) if last["kind"] == "credit" else 0
            published = minutes.get(last["_id"])
            if published != counts:
                yield f"journal {last['_id']} counts {counts} minutes, {published} were announced"


@check("I6")
def check_organisation_totals(databases: Databases) -> Iterator[str]:
    """Check that each organisation's total equals the minutes its journals credited."""
    rows = databases.hours["journals"].aggregate(
        [
            {"$match": JOURNALS_ONLY | databases.scope.issuer_journals},
            {"$project": {"organisation_id": 1, "line": {"$first": "$lines"}}},
            {"$group": {"_id": "$organisation_id", "minutes": {"$sum": "$line.minutes"}}},
        ],
        allowDiskUse=True,
    )
    credited = {row["_id"]: row["minutes"] for row in rows}
    accounts = databases.hours["accounts"].aggregate(
        [
            {"$match": among("_id", databases.scope.issuers)},
            {"$match": {"organisation_id": {"$exists": True}}},
            {"$group": {"_id": "$organisation_id", "minutes": {"$sum": "$minutes"}}},
        ]
    )
    # An organisation's accounts give the minutes, so they are negative. A journal's first line,
    # summed above, is the volunteer's side.
    totals = {row["_id"]: -row["minutes"] for row in accounts}
    for key in sorted(credited.keys() | totals.keys()):
        if credited.get(key, 0) != totals.get(key, 0):
            yield f"organisation {key} totals {totals.get(key, 0)}, gave {credited.get(key, 0)}"


def _in_batches(events: Iterator[Event]) -> Iterator[list[Event]]:
    while batch := list(islice(events, _BATCH_SIZE)):
        yield batch


def _recipients(event: Event) -> set[str]:
    """Return the addressee, and the duplicate that gets the message if a merge is undone."""
    data = event["data"]
    return {data["volunteer_id"], data.get("merged_from", data["volunteer_id"])}


def _find_message_faults(events: list[Event], notifications: Db) -> Iterator[str]:
    keys = {id_from(event["id"], event["data"]["volunteer_id"], "inbox"): event for event in events}
    rows = notifications["messages"].find(
        {"_id": {"$in": list(keys)}}, {"volunteer_id": _RECIPIENT, "kind": 1}
    )
    stored = {row["_id"]: row for row in rows}
    for key, event in keys.items():
        kind = event["type"].split(".", 1)[1]
        volunteer_id = event["data"]["volunteer_id"]
        row = stored.get(key)
        if row is None:
            yield f"{volunteer_id} has no message about {kind} {event['id']}"
        elif row["volunteer_id"] not in _recipients(event) or row["kind"] != kind:
            yield f"message {key} went to {row['volunteer_id']} as {row['kind']}"
