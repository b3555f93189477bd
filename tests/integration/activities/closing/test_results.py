"""An activity's results (people reached, goods and money) are entered and corrected."""

from typing import Any

import pytest

from tests.integration.activities.browsers import browser, form_to, words
from tests.integration.activities.harness import Office
from tests.integration.activities.samples import COUNTY, PATHS, kinds
from tests.integration.activities.scenario import CHIEF, Site

CAME_TO = {"guests": 120, "goods": {"宣传册": 800, "雨伞": 20}, "fen": 50050}


@pytest.fixture
def over(office: Office) -> Site:
    site = Site(office)
    site.later(hours=3)
    return site


def put(site: Site, body: Any) -> Any:
    road = f"/activities/{site.activity_id}/results"
    return site.office.ask("PUT", road, body, by=site.chief())


def test_results_are_published_at_closing_and_after_a_correction(over: Site) -> None:
    assert put(over, CAME_TO).json["results"] == CAME_TO
    assert over.office.publish_events() == [], "the others hear of it when it is closed"
    assert over.office.step(over.activity, "close").json["results"] == CAME_TO
    mended = CAME_TO | {"guests": 118}
    assert put(over, mended).status_code == put(over, mended).status_code == 200
    told = over.office.publish_events()
    assert kinds(told) == ["activity_closed", "activity_closed"]
    assert [event["data"]["results"]["guests"] for event in told] == [120, 118]
    assert told[0]["data"]["revision"] < told[1]["data"]["revision"]


def test_invalid_or_early_results_are_refused(office: Office) -> None:
    site = Site(office)
    for wrong in ({"guests": "120"}, {"guests": -1}, {"fen": 0.5}, {"goods": {"": 3}}, {"x": 1}):
        assert put(site, wrong).status_code == 422, wrong
    ahead = office.published()["activity_id"]
    early = office.ask("PUT", f"/activities/{ahead}/results", {}, by=site.chief())
    assert early.status_code == 409


def test_closing_form_saves_results_and_starts_empty_next_time(over: Site) -> None:
    chief = browser(over.office, CHIEF, [("organiser", PATHS[COUNTY])])
    road = f"/organise/{over.activity_id}/close"
    form = form_to(chief.get(road), "/close")
    form["guests"], form["fen"] = "120人", "0.05万"
    form["goods.0.name"], form["goods.0.number"] = "宣传册", "1,000份"
    archive = form.submit().follow()
    assert "宣传册1000" in words(archive).replace(" ", "").replace("\n", "")
    kept = over.office.store.activities.require(over.activity_id)
    assert kept["results"] == {"guests": 120, "goods": {"宣传册": 1000}, "fen": 50000}
    following = Site(over.office, people=1)
    page = chief.get(f"/organise/{following.activity_id}/close")
    first = form_to(page, "/close")
    shown = [first[name].value for name in ("guests", "fen", "goods.0.name")]
    assert shown == ["", "", ""]


@pytest.mark.parametrize(
    ("field", "typed", "said"),
    [
        ("guests", "很多", "请填写整数，例如 800。"),
        ("fen", "5.005", "请填写金额，最多两位小数"),
        ("goods.0.number", "3.5", "请填写整数，例如 800。"),
    ],
)
def test_invalid_number_shows_a_field_error(over: Site, field: str, typed: str, said: str) -> None:
    chief = browser(over.office, CHIEF, [("organiser", PATHS[COUNTY])])
    form = form_to(chief.get(f"/organise/{over.activity_id}/close"), "/close")
    form["goods.0.name"], form[field] = "雨伞", typed
    refused = form.submit(status=422)
    assert said in words(refused)
    assert form_to(refused, "/close")[field].value == typed
    assert over.office.store.activities.require(over.activity_id)["status"] != "closed"


def test_write_succeeds_when_the_worker_ends_the_activity_concurrently(
    over: Site, monkeypatch: pytest.MonkeyPatch
) -> None:
    activities = over.office.store.activities
    read = activities.get

    def ended_meanwhile(activity_id: str, *more: Any) -> Any:
        found = read(activity_id, *more)
        monkeypatch.undo()
        activities.rows.update_one({"_id": activity_id}, {"$inc": {"revision": 1}})
        return found

    path = f"/activities/{over.activity_id}"
    for step, body in (("PUT", "results"), ("PUT", "summary"), ("POST", "close")):
        monkeypatch.setattr(activities, "get", ended_meanwhile)
        sent = {"results": CAME_TO, "summary": {"summary": "清洁了河岸"}}.get(body)
        answer = over.office.ask(step, f"{path}/{body}", sent, by=over.chief())
        assert answer.status_code == 200, (body, answer.text)


def test_second_editor_sees_the_conflicting_values(over: Site) -> None:
    """Programs that do not say what they have read write as ever."""
    grants = [("organiser", PATHS[COUNTY])]
    one, other = (browser(over.office, who, grants) for who in (CHIEF, "e1" * 12))
    road, kept = f"/organise/{over.activity_id}/close", over.office.store.activities.require
    forms = {
        who: (form_to(who.get(road), "/close"), form_to(who.get(road), "/summary"))
        for who in (one, other)
    }
    for who, guests in ((one, "120"), (other, "90")):
        numbers, text = forms[who]
        numbers["guests"], text["summary"] = guests, f"来了{guests}人"
        status = 303 if who is one else 412
        refused = numbers.submit("do", value="count", expect_errors=True)
        assert refused.status_code == text.submit(expect_errors=True).status_code == status
    assert kept(over.activity_id)["results"]["guests"] == 120
    assert [cell.text for cell in refused.html.select(".conflict td")][:2] == ["120", "90"]
    again = form_to(refused, "/close")
    assert again["guests"].value == "90"
    again.submit("do", value="count").follow()
    assert kept(over.activity_id)["results"]["guests"] == 90
    assert put(over, {"guests": 95}).status_code == 200
    path = f"/activities/{over.activity_id}/results"
    stale = over.office.ask("PUT", path, {"guests": 1}, by=over.chief(), **{"If-Match": '"1"'})
    assert (stale.status_code, stale.json["type"].rpartition("/")[2]) == (412, "changed")
