"""The volunteer's check-in pages: QR code, six digits and location.

A ``ShiftScenario`` is a published activity with the volunteers ``people`` signed up, and the clock
at the start of its shift (by default 10:00–12:00 on 2026-11-23). ``scenario.row(n)`` is volunteer
n's stored sign-up. ``scenario.code()`` is the rotating code that an organiser displays, as a QR URL
and six digits. Volunteers type the digits at /c. A sign-up's ``open`` is its current check-in.
"""

from datetime import timedelta
from typing import Any

from tests.integration.activities.browsers import browser_for, form_posting_to, main_text
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import shift_fields
from tests.integration.activities.scenario import ShiftScenario


def scan(scenario: ShiftScenario, browser: Any) -> Any:
    """Open the URL of the QR code that is currently displayed."""
    return browser.get(scenario.code()["url"].removeprefix("http://kindhours.test"))


def test_volunteer_scans_in_and_out_and_sees_the_minutes(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service)
    browser = browser_for(service, scenario.people[0])
    page = scan(scenario, browser)
    assert scenario.row()["open"] is None  # opening the page does not check in
    assert page.html.select("footer a[href='/guide/check-in']")
    inside = form_posting_to(page, "/in").submit().follow()
    assert scenario.row()["open"]["by"] == "qr"
    assert "签到成功" in main_text(inside)
    scenario.advance(minutes=95)
    again = scan(scenario, browser)
    assert "已签到，自 10:00" in main_text(again)
    out = form_posting_to(again, "/out").submit().follow()
    assert scenario.row()["open"] is None
    assert "1小时35分" in main_text(out)
    assert out.html.find("main").find("a", href="/hours")
    past = browser.get(f"/my/shifts/{scenario.sign_up_ids[0]}")
    assert "已参加" in main_text(past)
    assert "1小时35分" in main_text(past)
    assert "合计" not in main_text(past), "one attendance needs no total"


def test_form_sends_the_device_id_when_there_is_one(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service)
    marked, plain = (browser_for(service, person_id) for person_id in scenario.people[:2])
    form = form_posting_to(scan(scenario, marked), "/in")
    form["device"] = "0123456789abcdef"
    form.submit().follow()
    form_posting_to(scan(scenario, plain), "/in").submit().follow()
    assert scenario.row(0)["open"]["device"]
    assert "device" not in scenario.row(1)["open"]
    assert "device.js" in scan(scenario, plain).text


def test_anonymous_scan_redirects_to_sign_in_and_back(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service)
    path = scenario.code()["url"].removeprefix("http://kindhours.test")
    assert browser_for(service).get(path).location.count(f"/sign-in?next={path}%3Fticket") == 1
    scenario.advance(seconds=61)
    assert browser_for(service).get(path).location.endswith(f"/sign-in?next={path}")


def test_expired_code_asks_for_a_new_scan(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service)
    browser = browser_for(service, scenario.people[0])
    path = scenario.code()["url"].removeprefix("http://kindhours.test")
    page = browser.get(path)
    scenario.advance(seconds=61)
    late = form_posting_to(page, "/in").submit(status=409)
    assert "请重新扫描屏幕上的二维码" in main_text(late)
    assert scenario.row()["open"] is None
    looked = browser.get(path, status=409)
    assert "截图无效" in main_text(looked)
    assert looked.forms == {}
    assert "这不是有效的签到码" in main_text(browser.get("/c/" + "x" * 39, status=409))


def test_check_out_keeps_the_time_of_its_scan(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service, people=1)
    browser = browser_for(service, scenario.people[0])
    scenario.check_in(scenario.people[0])
    scenario.advance(minutes=40)
    scanned_at = service.clock.now
    form = form_posting_to(scan(scenario, browser), "/out")
    other_tab = form_posting_to(scan(scenario, browser), "/out")
    scenario.advance(minutes=5)
    for _ in range(2):
        form.submit(status=303)
    assert [row["check_out_at"] for row in scenario.row()["intervals"]] == [scanned_at]
    scenario.check_in(scenario.people[0])
    other_tab.submit(status=409)
    assert scenario.row()["open"]


def test_digits_check_in_without_choosing_a_shift(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service)
    browser = browser_for(service, scenario.people[0])
    page = browser.get("/c")
    assert scenario.activity["title"] in main_text(page)
    form = form_posting_to(page, "/c/in")
    assert form["digits"].attrs["inputmode"] == "numeric"
    digits = scenario.code()["digits"]
    form["digits"] = f"{digits[:3]} {digits[3:]}"
    assert "您已签到" in main_text(form.submit().follow())
    assert scenario.row()["open"]["by"] == "code"
    scenario.advance(minutes=60)
    out = form_posting_to(browser.get("/c"), "/c/out")
    out["digits"] = scenario.code()["digits"]
    assert "1小时" in main_text(out.submit().follow())


def test_wrong_digits_show_an_error_and_lead_to_a_lockout(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service)
    browser = browser_for(service, scenario.people[0])
    wrong = f"{(int(scenario.code()['digits']) + 1) % 10**6:06}"
    statuses = []
    for _ in range(6):
        form = form_posting_to(browser.get("/c"), "/c/in")
        form["digits"] = wrong
        page = form.submit(expect_errors=True)
        statuses.append(page.status_int)
    assert statuses == [409, 409, 409, 409, 429, 429]
    assert "请在" in main_text(page)
    form = form_posting_to(browser.get("/c"), "/c/in")
    form["digits"] = "12"
    short = form.submit(status=422)
    assert short.html.find(id="e-digits").get_text() == "请输入6位数字。"


