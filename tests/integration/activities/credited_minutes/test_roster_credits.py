"""The roster shows the minutes and back-entries that the hours service has credited.

A back-entry (ENTRY is the id of one) is attendance that the hours service records afterwards,
without a check-in. ``credit`` builds that service's event for an attendance id: ``entry`` 0 is the
first credit, and higher numbers are later corrections of it. The second volunteer is a no-show.
"""

from typing import Any
from unittest.mock import patch

import pytest

from services.activities.core.attendance.operations.after_shift import mark_no_shows
from services.activities.core.credited_minutes import operations
from services.activities.core.credited_minutes.operations import replicate_credits
from services.activities.core.credited_minutes.store import Credits
from services.activities.core.credited_minutes.views import hold_reasons
from shared.contracts.envelope import Event
from shared.contracts.hours import HoursCorrected, HoursCredited
from shared.contracts.hours_people import IdentityRuleChanged
from shared.ids import new_id
from shared.messaging.turns import Turns
from shared.storage import outbox
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import event_names, problem_type
from tests.integration.activities.scenario import ShiftScenario

pytestmark = pytest.mark.usefixtures("webhook_copy")

ENTRY = "be" * 12


@pytest.fixture
def scenario(service: ActivitiesService) -> ShiftScenario:
    """The evening after a 10:00–12:00 shift that the first volunteer attended for 30 minutes."""
    scenario = ShiftScenario(service, people=2)
    scenario.check_in(scenario.people[0])
    scenario.advance(minutes=30)
    scenario.check_out(scenario.people[0])
    scenario.advance(hours=8)
    mark_no_shows(context=service.context)
    service.publish_events()
    return scenario


def credit(
    scenario: ShiftScenario, volunteer_id: str, attendance: str, entry: int = 0, minutes: int = 120
) -> Event:
    data = {
        "journal_id": f"{attendance}-{entry:03}",
        "attendance_id": attendance,
        "volunteer_id": volunteer_id,
        "activity_id": scenario.activity_id,
        "activity_title": "重阳节敬老",
        "shift_id": scenario.shift_id,
        "organisation_id": scenario.activity["organisation_id"],
        "organisation_path": "/x/",
        "check_in_at": "2026-11-23T10:00:00+08:00",
        "check_out_at": "2026-11-23T12:00:00+08:00",
        "minutes": minutes,
        "explanation": {"zh": "两小时", "en": "two hours"},
    }
    more = {"minutes_before": 120, "reason": "x"} if entry else {}
    contract = HoursCorrected if entry else HoursCredited
    return outbox.unpack_events(
        [outbox.outbox_entry(contract, ENTRY, data | more, at=scenario.service.clock.now)]
    )[0]


def roster_row(scenario: ShiftScenario, volunteer_id: str) -> Any:
    response = scenario.service.request(
        "GET", f"/rosters?shift_id={scenario.shift_id}", by=scenario.organiser_headers()
    ).json
    return next(item for item in response["items"] if item["volunteer_id"] == volunteer_id)


def test_back_entry_turns_a_no_show_into_attendance(scenario: ShiftScenario) -> None:
    absent = scenario.people[1]
    assert roster_row(scenario, absent)["status"] == "no_show"
    event = credit(scenario, absent, ENTRY)
    scenario.service.consume([event, event])
    row = roster_row(scenario, absent)
    assert (row["status"], row["minutes_present"]) == ("accepted", 120)
    assert row["marks"] == ["back_entry"]
    scenario.service.consume([event])
    assert roster_row(scenario, absent) == row
    assert scenario.service.publish_events() == []
    items = scenario.service.request("GET", "/sign-ups/mine?past=true", by=absent).json["items"]
    assert items[0]["status"] == "accepted"


def test_the_ledgers_reason_is_kept_only_while_minutes_differ(scenario: ShiftScenario) -> None:
    rows, volunteer_id = scenario.service.store.database["sign_ups"], scenario.people[0]

    def interval() -> Any:
        return rows.find_one({"volunteer_id": volunteer_id})["intervals"][0]

    attendance = interval()["attendance_id"]
    scenario.service.consume([credit(scenario, volunteer_id, attendance, minutes=90)])
    assert interval()["explanation"]["en"] == "two hours"
    scenario.service.consume([credit(scenario, volunteer_id, attendance, 1)])
    assert (interval()["credited"], "explanation" in interval()) == (120, False)


