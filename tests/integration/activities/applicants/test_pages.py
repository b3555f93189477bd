"""The organiser's list of applicants: decisions, removal and access."""

from typing import Any

from tests.integration.activities.browsers import browser, form_to, organiser, words
from tests.integration.activities.harness import Office
from tests.integration.activities.samples import ORGANISER, OTHER, PATHS, ids, shift_fields


def applied(office: Office, people: int, places: int = 1) -> dict[str, Any]:
    activity = office.published(
        mode="organiser_chooses", shifts=[shift_fields(office, places=places)]
    )
    for person in office.volunteers(people):
        assert office.sign_up(ids(activity)[0], person).status_code == 201
    return activity


def tick(form: Any, *at: int) -> Any:
    for box in form.fields["people"]:
        box.checked = False
    for number in at:
        form.fields["people"][number].checked = True
    return form


def test_pending_applications_are_linked_and_listed(office: Office) -> None:
    activity = applied(office, 2)
    mine = organiser(office).get("/organise")
    page = mine.click("2 份申请待审核")
    assert page.html.find("option", selected=True)["value"] == "applied"
    plain = organiser(office).get(f"/organise/{activity['activity_id']}")
    assert words(plain).count("李00") >= 2


def test_bulk_accept_names_the_applicant_who_gets_no_place(office: Office) -> None:
    activity = applied(office, 3, places=2)
    page = organiser(office).get(f"/organise/{activity['activity_id']}")
    form = tick(form_to(page, "/decide"), 0, 1, 2)
    told = words(form.submit("verdict", value="accept").follow())
    assert "已录取2人" in told
    assert "李002" in told
    assert "已满员" in told
    assert sorted(row["status"] for row in office.rows()) == ["accepted", "accepted", "applied"]


def test_decision_submitted_twice_applies_once(office: Office) -> None:
    activity = applied(office, 2, places=2)
    page = organiser(office).get(f"/organise/{activity['activity_id']}")
    form = tick(form_to(page, "/decide"), 0)
    for _ in range(2):
        assert "已录取1人" in words(form.submit("verdict", value="accept").follow())
    assert sorted(row["status"] for row in office.rows()) == ["accepted", "applied"]


def test_removal_keeps_the_reason_and_promotes_the_waitlist(office: Office) -> None:
    activity = office.published()
    for person in office.volunteers(2):
        office.sign_up(ids(activity)[0], person)
    page = organiser(office).get(f"/organise/{activity['activity_id']}?status=accepted")
    form = tick(form_to(page, "/decide?status=accepted"), 0)
    form["reason"] = "需要会手语的人"
    form.submit("verdict", value="decline").follow()
    rows = {row["name"]: row for row in office.rows()}
    assert (rows["李000"]["status"], rows["李000"]["reason"]) == ("declined", "需要会手语的人")
    assert rows["李001"]["status"] == "accepted"


def test_organiser_withdraws_on_behalf_of_a_volunteer(office: Office) -> None:
    activity = office.published()
    office.sign_up(ids(activity)[0], office.volunteer())
    page = organiser(office).get(f"/organise/{activity['activity_id']}?status=accepted")
    form = tick(form_to(page, "/decide?status=accepted"), 0)
    form["reason"] = "孩子病了"
    assert "已代为取消报名1人" in words(form.submit("verdict", value="withdraw").follow())
    assert office.rows()[0]["status"] == "withdrawn"


def test_empty_selection_shows_an_error(office: Office) -> None:
    activity = applied(office, 1)
    page = organiser(office).get(f"/organise/{activity['activity_id']}")
    wrong = form_to(page, "/decide").submit("verdict", value="accept", status=422)
    assert "请先勾选人员" in words(wrong)


def test_person_in_charge_can_decide_and_outsiders_cannot(office: Office) -> None:
    activity = applied(office, 1)
    address = f"/organise/{activity['activity_id']}"
    in_charge = browser(office, ORGANISER)
    assert "重阳节敬老" in in_charge.get("/organise")
    page = in_charge.get(address)
    assert page.html.find("a", string="修改") is None
    tick(form_to(page, "/decide"), 0).submit("verdict", value="accept").follow()
    assert office.rows()[0]["status"] == "accepted"
    browser(office, office.volunteer()).get(address, status=403)
    browser(office, office.volunteer(), [("administrator", PATHS[OTHER])]).get(address, status=403)


def test_sign_up_of_another_activity_cannot_be_decided(office: Office) -> None:
    activity, other = applied(office, 1), office.draft(title="讲座")
    row = office.rows()[0]["_id"]
    page = organiser(office).get(f"/organise/{activity['activity_id']}")
    form = tick(form_to(page, "/decide"), 0)
    form.action = f"/organise/{other['activity_id']}/decide"
    form.submit("verdict", value="accept", status=404)
    assert office.row(row)["status"] == "applied"


def test_viewing_the_list_is_logged(office: Office) -> None:
    activity = applied(office, 2)
    organiser(office).get(f"/organise/{activity['activity_id']}")
    looks = list(office.store.database["looks"].find())
    assert [(look["by"], look["rows"], look["whole_phones"]) for look in looks] == [
        (ORGANISER, 2, 2)
    ]
