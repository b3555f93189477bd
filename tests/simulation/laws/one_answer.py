"""One answer: a duty's month, its activities, their sign-ups and the messages state the same."""

import re
from collections import defaultdict
from collections.abc import Iterator
from datetime import datetime

from services.notifications.messages.domain.duties import format_time_range
from tests.simulation.county import County, Reply
from tests.simulation.laws import snapshots
from tests.simulation.laws.requests import DUTY, MONTH, Request, Send
from tests.simulation.violations import Violation
from tests.support.moments import START

ANNOUNCED = (f"POST {MONTH}/confirm", f"PATCH {DUTY}", f"DELETE {DUTY}/closures/{{closure_id}}")
"""The operations whose messages tell people when and where to come."""

_ENGLISH = re.compile(r"[A-Za-z]{2,}(?: [a-z]+){2,}")
_MAX_LISTED = 10  # a message only counts further shifts


def check(county: County, request: Request, send: Send) -> Reply:
    """Send the request, and compare its messages with the shifts that it gave or changed."""
    if request.operation not in ANNOUNCED:
        return send(request)
    county.bus.settle()
    messages = county.db.notifications["messages"]
    earlier_ids = messages.distinct("_id")
    before = _list_places(county, request.ids["duty_id"])
    reply = send(request)
    county.bus.settle()
    changed = defaultdict(list)
    for volunteer_id, *place in sorted(_list_places(county, request.ids["duty_id"]) - before):
        changed[volunteer_id].append(place)
    for message in messages.find({"_id": {"$nin": earlier_ids}, "kind": "duty_roster_changed"}):
        places = [] if message["is_about_child"] else changed[message["volunteer_id"]]
        body = message["texts"]["zh"]["body"]
        for start, end, address in places if len(places) <= _MAX_LISTED else ():
            if format_time_range(start, end, "zh", START.tzinfo) not in body:
                county.report(Violation("One answer", "a duty's message lacks a time", body))
            if address not in body.partition("」")[2]:
                county.report(Violation("One answer", "a duty's message lacks an address", body))
    return reply


def _list_places(county: County, duty_id: str) -> set[tuple[str, datetime, datetime, str]]:
    day_ids = county.db.activities["activities"].distinct("_id", {"duty_id": duty_id})
    query = {"activity_id": {"$in": day_ids}, "status": "accepted"}
    rows = county.db.activities["sign_ups"].find(query)
    return {(row["volunteer_id"], row["start"], row["end"], row["address"]) for row in rows}


def duty_days_agree(county: County) -> Iterator[Violation]:
    """Compare each coming shift that has people with its activity, sign-ups and duty."""
    for duty in county.things("duty"):
        settings = snapshots.read(county, f"schedule/duties/{duty.id}")
        for shift in snapshots.read_shifts(county, duty.id).values():
            if datetime.fromisoformat(shift["start"]) <= county.now:
                continue
            if shift["people"]:
                yield from _compare_day(county, shift)
            if _has_too_many_places(county, shift, settings):
                detail = f"{shift['start']} of {duty} has {shift['places']}."
                yield Violation("One answer", "a day has more places than its duty", detail)


def _compare_day(county: County, shift: dict) -> Iterator[Violation]:
    activity = snapshots.read(county, f"activities/{shift['activity_id']}")
    answers = [
        ("activity", activity | row | role)
        for row in activity.get("shifts", ())
        for role in row["roles"]
        if role["role_id"] == shift["role_id"] and row["shift_id"] == shift["shift_id"]
    ]
    answers += [
        ("sign-up", snapshots.read(county, f"sign-ups/{seat['sign_up_id']}"))
        for seat in shift["people"].values()
        if seat["state"] != "drafted"
    ]
    for source, answer in answers:
        for name in ("start", "end", "address", "places"):
            if name in answer and answer[name] != shift[name]:
                kind = f"a duty's month and its {source} differ in {name}"
                yield Violation("One answer", kind, f"{shift[name]} and {answer[name]}.")


def _has_too_many_places(county: County, shift: dict, duty: dict) -> bool:
    """Check for free places beyond the duty's, on a day that nobody has edited alone."""
    day = str(snapshots.local_day(shift["start"]))
    periods = [row["settings"] for row in duty.get("earlier", ()) if row["last_day"] >= day]
    places = (periods[0] if periods else duty).get("places", shift["places"])
    if shift["places"] <= max(places, len(shift["people"])):
        return False
    edits = (f"PATCH activities/{shift['activity_id']}", "/series ")
    return not any(edit in text for text in county.writes for edit in edits)


def chinese_messages_are_chinese(county: County) -> Iterator[Violation]:
    """Find English sentences in Chinese messages. Everything that the cast types is Chinese."""
    query = {"texts.zh.body": {"$regex": _ENGLISH.pattern}}
    for message in county.db.notifications["messages"].find(query, ["kind", "texts.zh.body"]):
        kind = f"the Chinese message {message['kind']} contains English"
        yield Violation("One answer", kind, message["texts"]["zh"]["body"])
