"""The fragments that this service adds to the office's volunteer and team pages."""

from tests.integration.activities.browsers import browser, reader
from tests.integration.activities.harness import Office
from tests.integration.activities.samples import COUNTY, OTHER, PATHS, shift_fields
from tests.integration.activities.scenario import Site

TEAM, LEARN = "f1" * 12, {"name": "学员", "places": 9, "gives": "training"}


def test_coordinator_sees_a_volunteers_sign_ups_and_attendance(office: Office) -> None:
    site = Site(office)
    site.come(site.people[0])
    site.later(minutes=61)
    site.go(site.people[0])
    path = f"/activities/parts/people/{site.people[0]}"
    page = reader(office, "0e" * 12, [("coordinator", PATHS[COUNTY])]).get(path)
    table = page.html.find("table").get_text(" ")
    assert site.activity["title"] in table
    assert "已参加" in table
    assert "1小时1分" in table
    assert "<html" not in page.text
    english = reader(office, "0e" * 12, [("coordinator", PATHS[COUNTY])], "en").get(path)
    assert "Attended" in english.text, "it is not she who reads it"


def test_volunteer_fragment_is_empty_for_other_users(office: Office) -> None:
    site = Site(office)
    her = site.people[0]
    path = f"/activities/parts/people/{her}"
    stranger = reader(office, "0e" * 12, [("coordinator", PATHS[OTHER])])
    organiser = reader(office, "0e" * 12, [("organiser", PATHS[COUNTY])])
    for visitor in (reader(office), reader(office, her), organiser, stranger):
        answer = visitor.get(path)
        assert (answer.status_int, answer.body) == (200, b"")
    known = reader(office, "0e" * 12, [("coordinator", PATHS[COUNTY])])
    assert known.get("/activities/parts/people/" + "9" * 24).body == b""


def test_team_fragment_shows_activities_and_missing_qualifications(office: Office) -> None:
    office.team(TEAM)
    office.volunteer(team_ids=[TEAM], qualifications=["急救证"])
    office.volunteer(team_ids=[TEAM])
    office.published(title="急救点值守", team_ids=[TEAM], qualifications=["急救证"])
    terms = {"qualification": "急救证", "share": 80, "months": None}
    office.published(title="急救班", course=terms, shifts=[shift_fields(office, 90, roles=[LEARN])])
    piece = f"/activities/parts/teams/{TEAM}"
    mine = browser(office, office.volunteer(), [("coordinator", PATHS[COUNTY])])
    said = mine.get(piece).html.get_text()
    assert "需要“急救证”，2 名成员中有 1 人还没有" in said
    assert "下一期培训：急救班" in said
    assert "急救点值守" in said
    other = browser(office, office.volunteer(), [("coordinator", PATHS[OTHER])])
    assert other.get(piece).body == b""
