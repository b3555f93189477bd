"""Copies agree: a webhook receiver and everybody's calendar end up with what the rosters say.

Both know only what the product gives them, and apply it as the manual and RFC 5545 prescribe.
"""

import re
from collections import defaultdict
from dataclasses import dataclass, field
from typing import NamedTuple

from services.activities.staffing.calendar_feed.domain import FEED_PATH, calendar_key
from services.hours.core.ledger.domain.journals import minutes_of
from services.hours.core.ledger.domain.merges import last_journals
from shared.contracts.activity_fields import VISIT_ACTIVITY_ID
from tests.simulation.feature import Feature
from tests.simulation.features.intentions import ACTIVE
from tests.simulation.features.programme import find_activities, find_sign_ups
from tests.simulation.violations import Violation
from tests.support.moments import START

feature = Feature()

RECORD_KEYS = {
    "activity": "activity_id",
    "sign_up": "sign_up_id",
    "attendance": "attendance_id",
    "hours": "attendance_id",
}
"""The field that identifies a record, by webhook topic."""
_CALENDAR_STATUSES = {
    **dict.fromkeys(("accepted", "no_show"), "CONFIRMED"),
    **dict.fromkeys(("applied", "waitlisted"), "TENTATIVE"),
}
_MASKS = re.compile(r"一名志愿者|a volunteer|\*\*\*")


@dataclass
class _Receiver:
    """``latest`` has all payloads of a record's highest revision, as any may arrive last."""

    endpoint_id: str = ""
    delivery_ids: set[str] = field(default_factory=set)
    latest: defaultdict[str, dict[str, list[dict]]] = field(
        default_factory=lambda: defaultdict(dict)
    )

    def apply(self, payload: dict) -> None:
        topic, _, name = payload["type"].partition(".")
        data = {"status": "applied" if name == "received" else name} | payload["data"]
        key = data[RECORD_KEYS[topic]]
        known = [*self.latest[topic].get(key, ()), data]
        highest = max(row["revision"] for row in known)
        self.latest[topic][key] = [row for row in known if row["revision"] == highest]


@feature.setup
def add_receiver(county):
    body = {"name": "区平台", "url": "http://127.0.0.1/copy", "topics": [*RECORD_KEYS]}
    body["organisation_id"] = county.organisations[0].id
    endpoint = county.call(county.administrator, "POST webhooks", **body)
    county.notes(_Receiver).endpoint_id = endpoint["endpoint_id"]


@feature.subscriber
def receive_webhooks(county):
    receiver, deliveries = county.notes(_Receiver), county.db.notifications["webhook_deliveries"]
    queued = deliveries.distinct("_id", {"endpoint_id": receiver.endpoint_id})
    if new := sorted({*queued} - receiver.delivery_ids):
        receiver.delivery_ids.update(new)
        for delivery in deliveries.find({"_id": {"$in": new}}, ["payload"]):
            receiver.apply(delivery["payload"])


def _compare(county, topic: str, key: str, label: object, **expected):
    copies = county.notes(_Receiver).latest[topic].get(key)
    if not copies:
        yield Violation("Copies agree", f"no webhook reports a record of {topic}", f"{label}.")
    for copy in copies or ():
        for name in [name for name, value in expected.items() if copy[name] != value][:1]:
            kind = f"the webhook receiver has the wrong {name} of {topic}"
            yield Violation("Copies agree", kind, f"{label}: {copy[name]}, not {expected[name]}.")


@feature.check
def receiver_agrees(county):
    latest = county.notes(_Receiver).latest
    for row in find_activities(county, status={"$ne": "draft"}, imported=None):
        fields = {name: row[name] for name in ("status", "organisation_id")}
        yield from _compare(county, "activity", row.id, row, **fields)
    for row in (row for row in find_sign_ups(county) if not row.activity.get("imported")):
        owner = {"volunteer_id": row["volunteer_id"]}
        if row["status"] in ACTIVE or row.id in latest["sign_up"]:
            yield from _compare(county, "sign_up", row.id, row, status=row["status"], **owner)
        for interval in row["intervals"]:
            key = interval["attendance_id"]
            if interval["checked_in_by"] != "back_entry":
                yield from _compare(county, "attendance", key, row, void=interval["void"], **owner)
            if interval.get("credited"):
                yield from _compare(county, "hours", key, row, minutes=interval["credited"])
    for key in sorted(latest["sign_up"].keys() - county.db.activities["sign_ups"].distinct("_id")):
        for copy in (copy for copy in latest["sign_up"][key] if copy["status"] in ACTIVE):
            detail = " in ".join(map(county.label_of, (copy["volunteer_id"], copy["shift_id"])))
            yield Violation("Copies agree", "the webhook receiver keeps a deleted sign-up", detail)


