"""The roll call page, and the walk-in page that signs up and checks in a volunteer in one step."""

from datetime import datetime, timedelta
from typing import Any, cast
from urllib.parse import urlencode

from flask import Response, request

from services.activities.agreements.operations import flag_pending
from services.activities.attendance.api.schemas import CallInput
from services.activities.attendance.domain.roll_call import Outcome, RollCallEntry, undoable_action
from services.activities.attendance.operations.roll_call import (
    Roll,
    UndoCall,
    call_roll,
    find_walk_in,
    undo_call,
)
from services.activities.attendance.pages.dashboard import check_in_phase
from services.activities.context import Context
from services.activities.programme.operations.shift_overview import get_shift_overview
from services.activities.rosters.operations import read_roster_page
from services.activities.settings import ActivitySettings
from services.activities.sign_ups.domain.agreements import PENDING
from services.activities.sign_ups.domain.intervals import new_check_in
from services.activities.sign_ups.domain.records import Interval, SignUp
from services.activities.sign_ups.domain.roster_rows import (
    UNMET_LABELS,
    RosterRow,
    serialise_roster_row,
)
from services.activities.sign_ups.domain.rules import ShiftFull
from services.activities.sign_ups.operations.roster_access import Criteria
from shared.json_types import JsonDict
from shared.pages import Form, Pages, done, fragment, show, t
from shared.storage.paging import CursorPage
from shared.web import allow, current
from shared.web.schemas import Id, Input

_PAGE_SIZE = 50
_FILTERS: dict[str, JsonDict] = {
    "all": {"statuses": ("accepted", "no_show", "waitlisted", "applied")},
    "absent": {"statuses": ("accepted", "no_show"), "presence": "absent"},
    "in": {"statuses": ("accepted", "no_show"), "presence": "in"},
}


class UndoInput(Input):
    """The sign-up whose last check-in or check-out is to be undone."""

    sign_up_id = Id(required=True)


def roll_call_pages(context: Context) -> Pages:
    """Build the pages. With JavaScript a tap updates one row; without it, the page reloads."""
    routes = Pages("roll", __name__, url_prefix="/onsite")

    @routes.get("/<string:shift_id>/roll")
    @allow("volunteer")
    def show_roll_call(shift_id: str) -> Response:
        """Show the roll call, or only its rows if ``?part`` is given."""
        if "part" in request.args:
            return fragment("attendance/roll_call_rows.html", **_load_rows(shift_id, context))
        return _render_roll_call(shift_id, Form(), context)

    @routes.post("/<string:shift_id>/roll")
    @allow("volunteer")
    def check_in_or_out(shift_id: str) -> Response:
        """Check one volunteer in or out."""
        form = Form()

        def act() -> Outcome:
            calls = [RollCallEntry(**form.load(CallInput()))]
            return raise_if_refused(call_roll(Roll(shift_id, calls, current()), context=context)[0])

        zh = "已签到。" if request.form.get("action") == "in" else "已签退。"
        en = "Checked in." if request.form.get("action") == "in" else "Checked out."
        return _respond(shift_id, form, form.attempt(act), zh, en, context)

    @routes.post("/<string:shift_id>/roll/undo")
    @allow("volunteer")
    def undo_last_action(shift_id: str) -> Response:
        """Undo a volunteer's last check-in or check-out."""
        form = Form()
        succeeded = form.attempt(
            lambda: undo_call(UndoCall(by=current(), **form.load(UndoInput())), context=context)
        )
        return _respond(shift_id, form, succeeded, "已撤销。", "Undone.", context)

    return routes


def raise_if_refused(outcome: Outcome) -> Outcome:
    """Return the outcome, or raise its error."""
    if outcome.refusal:
        raise outcome.refusal
    return outcome


def _respond(
    shift_id: str, form: Form, succeeded: bool, zh: str, en: str, context: Context
) -> Response:
    """Respond with the volunteer's row for a script request, or otherwise with the whole list."""
    sign_up_id = request.form.get("sign_up_id", "")
    if "X-Part" in request.headers:
        lines = _load_rows(shift_id, context, sign_up_id)
        response = fragment("attendance/roll_call_rows.html", form=form, **lines)
        response.status_code = form.status
        return response
    if succeeded:
        return done(f"/onsite/{shift_id}/roll{_search_query()}#p-{sign_up_id}", zh, en)
    return _render_roll_call(shift_id, form, context)


def _search_query() -> str:
    """Return the query string that preserves the current search and filter."""
    params = {name: request.values.get(name, "") for name in ("q", "show")}
    query = urlencode({name: text for name, text in params.items() if text})
    return f"?{query}" if query else ""


