"""Check sign-ups for Everyone notified, Willing, Still true, Not lost, Private and Reversible.

An activity is examined only if it, its sign-ups or its volunteers have changed.
"""

from collections import Counter, defaultdict
from dataclasses import dataclass, field
from datetime import timedelta

from shared.contracts.volunteers import VolunteerChanged
from tests.simulation.county import County
from tests.simulation.feature import Feature
from tests.simulation.features.duties import has_changed
from tests.simulation.features.intentions import (
    ACTIVE,
    Intention,
    age_at,
    all_intentions,
    holder_id,
    load_people,
    unmet_conditions,
)
from tests.simulation.features.programme import Record, find_sign_ups, series_of
from tests.simulation.features.responses import CONTACT, meaning_of
from tests.simulation.features.roster_view import Roster
from tests.simulation.violations import Violation

feature = Feature()

_RETENTION = timedelta(days=7)
_ACCOMPANIED_BELOW = 10
_STATUS_BY_MESSAGE = {
    "sign_up_received": "applied",
    "sign_up_waitlisted": "waitlisted",
    **dict.fromkeys(("sign_up_accepted", "sign_up_moved_up", "sign_up_reminded"), "accepted"),
    **dict.fromkeys(("sign_up_declined", "sign_up_withdrawn", "sign_up_cancelled"), "ended"),
}


@dataclass
class Examined:
    """The state in which each activity was last examined."""

    by_activity: dict[str, int] = field(default_factory=dict)


@feature.check
def sign_ups_are_sound(county):
    by_activity, people = defaultdict(list), load_people(county)
    for row in find_sign_ups(county, end={"$gt": county.now - _RETENTION}):
        by_activity[row["activity_id"]].append(row)
    examined = county.notes(Examined).by_activity
    for key, rows in by_activity.items():
        revisions = [people[row["volunteer_id"]]["revision"] for row in rows]
        state = hash(repr((rows, revisions)))
        if examined.get(key) != state:
            examined[key], roster = state, Roster(county, rows, people)
            for check in (_notified, _willing, _accompanied, _still_true, _not_lost, _reversible):
                yield from check(roster)
            yield from _messages_follow_places(roster)
            yield from _held_by_the_host(roster)
            _read_own_answers(roster)


def _circumstance(roster: Roster, row: Record) -> str:
    """Name what has happened to the row's volunteer, to tell different faults apart."""
    if roster.is_merged(row):
        return " after a merge"
    return " after a merge is undone" * (row["volunteer_id"] in _merged_or_undone(roster.county))


def _merged_or_undone(county: County) -> set[str]:
    """Return the ids of both sides of all merges in this history."""
    events = (event["data"] for event in county.bus.published)
    pairs = (
        (data["volunteer_id"], data["merged_into"]) for data in events if data.get("merged_into")
    )
    return {key for pair in pairs for key in pair}


def _notified(roster: Roster):
    """Compare a status with the last message. One message may cover a series or a course."""
    county = roster.county
    weeks = [week.id for week in series_of(county, roster.activity)]
    kinds = [*_STATUS_BY_MESSAGE, "sign_up_rescheduled"]
    query = {"kind": {"$in": kinds}, "about.activity_id": {"$in": weeks}}
    messages = list(county.db.notifications["messages"].find(query).sort("at"))
    for row in roster.upcoming:
        inbox = [item for item in messages if item["volunteer_id"] == row["volunteer_id"]]
        own = [item for item in inbox if item["about"]["shift_id"] == row["shift_id"]]
        own = [item for item in own if item["kind"] in _STATUS_BY_MESSAGE]
        if not own or roster.people[row["volunteer_id"]]["status"] != "active":
            continue
        # Each of two merged sign-ups has its last message; the kept one may agree with either.
        last_times = {item["about"]["sign_up_id"]: item["at"] for item in own}
        since = min(last_times.values())
        if _has_duty_message(roster, row, since):
            continue
        covers_several = len(weeks) > 1 or roster.activity.get("course")
        latest = [
            item
            for item in inbox
            if item["at"] >= last_times.get(item["about"]["sign_up_id"], since)
            and (covers_several or item in own or _may_be_move(item, roster.activity))
        ]
        status = row["status"] if row["status"] in ACTIVE else "ended"
        if all(_STATUS_BY_MESSAGE.get(item["kind"], status) != status for item in latest):
            told, cause = _STATUS_BY_MESSAGE[own[-1]["kind"]], _circumstance(roster, row)
            cause = cause or (f" (by {row['ended']['by']})" if row.row.get("ended") else "")
            kind = f"a sign-up is {status}{cause}, but the last message says {told}"
            yield Violation("Everyone notified", kind, f"{row}.")


def _has_duty_message(roster: Roster, row: Record, since) -> bool:
    """Check for a later message about a duty's month, which names no single sign-up."""
    query = {"kind": "duty_roster_changed", "volunteer_id": row["volunteer_id"]}
    messages = roster.county.db.notifications["messages"]
    return "duty_id" in roster.activity and bool(messages.find_one(query | {"at": {"$gte": since}}))


