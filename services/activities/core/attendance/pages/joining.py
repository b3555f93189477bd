"""The page on which a volunteer without a place joins the shift whose code she has just read."""

import secrets
from typing import Any
from urllib.parse import urlencode

from flask import Response, make_response, redirect, request

from services.activities.context import Context
from services.activities.core.attendance.domain.codes import CodeExpired, CodeNotOurs
from services.activities.core.attendance.domain.tickets import (
    RETURN_WINDOW,
    DoorTicket,
    bind_to_browser,
    read_ticket,
    recognise_return,
    sign_ticket,
)
from services.activities.core.attendance.operations.joining import (
    JoinPreview,
    can_note_departure,
    can_return,
    note_departure,
    preview_joining,
)
from services.activities.core.attendance.operations.proofs import get_check_in_codes
from services.activities.core.attendance.operations.returned_tickets import downgrade_if_spent
from services.activities.core.attendance.schemas import JoiningInput
from services.activities.core.attendance.web import join_with_ticket
from services.activities.core.programme.domain.lifecycle import find_shift
from services.activities.core.programme.domain.records import Activity, required
from services.activities.core.programme.views import clean_activities, get_visible_activity
from services.activities.core.sign_ups.domain import agreements, questions
from services.activities.core.sign_ups.domain.arrivals import arrival_state, has_second_chance
from services.activities.core.sign_ups.domain.eligibility import check_joining
from services.activities.core.sign_ups.domain.records import SignUp, WaitReason
from services.activities.core.sign_ups.operations.form import is_minor
from services.activities.core.sign_ups.operations.sign_up import get_shift_activity
from services.activities.core.sign_ups.pages.form import load_responses
from services.activities.core.sign_ups.views import clean_sign_up, clean_sign_ups, get_own_sign_up
from shared.contracts.activity_fields import is_withheld
from shared.pages import Bilingual, Form, Pages, answer, cookies, done, fragment, show, t
from shared.refusal import Refusal
from shared.security.tokens import NotSignedIn
from shared.web import allow, current
from shared.web.problems import language

_CONFIRMED_BY_ORGANISER = Bilingual(
    "登记到场后，请现场负责人确认一下。", "The organiser will confirm that you are here."
)
_WAIT_NOTES: dict[WaitReason, Bilingual] = {
    "approval": Bilingual("参加本活动需要负责人同意。", "The organiser decides who takes part."),
    "team": Bilingual(
        "本活动面向指定的服务队，需要负责人同意。",
        "This activity is for certain teams, so the organiser decides.",
    ),
    "full": Bilingual("名额已满，需要负责人同意。", "The shift is full, so the organiser decides."),
    "digits": _CONFIRMED_BY_ORGANISER,
    "registered": _CONFIRMED_BY_ORGANISER,
    "signed_in": _CONFIRMED_BY_ORGANISER,
}


def pages(context: Context) -> Pages:
    routes = Pages("joining", __name__)

    @routes.get("/c/join/<string:ticket>")
    @allow("volunteer")
    def show_joining(ticket: str) -> Response:
        try:
            return render_joining(read_own_ticket(ticket, context), Form(), context)
        except (CodeExpired, CodeNotOurs) as error:
            return render_unusable_code(error)

    @routes.post("/c/join/<string:ticket>")
    @allow("volunteer", provisional=True)
    def submit_joining(ticket: str) -> Response:
        try:
            own_ticket = read_own_ticket(ticket, context)
        except (CodeExpired, CodeNotOurs) as error:
            return render_unusable_code(error)
        form = Form()
        act = _leave if "leaving" in form.submitted else _join
        if form.attempt(lambda: act(own_ticket, form, context)):
            response: Response = form.result
            return response
        return render_joining(own_ticket, form, context)

    @routes.get("/c/attendances/<string:sign_up_id>/now")
    @allow("volunteer")
    def poll_wait(sign_up_id: str) -> Response:
        """Return as JSON whether the caller still waits. A crowd polls this, so it reads once."""
        row = get_own_sign_up(sign_up_id, current().volunteer_id, store=context.store)
        return answer({"is_waiting": arrival_state(row) == "waiting"})

    @routes.get("/activities/parts/in-view")
    @allow("public")
    def show_activity_in_view() -> Response:
        """Show the sign-in and registration pages which activity a visitor has come for."""
        now = context.clock()
        if text := request.args.get("ticket"):
            ticket = read_ticket(text, "", _secret(context), now)
            stored = get_shift_activity(ticket.shift_id, context.store)
            [activity] = clean_activities([stored], context)
            shifts = [find_shift(activity, ticket.shift_id)]
        else:
            activity_id = request.args.get("activity_id", "")
            activity = get_visible_activity(activity_id, None, context)
            shifts = [row for row in activity["shifts"] if row["cancelled"] is None]
        coming = [shift for shift in shifts if shift["end"] > now]
        return fragment("attendance/in_view.html", activity=activity, shifts=coming)

    return routes


def _join(ticket: DoorTicket, form: Form, context: Context) -> Response:
    body = load_responses(form, JoiningInput())
    is_newcomer = "new" in form.submitted
    row = join_with_ticket(ticket, body, context, is_newcomer=is_newcomer)
    url = _attendance_url(row) + ("?new=1" if is_newcomer else "")
    if arrival_state(row) == "joined":
        return done(url, "签到成功。", "You are checked in.")
    return done(url, "已登记到场。", "Your arrival has been recorded.")


def _leave(ticket: DoorTicket, _: Form, context: Context) -> Response:
    row = note_departure(ticket, current().volunteer_id, context=context)
    return done(_attendance_url(row), "已记下离开时间。", "Your leaving time has been recorded.")


