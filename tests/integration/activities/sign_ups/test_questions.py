"""The organiser's questions and emergency contacts.

SIZE and NOTE are the ids of the two QUESTIONS. ``join`` signs up a new member of TEAM with the
answers in BODY. ORGANISER is the activity's person in charge, who needs no role to manage it. The
``looks`` collection is the access log.
"""

import pytest

from services.activities.core.sign_ups.operations.emergency_contacts import delete_expired_contacts
from shared.ids import id_from
from tests.integration.activities.browsers import (
    browser_for,
    form_posting_to,
    main_text,
    organiser_browser,
)
from tests.integration.activities.samples import (
    COUNTY,
    ORGANISER,
    PATHS,
    problem_type,
    shift_id_of,
)

SIZE, NOTE = id_from("question", "尺码"), id_from("question", "备注")
QUESTIONS = [{"text": "尺码", "options": ["M", "L"], "required": True}, {"text": "备注"}]
CONTACT = {"name": "张建国", "phone": "１３９ 1234 5678"}
BODY = {"answers": {SIZE: "M", NOTE: "=1+1"}, "emergency_contact": CONTACT}
TEAM = "7e" * 12


def save_form(service, activity, questions):
    body = {"questions": questions, "emergency_contact": "required"}
    return service.request(
        "PUT", f"/activities/{activity['activity_id']}/sign-up-form", body, by=ORGANISER
    )


def join(service, activity, **changes):
    person = service.put_volunteer(team_ids=[TEAM])
    return service.request(
        "POST", f"/shifts/{shift_id_of(activity)}/sign-ups", BODY | changes, by=person
    )


@pytest.fixture
def activity(service):
    activity = service.publish_activity()
    assert save_form(service, activity, QUESTIONS).status_code == 200
    return activity


def test_bad_input_is_named_and_writes_nothing(service, activity):
    for changes, expected in (
        ({"answers": {SIZE: " "}}, "answer-missing"),
        ({"answers": {SIZE: "XL"}}, "unknown-option"),
        ({"answers": {SIZE: "M", "0" * 24: "x"}}, "not-asked"),
        ({"emergency_contact": None}, "emergency-contact-missing"),
        ({"emergency_contact": CONTACT | {"phone": "139123"}}, "phone-unreadable"),
    ):
        assert problem_type(join(service, activity, **changes)) == expected
    for answers in ([], {SIZE: {"$gt": ""}}, {SIZE: "M", NOTE: "长" * 201}):
        assert join(service, activity, answers=answers).status_code == 422
    assert problem_type(save_form(service, activity, QUESTIONS * 2)) == "duplicate-question"
    assert join(service, activity).json["status"] == "accepted"


def test_answers_outlive_their_question_and_are_hidden_from_team_leaders(service, activity):
    join(service, activity)
    save_form(service, activity, QUESTIONS[:1])
    query = f"activity_id={activity['activity_id']}"
    head, row = service.request(
        "GET", f"/rosters/export?format=csv&{query}", by=ORGANISER
    ).text.splitlines()
    assert head.endswith("问：尺码,问：备注,所属镇街")
    assert row.endswith("M,'=1+1,妇联c1")
    leader = service.put_volunteer()
    service.put_team(TEAM, leader_ids=[leader])
    for path in ("/rosters?", "/rosters/export?format=csv&"):
        for by in (ORGANISER, leader):
            response = service.request("GET", f"{path}{query}&team_id={TEAM}", by=by)
            assert (response.status_code, "=1+1" in response.text) == (200, by == ORGANISER)


def test_only_the_person_in_charge_sees_contacts_until_they_expire(service, activity):
    sign_up_id, key = join(service, activity).json["sign_up_id"], activity["activity_id"]
    [row] = service.request("GET", f"/activities/{key}/emergency-contacts", by=ORGANISER).json[
        "items"
    ]
    assert row["emergency_contact"]["phone"] == "+8613912345678"
    assert service.store.database["looks"].count_documents({"form": "emergency"}) == 1
    administrator = browser_for(
        service, service.put_volunteer(), [("administrator", PATHS[COUNTY])]
    )
    for text in (
        administrator.get(f"/organise/{key}/emergency-contacts").text,
        administrator.get(f"/organise/{key}").text,
        administrator.get(f"/office/rosters/export.csv?activity_id={key}").text,
        service.request("GET", f"/sign-ups/{sign_up_id}", by=service.organiser_headers()).text,
        service.request("GET", f"/rosters?activity_id={key}", by=service.organiser_headers()).text,
        str(service.publish_events()),
    ):
        assert "13912345678" not in text
    for days, is_stored in ((9, True), (1, False)):
        service.clock.advance(days=days)
        delete_expired_contacts(context=service.context)
        assert ("emergency_contact" in service.get_sign_up(sign_up_id)) == is_stored


