"""A child under ten has a place only while a linked guardian has one on the same shift."""

from shared.ids import id_from
from tests.integration.activities.courses.builders import publish_course
from tests.integration.activities.samples import ORGANISER, problem_type, shift_id_of
from tests.integration.activities.sign_ups.shift_story import EIGHT_YEARS_OLD, ShiftStory


def test_waiting_child_drops_out_when_her_admitted_mother_cancels(service):
    story = ShiftStory(service, places=2)
    mother, child = story.family()
    story.join(service.put_volunteer())
    story.join(mother, child)
    assert story.admit(child) == ["refused"]
    story.admit(mother)
    assert story.statuses(mother, child) == ["accepted", "waitlisted"]
    story.act(mother, "withdraw")
    assert story.statuses(mother, child) == ["withdrawn", "withdrawn"]


def test_child_joins_only_a_shift_that_her_mother_is_on_and_moves_with_her(service):
    story = ShiftStory(service)
    mother, child = story.family()
    later = {"shift_id": shift_id_of(story.activity, 1)}
    assert problem_type(story.join(child)) == "guardian-not-signed-up"
    assert story.admit(child, mother, dry_run=True) == story.admit(child, mother) == ["done"] * 2
    assert problem_type(story.act(child, "move", ORGANISER, **later)) == "guardian-not-signed-up"
    story.act(mother, "move", ORGANISER, **later)
    assert story.statuses(mother, child, shift=1) == ["accepted", "accepted"]


def test_organiser_accepts_a_child_only_after_her_mother(service):
    story = ShiftStory(service, mode="organiser_chooses")
    mother, child = story.family()
    story.join(mother)
    story.join(child)
    assert problem_type(story.act(child, "accept", ORGANISER)) == "guardian-not-signed-up"
    for person in (mother, child):
        assert story.act(person, "accept", ORGANISER).json["status"] == "accepted"
    story.change(mother, status="suspended")
    story.change(mother)
    assert story.statuses(mother, child) == ["accepted", "withdrawn"]


def test_child_stays_with_her_father_until_his_link_is_removed_too(service):
    story, father = ShiftStory(service), service.put_volunteer()
    mother, child = story.family()
    story.join(mother, child)
    story.join(father)
    story.change(child, birth_date=EIGHT_YEARS_OLD, guardian_ids=[father])
    assert story.row(child)["guardian_id"] == father
    story.change(child, birth_date=EIGHT_YEARS_OLD, guardian_ids=[])
    assert story.statuses(mother, father, child) == ["accepted", "accepted", "withdrawn"]


def test_corrected_birth_date_ends_the_place_of_a_child_who_is_alone(service):
    story, mother = ShiftStory(service), service.put_volunteer()
    child = service.put_volunteer(birth_date="2012-06-01", guardian_ids=[mother])
    story.join(child)
    story.change(child, birth_date=EIGHT_YEARS_OLD, guardian_ids=[mother])
    assert story.statuses(child) == ["withdrawn"]


def test_reinstated_activity_does_not_bring_back_a_child_whose_mother_is_suspended(service):
    story = ShiftStory(service)
    mother, child = story.family()
    story.admit(mother, child)
    service.post_action(story.activity, "cancel", {"reason": "台风"})
    service.publish_and_consume()
    story.change(mother, status="suspended")
    service.post_action(story.activity, "take-back")
    service.publish_and_consume()
    assert story.statuses(mother, child) == ["cancelled", "cancelled"]


def test_child_leaves_a_course_with_her_mother(service):
    course, mother = publish_course(service), service.put_volunteer()
    child = service.put_volunteer(birth_date=EIGHT_YEARS_OLD, guardian_ids=[mother])
    for person in (mother, child):
        assert service.sign_up(shift_id_of(course), person).json["status"] == "accepted"
    service.request("POST", f"/activities/{course['activity_id']}/sign-ups/withdraw", by=mother)
    lessons = [id_from(shift["shift_id"], child) for shift in course["shifts"]]
    assert {service.get_sign_up(key)["status"] for key in lessons} == {"withdrawn"}
