"""An activity's results (people reached, goods and money) are entered and corrected.

``guests`` is the number of people reached, ``goods`` maps items to quantities, and ``fen`` is money
in hundredths of a yuan. ``finished`` is an activity whose shift ended an hour ago; county
organisers act.
"""

from typing import Any

import pytest

from tests.integration.activities.browsers import browser_for, form_posting_to, main_text
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import COUNTY, PATHS, event_names
from tests.integration.activities.scenario import OTHER_ORGANISER, ShiftScenario

RESULTS = {"guests": 120, "goods": {"宣传册": 800, "雨伞": 20}, "fen": 50050}


@pytest.fixture
def finished(service: ActivitiesService) -> ShiftScenario:
    scenario = ShiftScenario(service)
    scenario.advance(hours=3)
    return scenario


def put_results(scenario: ShiftScenario, body: Any) -> Any:
    path = f"/activities/{scenario.activity_id}/results"
    return scenario.service.request("PUT", path, body, by=scenario.organiser_headers())


def test_results_are_published_at_closing_and_after_a_correction(finished: ShiftScenario) -> None:
    assert put_results(finished, RESULTS).json["results"] == RESULTS
    assert finished.service.publish_events() == [], "results are not published before closing"
    assert finished.service.post_action(finished.activity, "close").json["results"] == RESULTS
    corrected = RESULTS | {"guests": 118}
    assert (
        put_results(finished, corrected).status_code
        == put_results(finished, corrected).status_code
        == 200
    )
    events = finished.service.publish_events()
    assert event_names(events) == ["activity_closed", "activity_closed"]
    assert [event["data"]["results"]["guests"] for event in events] == [120, 118]
    assert events[0]["data"]["revision"] < events[1]["data"]["revision"]


def test_invalid_or_early_results_are_refused(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service)
    for wrong in ({"guests": "120"}, {"guests": -1}, {"fen": 0.5}, {"goods": {"": 3}}, {"x": 1}):
        assert put_results(scenario, wrong).status_code == 422, wrong
    ahead = service.publish_activity()["activity_id"]
    early = service.request(
        "PUT", f"/activities/{ahead}/results", {}, by=scenario.organiser_headers()
    )
    assert early.status_code == 409


def test_closing_form_saves_results_and_is_empty_for_the_next_activity(
    finished: ShiftScenario,
) -> None:
    browser = browser_for(finished.service, OTHER_ORGANISER, [("organiser", PATHS[COUNTY])])
    path = f"/organise/{finished.activity_id}/summary"
    form = form_posting_to(browser.get(path), "/close")
    form["guests"], form["fen"] = "120人", "0.05万"
    form["goods.0.name"], form["goods.0.number"] = "宣传册", "1,000份"
    archive = form.submit().follow()
    assert "宣传册1000" in main_text(archive).replace(" ", "").replace("\n", "")
    stored = finished.service.store.activities.require(finished.activity_id)
    assert stored["results"] == {"guests": 120, "goods": {"宣传册": 1000}, "fen": 50000}
    following = ShiftScenario(finished.service, people=1)
    page = browser.get(f"/organise/{following.activity_id}/summary")
    first = form_posting_to(page, "/close")
    values = [first[name].value for name in ("guests", "fen", "goods.0.name")]
    assert values == ["", "", ""]


@pytest.mark.parametrize(
    ("field", "text", "expected"),
    [
        ("guests", "很多", "请填写整数，例如 800。"),
        ("fen", "5.005", "请填写金额，最多两位小数"),
        ("goods.0.number", "3.5", "请填写整数，例如 800。"),
    ],
)
def test_invalid_number_shows_a_field_error(
    finished: ShiftScenario, field: str, text: str, expected: str
) -> None:
    browser = browser_for(finished.service, OTHER_ORGANISER, [("organiser", PATHS[COUNTY])])
    form = form_posting_to(browser.get(f"/organise/{finished.activity_id}/summary"), "/close")
    form["goods.0.name"], form[field] = "雨伞", text
    refused = form.submit(status=422)
    assert expected in main_text(refused)
    assert form_posting_to(refused, "/close")[field].value == text
    assert finished.service.store.activities.require(finished.activity_id)["status"] != "closed"


def test_write_succeeds_when_the_worker_ends_the_activity_concurrently(
    finished: ShiftScenario, monkeypatch: pytest.MonkeyPatch
) -> None:
    activities = finished.service.store.activities
    read = activities.get

    def ended_meanwhile(activity_id: str, *overrides: Any) -> Any:
        activity = read(activity_id, *overrides)
        monkeypatch.undo()
        activities.rows.update_one({"_id": activity_id}, {"$inc": {"revision": 1}})
        return activity

    path = f"/activities/{finished.activity_id}"
    for step, body in (("PUT", "results"), ("PUT", "summary"), ("POST", "close")):
        monkeypatch.setattr(activities, "get", ended_meanwhile)
        sent = {"results": RESULTS, "summary": {"summary": "清洁了河岸"}}.get(body)
        response = finished.service.request(
            step, f"{path}/{body}", sent, by=finished.organiser_headers()
        )
        assert response.status_code == 200, (body, response.text)


def test_second_editor_sees_the_conflicting_values(finished: ShiftScenario) -> None:
    """API clients that send no If-Match header still overwrite."""
    grants = [("organiser", PATHS[COUNTY])]
    first, other = (
        browser_for(finished.service, user_id, grants) for user_id in (OTHER_ORGANISER, "e1" * 12)
    )
    url, load_activity = (
        f"/organise/{finished.activity_id}/summary",
        finished.service.store.activities.require,
    )
    forms = {editor: form_posting_to(editor.get(url), "/close") for editor in (first, other)}
    for editor, guests in ((first, "120"), (other, "90")):
        numbers = forms[editor]
        numbers["guests"], numbers["summary"] = guests, f"来了{guests}人"
        status = 303 if editor is first else 412
        refused = numbers.submit("do", value="count", expect_errors=True)
        assert refused.status_code == status
    assert load_activity(finished.activity_id)["results"]["guests"] == 120
    assert {"120", "90", "来了90人"} <= {cell.text for cell in refused.html.select(".conflict td")}
    again = form_posting_to(refused, "/close")
    assert again["guests"].value == "90"
    again.submit("do", value="count").follow()
    assert load_activity(finished.activity_id)["results"]["guests"] == 90
    assert put_results(finished, {"guests": 95}).status_code == 200
    path = f"/activities/{finished.activity_id}/results"
    stale = finished.service.request(
        "PUT", path, {"guests": 1}, by=finished.organiser_headers(), **{"If-Match": '"1"'}
    )
    assert (stale.status_code, stale.json["type"].rpartition("/")[2]) == (412, "changed")


@pytest.mark.parametrize("sent", [{}, {"summary": "清洁了河岸"}])
def test_saving_a_form_without_the_results_keeps_them(finished: ShiftScenario, sent) -> None:
    put_results(finished, RESULTS)
    browser = browser_for(finished.service, OTHER_ORGANISER, [("organiser", PATHS[COUNTY])])
    form = form_posting_to(browser.get(f"/organise/{finished.activity_id}/summary"), "/close")
    hidden = {field["name"]: field["value"] for field in form.html.select("input[type=hidden]")}

    browser.post(form.action, {**hidden, **sent, "do": "count"}, status=303)

    stored = finished.service.store.activities.require(finished.activity_id)
    assert stored["results"] == RESULTS
    assert stored.get("summary", "") == sent.get("summary", "")
