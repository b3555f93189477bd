"""Fill an installation with a busy county: 10,000 volunteers, and 300 shifts in every week.

One volunteer signs up, serves and asks for a correction through the API. The rest are bulk copies
of the resulting records. No events announce them, so the replicas are written too.
"""

import json
import random
from collections import defaultdict
from collections.abc import Iterator
from datetime import datetime, timedelta
from itertools import chain
from typing import NamedTuple
from zoneinfo import ZoneInfo

from pymongo import MongoClient
from pymongo.collection import Collection

from deploy.county import actions
from deploy.county.users import Api, User
from deploy.county.waiting import wait_for
from deploy.demo.programme import PROGRAMME
from services.activities.programme.domain.records import counter_id
from services.activities.programme.store.search import title_search_keys
from services.activities.programme.store.search_index import index_missing
from services.activities.rosters.store import rosters
from services.activities.turnout.store import Turnout
from services.registers.figures.store.histories import (
    Histories,
)
from services.volunteers.people.store import search
from shared.ids import id_from
from shared.settings import DEFAULT_TIMEZONE
from shared.storage.mongo import Document
from tests.benchmarks.directory import generate_people
from tests.benchmarks.figures import build_rollups
from tests.benchmarks.installation import Installation
from tests.benchmarks.office_work import TOWNS, VILLAGES_PER_TOWN, add_office_work
from tests.moments import START

VOLUNTEERS, TEAM_SIZE = 10_000, 50
SHIFTS_PER_WEEK, WEEKS, PLACES = 300, range(-52, 5), 5
CORRECTIONS = 30
_ADMINISTRATOR_PHONE, _COORDINATOR_PHONE, _COUNTY_CODE = "13805750001", "13805750002", "330603"
_SERVICES = ("volunteers", "activities", "hours", "registers")
_SEARCH_KEYS = {planned.title: title_search_keys(planned.title) for planned in PROGRAMME}
# Building these after the insertion is quicker. The running workers need the other indexes.
_LIST_INDEXES = {"activities.sign_ups": rosters.INDEXES, "volunteers.people": search.INDEXES}

Records = Iterator[tuple[str, Document]]
"""New documents, each with its collection as "service.collection"."""


class BusyCounty(NamedTuple):
    """The coordinator, a shift of this week that is short of people, and a family's number."""

    coordinator: User
    short_shift_id: str
    case_number: str


class Databases:
    """The services' collections, named as "service.collection"."""

    def __init__(self, client: MongoClient[Document]) -> None:
        self._client = client

    def find(self, name: str, **query: object) -> list[Document]:
        return list(self._collection(name).find(query))

    def original(self, name: str, **query: object) -> Document:
        """Wait for a record and return it for copying, without its unsent events."""
        wait_for(lambda: bool(self.find(name, **query)), name)
        record = self.find(name, **query)[0]
        return record | {key: [] for key in ("outbox", "commands") if key in record}

    def insert(self, records: Records) -> None:
        by_name = defaultdict[str, list[Document]](list)
        for name, record in records:
            by_name[name].append(record)
        if lines := by_name.get("registers.lines"):
            by_name |= {f"registers.{name}": rows for name, rows in build_rollups(lines).items()}
            Histories(self._collection("registers.lines").database).record((), lines)
        for name, rows in by_name.items():
            collection, indexes = self._collection(name), _LIST_INDEXES.get(name, [])
            for index in indexes:
                collection.drop_index(index.document["name"])
            collection.insert_many(rows, ordered=False)
            if indexes:
                collection.create_indexes(indexes)
            if name == "activities.activities":
                index_missing(collection.database)

    def _collection(self, name: str) -> Collection[Document]:
        service, collection = name.split(".")
        return self._client[f"kindhours_{service}"][collection]


