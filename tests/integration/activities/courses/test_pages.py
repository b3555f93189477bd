"""The learner's course page and the organiser's attendance sheet.

``course_run`` is a first aid course with one learner and three two-hour lessons, two of which are
needed to pass and earn the qualification 急救证. ``attend(n)`` checks the learner in and out of
lesson n, and ``passes()`` runs the job that ends activities and returns the new ``course_passed``
events. The ``looks`` collection is the access log: an entry has the reader (``by``), the format
(``form``), and the numbers of ``rows`` and of unmasked phones (``whole_phones``). A back-entry is a
claim for hours that were not recorded on site.
"""

import io

import pytest
from python_calamine import CalamineWorkbook

from deploy.verify.messages import check_sign_up_events
from deploy.verify.readers import Databases
from services.activities.core.attendance.operations.after_shift import mark_no_shows
from shared.ids import id_from
from tests.integration.activities.browsers import browser_for, main_text, organiser_browser
from tests.integration.activities.courses.builders import CourseRun
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import (
    COUNTY,
    PATHS,
    problem_type,
    shift_fields,
    shift_id_of,
)

pytestmark = pytest.mark.slow


@pytest.fixture
def course_run(service: ActivitiesService) -> CourseRun:
    return CourseRun(service)


def test_learner_sees_progress_qualification_and_matching_activities(course_run: CourseRun) -> None:
    service = course_run.service
    browser = browser_for(service, course_run.volunteer_id)
    page = main_text(browser.get("/my/courses"))
    assert "已到 0 节，共 3 节；到满 2 节即可结业。" in page
    needs = service.publish_activity(qualifications=["急救证"], shifts=[shift_fields(service, 600)])
    course_run.attend(0)
    course_run.attend(1)
    service.clock.now = service.from_now(hours=30)
    assert len(course_run.passes()) == 1
    after = browser.get("/my/courses")
    assert "急救证 有效期至" in " ".join(main_text(after).split())
    assert after.html.find("a", href=f"/activities/{needs['activity_id']}")
    assert "You have not joined any courses yet" in main_text(
        browser_for(service, service.put_volunteer(), language="en").get("/my/courses")
    )


def test_a_learner_who_failed_sees_her_course_and_why(course_run: CourseRun) -> None:
    service = course_run.service
    course_run.attend(0)
    service.clock.now = service.from_now(days=30)
    assert course_run.passes() == []
    page = main_text(browser_for(service, course_run.volunteer_id).get("/my/courses"))
    assert "未结业 已到 1 节，共 3 节；结业须到满 2 节。" in " ".join(page.split())
    assert "还没有参加" not in page


def test_short_attendance_is_not_counted_on_the_learners_page(course_run: CourseRun) -> None:
    """The count matches the attendance sheet, so that the learner is not misled."""
    course_run.attend(0, minutes=30)
    page = main_text(browser_for(course_run.service, course_run.volunteer_id).get("/my/courses"))
    assert "已到 0 节，共 3 节" in page
    assert "早退" in page


def test_sheet_shows_each_status_and_no_absence_before_joining(
    course_run: CourseRun,
) -> None:
    service = course_run.service
    first = course_run.attend(0, minutes=60)
    assert first
    late = service.put_volunteer(name="晚来的")
    service.sign_up(shift_id_of(course_run.activity, 1), late)
    service.clock.now = service.from_now(days=1, hours=4)
    mark_no_shows(context=service.context)
    path = f"/organise/{course_run.activity_id}/lessons"
    page = organiser_browser(service).get(path)
    rows = [
        [cell.get_text(" ", strip=True) for cell in row.find_all("td")]
        for row in page.html.find("tbody").find_all("tr")
    ]
    assert ["早退 更正", "缺席 补记到课 改为告假", "–", "1 / 3"] in rows
    assert ["–", "缺席 补记到课 改为告假", "–", "0 / 3"] in rows
    excuse = next(form for form in page.forms.values() if form.action.endswith("/excuse"))
    done = excuse.submit().follow()
    assert "已改为告假" in main_text(done)
    table = organiser_browser(service).get(f"{path}.xlsx")
    lines = CalamineWorkbook.from_filelike(io.BytesIO(table.body)).get_sheet_by_index(0).to_python()
    assert sorted(line[3] for line in lines[1:]) == ["告假", "缺席"]
    browser_for(service, course_run.volunteer_id).get(path, status=403)