@pytest.mark.parametrize("order", [list, reversed])
def test_a_correction_wins_over_its_credit_in_one_batch(scenario: ShiftScenario, order) -> None:
    rows, volunteer_id = scenario.service.store.database["sign_ups"], scenario.people[0]
    attendance = rows.find_one({"volunteer_id": volunteer_id})["intervals"][0]["attendance_id"]
    first = credit(scenario, volunteer_id, attendance)
    correction = credit(scenario, volunteer_id, attendance, entry=1, minutes=45)
    scenario.service.consume([*order([first, correction])])
    assert rows.find_one({"volunteer_id": volunteer_id})["intervals"][0]["credited"] == 45


def test_hold_reasons_follow_the_nearest_organisations_rule(scenario: ShiftScenario) -> None:
    service = scenario.service
    listed = service.put_volunteer(identified=False, listed=True)
    entered = service.put_volunteer(identified=False)
    activity = service.store.activities.get(scenario.activity_id)

    def reasons() -> Any:
        return hold_reasons([listed, entered, scenario.people[0]], activity, service.context)

    assert reasons() == {entered: "unconfirmed"}
    rule = {"rule_id": "identity_required", "default": True, "organisations": {}, "revision": 1}
    service.deliver(IdentityRuleChanged, rule)
    assert reasons() == {listed: "identity_required", entered: "identity_required"}
    own = {"organisations": {activity["organisation_id"]: False}, "revision": 2}
    service.deliver(IdentityRuleChanged, rule | own)
    assert reasons() == {entered: "unconfirmed"}


def test_back_entry_adds_a_volunteer_without_a_sign_up_to_the_roster(
    scenario: ShiftScenario,
) -> None:
    volunteer_id = scenario.service.put_volunteer(name="赵六")
    scenario.service.consume([credit(scenario, volunteer_id, ENTRY)])
    assert (
        roster_row(scenario, volunteer_id)["name"],
        roster_row(scenario, volunteer_id)["minutes_present"],
    ) == ("赵六", 120)


def test_a_back_entry_takes_a_place_until_it_is_reversed(scenario: ShiftScenario) -> None:
    service, newcomer = scenario.service, scenario.service.put_volunteer()

    for entry, minutes, taken in ((0, 120, 3), (1, 0, 2)):
        event = credit(scenario, newcomer, ENTRY, entry, minutes)
        service.consume([event, event])
        path = f"/activities/{scenario.activity_id}"
        [shift] = service.request("GET", path, by=scenario.organiser_headers()).json["shifts"]
        assert shift["roles"][0]["taken"] == taken


def test_reversed_back_entry_leaves_a_no_show(scenario: ShiftScenario) -> None:
    absent = scenario.people[1]
    entered, taken = credit(scenario, absent, ENTRY), credit(scenario, absent, ENTRY, 1, minutes=0)
    scenario.service.consume([taken])
    scenario.service.consume([entered])
    assert roster_row(scenario, absent)["status"] == "no_show"
    another = credit(scenario, absent, "bf" * 12, minutes=60)
    scenario.service.consume([another])
    assert roster_row(scenario, absent)["status"] == "accepted"


@pytest.mark.parametrize("order", [list, reversed])
def test_a_replaced_back_entry_never_leaves_the_roster(scenario: ShiftScenario, order) -> None:
    service, absent = scenario.service, scenario.people[1]
    service.consume([credit(scenario, absent, ENTRY)])
    service.publish_events()
    before = service.store.sign_ups.get_for_shift(scenario.shift_id, absent)
    reversal = credit(scenario, absent, ENTRY, 1, minutes=0)

    service.consume([*order([reversal, credit(scenario, absent, "bf" * 12, minutes=60)])])

    row = service.store.sign_ups.get_for_shift(scenario.shift_id, absent)
    assert [(item["credited"], item["void"]) for item in row["intervals"]] == [
        (0, True),
        (60, False),
    ]
    assert (row["status"], row["revision"]) == ("accepted", before["revision"])
    assert "unrecorded" not in row


