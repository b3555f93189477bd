"""Pages on which volunteers view and cancel their own sign-ups.

``allow("volunteer")`` admits anyone who is signed in. ``provisional`` also admits a user whose
password was set with an unconfirmed code, so it is only for actions that give an impersonator
nothing.
"""

from collections.abc import Callable, Sequence
from datetime import datetime
from typing import Any, NamedTuple

from flask import Response, redirect, request

from services.activities.context import Context
from services.activities.core.attendance import views as attendance_views
from services.activities.core.courses.domain import has_missed_lesson
from services.activities.core.messages.views import list_received_messages
from services.activities.core.programme.domain.case_links import to_coordinates
from services.activities.core.programme.domain.role_credits import SERVICE, get_credit_type
from services.activities.core.sign_ups import views as sign_ups_views
from services.activities.core.sign_ups.domain import companions
from services.activities.core.sign_ups.domain.arrivals import arrival_state
from services.activities.core.sign_ups.domain.questions import has_form
from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.core.sign_ups.domain.roster_rows import UNMET_LABELS, roster_flags
from services.activities.core.sign_ups.domain.rules import ACTIVE_STATUSES
from services.activities.core.sign_ups.operations.companions import set_children_along
from services.activities.core.sign_ups.operations.form import is_minor
from services.activities.core.sign_ups.operations.series import has_later_dates
from services.activities.core.sign_ups.operations.withdrawal import Withdraw, list_party, withdraw
from services.activities.core.sign_ups.pages.labels import (
    METHOD_LABELS,
    can_check_in_or_out,
    has_attended,
    state,
)
from services.activities.core.sign_ups.schemas import ChildrenAlongInput, MineArgs
from services.activities.core.stand_ins.operations import list_offers
from services.activities.core.stand_ins.pages import describe_own_offer
from shared.pages import Form, Pages, done, show, t
from shared.pages.maps import map_url
from shared.pages.words import dial
from shared.web import allow, current

_PAGE_SIZE = 20


class InvitationList(NamedTuple):
    """A volunteer's open invitations, and the template that shows them as ``invitations``."""

    template: str
    rows: Sequence[object]


LoadInvitations = Callable[[str], InvitationList | None]


def pages(context: Context, load_invitations: LoadInvitations) -> Pages:
    """Build the pages. ``load_invitations`` gets the volunteer's id."""
    routes = Pages("my_shifts", __name__, url_prefix="/my/shifts")

    @routes.get("")
    @allow("volunteer")
    def show_my_shifts() -> Response:
        now = context.clock()
        past = bool(request.args.get("past"))
        query = {"cursor": request.args["cursor"]} if request.args.get("cursor") else {}
        args = {**MineArgs().load(query), "past": past, "limit": _PAGE_SIZE}
        page = sign_ups_views.list_own_sign_ups(
            args, current().volunteer_id, context=context, now=now
        )
        url_prefix = "/my/shifts?past=1&" if past else "/my/shifts?"
        cursor = page["next_cursor"]
        return show(
            "browsing/my_shifts.html",
            title=t("我的报名", "My shifts"),
            # The sort is stable: it only moves withdrawn and declined sign-ups to the page's end.
            items=page["items"] if past else sorted(page["items"], key=_is_given_up),
            summarise_attendance=attendance_views.summarise_attendance,
            past=past,
            invitation_list=None if past else load_invitations(current().volunteer_id),
            next_page=f"{url_prefix}cursor={cursor}" if cursor else None,
            first_page=url_prefix[:-1] if query else None,
            state=state,
            check_in_time=can_check_in_or_out,
            missing=_is_attendance_missing,
            now=now,
        )

    @routes.get("/<string:sign_up_id>")
    @allow("volunteer")
    def show_sign_up(sign_up_id: str) -> Response:
        return _render_sign_up(sign_up_id, Form(), context)

    @routes.post("/<string:sign_up_id>/withdraw")
    @allow("volunteer", provisional=True)
    def cancel_own_sign_up(sign_up_id: str) -> Any:
        form = Form()
        message = Withdraw(sign_up_id, current())
        if form.attempt(lambda: withdraw(message, context=context)):
            zh = "已取消报名。谢谢您及时告知。"
            en = "Your sign-up has been cancelled. Thank you for letting us know."
            return done(f"/my/shifts/{sign_up_id}", zh, en)
        return _render_sign_up(sign_up_id, form, context)

    @routes.post("/<string:sign_up_id>/children-along")
    @allow("volunteer")
    def note_children_along(sign_up_id: str) -> Response:
        form = Form()
        sign_ups_views.get_own_sign_up(sign_up_id, current().volunteer_id, store=context.store)

        def save() -> None:
            count = form.load(ChildrenAlongInput())["count"]
            set_children_along(sign_up_id, count, current(), context=context)

        if form.attempt(save):
            return done(
                f"/my/shifts/{sign_up_id}", "已登记是否带孩子。", "Saved whether you bring a child."
            )
        return _render_sign_up(sign_up_id, form, context)

    @routes.get("/<string:sign_up_id>/withdraw")
    @allow("volunteer")
    def redirect_to_sign_up(sign_up_id: str) -> Any:
        """Redirect a browser that reloads the form's URL."""
        return redirect(f"/my/shifts/{sign_up_id}", 303)

    return routes


