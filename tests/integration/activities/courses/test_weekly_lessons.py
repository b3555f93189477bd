"""Repeating a course weekly adds lessons or creates separate courses."""

import pytest

from tests.integration.activities.browsers import USUAL, fill, form_to, organiser, words
from tests.integration.activities.harness import Office


@pytest.mark.parametrize(("kind", "courses", "lessons"), [("lessons", 1, 4), ("courses", 4, 1)])
def test_form_offers_weekly_lessons_or_separate_courses(
    office: Office, kind: str, courses: int, lessons: int
) -> None:
    """Else whoever came once had the qualification."""
    sheet = fill(organiser(office).get("/organise/new"), **USUAL, course__qualification="急救证")
    sheet["shifts.0.roles.0.gives"] = "training"
    sheet["weeks"] = "3"
    form = form_to(sheet.submit("do", value="publish").follow(), "/repeat")
    assert form["as"].value == "lessons"
    form["as"] = kind
    answer = form.submit()
    assert (
        "课次已添加" in words(answer.follow()) if kind == "lessons" else "已创建：" in answer.text
    )
    made = list(office.store.activities.rows.find())
    assert [len(one["shifts"]) for one in made] == [lessons] * courses
    starts = sorted(shift["start"] for one in made for shift in one["shifts"])
    assert [(one - starts[0]).days for one in starts] == [0, 7, 14, 21]


def test_existing_lesson_is_not_added_twice(office: Office) -> None:
    sheet = fill(organiser(office).get("/organise/new"), **USUAL)
    sheet["shifts.0.roles.0.gives"] = "training"
    made = sheet.submit("do", value="publish").follow()
    road = f"{made.request.path}/repeat"
    for times, lessons in ((2, 3), (1, 3), (3, 4)):
        form = form_to(organiser(office).get(f"{road}?times={times}"), "/repeat")
        refused = form.submit(status=409 if times == 1 else 303)
        assert ("请增加周数" in refused.text) == (times == 1)
        [course] = office.store.activities.rows.find()
        assert len(course["shifts"]) == lessons