def test_the_page_offers_the_next_shift_beside_the_one_already_left(
    service: ActivitiesService,
) -> None:
    scenario = ShiftScenario(service, people=1)
    following = service.publish_activity(title="下一场", shifts=[shift_fields(service, 2, 2)])
    service.sign_up(following["shifts"][0]["shift_id"], scenario.people[0])
    scenario.check_in(scenario.people[0])
    scenario.advance(minutes=100)
    scenario.check_out(scenario.people[0])
    page = browser_for(service, scenario.people[0]).get("/c").click(href="shift_id")
    assert "下一场" in page.html.select_one(".hero").text


def test_digits_select_between_two_shifts_and_the_lockout_covers_both(
    service: ActivitiesService,
) -> None:
    shifts = [shift_fields(service, 49, 2, 3), shift_fields(service, 51, 2, 3)]
    scenario = ShiftScenario(service, shifts=shifts)
    later = scenario.activity["shifts"][1]["shift_id"]
    scenario.advance(minutes=90)
    browser = browser_for(service, scenario.people[0])
    form = form_posting_to(browser.get("/c"), "/c/in")
    form["digits"] = scenario.code(later)["digits"]
    form.submit().follow()
    assert [row["shift_id"] for row in service.sign_ups() if row["open"]] == [later]
    guesser = browser_for(service, scenario.people[1])
    good = scenario.code(later)["digits"]
    taken = {good, scenario.code()["digits"]}
    wrong = next(digits for digits in map("{:06}".format, range(9)) if digits not in taken)
    for _ in range(5):
        form = form_posting_to(guesser.get("/c"), "/c/in")
        form["digits"] = wrong
        form.submit(expect_errors=True)
    form = form_posting_to(guesser.get("/c"), "/c/in")
    form["digits"] = good
    assert form.submit(expect_errors=True).status_int == 429


def test_page_shows_the_refusal_instead_of_a_button(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service)
    scenario.advance(hours=2, minutes=1)
    stranger = scan(scenario, browser_for(service, service.put_volunteer()))
    assert "现在不能签到" in main_text(stranger)
    assert stranger.forms == {}
    late = scan(scenario, browser_for(service, scenario.people[0]))
    assert "不能再签到" in main_text(late)
    assert late.forms == {}


def test_page_names_the_next_shift_when_none_is_open(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service)
    service.clock.now -= timedelta(hours=5)
    page = browser_for(service, scenario.people[0]).get("/c")
    assert "签到开放时间： 11月23日 周一 09:00" in main_text(page)
    service.store.sign_ups.rows.update_one(
        {"_id": scenario.sign_up_ids[1]}, {"$set": {"status": "waitlisted", "queue": 1}}
    )
    assert "候补中" in main_text(browser_for(service, scenario.people[1]).get("/c"))
    nothing = browser_for(service, service.put_volunteer()).get("/c")
    assert form_posting_to(nothing, "/c/in")
    browser_for(service, scenario.people[0]).get(
        f"/c/attendances/{scenario.sign_up_ids[0]}", status=409
    )


def test_finished_shift_is_replaced_by_the_next(service: ActivitiesService) -> None:
    shifts = [shift_fields(service, 49, 2, 3), shift_fields(service, 51, 2, 3)]
    scenario = ShiftScenario(service, shifts=shifts)
    scenario.advance(hours=2, minutes=5)
    page = browser_for(service, scenario.people[0]).get("/c")
    assert "11月23日 周一 12:00" in main_text(page)
    assert form_posting_to(page, "/c/in")


def test_cross_site_form_cannot_check_in(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service)
    browser = browser_for(service, scenario.people[0])
    path = scenario.code()["url"].removeprefix("http://kindhours.test")
    browser.post(f"{path}/in", {"token": path[3:], "csrf": "forged"}, status=403)
    form = form_posting_to(scan(scenario, browser), "/in")
    form.submit(headers={"Origin": "http://elsewhere.test"}, status=403)
    assert scenario.row()["open"] is None


def test_check_in_and_out_by_location_where_the_activity_allows_it(
    service: ActivitiesService,
) -> None:
    scenario = ShiftScenario(service)
    browser = browser_for(service, scenario.people[0])
    assert "定位签到" not in browser.get("/c").text
    venue = {
        "check_in": {"location": True, "radius": 200},
        "point": {"type": "Point", "coordinates": [114.5149, 38.0428]},
    }
    service.store.activities.rows.update_one({"_id": scenario.activity_id}, {"$set": venue})

    def send(latitude: str, status: int) -> Any:
        form = browser.get("/c").forms["f-latitude"]
        form["latitude"], form["longitude"], form["accuracy"] = latitude, "114.5149", "20"
        return form.submit(status=status)

    assert "约1112米" in main_text(send("38.0528", 409))
    send("nan", 422)
    assert scenario.row()["open"] is None
    send("38.0429", 303)
    assert scenario.row()["open"]["by"] == "location"
    scenario.advance(minutes=95)
    assert "1小时35分" in main_text(send("38.0429", 303).follow())
