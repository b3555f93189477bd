"""The month of a duty or a weekly series, edited in place."""

from collections.abc import Callable
from dataclasses import dataclass
from datetime import date
from typing import Any
from urllib.parse import quote

from flask import Response, abort, make_response, redirect, request

from services.activities.context import Context
from services.activities.duties.api import schemas
from services.activities.duties.domain.filling import MAX_PEOPLE
from services.activities.duties.domain.month import Month
from services.activities.duties.operations import confirmation, draft, members, months
from services.activities.duties.operations.choices import list_choices
from services.activities.duties.pages import labels
from services.activities.duties.pages.month_view import build_options, build_view
from services.activities.programme.operations.permissions import require_managed_activity
from shared.office.listed_people import ADULTS_URL
from shared.pages import Form, Pages, done, fragment, show, t
from shared.pages.form_data import load_query
from shared.pages.words import weekday_name
from shared.web import allow, current
from shared.web.schemas import Id, Input, Text


class EditorArgs(Input):
    """The cell whose editor is open: for one of its people, or else to add somebody."""

    cell = Text(max=60, load_default="")
    person = Id(load_default="")
    q = Text(min=0, max=50, load_default="")
    part = Text(load_default="")


@dataclass(frozen=True, slots=True)
class _Edit:
    """A submitted action on a month."""

    duty_id: str
    first: date
    form: Form
    context: Context

    def done(self, zh: str, en: str, shift_id: str = "", *, is_refusal: bool = False) -> Response:
        url = labels.month_url(self.duty_id, self.first) + (f"#s-{shift_id}" if shift_id else "")
        return done(url, zh, en, is_refusal=is_refusal)


def pages(context: Context) -> Pages:
    routes = Pages("duty_month", __name__, url_prefix=labels.PREFIX)

    @routes.get("/<string:duty_id>")
    @allow("volunteer")
    def show_month(duty_id: str) -> Response:
        return _show(duty_id, Form(), context)

    @routes.post("/<string:duty_id>")
    @allow("organiser")
    def edit_month(duty_id: str) -> Response:
        months.get_editable(duty_id, current(), context)
        action = _ACTIONS.get(request.form.get("do", "")) or abort(400)
        edit = _Edit(duty_id, labels.chosen_month(context), Form(), context)
        if edit.form.attempt(lambda: action(edit)):
            response: Response = edit.form.result
            return response
        return _show(duty_id, edit.form, context)

    return routes


def rota_pages(context: Context) -> Pages:
    routes = Pages("activity_month", __name__, url_prefix="/organise")

    @routes.get("/<string:activity_id>/rota")
    @allow("volunteer")
    def open_rota(activity_id: str) -> Response:
        """Lead to the month in which the activity starts."""
        activity = require_managed_activity(activity_id, current(), store=context.store)
        url = f"/organise/{activity_id}"
        if activity["status"] != "draft" and activity["starts_at"]:
            series_id = context.store.series.find_series_id(activity)
            url = labels.month_url(series_id, activity["starts_at"].astimezone(context.zone).date())
        return make_response(redirect(url))

    return routes


def _show(duty_id: str, form: Form, context: Context) -> Response:
    caller, args = current(), load_query(EditorArgs())
    month = months.open_month(duty_id, labels.chosen_month(context), caller, context=context)
    editor, url = _build_editor(month, args, context), labels.month_url(duty_id, month.first)
    if args["part"] and editor:
        return fragment("duties/editor.html", month=month, editor=editor, url=url)
    view = build_view(month, months.read_gaps(month, caller, context), context.today)
    everyone = 0
    if month.can_edit and not month.members:
        everyone = len(members.list_everyone(month.duty, caller, context))
    is_coordinator = caller.reaches("coordinator", month.duty["organisation_path"])
    return show(
        "duties/month.html",
        title=month.duty["title"],
        status=form.status,
        back=None if month.can_edit else ("/organise", t("我负责的活动", "My activities")),
        form=form,
        month=month,
        view=view,
        url=url,
        editor=editor,
        version=confirmation.draft_version(month),
        everyone=everyone if everyone <= MAX_PEOPLE else 0,
        adults_url=f"{ADULTS_URL}?then={quote(url, safe='')}" if is_coordinator else "",
    )


