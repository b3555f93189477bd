"""The check of what has changed since a checkpoint, and its automatic runs.

``dataset`` holds four volunteers (PEOPLE) who each attended a shift. ``checked`` is that dataset
after a successful check, since which only PEOPLE[0] has attended another shift.
"""

import sys
from collections.abc import Callable
from dataclasses import replace
from datetime import timedelta

import pytest

from deploy.backup import post_restore
from deploy.verify import bus, registers, status
from deploy.verify.background import run_attempt
from deploy.verify.changes import find_scope, take_checkpoint
from deploy.verify.main import list_causes
from deploy.verify.readers import Databases
from deploy.verify.schedule import CheckSchedule
from deploy.verify.verifier import verify
from services.hours.store import Store
from shared.contracts.catalogue import SERVICES
from shared.contracts.hours import HoursCredited
from shared.storage import outbox
from shared.storage.mongo import Document
from shared.time.clock import system_clock
from tests.integration.verify.dataset import PEOPLE, START, Dataset
from tests.integration.verify.ledgers import build_donation, post

NEW_DAY = START + timedelta(days=5)
NEW_CREDIT = {"volunteer_id": PEOPLE[0], "check_in_at": NEW_DAY}


@pytest.fixture
def checked(sealed_dataset: Dataset, monkeypatch: pytest.MonkeyPatch) -> Databases:
    """The dataset has no broker and no statistics, so their checks are left out."""
    monkeypatch.setattr(registers, "check_attendance_rows", lambda *_: [])
    for name in ("check_outboxes", "check_queues", "check_dead_letters"):
        monkeypatch.setattr(bus, name, lambda *_: [])
    sealed_dataset.databases.hours["organisations"].delete_many({})  # a replica without a source
    assert not findings(sealed_dataset.databases, only_changes=False)
    assert attempt(sealed_dataset.databases)
    sealed_dataset.attend(PEOPLE[0], NEW_DAY)
    post(Store(sealed_dataset.databases.hours), build_donation("3", 5))
    return sealed_dataset.databases


def attempt(databases: Databases, pause: Callable[[], None] = lambda: None) -> bool:
    return run_attempt(databases, system_clock, pause)


def findings(databases: Databases, *, only_changes: bool) -> set[str]:
    if only_changes:
        checkpoint = status.decode(status.load(databases.hours)["checkpoint"])
        databases = replace(databases, scope=find_scope(databases, checkpoint, system_clock()))
    return set(map(str, verify(databases, "").findings))


def shown(databases: Databases) -> str:
    result, text = status.examine(databases.hours)
    return f"{result}: {text.en}"


@pytest.mark.parametrize(
    ("collection", "query", "change"),
    [
        ("hours.journals", NEW_CREDIT, None),
        ("hours.journals", NEW_CREDIT, {"$inc": {"lines.1.minutes": 1}}),
        ("hours.journals", NEW_CREDIT, {"$set": {"organisation_id": "elsewhere"}}),
        ("hours.journals", {"_id": "page:record:0:000000000007"}, None),
        ("hours.accounts", {"_id": f"volunteer:{PEOPLE[0]}"}, {"$inc": {"minutes": 1}}),
        ("hours.accounts", {"month": "2026-11"}, {"$inc": {"attendances": 1}}),
        ("hours.currency_journals", {"_id": "donate:3"}, {"$inc": {"lines.0.minutes": 1}}),
        ("activities.sign_ups", {"start": NEW_DAY}, None),
        ("notifications.messages", {"volunteer_id": PEOPLE[0]}, None),
    ],
)
def test_damage_to_a_changed_record_gives_the_findings_of_the_full_check(
    checked: Databases, collection: str, query: Document, change: Document | None
) -> None:
    service, name = collection.split(".")
    rows = checked.of(service)[name]
    assert rows.find_one_and_update(query, change) if change else rows.find_one_and_delete(query)
    expected = findings(checked, only_changes=False)
    assert expected
    assert findings(checked, only_changes=True) == expected


def test_only_the_full_check_finds_an_edit_of_an_old_journal(checked: Databases) -> None:
    old = {"volunteer_id": PEOPLE[3], "kind": "credit"}
    checked.hours["journals"].update_one(old, {"$set": {"activity_title": "edited"}})
    assert not findings(checked, only_changes=True)
    assert "was changed after block" in findings(checked, only_changes=False).pop()


