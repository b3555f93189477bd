"""Course enrolment: one sign-up covers all lessons, and each change sends one message."""

from typing import Any

import pytest

from services.activities.sign_ups.operations.waitlist import sweep_waitlists
from shared.ids import id_from
from tests.contexts import context_of
from tests.integration.activities.browsers import USUAL, browser, fill, form_to, organiser, words
from tests.integration.activities.courses.builders import (
    AID,
    LEARN,
    course,
    give_back,
    told_of_lessons,
)
from tests.integration.activities.harness import Office
from tests.integration.activities.samples import ids, problem, shift_fields


def accept(office: Office, shift_id: str, her: str) -> None:
    path = f"/sign-ups/{id_from(shift_id, her)}/accept"
    assert office.ask("POST", path, by=office.organiser()).json["status"] == "accepted"


def test_one_sign_up_enrols_in_every_lesson(office: Office) -> None:
    made, her = course(office), office.volunteer()
    assert office.sign_up(ids(made)[0], her).json["status"] == "accepted"
    assert [row["status"] for row in office.rows()] == ["accepted"] * 3
    told = [event for event in office.publish_events() if "sign_up" in event["type"]]
    assert [event["data"].get("lessons") for event in told] == [3], "she is told once"
    assert len(office.store.people.require(her)["busy"]) == 3


def test_clash_with_one_lesson_refuses_the_whole_course(office: Office) -> None:
    made, her = course(office), office.volunteer()
    clash = office.published(shifts=[shift_fields(office, 49 + 24)])
    assert office.sign_up(ids(clash)[0], her).status_code == 201
    refused = office.sign_up(ids(made)[0], her)
    assert (refused.status_code, problem(refused)) == (409, "times-overlap")
    assert len(office.rows()) == 1


def test_learner_can_withdraw_from_one_lesson_and_rejoin_it(office: Office) -> None:
    made, her = course(office), office.volunteer()
    office.sign_up(ids(made)[0], her)
    second = id_from(ids(made, 1)[0], her)
    assert office.ask("POST", f"/sign-ups/{second}/withdraw", by=her).status_code == 200
    assert sorted(row["status"] for row in office.rows()) == ["accepted", "accepted", "withdrawn"]
    assert office.sign_up(ids(made, 1)[0], her).status_code == 201
    assert [row["status"] for row in office.rows()] == ["accepted"] * 3
    assert problem(office.sign_up(ids(made)[0], her)) == "already-signed-up"


def test_late_learner_gets_the_remaining_lessons(office: Office) -> None:
    made = course(office)
    office.clock.now = office.at(hours=52)
    assert office.sign_up(ids(made, 1)[0], office.volunteer()).status_code == 201
    assert len(office.rows()) == 2


def test_waitlist_covers_all_lessons(office: Office) -> None:
    made = course(office)
    for her in office.volunteers(3):
        last = office.sign_up(ids(made)[0], her).json
    assert last["status"] == "waitlisted"
    statuses = [row["status"] for row in office.rows()]
    assert (statuses.count("accepted"), statuses.count("waitlisted")) == (6, 3)


def test_page_has_one_button_for_all_lessons(office: Office) -> None:
    made, her = course(office), office.volunteer()
    page = browser(office, her).get(f"/activities/{made['activity_id']}")
    assert "到课满60%即通过" in words(page)
    buttons = page.html.find_all("button", string="报名全部 3 节课")
    assert len(buttons) == 1
    assert "已录取" in words(form_to(page, "/sign-up").submit().follow())
    assert len(office.rows()) == 3


def test_returning_learner_signs_up_for_the_remaining_lessons(office: Office) -> None:
    """The button says so, and not that it is for one of them."""
    made, her = course(office), office.volunteer()
    office.sign_up(ids(made)[0], her)
    for lesson in (1, 2):
        give_back(office, made, lesson, her)
    office.clock.now = office.at(hours=52)
    page = browser(office, her).get(f"/activities/{made['activity_id']}")
    assert [one.get_text(strip=True) for one in page.html.select("main form button")] == [
        "报名全部 2 节课"
    ]
    form_to(page, "/sign-up").submit().follow()
    assert [row["status"] for row in office.rows()] == ["accepted"] * 3


def test_each_learner_role_has_its_own_button(office: Office) -> None:
    """With the lessons that are its own; some begin later."""
    groups = [["甲班"], ["甲班", "乙班"], ["甲班", "乙班"], ["实操"]]
    days = [
        shift_fields(office, 49 + 24 * day, roles=[{**LEARN, "name": name} for name in names])
        for day, names in enumerate(groups)
    ]
    made = office.published(shifts=days, course=AID)
    page = browser(office, office.volunteer()).get(f"/activities/{made['activity_id']}")
    buttons = [one.get_text(" ", strip=True) for one in page.html.select("main form button")]
    assert [one.split(":")[0].strip() for one in buttons] == [
        "报名全部 3 节课", "报名全部 2 节课", "报名"
    ]  # fmt: skip


