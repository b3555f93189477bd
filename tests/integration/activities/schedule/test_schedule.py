"""The schedule's API and pages. TOWN lies within COUNTY, and OTHER is unrelated.

``shift_fields`` builds a shift that starts in 49 hours. The ``looks`` collection is the access log.
"""

from datetime import datetime, time, timedelta
from typing import Any
from urllib.parse import urlencode

import pytest

from services.activities.staffing.schedule import operations, views
from tests.integration.activities.browsers import (
    browser_for,
    form_posting_to,
    main_text,
    organiser_browser,
)
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import (
    COUNTY,
    ORGANISER,
    OTHER,
    PATHS,
    TOWN,
    problem_type,
    role_id_of,
    shift_fields,
    shift_id_of,
)


def get_schedule(service: ActivitiesService, by: Any = None, days: int = 7, **filters: str) -> Any:
    period = {"from": service.clock().isoformat(), "to": service.from_now(days=days).isoformat()}
    path = f"/schedule?{urlencode(period | filters)}"
    return service.request("GET", path, by=by or service.organiser_headers())


def titles(response: Any) -> set[str]:
    return {row["title"] for row in response.json["items"]}


def texts(page: Any, selector: str) -> list[str]:
    return [" ".join(element.get_text(" ").split()) for element in page.html.select(selector)]


def axis_and_bar(page: Any) -> tuple[str, str, str, str]:
    """Return the day's first and last hour, and the start and width of its first bar."""
    ticks = texts(page, ".day-axis text")
    bar = page.html.select_one(".shift-bar rect")
    return ticks[0], ticks[-1], bar["x"], bar["width"]


def local_day(service: ActivitiesService, hours: int = 49) -> Any:
    return service.from_now(hours=hours).astimezone(service.context.zone).date()


def test_surplus_in_one_role_does_not_fill_another(service: ActivitiesService) -> None:
    roles = [{"name": "引导", "places": 5, "minimum": 1}, {"name": "急救", "places": 2}]
    activity = service.publish_activity(shifts=[shift_fields(service, roles=roles)])
    for person in service.put_volunteers(3):
        service.sign_up(shift_id_of(activity), person, role_id_of(activity))
    [shift] = get_schedule(service).json["items"]
    numbers = [shift["staffing"][name] for name in ("needed", "filled", "missing", "accepted")]
    assert (shift["state"], numbers) == ("short", [3, 1, 2, 3])


def test_only_an_open_upcoming_shift_is_short(service: ActivitiesService) -> None:
    service.publish_activity(title="short")
    service.create_draft(title="draft")
    service.post_action(service.publish_activity(title="cancelled"), "cancel", {"reason": "台风"})
    service.publish_activity(title="not_open", opens_at=service.from_now(hours=30).isoformat())
    service.publish_activity(title="running", shifts=[shift_fields(service, hours=1)])
    seats = [{"name": "学员", "places": 30, "gives": "training"}]
    service.publish_activity(title="staffed", shifts=[shift_fields(service, roles=seats)])
    service.clock.advance(hours=2)
    rows = get_schedule(service).json["items"]
    assert [row["state"] for row in rows] == [row["title"] for row in rows]
    assert len(rows) == 6
    assert titles(get_schedule(service, short="true")) == {"short"}


def test_users_see_the_shifts_whose_rosters_they_may_read(service: ActivitiesService) -> None:
    leader = service.put_volunteer()
    activities = [
        service.publish_activity(title="town"),
        service.publish_activity(title="county", organisation_id=COUNTY),
        service.publish_activity(title="led", organisation_id=COUNTY, person_in_charge_id=leader),
    ]
    for caller, expected in (
        (service.bearer(leader), {"led"}),
        (service.bearer(leader, [("organiser", PATHS[TOWN])]), {"town", "led"}),
        (service.bearer("0f" * 12, [("administrator", PATHS[OTHER])]), set()),
    ):
        readable = {
            row["title"]
            for row in activities
            if service.request(
                "GET", f"/rosters?shift_id={shift_id_of(row)}", by=caller
            ).status_code
            == 200
        }
        assert titles(get_schedule(service, caller)) == readable == expected
    browser = browser_for(service, leader, [("organiser", PATHS[TOWN])])
    page = browser.get(f"/office/schedule?date={local_day(service)}")
    assert sorted(texts(page, ".schedule-grid .shift b")) == ["led", "town"]
    page = browser.get(f"/office/schedule?shift={shift_id_of(activities[1])}", status=403)
    assert "county" not in main_text(page)
    browser.get(f"/office/schedule/sheet?organisation_id={COUNTY}", status=403)


