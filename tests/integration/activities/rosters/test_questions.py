"""The roster answers ordinary questions: no-shows, unconfirmed duty, towns, one woman's shifts."""

import csv
import io
from typing import Any
from urllib.parse import unquote

from services.activities.core.attendance.operations.after_shift import mark_no_shows
from tests.integration.activities.browsers import browser_for, main_text
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import (
    COUNTY,
    OTHER,
    PATHS,
    TOWN,
    shift_fields,
    shift_id_of,
)
from tests.integration.activities.scenario import ShiftScenario

READER = "0e" * 12
COORDINATOR = [("coordinator", PATHS[COUNTY])]


def names(page: Any) -> list[str]:
    return [cell.text.strip() for cell in page.html.select("tbody .person")]


def hold_last_months_shifts(service: ActivitiesService) -> None:
    """Let 王来 attend a shift that 李缺 misses, and give 周值 one that nobody has confirmed."""
    scenario = ShiftScenario(service, people=2)
    for key, name in zip(scenario.people, ("王来", "李缺"), strict=True):
        service.put_volunteer(key, name=name, revision=9)
    scenario.check_in(scenario.people[0])
    duty = service.publish_activity(shifts=[shift_fields(service)])
    service.sign_up(shift_id_of(duty), service.put_volunteer(name="周值"))
    service.clock.advance(days=20)
    mark_no_shows(context=service.context)


def test_last_months_no_shows_leave_out_unconfirmed_duty_and_say_so(
    service: ActivitiesService,
) -> None:
    hold_last_months_shifts(service)
    browser = browser_for(service, READER, COORDINATOR)
    page = browser.get("/office/rosters").click("上月缺席")
    assert names(page) == names(browser.get("/office/rosters?preset=no_shows")) == ["李缺"]
    assert "另有1人次的考勤还未确认" in main_text(page)
    waiting = page.click("查看待确认的")
    assert names(waiting) == ["周值"]
    assert "未签到" not in waiting.html.tbody.text
    assert names(browser.get("/office/rosters?presence=absent")) == ["李缺"]
    assert names(page.click("上月到场")) == ["王来"]
    name = unquote(page.click("导出 Excel").headers["Content-Disposition"])
    assert "花名册-2026年11月-缺席.xlsx" in name
    assert "roster-2026-11-no-show.xlsx" in name
    everywhere = browser_for(service, READER, [("administrator", "/")])
    assert everywhere.get("/office/rosters?preset=no_shows").status_code == 200


def test_the_apis_absent_still_means_never_checked_in(service: ActivitiesService) -> None:
    hold_last_months_shifts(service)
    headers = service.organiser_headers()
    answer = service.request("GET", "/rosters?presence=absent", by=headers).json
    assert {row["name"] for row in answer["items"]} == {"李缺", "周值"}


def test_a_villagers_town_is_on_screen_and_last_in_the_export(service: ActivitiesService) -> None:
    village = "5a" * 12
    home = {"organisation_id": village, "organisation_path": f"{PATHS[TOWN]}{village}/"}
    service.put_organisation(TOWN, name="青禾镇", level="town", revision=9)
    activity = service.publish_activity(organisation_id=COUNTY)
    service.sign_up(shift_id_of(activity), service.put_volunteer(**home))
    page = browser_for(service, READER, COORDINATOR).get("/office/rosters?show=1")
    assert "青禾镇" in page.html.tbody.text
    head, row = csv.reader(io.StringIO(page.click("导出 CSV").body.decode("utf-8-sig")))
    assert (head[-1], row[-1]) == ("所属镇街", "青禾镇")


def test_only_her_coordinators_see_her_shifts_with_other_hosts(service: ActivitiesService) -> None:
    mei = service.put_volunteer(organisation_id=TOWN, organisation_path=PATHS[TOWN])
    for hours, host in ((50, TOWN), (100, COUNTY)):
        shifts = [shift_fields(service, hours=hours)]
        activity = service.publish_activity(organisation_id=host, shifts=shifts)
        service.sign_up(shift_id_of(activity), mei)
    coordinator = browser_for(service, READER, [("coordinator", PATHS[TOWN])])
    profile = coordinator.get(f"/activities/parts/people/{mei}")
    history = profile.click("查看全部并导出")
    assert len(history.html.select("tbody tr")) == 2
    person = service.store.people.get(mei)
    assert person["name"] not in history.html.tbody.text
    assert main_text(history).count(person["phone"][-4:]) == 1
    assert history.html.select(".stat-value") == profile.html.select(".stat-value")
    assert len(history.click("导出 CSV").body.splitlines()) == 3

    url = f"/office/rosters?volunteer_id={mei}"
    own = browser_for(service, READER, [("organiser", PATHS[TOWN])]).get(url)
    assert len(own.html.select("tbody tr")) == 1
    assert "只有您管理范围内的活动" in main_text(own)
    outsider = browser_for(service, READER, [("coordinator", PATHS[OTHER])])
    assert not outsider.get(url).html.select("tbody tr")
    number = service.store.people.get(mei)["number"]
    file = outsider.get(f"/office/rosters/export.csv?volunteer_id={mei}")
    assert number not in file.headers["Content-Disposition"]
    assert browser_for(service, READER).get(url, status="*").status_code == 403