def _build_editor(month: Month, args: dict[str, Any], context: Context) -> dict[str, Any] | None:
    cell = month.cells_by_id.get(args["cell"])
    if cell is None or not cell.is_open:
        return None
    seat, day = cell.find_seat(args["person"]), weekday_name(cell.day)
    choices = [] if seat else list_choices(month, cell, args["q"], current(), context=context)
    return {
        "cell": cell,
        "seat": seat,
        "text": args["q"],
        "options": build_options(month, choices),
        "repeats": [
            ("once", t("仅这一天", "This day")),
            ("weekly", t(f"每{day}", f"Every {day}")),
            ("fortnightly", t(f"隔{day}", f"Every other {day}")),
        ],
    }


def _assign(edit: _Edit) -> Response:
    body = edit.form.load(schemas.DutyAssignmentInput())
    repeat = body.pop("repeat")
    seat = draft.SeatRequest(edit.duty_id, edit.first, by=current(), **body)
    draft.assign(seat, repeat, context=edit.context)
    return edit.done("已排入，尚未通知。", "Added. Nobody is notified yet.", seat.shift_id)


def _remove(edit: _Edit) -> Response:
    body = edit.form.load(schemas.DutyRemovalInput())
    onwards = body.pop("onwards")
    seat = draft.SeatRequest(edit.duty_id, edit.first, by=current(), **body)
    draft.unassign(seat, onwards=onwards, context=edit.context)
    return edit.done("已移出，尚未通知。", "Removed. Nobody is notified yet.", seat.shift_id)


def _copy(edit: _Edit) -> Response:
    added = draft.copy_last_month(edit.duty_id, edit.first, current(), context=edit.context)
    if not added:
        zh, en = "上月没有可以沿用的安排。", "Nothing from last month fits the free places."
        return edit.done(zh, en, is_refusal=True)
    return edit.done(f"已沿用{added}人次，请核对后确认。", f"Copied: {added}. Check and confirm.")


def _fill(edit: _Edit) -> Response:
    result = draft.fill_gaps(edit.duty_id, edit.first, current(), context=edit.context)
    zh, en = "没有可补排的人员。", "Nobody could be added."
    if result.added:
        zh = f"已建议{result.added}人次，请核对后确认。"
        en = f"Places filled: {result.added}. Check and confirm them."
    if result.missing:
        zh += f"仍缺{result.missing}人次。"
        en += f" Places still open: {result.missing}."
    return edit.done(zh, en, is_refusal=bool(result.missing or not result.added))


def _discard(edit: _Edit) -> Response:
    draft.discard_draft(edit.duty_id, edit.first, current(), context=edit.context)
    return edit.done("已放弃未确认的改动。", "The draft has been discarded.")


def _confirm(edit: _Edit) -> Response:
    version = edit.form.load(schemas.DutyConfirmationInput())["version"]
    result = confirmation.confirm_month(
        edit.duty_id, edit.first, version, current(), context=edit.context
    )
    zh, en = "已确认。", "Confirmed."
    if result and result.people:
        zh = f"已确认{result.people}人的安排。没有账号的人可能收不到通知，请把“值班表”发到群里。"
        en = (
            f"People whose shifts are confirmed: {result.people}. The message may not reach "
            "those without an account, so share the duty sheet."
        )
    if result and result.left:
        zh += f"另有{result.left}人次无法排入，仍留在表中。"
        en += f" Not confirmed because of a problem: {result.left}."
    return edit.done(zh, en, is_refusal=bool(result and result.left))


def _add_everyone(edit: _Edit) -> Response:
    message = members.AddMembers(edit.duty_id, current(), everyone=True)
    members.add_members(message, context=edit.context)
    return edit.done("已添加值班人员，不含您本人。", "Everyone but you has been added.")


_ACTIONS: dict[str, Callable[[_Edit], Response]] = {
    "assign": _assign,
    "remove": _remove,
    "copy": _copy,
    "fill": _fill,
    "discard": _discard,
    "confirm": _confirm,
    "everyone": _add_everyone,
}
