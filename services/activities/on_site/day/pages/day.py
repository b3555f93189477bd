"""The day's page, on which staff take attendance for one shift, and its actions.

With JavaScript, the page polls ``list`` and posts without reloading. The version at ``offline``
names nobody, so the browser may cache it; its script fills it from the copy on the device.
"""

from datetime import datetime, timedelta
from typing import Any
from urllib.parse import urlencode

from flask import Response, request

from services.activities.context import Context
from services.activities.core.attendance.domain.roll_call import RollCallEntry
from services.activities.core.attendance.operations.roll_call import Roll, call_roll
from services.activities.core.attendance.operations.roll_call_undo import UndoCall, undo_call
from services.activities.core.attendance.schemas import CallInput
from services.activities.core.sign_ups.domain.agreements import PENDING
from services.activities.core.sign_ups.domain.intervals import UNANSWERED
from services.activities.core.sign_ups.domain.roster_rows import FLAG_LABELS, UNMET_LABELS
from services.activities.core.sign_ups.domain.rules import ShiftFull
from services.activities.on_site.day.operations.day_list import (
    Day,
    Person,
    Search,
    get_day,
    read_list,
)
from services.activities.on_site.day.operations.everyone import (
    Arrivals,
    check_in_everyone,
    undo_everyone,
)
from services.activities.on_site.day.schemas import UndoEveryoneInput
from shared.ids import id_from
from shared.json_types import JsonDict
from shared.pages import Bilingual, Form, Pages, answer, done, fragment, show, t, zone
from shared.pages.example_texts import translate_response
from shared.pages.notices import Undo
from shared.pages.rendering import csrf
from shared.pages.words import clock, end_time
from shared.parsing.identity_numbers import redact
from shared.people.group_notes import MAX_TEXT_LENGTH
from shared.web import allow, current
from shared.web.schemas import Id, Input

MAX_SEARCH_LENGTH = 40
_METHODS = {
    "qr": Bilingual("扫码签到", "scanned the code"),
    "code": Bilingual("输码签到", "entered the code"),
    "location": Bilingual("定位签到", "by location"),
    "roll_call": Bilingual("点名", "roll call"),
    "walk_in": Bilingual("现场报名", "walk-in"),
    "offline": Bilingual("离线点名", "offline roll call"),
}
_STATUSES = {
    "accepted": Bilingual("未到", "Not arrived"),
    "no_show": Bilingual("缺席", "No-show"),
    "waitlisted": Bilingual("候补", "On the waitlist"),
    "applied": Bilingual("待审核", "Pending approval"),
}
_WARNINGS = {
    **{flag: (Bilingual(*labels), "danger") for flag, labels in UNMET_LABELS.items()},
    "accompanied": (Bilingual("需陪同", "Must be accompanied"), "warning"),
    PENDING: (Bilingual("尚未同意协议", "Agreement not yet accepted"), "warning"),
    **{
        flag: (Bilingual(*FLAG_LABELS[flag]), "warning")
        for flag in ("unrecorded", "awaits_approval", "handed_over")
    },
    UNANSWERED: (Bilingual(*FLAG_LABELS[UNANSWERED]), "warning"),
}


class UndoInput(Input):
    """The sign-up whose last check-in or check-out is to be undone."""

    sign_up_id = Id(required=True)


