"""Visitors and volunteers read an activity as its poster shows it.

陈丽华 is in charge, and her name is left off shared lists. 孙小雨 is a listed child.
"""

from urllib.parse import urlsplit

import pytest

from services.notifications.messages.domain.builders import build_group_message
from tests.integration.activities.browsers import browser_for, main_text, organiser_browser
from tests.integration.activities.samples import shift_id_of
from tests.integration.activities.scenario import ShiftScenario
from tests.support.database_commands import count_queries

HER_PHONE = "13912345678"
DRIVERS_PHONE = "13700001111"
TYPED = {
    "title": "陈丽华带队义诊",
    "address": "人民路138号 陈丽华家",
    "description": f"找陈丽华 {HER_PHONE}，孙小雨领队\n司机 {DRIVERS_PHONE}\n办公室 0575-85123456",
    "risks": "陈丽华提醒：路滑",
    "bring": "陈丽华发的马甲",
    "co_hosts": ["陈丽华工作室"],
}


@pytest.fixture
def her_id(service, office):
    service.put_volunteer(name="孙小雨", birth_date=office.child_born, unclaimed=True)
    volunteer_id = service.put_volunteer(name="陈丽华", phone=f"+86{HER_PHONE}")
    office.leave_off(volunteer_id)
    return volunteer_id


@pytest.fixture
def activity(service, her_id):
    return service.publish_activity(person_in_charge_id=her_id, **TYPED)


def secrets_in(text):
    return [secret for secret in ("陈丽华", "孙小雨", HER_PHONE, DRIVERS_PHONE) if secret in text]


@pytest.mark.parametrize(
    "path",
    [
        "/",
        "/activities",
        "/calendar",
        "/activities/{}",
        "/activities/{}/agreement",
        "/activities/parts/in-view?activity_id={}",
    ],
)
def test_public_pages_hide_what_the_poster_hides(service, activity, path):
    page = browser_for(service).get(path.format(activity["activity_id"]))
    assert "一名志愿者带队义诊" in page.text
    assert secrets_in(page.text) == []


def test_api_gives_the_typed_texts_only_to_those_who_may_edit_them(service, activity):
    path = f"/activities/{activity['activity_id']}"
    public = service.request("GET", path).json
    assert service.request("GET", "/activities").json["items"] == [public]
    assert secrets_in(str(public)) == []
    assert public["address"] == "人民路138号 一名志愿者家"
    assert "0575-85123456" in public["description"]
    own = service.request("GET", path, by=service.organiser_headers()).json
    assert {name: own[name] for name in TYPED} == TYPED


def test_organiser_sees_what_is_hidden_and_editing_keeps_her_text(service, office, activity):
    key = activity["activity_id"]
    browser = organiser_browser(service)
    for path in (f"/activities/{key}", f"/organise/{key}", f"/organise/{key}/edit"):
        page = browser.get(path)
        assert "司机 ***" in page.html.select_one("#cleaned-lines").text
    page.forms["sheet"].submit("do", index=0).follow()
    assert office.stored(key)["title"] == TYPED["title"]
    assert secrets_in(str(browser.get(f"/activities/{key}").html.head)) == []
    assert not browser_for(service).get(f"/activities/{key}").html.select("#cleaned-lines")


def test_volunteer_with_a_place_reads_other_peoples_phones_only(service, activity):
    volunteer_id = service.put_volunteer()
    response = service.sign_up(shift_id_of(activity), volunteer_id)
    assert secrets_in(str(response.json)) == []
    browser = browser_for(service, volunteer_id)
    assert secrets_in(browser.get(f"/activities/{activity['activity_id']}").text) == [DRIVERS_PHONE]
    for path in ("/", "/c", "/my/shifts", f"/my/shifts/{response.json['sign_up_id']}"):
        assert secrets_in(browser.get(path).text) == [], path


@pytest.mark.parametrize(("text", "count"), [("陈丽华", 0), ("chenlihua", 0), ("yizhen", 1)])
def test_hidden_name_finds_no_activity(service, her_id, activity, text, count):
    service.publish_activity(person_in_charge_id=her_id, **TYPED)
    page = service.request("GET", f"/activities?q={text}&limit=1").json
    assert len(page["items"]) == count
    assert bool(page["next_cursor"]) == bool(count)


