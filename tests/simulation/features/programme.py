"""Helpers that publish activities, and find their shifts, sign-ups and organisers."""

from dataclasses import dataclass
from datetime import datetime, timedelta

from shared.storage.mongo import Document
from tests.simulation.cast import Organisation, Person
from tests.simulation.county import County
from tests.simulation.feature import Turn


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
