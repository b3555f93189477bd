"""The organiser's questions and emergency contacts."""

import pytest

from services.activities.sign_ups.operations.emergency_contacts import delete_expired_contacts
from shared.ids import id_from
from tests.integration.activities.browsers import form_to, organiser, reader, words
from tests.integration.activities.samples import COUNTY, ORGANISER, PATHS, ids, problem

SIZE, NOTE = id_from("question", "尺码"), id_from("question", "备注")
QUESTIONS = [{"text": "尺码", "options": ["M", "L"], "required": True}, {"text": "备注"}]
CONTACT = {"name": "张建国", "phone": "１３９ 1234 5678"}
BODY = {"answers": {SIZE: "M", NOTE: "=1+1"}, "emergency_contact": CONTACT}
TEAM = "7e" * 12


def save_form(office, activity, questions):
    body = {"questions": questions, "emergency_contact": "required"}
    return office.ask(
        "PUT", f"/activities/{activity['activity_id']}/sign-up-form", body, by=ORGANISER
    )


def join(office, activity, **changes):
    person = office.volunteer(team_ids=[TEAM])
    return office.ask("POST", f"/shifts/{ids(activity)[0]}/sign-ups", BODY | changes, by=person)


@pytest.fixture
def activity(office):
    activity = office.published()
    assert save_form(office, activity, QUESTIONS).status_code == 200
    return activity


def test_bad_input_is_named_and_writes_nothing(office, activity):
    for changes, expected in (
        ({"answers": {SIZE: " "}}, "answer-missing"),
        ({"answers": {SIZE: "XL"}}, "unknown-option"),
        ({"answers": {SIZE: "M", "0" * 24: "x"}}, "not-asked"),
        ({"emergency_contact": None}, "emergency-contact-missing"),
        ({"emergency_contact": CONTACT | {"phone": "139123"}}, "phone-unreadable"),
    ):
        assert problem(join(office, activity, **changes)) == expected
    for answers in ([], {SIZE: {"$gt": ""}}, {SIZE: "M", NOTE: "长" * 201}):
        assert join(office, activity, answers=answers).status_code == 422
    assert problem(save_form(office, activity, QUESTIONS * 2)) == "duplicate-question"
    assert join(office, activity).json["status"] == "accepted"


def test_answers_outlive_their_question_and_are_hidden_from_team_leaders(office, activity):
    join(office, activity)
    save_form(office, activity, QUESTIONS[:1])
    query = f"activity_id={activity['activity_id']}"
    head, row = office.ask(
        "GET", f"/rosters/export?format=csv&{query}", by=ORGANISER
    ).text.splitlines()
    assert head.endswith("问：尺码,问：备注")
    assert row.endswith("M,'=1+1")
    leader = office.volunteer()
    office.team(TEAM, leader_ids=[leader])
    for path in ("/rosters?", "/rosters/export?format=csv&"):
        for by in (ORGANISER, leader):
            response = office.ask("GET", f"{path}{query}&team_id={TEAM}", by=by)
            assert (response.status_code, "=1+1" in response.text) == (200, by == ORGANISER)


def test_only_the_person_in_charge_sees_contacts_until_they_expire(office, activity):
    sign_up_id, key = join(office, activity).json["sign_up_id"], activity["activity_id"]
    [row] = office.ask("GET", f"/activities/{key}/emergency-contacts", by=ORGANISER).json["items"]
    assert row["emergency_contact"]["phone"] == "+8613912345678"
    assert office.store.database["looks"].count_documents({"form": "emergency"}) == 1
    administrator = reader(office, office.volunteer(), [("administrator", PATHS[COUNTY])])
    for text in (
        administrator.get(f"/organise/{key}/emergency-contacts").text,
        administrator.get(f"/organise/{key}").text,
        administrator.get(f"/office/rosters/export.csv?activity_id={key}").text,
        office.ask("GET", f"/sign-ups/{sign_up_id}", by=office.organiser()).text,
        office.ask("GET", f"/rosters?activity_id={key}", by=office.organiser()).text,
        str(office.publish_events()),
    ):
        assert "13912345678" not in text
    for days, is_stored in ((9, True), (1, False)):
        office.clock.advance(days=days)
        delete_expired_contacts(context=office.context)
        assert ("emergency_contact" in office.row(sign_up_id)) == is_stored


def test_later_weeks_follow_the_form_unless_they_have_their_own(office, activity):
    weeks = office.step(activity, "repeat", {"times": 2, "publish": True}).json["items"]
    save_form(office, weeks[1], [])
    save_form(office, activity, QUESTIONS[:1])
    forms = [office.ask("GET", f"/activities/{w['activity_id']}/sign-up-form").json for w in weeks]
    assert [len(form["questions"]) for form in forms] == [1, 0]


def test_questions_are_set_answered_and_corrected_on_the_pages(office):
    key = office.published()["activity_id"]
    one_tap = form_to(reader(office, office.volunteer()).get(f"/activities/{key}"), "/sign-up")
    editor = organiser(office).get(f"/organise/{key}/questions").forms["questions"]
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
    page = organiser(office).get(f"/organise/{key}")
    assert "尺码 <大>" in words(page)
    assert "张建国" in words(page.click("紧急联系人"))
