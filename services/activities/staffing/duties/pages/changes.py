"""The pages that ask before they change many shifts: close, reopen, end, and discard a draft."""

from flask import Response

from services.activities.context import Context
from services.activities.core.impacts.pages import confirm, save_or_ask
from services.activities.staffing.duties import schemas
from services.activities.staffing.duties.operations import closures, duties, months
from services.activities.staffing.duties.operations.discarding import discard_draft
from services.activities.staffing.duties.operations.impacts import measure_calendar
from services.activities.staffing.duties.pages import labels
from services.activities.staffing.duties.web import close_for_period
from shared.impacts.domain import Consent
from shared.impacts.pages import Confirmable, describe_impact
from shared.pages import Form, Pages, done, fragment, show, t
from shared.pages.form_data import load_query
from shared.web import allow, current


def closure_pages(context: Context) -> Pages:
    routes = Pages("duty_closures", __name__, url_prefix=f"{labels.PREFIX}/<string:duty_id>")

    @routes.route("/close", methods=["GET", "POST"])
    @allow("organiser")
    def close_duty(duty_id: str) -> Response:
        duty = duties.get_duty(duty_id, current(), context)
        url = labels.month_url(duty_id, labels.chosen_month(context))
        form = Form()

        def save(consent: Consent) -> None:
            close_for_period(duty_id, form.load(schemas.DutyClosureInput()), consent, context)

        is_saved, summary = save_or_ask(form, save, context)
        if is_saved:
            return done(url, "已暂停这段时间的值班。", "The duty is closed for those days.")
        return show(
            "duties/close.html",
            title=t("暂停值班", "Close for a period"),
            status=form.status,
            back=(url, duty["title"]),
            form=form,
            summary=summary,
        )

    @routes.route("/closures/<string:closure_id>/reopen", methods=["GET", "POST"])
    @allow("organiser")
    def reopen_duty(duty_id: str, closure_id: str) -> Response:
        duty = duties.get_duty(duty_id, current(), context)
        url = labels.month_url(duty_id, labels.chosen_month(context))

        def run(_: str, consent: Consent) -> Response:
            closures.reopen_duty(duty_id, closure_id, current(), consent, context=context)
            return done(url, "已恢复值班。", "The duty is open again on those days.")

        periods = [
            labels.describe_days(closure, context.today)
            for closure in duty.get("closures", ())
            if closure["closure_id"] == closure_id
        ]
        days = "".join(periods)
        action = Confirmable(
            title=t("恢复值班", "Reopen the duty"),
            back=(url, duty["title"]),
            explanation=t(
                f"{days}尚未开始的班次照常值班，原来排好的人员不变。",
                "The closed shifts that have not started will go ahead again, with the "
                "people who were on them.",
            ),
            run=run,
            subject=t(f"暂停日期：{days}", f"Closed: {days}"),
            style="primary",
        )
        return confirm(action, context)

    return routes


def ending_pages(context: Context) -> Pages:
    routes = Pages("duty_endings", __name__, url_prefix=f"{labels.PREFIX}/<string:duty_id>")

    @routes.route("/end", methods=["GET", "POST"])
    @allow("organiser")
    def end_duty(duty_id: str) -> Response:
        duty = duties.get_duty(duty_id, current(), context)
        url = labels.month_url(duty_id, labels.chosen_month(context))

        def run(_: str, consent: Consent) -> Response:
            duties.end_duty(duty_id, current(), consent, context=context)
            zh = "值班到今天为止，以后的班次已取消。"
            return done(url, zh, "The duty ends today. Later shifts are cancelled.")

        explanation = t(
            "明天起的班次都将取消。如需恢复，请在“修改值班”中推迟或清空结束日期，原来排好的人员会一并恢复。",
            "All shifts from tomorrow are cancelled. "
            "They come back with their people if you remove the last day under Edit duty.",
        )
        title = t("结束值班", "End the duty")
        return confirm(Confirmable(title, (url, duty["title"]), explanation, run), context)

    @routes.route("/discard", methods=["GET", "POST"])
    @allow("organiser")
    def discard_month(duty_id: str) -> Response:
        duty = months.get_editable(duty_id, current(), context)
        first = labels.chosen_month(context)
        url = labels.month_url(duty_id, first)

        def run(_: str, consent: Consent) -> Response:
            discard_draft(duty_id, first, current(), consent, context=context)
            return done(url, "已放弃未确认的改动。", "The draft has been discarded.")

        action = Confirmable(
            title=t("放弃未确认的改动", "Discard the draft"),
            back=(url, duty["title"]),
            explanation=t(
                "这个月尚未“确认并通知”的改动都将删除，包括同事作的改动。请假记录和已确认的固定班不受影响。",
                "All of this month's unconfirmed changes are deleted, including your "
                "colleagues'. Leave and confirmed standing places are kept.",
            ),
            run=run,
            subject=labels.month_name(first),
        )
        return confirm(action, context)

    return routes


def calendar_pages(context: Context) -> Pages:
    """Build the fragment that the hours service shows before it saves a calendar's exception."""
    routes = Pages("duty_calendar", __name__, url_prefix="/activities/parts")

    @routes.get("/calendar-change")
    @allow("administrator")
    def show_calendar_impact() -> Response:
        args = load_query(schemas.CalendarChangeArgs())
        impact = measure_calendar(args["day"], args["working"], current(), context)
        return fragment("impacts/summary.html", summary=describe_impact(impact, context.today))

    return routes
