"""Repeating a course weekly adds lessons or creates separate courses."""

import pytest

from tests.integration.activities.browsers import (
    ACTIVITY_FORM,
    fill_activity_form,
    form_posting_to,
    main_text,
    organiser_browser,
)
from tests.integration.activities.harness import ActivitiesService


@pytest.mark.parametrize(("kind", "courses", "lessons"), [("lessons", 1, 4), ("courses", 4, 1)])
def test_form_offers_weekly_lessons_or_separate_courses(
    service: ActivitiesService, kind: str, courses: int, lessons: int
) -> None:
    """With separate courses, attending a single week earns the qualification."""
    sheet = fill_activity_form(
        organiser_browser(service).get("/organise/new"),
        **ACTIVITY_FORM,
        course__qualification="急救证",
    )
    sheet["shifts.0.roles.0.gives"] = "training"
    sheet["weeks"] = "3"
    form = form_posting_to(sheet.submit("do", value="publish").follow(), "/repeat")
    assert form["as"].value == "lessons"
    form["as"] = kind
    response = form.submit()
    assert (
        "课次已添加" in main_text(response.follow())
        if kind == "lessons"
        else "已创建：" in response.text
    )
    activities = list(service.store.activities.rows.find())
    assert [len(item["shifts"]) for item in activities] == [lessons] * courses
    starts = sorted(shift["start"] for item in activities for shift in item["shifts"])
    assert [(start - starts[0]).days for start in starts] == [0, 7, 14, 21]


def test_existing_lesson_is_not_added_twice(service: ActivitiesService) -> None:
    sheet = fill_activity_form(organiser_browser(service).get("/organise/new"), **ACTIVITY_FORM)
    sheet["shifts.0.roles.0.gives"] = "training"
    page = sheet.submit("do", value="publish").follow()
    path = f"{page.request.path}/repeat"
    for times, lessons in ((2, 3), (1, 3), (3, 4)):
        form = form_posting_to(organiser_browser(service).get(f"{path}?times={times}"), "/repeat")
        refused = form.submit(status=409 if times == 1 else 303)
        assert ("请增加周数" in refused.text) == (times == 1)
        [course] = service.store.activities.rows.find()
        assert len(course["shifts"]) == lessons