def build_busy_county(system: Installation) -> BusyCounty:
    rush, secrets = system.rush, json.loads((system.folder / "secrets.json").read_text())
    api = Api(rush.client, rush.clock.now)
    coordinator = User(api, _COORDINATOR_PHONE, secrets["FIRST_coordinator"])
    county_id = coordinator.get(f"organisations?code={_COUNTY_CODE}")["items"][0]["organisation_id"]
    _add_organisations(User(api, _ADMINISTRATOR_PHONE, secrets["FIRST_administrator"]), county_id)
    case_number = add_office_work(coordinator, county_id)
    with MongoClient[Document](system.mongo_uri, tz_aware=True) as client:
        databases = Databases(client)
        volunteer_id = _serve_once(system, api, databases)
        system.wait_until_quiet()
        villages = databases.find("volunteers.organisations", level="village")
        original = databases.original("volunteers.people", _id=volunteer_id)
        people = list(_generate_people(original, villages))
        databases.insert(_copy_people(people, volunteer_id, databases))
        shifts = ShiftCopier(databases, people, villages, rush.clock.now())
        databases.insert(chain(shifts.copy_all(), _copy_corrections(people, databases)))
        Turnout(client["kindhours_activities"]).rebuild(ZoneInfo(DEFAULT_TIMEZONE))
        client.admin.command("fsync")  # a later checkpoint would slow the measured requests
    system.wait_until_quiet()
    return BusyCounty(coordinator, shifts.short_shift_ids[0], case_number)


def _add_organisations(administrator: User, county_id: str) -> None:
    for number in range(1, TOWNS + 1):
        town = actions.add_organisation(administrator, f"第{number}镇妇联", "town", county_id, None)
        for village in range(1, VILLAGES_PER_TOWN + 1):
            name = f"第{number}镇{village}村妇联"
            actions.add_organisation(administrator, name, "village", town, None)


def _serve_once(system: Installation, api: Api, databases: Databases) -> str:
    """Have a new volunteer serve for an hour and ask for a correction. Return their id."""
    rush = system.rush
    [token] = rush.register(1)
    rush.publish_shift(PLACES)
    rush.sign_up(token)
    rush.check_in(token)
    rush.clock.move_to(rush.clock.now() + timedelta(hours=1))
    rush.check_out(token)
    volunteer = User(api, "", "")
    volunteer.use_token(token, rush.clock.now() + timedelta(hours=1))
    wait_for(lambda: bool(actions.list_credits(volunteer)), "the credit")
    actions.request_correction(volunteer, actions.list_credits(volunteer)[0])
    return str(databases.original("hours.corrections")["volunteer_id"])


def _generate_people(original: Document, villages: list[Document]) -> Iterator[Document]:
    newcomer = {key: original[key] for key in original.keys() - {"service", "service_days"}}
    for index, person in enumerate(generate_people(VOLUNTEERS, newcomer, villages, START)):
        phone = f"137{index:08}"
        yield person | {"phone": f"+86{phone}", "phone_reversed": phone[::-1]}


def _copy_people(people: list[Document], original_id: str, databases: Databases) -> Records:
    """Yield the people and their teams, for every service that keeps them."""
    for service in _SERVICES:
        original = databases.original(f"{service}.people", _id=original_id)
        for person in people:
            copied = {key: person.get(key, value) for key, value in original.items()}
            yield f"{service}.people", person if service == "volunteers" else copied
        for number, leader in enumerate(people[::TEAM_SIZE]):
            team = {
                key: leader[key] for key in ("organisation_id", "organisation_path", "ancestors")
            }
            team |= {"_id": leader["team_ids"][0], "name": f"第{number}服务队", "revision": 1}
            yield f"{service}.teams", team | {"leader_ids": [leader["_id"]], "status": "active"}


def _copy_corrections(people: list[Document], databases: Databases) -> Records:
    original, checker = databases.original("hours.corrections"), people[-1]
    for number, person in enumerate(people[: CORRECTIONS - 1]):
        key, status = id_from("correction", str(number)), ("filed", "checked")[number % 2]
        own = {"_id": key, "standing": f"line:{key}", "status": status}
        own |= dict.fromkeys(("volunteer_id", "filed_by"), person["_id"])
        check = {"by": checker["_id"], "number": checker["number"], "finding": "情况属实。"}
        check["at"] = original["filed_at"]
        yield "hours.corrections", original | own | ({"check": check} if number % 2 else {})


