"""An attendance remembers who recorded its arrival, and a colleague can confirm it.

``ORGANISER`` is in charge and ticks a volunteer in, who later turns out to be herself.
"""

from datetime import timedelta

import pytest

from services.activities.core.attendance.operations.corrections import accept_correction
from services.activities.core.sign_ups.domain.intervals import record_back_entry
from shared.messaging.outcomes import Done
from tests.integration.activities.browsers import browser_for, form_posting_to, main_text
from tests.integration.activities.kiosks.builders import KioskScenario
from tests.integration.activities.samples import COUNTY, ORGANISER, PATHS, problem_type
from tests.integration.activities.scenario import OTHER_ORGANISER, ShiftScenario


@pytest.fixture
def scenario(service):
    scenario = ShiftScenario(service, people=1)
    line = {"action": "in", "sign_up_id": scenario.sign_up_ids[0]}
    assert scenario.roll_call(line, by=service.organiser_headers()).status_code == 200
    scenario.advance(minutes=30)
    return scenario


def post(scenario, action, by):
    path = f"/activities/{scenario.activity_id}/{action}"
    response = scenario.service.request("POST", path, {}, by=by)
    assert response.status_code < 300, response.json


def last_recorders(scenario):
    data = [event["data"] for event in scenario.attendance_events() if not event["data"]["void"]]
    return {data[-1]["recorded_by"], *data[-1].get("also_recorded_by", ())}


def merge_into_organiser(scenario):
    service, [duplicate] = scenario.service, scenario.people
    merge = {"merged_into": ORGANISER, "merge_chain": [ORGANISER], "merge_targets": [ORGANISER]}
    service.put_volunteer(duplicate, status="left", revision=2, **merge)
    service.put_volunteer(ORGANISER, name="王组织", merged_ids=[duplicate], revision=2)


def test_recorder_of_the_arrival_outlasts_an_ending_and_its_undo(scenario):
    colleague = scenario.organiser_headers()
    post(scenario, "end", colleague)
    assert last_recorders(scenario) == {ORGANISER, OTHER_ORGANISER}
    post(scenario, "end/undo", colleague)
    scenario.advance(minutes=60)
    post(scenario, "end", colleague)
    assert last_recorders(scenario) == {ORGANISER, OTHER_ORGANISER}


def test_only_a_colleague_can_confirm_and_only_once(scenario):
    service = scenario.service
    post(scenario, "end", scenario.organiser_headers())
    key = scenario.row()["intervals"][0]["attendance_id"]

    def confirm(by):
        body = {"reason": "已向在场的人核实", "confirm": True}
        return service.request("POST", f"/attendances/{key}/correct", body, by=by)

    assert problem_type(confirm(scenario.organiser_headers())) == "nothing-to-confirm"
    merge_into_organiser(scenario)
    assert problem_type(confirm(service.organiser_headers())) == "own-attendance"

    browser = browser_for(service, OTHER_ORGANISER, [("organiser", PATHS[COUNTY])], "en")
    page = browser.get(f"/organise/attendances/{key}")
    assert "for herself or a second profile of hers" in main_text(page)
    form = form_posting_to(page, key)
    form["reason"] = "Asked the others"
    assert "herself" not in main_text(form.submit("confirm").follow())
    assert last_recorders(scenario) == {OTHER_ORGANISER}
    assert problem_type(confirm(scenario.organiser_headers())) == "nothing-to-confirm"


def test_refusal_of_her_own_check_in_leads_to_a_back_entry(service):
    scenario = ShiftScenario(service, people=0, places=1)
    assert service.sign_up(scenario.shift_id, ORGANISER).status_code == 201
    scenario.advance(hours=49.5)
    browser = browser_for(service, ORGANISER, [("organiser", PATHS[COUNTY])])
    page = browser.get(f"/onsite/{scenario.shift_id}")
    link = page.html.select_one("a[href^='/organise/held']")
    assert f"shift_id={scenario.shift_id}" in link["href"]


def test_adding_herself_and_ending_alone_lead_to_a_back_entry(service):
    scenario = ShiftScenario(service, people=0, places=1)
    scenario.advance(hours=49.5)
    browser = browser_for(service, ORGANISER, [("organiser", PATHS[COUNTY])])
    box = browser.get(f"/onsite/{scenario.shift_id}").forms["box"]
    box["text"] = "王组织"
    refusal = box.submit()
    post(scenario, "end", service.organiser_headers())
    for page in (refusal, browser.get(f"/organise/{scenario.activity_id}/close")):
        assert page.html.select_one("a[href^='/organise/held']")


