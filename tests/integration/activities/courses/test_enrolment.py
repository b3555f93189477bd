"""Course enrolment: one sign-up covers all lessons, and each change sends one message.

A course is an activity whose shifts are lessons. ``publish_course`` creates three daily lessons
with two places, the first in 49 hours; ``shift_id_of(course, n)`` is lesson n's shift id.
``lesson_notices`` returns (event name, volunteer id, number of lessons covered or None) for each
message. A volunteer's ``busy`` list holds the times for which she has a place. "take-back" undoes
the last edit or cancellation.
"""

from typing import Any

import pytest

from services.activities.core.sign_ups.operations.waitlist import sweep_waitlists
from shared.ids import id_from
from tests.integration.activities.browsers import (
    ACTIVITY_FORM,
    browser_for,
    fill_activity_form,
    form_posting_to,
    main_text,
    organiser_browser,
)
from tests.integration.activities.courses.builders import (
    FIRST_AID_TERMS,
    LEARNER_ROLE,
    lesson_notices,
    publish_course,
    withdraw_from_shift,
)
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import (
    problem_type,
    shift_fields,
    shift_id_of,
)
from tests.support.contexts import make_context

pytestmark = pytest.mark.usefixtures("webhook_copy")


def accept(service: ActivitiesService, shift_id: str, volunteer_id: str) -> None:
    path = f"/sign-ups/{id_from(shift_id, volunteer_id)}/accept"
    assert (
        service.request("POST", path, by=service.organiser_headers()).json["status"] == "accepted"
    )


def test_one_sign_up_enrols_in_every_lesson(service: ActivitiesService) -> None:
    course, volunteer_id = publish_course(service), service.put_volunteer()
    assert service.sign_up(shift_id_of(course), volunteer_id).json["status"] == "accepted"
    assert [row["status"] for row in service.sign_ups()] == ["accepted"] * 3
    events = [event for event in service.publish_events() if "sign_up" in event["type"]]
    assert [event["data"].get("lessons") for event in events] == [3], "one event for the course"
    assert len(service.store.people.require(volunteer_id)["busy"]) == 3


def test_clash_with_one_lesson_refuses_the_whole_course(service: ActivitiesService) -> None:
    course, volunteer_id = publish_course(service), service.put_volunteer()
    clash = service.publish_activity(shifts=[shift_fields(service, 49 + 24)])
    assert service.sign_up(shift_id_of(clash), volunteer_id).status_code == 201
    refused = service.sign_up(shift_id_of(course), volunteer_id)
    assert (refused.status_code, problem_type(refused)) == (409, "times-overlap")
    assert len(service.sign_ups()) == 1


def test_learner_can_withdraw_from_one_lesson_and_rejoin_it(service: ActivitiesService) -> None:
    course, volunteer_id = publish_course(service), service.put_volunteer()
    service.sign_up(shift_id_of(course), volunteer_id)
    second = id_from(shift_id_of(course, 1), volunteer_id)
    assert (
        service.request("POST", f"/sign-ups/{second}/withdraw", by=volunteer_id).status_code == 200
    )
    assert sorted(row["status"] for row in service.sign_ups()) == [
        "accepted",
        "accepted",
        "withdrawn",
    ]
    assert service.sign_up(shift_id_of(course, 1), volunteer_id).status_code == 201
    assert [row["status"] for row in service.sign_ups()] == ["accepted"] * 3
    assert problem_type(service.sign_up(shift_id_of(course), volunteer_id)) == "already-signed-up"


def test_late_learner_gets_the_remaining_lessons(service: ActivitiesService) -> None:
    course = publish_course(service)
    service.clock.now = service.from_now(hours=52)
    assert service.sign_up(shift_id_of(course, 1), service.put_volunteer()).status_code == 201
    assert len(service.sign_ups()) == 2


def test_waitlist_covers_all_lessons(service: ActivitiesService) -> None:
    course = publish_course(service)
    for volunteer_id in service.put_volunteers(3):
        last = service.sign_up(shift_id_of(course), volunteer_id).json
    assert last["status"] == "waitlisted"
    statuses = [row["status"] for row in service.sign_ups()]
    assert (statuses.count("accepted"), statuses.count("waitlisted")) == (6, 3)


def test_page_has_one_button_for_all_lessons(service: ActivitiesService) -> None:
    course, volunteer_id = publish_course(service), service.put_volunteer()
    page = browser_for(service, volunteer_id).get(f"/activities/{course['activity_id']}")
    assert "参加至少60%的课次即可结业" in main_text(page)
    buttons = page.html.find_all("button", string="报名全部 3 节课")
    assert len(buttons) == 1
    assert "已通过" in main_text(form_posting_to(page, "/sign-up").submit().follow())
    assert len(service.sign_ups()) == 3