@feature.check
def receiver_has_the_ledgers_hours(county):
    query = {"kind": {"$in": ["credit", "reversal"]}, "activity_id": {"$ne": VISIT_ACTIVITY_ID}}
    for key, last in last_journals(county.db.hours["journals"].find(query)).items():
        label = f"The ledger's entry for {county.label_of(last['volunteer_id'])}"
        expected = {"minutes": max(0, minutes_of(last)), "volunteer_id": last["volunteer_id"]}
        yield from _compare(county, "hours", key, label, journal_id=last["_id"], **expected)


class _Entry(NamedTuple):
    status: str
    start: str
    end: str
    title: str
    address: str

    def shows(self, stored: "_Entry") -> bool:
        """Compare with the stored entry. A hidden name or phone in it may be masked."""
        patterns = (".+".join(map(re.escape, _MASKS.split(text or ""))) for text in self)
        return all(map(re.fullmatch, patterns, (text or "" for text in stored)))


@dataclass
class _Calendar:
    """A person's events with their SEQUENCE, and her sign-ups at the last fetch, both by UID."""

    events: dict[str, tuple[int, _Entry]] = field(default_factory=dict)
    fetched_for: dict[str, _Entry] = field(default_factory=dict)

    def apply(self, feed: str) -> None:
        """Drop the events that have left the feed, and update those with a higher SEQUENCE."""
        known, self.events = self.events, {}
        for block in feed.replace("\r\n ", "").split("BEGIN:VEVENT")[1:]:
            lines = dict(re.findall(r"^([A-Z]+)[^:]*:(.*)\r$", block, re.M))
            lines["SUMMARY"] = re.sub("^(Applied|Waitlist): ", "", lines["SUMMARY"])
            entry = _Entry(*map(lines.get, ("STATUS", "DTSTART", "DTEND", "SUMMARY", "LOCATION")))
            key, sequence = lines["UID"].partition("@")[0], int(lines["SEQUENCE"])
            is_news = key not in known or sequence > known[key][0]
            self.events[key] = (sequence, entry) if is_news else known[key]


class _Calendars(dict):
    """The calendars by volunteer id."""


def _coming_entries(county) -> dict[str, dict[str, _Entry]]:
    entries = defaultdict(dict)
    keys = ["volunteer_id", "status", "start", "end", "activity_title", "address"]
    for row in county.db.activities["sign_ups"].find({}, keys):
        if row["end"] > county.now:
            times = (f"{row[key].astimezone(START.tzinfo):%Y%m%dT%H%M%S}" for key in keys[2:4])
            status = _CALENDAR_STATUSES.get(row["status"], "CANCELLED")
            entry = _Entry(status, *times, row["activity_title"], row["address"])
            entries[row["volunteer_id"]][row["_id"]] = entry
    return entries


def _fetch_feed(county, volunteer_id: str) -> str:
    """Fetch with the current link. It is derived, since a sign-in would change the history."""
    context = county.system.contexts["activities"]
    renewals = (context.store.people.get(volunteer_id) or {}).get("calendar_turn", 0)
    generation = context.store.generations.get(volunteer_id)
    key = calendar_key(context.settings.code_keys[0], volunteer_id, renewals, generation)
    county.bus.note_writes()
    reply = county.send_with_token("", f"GET {FEED_PATH}?key={key}&lang=en")
    county.system.writes.take()  # the time of the fetch is no input for a job
    return reply.data if reply.ok else ""


@feature.subscriber
def refresh_calendars(county):
    """Refresh the calendar of everybody with a new or changed sign-up, and compare it."""
    for volunteer_id, entries in _coming_entries(county).items():
        calendar = county.notes(_Calendars).setdefault(volunteer_id, _Calendar())
        if entries.items() <= calendar.fetched_for.items():
            continue
        calendar.fetched_for = entries
        if not (feed := _fetch_feed(county, volunteer_id)):  # her account is not active
            continue
        calendar.apply(feed)
        for key, entry in entries.items():
            _, shown = calendar.events.get(key, (0, entry._replace(status="CANCELLED")))
            if not shown.shows(entry) and not shown.status == entry.status == "CANCELLED":
                detail = f"{county.label_of(volunteer_id)} has {shown} for {entry}."
                county.report(Violation("Copies agree", "a calendar misses a change", detail))