def _render_sign_up(sign_up_id: str, form: Form, context: Context) -> Response:
    now = context.clock()
    sign_up = sign_ups_views.get_sign_up_details(
        sign_up_id, current().volunteer_id, list_received_messages, context=context, now=now
    )
    # The first is her own sign-up. The rest are her family's, which are cancelled with it.
    family = list_party(sign_up, context.store)[1:]
    is_waiting = sign_up["status"] in ("waitlisted", "applied")
    # An offer is a place that its holder wants to hand over to a stand-in. Somebody who is still
    # waiting sees those for her shift.
    offers = (
        list_offers(sign_up["activity"], sign_up["volunteer_id"], context, may_be_waiting=True)
        if is_waiting
        else []
    )
    return show(
        "browsing/my_shift.html",
        title=sign_up["activity_title"],
        status=form.status,
        back=("/my/shifts", t("我的报名", "My shifts")),
        sign_up=sign_up,
        location=sign_up["activity"]["location"],
        map_url=map_url(sign_up["address"], to_coordinates(sign_up["activity"]["point"])),
        phone=dial(sign_up["contact"]["phone"]) if sign_up["contact"] else "",
        is_turned_away=arrival_state(sign_up) == "turned_away",
        family=family,
        # Children who only come along take no place and earn no hours, unlike ``family``.
        can_bring_children=companions.can_bring_children(sign_up, now)
        and not is_minor(sign_up["volunteer_id"], context),
        can_share=sign_up["activity"]["status"] == "published"
        and sign_up["status"] in ACTIVE_STATUSES
        and sign_up["start"] > now,
        max_children=companions.MAX_CHILDREN_ALONG,
        children_need_organiser=companions.needs_organiser(sign_up["activity"]),
        own_offer=describe_own_offer(sign_up, context, has_family=bool(family)),
        offered_places=[offer for offer in offers if offer.shift_id == sign_up["shift_id"]],
        now=now,
        has_form=has_form(sign_up["activity"]),
        # Her and her children's acceptances of the service agreement.
        signers=sign_ups_views.list_own_signers(sign_up["activity"], current(), context),
        has_later_dates=has_later_dates(sign_up, sign_up["activity"], context),
        totals=attendance_views.summarise_attendance(sign_up),
        method_labels=METHOD_LABELS,
        # The activity's requirements that she no longer meets.
        unmet=[t(*UNMET_LABELS[mark]) for mark in roster_flags(sign_up) if mark in UNMET_LABELS],
        form=form,
        state=state,
        can_check_in=can_check_in_or_out(sign_up, now),
        ahead=sign_up["end"] > now,
        missing=_is_attendance_missing(sign_up, now),
        missed=has_missed_lesson(sign_up, now),
    )


def _is_given_up(row: SignUp) -> bool:
    return row["status"] in ("withdrawn", "declined")


def _is_attendance_missing(row: SignUp, now: datetime) -> bool:
    """Return whether an accepted service shift has ended without a valid attendance."""
    attended = bool(row["open"]) or has_attended(row)
    was_expected = get_credit_type(row) == SERVICE and row["status"] in ("accepted", "no_show")
    return was_expected and row["end"] <= now and not attended