def test_returning_learner_signs_up_for_the_remaining_lessons(service: ActivitiesService) -> None:
    """The button offers all remaining lessons instead of one."""
    course, volunteer_id = publish_course(service), service.put_volunteer()
    service.sign_up(shift_id_of(course), volunteer_id)
    for lesson in (1, 2):
        withdraw_from_shift(service, course, lesson, volunteer_id)
    service.clock.now = service.from_now(hours=52)
    page = browser_for(service, volunteer_id).get(f"/activities/{course['activity_id']}")
    assert [button.get_text(strip=True) for button in page.html.select("main form button")] == [
        "报名全部 2 节课"
    ]
    form_posting_to(page, "/sign-up").submit().follow()
    assert [row["status"] for row in service.sign_ups()] == ["accepted"] * 3


def test_each_learner_role_has_its_own_button(service: ActivitiesService) -> None:
    """Each button counts the lessons that have its role."""
    groups = [["甲班"], ["甲班", "乙班"], ["甲班", "乙班"], ["实操"]]
    days = [
        shift_fields(
            service, 49 + 24 * day, roles=[{**LEARNER_ROLE, "name": name} for name in names]
        )
        for day, names in enumerate(groups)
    ]
    course = service.publish_activity(shifts=days, course=FIRST_AID_TERMS)
    page = browser_for(service, service.put_volunteer()).get(f"/activities/{course['activity_id']}")
    buttons = [button.get_text(" ", strip=True) for button in page.html.select("main form button")]
    assert [label.split(":")[0].strip() for label in buttons] == [
        "报名全部 3 节课", "报名全部 2 节课", "我要报名"
    ]  # fmt: skip


def test_publish_form_saves_the_course_terms(service: ActivitiesService) -> None:
    sheet = fill_activity_form(
        organiser_browser(service).get("/organise/new"),
        **ACTIVITY_FORM,
        course__qualification="急救证",
    )
    sheet["shifts.0.roles.0.gives"] = "training"
    sheet.submit("do", value="publish").follow()
    [course] = service.store.activities.rows.find()
    assert course["course"] == {"qualification": "急救证", "share": 80, "months": None}
    edit = organiser_browser(service).get(f"/organise/{course['_id']}/edit").forms["sheet"]
    assert edit["course.share"].value == "80"


def test_copied_course_moves_all_lessons_to_the_new_first_day(service: ActivitiesService) -> None:
    course = publish_course(service)
    service.clock.now = service.from_now(days=300)
    sheet = (
        organiser_browser(service).get(f"/organise/new?from={course['activity_id']}").forms["sheet"]
    )
    sheet["first_day"] = f"{service.from_now(days=40):%Y-%m-%d}"
    sheet.submit("do", value="publish").follow()
    copy = service.store.activities.rows.find_one({"copied_from": course["activity_id"]})
    assert copy is not None
    starts = [shift["start"] for shift in copy["shifts"]]
    assert starts[0].date() == service.from_now(days=40).date()
    assert [(start - starts[0]).days for start in starts] == [0, 1, 2]
    assert copy["course"] == FIRST_AID_TERMS
    assert copy["shifts"][0]["roles"][0]["gives"] == "training"


def test_learner_leaves_all_lessons_before_their_deadline(service: ActivitiesService) -> None:
    """The learner stays in the lesson whose deadline has passed."""
    course, volunteer_id = publish_course(service, withdrawal_minutes=120), service.put_volunteer()
    service.sign_up(shift_id_of(course), volunteer_id)
    service.clock.now = service.from_now(hours=48)
    path = f"/activities/{course['activity_id']}/sign-ups/withdraw"
    left = service.request("POST", path, by=volunteer_id)
    assert left.status_code == 200, left.json
    assert [item["status"] for item in left.json["items"]] == ["withdrawn"] * 2
    assert sorted(row["status"] for row in service.sign_ups()) == [
        "accepted",
        "withdrawn",
        "withdrawn",
    ]
    late = service.request("POST", path, by=volunteer_id)
    assert (late.status_code, problem_type(late)) == (409, "too-late-to-withdraw")
    assert problem_type(service.request("POST", path, by=service.put_volunteer())) == "not-learning"


def test_leaving_an_unknown_course_is_refused(service: ActivitiesService) -> None:
    path = f"/activities/{'f' * 24}/sign-ups/withdraw"
    refused = service.request("POST", path, by=service.put_volunteer())
    assert (refused.status_code, problem_type(refused)) == (404, "no-such-activity")