def test_the_checkpoint_precedes_an_event_that_is_not_published_yet(dataset: Dataset) -> None:
    written = (system_clock() - timedelta(days=2)).replace(microsecond=0)
    unsent = {"id": outbox.first_id_at(written), "type": HoursCredited.type}
    dataset.databases.hours["journals"].update_one({"kind": "page"}, {"$push": {"outbox": unsent}})
    assert take_checkpoint(dataset.databases, system_clock(), None).at == written


def test_a_fault_is_shown_and_holds_the_checkpoint_until_it_is_repaired(checked: Databases) -> None:
    before, account = status.load(checked.hours)["checkpoint"], {"_id": f"volunteer:{PEOPLE[0]}"}
    checked.hours["accounts"].update_one(account, {"$inc": {"journals": 1}})
    assert not attempt(checked)
    assert shown(checked).startswith("failing: The data is inconsistent (I5).")
    assert status.load(checked.hours)["checkpoint"] == before
    checked.hours["accounts"].update_one(account, {"$inc": {"journals": -1}})
    assert attempt(checked)
    assert shown(checked).startswith("ok:")
    assert status.load(checked.hours)["checkpoint"]["heads"] != before["heads"]


def test_a_message_that_arrives_during_the_check_is_no_fault(checked: Databases) -> None:
    inbox = checked.notifications["messages"]
    late = inbox.find_one_and_delete({"volunteer_id": PEOPLE[0]})
    assert attempt(checked, pause=lambda: inbox.insert_one(late))


def test_after_a_restore_watch_checks_everything_and_resumes_after_a_restart(
    checked: Databases,
) -> None:
    def kill() -> None:
        raise KeyboardInterrupt

    status.record_restore(checked.hours, system_clock())
    old = {"volunteer_id": PEOPLE[3], "kind": "credit"}
    checked.hours["journals"].update_one(old, {"$set": {"activity_title": "edited"}})
    assert starts_a_check(checked, system_clock())
    with pytest.raises(KeyboardInterrupt):
        attempt(checked, pause=kill)
    assert shown(checked).startswith("warning: The restored data is being checked")
    assert "deploy.verify.ledger.check_balances" in status.load(checked.hours)["passed"]
    assert starts_a_check(checked, system_clock())
    assert not attempt(checked)
    assert shown(checked).startswith("failing: The data is inconsistent (I8).")


@pytest.mark.parametrize(("replies", "is_fit"), [(SERVICES, True), (SERVICES[1:], False)])
def test_a_restore_that_defers_the_check_still_requires_account_deletions_to_finish(
    dataset: Dataset, monkeypatch: pytest.MonkeyPatch, replies: tuple[str, ...], is_fit: bool
) -> None:
    monkeypatch.setattr(post_restore, "TRANSIT_SECONDS", 0)
    request = {"kind": "erasure", "record_ids": ["gone"], "replies": dict.fromkeys(replies)}
    dataset.databases.volunteers["data_requests"].insert_one(request)
    assert (post_restore.wait_for_erasures(dataset.databases) == []) is is_fit


def test_verify_waits_for_a_change_that_is_in_transit(checked: Databases) -> None:
    replicas = checked.activities["people"]
    delayed = replicas.find_one_and_delete({"_id": PEOPLE[0]})
    verdict = verify(checked, "", patience=60, on_waiting=lambda: replicas.insert_one(delayed))
    assert verdict.exact


def test_verify_reports_a_change_that_never_arrives(checked: Databases) -> None:
    checked.activities["people"].delete_one({"_id": PEOPLE[0]})
    [finding] = verify(checked, "", patience=0.01).findings
    assert finding.what == f"people {PEOPLE[0]} in activities is missing"
    causes = list_causes(checked, system_clock())
    assert any(line.startswith("Activities: The background worker is not") for line in causes)


def test_watch_starts_one_check_a_night(dataset: Dataset) -> None:
    databases, three_in_china = dataset.databases, START + timedelta(hours=18)
    assert not starts_a_check(databases, START)
    assert not starts_a_check(databases, three_in_china - timedelta(minutes=1))
    assert starts_a_check(databases, three_in_china)
    status.record_success(databases.hours, take_checkpoint(databases, START, None), three_in_china)
    assert not starts_a_check(databases, three_in_china + timedelta(hours=23))


def starts_a_check(databases: Databases, now) -> bool:
    """Run one round of a newly started ``watch``."""
    schedule = CheckSchedule([sys.executable, "-S", "-c", ""])
    schedule.advance(databases.hours, now)
    return schedule.child is not None and schedule.child.wait() == 0
