"""After publishing, the pages lead with sharing, and on the day with the check-in code."""

from tests.integration.activities.browsers import browser_for, organiser_browser
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import shift_fields
from tests.integration.activities.scenario import ShiftScenario


def test_sharing_is_the_main_action_and_names_every_shift(service: ActivitiesService) -> None:
    shifts = [shift_fields(service, hours=hours) for hours in (49, 53, 97)]
    key = service.publish_activity(shifts=shifts, description="有事打13912345678")["activity_id"]
    browser = organiser_browser(service)
    [button] = browser.get(f"/organise/{key}").html.select("main .btn-primary")
    page = browser.get(button["href"])
    text, link = (button["data-copy"] for button in page.html.select("[data-copy]"))
    assert link == f"{service.context.url}/activities/{key}"
    assert text.endswith(f"报名：{link}")
    assert "13912345678" not in page.text
    for times in ("10:00–12:00", "14:00–16:00", "11月25日 周三 10:00–12:00"):
        assert times in text
        assert times in page.html.select_one("main img")["alt"]
    assert browser.get(f"/activities/{key}/poster.jpg").content_type == "image/jpeg"


def test_staff_keep_the_office_menu_while_they_share(service: ActivitiesService) -> None:
    key = service.publish_activity()["activity_id"]
    url = f"/activities/{key}/poster"
    page = organiser_browser(service).get(url).html
    assert not page.select(".tab-bar")
    assert page.select(".breadcrumbs a")[-1]["href"] == f"/organise/{key}"
    assert browser_for(service, service.put_volunteer()).get(url).html.select(".tab-bar")


def test_the_text_of_a_cancelled_activity_invites_nobody(service: ActivitiesService) -> None:
    activity = service.publish_activity()
    service.post_action(activity, "cancel", {"reason": "下雨"})
    page = organiser_browser(service).get(f"/activities/{activity['activity_id']}/poster")
    text = page.html.select_one("#group-text").text
    assert "活动已取消" in text
    assert "报名：" not in text


def test_the_day_leads_with_the_code_until_somebody_arrives(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service)
    scenario.advance(minutes=5)

    def get_lead() -> str:
        page = organiser_browser(service).get(f"/onsite/{scenario.shift_id}")
        return str(page.html.select_one(".action-bar a")["href"])

    assert get_lead().endswith("/screen")
    scenario.check_in(scenario.people[0])
    assert "/close" in get_lead()
