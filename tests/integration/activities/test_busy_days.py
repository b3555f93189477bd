"""The service publishes on which days each volunteer has a shift or leave."""

from collections import Counter

import pytest

from services.activities.jobs import jobs
from services.activities.staffing.busy_days import store
from shared.contracts.activities_busy_days import BusyDaysChanged
from shared.storage.mongo import Document
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import shift_fields, shift_id_of
from tests.support.database_commands import count_examined, record_commands


def publish(service: ActivitiesService) -> list[list[Document]]:
    next(job for job in jobs(service.context) if job.name == "publish_busy_days").work()
    events = service.publish_events()
    return [event["data"]["spans"] for event in events if event["type"] == BusyDaysChanged.type]


def test_a_shift_is_published_once_and_withdrawn_with_its_activity(
    service: ActivitiesService,
) -> None:
    night = service.publish_activity(shifts=[shift_fields(service, hours=62)])  # 23:00 to 01:00
    service.sign_up(shift_id_of(night), service.put_volunteer())
    assert publish(service) == [
        [
            {"first_day": "2026-11-23", "last_day": "2026-11-23", "parts": ["evening"]},
            {"first_day": "2026-11-24", "last_day": "2026-11-24", "parts": ["morning"]},
        ]
    ]
    assert publish(service) == []
    service.post_action(night, "cancel", {"reason": "下雨"})
    service.publish_and_consume()
    assert publish(service) == [[]]


def test_every_batch_of_volunteers_is_published(
    service: ActivitiesService, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(store, "_BATCH", 2)
    shift_id = shift_id_of(service.publish_activity(shifts=[shift_fields(service, places=5)]))
    for _ in range(5):
        service.sign_up(shift_id, service.put_volunteer())

    assert [len(spans) for spans in publish(service)] == [1] * 5
    assert publish(service) == []


@pytest.mark.parametrize("step", ["build_spans", "outbox_entry"])
def test_the_job_computes_one_batch_between_two_waits_for_the_database(
    service: ActivitiesService, monkeypatch: pytest.MonkeyPatch, mongo_uri: str, step: str
) -> None:
    monkeypatch.setattr(store, "_BATCH", 2)
    shift_id = shift_id_of(service.publish_activity(shifts=[shift_fields(service, places=5)]))
    for _ in range(5):
        service.sign_up(shift_id, service.put_volunteer())
    steps_after_command = Counter()
    take_step = getattr(store, step)

    with record_commands(mongo_uri, service.store.database.name) as (database, commands):

        def count_step(*arguments, **options):
            steps_after_command[len(commands.names)] += 1
            return take_step(*arguments, **options)

        monkeypatch.setattr(store, step, count_step)
        store.publish_busy_days(database, service.context.clock(), service.context.zone)

    assert list(steps_after_command.values()) == [2, 2, 1]


def test_leave_on_other_days_is_published_beside_a_shift(service: ActivitiesService) -> None:
    mei = service.put_volunteer()
    service.sign_up(shift_id_of(service.publish_activity()), mei)
    days = {"first_day": "2026-12-01", "last_day": "2026-12-03"}
    leave = {"_id": "l1", "duty_id": "d1", "volunteer_id": mei, "kind": "leave", **days}
    service.store.duty_entries.rows.insert_one(leave)

    [[shift_span, leave_span]] = publish(service)

    assert shift_span["last_day"] < days["first_day"]
    assert leave_span == days | {"parts": ["afternoon", "evening", "morning"]}


def test_leave_takes_whole_days_and_prevents_an_invitation(service: ActivitiesService) -> None:
    mei = service.put_volunteer()
    days = {"first_day": "2026-11-22", "last_day": "2026-11-25"}
    leave = {"_id": "l1", "duty_id": "d1", "volunteer_id": mei, "kind": "leave", **days}
    service.store.duty_entries.rows.insert_one(leave)
    assert publish(service) == [[days | {"parts": ["afternoon", "evening", "morning"]}]]
    path = f"/shifts/{shift_id_of(service.publish_activity())}/invitations"
    answer = service.request("POST", path, {"volunteer_ids": [mei]}, by=service.organiser_headers())
    assert [row["reason"] for row in answer.json["skipped"]] == ["unavailable"]


def test_a_running_job_compares_only_those_whose_records_changed(
    service: ActivitiesService,
) -> None:
    work = next(job.work for job in jobs(service.context) if job.name == "publish_busy_days")
    database = service.store.database
    shift_id = shift_id_of(service.publish_activity(shifts=[shift_fields(service, places=9)]))
    examined = []
    for _ in range(5):
        service.sign_up(shift_id, service.put_volunteer())
        examined.append(count_examined(database, work).keys)

    assert database[store.COLLECTION].count_documents({"spans.0": {"$exists": True}}) == 5
    assert examined[-1] <= examined[1] + 1  # an index scan may look at the following key


def test_a_running_job_withdraws_deleted_leave(service: ActivitiesService) -> None:
    work = next(job.work for job in jobs(service.context) if job.name == "publish_busy_days")
    entries = service.store.duty_entries.rows
    published = service.store.database[store.COLLECTION]
    days = {"first_day": "2026-12-01", "last_day": "2026-12-03"}
    work()
    entries.insert_one({"volunteer_id": service.put_volunteer(), "kind": "leave", **days})
    work()
    assert [len(row["spans"]) for row in published.find()] == [1]
    entries.delete_many({})
    work()
    assert [len(row["spans"]) for row in published.find()] == [0]
