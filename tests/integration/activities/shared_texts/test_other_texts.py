"""A hidden name stays hidden in an activity's lesser texts, also after its owner's erasure."""

import pytest

from tests.integration.activities.browsers import browser_for
from tests.integration.activities.duties.rota_office import RotaOffice
from tests.integration.activities.samples import shift_id_of
from tests.integration.activities.shared_texts.office import collections_with

QUALIFICATION = "陈丽华剪纸班结业"


@pytest.fixture
def her_id(service, office):
    volunteer_id = service.put_volunteer(name="陈丽华")
    office.leave_off(volunteer_id)
    return volunteer_id


def ask_for_car(office, activity):
    asked = {"text": "坐陈丽华的车吗", "options": ["陈丽华的车", "自己去"], "required": True}
    form = {"questions": [asked], "emergency_contact": "off"}
    office.call("PUT", f"/activities/{activity['activity_id']}/sign-up-form", form)
    [question] = office.stored(activity["activity_id"])["sign_up_form"]["questions"]
    return question


def test_erasure_reaches_roles_agreements_questions_and_their_copies(service, office):
    her_id = service.put_volunteer(name="陈丽华")
    activity = service.publish_activity(kind="陈丽华剪纸")
    key = activity["activity_id"]
    rename = {"$set": {"shifts.0.roles.0.name": "陈丽华的助手"}}
    service.store.activities.rows.update_one({"_id": key}, rename)
    question = ask_for_car(office, activity)
    office.call("PUT", f"/activities/{key}/agreement", {"text": "服从陈丽华的安排。"})
    volunteer_id = service.put_volunteer()
    body = {"answers": {question["question_id"]: "陈丽华的车"}, "agreement_version": 1}
    url = f"/shifts/{shift_id_of(activity)}/sign-ups"
    assert service.request("POST", url, body, by=volunteer_id).status_code == 201
    office.leave_off(her_id)

    office.erase(her_id)

    stored = office.stored(key)
    assert stored["shifts"][0]["roles"][0]["name"] == "一名志愿者的助手"
    assert stored["agreements"] == ["服从一名志愿者的安排。"]
    assert not {"activities", "sign_ups"} & {*collections_with(service, "陈丽华")}
    [answer] = service.sign_ups()[0]["answers"]
    assert (answer["answer"], answer["option_id"]) == ("一名志愿者的车", question["option_ids"][0])
    [signer] = office.call("GET", f"/activities/{key}/agreement/acceptances")["items"]
    assert not signer["is_pending"]


def test_erasure_reaches_the_reason_for_a_cancelled_shift(service, office, her_id):
    key = service.publish_activity()["activity_id"]
    cancel = {"$set": {"shifts.0.cancelled": "陈丽华生病"}}
    service.store.activities.rows.update_one({"_id": key}, cancel)

    office.erase(her_id)

    assert office.stored(key)["shifts"][0]["cancelled"] == "一名志愿者生病"


def test_erasure_reaches_the_duty_from_which_further_days_are_created(service, office, her_id):
    RotaOffice(service, title="陈丽华工作室值班")

    office.erase(her_id)

    assert service.store.database["duties"].distinct("title") == ["一名志愿者工作室值班"]


def test_option_can_be_chosen_as_it_was_typed(service, office, her_id):
    activity = service.publish_activity()
    question = ask_for_car(office, activity)
    body = {"answers": {question["question_id"]: "陈丽华的车"}}
    url = f"/shifts/{shift_id_of(activity)}/sign-ups"

    assert service.request("POST", url, body, by=service.put_volunteer()).status_code == 201

    [answer] = service.sign_ups()[0]["answers"]
    assert (answer["answer"], answer["option_id"]) == ("一名志愿者的车", question["option_ids"][0])


def test_category_and_qualifications_hide_her_name_and_still_apply(service, her_id):
    activity = service.publish_activity(kind="陈丽华剪纸", qualifications=[QUALIFICATION])
    page_path = f"/activities/{activity['activity_id']}"
    unqualified_id = service.put_volunteer()
    qualified_id = service.put_volunteer(qualifications=[QUALIFICATION])

    for path in ("/", "/activities", page_path):
        for reader_id in (None, unqualified_id):
            assert "陈丽华" not in browser_for(service, reader_id).get(path).text, path
    assert "must be qualified" not in browser_for(service, qualified_id).get(page_path).text
    assert service.request("GET", "/activities?kind=陈丽华剪纸").json["items"] == []
    assert "陈丽华" not in str(service.request("GET", page_path).json)
    refusal = service.sign_up(shift_id_of(activity), unqualified_id)
    assert "一名志愿者剪纸班结业" in str(refusal.json)
    assert service.sign_up(shift_id_of(activity), qualified_id).status_code == 201


def test_refusal_for_overlapping_times_hides_her_name(service, her_id):
    first = service.publish_activity(title="陈丽华带队义诊")
    second = service.publish_activity()
    volunteer_id = service.put_volunteer()
    service.sign_up(shift_id_of(first), volunteer_id)

    refusal = service.sign_up(shift_id_of(second), volunteer_id)

    assert "一名志愿者带队义诊" in str(refusal.json)
    assert "陈丽华" not in str(refusal.json)