def test_long_periods_and_invalid_dates_are_refused(
    service: ActivitiesService, monkeypatch: pytest.MonkeyPatch
) -> None:
    for days in (43, 0, -1):
        assert problem_type(get_schedule(service, days=days)) == "period-invalid"
    browser = organiser_browser(service)
    for text in ("2026-02-30", "9999-12-31", "0001-01-01"):
        assert "日期无效" in browser.get(f"/office/schedule/month?date={text}", status=422)
    monkeypatch.setattr(views, "MAX_SHIFTS", 1)
    service.publish_activity(shifts=[shift_fields(service), shift_fields(service, hours=60)])
    answer = get_schedule(service, days=42).json
    assert (len(answer["items"]), answer["complete"]) == (1, False)


def test_rows_lead_from_towns_to_villages_and_tabs_keep_the_filter(
    service: ActivitiesService,
) -> None:
    village = "c3" * 12
    service.put_organisation(village, name="河西村", path=f"{PATHS[TOWN]}{village}/")
    service.publish_activity(organisation_id=village)
    service.publish_activity(organisation_id=COUNTY, title="县里的")
    page = organiser_browser(service).get(f"/office/schedule?date={local_day(service)}")
    assert texts(page, "tbody th") == ["妇联c0 （本级）", "妇联c1"]
    page = page.click("妇联c1")
    assert texts(page, "tbody th") == ["河西村"]
    assert texts(page.click("^日$"), ".shift b") == ["重阳节敬老"]


def test_night_shift_appears_on_both_days_and_holidays_are_marked(
    service: ActivitiesService,
) -> None:
    day = local_day(service)
    start = datetime.combine(day, time(22), service.context.zone)
    times = {"start": start.isoformat(), "end": (start + timedelta(hours=8)).isoformat()}
    service.publish_activity(shifts=[shift_fields(service, **times)])
    browser = organiser_browser(service, "en")
    page = browser.get(f"/office/schedule/day?date={day}")
    assert texts(page, ".shift :is(b, .shift-hours, .staffing)") == [
        "重阳节敬老",
        "22:00–06:00 next day",
        "0/1 1 short",
    ]
    assert axis_and_bar(page) == ("8:00", "24:00", "87.5%", "12.5%")
    page = browser.get(f"/office/schedule/day?date={day + timedelta(days=1)}")
    assert f"{day.day} {day:%b} 22:00–06:00" in texts(page, ".shift")[0]
    assert axis_and_bar(page) == ("0:00", "18:00", "0.0%", "33.33%")
    for text, marks in (
        ("2026-10-01", ["Holiday"]),
        ("2026-10-10", ["Workday"]),
        ("2026-10-12", []),
    ):
        assert texts(browser.get(f"/office/schedule/day?date={text}"), "main .badge") == marks


def test_the_day_names_the_accepted_people_and_logs_the_read(
    service: ActivitiesService, monkeypatch: pytest.MonkeyPatch
) -> None:
    activity = service.publish_activity(shifts=[shift_fields(service, places=2)])
    for name in ("周兰", "白梅", "候补者"):
        service.sign_up(shift_id_of(activity), service.put_volunteer(name=name))
    browser = organiser_browser(service)
    url = f"/office/schedule/day?date={local_day(service)}"
    assert sorted(texts(browser.get(url), ".shift-names > span")) == ["周兰", "白梅"]
    for limit in ("MAX_NAMES_PER_SHIFT", "MAX_DAY_NAMES"):
        with monkeypatch.context() as patch:
            patch.setattr(operations, limit, 1)
            assert not texts(browser.get(url), ".shift-names")
    [entry] = service.store.database["looks"].find()
    assert (entry["filter"]["list"], entry["form"], entry["rows"]) == ("day_schedule", "page", 2)