def _attendance_url(row: SignUp) -> str:
    return f"/c/attendances/{row['_id']}"


def _secret(context: Context) -> bytes:
    return context.settings.code_secret.encode()


def read_own_ticket(text: str, context: Context) -> DoorTicket:
    """Verify a ticket that the caller presents. Raises CodeNotOurs, CodeExpired."""
    now = context.clock()
    volunteer_id = current().volunteer_id
    ticket = read_ticket(text, volunteer_id, _secret(context), now)
    ticket = recognise_return(ticket, cookies.get(cookies.DOOR), now)
    return downgrade_if_spent(ticket, volunteer_id, context)


def sign_own_ticket(ticket: DoorTicket, context: Context) -> str:
    """Encode a ticket for the caller."""
    return sign_ticket(ticket, current().volunteer_id, _secret(context))


def joining_url(ticket: DoorTicket, context: Context) -> str:
    """Return the address at which the caller can use the ticket."""
    return f"/c/join/{sign_own_ticket(ticket, context)}"


def redirect_visitor(token: str, context: Context) -> Any:
    """Send a visitor to sign in or register, with a ticket if she could join the scanned shift.

    Raises NotSignedIn, which leads to the ordinary sign-in page, if she could not.
    """
    now = context.clock()
    try:
        code = get_check_in_codes(context.settings).read_token(token, now)
        activity = get_shift_activity(code.shift_id, context.store)
        shift = find_shift(activity, code.shift_id)
        check_joining(activity, shift, now, context.settings.window_of(shift)[0])
    except Refusal:
        raise NotSignedIn from None
    # A second scan keeps the browser's key, so that a form that she has begun stays valid.
    browser_key = cookies.get(cookies.DOOR) or secrets.token_urlsafe(24)
    scan = bind_to_browser(DoorTicket(code.shift_id, now, "visitor", code.screen), browser_key)
    ticket = sign_ticket(scan, "", _secret(context))
    values = {"next": f"/c/{token}?ticket={ticket}", "organisation_id": activity["organisation_id"]}
    response = make_response(redirect(f"/sign-in?{urlencode(values, safe='/')}", 303))
    cookies.put(response, cookies.DOOR, browser_key, seconds=int(RETURN_WINDOW.total_seconds()))
    return response


def needs_joining(row: SignUp | None) -> bool:
    """Return whether a volunteer with this sign-up, if any, has yet to get a place in the shift."""
    return row is None or row["status"] not in ("accepted", "no_show", "cancelled")


def render_unusable_code(error: Refusal, status: int = 409) -> Response:
    """Say that a code or ticket is outdated or not ours, and offer to read a new one."""
    return show(
        "attendance/unusable_code.html",
        title=t("签到", "Check in"),
        status=status,
        reason=error.text(language()),
    )


def render_joining(ticket: DoorTicket, form: Form, context: Context) -> Response:
    """Render the offer to join, or the reason against it, or the wait that she is already in."""
    volunteer_id = current().volunteer_id
    preview = preview_joining(ticket, volunteer_id, context=context)
    own = preview.own
    state = arrival_state(own)
    if own and state == "waiting" and not _can_end_wait(preview, ticket):
        return render_waiting(own, form, context, ticket)
    if own and state == "joined":
        return make_response(redirect(_attendance_url(own), 303))
    if not needs_joining(own):
        return make_response(redirect("/c", 303))
    [activity] = clean_activities([preview.activity], context)
    return show(
        "attendance/joining.html",
        title=t("签到", "Check in"),
        status=form.status,
        heading=is_withheld(activity),
        form=form,
        url=joining_url(ticket, context),
        activity=None if is_withheld(activity) else activity,
        shift=find_shift(activity, preview.shift["shift_id"]),
        has_started=preview.shift["start"] <= context.clock(),
        arrived_at=required(own["arrival"])["at"] if own and state == "waiting" else ticket.at,
        has_signed_up=own is not None and own["status"] in ("applied", "waitlisted"),
        refusal=preview.refusal and preview.refusal.text(language()),
        wait_note=preview.waits_for and _WAIT_NOTES[preview.waits_for],
        full_role_ids=preview.full_role_ids,
        elsewhere=clean_sign_ups(preview.elsewhere, context),
        organiser=_get_organiser_name(activity, context),
        sign_up_form=questions.get_form(activity),
        agreement=agreements.get_agreement(activity),
        is_minor=is_minor(volunteer_id, context),
        is_newcomer="new" in request.values,
    )


def _can_end_wait(preview: JoinPreview, ticket: DoorTicket) -> bool:
    """Return whether this ticket would check in somebody who is waiting."""
    is_free_to_join = not preview.refusal and not preview.waits_for
    return is_free_to_join and has_second_chance(required(preview.own), ticket.at)


def render_waiting(
    row: SignUp, form: Form, context: Context, ticket: DoorTicket | None = None
) -> Response:
    """Render the wait at the door. With a later scan's ``ticket``, she can leave or come back."""
    activity = context.store.activities.require(row["activity_id"])
    return show(
        "attendance/waiting.html",
        title=t("已到场，等负责人同意", "Waiting for the organiser"),
        sign_up=clean_sign_up(row, context),
        arrival=row["arrival"],
        organiser=_get_organiser_name(activity, context),
        status=form.status,
        form=form,
        url=ticket and joining_url(ticket, context),
        can_leave=ticket is not None and can_note_departure(row, ticket),
        can_return=ticket is not None and can_return(row, ticket),
        is_newcomer="new" in request.args,
    )


def _get_organiser_name(activity: Activity, context: Context) -> str:
    """Return the name that the activity's own page shows, which may be none."""
    return context.store.people.contacts_by_activity([activity])[activity["_id"]]["name"]