def test_publish_form_saves_the_course_terms(office: Office) -> None:
    sheet = fill(organiser(office).get("/organise/new"), **USUAL, course__qualification="急救证")
    sheet["shifts.0.roles.0.gives"] = "training"
    sheet.submit("do", value="publish").follow()
    [made] = office.store.activities.rows.find()
    assert made["course"] == {"qualification": "急救证", "share": 80, "months": None}
    edit = organiser(office).get(f"/organise/{made['_id']}/edit").forms["sheet"]
    assert edit["course.share"].value == "80"


def test_copied_course_moves_all_lessons_to_the_new_first_day(office: Office) -> None:
    made = course(office)
    office.clock.now = office.at(days=300)
    sheet = organiser(office).get(f"/organise/new?from={made['activity_id']}").forms["sheet"]
    sheet["first_day"] = f"{office.at(days=40):%Y-%m-%d}"
    sheet.submit("do", value="publish").follow()
    copy = office.store.activities.rows.find_one({"copied_from": made["activity_id"]})
    assert copy is not None
    starts = [shift["start"] for shift in copy["shifts"]]
    assert starts[0].date() == office.at(days=40).date()
    assert [(one - starts[0]).days for one in starts] == [0, 1, 2]
    assert copy["course"] == AID
    assert copy["shifts"][0]["roles"][0]["gives"] == "training"


def test_learner_leaves_all_lessons_before_their_deadline(office: Office) -> None:
    """But for the lesson for which it is too late."""
    made, her = course(office, withdrawal_minutes=120), office.volunteer()
    office.sign_up(ids(made)[0], her)
    office.clock.now = office.at(hours=48)
    path = f"/activities/{made['activity_id']}/sign-ups/withdraw"
    left = office.ask("POST", path, by=her)
    assert left.status_code == 200, left.json
    assert [one["status"] for one in left.json["items"]] == ["withdrawn"] * 2
    assert sorted(row["status"] for row in office.rows()) == ["accepted", "withdrawn", "withdrawn"]
    late = office.ask("POST", path, by=her)
    assert (late.status_code, problem(late)) == (409, "too-late-to-withdraw")
    assert problem(office.ask("POST", path, by=office.volunteer())) == "not-learning"


@pytest.mark.parametrize("how", ["leaves", "is suspended"])
def test_leaving_and_promotion_each_send_one_message(office: Office, how: str) -> None:
    made = course(office)
    people = office.volunteers(4)
    for someone in people:
        office.sign_up(ids(made)[0], someone)
    office.publish_events()
    if how == "leaves":
        path = f"/activities/{made['activity_id']}/sign-ups/withdraw"
        assert office.ask("POST", path, by=people[0]).status_code == 200
    else:
        office.volunteer(people[0], status="suspended", change="suspended", revision=2)
    assert told_of_lessons(office.publish_events()) == [
        ("sign_up_moved_up", people[2], 3),
        ("sign_up_withdrawn", people[0], 3),
    ]


def test_return_from_suspension_sends_one_message(office: Office) -> None:
    made, her = course(office), office.volunteer()
    office.sign_up(ids(made)[0], her)
    office.volunteer(her, status="suspended", change="suspended", revision=2)
    office.publish_events()
    office.volunteer(her, status="active", change="returned", revision=3)
    assert told_of_lessons(office.publish_events()) == [("sign_up_accepted", her, 3)]
    assert [row["status"] for row in office.rows()] == ["accepted"] * 3


def test_edit_cancellation_and_undo_each_send_one_message(office: Office) -> None:
    """But a lesson that is moved or cancelled by itself is news of its own."""
    made, her = course(office), office.volunteer()
    office.sign_up(ids(made)[0], her)
    office.publish_events()
    path, seen = f"/activities/{made['activity_id']}/effects", {"If-Match": f'"{made["revision"]}"'}
    moved = {"address": "新教室"}
    assert office.ask("POST", path, moved, by=office.organiser(), **seen).json["people"] == 1
    made = office.change(made, **moved).json
    assert told_of_lessons(office.hear()) == [("sign_up_rescheduled", her, 3)]
    office.ask("POST", f"/shifts/{ids(made)[0]}/cancel", {"reason": "停电"}, by=office.organiser())
    assert told_of_lessons(office.hear()) == [("sign_up_cancelled", her, None)]
    office.step(made, "cancel", {"reason": "台风"})
    assert told_of_lessons(office.hear()) == [("sign_up_cancelled", her, 2)]
    office.step(made, "take-back")
    assert told_of_lessons(office.hear()) == [("sign_up_accepted", her, 2)]


def test_added_places_send_one_message_per_promoted_learner(office: Office) -> None:
    made = course(office)
    people = office.volunteers(4)
    for someone in people:
        office.sign_up(ids(made)[0], someone)
    office.publish_events()
    places = office.store.places.rows
    places.update_many({"activity_id": made["activity_id"]}, {"$set": {"places": 4}})
    sweep_waitlists(context=context_of(office.store, office.clock, office.own))
    assert told_of_lessons(office.publish_events()) == [
        ("sign_up_moved_up", who, 3) for who in sorted(people[2:])
    ]


