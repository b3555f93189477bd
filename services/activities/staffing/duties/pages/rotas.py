"""The page that imports a rota: an office's own duty list, as a file or pasted text.

The result appears on the month's page. Its buttons are ``ACTIONS``: answer a question, try the
unplaced names again, close the list of results, and undo the import.
"""

from collections import defaultdict
from datetime import date

from flask import Response, request

from services.activities.context import Context
from services.activities.staffing.duties.domain.month import Month
from services.activities.staffing.duties.domain.rota_results import list_waiting
from services.activities.staffing.duties.domain.rotas import RotaMissing
from services.activities.staffing.duties.operations import rotas
from services.activities.staffing.duties.operations.rota_answers import answer_question
from services.activities.staffing.duties.operations.sheets import open_sheet
from services.activities.staffing.duties.pages import labels
from services.activities.staffing.duties.schemas import DutyRotaAnswer, DutyRotaInput, DutyRotaText
from services.activities.staffing.duties.web import list_rotas
from shared.imports.web import raise_upload_limit
from shared.pages import Form, Pages, done, show, t
from shared.web import allow, current

ACTIONS = ("rota_answer", "rota_place", "rota_close", "rota_undo")


def pages(context: Context) -> Pages:
    routes = Pages("duty_rota_import", __name__, url_prefix=labels.PREFIX)
    # Must run before the CSRF check, which reads the form.
    routes.before_request_funcs.setdefault(None, []).insert(0, raise_upload_limit)

    @routes.route("/<string:duty_id>/import", methods=["GET", "POST"])
    @allow("organiser")
    def import_rota(duty_id: str) -> Response:
        first = labels.chosen_month(context)
        url = labels.month_url(duty_id, first)
        month = open_sheet(duty_id, first, current(), context=context)
        form = Form()

        def submit() -> None:
            source = _read_source(form)
            rotas.import_rota(duty_id, first, source, current(), context=context)

        if form.sent and form.attempt(submit):
            return done(
                url,
                "已读取值班表，尚未通知任何人。请核对排入的结果。",
                "The rota is imported, and nobody is notified yet. Check the result.",
            )
        return show(
            "duties/import.html",
            title=t("导入值班表", "Import a rota"),
            status=form.status,
            back=(url, month.title),
            form=form,
            month=month,
            month_name=labels.month_name(first),
            url=url,
            rotas=list_rotas(month, context),
        )

    return routes


def _read_source(form: Form) -> str | rotas.Upload:
    upload = request.files.get("file")
    if bool(upload) == bool(form.value("text").strip()):
        raise RotaMissing(field="file")
    if upload:
        return rotas.Upload(upload.filename or "", upload.read())
    return str(form.load(DutyRotaText())["text"])


def name_waiting(month: Month, names: dict[str, str]) -> dict[str, list[str]]:
    """Return by cell the people whom a rota lists for a past shift that does not have them."""
    waiting = defaultdict(list)
    for cell, entry in list_waiting(month):
        if entry["listing"] == "listed" and cell.find_seat(entry["volunteer_id"]) is None:
            waiting[cell.id].append(names[entry["volunteer_id"]])
    return waiting


def act(duty_id: str, first: date, form: Form, context: Context) -> Response:
    """Run one of ACTIONS."""
    action = form.value("do")
    body = form.load(DutyRotaAnswer() if action == "rota_answer" else DutyRotaInput())
    rota = rotas.RotaRequest(duty_id, first, body["rota_id"], current())
    url = labels.month_url(duty_id, first)
    if action == "rota_answer":
        person = "" if body["value"] else body["person"]
        shown = answer_question(
            rota, body["key"], body["value"], person=person, days=body["days"], context=context
        )
        return done(
            labels.month_url(duty_id, shown), "已按您的回答处理。", "Your answer is applied."
        )
    if action == "rota_place":
        rotas.place_again(rota, context=context)
        return done(
            url,
            "已排入，尚未通知。排好后请点“确认并通知”。",
            "Added. Nobody is notified yet: choose Confirm and notify when you are done.",
        )
    if action == "rota_close":
        rotas.close_list(rota, context=context)
        return done(
            url,
            "已关闭导入清单。如需撤销这次导入，请打开“导入值班表”。",
            "The list is closed. To undo the import, open Import a rota.",
        )
    result = rotas.undo_rota(rota, context=context)
    zh = "已撤销这次导入。"
    en = "The import is undone."
    if result.notified:
        zh += f"其中{len(result.notified)}人次此前已通知本人，请点“确认并通知”，撤销才会生效。"
        en += (
            f" Changes that people were already notified of: {len(result.notified)}. Choose "
            "Confirm and notify to take them back."
        )
    if result.kept:
        zh += f"有{len(result.kept)}人次因班次已过或已提交考勤而保留，如需更正请打开“考勤”。"
        en += (
            f" Past or submitted shifts that are kept: {len(result.kept)}. Correct them under "
            "Attendance."
        )
    return done(url, zh, en)
