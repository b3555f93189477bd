"""Helpers that publish activities, and find their shifts, sign-ups and organisers."""

from dataclasses import dataclass
from datetime import datetime, timedelta

from shared.storage.mongo import Document
from tests.simulation.cast import Organisation, Person
from tests.simulation.county import County, Refused, Reply
from tests.simulation.feature import Turn
from tests.support.pages import fields_of, parse_html


@dataclass
class Record:
    """An activity, shift or sign-up as it is stored now, with its label and its activity."""

    label: str
    id: str
    row: Document
    activity: Document

    def __str__(self) -> str:
        return self.label

    def __getitem__(self, key: str):
        return self.row[key]


def build_shift(start: datetime, hours: float = 2, places: int = 20, **role) -> dict:
    """Return a shift with one role, as the API takes it. ``role`` may set ``gives``."""
    start = start.replace(second=0, microsecond=0)
    return {
        "start": start.isoformat(),
        "end": (start + timedelta(hours=hours)).isoformat(),
        "roles": [{"name": "志愿者", "places": places, **role}],
    }


def create_draft(
    county: County, organiser: Person, organisation: Organisation, label: str = "", **fields
) -> dict:
    """Create a draft, by default with one shift tomorrow. ``label`` is its kind in stories."""
    body = {
        "title": f"敬老服务{len(county.things('activity')) + 1}",
        "kind": "助老",
        "description": "陪老人聊天。",
        "risks": "无特殊风险",
        "address": "文化礼堂",
        "organisation_id": organisation.id,
        "shifts": [build_shift(county.from_now(days=1))],
    }
    draft = county.call(organiser, "POST activities", **body | fields)
    label_activity(county, draft["activity_id"], label)
    return draft


def publish(
    county: County, organiser: Person, organisation: Organisation, label: str = "", **fields
) -> dict:
    """Create a draft with these fields of the API, publish it and return the response."""
    draft = create_draft(county, organiser, organisation, label, **fields)
    return county.call(organiser, f"POST activities/{draft['activity_id']}/publish")


def label_activity(county: County, activity_id: str, label: str = "") -> None:
    """Label a new or edited activity and its shifts, so that actions can choose them."""
    labels = county.memory.labels
    if activity_id not in labels:
        thing = county.add("activity", activity_id)
        thing.label = labels[activity_id] = label or thing.label
    for shift in county.db.activities["activities"].find_one({"_id": activity_id})["shifts"]:
        if shift["shift_id"] not in labels:
            taken, number = set(labels.values()), 1
            while (text := f"shift {number} of {labels[activity_id]}") in taken:
                number += 1
            labels[shift["shift_id"]] = text


def find_activities(county: County, *statuses: str, **query) -> list[Record]:
    """Return the labelled activities with any of these statuses, the oldest first."""
    query |= {"status": {"$in": statuses}} if statuses else {}
    labels, rows = county.memory.labels, county.db.activities["activities"].find(query).sort("_id")
    return [
        Record(labels[row["_id"]], row["_id"], row, row) for row in rows if row["_id"] in labels
    ]


def find_shifts(county: County, *statuses: str, **query) -> list[Record]:
    """Return the uncancelled shifts of the activities that ``find_activities`` returns."""
    return [
        Record(county.label_of(shift["shift_id"]), shift["shift_id"], shift, activity.row)
        for activity in find_activities(county, *statuses, **query)
        for shift in activity["shifts"]
        if not shift["cancelled"]
    ]


def upcoming_shifts(county: County, **query) -> list[Record]:
    return [row for row in find_shifts(county, "published", **query) if row["start"] > county.now]


def find_sign_ups(county: County, *statuses: str, **query) -> list[Record]:
    """Return the sign-ups of the cast with any of these statuses, the earliest shift first."""
    query |= {"status": {"$in": statuses}} if statuses else {}
    names = {person.id: person.label for person in county.people}
    rows = list(county.db.activities["sign_ups"].find(query).sort(["start", "signed_up_at", "_id"]))
    ids = list({row["activity_id"] for row in rows})
    activities = {row.id: row.row for row in find_activities(county, _id={"$in": ids})}
    return [
        Record(
            f"{names[row['volunteer_id']]} in {county.label_of(row['shift_id'])}",
            row["_id"],
            row,
            activities[row["activity_id"]],
        )
        for row in rows
        if row["volunteer_id"] in names and row["activity_id"] in activities
    ]


def managers_of(county: County, activity: Document) -> list[Person]:
    """Return the person in charge, and then the organisers responsible for the activity."""
    in_charge = [row for row in county.people if row.id == activity["person_in_charge_id"]]
    staff = county.staff("organiser", activity["organisation_id"])
    return in_charge + [person for person in staff if person not in in_charge]


def pick_manager(county: County, turn: Turn, record: Record) -> Person:
    """Choose who manages the record's activity: mostly its person in charge."""
    managers = managers_of(county, record.activity)
    return turn.pick("organiser", managers if turn.chance("colleague", 0.25) else managers[:1])


def pick_host(county: County, turn: Turn) -> tuple[Person, Organisation]:
    """Choose an organisation, and an organiser who is responsible for it."""
    organisation = turn.pick("organisation", county.organisations)
    return turn.pick("organiser", county.staff("organiser", organisation.id)), organisation


def pick_volunteer(county: County, turn: Turn) -> Person:
    """Choose a volunteer: mostly one whose account is active, and now and then anybody."""
    active = set(county.db.volunteers["people"].distinct("_id", {"status": "active"}))
    likely = [person for person in county.volunteers if person.id in active]
    return turn.pick("person", county.people[1:] if turn.chance("anybody", 0.1) else likely)


def series_of(county: County, activity: Document) -> list[Record]:
    """Return all weeks of the activity's series, or else the activity alone."""
    first = activity.get("series") or activity["_id"]
    return find_activities(county, **{"$or": [{"_id": first}, {"series": first}]})


def repeat_weekly(county: County, organiser: Person, activity_id: str, **body) -> None:
    """Repeat an activity, and label the new weeks."""
    county.call(organiser, f"POST activities/{activity_id}/repeat", **body)
    weeks = county.db.activities["activities"].find({"series": {"$exists": True}}, ["_id"])
    for week in list(weeks.sort("starts_at")):
        label_activity(county, week["_id"])


def read_form(county: County, person: Person, path: str, form_id: str) -> dict[str, str]:
    """Return the fields that a page's untouched form submits. Raises Refused if it is not shown."""
    form = parse_html(county.read_page(person, path)).find("form", id=form_id)
    if not form:
        raise Refused(path, Reply(404, {"type": "form-not-shown"}))
    return {name: value for name, value in fields_of(form) if name not in ("csrf", "command")}


def require_done(result: dict) -> None:
    """Raise Refused if a request with an outcome for each row refused them all."""
    if all(row["outcome"] == "refused" for row in result["rows"]):
        raise Refused("a row", Reply(409, {"type": result["rows"][0]["problem"]}))


def send_edit(county: County, organiser: Person, route: str, **fields) -> None:
    """Send a request such as "PATCH activities/…" with the activity's current revision."""
    activity = county.db.activities["activities"].find_one({"_id": route.split("/")[1]})
    headers = {"If-Match": f'"{activity["revision"]}"'}
    if not (reply := county.send(organiser, route, json=fields, headers=headers)).ok:
        raise Refused(route, reply)
