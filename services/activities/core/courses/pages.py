"""Course pages: a learner's courses, and the organiser's attendance sheet with its exports."""

from collections.abc import Callable
from typing import Any

from flask import Response

from services.activities.context import Context
from services.activities.core.courses import views as courses_views
from services.activities.core.courses.operations.learner_export import export_learners
from services.activities.core.courses.operations.lessons import (
    excuse_absence,
    record_learner_present,
)
from services.activities.core.programme.pages import show_activity_tab
from services.activities.core.programme.views import get_managed_activity
from services.activities.core.rosters.web import download_response
from services.activities.core.sign_ups.operations.withdrawal import leave_course
from shared.language.english import agree
from shared.pages import Bilingual, Form, Pages, done, show, t
from shared.pages.words import day
from shared.spreadsheets import write_xlsx
from shared.web import allow, current
from shared.web.problems import language

ATTENDANCE_BADGES = {
    "present": (Bilingual("到", "Present"), "success"),
    "late": (Bilingual("迟到", "Late"), "warning"),
    "early": (Bilingual("早退", "Left early"), "warning"),
    "excused": (Bilingual("告假", "Excused"), "secondary"),
    "absent": (Bilingual("缺席", "Absent"), "danger"),
}


def pages(context: Context) -> Pages:
    routes = Pages("learning", __name__)

    @routes.get("/my/courses")
    @allow("volunteer")
    def show_my_courses() -> Response:
        return _render_my_courses(Form(), context)

    @routes.post("/my/courses/<string:activity_id>/leave")
    @allow("volunteer", provisional=True)
    def withdraw_from_course(activity_id: str) -> Any:
        form = Form()
        volunteer_id = current().volunteer_id
        if not form.attempt(lambda: leave_course(activity_id, volunteer_id, context=context)):
            return _render_my_courses(form, context)
        count = len(form.result)
        en = agree(f"You have left the course: {count} lesson[s] cancelled.", count)
        return done("/my/courses", f"已退出课程，已取消{count}个课次的报名。", en)

    @routes.get("/organise/<string:activity_id>/lessons")
    @allow("volunteer")
    def show_attendance_sheet(activity_id: str) -> Response:
        return _render_lessons(activity_id, Form(), context)

    @routes.post("/organise/<string:activity_id>/lessons/<string:sign_up_id>/excuse")
    @allow("volunteer")
    def excuse_learner(activity_id: str, sign_up_id: str) -> Any:
        return _correct(
            excuse_absence, activity_id, sign_up_id, "已改为告假。", "Marked as excused.", context
        )

    @routes.post("/organise/<string:activity_id>/lessons/<string:sign_up_id>/was-there")
    @allow("volunteer")
    def record_present(activity_id: str, sign_up_id: str) -> Any:
        return _correct(
            record_learner_present,
            activity_id,
            sign_up_id,
            "已记为到课。",
            "Marked as present.",
            context,
        )

    @routes.get("/organise/<string:activity_id>/lessons.xlsx")
    @allow("volunteer")
    def export_attendance(activity_id: str) -> Response:
        activity = get_managed_activity(activity_id, current(), store=context.store)
        sheet = courses_views.attendance_sheet(activity, context=context, now=context.clock())
        headings = [t("姓名", "Name"), t("编号", "Number")]
        headings += [str(day(lesson["start"])) for lesson in sheet["lessons"]]
        headings += [t("到课节数", "Lessons attended"), t("结果", "Result")]
        workbook = write_xlsx(
            headings, map(_export_row, sheet["learners"]), t("出勤簿", "Attendance")
        )
        return download_response(
            workbook, "xlsx", f"{context.today:%Y%m%d}", ("出勤簿", "attendance")
        )

    @routes.get("/organise/<string:activity_id>/learners.xlsx")
    @allow("volunteer")
    def download_learner_roster(activity_id: str) -> Response:
        """Export the learner roster with ages and phone numbers, as required for reporting."""
        workbook = export_learners(activity_id, current(), language(), context=context)
        return download_response(
            workbook, "xlsx", f"{context.today:%Y%m%d}", ("学员花名册", "learners")
        )

    return routes


def _render_my_courses(form: Form, context: Context) -> Response:
    courses = courses_views.my_courses(current().volunteer_id, context=context, now=context.clock())
    return show(
        "courses/my_courses.html",
        title=t("我的课程", "My courses"),
        courses=courses,
        attendance_badges=ATTENDANCE_BADGES,
        form=form,
        status=form.status,
    )


def _render_lessons(activity_id: str, form: Form, context: Context) -> Response:
    activity = get_managed_activity(activity_id, current(), store=context.store)
    sheet = courses_views.attendance_sheet(activity, context=context, now=context.clock())
    return show_activity_tab(
        "courses/lessons.html",
        activity,
        "lessons",
        context,
        status=form.status,
        sheet=sheet,
        days=[day(lesson["start"]) for lesson in sheet["lessons"]],
        form=form,
        attendance_badges=ATTENDANCE_BADGES,
    )


def _correct(
    operation: Callable[..., Any],
    activity_id: str,
    sign_up_id: str,
    zh: str,
    en: str,
    context: Context,
) -> Response:
    form = Form()
    if not form.attempt(lambda: operation(sign_up_id, current(), context=context)):
        return _render_lessons(activity_id, form, context)
    return done(f"/organise/{activity_id}/lessons", zh, en)


def _export_row(learner: dict[str, Any]) -> list[object]:
    statuses = [cell["standing"] if cell else "" for cell in learner["cells"]]
    labels = [str(ATTENDANCE_BADGES[status][0]) if status else "" for status in statuses]
    passed = t("通过", "passed") if learner["passed"] else ""
    return [learner["name"], learner["number"], *labels, learner["attended"], passed]