def test_name_is_hidden_only_where_its_owner_is_connected(service):
    amy_id = service.put_volunteer(name="Amy Chen", birth_date="")
    joined = service.publish_activity(title="Reading with AMY  CHEN")
    other = service.publish_activity(title="Reading with AMY  CHEN")
    invitation = {"shift_id": shift_id_of(joined), "volunteer_id": amy_id}
    service.store.database["invitations"].insert_one(invitation)
    items = service.request("GET", "/activities").json["items"]
    assert {item["activity_id"]: item["title"] for item in items} == {
        joined["activity_id"]: "Reading with a volunteer",
        other["activity_id"]: other["title"],
    }


def test_longer_list_takes_no_more_queries(service, her_id, activity):
    def count():
        return count_queries(service.store.database, lambda: service.request("GET", "/activities"))

    few = count()
    for _ in range(4):
        service.publish_activity(person_in_charge_id=her_id, **TYPED)
    assert count() <= few


def test_group_announcement_is_cleaned(service, activity):
    [event] = [row for row in service.publish_events() if row["type"].endswith("_published")]
    text = build_group_message(event, service.context.zone, "").texts["zh"]
    assert text.title == "新活动：一名志愿者带队义诊"
    assert secrets_in(text.body) == []
    assert event["data"]["title"] == TYPED["title"]


def test_door_names_nobody_who_is_left_off(service, office):
    door = ShiftScenario(service, people=1, places=2)
    in_charge = service.store.people.require(door.activity["person_in_charge"]["volunteer_id"])
    stranger = browser_for(service, service.put_volunteer(name="赵六"))
    path = urlsplit(door.code()["url"]).path
    assert in_charge["name"] in main_text(stranger.get(path))
    office.leave_off(in_charge["_id"])
    assert in_charge["name"] not in main_text(stranger.get(path))


def test_organisers_message_does_not_name_her(service, her_id, activity):
    volunteer_id = service.put_volunteer()
    sign_up_id = service.sign_up(shift_id_of(activity), volunteer_id).json["sign_up_id"]
    path = f"/activities/{activity['activity_id']}/messages"
    assert service.request("POST", path, {"text": "请早到"}, by=her_id).json["sender"] == "陈丽华"
    [event] = [row for row in service.publish_events() if row["type"].endswith("message_sent")]
    assert event["data"]["sender"] == "志愿者"
    text = main_text(browser_for(service, volunteer_id).get(f"/my/shifts/{sign_up_id}"))
    assert "请早到" in text
    assert secrets_in(text) == []


def test_erasure_does_not_uncover_her_in_a_cancelled_activity(service, office, her_id, activity):
    assert service.post_action(activity, "cancel", {"reason": "陈丽华有事"}).status_code == 200
    office.erase(her_id)
    assert secrets_in(browser_for(service).get(f"/activities/{activity['activity_id']}").text) == []


def test_option_hides_her_name_and_can_be_chosen_as_shown(service, office, activity):
    path = f"/activities/{activity['activity_id']}/sign-up-form"
    asked = {"text": "坐谁的车", "options": ["陈丽华的车", "自己去"], "required": True}
    form = {"questions": [asked], "emergency_contact": "off"}
    assert service.request("PUT", path, form, by=service.organiser_headers()).status_code == 200
    [question] = service.request("GET", path).json["questions"]
    assert question["options"] == ["一名志愿者的车", "自己去"]
    body = {"answers": {question["question_id"]: "一名志愿者的车"}}
    url = f"/shifts/{shift_id_of(activity)}/sign-ups"
    assert service.request("POST", url, body, by=service.put_volunteer()).status_code == 201
    [typed] = office.stored(activity["activity_id"])["sign_up_form"]["questions"]
    assert typed["options"][0] == "陈丽华的车"
    assert service.sign_ups()[0]["answers"][0]["option_id"] == typed["option_ids"][0]


def test_sign_up_hides_a_childs_name_and_phone(service, office):
    child = {"birth_date": office.child_born, "phone": f"+86{HER_PHONE}", "unclaimed": True}
    service.put_volunteer(name="孙小雨", **child)
    activity = service.publish_activity(title=f"看望孙小雨 {HER_PHONE}")
    sign_up = service.sign_up(shift_id_of(activity), service.put_volunteer()).json
    assert sign_up["activity_title"] == "看望一名志愿者 ***"
