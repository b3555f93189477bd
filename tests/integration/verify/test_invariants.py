"""Each invariant holds for a consistent dataset, and its check reports deliberate damage.

CHECKS gives short names to the checks of ``kindhours verify``; each returns its findings
(faults), labelled with an invariant from I1 to I8 (docs/operate/daily.md). ``dataset`` holds the
services' databases, with four volunteers (PEOPLE) who each attended a two-hour shift;
``dataset.attended`` lists those attendances' ids. A journal is a ledger entry, with the id
"<attendance id>-<sequence number>".
"""

import json
from collections.abc import Callable
from datetime import timedelta

import pytest

from deploy.verify import attendance, bus, ledger, messages
from deploy.verify.findings import MAX_FINDINGS, Finding
from services.notifications.messages.store import Inbox
from shared.contracts.envelope import decode_body
from shared.storage import outbox
from tests.integration.verify.dataset import ORGANISATION, PEOPLE, START, Dataset

CHECKS: dict[str, Callable[[Dataset], list[Finding]]] = {
    # Each check-out has one active credit.
    "credited": lambda dataset: attendance.check_attendances_credited(
        dataset.databases, dataset.attended
    ),
    "counted_once": lambda dataset: ledger.check_no_double_counting(dataset.databases),
    # Each credit has evidence.
    "attended": lambda dataset: attendance.check_credits_supported(dataset.databases),
    # Journals sum to zero, and ("recounted") each account equals its journals.
    "balanced": lambda dataset: ledger.check_zero_sums(dataset.databases),
    "recounted": lambda dataset: ledger.check_balances(dataset.databases),
    # Each event has its message; each sign-up ("recorded") and journal ("announced") its event.
    "notified": lambda dataset: messages.check_inboxes(dataset.databases),
    "recorded": lambda dataset: messages.check_sign_up_events(dataset.databases),
    "announced": lambda dataset: messages.check_journal_events(dataset.databases),
    "totalled": lambda dataset: messages.check_organisation_totals(dataset.databases),
    "published": lambda dataset: bus.check_outboxes(dataset.databases),
    "replicated": lambda dataset: bus.check_replicas(dataset.databases),
}


def failing_checks(dataset: Dataset) -> set[str]:
    """Return the names of the checks that have findings."""
    return {name for name, check in CHECKS.items() if check(dataset)}


def test_a_consistent_dataset_has_no_findings(dataset: Dataset) -> None:
    dataset.attend(PEOPLE[0], START + timedelta(minutes=30))  # shares 90 minutes with the first
    dataset.void(dataset.attended[1])
    assert {name: check(dataset) for name, check in CHECKS.items()} == {name: [] for name in CHECKS}


def test_uncredited_training_attendance_is_not_a_finding(dataset: Dataset) -> None:
    dataset.attend(PEOPLE[3], START + timedelta(days=1), gives="training")
    assert failing_checks(dataset) == set()


def test_deferred_hours_of_an_unidentified_volunteer_are_not_a_finding(dataset: Dataset) -> None:
    person = {"_id": PEOPLE[3]}
    dataset.databases.hours["people"].update_one(person, {"$set": {"identified": False}})
    dataset.attend(PEOPLE[3], START + timedelta(days=1), identified=False)
    assert dataset.databases.hours["unidentified"].count_documents({}) == 1
    assert failing_checks(dataset) == set()


def test_expired_messages_are_not_a_finding_but_a_lost_one_is(dataset: Dataset) -> None:
    inbox = Inbox(dataset.databases.notifications)
    inbox.delete_before(START)
    _lose_message(dataset)
    assert failing_checks(dataset) == {"notified"}
    assert inbox.delete_before(START + timedelta(days=1))
    assert failing_checks(dataset) == set()


def _lose_journal(dataset: Dataset) -> None:
    dataset.databases.hours["journals"].delete_one({"_id": f"{dataset.attended[0]}-000"})


def _lose_row(dataset: Dataset) -> None:
    dataset.databases.activities["sign_ups"].delete_one({"volunteer_id": PEOPLE[0]})


def _credit_again(dataset: Dataset) -> None:
    """Credit the same time under another attendance, as if its event was handled twice."""
    rows = dataset.databases.hours["journals"]
    first = rows.find_one({"_id": f"{dataset.attended[0]}-000"}) or {}
    rows.insert_one(first | {"_id": f"{'f' * 24}-000", "attendance_id": "f" * 24})


