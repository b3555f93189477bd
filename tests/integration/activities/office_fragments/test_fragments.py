"""The fragments that this service adds to the office's volunteer and team pages."""

from services.activities.core.attendance.operations.after_shift import mark_no_shows
from tests.integration.activities.browsers import browser_for
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import COUNTY, OTHER, PATHS, shift_fields
from tests.integration.activities.scenario import ShiftScenario

TEAM, LEARNER_ROLE = "f1" * 12, {"name": "学员", "places": 9, "gives": "training"}


def test_coordinator_sees_a_volunteers_sign_ups_and_attendance(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service)
    scenario.check_in(scenario.people[0])
    scenario.advance(minutes=61)
    scenario.check_out(scenario.people[0])
    path = f"/activities/parts/people/{scenario.people[0]}"
    page = browser_for(service, "0e" * 12, [("coordinator", PATHS[COUNTY])]).get(path)
    table = page.html.find("table").get_text(" ")
    assert scenario.activity["title"] in table
    assert "已参加" in table
    assert "1小时1分" in table
    assert "<html" not in page.text
    english = browser_for(service, "0e" * 12, [("coordinator", PATHS[COUNTY])], "en").get(path)
    assert "Attended" in english.text, "the status is in the third person"


def test_coordinator_sees_attended_missed_and_coming_shifts(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service)
    coordinator = ("0e" * 12, [("coordinator", PATHS[COUNTY])])

    def figures(volunteer_id: str) -> list[str]:
        page = browser_for(service, *coordinator).get(f"/activities/parts/people/{volunteer_id}")
        return [figure.text.strip() for figure in page.html.select(".stat-value")]

    present, absent = scenario.people[:2]
    assert figures(absent) == ["0", "0", "1"]
    scenario.check_in(present)
    scenario.advance(hours=5)
    mark_no_shows(context=service.context)
    assert (figures(present), figures(absent)) == (["1 / 1", "0", "0"], ["0 / 1", "1", "0"])


def test_volunteer_fragment_is_empty_for_other_users(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service)
    volunteer_id = scenario.people[0]
    path = f"/activities/parts/people/{volunteer_id}"
    stranger = browser_for(service, "0e" * 12, [("coordinator", PATHS[OTHER])])
    organiser = browser_for(service, "0e" * 12, [("organiser", PATHS[COUNTY])])
    for visitor in (browser_for(service), browser_for(service, volunteer_id), organiser, stranger):
        response = visitor.get(path)
        assert (response.status_int, response.body) == (200, b"")
    known = browser_for(service, "0e" * 12, [("coordinator", PATHS[COUNTY])])
    assert known.get("/activities/parts/people/" + "9" * 24).body == b""


def test_team_fragment_shows_activities_and_missing_qualifications(
    service: ActivitiesService,
) -> None:
    service.put_team(TEAM)
    service.put_volunteer(team_ids=[TEAM], qualifications=["急救证"])
    service.put_volunteer(team_ids=[TEAM])
    service.publish_activity(title="急救点值守", team_ids=[TEAM], qualifications=["急救证"])
    terms = {"qualification": "急救证", "share": 80, "months": None}
    service.publish_activity(
        title="急救班", course=terms, shifts=[shift_fields(service, 90, roles=[LEARNER_ROLE])]
    )
    piece = f"/activities/parts/teams/{TEAM}"
    browser = browser_for(service, service.put_volunteer(), [("coordinator", PATHS[COUNTY])])
    text = browser.get(piece).html.get_text()
    assert "要求“急救证”资格，2 名成员中有 1 人还没有" in text
    assert "下一期培训：急救班" in text
    assert "急救点值守" in text
    other = browser_for(service, service.put_volunteer(), [("coordinator", PATHS[OTHER])])
    assert other.get(piece).body == b""
