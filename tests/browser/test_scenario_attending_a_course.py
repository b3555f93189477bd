"""A course: the learner signs up once and sees what it gives; the organiser has her sheet."""

from datetime import timedelta
from typing import Any

from playwright.sync_api import expect

from shared.ids import id_from
from tests.browser.browser_sessions import Visits, until
from tests.browser.organiser_steps import entry, open_desk, seen_well
from tests.browser.profiles import Way
from tests.browser.sample_office import Person, Plain, Scene


def course(scene: Scene, title: str) -> Plain:
    """Two lessons: in ten minutes and tomorrow."""
    start = scene.clock.now() + timedelta(minutes=10)
    roles = [{"name": "学员", "places": 9, "gives": "training"}]
    days = [start, start + timedelta(days=1)]
    lessons = [
        {"start": f"{one.isoformat()}", "end": f"{(one + timedelta(hours=1)).isoformat()}"}
        for one in days
    ]
    terms: dict[str, Any] = {"qualification": title, "share": 100, "months": 12}
    return scene.publish(
        title,
        begins=timedelta(minutes=10),
        lasts=timedelta(hours=1),
        shifts=[{**one, "roles": roles} for one in lessons],
        course=terms,
    )


def teach(scene: Scene, made: Plain, her: Person) -> None:
    """She is there from the first minute to the last."""
    for shift in made["shifts"]:
        row = [{"sign_up_id": id_from(shift["shift_id"], her.volunteer_id)}]
        one = {**made, "shifts": [shift]}
        scene.pass_by(minutes=10)
        scene.call(one, "in", row)
        scene.pass_by(hours=1)
        scene.call(one, "out", row)
        scene.pass_by(hours=22, minutes=50)


def test_one_tap_for_all_lessons_and_the_qualification_by_itself(
    visits: Visits, scene: Scene, way: Way
) -> None:
    title, her = f"救护课 {way}", scene.newcomer()
    made = course(scene, title)
    with visits.by(way, her) as page:
        page.goto(f"/activities/{made['activity_id']}")
        seen_well(page)
        label = way.say("报名全部 2 节课", "Sign up for all 2 lessons")
        page.get_by_role("button", name=label).click()
        page.goto("/my/shifts")
        page.get_by_role("link", name=way.say("我的课程", "My courses")).click()
        lessons = page.locator("main .section li")
        expect(lessons).to_have_count(2)
        seen_well(page)
        teach(scene, made, her)
        scene.post(f"activities/{made['activity_id']}/close", None, scene.organiser)
        until(page, "/my/courses", way.say("已通过", "Passed"))
        seen_well(page)
    with visits.by(way, "organiser") as page:
        open_desk(page)
        entry(page, title).get_by_role("link", name=title, exact=True).click()
        page.get_by_role("link", name=way.say("出勤簿", "Attendance sheet")).click()
        line = page.locator("tbody tr").filter(has_text=her.name)
        expect(line).to_contain_text("2 / 2")
        expect(line).to_contain_text(way.say("通过", "Passed"))
        seen_well(page)
