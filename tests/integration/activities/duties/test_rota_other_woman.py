"""A name of a rota that needed no answer can be changed to another woman."""

import pytest

from tests.integration.activities.browsers import main_text, organiser_browser
from tests.integration.activities.duties.office import DECEMBER
from tests.integration.activities.duties.rota_office import NAMES, RotaOffice

TEXT = "12月2日 沈桂芳\n12月4日 沈桂芳\n12月7日 顾玉兰"


def key_of(rota, name):
    return next(row["key"] for row in rota["people"] if row["name"] == name)


def list_places(duty):
    return [(seat["volunteer_id"], seat["state"]) for row in duty.rows() for seat in row["people"]]


def test_the_page_asks_again_about_a_name_that_was_placed(service):
    duty = RotaOffice(service)
    duty.paste(TEXT)
    other = service.put_volunteer(name="沈桂芳")
    page = organiser_browser(service).get(duty.url)
    form = page.forms[next(key for key in page.forms if str(key).startswith("rota-people"))]
    form["key"] = next(value for value, _, text in form["key"].options if "沈桂芳" in text)

    page = form.submit().follow()

    assert "“沈桂芳”是哪一位？" in main_text(page)
    assert duty.seats() == ["7 顾玉兰 drafted"]
    question = next(form for form in page.forms.values() if "value" in form.fields)
    question.submit("value", value=other)
    assert list_places(duty)[:2] == [(other, "drafted")] * 2


def test_a_confirmed_woman_is_taken_off_and_an_undo_restores_nothing_of_hers(service):
    duty = RotaOffice(service, places=1)
    rota = duty.paste(TEXT)
    duty.act("confirm", {})
    other = service.put_volunteer(name="沈桂芳")
    first = duty.people["沈桂芳"]

    rota = duty.do("answers", rota, key=key_of(rota, "沈桂芳"), value=other)

    assert rota["questions"] == []
    assert sorted(list_places(duty)[:2]) == sorted([(first, "removing"), (other, "drafted")])
    duty.do("answers", rota, key=key_of(rota, "沈桂芳"), value=first)
    assert list_places(duty)[:2] == [(first, "confirmed")] * 2
    assert len(duty.ok("GET", "/people")["items"]) == len(NAMES)


def test_asking_again_after_a_skip_does_not_place_the_first_woman(service):
    duty = RotaOffice(service)
    rota = duty.paste(TEXT)
    key = key_of(rota, "沈桂芳")

    duty.do("answers", rota, key=key, value="skip")
    rota = duty.do("answers", rota, key=key)

    assert [question["key"] for question in rota["questions"]] == [key]
    assert duty.seats() == ["7 顾玉兰 drafted"]


def test_an_unknown_id_changes_nothing(service):
    duty = RotaOffice(service)
    rota = duty.paste(TEXT)
    body = {"rota_id": rota["rota_id"], "key": key_of(rota, "沈桂芳"), "value": "f" * 24}

    assert duty.call("POST", f"/months/{DECEMBER}/rotas/answers", body).status_code == 422
    assert len(duty.seats()) == 3


def test_past_attendance_moves_to_her_until_it_is_submitted(service):
    duty = RotaOffice(service)
    duty.assign(2, duty.people["沈桂芳"])
    duty.act("confirm", {})
    start = service.sign_ups()[0]["start"].replace(day=8)
    service.clock.advance(seconds=(start - service.clock.now).total_seconds())
    rota = duty.paste("12月2日 沈桂芳\n12月4日 沈桂芳")
    other = service.put_volunteer(name="沈桂芳")
    key = key_of(rota, "沈桂芳")

    duty.do("answers", rota, key=key, value=other)

    form = organiser_browser(service).get(duty.url).click("核对考勤").forms["sheet-form"]
    form["reason"] = "已对照值班表"
    form.submit().follow()
    marks = service.store.database["attendance_marks"].find({"kind": "present"})
    assert [mark["volunteer_id"] for mark in marks] == [other, other]
    body = {"rota_id": rota["rota_id"], "key": key, "value": duty.people["沈桂芳"]}
    assert duty.call("POST", f"/months/{DECEMBER}/rotas/answers", body).status_code == 409


@pytest.mark.parametrize("is_closed", [False, True])
def test_a_changed_name_keeps_its_meaning_when_the_rota_comes_again(service, is_closed):
    duty = RotaOffice(service, places=4)
    rota = duty.paste(TEXT)
    other = service.put_volunteer(name="苗翠花")
    key = key_of(rota, "沈桂芳")
    duty.do("answers", rota, key=key)
    duty.do("answers", rota, key=key, value=other)
    if is_closed:
        duty.do("close", rota)
    before = duty.seats()

    again = duty.paste(TEXT)

    assert (duty.seats(), again["questions"]) == (before, [])
    duty.paste("12月9日 沈桂芳")
    assert duty.seats() == [*before, "9 沈桂芳 drafted"]


def test_submitted_attendance_is_not_proposed_again_for_the_first_woman(service):
    duty = RotaOffice(service, places=4)
    duty.assign(2, duty.people["顾玉兰"])
    duty.act("confirm", {})
    start = service.sign_ups()[0]["start"].replace(day=8)
    service.clock.advance(seconds=(start - service.clock.now).total_seconds())
    rota = duty.paste("12月4日 沈桂芳")
    other = service.put_volunteer(name="苗翠花")
    duty.do("answers", rota, key=key_of(rota, "沈桂芳"), value=other)
    form = organiser_browser(service).get(duty.url).click("核对考勤").forms["sheet-form"]
    form["reason"] = "已对照值班表"
    form.submit().follow()

    duty.paste("4日：沈桂芳")

    proposed = {"kind": "listed", "volunteer_id": duty.people["沈桂芳"]}
    assert service.store.database["duty_entries"].count_documents(proposed) == 0