def _render_roll_call(shift_id: str, form: Form, context: Context) -> Response:
    shift = get_shift_overview(shift_id, current(), context=context)
    return show(
        "attendance/roll_call.html",
        title=t("点名", "Roll call"),
        status=form.status,
        back=(f"/onsite/{shift_id}", t("现场", "On site")),
        shift=shift,
        phase=check_in_phase(shift, context.clock()),
        form=form,
        **_load_rows(shift_id, context),
    )


def _load_rows(shift_id: str, context: Context, sign_up_id: str = "") -> JsonDict:
    """Return template values for the matching rows, or for a single sign-up."""
    query = request.values.get("q", "").strip()[:40]
    filter_name = request.values.get("show", "all")
    filter_name = filter_name if filter_name in _FILTERS else "all"
    store, clock, settings = context.store, context.clock, context.settings
    page: CursorPage[RosterRow] = {"items": [], "next_cursor": None}
    if sign_up_id:
        get_shift_overview(shift_id, current(), context=context)
        rows = store.attendance.get_many_in_shift(shift_id, [sign_up_id]).values()
        page["items"] = [
            serialise_roster_row(row, whole_phone=True) for row in flag_pending(rows, store)
        ]
    else:
        criteria = Criteria(shift_id=shift_id, **_FILTERS[filter_name], **_search_criteria(query))
        cursor = request.args.get("cursor")
        page = read_roster_page(
            criteria,
            "name",
            cursor,
            _PAGE_SIZE,
            current(),
            counts=False,
            context=context,
        )
    now = clock()
    people = [
        item | {"undo": _undoable_action(item, now, settings), "badges": _badges(item)}
        for item in page["items"]
    ]
    return {
        "people": people,
        "next": page["next_cursor"],
        "q": query,
        "which": filter_name,
        "shift_id": shift_id,
    }


def _badges(row: RosterRow) -> list[tuple[str, str]]:
    """Return the labels and tones of a volunteer's presence or status, and of any warnings."""
    statuses = {
        "waitlisted": (t("候补", "Waitlist"), "warning"),
        "applied": (t("待审核", "Pending"), "warning"),
        "no_show": (t("缺席", "No-show"), "danger"),
    }
    badges = []
    if row["present"]:
        badges.append((t("在场", "On site"), "success"))
    elif row["attendances"]:
        badges.append((t("已签退", "Checked out"), "secondary"))
    elif row["status"] != "accepted":
        badges.append(statuses.get(row["status"], (t("未报名", "Not signed up"), "warning")))
    badges += [(t(*UNMET_LABELS[mark]), "danger") for mark in row["marks"] if mark in UNMET_LABELS]
    if "accompanied" in row["marks"]:
        badges.append((t("需陪同", "Must be accompanied"), "warning"))
    if PENDING in row["marks"]:
        badges.append((t("尚未同意协议", "Agreement not yet accepted"), "warning"))
    return badges


def _search_criteria(query: str) -> JsonDict:
    """Interpret a search as the end of a phone number, or part of a name or volunteer number."""
    if query.isascii() and query.isdigit() and 2 <= len(query) <= 11:
        return {"phone_tail": query}
    return {"text": query} if query else {}


def _undoable_action(item: RosterRow, now: datetime, settings: ActivitySettings) -> str | None:
    """Return the action that can still be undone on a roster row, if any."""
    attendances = item["attendances"]
    open_attendance = next(
        (attendance for attendance in attendances if attendance["check_out_at"] is None), None
    )
    row: SignUp = {
        "open": open_attendance
        and new_check_in(
            open_attendance["attendance_id"],
            open_attendance["check_in_at"],
            open_attendance["checked_in_by"],
            None,
        ),
        "intervals": [
            cast(Interval, attendance) for attendance in attendances if attendance["check_out_at"]
        ],
        "closes_at": item["end"] + timedelta(minutes=settings.check_out_closes_minutes),
    }
    return undoable_action(row, now, settings.undo_minutes)


def walk_in_pages(context: Context) -> Pages:
    """Build the pages. If the shift is full, they ask whether to exceed its capacity."""
    routes = Pages("walk_in", __name__, url_prefix="/onsite")

    @routes.get("/<string:shift_id>/walk-in")
    @allow("volunteer")
    def search_volunteers(shift_id: str) -> Response:
        """Search for volunteers to add."""
        return _render_walk_in(shift_id, Form(), context)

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
        return _render_walk_in(shift_id, form, context, full[0] if full else None)

    return routes


def _render_walk_in(
    shift_id: str, form: Form, context: Context, full: str | None = None
) -> Response:
    """Render the search and its results. ``full`` is the volunteer refused for lack of places."""
    shift = get_shift_overview(shift_id, current(), context=context)
    query, search = request.values.get("q", "").strip()[:40], Form()
    people: list[JsonDict] = []
    if query:
        search.attempt(lambda: find_walk_in(query, shift_id, current(), context=context))
        people = search.result or []
    return show(
        "attendance/walk_in.html",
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
