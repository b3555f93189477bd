"""A duty's record, and the days that appear and close by themselves."""

from datetime import UTC, datetime
from io import BytesIO
from zipfile import ZipFile

import pytest
from python_calamine import CalamineWorkbook

from services.activities.core.closing.operations.closing import end_activities
from services.activities.staffing.duties.operations.days import keep_duties
from services.registers.core.figures.domain.activity_rows import activity_rows
from tests.integration.activities.browsers import main_text, organiser_browser
from tests.integration.activities.duties.office import DUTY, JANUARY, DutyOffice
from tests.integration.activities.kiosks.builders import VENUE, add_kiosk, issue_code, pair
from tests.integration.activities.samples import COUNTY, ORGANISER, OTHER, PATHS, problem_type


def test_days_appear_ahead_once_and_close_by_themselves(service):
    duty = DutyOffice(service)
    days = service.store.database["activities"]
    assert days.count_documents({}) == 4 + 13

    service.clock.advance(days=10)
    for _ in range(2):
        end_activities(context=service.context)
        keep_duties(context=service.context)

    assert days.count_documents({}) == 4 + 13 + 12
    assert 1 not in duty.shifts(JANUARY)  # New Year's Day
    closed = days.distinct("duty_day", {"status": "closed"})
    assert closed == ["2026-11-23", "2026-11-25", "2026-11-27"]
    assert days.distinct("duty_day", {"is_folded": False}) == ["2026-12-02"]


def test_a_duty_can_run_on_holidays(service):
    assert 1 in DutyOffice(service, on_holidays=True).shifts(JANUARY)


def test_lists_and_search_show_a_duty_once(service):
    DutyOffice(service)
    browser = organiser_browser(service)

    assert len(service.request("GET", "/activities").json["items"]) == 1
    for url in ("/organise?all=1", "/activities", "/office/schedule/duties"):
        assert main_text(browser.get(url)).count(DUTY["title"]) == 1, url


def test_an_edit_moves_and_cancels_shifts_with_one_message_each(service):
    duty, mei = DutyOffice(service), service.put_volunteer()
    duty.assign(2, mei, "weekly")
    duty.assign(4, mei)
    duty.act("confirm", {})
    duty.messages()

    times = [{"start": "10:00", "end": "12:00"}]
    duty.ok("PATCH", "", {"weekdays": ["tue", "wed"], "times": times})

    [message] = duty.messages()
    assert (len(message["changed"]), len(message["removed"])) == (5, 1)
    assert list(duty.shifts())[:4] == [1, 2, 8, 9]
    assert duty.days_of(mei, "confirmed") == [2, 9, 16, 23, 30]
    accepted = [row for row in service.sign_ups() if row["status"] == "accepted"]
    assert [row["start"].hour for row in accepted] == [2] * 5


def test_ending_a_duty_cancels_later_shifts_and_creates_no_more(service):
    duty, mei = DutyOffice(service), service.put_volunteer()
    duty.assign(2, mei, "weekly")
    duty.act("confirm", {})
    duty.messages()

    duty.ok("POST", "/end")

    assert [len(message["removed"]) for message in duty.messages()] == [5]
    assert {row["status"] for row in service.sign_ups()} == {"cancelled"}
    assert duty.shifts() == duty.shifts(JANUARY) == {}


@pytest.mark.parametrize(
    ("fields", "problem"),
    [
        ({"times": [{"start": "11:00", "end": "09:00"}]}, "duty-time-unlikely"),
        ({"times": [{"start": "09:00", "end": "09:00"}]}, "duty-time-unlikely"),
        ({"times": [*DUTY["times"], {"start": "11:00", "end": "13:00"}]}, "duty-times-overlap"),
        ({"address": ""}, "duty-address-missing"),
        ({"place_id": VENUE}, "unknown-case"),
        ({"ends_on": "2026-11-01"}, "duty-ends-early"),
        ({"starts_on": "2030-01-01"}, "duty-starts-late"),
    ],
)
def test_an_impossible_duty_is_refused_and_writes_nothing(service, fields, problem):
    by = service.organiser_headers()
    response = service.request("POST", "/schedule/duties", DUTY | fields, by=by)

    assert problem_type(response) == problem
    assert service.store.database["activities"].count_documents({}) == 0


