"""The month of a duty or a weekly series, with its draft.

The calendar's forms post to the page itself, and their ``do`` field selects one of ``_ACTIONS``.
The route is open to any volunteer, because a person in charge needs no role: ``open_month`` checks
her access.
"""

from collections.abc import Callable
from dataclasses import dataclass
from datetime import date
from urllib.parse import quote, urlencode

from flask import Response, abort, make_response, redirect, request

from services.activities.context import Context
from services.activities.core.programme.operations import require_managed_activity
from services.activities.core.programme.store.series import series_of
from services.activities.core.sign_ups.operations.companions import set_children_along
from services.activities.core.sign_ups.schemas import ChildrenAlongInput
from services.activities.staffing.duties import schemas
from services.activities.staffing.duties.domain.errors import ExchangeBlocked
from services.activities.staffing.duties.domain.filling import MAX_PEOPLE
from services.activities.staffing.duties.domain.month import Month
from services.activities.staffing.duties.domain.pattern import MONTHS_AHEAD
from services.activities.staffing.duties.operations import (
    confirmation,
    copying,
    draft,
    exchanges,
    members,
    months,
    offer,
)
from services.activities.staffing.duties.operations.discarding import discard_draft
from services.activities.staffing.duties.pages import labels, rotas
from services.activities.staffing.duties.pages.editor import EditorArgs, build_editor
from services.activities.staffing.duties.pages.left_out import describe_left_out
from services.activities.staffing.duties.pages.month_view import build_view
from services.activities.staffing.duties.web import list_rotas, swap
from shared.office.listed_people import ADULTS_URL
from shared.pages import Form, Pages, done, fragment, show, t
from shared.pages.form_data import form_to_json, load_query
from shared.pages.words import short_date
from shared.web import allow, current


@dataclass(frozen=True, slots=True)
class _Edit:
    """A submitted action on a month."""

    duty_id: str
    first: date
    form: Form
    context: Context

    def done(self, zh: str, en: str, shift_id: str = "", *, is_refusal: bool = False) -> Response:
        """Redirect to the month with a notice. ``is_refusal`` only styles it as a problem."""
        url = labels.month_url(self.duty_id, self.first) + (f"#s-{shift_id}" if shift_id else "")
        return done(url, zh, en, is_refusal=is_refusal)

    def report_obstacle(self, *seated: tuple[str, str]) -> Response | None:
        """Say why a person just drafted takes no place, given each (shift id, volunteer id).

        A clash with another activity is not refused, so the draft holds her with that problem.
        """
        duty = months.get_editable(self.duty_id, current(), self.context)
        for cell, seat in months.load_month(duty, self.first, current(), self.context).changes():
            problem = seat.problem
            is_seated = (cell.shift_id, seat.volunteer_id) in seated
            if is_seated and problem and not isinstance(problem, ExchangeBlocked):
                day = short_date(cell.day, self.context.today)
                return self.done(
                    f"{seat.name}不能排在{day}：{problem.text('zh')}原来的安排不变，请另选一人。",
                    f"{seat.name} cannot take {day}. {problem.text('en')} The shift stays as it "
                    "was: choose somebody else.",
                    is_refusal=True,
                )
        return None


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
            series_id = series_of(activity)
            url = labels.month_url(series_id, activity["starts_at"].astimezone(context.zone).date())
        return make_response(redirect(url))

    return routes


def _find_later_start(month: Month) -> date | None:
    """Return the duty's first day if the month is empty because the duty begins after it."""
    starts_on = month.duty.get("starts_on")  # a weekly series has none
    if starts_on is None or month.cells:
        return None
    first_day = date.fromisoformat(starts_on)
    return first_day if first_day.replace(day=1) > month.first else None


def _wants_offer() -> bool:
    """Return False once she works on the month herself. ``blank`` declines the offer."""
    return not any(name in request.args for name in ("blank", "cell", "copied", "rota"))


