"""A correction request approved in the hours service corrects the attendance.

DECIDER is the person who approved the request. ``consume`` returns an outcome for each event:
``Done``, or ``Poison`` for an event that can never be applied. ``scenario.row()`` is the first
volunteer's stored sign-up; each of its ``intervals`` is one attendance.
"""

from typing import Any

import pytest

from services.activities import consumers
from services.hours.consumers import handlers as hours_handlers
from services.hours.settings import HoursSettings
from services.hours.store import Store as HoursStore
from shared.contracts.envelope import Event
from shared.contracts.hours_people import CorrectionAccepted
from shared.ids import new_id
from shared.messaging.batch import process_events
from shared.messaging.outcomes import Done, Outcome, Poison
from shared.storage import outbox
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.scenario import ShiftScenario
from tests.support.contexts import make_context

DECIDER = "0e" * 12
HANDLER = "activities.accept_correction"


@pytest.fixture
def scenario(service: ActivitiesService) -> ShiftScenario:
    """The evening after a 10:00–12:00 shift that the first volunteer attended for 30 minutes."""
    scenario = ShiftScenario(service, people=2)
    scenario.check_in(scenario.people[0])
    scenario.advance(minutes=30)
    scenario.check_out(scenario.people[0])
    scenario.advance(hours=8)
    return scenario


def correction(scenario: ShiftScenario, number: str = "1", **overrides: Any) -> Event:
    """Return an event that moves the first volunteer's check-out to 11:00."""
    data = {
        "correction_id": number * 24,
        "volunteer_id": scenario.people[0],
        "activity_id": scenario.activity_id,
        "activity_title": "x",
        "shift_id": scenario.shift_id,
        "check_in_at": "2026-11-23T10:00:00+08:00",
        "check_out_at": "2026-11-23T11:00:00+08:00",
        "attendance_id": scenario.row()["intervals"][0]["attendance_id"],
        "decided_by": DECIDER,
        "reason": "名单属实",
        **overrides,
    }
    sealed = outbox.outbox_entry(CorrectionAccepted, new_id(), data, at=scenario.service.clock.now)
    return outbox.unpack_events([sealed])[0]


def consume(scenario: ShiftScenario, *events: Event) -> list[Outcome]:
    service = scenario.service
    handler = consumers.handlers(service.context)[HANDLER]
    return process_events(HANDLER, handler, list(events))


def test_correction_creates_a_revision_that_names_the_approver(scenario: ShiftScenario) -> None:
    scenario.attendance_events()
    assert consume(scenario, correction(scenario)) == [Done()]
    [event] = scenario.attendance_events()
    data = event["data"]
    assert (data["revision"], data["recorded_by"], data["reason"]) == (2, DECIDER, "名单属实")
    assert data["check_out_at"] == "2026-11-23T03:00:00.000+00:00"
    interval = scenario.row()["intervals"][0]
    assert (interval["corrections"], interval["history"][0]["revision"]) == (["1" * 24], 1)


def test_redelivery_changes_nothing_even_after_a_later_correction(scenario: ShiftScenario) -> None:
    first = correction(scenario)
    second = correction(scenario, "2", check_out_at="2026-11-23T11:30:00+08:00")
    assert consume(scenario, first, first, second, first) == [Done()] * 4
    assert scenario.row()["intervals"][0]["revision"] == 3
    before = scenario.row()
    assert consume(scenario, first, second) == [Done()] * 2
    assert scenario.row() == before


def test_correction_restores_a_voided_attendance(scenario: ShiftScenario) -> None:
    service, key = scenario.service, scenario.row()["intervals"][0]["attendance_id"]
    body = {"void": True, "reason": "认错人了"}
    service.request("POST", f"/attendances/{key}/correct", body, by=scenario.organiser_headers())
    assert consume(scenario, correction(scenario)) == [Done()]
    assert scenario.row()["intervals"][0]["void"] is False


@pytest.mark.parametrize(
    ("more", "expected"),
    [
        ({"attendance_id": "9" * 24}, "no attendance"),
        ({"check_out_at": "2026-11-23T09:00:00+08:00", "check_in_at": "2026-11-23T10:00:00+08:00"},
         "cannot be before"),
        ({"check_out_at": "2026-11-23T15:00:00+08:00"}, "must be between"),
        ({"decided_by": "own"}, "your own attendance"),
    ],
)  # fmt: skip
def test_invalid_correction_is_poison_and_does_not_block_the_batch(
    scenario: ShiftScenario, more: dict[str, str], expected: str
) -> None:
    if more.get("decided_by"):
        more = {"decided_by": scenario.people[0]}
    scenario.attendance_events()
    poison, done = consume(scenario, correction(scenario, **more), correction(scenario, "2"))
    assert isinstance(poison, Poison)
    assert expected in poison.reason
    assert done == Done()
    assert len(scenario.attendance_events()) == 1


def test_hours_service_credits_the_corrected_attendance(
    scenario: ShiftScenario, make_database: Any
) -> None:
    """The new revision is credited, and the journal records the reason."""
    database = make_database("hours")
    store = HoursStore(database)
    store.prepare()
    clock, zone = scenario.service.clock, "Asia/Shanghai"
    name = "hours.credit_attendance"
    handler = hours_handlers(make_context(store, clock, settings=HoursSettings(), zone=zone))[name]

    def minutes() -> int:
        assert process_events(name, handler, scenario.attendance_events()) == [Done()]
        account = store.accounts.find_for_volunteer(scenario.people[0])
        return int(account["minutes"]) if account else 0

    assert minutes() == 30
    consume(scenario, correction(scenario))
    assert minutes() == 60
    last = list(database["journals"].find({"kind": "credit"}).sort("_id", 1))[-1]
    assert (last["reason"], last["recorded_by"]) == ("名单属实", DECIDER)
