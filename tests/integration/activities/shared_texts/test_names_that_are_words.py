"""A stranger who leaves off a name that is also a word hides it only where it can mean her."""

import pytest

from services.activities.jobs import jobs
from tests.integration.activities.samples import COUNTY, PATHS, shift_id_of

OWN_CHOICE = {"is_left_off": True, "revision": 1, "is_own": True}
TEXTS = {"title": "文化礼堂大扫除", "address": "青禾村文化礼堂"}
ELSEWHERE = {"organisation_id": "far", "organisation_path": f"{PATHS[COUNTY]}far/"}
UNLIKE_WORDS = ("黄丽华", "周敏", "安秀英", "俞小红", "郗鹭")


def read(service, activity):
    public = service.request("GET", f"/activities/{activity['activity_id']}").json
    return {name: public[name] for name in TEXTS}


@pytest.mark.parametrize("name", ["文化", "文化礼", "文化礼堂", "大扫除"])
def test_a_stranger_blanks_no_word_in_other_peoples_texts(service, office, name):
    key = service.put_volunteer(name=name, name_choice=OWN_CHOICE, **ELSEWHERE)
    activity = service.publish_activity(**TEXTS)
    assert read(service, activity) == TEXTS
    assert not service.store.left_off_names.load().find_names(TEXTS.values())
    office.erase(key, by_herself=True)
    assert read(service, activity) == TEXTS
    assert not service.store.left_off_names.load().find_names(TEXTS.values())


def test_an_earlier_name_blanks_no_word_either(service):
    key = service.put_volunteer(name="文化", name_choice=OWN_CHOICE)
    service.put_volunteer(key, name="范美玲", revision=2, name_choice=OWN_CHOICE)
    assert read(service, service.publish_activity(**TEXTS)) == TEXTS


def test_she_is_hidden_in_her_own_activity_and_its_address_stays(service):
    key = service.put_volunteer(name="文化", name_choice=OWN_CHOICE)
    activity = service.publish_activity(**TEXTS | {"title": "文化带队打扫文化礼堂"})
    service.sign_up(shift_id_of(activity), key)
    assert read(service, activity) == TEXTS | {"title": "一名志愿者带队打扫文化礼堂"}


@pytest.mark.parametrize(
    "person",
    [
        {"name": "王芳", "name_choice": OWN_CHOICE},
        *({"name": name, "name_choice": OWN_CHOICE} for name in UNLIKE_WORDS),
        {"name": "高兴", "name_choice": OWN_CHOICE, "listed": True},
        {"name": "高兴", "name_choice": {"is_left_off": True, "revision": 1}},
    ],
)
def test_a_plain_name_and_one_that_the_office_vouches_for_are_hidden_everywhere(service, person):
    service.put_volunteer(**person)
    title = f"{person['name']}带队"
    assert read(service, service.publish_activity(title=title))["title"] == "一名志愿者带队"
    assert service.store.left_off_names.load().find_names([title])


def test_her_organisation_hides_her_except_in_the_address_and_in_set_phrases(service):
    for name in ("高兴", "文化", "平安"):
        service.put_volunteer(name=name, name_choice=OWN_CHOICE)
    activity = service.publish_activity(title="高兴带队评选平安家庭", address="文化路口")
    assert read(service, activity) == {"title": "一名志愿者带队评选平安家庭", "address": "文化路口"}


def test_a_stranger_does_not_uncover_a_confirmed_namesake_in_a_set_phrase(service):
    service.put_volunteer(name="平安", name_choice=OWN_CHOICE, listed=True)
    service.put_volunteer(name="平安", name_choice=OWN_CHOICE)
    assert "平安" not in read(service, service.publish_activity(title="走访平安家庭"))["title"]


def test_her_erasure_uncovers_nothing_and_spares_later_activities(service, office):
    her = service.put_volunteer(name="高兴", name_choice=OWN_CHOICE, phone="+8613912345678")
    activity = service.publish_activity(title="高兴带队", contact="13912345678")
    news_id = office.write_news("感谢高兴。")
    office.erase(her, by_herself=True)
    service.store.left_off_names.publish_all(service.clock())
    assert read(service, activity)["title"] == "一名志愿者带队"
    assert "感谢一名志愿者" in office.read_news(news_id)
    assert service.store.left_off_names.load().find_phones(["13912345678"])
    assert read(service, service.publish_activity(title="高兴过年"))["title"] == "高兴过年"


def test_other_services_learn_where_she_signed_up_also_after_her_erasure(service, office):
    her = service.put_volunteer(name="高兴", name_choice=OWN_CHOICE, **ELSEWHERE)
    hers, other = (service.publish_activity(title="高兴带队") for _ in range(2))
    work = next(job.work for job in jobs(service.context) if job.name == "publish_left_off_names")
    work()
    work()  # after which only the sign-up is new
    service.sign_up(shift_id_of(hers), her)
    scopes = {"高兴": {COUNTY, "far", hers["activity_id"]}}
    work()
    assert service.store.left_off_names.load().find_scoped_names(["高兴带队"]) == scopes
    office.erase(her, by_herself=True)
    service.store.left_off_names.publish_all(service.clock())
    assert service.store.left_off_names.load().find_scoped_names(["高兴带队"]) == scopes
    assert [read(service, row)["title"] for row in (hers, other)] == ["一名志愿者带队", "高兴带队"]


@pytest.mark.parametrize("address", ["村委会，高兴", "村委会找高兴"])
def test_her_name_at_the_end_of_an_address_does_not_uncover_her_in_the_title(service, address):
    service.put_volunteer(name="高兴", name_choice=OWN_CHOICE)
    activity = service.publish_activity(title="高兴带队", address=address)
    assert read(service, activity)["title"] == "一名志愿者带队"


@pytest.mark.parametrize("details", [{}, {"name_choice": OWN_CHOICE, "listed": True}])
def test_erasure_leaves_set_phrases(service, office, details):
    her = service.put_volunteer(name="平安", **details)
    activity_id = office.hold("平安宣讲平安家庭建设。", her)
    office.erase(her)
    assert office.stored(activity_id)["summary"] == "一名志愿者宣讲平安家庭建设。"