def _show(duty_id: str, form: Form, context: Context) -> Response:
    caller = current()
    args = load_query(EditorArgs())
    month = months.open_month(duty_id, labels.chosen_month(context), caller, context=context)
    if "month" not in request.args and (first_day := _find_later_start(month)):
        return make_response(redirect(labels.month_url(duty_id, first_day)))
    editor = build_editor(month, args, context)
    url = labels.month_url(duty_id, month.first)
    # The page's script sends ``part`` to fetch only the editor of the selected place.
    if args["part"] and editor:
        return fragment("duties/editor.html", month=month, editor=editor, url=url)
    imports = list_rotas(month, context) if month.can_edit else []
    has_open_import = any(row.is_open for row in imports)
    offered = None
    if month.can_edit and _wants_offer() and not has_open_import:
        offered = offer.preview_offer(month, caller, context)
    view = build_view(month, months.read_gaps(month, caller, context), context.today)
    # The number of people that "add everyone" would add. With 0, the page does not offer it.
    everyone = 0
    if month.can_edit and not month.members:
        everyone = len(members.list_everyone(month.duty, caller, context))
    left_out = []
    if offered:
        left_out = describe_left_out(offered.left_out, month, context.today)
    elif month.can_edit and "copied" in request.args:
        omitted = copying.read_left_out(month, caller, context)
        left_out = describe_left_out(omitted, month, context.today)
    is_coordinator = caller.reaches("coordinator", month.duty["organisation_path"])
    return show(
        "duties/month.html",
        title=month.title,
        status=form.status,
        back=None if month.can_edit else ("/organise", t("我负责的活动", "My activities")),
        form=form,
        month=month,
        view=view,
        url=url,
        editor=editor,
        offer=offered,
        left_out=left_out,
        rotas=[row for row in imports if row.is_open or row.rota_id == request.args.get("rota")],
        # By cell id, the names that an import adds to past shifts and that await confirmation.
        waiting=rotas.name_waiting(month, view.names),
        new_volunteer_url="/office/people" if is_coordinator else "",
        lacks_schedule=months.lacks_holiday_schedule(month, context),
        months_ahead=MONTHS_AHEAD if months.is_too_far_ahead(month.first, context) else None,
        # "confirm" sends this back, and is refused if the draft has changed since.
        version=confirmation.draft_version(month),
        everyone=everyone if everyone <= MAX_PEOPLE else 0,
        adults_url=f"{ADULTS_URL}?then={quote(url, safe='')}" if is_coordinator else "",
    )


def _assign(edit: _Edit) -> Response:
    body = edit.form.load(schemas.DutyAssignmentInput())
    repeat = body.pop("repeat")
    seat = draft.SeatRequest(edit.duty_id, edit.first, by=current(), **body)
    draft.assign(seat, repeat, context=edit.context)
    return edit.report_obstacle((seat.shift_id, seat.volunteer_id)) or edit.done(
        "已排入，尚未通知。排好后请点“确认并通知”。",
        "Added. Nobody is notified yet: choose Confirm and notify when you are done.",
        seat.shift_id,
    )


def _remove(edit: _Edit) -> Response:
    body = edit.form.load(schemas.DutyRemovalInput())
    onwards = body.pop("onwards")
    seat = draft.SeatRequest(edit.duty_id, edit.first, by=current(), **body)
    draft.unassign(seat, onwards=onwards, context=edit.context)
    return edit.done(
        "已移出，尚未通知。排好后请点“确认并通知”。",
        "Removed. Nobody is notified yet: choose Confirm and notify when you are done.",
        seat.shift_id,
    )


def _replace(edit: _Edit) -> Response:
    body = edit.form.load(schemas.DutyReplacementInput())
    replacement_id = body.pop("replacement_id")
    seat = draft.SeatRequest(edit.duty_id, edit.first, by=current(), **body)
    exchanges.replace_person(seat, replacement_id, context=edit.context)
    return edit.report_obstacle((seat.shift_id, replacement_id)) or edit.done(
        "已换人，尚未通知。排好后请点“确认并通知”。",
        "Replaced. Nobody is notified yet: choose Confirm and notify when you are done.",
        seat.shift_id,
    )


def _swap(edit: _Edit) -> Response:
    """Swap two people, or move one to a free place.

    The field ``other`` is "<shift id>:<role id> <volunteer id>", without the last for a free place.
    """
    schema = schemas.DutySwapInput()
    cell_id, _, volunteer_id = edit.form.value("other").partition(" ")
    shift_id, _, role_id = cell_id.partition(":")
    values = form_to_json(schema, edit.form.submitted)
    values |= {"other_shift_id": shift_id, "other_role_id": role_id}
    body = schema.load(values | {"other_volunteer_id": volunteer_id or None})
    swap(edit.duty_id, edit.first, body, edit.context)
    seated = [(shift_id, body["volunteer_id"]), (body["shift_id"], volunteer_id)]
    if report := edit.report_obstacle(*seated):
        return report
    if volunteer_id:
        return edit.done(
            "已对调，尚未通知。排好后请点“确认并通知”。",
            "Swapped. Nobody is notified yet: choose Confirm and notify when you are done.",
            shift_id,
        )
    return edit.done(
        "已调班，尚未通知。排好后请点“确认并通知”。",
        "Moved. Nobody is notified yet: choose Confirm and notify when you are done.",
        shift_id,
    )


def _note_children(edit: _Edit) -> Response:
    count = edit.form.load(ChildrenAlongInput())["count"]
    row = set_children_along(edit.form.value("sign_up_id"), count, current(), context=edit.context)
    return edit.done("已登记是否带孩子。", "Saved whether she brings a child.", row["shift_id"])