def _repeat_in_chain(dataset: Dataset) -> None:
    rows = dataset.databases.hours["journals"]
    first = rows.find_one({"_id": f"{dataset.attended[0]}-000"}) or {}
    rows.insert_one(first | {"_id": f"{dataset.attended[0]}-001"})


def _unbalance(dataset: Dataset) -> None:
    dataset.databases.hours["journals"].update_one(
        {"_id": f"{dataset.attended[2]}-000"}, {"$inc": {"lines.1.minutes": 1}}
    )


def _halve_a_minute(dataset: Dataset) -> None:
    dataset.databases.hours["journals"].update_one(
        {"_id": f"{dataset.attended[2]}-000"},
        {"$inc": {"lines.0.minutes": 0.5, "lines.1.minutes": -0.5}},
    )


def _give_minutes(dataset: Dataset) -> None:
    dataset.databases.hours["accounts"].update_one(
        {"_id": f"volunteer:{PEOPLE[3]}"}, {"$inc": {"minutes": 60}}
    )


def _miscount_attendances(dataset: Dataset) -> None:
    dataset.databases.hours["accounts"].update_one(
        {"organisation_id": ORGANISATION}, {"$inc": {"attendances": 1}}
    )


def _invent_account(dataset: Dataset) -> None:
    account = {"_id": f"volunteer:{'e' * 24}", "minutes": 0, "journals": 1, "attendances": 0}
    dataset.databases.hours["accounts"].insert_one(account)


def _lose_message(dataset: Dataset) -> None:
    dataset.databases.notifications["messages"].delete_one({"volunteer_id": PEOPLE[1]})


def _misdirect_message(dataset: Dataset) -> None:
    dataset.databases.notifications["messages"].update_one(
        {"volunteer_id": PEOPLE[1]}, {"$set": {"volunteer_id": PEOPLE[2]}}
    )


def _invent_message(dataset: Dataset) -> None:
    dataset.databases.notifications["messages"].insert_one({"_id": "d" * 24, "kind": "x"})


def _alter_published_minutes(dataset: Dataset) -> None:
    history = dataset.databases.hours["outbox_history"]
    batch = history.find_one({"type": "hours.hours_credited"}) or {}
    [event] = json.loads(decode_body(batch["body"]))
    event["data"]["minutes"] += 1
    history.update_one({"_id": batch["_id"]}, {"$set": {"body": json.dumps([event])}})


def _move_minutes_between_organisations(dataset: Dataset) -> None:
    dataset.databases.hours["journals"].update_one(
        {"_id": f"{dataset.attended[0]}-000"}, {"$set": {"organisation_id": "c" * 24}}
    )


def _change_times(dataset: Dataset) -> None:
    dataset.databases.hours["journals"].update_one(
        {"_id": f"{dataset.attended[0]}-000"}, {"$set": {"check_out_at": START}}
    )


def _revise_without_event(dataset: Dataset) -> None:
    dataset.databases.activities["sign_ups"].update_one(
        {"volunteer_id": PEOPLE[0]}, {"$set": {"intervals.0.revision": 2}}
    )


def _leave_unpublished(dataset: Dataset) -> None:
    unpublished = {"$push": {"outbox": {"id": "b" * 24}}}
    dataset.databases.hours["journals"].update_one({"kind": "page"}, unpublished)


def _change_replica(dataset: Dataset) -> None:
    change = {"$set": {"status": "suspended"}}
    dataset.databases.activities["people"].update_one({"_id": PEOPLE[0]}, change)


def _lose_replica(dataset: Dataset) -> None:
    dataset.databases.notifications["people"].delete_one({"_id": PEOPLE[0]})


def _invent_replica(dataset: Dataset) -> None:
    dataset.databases.hours["people"].insert_one({"_id": "9" * 24, "status": "active"})


def _lose_sign_up_event(dataset: Dataset) -> None:
    """Delete the notification too, so that the inbox check still passes."""
    event_filter = {"type": "activities.sign_up_accepted"}
    dataset.databases.activities["outbox_history"].delete_many(event_filter)
    dataset.databases.notifications["messages"].delete_many({"kind": "sign_up_accepted"})


