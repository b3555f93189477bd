"""Office page for the working-day calendar: official holidays and local exceptions.

An exception makes one date a working day or a day off. The page's forms post a hidden field,
``asks``. For today or a later date, it leads to a confirmation page that shows the effect on
duties. That page posts the same values without ``asks``, which saves the change.
"""

from datetime import date

from flask import Response
from marshmallow import fields

from services.hours.core.page_components.pages.office import OfficeContext
from services.hours.oversight.working_days.domain import lay_out_year
from services.hours.oversight.working_days.schemas import DayArgs, DayBody
from services.hours.oversight.working_days.views import calendar_for_year
from services.hours.oversight.working_days.web import require_root_administrator
from shared.json_types import JsonDict
from shared.pages import Form, Pages, done, show, t
from shared.pages.form_data import load_query
from shared.pages.notices import Undo
from shared.security.auth import is_root_administrator
from shared.time.public_holidays import holiday_on
from shared.web import allow, current
from shared.web.problems import language
from shared.web.schemas import Input, QueryNumber

HREF = "/office/hours/calendar"


class YearArgs(Input):
    """The calendar year to show."""

    year = QueryNumber(load_default=None, min=2017, max=2100)


class ExceptionForm(DayBody):
    """A calendar exception from a form, where ``working`` is a yes/no choice."""

    working = fields.Boolean(required=True)


def pages(context: OfficeContext) -> Pages:
    """Build the calendar page. Only an administrator of the root organisation can edit it."""
    routes = Pages("calendar_days", __name__, url_prefix=HREF)

    @routes.route("", methods=["GET", "POST"])
    @allow("organiser")
    def edit_calendar() -> Response:
        """Show a year's calendar, and save an exception."""
        selected_year = load_query(YearArgs())["year"] or context.today.year
        form = Form({"day": context.today, "working": "no"})
        asks = form.sent and form.value("asks")
        is_valid = asks and form.attempt(lambda: _load(form, ExceptionForm(), context))
        if is_valid and form.result["day"] >= context.today:
            working = "yes" if form.result["working"] else "no"
            exception = {"working": working, "reason": form.result["reason"]}
            return _ask(t("添加调整", "Add an exception"), form.result["day"], exception)
        if form.sent and form.attempt(lambda: _save_exception(form, context)):
            return done(
                f"{HREF}?year={form.result.year}", "工作日历已更新。", "The calendar is updated."
            )
        calendar = calendar_for_year(selected_year, store=context.store, language=language())
        return show(
            "working_days/calendar.html",
            title=t("工作日历", "Working days"),
            form=form,
            status=form.status,
            may=is_root_administrator(current()),
            months=lay_out_year(selected_year, context.store.calendar.days()),
            today=context.today,
            **calendar,
        )

    @routes.post("/forget")
    @allow("administrator")
    def remove_exception() -> Response:
        form = Form()
        asks = form.value("asks") and form.attempt(lambda: _load(form, DayArgs(), context))
        if asks and form.result["day"] >= context.today:
            return _ask(t("恢复默认", "Restore default"), form.result["day"], {})
        if form.attempt(lambda: _delete_exception(form, context)):
            day, undo = form.result
            return done(
                f"{HREF}?year={day.year}", "这一天已恢复默认安排。", "Default restored.", undo=undo
            )
        return done(HREF, "工作日历没有改动。", "The calendar was not changed.")

    return routes


def _load(form: Form, schema: Input, context: OfficeContext) -> JsonDict:
    require_root_administrator(context.store)
    return form.load(schema)


def _ask(title: str, day: date, exception: dict[str, str]) -> Response:
    """Show what a day's exception, or deleting it, does to the activities service's duties."""
    query = f"day={day}&working={exception['working']}" if exception else f"day={day}"
    return show(
        "working_days/confirm.html",
        title=title,
        back=(f"{HREF}?year={day.year}", t("工作日历", "Working days")),
        day=day,
        exception=exception,
        is_public_holiday=bool(holiday_on(day)),
        impact_path=f"/activities/parts/calendar-change?{query}",
    )


def _save_exception(form: Form, context: OfficeContext) -> date:
    by = require_root_administrator(context.store)
    body = form.load(ExceptionForm())
    context.store.calendar.set_override(**body, by=by.volunteer_id, at=context.clock())
    day: date = body["day"]
    return day


def _delete_exception(form: Form, context: OfficeContext) -> tuple[date, Undo | None]:
    """Delete a day's exception, and return the day with the form that would enter it again."""
    require_root_administrator(context.store)
    day = form.load(DayArgs())["day"]
    overrides = {row["_id"]: row for row in context.store.calendar.overrides(day.year)}
    context.store.calendar.delete_override(day)
    if (row := overrides.get(day.isoformat())) is None:
        return day, None
    working = "yes" if row["working"] else "no"
    values = {"day": row["_id"], "working": working, "reason": row["reason"], "asks": "yes"}
    return day, Undo(HREF, values)
