"""Everyone notified: reminders, what the person in charge knows of her places, and duplicates.

A volunteer's last message is checked in ``sign_up_checks``, and requests to sign in ``agreements``.
"""

from collections import defaultdict
from dataclasses import dataclass, field
from datetime import datetime, timedelta

from services.activities.core.sign_ups.domain.stand_ins import is_offered
from tests.simulation.feature import Feature
from tests.simulation.features.programme import find_sign_ups, upcoming_shifts
from tests.simulation.violations import Violation

feature = Feature()

_COVER_KINDS = ["stand_in_changed", "cover_changed"]


@dataclass
class _Model:
    """``held_since`` is by sign-up. ``counted_on`` is the headcount expected for each role."""

    held_since: dict[tuple, datetime] = field(default_factory=dict)
    counted_on: dict[tuple[str, str], int] = field(default_factory=dict)


def deadline_of(record) -> datetime:
    """Return the cancellation deadline of a shift or sign-up."""
    return record["start"] - timedelta(minutes=record.activity["withdrawal_minutes"])


def _terms_of(row) -> tuple:
    """Return what a message about a place says. Such a message makes a due reminder needless."""
    return row.id, row["start"], deadline_of(row), row.row.get("bound_at")


@feature.subscriber
def follow_places(county):
    model = county.notes(_Model)
    rows = [row for row in find_sign_ups(county, "accepted") if row["start"] > county.now]
    model.held_since = {key: model.held_since.get(key, county.now) for key in map(_terms_of, rows)}
    if county.bus.is_idle:
        for violation in _organisers_know_their_cover(county):
            county.report(violation)


@feature.check
def reminders_precede_the_deadline(county):
    settings, held_since = (
        county.system.contexts["activities"].settings,
        county.notes(_Model).held_since,
    )
    for row in find_sign_ups(county, "accepted"):
        due = settings.remind_at(row["start"], row.activity["withdrawal_minutes"])
        is_due = held_since.get(_terms_of(row), county.now) < due < county.from_now(minutes=-10)
        if is_due and county.now < row["start"]:
            query = {"kind": "sign_up_reminded", "volunteer_id": row["volunteer_id"]}
            query["about.shift_id"] = row["shift_id"]
            if not county.db.notifications["messages"].find_one(query):
                yield Violation("Everyone notified", "a reminder is late or missing", f"{row}.")


def _cover_messages(county) -> list[dict]:
    """Return the event data of the messages to people in charge, the oldest first."""
    ids = county.db.notifications["messages"].distinct("event_id", {"kind": {"$in": _COVER_KINDS}})
    events = [event for event in county.bus.published if event["id"] in ids]
    return [event["data"] for event in sorted(events, key=lambda event: event["time"])]


def _organisers_know_their_cover(county):
    """She counts on her people from the deadline on, or once she has had a message about them."""
    model, messages = county.notes(_Model), _cover_messages(county)
    earlier, model.counted_on = model.counted_on, {}
    for shift in upcoming_shifts(county, course=None, in_charge_gone={"$ne": True}):
        for role in shift["roles"]:
            about = (shift.activity["person_in_charge_id"], shift.id, role["name"])
            changes = [
                data["change"]
                for data in messages
                if (data["volunteer_id"], data["shift_id"], data["role"]) == about
            ]
            if not changes and county.now <= deadline_of(shift):
                continue
            query = {"shift_id": shift.id, "role_id": role["role_id"], "status": "accepted"}
            rows, key = list(county.db.activities["sign_ups"].find(query)), about[1:]
            model.counted_on[key] = min(role["places"], max(len(rows), earlier.get(key, 0)))
            if fault := _cover_fault(changes, rows, model.counted_on[key], role["places"]):
                kind = f"the person in charge is not notified that {fault}"
                yield Violation("Everyone notified", kind, f"{shift}: her messages say {changes}.")


def _cover_fault(changes: list[str], rows: list, counted_on: int, places: int) -> str:
    cover = [change for change in changes if change in ("vacant", "filled")]
    knows_vacancy, has_offer = cover[-1:] == ["vacant"], any(map(is_offered, rows))
    faults = {
        "a place is vacant": len(rows) < counted_on and not knows_vacancy,
        "a vacancy is filled": knows_vacancy and len(rows) >= places,
        "an offer has ended": changes[-1:] in (["offered"], ["applied"]) and not has_offer,
    }
    return next((fault for fault, is_present in faults.items() if is_present), "")


@feature.check
def nobody_is_notified_twice(county):
    """Require the messages that one change sends to one person to differ."""
    query = {"about.activity_id": {"$exists": True}, "merged_from": None}
    sent = defaultdict(list)
    for row in county.db.notifications["messages"].find(query):
        if not row["kind"].startswith("hours_"):  # one for each entry of the ledger
            # Two activities may have the same title and day.
            occasion = (row["at"], row["about"]["activity_id"], row["texts"]["en"]["title"])
            key = (row["volunteer_id"], row["kind"], occasion, row["texts"]["en"]["body"])
            sent[key].append(row["about"].get("sign_up_id"))
    for (recipient, kind, _, body), sign_up_ids in sent.items():
        if len(sign_up_ids) > 1 and not _are_simultaneous(county, sign_up_ids):
            detail = f"{county.label_of(recipient)} has {len(sign_up_ids)} of: {body}"
            yield Violation("Everyone notified", f"one change sends {kind} repeatedly", detail)


def _are_simultaneous(county, sign_up_ids) -> bool:
    """Return whether these are different sign-ups with the same times, whose messages read alike.

    That happens when an organiser moves one shift onto another.
    """
    rows = list(county.db.activities["sign_ups"].find({"_id": {"$in": sign_up_ids}}))
    times = {(row["start"], row["end"]) for row in rows}
    return len(rows) == len(sign_up_ids) and len(times) == 1
