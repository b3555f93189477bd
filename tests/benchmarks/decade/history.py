"""Ten years of activities, a week at a time.

Activities and sign-ups are inserted in bulk, built by the product's domain functions. Their events
go through the real handlers and jobs, which write everything else: the ledger and its chain, time
credits, the statistics, the directory's totals and the inbox.
"""

import random
from collections.abc import Callable, Iterator, Mapping, Sequence
from datetime import UTC, datetime, timedelta
from importlib import import_module
from typing import Any, NamedTuple, cast

from deploy.demo.programme import PROGRAMME
from services.activities.core.programme.domain.payloads import activity_data
from services.activities.core.programme.domain.records import Activity, counter_id
from services.activities.core.programme.store.search import title_search_keys
from services.activities.core.programme.store.search_index import reindex
from services.activities.core.replicas.domain import VolunteerReplica
from services.activities.core.sign_ups.domain import intervals
from services.activities.core.sign_ups.domain.attendance_payloads import attendance_data
from services.activities.core.sign_ups.domain.payloads import sign_up_data
from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.core.sign_ups.operations.placement import build_sign_up
from services.activities.core.sign_ups.operations.sign_up import sign_up
from services.activities.core.sign_ups.operations.sign_up_request import SignUpRequest
from services.activities.core.sign_ups.operations.waitlist import placement_notice
from shared.contracts.activities import ActivityClosed, ActivityPublished, AttendanceRecorded
from shared.contracts.activities_sign_ups import SignUpAccepted
from shared.contracts.catalogue import CONTRACTS
from shared.contracts.envelope import Contract, Event, new_event
from shared.storage.indexes import sync_indexes
from shared.storage.mongo import Document
from tests.benchmarks.decade.services import Services
from tests.support.moments import START

WEEKS, WEEKS_AHEAD = 520, 3
_WEEK = timedelta(weeks=1)
_MONDAY = START.astimezone(UTC) - timedelta(hours=9)
PLACES = 80
_WEEKS_LEFT_OPEN = 2
_INDEXED_AFTERWARDS = (
    ("activities", "sign_ups"),
    ("volunteers", "people"),
    ("registers", "lines"),
    ("notifications", "messages"),
)
_SEARCH_KEYS = {planned.title: title_search_keys(planned.title) for planned in PROGRAMME}


class Size(NamedTuple):
    volunteers: int
    activities: int
    attendances: int

    def scaled(self, scale: float) -> "Size":
        return Size(*(round(number * scale) for number in self))


FULL_SIZE = Size(10_000, 15_000, 1_000_000)


def first_day(weeks: int = WEEKS) -> datetime:
    return _MONDAY - weeks * _WEEK