def test_later_weeks_follow_the_form_unless_they_have_their_own(service, activity):
    weeks = service.post_action(activity, "repeat", {"times": 2, "publish": True}).json["items"]
    save_form(service, weeks[1], [])
    save_form(service, activity, QUESTIONS[:1])
    forms = [
        service.request("GET", f"/activities/{w['activity_id']}/sign-up-form").json for w in weeks
    ]
    assert [len(form["questions"]) for form in forms] == [1, 0]


def test_questions_are_set_answered_and_corrected_on_the_pages(service):
    activity_id = service.publish_activity()["activity_id"]
    one_tap = form_posting_to(
        browser_for(service, service.put_volunteer()).get(f"/activities/{activity_id}"), "/sign-up"
    )
    editor = organiser_browser(service).get(f"/organise/{activity_id}/questions").forms["questions"]
    editor["questions.2.options"], editor["questions.2.required"] = "中，偏小\r\n<大>", True
    editor = editor.submit(status=422).forms["questions"]
    editor["questions.2.text"], editor["emergency_contact"] = "尺码", "optional"
    editor.submit(status=303)
    form = one_tap.submit().follow().forms["sign-up"]
    form[f"answers.{SIZE}"] = "中，偏小"
    form = form.submit().follow().click("修改报名信息").forms["answers"]
    form[f"answers.{SIZE}"] = "<大>"
    form["emergency_contact.name"], form["emergency_contact.phone"] = CONTACT.values()
    form.submit(status=303)
    page = organiser_browser(service).get(f"/organise/{activity_id}?tab=people")
    assert "尺码 <大>" in main_text(page)
    assert "张建国" in main_text(page.click("紧急联系人"))


@pytest.mark.parametrize("with_ids", [True, False])
def test_new_contact_keeps_answers_in_the_wording_that_was_answered(service, activity, with_ids):
    sign_up = join(service, activity).json
    path = f"/activities/{activity['activity_id']}/sign-up-form"
    size, note = service.request("GET", path).json["questions"]
    reworded = [size | {"options": ["中", "大"]}, note | {"text": "其他"}]
    if not with_ids:
        reworded = [QUESTIONS[0] | {"options": ["中", "大"]}, {"text": "其他"}]
    saved = save_form(service, activity, reworded).json["questions"]
    assert (saved[1]["question_id"] == NOTE) == with_ids
    assert (saved[0]["option_ids"] == size["option_ids"]) == with_ids

    browser = browser_for(service, sign_up["volunteer_id"])
    page = browser.get(f"/my/shifts/{sign_up['sign_up_id']}/answers")
    assert "备注" in main_text(page)
    page.forms["answers"]["emergency_contact.name"] = "王芳"
    page.forms["answers"].submit(status=303)
    row = service.get_sign_up(sign_up["sign_up_id"])
    assert row["emergency_contact"]["name"] == "王芳"
    answers = [(answer["question"], answer["answer"]) for answer in row["answers"]]
    assert answers == [("尺码", "M"), ("备注", "=1+1")]


def test_an_answer_to_a_removed_question_stays_until_the_volunteer_clears_it(service, activity):
    sign_up = join(service, activity).json
    save_form(service, activity, QUESTIONS[:1])

    def put(**body):
        path = f"/sign-ups/{sign_up['sign_up_id']}/answers"
        body["emergency_contact"] = CONTACT
        saved = service.request("PUT", path, body, by=sign_up["volunteer_id"]).json
        return [row["answer"] for row in saved["answers"]]

    assert put(answers={SIZE: "L"}) == ["L", "=1+1"]
    assert put(answers={SIZE: "L", NOTE: ""}) == ["L"]


def test_the_api_deletes_an_optional_contact_that_is_left_out_as_release_0_3_did(service, activity):
    sign_up = join(service, activity).json
    path, form = f"/activities/{activity['activity_id']}/sign-up-form", {"questions": []}
    service.request("PUT", path, form | {"emergency_contact": "optional"}, by=ORGANISER)
    path = f"/sign-ups/{sign_up['sign_up_id']}/answers"
    saved = service.request("PUT", path, {}, by=sign_up["volunteer_id"]).json
    assert saved["emergency_contact"] is None


def test_question_keeps_its_id_when_the_organiser_rewords_it_on_the_page(service, activity):
    key = activity["activity_id"]
    editor = organiser_browser(service).get(f"/organise/{key}/questions").forms["questions"]
    editor["questions.1.text"], editor["questions.2.text"] = "其他", "备注"
    editor.submit(status=303)
    questions = service.request("GET", f"/activities/{key}/sign-up-form").json["questions"]
    assert [row["question_id"] for row in questions].index(NOTE) == 2
    editor = organiser_browser(service).get(f"/organise/{key}/questions").forms["questions"]
    editor["questions.2.text"], editor["questions.2.reworded"] = "附言", True
    editor.submit(status=303)
    questions = service.request("GET", f"/activities/{key}/sign-up-form").json["questions"]
    assert (questions[2]["question_id"], questions[2]["text"]) == (NOTE, "附言")
