"""陈丽华 is left off shared lists, and stays hidden in other offices and after her erasure."""

import pytest

from tests.integration.activities.samples import OTHER, PATHS, shift_id_of
from tests.integration.activities.shared_texts.office import collections_with

ELSEWHERE = {"organisation_id": OTHER, "organisation_path": PATHS[OTHER]}

LEFT_OFF = {"is_left_off": True, "revision": 1}


@pytest.fixture
def her_id(service, office):
    volunteer_id = service.put_volunteer(name="陈丽华")
    office.leave_off(volunteer_id)
    return volunteer_id


def read_title(service, activity):
    return service.request("GET", f"/activities/{activity['activity_id']}").json["title"]


def test_her_name_stays_hidden_when_she_moves_away(service, office, her_id):
    activity = service.publish_activity(title="陈丽华带队义诊")
    service.put_volunteer(her_id, name="陈丽华", revision=2, **ELSEWHERE)
    assert read_title(service, activity) == "一名志愿者带队义诊"
    assert "陈丽华" not in office.read_bulletin(office.hold("陈丽华理发。"))["text"]


@pytest.mark.parametrize(("is_listed", "name"), [(True, "陈丽华"), (False, "一名志愿者")])
def test_only_a_known_namesake_in_the_activity_is_named(service, her_id, is_listed, name):
    service.put_volunteer(her_id, name="陈丽华", revision=2, **ELSEWHERE)
    namesake_id = service.put_volunteer(name="陈丽华", listed=is_listed)
    activity = service.publish_activity(title="陈丽华带队义诊")
    assert read_title(service, activity) == "一名志愿者带队义诊"
    service.sign_up(shift_id_of(activity), namesake_id)
    assert read_title(service, activity) == f"{name}带队义诊"


def test_erasure_does_not_uncover_her_in_an_invitation(service, office, her_id):
    invited_id = service.put_volunteer()
    body = {"volunteer_ids": [invited_id], "note": "陈丽华请你来"}
    path = f"/shifts/{shift_id_of(service.publish_activity())}/invitations"
    assert service.request("POST", path, body, by=service.organiser_headers()).json["invited"]
    office.erase(her_id)
    [invitation] = service.request("GET", "/sign-ups/invitations", by=invited_id).json["items"]
    assert invitation["note"] == "一名志愿者请你来"


def test_erasure_reaches_the_busy_times_of_the_others(service, office, her_id):
    activity = service.publish_activity(title="陈丽华带队义诊")
    service.sign_up(shift_id_of(activity), service.put_volunteer())
    office.erase(her_id)
    assert "people" not in collections_with(service, "陈丽华带队")


def test_erasure_leaves_each_sign_up_at_its_published_revision(service, office, her_id):
    activity = service.publish_activity(title="陈丽华带队义诊")
    service.sign_up(shift_id_of(activity), service.put_volunteer())
    sign_ups = service.store.database["sign_ups"]
    revision = sign_ups.find_one()["revision"]
    office.erase(her_id)
    sign_up = sign_ups.find_one()
    assert (sign_up["activity_title"], sign_up["revision"]) == ("一名志愿者带队义诊", revision)


def read_contact(service, activity):
    return service.request("GET", f"/activities/{activity['activity_id']}").json["contact"]


def test_erasure_does_not_uncover_her_in_the_contact_line(service, office, her_id):
    activity = service.publish_activity(contact="陈丽华 0575-85123456")
    office.erase(her_id)
    assert read_contact(service, activity) == "一名志愿者 0575-85123456"


def test_her_earlier_number_is_no_contact(service, office, her_id):
    service.put_volunteer(her_id, name="陈丽华", phone="+8613912345678", revision=2)
    activity = service.publish_activity(contact="0575-85123456 / 13912345678")
    service.put_volunteer(her_id, name="陈丽华", phone="+8613700001111", revision=3)
    assert read_contact(service, activity) == "0575-85123456"
    office.erase(her_id)
    assert "people" not in collections_with(service, "13912345678")
    assert read_contact(service, activity) == "0575-85123456"
    later = service.publish_activity(contact="13700001111 / 13600002222")
    assert read_contact(service, later) == "13600002222"


def test_other_services_learn_to_hide_her_erased_name(service, office, her_id):
    office.erase(her_id)
    left_off = service.store.left_off_names.load()
    assert left_off.find_names(["陈 丽华带队"]) == {"陈丽华"}
    assert "left_off_names" not in collections_with(service, "陈丽华")


def test_the_published_list_knows_her_earlier_name_and_nickname(service):
    her_id = service.put_volunteer(name="陈丽华")
    service.put_volunteer(her_id, name="陈静", revision=2)
    database = service.store.database
    for nickname in ("岁月如歌", "平安"):
        database["remembered_names"].insert_one(
            {"_id": nickname, "name": nickname, "volunteer_id": her_id}
        )
    service.put_volunteer(her_id, name="陈静", revision=3, name_choice=LEFT_OFF)
    found = service.store.left_off_names.load().find_names(["陈丽华、岁月如歌平安巡逻"])
    assert found == {"陈丽华", "岁月如歌"}


@pytest.mark.parametrize(
    ("typed", "shown"),
    [
        ("江滨路8号", "江滨路8号"),
        ("江滨东路128号，找江滨", "江滨东路128号，找一名志愿者"),
        ("江滨路过时开门", "一名志愿者路过时开门"),
        ("江滨村长家", "一名志愿者村长家"),
    ],
)
def test_a_street_with_a_house_number_is_not_her(service, office, typed, shown):
    office.leave_off(service.put_volunteer(name="江滨", **ELSEWHERE))
    activity = service.publish_activity(address=typed)
    assert service.request("GET", f"/activities/{activity['activity_id']}").json["address"] == shown


@pytest.mark.parametrize(
    ("name", "typed", "shown"),
    [
        ("范美玲", "Ask Fan Meiling", "Ask a volunteer"),
        ("范美玲", "MEI LING FAN's class", "a volunteer's class"),
        ("曾丽华", "Ask Zeng Lihua", "Ask a volunteer"),
        ("吕巧云", "Ask Lu Qiaoyun", "Ask a volunteer"),
        ("李可", "Come if you like", "Come if you like"),
    ],
)
def test_her_name_is_hidden_in_pinyin(service, name, typed, shown):
    service.put_volunteer(name=name, name_choice=LEFT_OFF)
    activity = service.publish_activity(title=typed)
    reader_id = service.put_volunteer()
    service.sign_up(shift_id_of(activity), reader_id)
    assert read_title(service, activity) == shown
    [own] = service.request("GET", "/sign-ups/mine", by=reader_id).json["items"]
    assert own["activity_title"] == shown


def test_a_text_that_is_typed_after_her_erasure_hides_her(service, office, her_id):
    office.erase(her_id)
    activity = service.publish_activity(title="陈丽华带队义诊")
    assert read_title(service, activity) == "一名志愿者带队义诊"
    service.sign_up(shift_id_of(activity), service.put_volunteer(name="陈丽华", listed=True))
    assert read_title(service, activity) == "陈丽华带队义诊"


def test_a_short_erased_name_is_an_ordinary_word_again(service, office):
    her_id = service.put_volunteer(name="高山")
    office.leave_off(her_id)
    office.erase(her_id)
    assert read_title(service, service.publish_activity(title="高山村清扫")) == "高山村清扫"
