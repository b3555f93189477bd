"""Helpers that read the hours service's balances and entries, and upload tables."""

import csv
import json
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from io import BytesIO, StringIO

from shared.storage.mongo import Document
from tests.simulation.county import Refused, Reply
from tests.simulation.features.field_values import today
from tests.support.import_answers import import_agreeing


@dataclass
class Labelled:
    """A stored document with its name in stories."""

    label: str
    row: Document

    def __str__(self) -> str:
        return self.label

    def __getitem__(self, key):
        return self.row[key]


@dataclass
class Upload:
    """The arguments of ``run_import``, with the uploader's id."""

    by: str
    name: str
    content: bytes
    form: dict


@dataclass
class Uploads:
    """The files that were imported, so that a law can upload one again."""

    by_job: dict[str, Upload] = field(default_factory=dict)


def labelled(county, collection, **query):
    """Return the documents of the hours service that an action has added, the oldest first."""
    rows, labels = county.db.hours[collection].find(query).sort("_id"), county.memory.labels
    return [Labelled(labels[row["_id"]], row) for row in rows if row["_id"] in labels]


def account_of(county, person_id):
    """Return the person's ``minutes``, ``imported_minutes`` and ``attendances``."""
    row = county.db.hours["accounts"].find_one({"_id": f"volunteer:{person_id}"}) or {}
    return {name: row.get(name, 0) for name in ("minutes", "imported_minutes", "attendances")}


def people_with(county, collection, minutes=1):
    """Return the people who have at least these minutes in "accounts" or "purses"."""
    ids = county.db.hours[collection].distinct("_id", {"minutes": {"$gte": minutes}})
    return [person for person in county.people if f"volunteer:{person.id}" in ids]


def active_credits(county):
    """Return the cast's unreversed entries for attendances."""
    query = {"kind": {"$in": ["credit", "reversal"]}}
    rows = list(county.db.hours["journals"].find(query).sort(["at", "volunteer_id"]))
    reversed_ids = {row.get("reverses") for row in rows}
    names = {person.id: person.label for person in county.people}
    return [
        Labelled(f"the hours of {name} in {county.label_of(row['shift_id'])}", row)
        for row in rows
        if row["kind"] == "credit"
        and row["_id"] not in reversed_ids
        and (name := names.get(row["volunteer_id"]))
    ]


def rule_of(county, person, key):
    """Return the value of a rule that is in force in the person's organisation."""
    route = f"GET rules?organisation_id={county.profile(person)['organisation_id']}"
    items = county.call(county.administrator, route)["items"]
    return next(item["value"] for item in items if item["key"] == key)


def is_outside_lifetime(county, person_id, period):
    """Return whether a year or a day lies outside the person's life so far."""
    person = county.db.volunteers["people"].find_one(person_id)
    born, died = person.get("birth_date") or "", person.get("died_on")
    return bool(period) and not born[: len(period)] <= period <= (died or today(county))


def next_time(county, hour):
    """Return the next moment at which the county's clocks show this hour."""
    moment = datetime.fromisoformat(f"{today(county)}T{hour:02}:00+08:00")
    return (moment if moment > county.now else moment + timedelta(days=1)).astimezone(
        county.now.tzinfo
    )


def as_csv(rows):
    text = StringIO()
    csv.writer(text).writerows(rows)
    return text.getvalue().encode()


def upload(county, actor, route, name, content, **form):
    """Send a file, and return the response's data. Raises Refused."""
    reply = county.send(actor, f"POST {route}", data={"file": (BytesIO(content), name), **form})
    if not reply.ok:
        raise Refused(route, reply)
    return reply.data


def run_import(county, actor, kind, name, content, *, has_preview=False, answers=None, **form):
    """Upload a table, confirm its preview if it has one, and return the finished job."""
    file = Upload(actor.id, name, content, form | {"answers": answers})
    form |= {"preview": "true"} if has_preview else {}

    def send(mapping):
        files = {"mapping": (BytesIO(mapping), "choices.json")} if mapping else {}
        job_id = upload(county, actor, f"imports/{kind}", name, content, **form, **files)["id"]
        county.bus.settle()
        return county.call(actor, f"GET imports/{kind}/{job_id}")

    job = import_agreeing(send, json.dumps({"answers": answers}).encode() if answers else None)
    job_id = job["id"]
    if has_preview:
        county.call(actor, f"POST imports/{kind}/{job_id}/decision")
        county.bus.settle()
        job = county.call(actor, f"GET imports/{kind}/{job_id}")
    if job["state"] == "refused":
        raise Refused(f"imports/{kind}", Reply(422, job | {"type": "rows-with-errors"}))
    county.notes(Uploads).by_job[job_id] = file
    return job