@pytest.mark.parametrize(
    ("damage", "expected"),
    [
        (_lose_journal, {"credited", "recounted", "totalled"}),
        (_lose_row, {"credited", "attended", "recorded"}),
        (_credit_again, {"counted_once", "attended", "recounted", "announced", "totalled"}),
        (_repeat_in_chain, {"counted_once", "recounted", "announced", "totalled"}),
        (_unbalance, {"balanced", "recounted"}),
        (_halve_a_minute, {"balanced", "recounted", "totalled"}),
        (_give_minutes, {"balanced", "recounted"}),
        (_miscount_attendances, {"recounted"}),
        (_invent_account, {"recounted"}),
        (_lose_message, {"notified"}),
        (_misdirect_message, {"notified"}),
        (_invent_message, {"notified"}),
        (_alter_published_minutes, {"announced"}),
        (_move_minutes_between_organisations, {"totalled"}),
        (_change_times, {"attended"}),
        (_revise_without_event, {"credited"}),
        (_leave_unpublished, {"published"}),
        (_change_replica, {"replicated"}),
        (_lose_replica, {"replicated"}),
        (_invent_replica, {"replicated"}),
        (_lose_sign_up_event, {"recorded"}),
    ],
)
def test_each_kind_of_damage_fails_exactly_the_expected_checks(
    dataset: Dataset, damage: Callable[[Dataset], None], expected: set[str]
) -> None:
    damage(dataset)
    assert failing_checks(dataset) == expected


def test_a_lost_acknowledged_check_out_is_reported(dataset: Dataset) -> None:
    assert attendance.check_attendances_credited(
        dataset.databases, [*dataset.attended, "a" * 24]
    ) == [Finding("I1", f"check-out {'a' * 24} was acknowledged but is not in the database")]


def test_overlapping_credits_are_found_without_any_other_fault(dataset: Dataset) -> None:
    """Two shifts at the same time, both credited in full."""
    second = dataset.attend(PEOPLE[0], START + timedelta(minutes=30))
    dataset.databases.hours["journals"].update_one(
        {"_id": f"{second}-000"}, {"$inc": {"lines.0.minutes": 90, "lines.1.minutes": -90}}
    )
    assert [
        str(finding).split(" from")[0]
        for finding in ledger.check_no_double_counting(dataset.databases)
    ] == [f"I2 {PEOPLE[0]} has 240 minutes"]


@pytest.mark.parametrize(("minutes", "findings"), [(150, 0), (170, 1)])
def test_two_hours_may_be_rounded_up_by_half_a_step_only(
    dataset: Dataset, minutes: int, findings: int
) -> None:
    rounded = {"rules.step": 75, "rules.nearest": True, "lines.0.minutes": minutes}
    journal = {"_id": f"{dataset.attended[0]}-000"}
    dataset.databases.hours["journals"].update_one(journal, {"$set": rounded})
    assert len(ledger.check_no_double_counting(dataset.databases)) == findings


def test_an_unexpected_reversal_is_reported(dataset: Dataset) -> None:
    rows = dataset.databases.hours["journals"]
    first = rows.find_one({"_id": f"{dataset.attended[0]}-000"}) or {}
    undone = [{**line, "minutes": -line["minutes"]} for line in first["lines"]]
    rows.insert_one(
        first
        | {"_id": f"{dataset.attended[0]}-001", "kind": "reversal", "reverses": first["_id"]}
        | {"lines": undone}
    )
    # ``taken_back`` lists the reversals to expect. Without it, any reversal is accepted.
    assert not attendance.check_attendances_credited(dataset.databases)
    assert not attendance.check_attendances_credited(
        dataset.databases, taken_back={dataset.attended[0]}
    )
    assert attendance.check_attendances_credited(
        dataset.databases, taken_back={dataset.attended[1]}
    )


def test_findings_beyond_the_limit_are_only_counted(dataset: Dataset) -> None:
    inbox = dataset.databases.notifications["messages"]
    inbox.delete_many({})
    event = next(outbox.history(dataset.databases.hours, messages.NOTIFIED_TYPES))
    more_events = [{**event, "id": f"{number:024x}"} for number in range(MAX_FINDINGS + 6)]
    batches = outbox.build_messages([{"outbox": outbox.pack_events(more_events)}])
    outbox.archive_messages(dataset.databases.hours, batches)
    findings = messages.check_inboxes(dataset.databases)
    assert len(findings) == MAX_FINDINGS + 1
    # Besides the added events, each volunteer has lost two messages: her sign-up and her hours.
    more = MAX_FINDINGS + 6 + 2 * len(PEOPLE) - MAX_FINDINGS
    assert findings[-1] == Finding("I6", f"and {more} more like these")
