"""A sign-in sheet is printed, signed on site and entered afterwards.

A county organiser acts, and three volunteers (李000 to 李002) are signed up. An entered row names a
sign-up, or has the ``written`` name, sex and age of somebody not on the list. ``enter_rows``
returns "done" or the problem type for each row; "tap-after-sending" means a time in the future.
"""

from datetime import datetime, timedelta
from io import BytesIO
from typing import Any

import pytest
from pypdf import PdfReader

from tests.integration.activities.browsers import main_text, organiser_browser
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import shift_fields
from tests.integration.activities.scenario import ShiftScenario

ROLES = [{"name": "引导", "places": 2}, {"name": "打扫", "places": 3}]


@pytest.fixture
def scenario(service: ActivitiesService) -> ShiftScenario:
    scenario = ShiftScenario(service, people=0, shifts=[shift_fields(service) | {"roles": ROLES}])
    roles = scenario.activity["shifts"][0]["roles"]
    for index, volunteer_id in enumerate(service.put_volunteers(3)):
        service.sign_up(scenario.shift_id, volunteer_id, roles[index % 2]["role_id"])
    service.publish_events()
    return scenario


def text_of(response: Any) -> str:
    assert (response.status_code, response.mimetype) == (200, "application/pdf"), response.text
    return "".join(page.extract_text() for page in PdfReader(BytesIO(response.data)).pages)


def print_sheet(scenario: ShiftScenario) -> str:
    return text_of(
        scenario.service.request(
            "GET", f"/shifts/{scenario.shift_id}/sheet", by=scenario.organiser_headers()
        )
    )


def enter_rows(scenario: ShiftScenario, *rows: Any) -> list[Any]:
    path = f"/shifts/{scenario.shift_id}/sheet"
    response = scenario.service.request(
        "POST", path, {"rows": list(rows)}, by=scenario.organiser_headers()
    )
    assert response.status_code == 200, response.json
    return [row["problem"] or row["outcome"] for row in response.json["rows"]]


def test_sheet_lists_each_role_and_has_a_signature_column(scenario: ShiftScenario) -> None:
    text = print_sheet(scenario)
    for expected_text in (
        "引导",
        "打扫",
        "签名",
        "李000",
        "李002",
        "名单以外",
        scenario.activity["title"],
    ):
        assert expected_text in text, expected_text
    assert "13800138000" not in text


def test_entered_sheet_records_attendance_with_its_times(scenario: ShiftScenario) -> None:
    service = scenario.service
    print_sheet(scenario)
    start = service.sign_ups()[0]["start"]
    service.clock.now = service.from_now(hours=54)
    ids = [row["_id"] for row in service.sign_ups()]

    def line(**overrides: Any) -> dict[str, Any]:
        times = {"came_at": start, "left_at": start.replace(hour=start.hour + 1)}
        return {
            name: t.isoformat() if isinstance(t, datetime) else t
            for name, t in (times | overrides).items()
        }

    rows = [
        line(sign_up_id=ids[0]),
        line(sign_up_id=ids[1], left_at=None),
        line(written="王桂花 女 62岁", role_id=scenario.role_id),
    ]
    assert enter_rows(scenario, *rows) == ["done"] * 3
    before = service.sign_ups()
    assert enter_rows(scenario, *rows) == ["done"] * 3, "a resubmission replays the first outcomes"
    assert service.sign_ups() == before
    recorded = [event["data"] for event in scenario.attendance_events()]
    assert [event["sign_up_id"] for event in recorded].count(ids[0]) == 1
    first = next(event for event in recorded if event["sign_up_id"] == ids[0])
    assert datetime.fromisoformat(first["check_in_at"]) == start


def test_organiser_can_record_attendance_only_up_to_the_day_of_a_death(
    scenario: ShiftScenario,
) -> None:
    """Both deaths are recorded after the shift. An offline upload takes the sheet's path."""
    service = scenario.service
    print_sheet(scenario)
    service.clock.now = service.from_now(hours=54)
    rows = service.sign_ups()[:2]
    start, end = rows[0]["start"], rows[0]["end"]
    day = start.astimezone(service.context.zone).date()

    def record_death(row: Any, days_before: int, revision: int) -> None:
        died_on = (day - timedelta(days=days_before)).isoformat()
        death = {"status": "left", "closed": "deceased", "died_on": died_on}
        service.put_volunteer(row["volunteer_id"], revision=revision, **death)

    record_death(rows[0], days_before=1, revision=5)
    record_death(rows[1], days_before=0, revision=5)
    times = {"came_at": start.isoformat(), "left_at": end.isoformat()}
    lines = [{"sign_up_id": row["_id"], **times} for row in rows]
    assert enter_rows(scenario, *lines) == ["dated-after-death", "done"]

    record_death(rows[1], days_before=1, revision=6)
    [recorded] = scenario.attendance_events()
    path = f"/attendances/{recorded['data']['attendance_id']}/correct"
    earlier = {"check_in_at": (start - timedelta(minutes=5)).isoformat()}
    for change, status in ((earlier, 409), ({"void": True}, 200)):
        body = {"reason": "记错了", **change}
        response = service.request("POST", path, body, by=scenario.organiser_headers())
        assert response.status_code == status, response.json


