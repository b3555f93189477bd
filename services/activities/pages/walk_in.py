"""The walk-in page: sign up and check in a volunteer in one step.

A walk-in is a volunteer who arrives without an accepted sign-up.
"""

from typing import Any

from flask import Response, request

from services.activities.context import Context
from services.activities.domain.roll import RollCallEntry
from services.activities.domain.sign_up_rules import ShiftFull
from services.activities.http.attendance_inputs import CallInput
from services.activities.operations.presence.call_roll import Roll, call_roll
from services.activities.operations.presence.find_walk_in import find_walk_in
from services.activities.operations.rosters.shift_overview import get_shift_overview
from services.activities.pages.roll import raise_if_refused
from shared.json_types import JsonDict
from shared.pages import Form, Pages, done, show, t
from shared.web import allow, current


def pages(context: Context) -> Pages:
    """Build the pages. If the shift is full, they ask whether to exceed its capacity."""
    routes = Pages("walk_in", __name__, url_prefix="/onsite")

    @routes.get("/<string:shift_id>/walk-in")
    @allow("volunteer")
    def search_volunteers(shift_id: str) -> Response:
        """Search for volunteers to add."""
        return _render_page(shift_id, Form(), context)

    @routes.post("/<string:shift_id>/walk-in")
    @allow("volunteer")
    def add_walk_in(shift_id: str) -> Response:
        """Sign up the volunteer and check them in."""
        form, full = Form(), []

        def act() -> Any:
            call = RollCallEntry(**form.load(CallInput()))
            outcome = call_roll(Roll(shift_id, [call], current()), context=context)[0]
            full.extend([call.volunteer_id] if isinstance(outcome.refusal, ShiftFull) else [])
            return raise_if_refused(outcome)

        if form.attempt(act):
            name = request.form.get("name", "")[:40]
            back = f"/onsite/{shift_id}/walk-in"
            return done(back, f"{name}已报名并签到。", f"{name} has been signed up and checked in.")
        return _render_page(shift_id, form, context, full[0] if full else None)

    return routes


def _render_page(shift_id: str, form: Form, context: Context, full: str | None = None) -> Response:
    """Render the search and its results. ``full`` is the volunteer refused for lack of places."""
    shift = get_shift_overview(shift_id, current(), context=context)
    query, search = request.values.get("q", "").strip()[:40], Form()
    people: list[JsonDict] = []
    if query:
        search.attempt(lambda: find_walk_in(query, shift_id, current(), context=context))
        people = search.result or []
    return show(
        "activities/walk_in.html",
        title=t("现场报名", "Walk-ins"),
        status=form.status if form.sent else search.status,
        back=(f"/onsite/{shift_id}/roll", t("点名", "Roll call")),
        shift=shift,
        form=form,
        search=search,
        q=query,
        people=people,
        full=full,
    )