def test_organiser_marks_a_learner_present_after_the_lesson(course_run: CourseRun) -> None:
    """Lessons have no back-entries. The buttons work even before the no-show job has run."""
    service, path = course_run.service, f"/organise/{course_run.activity_id}/lessons"
    course_run.attend(0)
    service.clock.now = service.get_sign_up(
        id_from(shift_id_of(course_run.activity, 1), course_run.volunteer_id)
    )["end"]
    sheet = organiser_browser(service).get(path)
    vouch = next(form for form in sheet.forms.values() if form.action.endswith("/was-there"))
    for _ in range(2):  # a second tap changes nothing
        assert "已记为到课" in main_text(vouch.submit().follow())
    service.clock.now = service.from_now(hours=30)
    [event] = course_run.passes()
    assert (event["data"]["attended"], event["data"]["void"]) == (2, False)
    assert check_sign_up_events(Databases(*[service.store.database] * 5)) == []
    late = next(
        form
        for form in organiser_browser(service).get(path).forms.values()
        if "excuse" in form.action
    )
    assert "已改为告假" in main_text(late.submit().follow())


def test_lesson_pages_offer_no_hours_or_hour_corrections(course_run: CourseRun) -> None:
    """The hours service would refuse a correction for a lesson."""
    service, browser = course_run.service, browser_for(course_run.service, course_run.volunteer_id)
    course_run.attend(0)
    out = main_text(
        browser.get(
            f"/c/attendances/{id_from(shift_id_of(course_run.activity), course_run.volunteer_id)}"
        )
    )
    assert "上课不计服务时长" in out
    assert "我的时长" not in out
    service.clock.now = service.from_now(days=2)
    absent = browser.get(
        f"/my/shifts/{id_from(shift_id_of(course_run.activity, 1), course_run.volunteer_id)}"
    )
    assert "请联系负责人在出勤簿上补记" in main_text(absent)
    for page in (absent, browser.get("/my/shifts?past=1")):
        assert "/my/corrections" not in page.text
    closing = organiser_browser(service).get(f"/organise/{course_run.activity_id}/close")
    assert closing.html.find("a", href=f"/organise/{course_run.activity_id}/lessons")


def test_organiser_cannot_mark_a_learner_present_after_her_death(course_run: CourseRun) -> None:
    service = course_run.service
    service.clock.now = service.from_now(days=9)
    death = {"status": "left", "closed": "deceased", "died_on": "2020-01-01"}
    service.put_volunteer(course_run.volunteer_id, revision=5, **death)
    row = id_from(shift_id_of(course_run.activity), course_run.volunteer_id)
    refused = service.request("POST", f"/sign-ups/{row}/was-there", by=service.organiser_headers())
    assert problem_type(refused) == "dated-after-death"


def test_organiser_cannot_mark_themselves_present(course_run: CourseRun) -> None:
    service = course_run.service
    service.clock.now = service.from_now(days=9)
    row = id_from(shift_id_of(course_run.activity), course_run.volunteer_id)
    herself = service.bearer(course_run.volunteer_id, [("organiser", PATHS[COUNTY])])
    refused = service.request("POST", f"/sign-ups/{row}/was-there", by=herself)
    assert problem_type(refused) == "own-attendance"


def test_learner_export_lists_each_learner_once_and_is_logged(course_run: CourseRun) -> None:
    service = course_run.service
    page = organiser_browser(service).get(f"/organise/{course_run.activity_id}/lessons")
    table = page.click("导出学员花名册")
    heads, *lines = (
        CalamineWorkbook.from_filelike(io.BytesIO(table.body)).get_sheet_by_index(0).to_python()
    )
    assert heads == ["序号", "姓名", "性别", "学历", "年龄", "身份证号码", "联系电话", "户口所在地"]
    assert [(line[0], line[4], line[6]) for line in lines] == [(1, 46, "13800138000")]
    [log_entry] = service.store.database["looks"].find()
    assert (log_entry["form"], log_entry["rows"], log_entry["whole_phones"]) == ("xlsx", 1, 1)
    browser_for(service, course_run.volunteer_id).get(
        f"/organise/{course_run.activity_id}/learners.xlsx", status=403
    )