def pages(context: Context) -> Pages:
    """Build the routes. They require only sign-in, as a person in charge may have no role."""
    routes = Pages("day", __name__, url_prefix="/onsite/<string:shift_id>")

    @routes.get("")
    @allow("volunteer")
    def show_day(shift_id: str) -> Response:
        """Show the list. ``q`` searches it, and ``show=absent`` leaves out those who came."""
        return render_day(shift_id, Form(), context)

    @routes.get("/list")
    @allow("volunteer")
    def poll_list(shift_id: str) -> Response:
        """Return the counts, and the list unless its version is ``known``."""
        return _answer_list(shift_id, Form(), context, request.args.get("known", ""))

    @routes.get("/offline")
    @allow("volunteer")
    def show_empty_day(shift_id: str) -> Response:
        """Show the page without any volunteer's name."""
        day = get_day(shift_id, current(), context=context)
        return _show(day, Form(), day_list=None, search=Search(), box_text="")

    @routes.post("/roll")
    @allow("volunteer")
    def check_in_or_out(shift_id: str) -> Response:
        """Check one volunteer in or out. If her role is full, ask whether to exceed it."""
        return _check_in_or_out(shift_id, context)

    @routes.post("/roll/undo")
    @allow("volunteer")
    def undo_last_action(shift_id: str) -> Response:
        """Undo a volunteer's last check-in or check-out."""
        form = Form()
        form.attempt(
            lambda: undo_call(UndoCall(by=current(), **form.load(UndoInput())), context=context)
        )
        return _respond(shift_id, form, ("已撤销。", "Undone."), context)

    @routes.post("/everyone")
    @allow("volunteer")
    def check_in_all(shift_id: str) -> Response:
        """Check in everyone who has not come yet."""
        return _check_in_all(shift_id, context)

    @routes.post("/everyone/undo")
    @allow("volunteer")
    def undo_check_in_all(shift_id: str) -> Response:
        """Undo "everyone is here"."""
        return _undo_check_in_all(shift_id, context)

    return routes


def _check_in_or_out(shift_id: str, context: Context) -> Response:
    form = Form()
    is_full = False

    def act() -> None:
        nonlocal is_full
        calls = [RollCallEntry(**form.load(CallInput()))]
        [outcome] = call_roll(Roll(shift_id, calls, current()), context=context)
        is_full = isinstance(outcome.refusal, ShiftFull)
        if outcome.refusal:
            raise outcome.refusal

    form.attempt(act)
    is_out = form.value("action") == "out"
    notice = ("已签退。", "Checked out.") if is_out else ("已签到。", "Checked in.")
    return _respond(shift_id, form, notice, context, is_full=is_full)


def _check_in_all(shift_id: str, context: Context) -> Response:
    form = Form()
    if not form.attempt(lambda: check_in_everyone(shift_id, current(), context=context)):
        return render_day(shift_id, form, context)
    at = form.result.at
    url = f"/onsite/{shift_id}"
    undo = Undo(f"{url}/everyone/undo", {"at": at.isoformat()}) if at else None
    return done(url, *_describe_arrivals(form.result), undo=undo)


def _undo_check_in_all(shift_id: str, context: Context) -> Response:
    form = Form()

    def act() -> int:
        at = UndoEveryoneInput().load({"at": form.value("at")})["at"]
        return undo_everyone(shift_id, at, current(), context=context)

    if not form.attempt(act):
        return render_day(shift_id, form, context)
    count = form.result
    return done(f"/onsite/{shift_id}", f"已撤销{count}人的签到。", f"Check-ins undone: {count}.")


def day_url(shift_id: str, search: Search) -> str:
    """Return the page's address with a search and filter."""
    return f"/onsite/{shift_id}{_query(search)}"


def render_day(shift_id: str, form: Form, context: Context, *, is_full: bool = False) -> Response:
    """Render the page, with the errors of ``form``."""
    day = get_day(shift_id, current(), context=context)
    search = _read_search()
    day_list = read_list(day, search, current(), context=context)
    return _show(
        day,
        form,
        day_list=day_list,
        search=search,
        counts=day_list.counts,
        box_text=redact(request.form.get("text", "")[:MAX_TEXT_LENGTH]) or search.text,
        is_full=is_full,
    )


def _show(day: Day, form: Form, **values: Any) -> Response:
    activity = day.activity
    is_staff = current().reaches("organiser", activity["organisation_path"])
    back = f"/{'organise' if is_staff else 'activities'}/{activity['_id']}"
    return show(
        "day/day.html",
        title=t("现场", "On site"),
        status=form.status,
        back=(back, t("活动详情", "Activity")),
        today=day,
        form=form,
        **_HELPERS,
        **values,
    )


