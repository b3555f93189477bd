"""/organise/attendances/<id>: when somebody was there, put right by typing it."""

from typing import Any

from flask import Response, request

from services.activities.context import Context
from services.activities.domain.corrections import Correction
from services.activities.http.presence_schemas import CorrectionInput, NothingCorrected
from services.activities.operations.presence.correct_attendance import correct_attendance
from services.activities.pages.sign_up_words import WAYS
from services.activities.views import presence
from shared.pages import EditForm, Form, Pages, done, show, t
from shared.pages.filling import filled
from shared.web import allow, current
from shared.web.revisions import lock_for_edit

HREF = "/organise/attendances"
_TIMES = ("check_in_at", "check_out_at")


def pages(context: Context) -> Pages:
    """For who runs the activity. The office's page of a credit sends its form here."""
    routes = Pages("correcting", __name__, url_prefix=HREF)

    @routes.route("/<string:attendance_id>", methods=["GET", "POST"])
    @allow("volunteer")
    def one(attendance_id: str) -> Response:
        """The times that stand, and the right ones; the hour bank counts anew by itself."""
        lock_for_edit(attendance_id)
        row, interval = presence.one_interval(attendance_id, current(), store=context.store)
        form = attendance_form(interval)

        def corrected() -> Any:
            asked = _correction(form, interval)
            return correct_attendance(attendance_id, asked, current(), context=context)

        if form.sent and form.attempt(corrected):
            return done(
                f"{HREF}/{attendance_id}",
                "已改正，时长马上重新计算，本人会收到通知。",
                "Corrected. The hours are counted anew at once, and she is told.",
            )
        return correction_page(row, interval, form)

    return routes


def correction_page(row: dict[str, Any], interval: dict[str, Any], form: Form) -> Response:
    return show(
        "activities/organise/correct.html",
        title=t("改正到场时间", "Correct the time"),
        status=form.status,
        back=(f"/organise/{row['activity_id']}", row["activity_title"]),
        row=row,
        interval=interval,
        form=form,
        ways=WAYS,
    )


def attendance_form(interval: dict[str, Any], *, sent: bool | None = None) -> EditForm:
    values = {name: interval[name] for name in (*_TIMES, "void")}
    return EditForm(values, record=interval, sent=sent)


def _correction(form: Form, interval: dict[str, Any]) -> Correction:
    """What was typed. A time that was left as it is keeps its seconds. Raises ValidationError,
    NothingCorrected."""
    typed = filled(schema := CorrectionInput(), request.form) | {"revision": interval["revision"]}
    if typed.get("void"):
        typed = {name: value for name, value in typed.items() if name not in _TIMES}
    else:
        left = [name for name in _TIMES if request.form.get(name) == form.first[name]]
        if len(left) == len(_TIMES) and not interval["void"]:
            raise NothingCorrected(field="check_out_at")
        typed |= {name: interval[name].isoformat() for name in left}
    return Correction(**schema.load(typed))
