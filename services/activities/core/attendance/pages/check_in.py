"""Self-service check-in and check-out by six-digit code or location (/c) or QR code (/c/<token>).

GET requests change nothing: the volunteer confirms each step with a button.

A code does not say whether she is arriving or leaving. If the scan has several readings, the page
asks her to choose.

``allow("volunteer")`` admits anyone who is signed in. ``provisional`` also admits a user whose
password was set with an unconfirmed code, so it is only for actions that give an impersonator
nothing.
"""

from functools import partial
from typing import Any

from flask import Response, redirect, request
from marshmallow import fields, validate

from services.activities.context import Context
from services.activities.core.attendance import views as attendance_views
from services.activities.core.attendance.domain import questions, scans
from services.activities.core.attendance.domain.check_in_rules import (
    check_in_refusal,
    own_code_refusal,
)
from services.activities.core.attendance.domain.codes import CodeExpired, CodeNotOurs
from services.activities.core.attendance.domain.scan_answers import list_choices
from services.activities.core.attendance.domain.scan_readings import Action
from services.activities.core.attendance.domain.tickets import DoorTicket
from services.activities.core.attendance.operations.check_out import check_out
from services.activities.core.attendance.operations.proofs import (
    PresenceClaim,
    Proof,
    get_check_in_codes,
    get_check_in_rules,
)
from services.activities.core.attendance.operations.scans import (
    ScanResult,
    record_digits,
    scan_shift_code,
)
from services.activities.core.attendance.pages import joining
from services.activities.core.attendance.schemas import ClaimInput, Digits
from services.activities.core.attendance.web import record_claim
from services.activities.core.programme.domain.records import required
from services.activities.core.sign_ups import views as sign_ups_views
from services.activities.core.sign_ups.domain.arrivals import arrival_state
from services.activities.core.sign_ups.domain.intervals import CheckOutForgotten
from services.activities.core.sign_ups.pages.labels import METHOD_LABELS, state
from services.activities.store import Store
from shared.ids import id_from
from shared.pages import Form, Pages, done, show, t
from shared.refusal import Conflict
from shared.web import allow, current, current_or_none
from shared.web.problems import language
from shared.web.schemas import Input


class DigitsInput(Input):
    """A six-digit check-in code, from which the shift is inferred."""

    digits = Digits(max=20, required=True)
    device = fields.String(validate=validate.Length(8, 64))


class NotThere(Conflict):
    zh = "您还没有在这个场次签到。"
    en = "You have not checked in to this shift."


def pages(context: Context) -> Pages:
    routes = Pages("check_in", __name__, url_prefix="/c")

    @routes.get("")
    @allow("volunteer")
    def show_code_form() -> Response:
        return _render_code_page(Form(), context)

    @routes.post("/<any('in','out'):way>")
    @allow("volunteer", provisional=True)
    def submit_code(way: Action) -> Any:
        return _submit_code(way, context)

    @routes.get("/<any('in','out'):way>")
    @allow("volunteer")
    def redirect_to_code_form(way: str) -> Any:
        return redirect("/c", 303)

    @routes.get("/<string(minlength=7):token>")
    @allow("public")
    def show_scan(token: str) -> Any:
        if current_or_none() is None:
            return joining.redirect_visitor(token, context)
        return _render_scan_page(token, Form(), context)

    @routes.post("/<string(minlength=7):token>/<any('in','out'):way>")
    @allow("volunteer", provisional=True)
    def submit_scanned_code(token: str, way: Action) -> Any:
        form = Form()
        if form.attempt(lambda: _record_scan(form, way, context)):
            return _redirect_after(way, form.result)
        return _render_scan_page(token, form, context)

    @routes.get("/<string(minlength=7):token>/<any('in','out'):way>")
    @allow("volunteer")
    def redirect_to_scan(token: str, way: str) -> Any:
        return redirect(f"/c/{token}", 303)

    @routes.get("/attendances/<string:sign_up_id>")
    @allow("volunteer")
    def show_attendance(sign_up_id: str) -> Any:
        """Show the volunteer's check-in time, her completed attendance or her wait at the door."""
        return _render_attendance(sign_up_id, context)

    return routes