def _may_be_move(message, activity) -> bool:
    return message["kind"] == "sign_up_rescheduled" and len(activity["shifts"]) > 1


def _willing(roster: Roster):
    for row in roster.upcoming:
        intentions = roster.intentions(row)
        if not intentions and roster.activity.get("course"):  # a lesson that was added later
            lessons = [
                other for other in roster.rows if other["volunteer_id"] == row["volunteer_id"]
            ]
            intentions = [item for lesson in lessons for item in roster.intentions(lesson)]
        states = {intention.state for intention in intentions}
        if row["status"] in ACTIVE and "gave up" in states and not states & {"wants", "unknown"}:
            kind = f"somebody holds a place that she gave up{_circumstance(roster, row)}"
            yield Violation("Willing", kind, f"{row} is {row['status']}.")


def _accompanied(roster: Roster):
    """Require a child's guardian to have a place; a child on her own must at least be flagged."""
    accepted = [row for row in roster.rows if row["status"] == "accepted"]
    places = {(row["volunteer_id"], row["shift_id"]) for row in accepted}
    for row in (row for row in roster.upcoming if row["status"] == "accepted"):
        if age_at(roster.people[row["volunteer_id"]], row).oldest >= _ACCOMPANIED_BELOW:
            continue
        guardians = [item.guardian_id for item in roster.intentions(row) if item.state == "wants"]
        if guardians and all(guardians):
            guardians += roster.people[row["volunteer_id"]].get("guardian_ids", ())  # or another
            holders = (holder_id(roster.people[key]) for key in guardians)
            if not any((key, row["shift_id"]) in places for key in holders):
                merged = _merged_or_undone(roster.county) & {*guardians, row["volunteer_id"]}
                kind = f"a child is accepted without her guardian{' after a merge' * bool(merged)}"
                yield Violation("Willing", kind, f"{row}.")
        elif "accompanied" not in roster.shown.get(row.id, {}).get("marks", ["accompanied"]):
            yield Violation("Willing", "a young child is accepted alone, unflagged", f"{row}.")


def _still_true(roster: Roster):
    """Require a place to be one that could be granted now, or to be flagged on the roster."""
    for row in (row for row in roster.upcoming if row["status"] == "accepted"):
        faults = [
            f"unflagged {name}"
            for name in unmet_conditions(roster.county, row.row, roster.activity, roster.people)
            if name not in roster.shown.get(row.id, {}).get("marks", [name])
        ]
        if roster.people[row["volunteer_id"]]["status"] != "active":
            faults.append("an account that is not active")
        if roster.is_cancelled(row):
            faults.append("a cancellation")
        for fault in faults:
            kind = f"a place is held despite {fault}{_circumstance(roster, row)}"
            yield Violation("Still true", kind, f"{row}.")


def _not_lost(roster: Roster):
    """Require a text for each answered topic. Of two merged sign-ups, either one's will do."""
    for row in (row for row in roster.rows if row["status"] in ACTIVE):
        intentions = roster.intentions(row)
        wanted = {
            topic: item for item in intentions if item.state == "wants" for topic in item.texts
        }
        for topic, intention in wanted.items():
            texts = [meaning_of(item.texts[topic]) for item in intentions if topic in item.texts]
            shown = _shown_texts(roster, row, topic)
            if shown is not None and not any(text in shown for text in texts):
                yield _describe_lost_text(roster, row, intention, topic)


def _describe_lost_text(roster: Roster, row: Record, intention: Intention, topic: str):
    what = "an emergency contact" if topic == CONTACT else "an answer"
    if topic in intention.hidden:
        cause = f" with an edit of another field, if {intention.hidden[topic]}"
    else:
        cause = _circumstance(roster, row) or " after a move" * intention.is_moved
    name = "Reversible" if cause.endswith("undone") else "Not lost"
    return Violation(name, f"{what} is lost{cause}", f"The {topic} of {row}.")


def _shown_texts(roster: Roster, row: Record, topic: str) -> str | None:
    """Return what the person in charge sees of a row's texts, or None if she need see nothing."""
    if roster.people[row["volunteer_id"]]["status"] != "active":
        return None
    if topic != CONTACT:
        return str(roster.shown[row.id]["answers"]) if row.id in roster.shown else None
    if row["status"] != "accepted" or roster.contacts is None:
        return None
    key = (row["volunteer_id"], row["shift_id"])
    return str(
        [line for line in roster.contacts if (line["volunteer_id"], line["shift_id"]) == key]
    )


def _held_by_the_host(roster: Roster):
    """Require sign-ups to belong to their activity's organisation, whose staff may read them."""
    for row in roster.rows:
        if row["organisation_id"] != roster.activity["organisation_id"]:
            yield Violation("Private", "a sign-up stays with its activity's former host", f"{row}.")


def _read_own_answers(roster: Roster):
    """Read the answers of those whose accounts were merged; ``County`` inspects each response."""
    merged = _merged_or_undone(roster.county)
    for row in roster.rows:
        if row["volunteer_id"] in merged:
            person = roster.county.person(row["volunteer_id"])
            roster.county.send(person, f"GET sign-ups/{row.id}/answers")