@pytest.mark.parametrize("is_new", [False, True])
def test_a_back_entry_that_loses_a_race_is_added_beside_the_winner(
    scenario: ShiftScenario, is_new: bool
) -> None:
    service = scenario.service
    raced = service.put_volunteer() if is_new else scenario.people[1]
    other = service.put_volunteer()
    events = [credit(scenario, raced, ENTRY, minutes=60), credit(scenario, other, "bd" * 12)]
    save = Credits.save_back_entries
    rivals = [credit(scenario, raced, "bf" * 12, minutes=30)]

    def save_after_rival(repository: Credits, *arguments: Any) -> None:
        if rivals:
            with patch.object(operations, "MOVE_TURNS", Turns()):  # the rival is another worker
                replicate_credits([rivals.pop()], context=service.context)
        save(repository, *arguments)

    with patch.object(Credits, "save_back_entries", save_after_rival):
        replicate_credits(events, context=service.context)

    for volunteer_id, minutes in ((raced, [30, 60]), (other, [120])):
        row = service.store.sign_ups.get_for_shift(scenario.shift_id, volunteer_id)
        assert [interval["credited"] for interval in row["intervals"]] == minutes


def test_back_entry_recounted_to_zero_stays_unless_voided_or_reversed(
    scenario: ShiftScenario,
) -> None:
    absent = scenario.people[1]
    for entry, fields, status in [
        (2, {"void": False}, "accepted"),  # recounted, for example because of an overlap
        (3, {"void": False}, "no_show"),  # reversed
        (4, {"void": True}, "no_show"),
        (6, {}, "no_show"),  # an earlier release's event
    ]:
        event = credit(scenario, absent, ENTRY, entry, minutes=0)
        event["data"] |= fields
        scenario.service.consume([event])
        assert roster_row(scenario, absent)["status"] == status, entry


def test_interval_keeps_the_newest_credited_minutes(scenario: ShiftScenario) -> None:
    attendance_id = scenario.row()["intervals"][0]["attendance_id"]
    came = scenario.people[0]
    events = [
        credit(scenario, came, attendance_id, 2, minutes=25),
        credit(scenario, came, attendance_id, minutes=30),
    ]
    for event in events:
        scenario.service.consume([event])
    [interval] = scenario.row()["intervals"]
    assert (interval["credited"], interval["revision"]) == (25, 1)


def test_back_entry_cannot_be_corrected_in_this_service(scenario: ShiftScenario) -> None:
    scenario.service.consume([credit(scenario, scenario.people[1], ENTRY)])
    body = {"void": True, "reason": "认错人了"}
    response = scenario.service.request(
        "POST", f"/attendances/{ENTRY}/correct", body, by=scenario.organiser_headers()
    )
    assert problem_type(response) == "entered-afterwards"


def test_voiding_the_only_attendance_makes_a_no_show_until_restored(
    scenario: ShiftScenario,
) -> None:
    service, key = scenario.service, scenario.row()["intervals"][0]["attendance_id"]
    path = f"/attendances/{key}/correct"
    service.request(
        "POST", path, {"void": True, "reason": "认错人了"}, by=scenario.organiser_headers()
    )
    assert mark_no_shows(context=service.context) == 1
    assert event_names(service.publish_events()) == ["attendance_recorded", "no_show_marked"]
    assert roster_row(scenario, scenario.people[0])["status"] == "no_show"
    back = {"check_out_at": "2026-11-23T11:00:00+08:00", "reason": "核实"}
    assert service.request("POST", path, back, by=scenario.organiser_headers()).status_code == 200
    assert roster_row(scenario, scenario.people[0])["status"] == "accepted"


def test_credit_for_an_unknown_activity_is_ignored(scenario: ShiftScenario) -> None:
    event = credit(scenario, stranger := new_id(), new_id())
    event["data"]["activity_id"] = new_id()
    scenario.service.consume([event])
    rows = scenario.service.context.store.database["sign_ups"]
    assert rows.count_documents({}) == len(scenario.people)
    assert rows.find_one({"volunteer_id": stranger}) is None