def _submit_code(way: Action, context: Context) -> Any:
    form = Form()

    def record() -> ScanResult | DoorTicket:
        # The browser has sent her location instead of a code.
        if "latitude" in request.form:
            return _record_form(form, way, context)
        claim = PresenceClaim(current().volunteer_id, by=current(), **form.load(DigitsInput()))
        return record_digits(claim, way, context=context)

    if not form.attempt(record):
        return _render_code_page(form, context)
    if isinstance(form.result, DoorTicket):
        return redirect(joining.joining_url(form.result, context), 303)
    return _redirect_after(way, form.result)


def _render_attendance(sign_up_id: str, context: Context) -> Any:
    store = context.store
    sign_up = sign_ups_views.get_own_sign_up(sign_up_id, current().volunteer_id, store=store)
    if arrival_state(sign_up) == "waiting":
        return joining.render_waiting(sign_up, Form(), context)
    totals = attendance_views.summarise_attendance(sign_up)
    if not totals.intervals and not sign_up["open"]:
        if sign_up.get("arrival"):  # that page says what became of her wait
            return redirect(f"/my/shifts/{sign_up_id}", 303)
        raise NotThere()
    is_checked_in = bool(sign_up["open"])
    return show(
        "attendance/attendance.html",
        title=t("您已签到", "You are checked in")
        if is_checked_in
        else t("您已签退", "You've checked out"),
        sign_up=sign_ups_views.clean_sign_up(sign_up, context),
        totals=totals,
        method_labels=METHOD_LABELS,
        is_newcomer="new" in request.args,
    )


def _render_code_page(form: Form, context: Context) -> Response:
    store = context.store
    now = context.clock()
    rows = attendance_views.list_due_sign_ups(
        current().volunteer_id, store=store, now=now, rules=get_check_in_rules(context.settings)
    )
    rows = sign_ups_views.clean_sign_ups(rows, context)
    chosen = request.values.get("shift_id")
    rows.sort(key=lambda row: row["shift_id"] != chosen)  # the chosen shift comes first
    coming = None if rows else store.own_sign_ups.get_next(current().volunteer_id, now)
    return show(
        "attendance/code.html",
        title=t("签到", "Check in"),
        status=form.status,
        form=form,
        row=rows[0] if rows else None,
        others=rows[1:],
        is_leaving=bool(rows) and bool(rows[0]["open"] or rows[0]["end"] <= now),
        by_location=bool(rows) and _allows_location(rows[0]["shift_id"], store),
        state=state,
        next=coming and sign_ups_views.clean_sign_up(coming, context),
        is_waiting=arrival_state(coming) == "waiting",
    )


def _record_form(form: Form, action: Action, context: Context) -> ScanResult:
    return ScanResult(record_claim(form.load(ClaimInput()), action, context)["sign_up_id"])


def _record_scan(form: Form, action: Action, context: Context) -> ScanResult:
    """Record a scan. If its code has changed since, a check-out counts from the page's ticket."""
    try:
        return _record_form(form, action, context)
    except CodeExpired:
        if action != "out" or not form.value("ticket"):
            raise
    ticket = joining.read_own_ticket(form.value("ticket"), context)
    if ticket.evidence != "qr":
        raise CodeNotOurs()
    proof = Proof(ticket.shift_id, "qr", shared_day=False, screen=ticket.screen)
    claim = PresenceClaim(current().volunteer_id, by=current(), proof=proof)
    return ScanResult(check_out(claim, scanned_at=ticket.at, context=context)["sign_up_id"])


def _allows_location(shift_id: str, store: Store) -> bool:
    activity = store.activities.get_by_shift(shift_id)
    return bool(activity and activity["check_in"]["location"])


