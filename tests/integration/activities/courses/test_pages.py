"""The learner's course page and the organiser's attendance sheet."""

import io

import pytest
from python_calamine import CalamineWorkbook

from services.activities.attendance.operations.after_shift import mark_no_shows
from shared.ids import id_from
from tests.integration.activities.browsers import browser, organiser, words
from tests.integration.activities.courses.builders import Course
from tests.integration.activities.harness import Office
from tests.integration.activities.samples import COUNTY, PATHS, ids, problem, shift_fields


@pytest.fixture
def school(office: Office) -> Course:
    return Course(office)


def test_learner_sees_progress_qualification_and_matching_activities(school: Course) -> None:
    office = school.office
    her = browser(office, school.her)
    page = words(her.get("/my/courses"))
    assert "已到 0 节，共 3 节；到满 2 节即通过。" in page
    needs = office.published(qualifications=["急救证"], shifts=[shift_fields(office, 600)])
    school.attend(0)
    school.attend(1)
    office.clock.now = office.at(hours=30)
    assert len(school.passes()) == 1
    after = her.get("/my/courses")
    assert "急救证 有效期至" in " ".join(words(after).split())
    assert after.html.find("a", href=f"/activities/{needs['activity_id']}")
    assert "You have not joined any courses yet" in words(
        browser(office, office.volunteer(), None, "en").get("/my/courses")
    )


def test_short_attendance_is_not_counted_on_the_learners_page(school: Course) -> None:
    """As the attendance sheet has it: else she believes that she has passed."""
    school.attend(0, minutes=30)
    page = words(browser(school.office, school.her).get("/my/courses"))
    assert "已到 0 节，共 3 节" in page
    assert "早退" in page


def test_sheet_shows_each_status_and_no_absence_before_joining(
    school: Course,
) -> None:
    office = school.office
    first = school.attend(0, minutes=60)
    assert first
    late = office.volunteer(name="晚来的")
    office.sign_up(ids(school.made, 1)[0], late)
    office.clock.now = office.at(days=1, hours=4)
    mark_no_shows(context=office.context)
    road = f"/organise/{school.key}/lessons"
    page = organiser(office).get(road)
    rows = [
        [cell.get_text(" ", strip=True) for cell in row.find_all("td")]
        for row in page.html.find("tbody").find_all("tr")
    ]
    assert ["早退 更正", "缺席 补记到课 改为告假", "–", "1 / 3"] in rows
    assert ["–", "缺席 补记到课 改为告假", "–", "0 / 3"] in rows
    excuse = next(form for form in page.forms.values() if form.action.endswith("/excuse"))
    done = excuse.submit().follow()
    assert "已改为告假" in words(done)
    table = organiser(office).get(f"{road}.xlsx")
    lines = CalamineWorkbook.from_filelike(io.BytesIO(table.body)).get_sheet_by_index(0).to_python()
    assert sorted(line[3] for line in lines[1:]) == ["告假", "缺席"]
    browser(office, school.her).get(road, status=403)


def test_organiser_marks_a_learner_present_after_the_lesson(school: Course) -> None:
    """The hour bank takes no back-entry for a lesson, and sends people here. The buttons work from
    the lesson's end on, however it stands with the job that marks the absent."""
    office, road = school.office, f"/organise/{school.key}/lessons"
    school.attend(0)
    office.clock.now = office.row(id_from(ids(school.made, 1)[0], school.her))["end"]
    sheet = organiser(office).get(road)
    vouch = next(form for form in sheet.forms.values() if form.action.endswith("/was-there"))
    for _ in range(2):  # a second tap changes nothing
        assert "已记为到课" in words(vouch.submit().follow())
    office.clock.now = office.at(hours=30)
    [told] = school.passes()
    assert (told["data"]["attended"], told["data"]["void"]) == (2, False)
    late = next(one for one in organiser(office).get(road).forms.values() if "excuse" in one.action)
    assert "已改为告假" in words(late.submit().follow())


def test_lesson_pages_offer_no_hours_or_hour_corrections(school: Course) -> None:
    """Nor a correction that the hour bank refuses."""
    office, her = school.office, browser(school.office, school.her)
    school.attend(0)
    out = words(her.get(f"/c/attendances/{id_from(ids(school.made)[0], school.her)}"))
    assert "学习不计服务时长" in out
    assert "我的时长" not in out
    office.clock.now = office.at(days=2)
    absent = her.get(f"/my/shifts/{id_from(ids(school.made, 1)[0], school.her)}")
    assert "请联系负责人在出勤簿上补记" in words(absent)
    for page in (absent, her.get("/my/shifts?past=1")):
        assert "/my/corrections" not in page.text
    closing = organiser(office).get(f"/organise/{school.key}/close")
    assert closing.html.find("a", href=f"/organise/{school.key}/lessons")


def test_organiser_cannot_mark_themselves_present(school: Course) -> None:
    office = school.office
    office.clock.now = office.at(days=9)
    row = id_from(ids(school.made)[0], school.her)
    herself = office.bearer(school.her, [("organiser", PATHS[COUNTY])])
    refused = office.ask("POST", f"/sign-ups/{row}/was-there", by=herself)
    assert problem(refused) == "own-attendance"


def test_learner_export_lists_each_learner_once_and_is_logged(school: Course) -> None:
    """Each once, however many lessons there are; who took it is noted."""
    office = school.office
    page = organiser(office).get(f"/organise/{school.key}/lessons")
    table = page.click("导出学员花名册")
    heads, *lines = (
        CalamineWorkbook.from_filelike(io.BytesIO(table.body)).get_sheet_by_index(0).to_python()
    )
    assert heads == ["序号", "姓名", "性别", "学历", "年龄", "身份证号码", "联系电话", "户口所在地"]
    assert [(line[0], line[4], line[6]) for line in lines] == [(1, 46, "13800138000")]
    [look] = office.store.database["looks"].find()
    assert (look["form"], look["rows"], look["whole_phones"]) == ("xlsx", 1, 1)
    browser(office, school.her).get(f"/organise/{school.key}/learners.xlsx", status=403)
