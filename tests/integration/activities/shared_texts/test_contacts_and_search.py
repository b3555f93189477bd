"""陈丽华 is left off shared lists. Her phone is typed untidily, and colleagues search for her."""

from urllib.parse import quote

import pytest

from tests.integration.activities.browsers import organiser_browser
from tests.integration.activities.samples import OTHER, PATHS, shift_id_of

HER_PHONE = "13912345678"


@pytest.fixture(autouse=True)
def _leave_her_off(service, office):
    office.leave_off(service.put_volunteer(name="陈丽华", phone=f"+86{HER_PHONE}"))


def read_as_visitor(service, activity):
    return service.request("GET", f"/activities/{activity['activity_id']}").json


@pytest.mark.parametrize("tail", ["8点集合", "14:30出发", "3月5日截止", "2楼"])
def test_phone_is_hidden_when_a_time_or_floor_follows_it(service, tail):
    activity = service.publish_activity(description=f"电话{HER_PHONE}{tail}")
    assert read_as_visitor(service, activity)["description"] == f"电话***{tail}"


@pytest.mark.parametrize(
    ("typed", "shown"),
    [
        (f"0575-85123456 / {HER_PHONE}", "0575-85123456"),
        (f"{HER_PHONE}、13700001111", "13700001111"),
        (f"陈丽华 {HER_PHONE}", None),
    ],
)
def test_contact_keeps_the_numbers_that_are_not_hers(service, typed, shown):
    activity = service.publish_activity(contact=typed)
    assert read_as_visitor(service, activity)["contact"] == shown


def test_organiser_is_told_that_the_contact_phone_is_hidden(service):
    activity = service.publish_activity(contact=HER_PHONE)
    page = organiser_browser(service).get(f"/organise/{activity['activity_id']}?lang=en")
    assert [line.text for line in page.html.select("#cleaned-lines li")] == ["Contact phone: ***"]


def test_office_search_shows_other_offices_activities_as_their_public_pages_do(service):
    service.publish_activity(title="陈丽华带队义诊", address="陈丽华家")
    elsewhere = service.bearer(service.put_volunteer(), [("organiser", PATHS[OTHER])])

    def search(word, headers):
        groups = service.request("GET", f"/search/activities?word={quote(word)}", by=headers).json
        return [hit for group in groups["items"] for hit in group["hits"]]

    [hit] = search("义诊", elsewhere)
    assert "陈丽华" not in str(hit)
    assert search("陈丽华", elsewhere) == []
    [own] = search("陈丽华", service.organiser_headers())
    assert own["title"] == "陈丽华带队义诊"


@pytest.mark.parametrize("typed", ["陈丽华 0575-85123456", f"陈丽华 0575-85123456 / {HER_PHONE}"])
def test_volunteer_can_ring_the_office_of_an_organiser_who_is_left_off(service, typed):
    [her_id] = service.store.left_off_names.ids()
    activity = service.publish_activity(person_in_charge_id=her_id, contact=typed)
    volunteer_id = service.put_volunteer()
    service.sign_up(shift_id_of(activity), volunteer_id)
    [sign_up] = service.request("GET", "/sign-ups/mine", by=volunteer_id).json["items"]
    assert sign_up["contact"]["phone"] == "一名志愿者 0575-85123456"


def test_refusal_to_cancel_late_does_not_give_her_phone(service):
    activity = service.publish_activity(contact=f"陈丽华 {HER_PHONE}")
    volunteer_id = service.put_volunteer()
    sign_up_id = service.sign_up(shift_id_of(activity), volunteer_id).json["sign_up_id"]
    starts_at = service.store.activities.get(activity["activity_id"])["starts_at"]
    service.clock.advance(seconds=(starts_at - service.clock.now).total_seconds() - 60)
    refusal = service.request("POST", f"/sign-ups/{sign_up_id}/withdraw", {}, by=volunteer_id)
    assert refusal.status_code == 409
    assert "陈丽华" not in refusal.json["detail"]
    assert HER_PHONE not in refusal.json["detail"]
