"""A month's papers: the duty sheet as a picture and a table, and the sign-in sheet for the wall."""

from flask import Response

from services.activities.context import Context
from services.activities.staffing.duties.domain.month import Month
from services.activities.staffing.duties.operations.attendance import open_attendance
from services.activities.staffing.duties.operations.sheets import may_name_again, set_named
from services.activities.staffing.duties.pages import labels
from services.activities.staffing.duties.pages.wall_sheet import build_wall_sheet
from services.activities.staffing.duties.schemas import DutySheetNameInput
from services.activities.staffing.duties.views.sheet import build_sheet
from services.activities.staffing.duties.views.sheet_picture import SheetTooLongToDraw, check_length
from services.activities.staffing.duties.web import picture_response
from shared.pages import Form, Pages, done, show, t
from shared.people.shared_names import is_left_off, may_be_named
from shared.web import allow, current
from shared.web.problems import language


def pages(context: Context) -> Pages:
    routes = Pages("month_sheet", __name__, url_prefix=labels.PREFIX)

    @routes.get("/<string:duty_id>/sheet")
    @allow("organiser")
    def show_sheet(duty_id: str) -> Response:
        return _show(duty_id, Form(), context)

    @routes.post("/<string:duty_id>/sheet")
    @allow("organiser")
    def set_name(duty_id: str) -> Response:
        form = Form()
        first = labels.chosen_month(context)

        def save() -> None:
            body = form.load(DutySheetNameInput())
            set_named(duty_id, first, by=current(), context=context, **body)

        if not form.attempt(save):
            return _show(duty_id, form, context)
        return done(
            labels.sheet_url(duty_id, first),
            "值班表已更新。已经发出的图片不会改变。",
            "The sheet is updated. Pictures that were already shared do not change.",
        )

    @routes.get("/<string:duty_id>/sheet.png")
    @allow("organiser")
    def serve_picture(duty_id: str) -> Response:
        return picture_response(duty_id, labels.chosen_month(context), context)

    return routes


def _show(duty_id: str, form: Form, context: Context) -> Response:
    first = labels.chosen_month(context)
    month, attendance = open_attendance(duty_id, first, current(), context=context)
    sheet = build_sheet(month, context)
    url = f"{labels.PREFIX}/{duty_id}/sheet"
    picture = f"{url}.png?month={month.key}&lang={language()}"
    warnings = []
    if month.has_draft():
        warnings.append(
            t(
                "还有未确认的调整，没有列入值班表。请先返回月历，点“确认并通知”。",
                "Some changes are still a draft and are not on this sheet. Go back and "
                "choose Confirm and notify.",
            )
        )
    try:
        check_length(sheet)
    except SheetTooLongToDraw as refusal:
        picture = ""
        warnings.append(refusal.text(language()))
    people = _list_people(month)
    left_off_ids = context.store.left_off_names.ids()
    return show(
        "duties/sheet.html",
        title=t("值班表", "Duty sheet"),
        status=form.status,
        back=(labels.month_url(duty_id, month.first), month.duty["title"]),
        form=form,
        sheet=sheet,
        wall=build_wall_sheet(month, attendance, context),
        wall_url=labels.sign_in_sheet_url(duty_id, first),
        picture=picture if sheet.days else "",
        file_name=t(f"值班表-{month.key}.png", f"duty-sheet-{month.key}.png"),
        warnings=warnings,
        action=f"{url}?month={month.key}",
        named=[
            (key, name)
            for key, name in people
            if may_be_named(month.people[key], left_off_ids, context.today)
        ],
        unnamed=[
            (key, name, may_name_again(month.people[key], current()))
            for key, name in people
            if is_left_off(month.people[key], left_off_ids)
        ],
    )


def _list_people(month: Month) -> list[tuple[str, str]]:
    people = [person for person in month.people.values() if person["name"]]
    names = labels.distinct_names(people)
    return [
        (row["_id"], names[row["_id"]]) for row in sorted(people, key=lambda row: row["pinyin"])
    ]
