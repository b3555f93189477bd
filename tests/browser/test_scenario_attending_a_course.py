"""A learner signs up once for a whole course, and the organiser gets the attendance sheet.

``office`` is the running sample installation, reached through its API;
``office.register_volunteer()`` registers a volunteer. ``office.call`` checks sign-ups in or out by
the organiser's roll call. ``browsers.open_in_profile(profile, user)`` opens a page signed in as
that user, with the profile's screen width, language and JavaScript setting. ``profile.translate(zh,
en)`` picks the text in that language.
"""

from datetime import timedelta
from typing import Any

from playwright.sync_api import expect

from shared.ids import id_from
from tests.browser.browser_sessions import Browsers, reload_until
from tests.browser.office_steps import open_office_page
from tests.browser.organiser_steps import activity_row, assert_layout
from tests.browser.profiles import BrowserProfile
from tests.browser.sample_office import Person, Plain, SampleOffice


def publish_course(office: SampleOffice, title: str) -> Plain:
    """Publish a course with two lessons: in ten minutes and tomorrow."""
    start = office.clock.now() + timedelta(minutes=10)
    roles = [{"name": "学员", "places": 9, "gives": "training"}]
    days = [start, start + timedelta(days=1)]
    lessons = [
        {"start": f"{lesson.isoformat()}", "end": f"{(lesson + timedelta(hours=1)).isoformat()}"}
        for lesson in days
    ]
    terms: dict[str, Any] = {"qualification": title, "share": 100, "months": 12}
    return office.publish(
        title,
        begins=timedelta(minutes=10),
        lasts=timedelta(hours=1),
        shifts=[{**lesson, "roles": roles} for lesson in lessons],
        course=terms,
    )


def attend_lesson(office: SampleOffice, course: Plain, learner: Person) -> None:
    """Record the learner as present for the whole of every lesson, moving the clock on."""
    for shift in course["shifts"]:
        row = [{"sign_up_id": id_from(shift["shift_id"], learner.volunteer_id)}]
        single_shift = {**course, "shifts": [shift]}
        office.advance_clock(minutes=10)
        office.call(single_shift, "in", row)
        office.advance_clock(hours=1)
        office.call(single_shift, "out", row)
        office.advance_clock(hours=22, minutes=50)


def test_the_learner_signs_up_once_and_earns_the_qualification(
    browsers: Browsers, office: SampleOffice, profile: BrowserProfile
) -> None:
    title, learner = f"救护课 {profile}", office.register_volunteer()
    course = publish_course(office, title)
    with browsers.open_in_profile(profile, learner) as page:
        page.goto(f"/activities/{course['activity_id']}")
        assert_layout(page)
        label = profile.translate("报名全部 2 节课", "Sign up for all 2 lessons")
        page.get_by_role("button", name=label).click()
        page.goto("/my/shifts")
        page.get_by_role("link", name=profile.translate("我的课程", "My courses")).click()
        lessons = page.locator("main .box .item")
        expect(lessons).to_have_count(2)
        assert_layout(page)
        attend_lesson(office, course, learner)
        office.post(f"activities/{course['activity_id']}/close", None, office.organiser)
        reload_until(page, "/my/courses", profile.translate("已结业", "Passed"))
        assert_layout(page)
    with browsers.open_in_profile(profile, "organiser") as page:
        open_office_page(page, "/organise/past")
        activity_row(page, title).get_by_role("link", name=title, exact=True).click()
        page.get_by_role("link", name=profile.translate("出勤簿", "Attendance sheet")).click()
        line = page.locator("tbody tr").filter(has_text=learner.name)
        expect(line).to_contain_text("2 / 2")
        expect(line).to_contain_text(profile.translate("结业", "Passed"))
        assert_layout(page)
