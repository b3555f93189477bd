"""The volunteer's pages for signing up, waiting, applying and withdrawing.

The county's organiser (王组织) manages the activities, which by default have one shift that starts
in 49 hours and has one place.
``browser_for(service, id)`` is that volunteer's browser, anonymous without an id. The element
"trouble" holds a page's error message.
"""

from datetime import timedelta

import pytest

from shared.contracts.activities import ActivityChanged
from tests.integration.activities.browsers import browser_for, form_posting_to, main_text
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import (
    shift_fields,
    shift_id_of,
)


@pytest.mark.parametrize("language", ["zh", "en"])
def test_volunteer_signs_up_in_two_taps_from_the_home_page(
    service: ActivitiesService, language: str
) -> None:
    activity = service.publish_activity(
        bring="水杯和帽子", shifts=[shift_fields(service, places=3)]
    )
    browser = browser_for(service, service.put_volunteer(), language=language)
    front = browser.get("/")
    assert activity["title"] in main_text(front)
    page = front.click(activity["title"])
    assert "无特殊风险。" in main_text(page)
    assert "水杯和帽子" in main_text(page)
    assert page.html.select_one(".action-bar form")["action"].endswith("/sign-up")
    received = form_posting_to(page, "/sign-up").submit()
    assert received.status_code == 303
    sign_up_page = received.follow()
    assert {"zh": "报名成功", "en": "your place is confirmed"}[language] in main_text(sign_up_page)
    assert {"zh": "已通过", "en": "Accepted"}[language] in main_text(sign_up_page)
    [row] = service.sign_ups()
    assert sign_up_page.request.path == f"/my/shifts/{row['_id']}"
    assert row["status"] == "accepted"


def test_form_submitted_twice_creates_one_sign_up(service: ActivitiesService) -> None:
    activity = service.publish_activity()
    volunteer_id = service.put_volunteer()
    page = browser_for(service, volunteer_id).get(f"/activities/{activity['activity_id']}")
    form = form_posting_to(page, "/sign-up")
    assert form.submit().status_code == 303
    assert form.submit().status_code == 303
    assert [row["volunteer_id"] for row in service.sign_ups()] == [volunteer_id]


def test_anonymous_visitor_signs_in_and_returns_to_the_activity(service: ActivitiesService) -> None:
    activity = service.publish_activity()
    page = browser_for(service).get(f"/activities/{activity['activity_id']}")
    path = f"/activities/{activity['activity_id']}"
    sign_in_url = page.html.find("a", string="登录后报名")["href"]
    assert sign_in_url.startswith(f"/sign-in?next={path}&organisation_id=")
    post = f"{path}/shifts/{shift_id_of(activity)}/sign-up"
    sent = browser_for(service).post(post, {}, status=403)
    assert "过期" in main_text(sent)
    back = browser_for(service, service.put_volunteer()).get(post)
    assert back.location.endswith(f"{path}#s-{shift_id_of(activity)}")


def test_full_shift_offers_the_waitlist_and_shows_the_position(service: ActivitiesService) -> None:
    activity = service.publish_activity()
    for _ in range(2):
        service.sign_up(shift_id_of(activity), service.put_volunteer())
    browser = browser_for(service, service.put_volunteer())
    page = browser.get(f"/activities/{activity['activity_id']}")
    assert "候补 1 人" in main_text(page)
    assert "还有" not in main_text(page)
    sign_up_page = form_posting_to(page, "/sign-up").submit().follow()
    assert "您在候补名单中排在第 2 位" in main_text(sign_up_page)
    assert "第 2 位" in main_text(browser.get("/my/shifts"))


def test_sign_up_is_pending_when_the_organiser_chooses(service: ActivitiesService) -> None:
    activity = service.publish_activity(mode="organiser_chooses")
    page = browser_for(service, service.put_volunteer()).get(
        f"/activities/{activity['activity_id']}"
    )
    assert "由负责人确认人选" in main_text(page)
    sign_up_page = form_posting_to(page, "/sign-up").submit().follow()
    assert "待审核" in main_text(sign_up_page)


def test_refusal_appears_on_the_activity_page(service: ActivitiesService) -> None:
    """The activity starts to require a qualification while the volunteer has its page open."""
    activity = service.publish_activity()
    browser = browser_for(service, service.put_volunteer())
    page = browser.get(f"/activities/{activity['activity_id']}")
    service.store.activities.rows.update_many({}, {"$set": {"qualifications": ["急救证"]}})
    refused = form_posting_to(page, "/sign-up").submit(status=409)
    assert "此活动需要资格：急救证" in refused.html.find(id="trouble").get_text()
    reloaded = browser.get(page.request.path)
    assert "此活动需要资格：急救证" in main_text(reloaded)
    assert "/sign-up" not in reloaded.text
    assert service.sign_ups() == []


def test_clash_refusal_names_the_other_activity(service: ActivitiesService) -> None:
    first, second = (
        service.publish_activity(title="上午场"),
        service.publish_activity(title="同时段"),
    )
    browser = browser_for(service, service.put_volunteer())
    for activity, status in ((first, 303), (second, 409)):
        page = browser.get(f"/activities/{activity['activity_id']}")
        response = form_posting_to(page, "/sign-up").submit(status=status)
    assert "上午场" in response.html.find(id="trouble").get_text()