class ShiftCopier:
    """Copies the one real activity, with its sign-ups and the statistics' rows.

    One in twenty accepted people stays away. Of the coming shifts, one in five is short of people,
    and one in a hundred has five applications to decide.
    """

    def __init__(
        self, databases: Databases, people: list[Document], villages: list[Document], now: datetime
    ) -> None:
        self.short_shift_ids: list[str] = []
        self._people, self._villages, self._now = people, villages, now
        self._random = random.Random(7)
        self._activity = databases.original("activities.activities")
        self._replica = databases.original("hours.activities")
        self._counter = databases.original("activities.places")
        self._sign_up = databases.original("activities.sign_ups")

    def copy_all(self) -> Records:
        for number in range(len(WEEKS) * SHIFTS_PER_WEEK):
            day = timedelta(weeks=WEEKS[number // SHIFTS_PER_WEEK], days=number % 7)
            yield from self._copy(number, START + day + timedelta(hours=(0, 5, 10)[number % 3]))

    def _copy(self, number: int, start: datetime) -> Records:
        activity = self._build_activity(number, start)
        [shift] = activity["shifts"]
        ids = {"activity_id": activity["_id"], "shift_id": shift["shift_id"]}
        statuses = ["accepted"] * PLACES
        if start > self._now and number % 5 == 0:
            self.short_shift_ids.append(shift["shift_id"])
            statuses = ["accepted"] * 2 + ["applied"] * 5 * (number % 100 == 0)
        counts = {"taken": statuses.count("accepted"), "applied": statuses.count("applied")}
        key = counter_id(shift["shift_id"], self._counter["role_id"])
        replica = {name: activity.get(name, value) for name, value in self._replica.items()}
        yield "activities.activities", activity
        yield "activities.places", self._counter | ids | counts | {"_id": key}
        yield "hours.activities", replica | {"start": start, "end": shift["end"]}
        line = {
            "kind": activity["kind"],
            "day": start.date().isoformat(),
            "path": activity["organisation_path"],
            "ids": [activity["_id"]],
        }
        people = self._random.sample(self._people, len(statuses))
        for person, status in zip(people, statuses, strict=True):
            sign_up = self._build_sign_up(activity, person, status) | ids
            yield "activities.sign_ups", sign_up
            if sign_up["intervals"]:
                served = {"what": "presence", "who": person["_id"], "people": 1, "minutes": 120}
                yield "registers.lines", line | served | {"_id": sign_up["_id"]}

    def _build_activity(self, number: int, start: datetime) -> Document:
        planned, village = self._random.choice(PROGRAMME), self._random.choice(self._villages)
        end, published_at = start + timedelta(hours=2), min(start, START) - timedelta(days=7)
        shift = {"shift_id": id_from("shift", str(number)), "start": start, "end": end}
        ended = "closed" if end < self._now - timedelta(days=2) else "ended"
        return self._activity | {
            "_id": id_from("activity", str(number)),
            "title": planned.title,
            "search": _SEARCH_KEYS[planned.title],
            "kind": planned.kind,
            "organisation_id": village["_id"],
            "organisation_path": village["path"],
            "shifts": [self._activity["shifts"][0] | shift],
            "mode": "first_come" if number % 100 else "organiser_chooses",
            "status": ended if end < self._now else "published",
            "starts_at": start,
            "ends_at": end,
            "created_at": published_at,
            "published_at": published_at,
            "ended_at": end if end < self._now else None,
        }

    def _build_sign_up(self, activity: Document, person: Document, status: str) -> Document:
        start, end = activity["starts_at"], activity["ends_at"]
        key = id_from(activity["shifts"][0]["shift_id"], person["_id"])
        sign_up = self._sign_up | {
            **{name: person[name] for name in ("number", "name", "pinyin", "phone", "team_ids")},
            **{name: activity[name] for name in ("kind", "organisation_id", "organisation_path")},
            "_id": key,
            "volunteer_id": person["_id"],
            "name_key": person["sort_name"],
            "activity_title": activity["title"],
            "organisation_ids": activity["organisation_path"].strip("/").split("/"),
            "start": start,
            "end": end,
            "opens_at": start - timedelta(hours=1),
            "closes_at": end + timedelta(hours=1),
            "signed_up_at": activity["published_at"],
            "signed_up_by": person["_id"],
            "status": status,
        }
        if end < self._now and self._random.random() >= 0.05:
            times = {"attendance_id": key, "check_in_at": start, "check_out_at": end}
            interval = sign_up["intervals"][0] | times | {"credited": 120}
            return sign_up | {"first_in_at": start, "intervals": [interval]}
        del sign_up["first_in_at"], sign_up["pairs"]
        return sign_up | {"intervals": [], "status": "no_show" if end < self._now else status}
