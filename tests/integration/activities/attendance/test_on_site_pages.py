"""The on-site pages without JavaScript: who may open them, the code screen and personal codes.

A ``ShiftScenario`` is a published activity with the volunteers ``people`` signed up, and the clock
at the start of its shift (by default 10:00–12:00 on 2026-11-23). ``scenario.row(n)`` is volunteer
n's stored sign-up. Its volunteers are named 李000, 李001 and so on. ``staff_browser`` is a county
organiser. ORGANISER is the activity's person in charge, who needs no role to manage it.
A personal code is a volunteer's daily QR code.
"""

from datetime import timedelta

import pytest

from services.activities.on_site.offline_roll_call.domain.personal_codes import hash_code
from services.activities.on_site.offline_roll_call.operations.download import personal_codes
from tests.integration.activities.attendance.on_site_pages_helpers import onsite_path, staff_browser
from tests.integration.activities.browsers import (
    browser_for,
    form_posting_to,
    main_text,
    organiser_browser,
)
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import (
    ORGANISER,
    OTHER,
    PATHS,
    volunteer_state,
)
from tests.integration.activities.scenario import ShiftScenario

pytestmark = pytest.mark.slow

PAGES = ("", "/screen", "/list", "/offline", "/now", "/screen/now", "/screen/code.svg")


@pytest.mark.parametrize("suffix", PAGES)
def test_only_the_activitys_organisers_can_open_the_page(
    service: ActivitiesService, suffix: str
) -> None:
    scenario = ShiftScenario(service, people=1)
    assert staff_browser(service).get(onsite_path(scenario, suffix)).status_int == 200
    assert (
        browser_for(service, ORGANISER).get(onsite_path(scenario, suffix)).status_int == 200
    )  # in charge, no role
    for stranger in (
        browser_for(service, scenario.people[0]),
        browser_for(service, "0f" * 12, [("administrator", PATHS[OTHER])]),
    ):
        assert stranger.get(onsite_path(scenario, suffix), status=403).status_int == 403
    assert "/sign-in?next=" in browser_for(service).get(onsite_path(scenario, suffix)).location
    assert staff_browser(service).get(f"/onsite/{'0' * 24}{suffix}", status=404)


def test_screen_counts_expected_present_and_departed_volunteers(
    service: ActivitiesService,
) -> None:
    scenario = ShiftScenario(service, people=3)
    scenario.check_in(scenario.people[0])
    scenario.check_in(scenario.people[1])
    scenario.advance(minutes=5)
    scenario.check_out(scenario.people[1])
    assert staff_browser(service).get(onsite_path(scenario, "/now")).json == {
        "counts": {"expected": 3, "there": 1, "left": 1},
        "waiting": 0,
    }


def test_screen_rotates_the_code_by_server_time(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service, people=1)
    page = staff_browser(service).get(onsite_path(scenario, "/screen"))
    digits = page.html.find(class_="digits").get_text().replace(" ", "")
    refresh = page.html.find("noscript").find("meta")
    assert int(refresh["content"]) <= 30
    first = staff_browser(service).get(page.html.find("img", class_="code")["src"])
    assert first.content_type == "image/svg+xml"
    screen = staff_browser(service).get(onsite_path(scenario, "/screen/now")).json
    assert screen["digits"].replace(" ", "") == digits
    assert 0 < screen["left"] <= 30_000
    scenario.advance(milliseconds=screen["left"])
    again = staff_browser(service).get(onsite_path(scenario, "/screen/now")).json
    assert again["digits"] != screen["digits"]
    assert again["picture"] != screen["picture"]
    assert staff_browser(service).get(again["picture"]).body != first.body
    body = {"shift_id": scenario.shift_id, "digits": again["digits"]}
    assert service.request("POST", "/check-ins", body, by=scenario.people[0]).status_code == 200


def test_personal_code_is_valid_for_today_and_matches_the_roster(
    service: ActivitiesService,
) -> None:
    scenario = ShiftScenario(service, people=1)
    browser = browser_for(service, scenario.people[0])
    page = browser.get("/my/code")
    assert "李000" in main_text(page)
    assert browser.get("/my/code/today.svg").content_type == "image/svg+xml"
    codes, now = personal_codes(service.activity_settings), service.clock.now
    code = codes.generate(scenario.people[0], now.astimezone(service.activity_settings.zone).date())
    assert codes.read(code, now) == scenario.people[0]
    row = scenario.row()
    marks = codes.daily_hashes(scenario.people[0], row["opens_at"], row["closes_at"])
    assert hash_code(code) in marks
    assert hash_code(code) not in codes.daily_hashes(
        scenario.people[0],
        row["opens_at"] + timedelta(days=1),
        row["closes_at"] + timedelta(days=1),
    )
    assert "/sign-in" in browser_for(service).get("/my/code").location


@pytest.mark.parametrize("suffix", ["", "/screen", "/offline"])
def test_stored_text_is_escaped_in_both_languages(service: ActivitiesService, suffix: str) -> None:
    evil = "<script>alert(1)</script>"
    scenario = ShiftScenario(service, people=1, title=evil, address=evil)
    state = volunteer_state(scenario.people[0], name=evil, revision=2)
    service.store.sign_ups.rows.update_many({}, {"$set": {"name": evil, "role": evil}})
    service.put_volunteer(**{k: state[k] for k in ("volunteer_id", "name", "revision")})
    for language in ("zh", "en"):
        page = staff_browser(service, language=language).get(onsite_path(scenario, suffix))
        assert evil not in page.text
        assert "alert(1)" in page.text


def test_volunteer_sees_a_wrong_code_reported_once_at_its_field(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service, people=1)
    form = form_posting_to(browser_for(service, scenario.people[0]).get("/c"), "/c/in")
    form["digits"] = f"{(int(scenario.code()['digits']) + 1) % 10**6:06}"
    page = form.submit(expect_errors=True)
    assert main_text(page).count("这组数字用不了") == 1
    assert page.html.select("#trouble #f-digits")


def test_organiser_sees_on_now_only_from_the_start(service: ActivitiesService) -> None:
    row = ShiftScenario(service, people=1).row()
    for now, label in ((row["opens_at"], "签到已开放"), (row["start"], "正在进行")):
        service.clock.now = now
        page = organiser_browser(service).get(f"/organise/{row['activity_id']}")
        assert page.html.select_one(".page-title .badge").text.strip() == label
