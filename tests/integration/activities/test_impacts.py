"""Cancelling and voiding say first whom they affect, and are refused if that has changed."""

from datetime import UTC

import pytest

from services.notifications.messages.domain.builders import build_message
from shared.contracts.activities_sign_ups import SignUpEligibilityChanged
from tests.integration.activities.browsers import browser_for, organiser_browser
from tests.integration.activities.samples import (
    OTHER,
    PATHS,
    TOWN,
    problem_type,
    shift_fields,
    shift_id_of,
)

ACTIONS = {
    "/activities/{activity}/cancel": (3, 2, 360),
    "/shifts/{shift}/cancel": (2, 2, 240),
    "/activities/{activity}/series/cancel": (4, 2, 480),
}


@pytest.fixture
def ids(service):
    """李梅 has both shifts and the first of the next week; 王芳 has the first."""
    shifts = [shift_fields(service, hours=hours, places=3) for hours in (48, 72)]
    activity = service.publish_activity(shifts=shifts)
    [week] = service.post_action(activity, "repeat", {"times": 1, "publish": True}).json["items"]
    later = service.store.activities.require(week["activity_id"])
    mei = service.put_volunteer(name="李梅")
    for shift_id in (shift_id_of(activity), shift_id_of(activity, 1), shift_id_of(later)):
        service.sign_up(shift_id, mei)
    service.sign_up(shift_id_of(activity), service.put_volunteer(name="王芳"))
    service.publish_and_consume()
    return {"activity": activity["activity_id"], "shift": shift_id_of(activity)}


@pytest.mark.parametrize(("action", "counts"), ACTIONS.items())
def test_the_preview_saves_nothing_and_counts_what_then_happens(service, ids, action, counts):
    path, by = action.format(**ids), service.organiser_headers()

    preview = service.request("POST", f"{path}/preview", by=by).json

    assert service.publish_events() == []
    assert (preview["cancelled"], preview["notified"], preview["planned_minutes"]) == counts
    stale = service.request("POST", path, {"reason": "下雨", "fingerprint": "0" * 24}, by=by)
    assert (problem_type(stale), service.publish_events()) == ("impact-not-confirmed", [])
    body = {"reason": "下雨", "fingerprint": preview["fingerprint"]}
    assert service.request("POST", path, body, by=by).status_code == 200
    service.publish_and_consume()
    assert [row["status"] for row in service.sign_ups()].count("cancelled") == counts[0]


def test_the_page_asks_again_about_somebody_who_has_signed_up_since(service, ids):
    page = organiser_browser(service, "en").get(f"/organise/shifts/{ids['shift']}/cancel")
    assert "2 people" in page.html.select_one("#impact").text
    service.sign_up(ids["shift"], service.put_volunteer(name="赵兰"))
    page.forms["confirm"]["reason"] = "下雨"

    page = page.forms["confirm"].submit(status=409)

    impact = page.html.select_one("#impact").text
    assert "赵兰" in impact
    assert "(1" not in impact
    assert page.forms["confirm"]["reason"].value.strip() == "下雨"
    assert page.forms["confirm"].submit().status_code == 303


@pytest.mark.parametrize(
    "path", ["/{activity}/cancel", "/shifts/{shift}/cancel", "/{activity}/series/cancel"]
)
@pytest.mark.parametrize(("hours", "is_check_in_open"), [(48, False), (0.5, True)])
def test_the_page_mentions_credit_only_once_check_in_has_opened(
    service, path, hours, is_check_in_open
):
    activity = service.publish_activity(shifts=[shift_fields(service, hours=hours)])
    url = "/organise" + path.format(activity=activity["activity_id"], shift=shift_id_of(activity))

    page = organiser_browser(service, "en").get(url)

    assert ("Anyone checked in is credited" in page.text) == is_check_in_open
    assert "You can undo this within" in page.text


def test_the_page_of_a_later_shift_ignores_check_in_for_an_earlier_one(service):
    shifts = [shift_fields(service, hours=hours) for hours in (0.5, 48)]
    later_id = shift_id_of(service.publish_activity(shifts=shifts), 1)

    page = organiser_browser(service, "en").get(f"/organise/shifts/{later_id}/cancel")

    assert "Anyone checked in" not in page.text


def test_dissolving_a_team_counts_those_who_are_in_no_other_of_the_activitys_teams(service):
    teams = ["7a" * 12, "7b" * 12]
    for team_id in teams:
        service.put_team(team_id)
    shift_id = shift_id_of(service.publish_activity(team_ids=teams))
    for team_ids in (teams[:1], teams):
        service.sign_up(shift_id, service.put_volunteer(name="李梅", team_ids=team_ids))
    path = f"/activities/impacts/team-dissolution/{teams[0]}"
    grants = [("coordinator", PATHS[TOWN])]
    coordinator_id = service.put_volunteer()

    preview = service.request("GET", path, by=service.bearer(coordinator_id, grants)).json

    assert (preview["flagged"], preview["notified"], preview["people"]) == (1, 1, [])
    browser = browser_for(service, coordinator_id, grants)
    assert "1人次的报名将标为" in browser.get(f"/activities/parts/team-dissolution/{teams[0]}").text
    elsewhere = service.bearer(coordinator_id, [("coordinator", PATHS[OTHER])])
    assert service.request("GET", path, by=elsewhere).status_code == 403
    service.put_team(teams[0], status="dissolved", revision=2)
    assert sorted(row.get("unmet", []) for row in service.sign_ups()) == [[], ["not_in_team"]]
    [event] = (
        row for row in service.publish_events() if row["type"] == SignUpEligibilityChanged.type
    )
    texts = build_message(event, UTC).texts
    assert "所在服务队已解散" in texts["zh"].body
    assert "): your team has been dissolved." in texts["en"].body
