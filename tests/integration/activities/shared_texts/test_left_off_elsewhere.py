"""陈丽华 is left off shared lists, and stays hidden in other offices and after her erasure."""

import pytest

from tests.integration.activities.samples import OTHER, PATHS, shift_id_of
from tests.integration.activities.shared_texts.office import collections_with

ELSEWHERE = {"organisation_id": OTHER, "organisation_path": PATHS[OTHER]}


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
def test_only_a_known_namesake_is_named_in_another_office(service, her_id, is_listed, name):
    service.put_volunteer(her_id, name="陈丽华", revision=2, **ELSEWHERE)
    service.put_volunteer(name="陈丽华", listed=is_listed)
    activity = service.publish_activity(title="陈丽华带队义诊")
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