def test_organiser_accepts_invites_and_writes_and_returns_to_the_panel(
    service: ActivitiesService,
) -> None:
    shifts = [shift_fields(service, hours=7 * 24, places=3)]
    activity = service.publish_activity(mode="organiser_chooses", shifts=shifts)
    applicant, *others = service.put_volunteers(3)
    service.sign_up(shift_id_of(activity), applicant)
    panel = organiser_browser(service, "en").get("/office/schedule").click("重阳节敬老")

    def press(page: Any, label: str) -> Any:
        forms = [form for key, form in page.forms.items() if isinstance(key, int)]
        return next(form for form in forms if label in form.html.text).submit().follow()

    page = press(press(panel, "Accept"), "Invite all 2")
    assert service.sign_ups()[0]["status"] == "accepted"
    invited = service.store.invitations.list_for_shift(shift_id_of(activity))
    assert {row["volunteer_id"] for row in invited} == set(others)
    assert "2 more needed" in texts(page, "#shift")[0]
    assert texts(page, "#invited .badge") == ["No reply yet"] * 2
    form = form_posting_to(page.click("^Message$"), "/message")
    form["text"] = "请带雨具"
    assert form.submit().follow().request.url == panel.request.url


def test_organiser_is_not_offered_invite_all_once_enough_are_invited(
    service: ActivitiesService,
) -> None:
    service.publish_activity(shifts=[shift_fields(service, hours=7 * 24, places=1)])
    service.put_volunteers(8)
    panel = organiser_browser(service, "en").get("/office/schedule").click("重阳节敬老")
    forms = [form for key, form in panel.forms.items() if isinstance(key, int)]
    page = next(form for form in forms if "Invite all 5" in form.html.text).submit().follow()
    [text] = texts(page, "#shift")
    assert "Enough people are invited: 5 have yet to reply" in text
    assert "Invite all" not in text


def test_organiser_assigns_from_the_panel_and_the_volunteer_is_notified_and_can_leave(
    service: ActivitiesService,
) -> None:
    service.publish_activity(
        mode="organiser_chooses", shifts=[shift_fields(service, hours=7 * 24, places=1)]
    )
    service.put_volunteers(2)
    panel = organiser_browser(service, "en").get("/office/schedule").click("重阳节敬老")
    forms = [form for key, form in panel.forms.items() if isinstance(key, int)]
    first, second = (form for form in forms if "/assign" in form.action)
    page = first.submit().follow()
    assert (page.request.url, "is assigned" in page.text) == (panel.request.url, True)
    assert texts(second.submit().follow(), ".notice.alert-warning"), "the only place is taken"
    [row] = service.sign_ups()
    assert (row["volunteer_id"], row["status"]) == (first["volunteer_id"].value, "accepted")
    [event] = [row for row in service.publish_events() if row["type"].endswith("up_accepted")]
    assert (event["data"]["done_by"], event["data"]["done_by_name"]) == ("organiser", "王组织")
    own = browser_for(service, row["volunteer_id"]).get(f"/my/shifts/{row['_id']}")
    form_posting_to(own, "/withdraw").submit()
    assert service.sign_ups()[0]["status"] == "withdrawn"


def test_duty_sheet_names_the_accepted_people_and_is_logged(
    service: ActivitiesService, full_activity: Any
) -> None:
    """``full_activity`` has accepted 李000 to 李007, and two more are waiting."""
    service.create_draft(title="草稿活动")
    page = organiser_browser(service).get(f"/office/schedule?date={local_day(service)}")
    assert service.store.database["looks"].count_documents({}) == 0
    text = main_text(page.click("值班表"))
    assert "妇联c0志愿服务值班表" in text
    assert "重阳节敬老 文化广场1号 王组织 李00" in text
    assert (text.count("李00"), "李008" in text, "草稿活动" in text) == (8, False, False)
    [entry] = service.store.database["looks"].find()
    assert (entry["by"], entry["form"], entry["rows"]) == (ORGANISER, "paper", 8)
    assert page.click("导出").body.startswith(b"PK")