@pytest.mark.parametrize("how", ["leaves", "is suspended"])
def test_leaving_and_promotion_each_send_one_message(service: ActivitiesService, how: str) -> None:
    course = publish_course(service)
    people = service.put_volunteers(4)
    for learner_id in people:
        service.sign_up(shift_id_of(course), learner_id)
    service.publish_events()
    if how == "leaves":
        path = f"/activities/{course['activity_id']}/sign-ups/withdraw"
        assert service.request("POST", path, by=people[0]).status_code == 200
    else:
        service.put_volunteer(people[0], status="suspended", change="suspended", revision=2)
    assert lesson_notices(service.publish_events()) == [
        ("sign_up_moved_up", people[2], 3),
        ("sign_up_withdrawn", people[0], 3),
    ]


def test_return_from_suspension_sends_one_message(service: ActivitiesService) -> None:
    course, volunteer_id = publish_course(service), service.put_volunteer()
    service.sign_up(shift_id_of(course), volunteer_id)
    service.put_volunteer(volunteer_id, status="suspended", change="suspended", revision=2)
    service.publish_events()
    service.put_volunteer(volunteer_id, status="active", change="returned", revision=3)
    assert lesson_notices(service.publish_events()) == [("sign_up_accepted", volunteer_id, 3)]
    assert [row["status"] for row in service.sign_ups()] == ["accepted"] * 3


def test_edit_cancellation_and_undo_each_send_one_message(service: ActivitiesService) -> None:
    """A single cancelled lesson still gets its own message."""
    course, volunteer_id = publish_course(service), service.put_volunteer()
    service.sign_up(shift_id_of(course), volunteer_id)
    service.publish_events()
    path, if_match = (
        f"/activities/{course['activity_id']}/effects",
        {"If-Match": f'"{course["revision"]}"'},
    )
    moved = {"address": "新教室"}
    assert (
        service.request("POST", path, moved, by=service.organiser_headers(), **if_match).json[
            "people"
        ]
        == 1
    )
    course = service.edit_activity(course, **moved).json
    assert lesson_notices(service.publish_and_consume()) == [
        ("sign_up_rescheduled", volunteer_id, 3)
    ]
    service.request(
        "POST",
        f"/shifts/{shift_id_of(course)}/cancel",
        {"reason": "停电"},
        by=service.organiser_headers(),
    )
    assert lesson_notices(service.publish_and_consume()) == [
        ("sign_up_cancelled", volunteer_id, None)
    ]
    service.post_action(course, "cancel", {"reason": "台风"})
    assert lesson_notices(service.publish_and_consume()) == [("sign_up_cancelled", volunteer_id, 2)]
    service.post_action(course, "take-back")
    assert lesson_notices(service.publish_and_consume()) == [("sign_up_accepted", volunteer_id, 2)]


def test_added_places_send_one_message_per_promoted_learner(service: ActivitiesService) -> None:
    course = publish_course(service)
    people = service.put_volunteers(4)
    for learner_id in people:
        service.sign_up(shift_id_of(course), learner_id)
    service.publish_events()
    places = service.store.places.rows
    places.update_many({"activity_id": course["activity_id"]}, {"$set": {"places": 4}})
    sweep_waitlists(context=make_context(service.store, service.clock, service.activity_settings))
    assert lesson_notices(service.publish_events()) == [
        ("sign_up_moved_up", volunteer_id, 3) for volunteer_id in sorted(people[2:])
    ]


def test_learner_leaves_the_course_on_the_page(service: ActivitiesService) -> None:
    course, volunteer_id = publish_course(service), service.put_volunteer()
    service.sign_up(shift_id_of(course), volunteer_id)
    lesson = browser_for(service, volunteer_id).get(
        f"/my/shifts/{id_from(shift_id_of(course), volunteer_id)}"
    )
    assert "3 节课中的一节" in main_text(lesson)
    page = form_posting_to(lesson.click("退出课程"), "/leave").submit().follow()
    assert "已取消3个课次的报名" in main_text(page)
    assert [row["status"] for row in service.sign_ups()] == ["withdrawn"] * 3


def decision_form(page: Any) -> Any:
    return next(form for form in page.forms.values() if "/decide" in form.action)


