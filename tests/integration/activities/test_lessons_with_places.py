"""A course of which some lessons have a free place and others have none."""

import pytest

from tests.integration.activities.office import Office, ids
from tests.integration.activities.test_courses import course, give_back, told_of_lessons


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


def test_who_waits_again_for_a_course_is_told_once(office: Office) -> None:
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
