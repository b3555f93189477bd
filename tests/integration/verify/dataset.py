"""A small consistent dataset in the services' databases, written by their own handlers."""

from datetime import UTC, datetime, timedelta
from typing import Any

from deploy.verify.readers import Databases
from services.activities.core.sign_ups.domain.attendance_payloads import attendance_data
from services.activities.core.sign_ups.domain.payloads import sign_up_data
from services.activities.store import Store as ActivitiesStore
from services.hours import consumers as hours
from services.hours.settings import HoursSettings
from services.hours.store import Store as HoursStore
from services.notifications import consumers as notifications
from services.notifications.store import Store as NotificationsStore
from services.volunteers import consumers as volunteers
from services.volunteers.settings import VolunteerSettings
from services.volunteers.store import Store as VolunteersStore
from shared.contracts.activities import AttendanceRecorded
from shared.contracts.activities_sign_ups import SignUpAccepted
from shared.contracts.catalogue import SERVICES
from shared.ids import id_from, new_id
from shared.messaging.batch import Handler, process_events
from shared.messaging.outcomes import Done
from shared.storage import outbox
from shared.storage.mongo import Db
from shared.storage.outbox import OutboxEntry
from tests.support.contexts import make_context

START = datetime(2026, 11, 21, 1, 0, tzinfo=UTC)
PEOPLE = [id_from("person", str(number)) for number in range(4)]
ORGANISATION = id_from("organisation")


class Dataset:
    """Four volunteers who each attended a shift from 9 to 11. ``attend`` adds more."""

    def __init__(self, databases: Databases) -> None:
        self.databases = databases
        self.activities = ActivitiesStore(self.databases.activities)
        store = HoursStore(self.databases.hours)
        messages = NotificationsStore(self.databases.notifications)
        for service_store in (self.activities, store, messages):
            service_store.prepare()
        self._credit = hours.handlers(
            make_context(store=store, clock=lambda: START, settings=HoursSettings())
        )["hours.credit_attendance"]
        self._notify = notifications.handlers(make_context(store=messages, url=""), by=tuple)[
            "notifications.tell_volunteer"
        ]
        keys = VolunteerSettings(
            "",
            identity_keys={1: b"a" * 32},
            blind_index_keys={1: b"b" * 32},
            password_profile="quick",
        )
        directory = make_context(store=VolunteersStore(databases.volunteers, keys))
        self._replicate = volunteers.handlers(directory)["volunteers.replicate_service"]
        self._copy_people()
        self.attended = [self.attend(person, START) for person in PEOPLE]

    def attend(self, person: str, start: datetime, hours: int = 2, **fields: Any) -> str:
        """Record attendance at a new shift and return its id. ``fields`` go into the sign-up."""
        shift_id = id_from("shift", str(start), str(hours))
        interval = {
            "attendance_id": new_id(),
            "check_in_at": start,
            "check_out_at": start + timedelta(hours=hours),
            "checked_in_by": "qr",
            "checked_out_by": "qr",
            "recorded_by": None,
            "reason": None,
            "revision": 1,
            "void": False,
        }
        row = _row(person, shift_id, start, hours) | {"intervals": [interval], **fields}
        self.accept(row)
        self.databases.activities["sign_ups"].insert_one(row)
        self.record(row, interval)
        return str(interval["attendance_id"])

    def accept(self, row: dict[str, Any]) -> None:
        """Publish the accepted sign-up, and notify the volunteer."""
        data = sign_up_data({**row, "address": "东湖南门", "status": "accepted"})
        entries = [outbox.outbox_entry(SignUpAccepted, row["_id"], data, at=START)]
        outbox.archive_messages(
            self.databases.activities, outbox.build_messages([{"outbox": entries}])
        )
        handler_name = "notifications.tell_volunteer"
        self._deliver(handler_name, self._notify, entries, self.databases.notifications)

    def void(self, attendance_id: str) -> None:
        """Void an attendance, as a correction does."""
        rows = self.databases.activities["sign_ups"]
        rows.update_one(
            {"intervals.attendance_id": attendance_id},
            {"$set": {"intervals.$.void": True, "intervals.$.revision": 2}},
        )
        row = rows.find_one({"intervals.attendance_id": attendance_id})
        assert row is not None
        self.record(row, row["intervals"][0] | {"reason": "没有来"})

    def record(self, row: dict[str, Any], interval: dict[str, Any]) -> None:
        """Publish the attendance, credit it, and deliver the resulting events."""
        data = attendance_data(row, interval)
        recorded = [outbox.outbox_entry(AttendanceRecorded, row["_id"], data, at=START)]
        outbox.archive_messages(
            self.databases.activities, outbox.build_messages([{"outbox": recorded}])
        )
        self._deliver("hours.credit_attendance", self._credit, recorded, self.databases.hours)
        records = outbox.pending(self.databases.hours, "journals", 100)
        if not records:  # the credit is deferred
            return
        outbox.archive_messages(self.databases.hours, outbox.build_messages(records))
        outbox.clear(self.databases.hours, "journals", records)
        entries = [entry for record in records for entry in record["outbox"]]
        credited = [entry for entry in entries if entry["type"].startswith("hours.hours_")]
        self._deliver(
            "volunteers.replicate_service", self._replicate, credited, self.databases.volunteers
        )
        self._deliver(
            "notifications.tell_volunteer", self._notify, entries, self.databases.notifications
        )

    def _deliver(
        self, name: str, handler: Handler, recorded: list[OutboxEntry], database: Db
    ) -> None:
        events = outbox.unpack_events(recorded)
        assert all(isinstance(outcome, Done) for outcome in process_events(name, handler, events))

    def _copy_people(self) -> None:
        self.databases.volunteers["organisations"].create_index("outbox.id", name="outbox")
        self.databases.volunteers["people"].create_index("outbox.id", name="outbox")
        self.databases.volunteers["teams"].create_index("outbox.id", name="outbox")
        profile = {"status": "active", "language": "zh", "email": None, "wants_email": False}
        for service in SERVICES:
            people = self.databases.of(service)["people"]
            people.insert_many([{"_id": person, "revision": 1, **profile} for person in PEOPLE])


def _row(person: str, shift_id: str, start: datetime, hours: int) -> dict[str, Any]:
    return {
        "_id": id_from(shift_id, person),
        "activity_id": id_from("activity"),
        "activity_title": "环湖清洁",
        "kind": "environment",
        "organisation_id": ORGANISATION,
        "organisation_path": f"/{ORGANISATION}/",
        "shift_id": shift_id,
        "role": "队员",
        "volunteer_id": person,
        "team_ids": [],
        "revision": 1,
        "start": start,
        "end": start + timedelta(hours=hours),
    }