def _render_scan_page(token: str, form: Form, context: Context) -> Response:
    """Render the check-in or check-out page for a scanned code. An expired code returns 409."""
    page = partial(
        show,
        "attendance/scanned.html",
        title=t("签到", "Check in"),
        status=form.status,
        back=("/my/shifts", t("我的报名", "My shifts")),
        token=token,
        form=form,
        choices=[],
    )
    now = context.clock()
    store = context.store
    volunteer_id = current().volunteer_id
    try:
        code = get_check_in_codes(context.settings).read_token(token, now)
    except (CodeExpired, CodeNotOurs) as error:
        if ticket := _find_visitors_ticket(context):
            return joining.render_joining(ticket, Form(), context)
        return joining.render_unusable_code(error, 409 if form.status == 200 else form.status)
    shift_id = code.shift_id
    own_ticket = DoorTicket(shift_id, now, "qr", code.screen)
    # Nothing is recorded here, so the page's questions are worded from the cleaned copies.
    around = store.sign_ups.list_around([volunteer_id], now, now)
    scan = scan_shift_code(shift_id, sign_ups_views.clean_sign_ups(around, context), context)
    readings = scans.read_scan(scan)
    if not readings:  # she can neither check in nor out, so she joins or is told why not
        row = store.sign_ups.get(id_from(shift_id, volunteer_id))
        if joining.needs_joining(row):
            return joining.render_joining(_prefer_first_scan(own_ticket, context), form, context)
        refusal = check_in_refusal(row, now, scan.rules) or own_code_refusal(required(row))
        # No rule objects if she is still checked in, but check-out has closed.
        shown = sign_ups_views.clean_sign_up(required(row), context)
        return page(row=shown, refusal=(refusal or CheckOutForgotten()).text(language()))
    choices = list_choices(readings)
    reading = readings[0]
    title = t("签到", "Check in") if reading.action == "in" else t("签退", "Check out")
    offered = [choice.choice for choice in choices]
    # For an ordinary check-in or check-out of the scanned shift, the form sends no ``choice``.
    # The POST then records it directly, without reading the scan again.
    is_explicit = not choices and reading.is_plain and reading.row["shift_id"] == shift_id
    tickets = {
        each.choice: joining.sign_own_ticket(_ticket_for(each.row["shift_id"], own_ticket), context)
        for each in choices or [reading]
        if each.action == "out" and each.is_plain
    }
    return page(
        title=questions.word_question(offered, language()) if choices else title,
        row=reading.row,
        refusal=None,
        reading=reading,
        is_explicit=is_explicit,
        tickets=tickets,
        choices=choices,
        labels=questions.word_answers(offered, language()),
        unfinished_notice=questions.UNFINISHED_NOTICE,
        back_entry_notice=questions.BACK_ENTRY_NOTICE,
    )


def _ticket_for(shift_id: str, scanned: DoorTicket) -> DoorTicket:
    """Return the ticket for leaving a shift. A screen's number holds only in its own shift."""
    return scanned if shift_id == scanned.shift_id else DoorTicket(shift_id, scanned.at, "qr")


def _prefer_first_scan(own_ticket: DoorTicket, context: Context) -> DoorTicket:
    """Return the ticket of her scan as a visitor, if she signed in before that code changed."""
    first = _find_visitors_ticket(context)
    if first and first.evidence == "returned" and first.shift_id == own_ticket.shift_id:
        return first
    return own_ticket


def _find_visitors_ticket(context: Context) -> DoorTicket | None:
    """Return the ticket with which the caller comes back from signing in, if she needs it."""
    try:
        ticket = joining.read_own_ticket(request.args.get("ticket", ""), context)
    except (CodeExpired, CodeNotOurs):
        return None
    row = context.store.sign_ups.get_for_shift(ticket.shift_id, current().volunteer_id)
    return ticket if joining.needs_joining(row) or arrival_state(row) else None


def _redirect_after(way: Action, result: ScanResult) -> Any:
    """Redirect to the question that remains, or to the attendance with a confirmation."""
    if result.token:
        return redirect(f"/c/{result.token}", 303)
    notices = {
        "in": ("签到成功。", "You are checked in."),
        "out": ("签退成功。", "You've checked out."),
    }
    return done(f"/c/attendances/{result.sign_up_id}", *notices[way])