def test_volunteer_withdraws_after_confirming(service: ActivitiesService) -> None:
    activity = service.publish_activity()
    browser = browser_for(service, service.put_volunteer())
    page = browser.get(f"/activities/{activity['activity_id']}")
    sign_up_page = form_posting_to(page, "/sign-up").submit().follow()
    assert "11月22日 周日 10:00" in main_text(sign_up_page)
    assert sign_up_page.html.select_one("main details form[action$='/withdraw']")
    withdrawn_page = form_posting_to(sign_up_page, "/withdraw").submit().follow()
    assert "已取消报名" in main_text(withdrawn_page)
    assert service.sign_ups()[0]["status"] == "withdrawn"
    assert withdrawn_page.html.main.find("details") is None


def test_after_the_deadline_the_page_says_whom_to_call(service: ActivitiesService) -> None:
    activity = service.publish_activity(contact="0571-8888")
    browser = browser_for(service, service.put_volunteer())
    page = browser.get(f"/activities/{activity['activity_id']}")
    sign_up_page = form_posting_to(page, "/sign-up").submit().follow()
    service.clock.now += timedelta(hours=30)
    late = form_posting_to(sign_up_page, "/withdraw").submit(status=409)
    assert "截止时间" in late.html.find(id="trouble").get_text()
    assert late.html.find("a", href="tel:05718888")
    assert late.html.select_one("main details:not(#children-along)") is None


def test_past_shift_without_a_check_in_links_to_a_correction_request(
    service: ActivitiesService,
) -> None:
    activity = service.publish_activity()
    browser = browser_for(service, service.put_volunteer())
    page = browser.get(f"/activities/{activity['activity_id']}")
    sign_up_page = form_posting_to(page, "/sign-up").submit().follow()
    path = f"/my/corrections/new?shift_id={shift_id_of(activity)}"
    assert sign_up_page.html.find("a", href=path) is None
    service.clock.now += timedelta(days=3)
    over = browser.get(sign_up_page.request.path)
    assert over.html.find("a", href=path).get_text() == "申请更正"
    listed = browser.get("/my/shifts?past=1")
    assert listed.html.find("a", href=path).get_text() == "到场了？申请更正"
    english = browser_for(service, service.sign_ups()[0]["volunteer_id"], language="en")
    assert "Did you attend?" in main_text(english.get(sign_up_page.request.path))


def test_sign_up_page_is_visible_only_to_its_owner(service: ActivitiesService) -> None:
    activity = service.publish_activity()
    page = browser_for(service, service.put_volunteer()).get(
        f"/activities/{activity['activity_id']}"
    )
    sign_up_page = form_posting_to(page, "/sign-up").submit().follow()
    other = browser_for(service, service.put_volunteer())
    other.get(sign_up_page.request.path, status=404)
    nobody = browser_for(service).get("/my/shifts")
    assert nobody.location.endswith("/sign-in?next=/my/shifts")


def test_stored_text_is_escaped(service: ActivitiesService) -> None:
    nasty = '<script>alert("x")</script>'
    fields = dict.fromkeys(("title", "description", "risks", "address", "bring"), nasty)
    activity = service.publish_activity(**fields, kind="<b>敬老</b>", contact="<i>1</i>")
    browser = browser_for(service, service.put_volunteer())
    for path in ("/", "/activities", f"/activities/{activity['activity_id']}", "/calendar"):
        page = browser.get(path)
        assert nasty not in page.text
        assert nasty in main_text(page)
        assert page.html.find("main").find(["b", "i", "script"]) is None


def test_edited_items_to_bring_appear_on_the_sign_up_page(service: ActivitiesService) -> None:
    activity = service.publish_activity(bring="水杯", shifts=[shift_fields(service, places=3)])
    volunteer_id = service.put_volunteer()
    assert service.sign_up(shift_id_of(activity), volunteer_id).status_code == 201
    service.publish_events()
    assert service.edit_activity(activity, bring="雨衣").status_code == 200
    [changed] = [
        event for event in service.publish_and_consume() if event["type"] == ActivityChanged.type
    ]
    assert changed["data"]["changes"] == ["bring"]
    [row] = service.sign_ups()
    assert "雨衣" in main_text(browser_for(service, volunteer_id).get(f"/my/shifts/{row['_id']}"))


def test_link_preview_has_the_title_time_and_address(service: ActivitiesService) -> None:
    activity = service.publish_activity(title='"义诊" <进村>')
    page = browser_for(service).get(f"/activities/{activity['activity_id']}").html
    assert page.find("meta", property="og:title")["content"] == '"义诊" <进村>'
    description = page.find("meta", {"name": "description"})["content"]
    assert activity["address"] in description
    assert ":" in description  # the start time


def test_an_empty_list_mentions_shifts_that_the_office_arranged(service: ActivitiesService) -> None:
    page = browser_for(service, service.put_volunteer()).get("/my/shifts")
    assert "注册前为您排的班" in main_text(page)