class History:
    """Copies the county's one published activity. Volunteers serve in their own town.

    The towns take turns, and two in three activities are run by one of their villages. The first
    volunteer of each town is a regular, who serves every week. The coming shifts take their numbers
    of sign-ups from ``signed_up_ahead`` in turn.
    """

    def __init__(
        self,
        services: Services,
        size: Size,
        weeks: int = WEEKS,
        signed_up_ahead: Sequence[int] = (20,),
    ) -> None:
        self._weeks, self._signed_up_ahead = weeks, signed_up_ahead
        self._services, self._size, self._random = services, size, random.Random(10)
        self._context, self._database = (
            services.contexts["activities"],
            services.databases["activities"],
        )
        [self._activity] = self._database["activities"].find(
            {}, {"outbox": 0, "commands": 0}, limit=1
        )
        [self._counter] = self._database["places"].find(limit=1)
        self._organisations = {row["_id"]: row for row in self._database["organisations"].find()}
        self._members: dict[str, list[VolunteerReplica]] = {}
        imported = services.databases["volunteers"]["people"].find({"phone": {"$regex": "^.86137"}})
        towns = {person["_id"]: person["ancestors"][2] for person in imported}
        for key, person in sorted(self._context.store.people.get_many(towns).items()):
            self._members.setdefault(towns[key], []).append(person)

    def write(self, on_week: Callable[[int], object]) -> None:
        """Write the past, and then the coming weeks. Most indexes are built in between."""
        services = self._services
        retention = services.contexts["notifications"].settings.message_retention
        services.inbox_from = _MONDAY - retention
        services.counts_turnout = False  # it needs the indexes
        for service, name in _INDEXED_AFTERWARDS:
            rows = services.databases[service][name]
            for index in rows.index_information().keys() - {"_id_", "outbox", "ids"}:
                rows.drop_index(index)
        for week in range(self._weeks):
            self._write_past_week(week)
            on_week(week + 1)
        services.finish()
        for service, database in services.databases.items():
            sync_indexes(database, import_module(f"services.{service}.store.format").FORMAT.indexes)
        self._context.store.turnout.rebuild(self._context.zone)
        services.contexts["hours"].store.counts.rebuild()
        services.counts_turnout = True
        for week in range(self._weeks, self._weeks + WEEKS_AHEAD):
            self._write_coming_week(week)
        for name in (
            "activities.end_activities",
            "activities.close_old",
            "notifications.forget_old",
        ):
            services.run_job(name)
        services.finish()

    def _write_past_week(self, week: int) -> None:
        services, size = self._services, self._size
        services.now = first_day(self._weeks) + week * _WEEK
        activities, rows = [], []
        for number, activity, people in self._plan(week):
            count = _share(size.attendances, number, size.activities)
            activities.append((activity, count))
            rows += [self._build_sign_up(activity, people.pop()) for _ in range(count)]
        if not activities:
            return
        by_id = {activity["_id"]: activity for activity, _ in activities}
        settings = self._context.settings
        accepted = [
            self._event(
                SignUpAccepted,
                row["_id"],
                sign_up_data(
                    {**row, "revision": 1},
                    **placement_notice(
                        SignUpAccepted, row, by_id[row["activity_id"]], settings
                    ).extra,
                ),
            )
            for row in rows
        ]
        self._publish(activities)
        services.publish("activities", accepted)
        services.now += _WEEK - timedelta(hours=1)
        attended = (attendance_data(row, row["intervals"][0]) for row in rows)
        services.publish(
            "activities",
            [self._event(AttendanceRecorded, data["sign_up_id"], data) for data in attended],
        )
        self._store_with_credits(rows)
        if week < self._weeks - _WEEKS_LEFT_OPEN:
            self._close(list(by_id.values()))
        for name in ("hours.list_credits", "hours.settle_notices"):
            while services.run_job(name):
                pass
        services.run_job("hours.seal_books")

    def _store_with_credits(self, rows: list[SignUp]) -> None:
        by_id = {row["intervals"][0]["attendance_id"]: row["intervals"][0] for row in rows}
        while self._services.credits:
            data = self._services.credits.pop()["data"]
            interval = by_id[data["attendance_id"]]
            interval["credited"], interval["journal_id"] = data["minutes"], data["journal_id"]
        self._database["sign_ups"].insert_many(cast(list[Document], rows), ordered=False)

    def _write_coming_week(self, week: int) -> None:
        for number, activity, people in self._plan(week):
            count = self._signed_up_ahead[number % len(self._signed_up_ahead)]
            self._publish([(activity, 0)])
            for person in people[-count:]:
                request = SignUpRequest(activity["shifts"][0]["shift_id"], person["_id"])
                sign_up(request, context=self._context)
            del people[-count:]

    def _plan(self, week: int) -> Iterator[tuple[int, Activity, list[VolunteerReplica]]]:
        """Yield the week's numbered activities, each with its town's people who are still free."""
        towns, free = list(self._members), dict[str, list[VolunteerReplica]]()
        first, last = (self._size.activities * number // self._weeks for number in (week, week + 1))
        for number in range(first, last):
            town = towns[number % len(towns)]
            if town not in free:
                regular, *others = self._members[town]
                free[town] = [*self._random.sample(others, len(others)), regular]
            hours = 24 * (number % 7) + (14, 16, 19)[number % 3]
            start = first_day(self._weeks) + week * _WEEK + timedelta(hours=hours)
            yield number, self._build_activity(town, start), free[town]

    def _build_activity(self, town: str, start: datetime) -> Activity:
        now, planned = self._services.now, self._random.choice(PROGRAMME)
        villages = [row for row in self._organisations.values() if row["parent_id"] == town]
        is_local = self._random.random() < 2 / 3
        host = self._random.choice(villages) if is_local else self._organisations[town]
        end = start + timedelta(hours=2)
        shift = {"shift_id": self._services.new_id(), "start": start, "end": end}
        changes = {
            "_id": self._services.new_id(),
            "title": planned.title,
            "search": _SEARCH_KEYS[planned.title],
            "kind": planned.kind,
            "organisation_id": host["_id"],
            "organisation_path": host["path"],
            "shifts": [self._activity["shifts"][0] | shift],
            "status": "published",
            "starts_at": start,
            "ends_at": end,
            "created_at": now,
            "published_at": now,
        }
        return cast(Activity, self._activity | changes)

    def _build_sign_up(self, activity: Activity, person: VolunteerReplica) -> SignUp:
        """Build the sign-up of someone who checked in and out with the code."""
        [shift], now = activity["shifts"], self._services.now
        role, settings = shift["roles"][0], self._context.settings
        row = build_sign_up(None, activity, shift, role, person, None, now, settings)
        arrival = shift["start"] + timedelta(seconds=self._random.randrange(-900, 300))
        departure = shift["end"] + timedelta(seconds=self._random.randrange(-300, 900))
        attendance_id = f"{int(arrival.timestamp()):08x}{self._services.new_id()[8:]}"
        opened = intervals.new_check_in(attendance_id, arrival, "code", None)
        return row | {
            "status": "accepted",
            "queue": None,
            "revision": 1,
            "remind_at": None,
            "first_in_at": arrival,
            "pairs": {arrival.astimezone(self._context.zone).date().isoformat(): 1},
            "intervals": [intervals.close_interval(opened, departure, "code", None)],
        }

    def _publish(self, activities: list[tuple[Activity, int]]) -> None:
        """Store and announce the activities, each with its number of places taken."""
        counters: list[Document] = []
        for activity, taken in activities:
            shift_id = activity["shifts"][0]["shift_id"]
            key = counter_id(shift_id, self._counter["role_id"])
            own = {"_id": key, "activity_id": activity["_id"], "shift_id": shift_id, "taken": taken}
            counters.append(self._counter | own)
        self._database["places"].insert_many(counters)
        self._database["activities"].insert_many(dict(activity) for activity, _ in activities)
        reindex(self._database, [activity["_id"] for activity, _ in activities])
        events = [
            self._event(ActivityPublished, activity["_id"], activity_data(activity))
            for activity, _ in activities
        ]
        self._services.publish("activities", events)

    def _close(self, activities: list[Activity]) -> None:
        closed = {"status": "closed", "revision": self._activity["revision"] + 2}
        self._database["activities"].update_many(
            {"_id": {"$in": [activity["_id"] for activity in activities]}},
            [{"$set": {**closed, "ended_at": "$ends_at"}}],
        )
        reindex(self._database, [activity["_id"] for activity in activities])
        events = [
            self._event(
                ActivityClosed, row["_id"], activity_data(cast(Activity, {**row, **closed}))
            )
            for row in activities
        ]
        self._services.publish("activities", events)

    def _event(self, contract: type[Contract], subject: str, data: Mapping[str, Any]) -> Event:
        key, now = self._services.new_id(), self._services.now
        return new_event(
            CONTRACTS[contract.type], subject, data, event_id=key, at=now, request_id=key
        )


def _share(total: int, index: int, parts: int) -> int:
    """Return the size of one of ``parts`` nearly equal shares of ``total``."""
    return total * (index + 1) // parts - total * index // parts