def _reversible(roster: Roster):
    """Require each side of a merge to keep the sign-ups that she asked for, and get no others."""
    county, people = roster.county, roster.people
    apart = {key for key in _merged_or_undone(county) if not people[key].get("merged_into")}
    shift_ids = {row["shift_id"] for row in roster.upcoming if not roster.is_cancelled(row)}
    intentions = [item for item in all_intentions(county).values() if item.shift_id in shift_ids]
    for item in intentions:
        if item.state == "wants" and item.person_id in apart and (cause := _loss(roster, item)):
            detail = f"{county.label_of(item.person_id)} in {county.label_of(item.shift_id)}."
            yield Violation("Reversible", f"after a merge or its undo, a sign-up {cause}", detail)
    for row in roster.upcoming if intentions and not roster.activity.get("course") else ():
        is_asked_for = any(item.state != "nothing" for item in roster.intentions(row))
        if row["volunteer_id"] in apart and row["status"] in ACTIVE and not is_asked_for:
            kind = "somebody keeps a place that only the other side of a merge asked for"
            yield Violation("Reversible", kind, f"{row}.")


def _messages_follow_places(roster: Roster):
    """Require a message to everybody on a shift to be with somebody who signed up for it."""
    county = roster.county
    if roster.activity.get("course"):  # the lessons of a revoked pass stay with the duplicate
        return
    query = {
        "volunteer_id": {"$in": sorted(_merged_or_undone(county))},
        "about.activity_id": roster.activity["_id"],
        "kind": {"$in": ["message_sent", "sign_up_reminded"]},
    }
    for message in county.db.notifications["messages"].find(query):
        place = {"volunteer_id": message["volunteer_id"], "shift_id": message["about"]["shift_id"]}
        if not county.db.activities["sign_ups"].count_documents(place):
            kind = "a message about a sign-up stays with the other side of a merge"
            yield Violation("Reversible", kind, f"{county.label_of(place['volunteer_id'])} has it.")


def _loss(roster: Roster, intention: Intention) -> str:
    """Describe how a sign-up that is still wanted has ended without good cause, or return ""."""
    rows = [
        row
        for row in roster.rows
        if row["volunteer_id"] == intention.person_id
        and (intention.is_moved or row["shift_id"] == intention.shift_id)
    ]
    causes = {(row.row.get("ended") or {}).get("by", "nobody") for row in rows}
    if any(row["status"] in ACTIVE for row in rows) or causes & {"activity", "family"}:
        return ""
    if _has_been_inactive(roster.county, intention.person_id):
        return ""
    if intention.is_moved:
        return "that was moved is gone"
    return f"stays ended by {min(causes)}" if rows else "is gone"


def _has_been_inactive(county: County, person_id: str) -> bool:
    """Check whether any account of this woman was suspended or left, other than by a merge."""
    woman = county.person(person_id).woman
    ids = {person.id for person in county.people if person.woman == woman}
    events = (event for event in county.bus.published if event["type"] == VolunteerChanged.type)
    states = (event["data"] for event in events)
    return any(
        data["volunteer_id"] in ids and data["status"] != "active" and not data.get("merged_into")
        for data in states
    )


@feature.check
def applications_are_listed(county):
    """Require the nearest responsible organiser to find each application on her list."""
    by_organisation = defaultdict(list)
    applications = find_sign_ups(county, "applied", start={"$gt": county.now})
    if not applications or not has_changed(
        county, "applications", [row.id for row in applications]
    ):
        return
    for row in applications:
        by_organisation[row.activity["organisation_id"]].append(row)
    for organisation_id, rows in by_organisation.items():
        organiser = county.staff("organiser", organisation_id)[0]
        reply = county.send(organiser, "GET rosters?status=applied&limit=100")
        listed = {line["sign_up_id"] for line in reply.data["items"]} if reply.ok else None
        for row in rows if listed is not None else ():
            if row.id not in listed:
                kind = "an application is not on the list of the responsible organiser"
                yield Violation("No orphan", kind, f"{organiser} does not see {row}.")


@feature.check
def places_are_counted(county):
    """Compare each role's counter with its sign-ups. A role without a counter has none."""
    fields = {
        "accepted": "taken",
        "no_show": "taken",
        "waitlisted": "waiting",
        "applied": "applied",
    }
    database = county.db.activities
    rows = database["sign_ups"].find(
        {"status": {"$in": [*fields]}}, ["shift_id", "role_id", "status"]
    )
    actual = Counter((row["shift_id"], row["role_id"], fields[row["status"]]) for row in rows)
    counted = {
        (counter["shift_id"], counter["role_id"], name): counter[name]
        for counter in database["places"].find()
        for name in fields.values()
    }
    for key in sorted({*actual, *counted}):
        if counted.get(key, 0) != actual[key]:
            detail = f"It has {counted.get(key, 'no counter')} for {actual[key]} sign-ups."
            yield Violation("One answer", f"a role's count of {key[2]} is wrong", detail)