def _copy(edit: _Edit) -> Response:
    added = copying.copy_last_month(edit.duty_id, edit.first, current(), context=edit.context)
    # With ``copied``, the month lists the people who were left out.
    url = f"{labels.month_url(edit.duty_id, edit.first)}&copied=1"
    if not added:
        zh = "上月的排班没有可以沿用到本月空位的。请点“自动补齐”，或点空位安排。"
        en = (
            "Nothing from last month fits the free places. Choose Fill the gaps, or select a "
            "free place."
        )
        return done(url, zh, en, is_refusal=True)
    return done(
        url,
        f"已沿用上月的{added}人次，请核对后点“确认并通知”。",
        f"Places copied from last month: {added}. Check them, then choose Confirm and notify.",
    )


def _fill(edit: _Edit) -> Response:
    result = draft.fill_gaps(edit.duty_id, edit.first, current(), context=edit.context)
    zh = "值班人员中没有可补排的人。"
    en = "None of the duty's people could be added."
    if result.added:
        zh = f"已自动排入{result.added}人次，请核对后点“确认并通知”。"
        en = f"Places filled: {result.added}. Check them, then choose Confirm and notify."
    if result.missing:
        zh += f"仍缺{result.missing}人次。"
        en += f" Places still open: {result.missing}."
    return edit.done(zh, en, is_refusal=bool(result.missing or not result.added))


def _discard(edit: _Edit) -> Response:
    discard_draft(edit.duty_id, edit.first, current(), context=edit.context)
    url = f"{labels.month_url(edit.duty_id, edit.first)}&blank=1"
    return done(url, "已放弃未确认的改动。", "The draft has been discarded.")


def _draft_offer(edit: _Edit) -> Response:
    """Keep the offer as a draft, and open the editor of the selected place.

    The field ``place`` is "<cell id> <volunteer id>", without the last for a free place.
    """
    version = edit.form.load(schemas.DutyConfirmationInput())["version"]
    offer.draft_offer(edit.duty_id, edit.first, version, current(), context=edit.context)
    cell_id, _, volunteer_id = edit.form.value("place").partition(" ")
    place = {"cell": cell_id, "person": volunteer_id} if volunteer_id else {"cell": cell_id}
    url = f"{labels.month_url(edit.duty_id, edit.first)}&{urlencode(place)}#editor"
    return make_response(redirect(url, 303))


def _confirm_offer(edit: _Edit) -> Response:
    version = edit.form.load(schemas.DutyConfirmationInput())["version"]
    result = offer.confirm_offer(edit.duty_id, edit.first, version, current(), context=edit.context)
    return _report_confirmation(edit, result)


def _confirm(edit: _Edit) -> Response:
    version = edit.form.load(schemas.DutyConfirmationInput())["version"]
    result = confirmation.confirm_month(
        edit.duty_id, edit.first, version, current(), context=edit.context
    )
    return _report_confirmation(edit, result)


def _report_confirmation(edit: _Edit, result: confirmation.Confirmed | None) -> Response:
    """Lead to the sheets that are to be shared, unless some places still need her."""
    zh = "排班已确认。"
    en = "The rota is confirmed."
    if result and result.people:
        zh = f"已确认{result.people}人的安排。没有账号的人可能收不到通知，请把值班表发到微信群。"
        en = (
            f"People whose shifts are confirmed: {result.people}. The message may not reach "
            "those without an account, so share the duty sheet."
        )
    if result and result.left:
        zh += f"另有{result.left}人次无法排入，未予确认，请在月历中调整。"
        en += f" Not confirmed because of a problem: {result.left}. Change them in the calendar."
        return edit.done(zh, en, is_refusal=True)
    return done(labels.sheet_url(edit.duty_id, edit.first), zh, en)


def _add_everyone(edit: _Edit) -> Response:
    message = members.AddMembers(edit.duty_id, current(), everyone=True)
    members.add_members(message, context=edit.context)
    return edit.done("已添加值班人员，不含您本人。", "Everyone but you has been added.")


def _review_rota(edit: _Edit) -> Response:
    return rotas.act(edit.duty_id, edit.first, edit.form, edit.context)


_ACTIONS: dict[str, Callable[[_Edit], Response]] = {
    **dict.fromkeys(rotas.ACTIONS, _review_rota),
    "assign": _assign,
    "remove": _remove,
    "replace": _replace,
    "swap": _swap,
    "children": _note_children,
    "copy": _copy,
    "fill": _fill,
    "discard": _discard,
    "confirm": _confirm,
    "draft_offer": _draft_offer,
    "confirm_offer": _confirm_offer,
    "everyone": _add_everyone,
}