@pytest.mark.parametrize(
    ("other_attendance", "minutes"),
    [("credited", 10), ("reversed", 30), ("recorded by herself", 30)],
)
def test_an_endings_preview_deducts_only_overlaps_that_the_ledger_counts(
    scenario, other_attendance, minutes
):
    """She has been here for 30 minutes, and was recorded elsewhere for the first 20 of them."""
    row = scenario.row()
    start = row["start"] - timedelta(hours=1)
    interval = record_back_entry("a" * 24, start, row["start"] + timedelta(minutes=20))
    interval |= {
        "credited": {"journal_id": "a" * 24 + "-000"},
        "reversed": {"journal_id": "a" * 24 + "-001"},
        "recorded by herself": {"recorded_by": row["volunteer_id"]},
    }[other_attendance]
    elsewhere = {"_id": "b" * 24, "shift_id": "c" * 24, "start": start, "open": None}
    sign_ups = scenario.service.store.database["sign_ups"]
    sign_ups.insert_one(row | elsewhere | {"intervals": [interval]})

    path = f"/activities/{scenario.activity_id}/end/preview"
    preview = scenario.service.request("POST", path, {}, by=scenario.organiser_headers())
    assert [line["minutes"] for line in preview.json["items"]] == [minutes]


def last_witnesses(scenario):
    return scenario.attendance_events()[-1]["data"]["witness_ids"]


def test_whoever_set_up_a_kiosk_is_the_witness_of_its_scans(service):
    scenario = KioskScenario(service)
    scenario.code()  # a colleague's screen has no part in them
    scenario.enter()
    scenario.advance(hours=1)
    scenario.enter()
    assert last_witnesses(scenario) == [ORGANISER]


def test_somebody_who_joins_at_the_door_has_the_presenter_as_her_witness(service):
    scenario = ShiftScenario(service, people=0, places=1)
    [volunteer_id] = service.put_volunteers(1)
    scenario.advance(hours=49)
    scenario.code()
    body = {"token": scenario.code(by=service.organiser_headers())["url"]}
    assert service.request("POST", "/check-ins/join", body, by=volunteer_id).status_code < 300
    scenario.advance(hours=1)
    post(scenario, "end", scenario.organiser_headers())
    assert last_witnesses(scenario) == [ORGANISER, OTHER_ORGANISER]


@pytest.mark.parametrize("decided_alone", [False, True])
def test_an_accepted_request_rests_on_its_decider_unless_she_decided_alone(service, decided_alone):
    scenario = ShiftScenario(service, people=1)
    scenario.check_in(scenario.people[0])
    scenario.advance(minutes=30)
    attendance = scenario.check_out(scenario.people[0])
    scenario.advance(hours=2)
    data = {
        "correction_id": "c" * 24,
        "attendance_id": attendance["attendance_id"],
        "check_in_at": attendance["check_in_at"],
        "check_out_at": scenario.row()["end"].isoformat(),
        "reason": "已核实",
        "decided_by": scenario.people[0] if decided_alone else ORGANISER,
        "decided_alone": decided_alone,
    }
    assert accept_correction([{"data": data}], context=service.context) == [Done()]
    deciders = [] if decided_alone else [ORGANISER]
    assert last_witnesses(scenario) == [OTHER_ORGANISER, *deciders]


def test_the_page_names_the_part_that_somebody_else_vouches_for(service):
    scenario = ShiftScenario(service, people=1)
    scenario.check_in(scenario.people[0])
    scenario.advance(minutes=30)
    key = scenario.check_out(scenario.people[0])["attendance_id"]
    scenario.advance(hours=2)
    body = {"reason": "她留到了最后", "check_out_at": scenario.row()["end"].isoformat()}
    service.request("POST", f"/attendances/{key}/correct", body, by=service.organiser_headers())
    merge_into_organiser(scenario)
    browser = browser_for(service, OTHER_ORGANISER, [("organiser", PATHS[COUNTY])], "en")
    assert "Somebody else vouches for" in main_text(browser.get(f"/organise/attendances/{key}"))