def test_one_decision_applies_to_all_lessons(service: ActivitiesService) -> None:
    """The decision can be made on any lesson."""
    course = publish_course(service, mode="organiser_chooses")
    first, other = service.put_volunteers(2)
    for volunteer_id in (first, other):
        assert service.sign_up(shift_id_of(course), volunteer_id).json["status"] == "applied"
    service.publish_events()
    assert main_text(browser_for(service, first).get("/my/courses")).count("待审核") == 3
    accept(service, shift_id_of(course, 1), first)
    once = organiser_browser(service).get(f"/organise/{course['activity_id']}")
    assert len(decision_form(once).fields["people"]) == 1, "a learner is listed once"
    form = decision_form(
        organiser_browser(service).get(f"/organise/{course['activity_id']}?status=applied")
    )
    for box in form.fields["people"]:
        box.checked = True
    assert "3" in main_text(form.submit("verdict", value="decline").follow())
    statuses = {row["volunteer_id"]: set() for row in service.sign_ups()}
    for row in service.sign_ups():
        statuses[row["volunteer_id"]].add(row["status"])
    assert statuses == {first: {"accepted"}, other: {"declined"}}
    events = [event for event in service.publish_events() if "sign_up" in event["type"]]
    assert [event["data"].get("lessons") for event in events] == [3, 3], "one event per learner"


def test_full_lesson_stays_pending_when_the_others_are_accepted(service: ActivitiesService) -> None:
    course, volunteer_id = (
        publish_course(service, mode="organiser_chooses"),
        service.put_volunteer(),
    )
    service.sign_up(shift_id_of(course), volunteer_id)
    for learner_id in service.put_volunteers(2):
        service.sign_up(shift_id_of(course), learner_id)
        accept(service, shift_id_of(course), learner_id)
        for lesson in (0, 1):
            row = id_from(shift_id_of(course, lesson), learner_id)
            assert (
                service.request("POST", f"/sign-ups/{row}/withdraw", by=learner_id).status_code
                == 200
            )
    accept(service, shift_id_of(course), volunteer_id)
    statuses = [row["status"] for row in service.sign_ups() if row["volunteer_id"] == volunteer_id]
    assert sorted(statuses) == ["accepted", "accepted", "applied"]


def test_api_returns_the_attendance_sheet_to_organisers_only(service: ActivitiesService) -> None:
    course, volunteer_id = publish_course(service), service.put_volunteer()
    service.sign_up(shift_id_of(course), volunteer_id)
    service.request(
        "POST",
        f"/sign-ups/{id_from(shift_id_of(course, 1), volunteer_id)}/withdraw",
        by=volunteer_id,
    )
    path = f"/activities/{course['activity_id']}/lessons"
    sheet = service.request("GET", path, by=service.organiser_headers()).json
    [learner] = sheet["learners"]
    assert len(sheet["lessons"]) == 3
    assert [cell["standing"] for cell in learner["cells"]] == ["", "excused", ""]
    assert (learner["attended"], learner["passed"]) == (0, False)
    assert service.request("GET", path, by=volunteer_id).status_code == 403
    excused = service.request(
        "POST", f"/sign-ups/{learner['cells'][0]['sign_up_id']}/excuse", by=volunteer_id
    )
    assert excused.status_code == 403


@pytest.mark.parametrize("free", [[0], [1, 2], [1]])
def test_newcomer_is_waitlisted_for_all_lessons_when_only_some_have_a_place(
    service: ActivitiesService, free: list[int]
) -> None:
    course = publish_course(service)
    first, other, volunteer_id = service.put_volunteers(3)
    for learner_id in (first, other):
        service.sign_up(shift_id_of(course), learner_id)
    for lesson in free:
        withdraw_from_shift(service, course, lesson, first)
    service.publish_events()
    service.sign_up(shift_id_of(course), volunteer_id)
    assert lesson_notices(service.publish_events()) == [("sign_up_waitlisted", volunteer_id, 3)]


def test_learner_who_returns_to_the_waitlist_gets_one_message(service: ActivitiesService) -> None:
    """The learner returns after a suspension, and after a cancellation is undone."""
    course = publish_course(service)
    *_, volunteer_id = service.put_volunteers(3)
    for learner_id in service.put_volunteers(3):
        service.sign_up(shift_id_of(course), learner_id)
    service.put_volunteer(volunteer_id, status="suspended", change="suspended", revision=2)
    service.publish_events()
    service.put_volunteer(volunteer_id, status="active", change="returned", revision=3)
    assert lesson_notices(service.publish_events()) == [("sign_up_waitlisted", volunteer_id, 3)]
    service.post_action(course, "cancel", {"reason": "台风"})
    service.publish_and_consume()
    service.post_action(course, "take-back")
    waits = [
        notice
        for notice in lesson_notices(service.publish_and_consume())
        if notice[0] == "sign_up_waitlisted"
    ]
    assert waits == [("sign_up_waitlisted", volunteer_id, 3)]