def _respond(
    shift_id: str, form: Form, notice: tuple[str, str], context: Context, *, is_full: bool = False
) -> Response:
    """Answer a script with the list, and a browser with the page."""
    if "X-Part" in request.headers:
        return _answer_list(shift_id, form, context, is_full=is_full)
    if form.status != 200:
        return render_day(shift_id, form, context, is_full=is_full)
    row_id = form.value("sign_up_id") or id_from(shift_id, form.value("volunteer_id"))
    return done(f"{day_url(shift_id, _read_search())}#p-{row_id}", *notice)


def _answer_list(
    shift_id: str, form: Form, context: Context, known: str = "", *, is_full: bool = False
) -> Response:
    day = get_day(shift_id, current(), context=context)
    search = _read_search()
    day_list = read_list(day, search, current(), known=known, context=context)
    counts = day_list.counts
    body: JsonDict = {"counts": counts, "phase": day.phase, "is_refused": form.status != 200}
    if day_list.version != known:
        values = {"today": day, "day_list": day_list, "search": search, "counts": counts}
        html = fragment("day/list.html", form=form, is_full=is_full, **values, **_HELPERS)
        body |= {
            "version": day_list.version,
            "html": translate_response(html).get_data(as_text=True),
            "csrf": csrf(),
        }
    return answer(body, form.status)


def _read_search() -> Search:
    text = redact(" ".join(request.args.get("q", "")[:200].split()))[:MAX_SEARCH_LENGTH]
    return Search(text, request.args.get("show") == "absent", request.args.get("cursor"))


def _query(search: Search, **changes: str | None) -> str:
    show_value = "absent" if search.only_absent else ""
    values = {"q": search.text, "show": show_value, "cursor": search.cursor} | changes
    query = urlencode({name: text for name, text in values.items() if text})
    return f"?{query}" if query else ""


def _describe_arrivals(arrivals: Arrivals) -> tuple[str, str]:
    count = arrivals.checked_in
    refused = arrivals.refused
    zh = "没有需要签到的人。"
    en = "There was nobody to check in."
    if arrivals.at:
        zh = f"已为{count}人签到，从{clock(arrivals.at)}起计时。"
        en = f"Checked in at {clock(arrivals.at)}: {count}."
    if refused:
        zh += f"{refused}人未能签到，点其姓名前的圆圈可查看原因。"
        en += f" Not checked in: {refused}. Tap a person's circle to see why."
    if arrivals.skipped_self:
        zh += "不含您本人：请另一位负责人为您签到，或在结束后补录。"
        en += " You were left out: ask another organiser to check you in,"
        en += " or add your hours afterwards."
    return zh, en


def _describe_person(person: Person, day: Day) -> str:
    """Return the line below a name: her visits or status, and her remark."""
    methods = {} if person.joined_at_door else _METHODS
    parts = [
        f"{clock(visit.came_at)}–{end_time(visit.came_at, visit.left_at)}"
        if visit.left_at
        else f"{clock(visit.came_at)} {methods.get(visit.method, '')}".strip()
        for visit in person.visits
    ]
    if person.joined_at_door:
        parts.append(t("现场加入", "joined at the door"))
    if person.state == "left":
        parts.append(t("已签退", "checked out"))
    elif person.state == "absent":
        is_early = day.phase == "early" and person.status == "accepted"
        parts.append(t("已报名", "Signed up") if is_early else str(_STATUSES[person.status]))
    if person.is_caller and day.phase == "open" and person.state == "absent":
        parts.append(t("请另一位负责人为您签到", "another organiser must check you in"))
    if person.needs_check:
        parts.append(t("与妇联名单上的是同一人吗？", "Same person as on the office's list?"))
    return " · ".join(filter(None, (*parts, person.remark, person.number)))


def _list_warnings(person: Person) -> list[tuple[Bilingual, str]]:
    return [_WARNINGS[flag] for flag in person.flags if flag in _WARNINGS]


def _utc_offset(at: datetime) -> int:
    """Return how many seconds the office's zone is ahead of UTC."""
    return int((at.astimezone(zone()).utcoffset() or timedelta()).total_seconds())


_HELPERS: dict[str, Any] = {
    "utc_offset": _utc_offset,
    "query": _query,
    "describe_person": _describe_person,
    "list_warnings": _list_warnings,
}