def test_sheet_must_be_printed_before_it_is_entered(scenario: ShiftScenario) -> None:
    row = {
        "sign_up_id": scenario.service.sign_ups()[0]["_id"],
        "came_at": scenario.service.from_now().isoformat(),
    }
    assert (
        scenario.service.request(
            "POST",
            f"/shifts/{scenario.shift_id}/sheet",
            {"rows": [row]},
            by=scenario.organiser_headers(),
        ).status_code
        == 409
    )


def test_organiser_prints_and_enters_the_sheet_on_the_pages(scenario: ShiftScenario) -> None:
    service = scenario.service
    browser = organiser_browser(service)
    page = browser.get(f"/onsite/{scenario.shift_id}/sheet")
    assert "签名" in main_text(page)
    service.clock.now = service.from_now(hours=51.5)
    form = browser.get(f"/onsite/{scenario.shift_id}/paper").forms["sheet"]
    for box in form.fields["signed"][:2]:
        box.checked = True
    form["more"] = "王桂花 女 62岁"
    preview = form.submit()
    assert not any(row["intervals"] for row in service.sign_ups())
    result_page = preview.forms["sheet"].submit()
    assert "已录入 3 人" in main_text(result_page), main_text(result_page)
    assert "已录入" in result_page.html.select_one(".item .badge").text
    assert sum(bool(row["intervals"]) for row in service.sign_ups()) == 3
    form = result_page.forms["sheet"]
    form.fields["signed"][0].checked = True
    complete = main_text(form.submit())
    assert "名单上的人都已录入" in complete
    assert "勾选" not in complete


def test_page_asks_again_about_a_namesake_added_since_the_question(
    scenario: ShiftScenario,
) -> None:
    service = scenario.service
    print_sheet(scenario)
    service.clock.now = service.from_now(hours=51.5)
    service.put_volunteer(name="王桂花")

    def answer_new(page: Any) -> Any:
        form = page.forms["sheet"]
        form["who.0"] = "new"
        return form

    def ask() -> Any:
        form = organiser_browser(service).get(f"/onsite/{scenario.shift_id}/paper").forms["sheet"]
        form["more"] = "王桂花 女 62岁"
        return answer_new(form.submit())

    first, second = ask(), ask()
    first.submit()
    again = second.submit()

    assert service.store.people.rows.count_documents({"name": "王桂花"}) == 2
    assert "已录入 1 人" in main_text(answer_new(again).submit())
    assert service.store.people.rows.count_documents({"name": "王桂花"}) == 3


@pytest.mark.parametrize("hours", [12, 14, 24])
def test_page_records_the_whole_of_a_long_shift(service: ActivitiesService, hours: int) -> None:
    shift = shift_fields(service)
    end = datetime.fromisoformat(shift["start"]) + timedelta(hours=hours)
    scenario = ShiftScenario(service, people=1, shifts=[shift | {"end": end.isoformat()}])
    print_sheet(scenario)
    service.clock.now = end + timedelta(minutes=5)
    form = organiser_browser(service).get(f"/onsite/{scenario.shift_id}/paper").forms["sheet"]
    form.fields["signed"][0].checked = True
    form.submit()
    [sign_up] = service.sign_ups()
    assert [interval["check_out_at"] for interval in sign_up["intervals"]] == [end]


def test_page_downloads_the_sheet_as_pdf(scenario: ShiftScenario) -> None:
    """The sheet includes a person without a phone."""
    body = {"people": [{"written": "王桂花 女 62岁"}], "word": "当面同意"}
    body["role_id"] = scenario.role_id
    path = f"/shifts/{scenario.shift_id}/entries"
    scenario.service.store.places.rows.update_many({}, {"$set": {"places": 9}})
    entered = scenario.service.request("POST", path, body, by=scenario.organiser_headers()).json[
        "rows"
    ][0]
    assert entered["outcome"] == "done", entered
    response = organiser_browser(scenario.service).get(f"/onsite/{scenario.shift_id}/sheet.pdf")
    assert response.content_type == "application/pdf"
    assert "签名" in "".join(p.extract_text() for p in PdfReader(BytesIO(response.body)).pages)


def test_a_line_with_an_impossible_time_records_nothing(scenario: ShiftScenario) -> None:
    service = scenario.service
    print_sheet(scenario)
    before = service.sign_ups()
    start = before[0]["start"]
    service.clock.now = start + timedelta(minutes=30)
    for hours, problem in ((1, "tap-after-sending"), (-0.1, "left-before-arrival")):
        times = {
            "came_at": start.isoformat(),
            "left_at": (start + timedelta(hours=hours)).isoformat(),
        }
        new = {"written": "王桂花 女 62", "role_id": scenario.role_id}
        assert (
            enter_rows(scenario, times | new, times | {"sign_up_id": before[0]["_id"]})
            == [problem] * 2
        )
    assert service.sign_ups() == before
    assert service.store.people.rows.find_one({"name": "王桂花"}) is None