def test_only_the_hosts_organisers_reach_a_duty(service):
    duty, stranger = DutyOffice(service), service.put_volunteer()
    elsewhere = service.bearer(stranger, [("organiser", PATHS[OTHER])])
    outsider = service.put_volunteer(organisation_id=OTHER, organisation_path=PATHS[OTHER])

    for by in (stranger, elsewhere):
        for path in ("", "/people", "/months/2026-12"):
            assert service.request("GET", duty.path + path, by=by).status_code == 403
        assert service.request("POST", f"{duty.path}/months/2026-12/fill", by=by).status_code == 403
    refused = duty.call("POST", "/months/2026-12/assignments", duty.seat(2, outsider))
    assert problem_type(refused) == "unknown-person"

    duty.assign(2, stranger)
    in_charge = service.request("GET", f"{duty.path}/months/2026-12", by=ORGANISER).json
    assert in_charge["shifts"][0]["people"] == []  # without her role she sees no draft


def test_a_day_reports_the_shifts_that_somebody_attended(service):
    duty, mei = DutyOffice(service), service.put_volunteer()
    shift = duty.shifts()[2]
    duty.assign(2, mei)
    duty.act("confirm", {})
    service.publish_events()
    service.clock.now = datetime.fromisoformat(shift["start"])
    body, by = {"rows": [{"volunteer_id": mei, "action": "in"}]}, service.organiser_headers()
    service.request("POST", f"/shifts/{shift['shift_id']}/roll-call", body, by=by)
    service.clock.advance(hours=2)
    body["rows"][0]["action"] = "out"
    service.request("POST", f"/shifts/{shift['shift_id']}/roll-call", body, by=by)

    service.consume(service.publish_events())

    [event] = service.publish_and_consume()
    assert event["data"]["staffed_shift_ids"] == [shift["shift_id"]]
    rows = activity_rows(event["data"], event["time"], UTC)
    assert [row["_id"] for row in rows] == [shift["shift_id"]]
    assert activity_rows(event["data"] | {"staffed_shift_ids": []}, event["time"], UTC) == []


def test_move_out_has_the_settings_and_people_but_no_unattended_day(service):
    duty, mei = DutyOffice(service, ends_on="2026-11-25"), service.put_volunteer(name="李梅")
    duty.ok("POST", "/people", {"volunteer_ids": [mei]})
    duty.ok("POST", "/leave", {"volunteer_id": mei, "first_day": "2026-11-25"})
    service.clock.advance(days=3)
    by = service.bearer(ORGANISER, [("coordinator", PATHS[COUNTY])])

    response = service.request("GET", f"/exports/activities?organisation_id={COUNTY}", by=by)

    archive = ZipFile(BytesIO(response.data))
    duties, people, days = (
        CalamineWorkbook.from_filelike(BytesIO(archive.read(name)))
        .get_sheet_by_index(0)
        .to_python()
        for name in ("records/duties.xlsx", "records/duty-people.xlsx", "activities.xlsx")
    )
    assert duties[1][2:6] == [DUTY["address"], "周一 周三 周五", "09:00-11:30", 2]
    assert len(days) == 2  # the headings, and the coming Wednesday
    assert {(row[2][:2], row[3], row[6]) for row in people[1:]} == {
        ("李梅", "值班人员", ""),
        ("李梅", "请假", "2026-11-25"),
    }


def test_the_kiosk_of_its_venue_serves_a_duty(service):
    duty, mei = DutyOffice(service), service.put_volunteer()
    duty.assign(2, mei)
    duty.act("confirm", {})
    browser, url = organiser_browser(service), f"/office{duty.path}/edit"
    assert "place_id" not in browser.get(url).forms["duty"].fields
    token = pair(service, add_kiosk(service)).json["token"]

    form = browser.get(url).forms["duty"]
    form["place_id"] = VENUE
    form.submit().forms["duty"].submit("fingerprint", status=303)  # her location changes

    for office in (duty, DutyOffice(service, place_id=VENUE, address="", ends_on="2026-11-25")):
        assert office.ok("GET", "").items() >= {("place_id", VENUE), ("address", "村委会二楼")}
    service.clock.now = datetime.fromisoformat(duty.shifts()[2]["start"])
    body = {"token": token, "code": issue_code(service, mei)}
    assert service.request("POST", "/kiosks/scans", body).json["action"] == "in"