def test_learner_leaves_the_course_on_the_page(office: Office) -> None:
    made, her = course(office), office.volunteer()
    office.sign_up(ids(made)[0], her)
    lesson = browser(office, her).get(f"/my/shifts/{id_from(ids(made)[0], her)}")
    assert "3 节课中的一节" in words(lesson)
    page = form_to(lesson.click("退出课程"), "/leave").submit().follow()
    assert "已取消3个课次的报名" in words(page)
    assert [row["status"] for row in office.rows()] == ["withdrawn"] * 3


def deciding(page: Any) -> Any:
    return next(one for one in page.forms.values() if "/decide" in one.action)


def test_one_decision_applies_to_all_lessons(office: Office) -> None:
    """Whichever lesson it is taken on, and however many of them are ticked."""
    made = course(office, mode="organiser_chooses")
    one, other = office.volunteers(2)
    for her in (one, other):
        assert office.sign_up(ids(made)[0], her).json["status"] == "applied"
    office.publish_events()
    assert words(browser(office, one).get("/my/courses")).count("待审核") == 3
    accept(office, ids(made, 1)[0], one)
    once = organiser(office).get(f"/organise/{made['activity_id']}")
    assert len(deciding(once).fields["people"]) == 1, "a learner is listed once"
    form = deciding(organiser(office).get(f"/organise/{made['activity_id']}?status=applied"))
    for box in form.fields["people"]:
        box.checked = True
    assert "3" in words(form.submit("verdict", value="decline").follow())
    standing = {row["volunteer_id"]: set() for row in office.rows()}
    for row in office.rows():
        standing[row["volunteer_id"]].add(row["status"])
    assert standing == {one: {"accepted"}, other: {"declined"}}
    told = [event for event in office.publish_events() if "sign_up" in event["type"]]
    assert [event["data"].get("lessons") for event in told] == [3, 3], "each is told once"


def test_full_lesson_stays_pending_when_the_others_are_accepted(office: Office) -> None:
    made, her = course(office, mode="organiser_chooses"), office.volunteer()
    office.sign_up(ids(made)[0], her)
    for someone in office.volunteers(2):
        office.sign_up(ids(made)[0], someone)
        accept(office, ids(made)[0], someone)
        for lesson in (0, 1):
            row = id_from(ids(made, lesson)[0], someone)
            assert office.ask("POST", f"/sign-ups/{row}/withdraw", by=someone).status_code == 200
    accept(office, ids(made)[0], her)
    hers = [row["status"] for row in office.rows() if row["volunteer_id"] == her]
    assert sorted(hers) == ["accepted", "accepted", "applied"]


def test_api_returns_the_attendance_sheet_to_organisers_only(office: Office) -> None:
    made, her = course(office), office.volunteer()
    office.sign_up(ids(made)[0], her)
    office.ask("POST", f"/sign-ups/{id_from(ids(made, 1)[0], her)}/withdraw", by=her)
    path = f"/activities/{made['activity_id']}/lessons"
    sheet = office.ask("GET", path, by=office.organiser()).json
    [learner] = sheet["learners"]
    assert len(sheet["lessons"]) == 3
    assert [cell["standing"] for cell in learner["cells"]] == ["", "excused", ""]
    assert (learner["attended"], learner["passed"]) == (0, False)
    assert office.ask("GET", path, by=her).status_code == 403
    excused = office.ask("POST", f"/sign-ups/{learner['cells'][0]['sign_up_id']}/excuse", by=her)
    assert excused.status_code == 403


@pytest.mark.parametrize("free", [[0], [1, 2], [1]])
def test_a_newcomer_waits_for_the_whole_course(office: Office, free: list[int]) -> None:
    made = course(office)
    one, other, her = office.volunteers(3)
    for someone in (one, other):
        office.sign_up(ids(made)[0], someone)
    for lesson in free:
        give_back(office, made, lesson, one)
    office.publish_events()
    office.sign_up(ids(made)[0], her)
    assert told_of_lessons(office.publish_events()) == [("sign_up_waitlisted", her, 3)]


def test_learner_who_returns_to_the_waitlist_gets_one_message(office: Office) -> None:
    """After a suspension, and when a cancellation was taken back."""
    made = course(office)
    *_, her = office.volunteers(3)
    for someone in office.volunteers(3):
        office.sign_up(ids(made)[0], someone)
    office.volunteer(her, status="suspended", change="suspended", revision=2)
    office.publish_events()
    office.volunteer(her, status="active", change="returned", revision=3)
    assert told_of_lessons(office.publish_events()) == [("sign_up_waitlisted", her, 3)]
    office.step(made, "cancel", {"reason": "台风"})
    office.hear()
    office.step(made, "take-back")
    waits = [one for one in told_of_lessons(office.hear()) if one[0] == "sign_up_waitlisted"]
    assert waits == [("sign_up_waitlisted", her, 3)]
