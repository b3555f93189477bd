"""The pages on which volunteers start visits and coordinators confirm their hours."""

from copy import copy

from flask import Response, request

from services.registers.cases.care.confirmation import confirm_visits, pending_visits
from services.registers.cases.care.families import PAIRINGS
from services.registers.cases.care.visit_hours import OUTCOME
from services.registers.cases.care.visitors import Visitor
from services.registers.cases.care.visits import VISITS, start_visit
from services.registers.context import Context
from services.registers.domain.visit_times import VisitNeverEnded, is_never_ended
from services.registers.http.visits import START, VisitConfirmation
from services.registers.pages.care.records import care_rows
from shared.cases import CaseRepository, CaseView
from shared.english import agree
from shared.pages import Form, Pages, done, show, t
from shared.refusal import Invalid
from shared.web import allow, current
from shared.web.problems import language

MY_PAIRINGS, PENDING = "/pairings", "/desk/visits/pending"


class NoVisitSelected(Invalid):
    zh = "请至少勾选一次走访。"
    en = "Select at least one visit."


def visit_hours_pages(context: Context) -> Pages:
    routes = Pages("visit_hours", __name__)

    @routes.route(MY_PAIRINGS, methods=["GET", "POST"])
    @allow("volunteer", secret=True)
    def my_pairings() -> Response:
        form = Form()
        if form.sent and form.attempt(
            lambda: start_visit(form.load(START)["pairing_id"], by=current(), context=context)
        ):
            return done(
                MY_PAIRINGS,
                "走访已开始，离开时请结束走访。",
                "Visit started. End it when you leave.",
            )
        return _show_pairings(form, context)

    @routes.route(PENDING, methods=["GET", "POST"])
    @allow("coordinator", secret=True)
    def pending() -> Response:
        form = Form()
        if form.sent and form.attempt(lambda: _confirm_selected(form, context)):
            count = form.result
            return done(
                PENDING, f"已确认{count}次走访。", agree(f"{count} visit[s] confirmed.", count)
            )
        page = pending_visits(current(), context, cursor=request.args.get("cursor") or None)
        return show(
            "registers/care/pending.html",
            title=t("确认走访时长", "Confirm visit hours"),
            status=form.status,
            form=form,
            visits=[{**visit, "month": visit["day"][:7]} for visit in page["items"]],
            next_cursor=page["next_cursor"],
            organisations=context.store.copies.organisations(
                visit["organisation_id"] for visit in page["items"]
            ),
            outcomes=OUTCOME.choices,
        )

    return routes


def _confirm_selected(form: Form, context: Context) -> int:
    names = ("visit_id", "started_at", "ended_at")
    rows = [dict(zip(names, value.split(",", 2), strict=False)) for value in form.list("visits")]
    if not rows:
        raise NoVisitSelected
    reviewed = VisitConfirmation().load({"visits": rows})["visits"]
    return confirm_visits(reviewed, by=current(), context=context)


def _show_pairings(form: Form, context: Context) -> Response:
    by, visits = current(), CaseRepository(VISITS, context)
    visitor = Visitor(by.volunteer_id, context)
    pairings = [
        pairing
        for where in visitor.pairing_filters()
        for pairing in CaseRepository(PAIRINGS, context).iterate(where, by=by)
    ]
    own = {"volunteer_id": {"$in": visitor.ids}}
    running = [*visits.iterate({**own, "status": "running"}, by=by)]
    page = visits.page(by=by, where=own, cursor=request.args.get("cursor") or None)
    rows = care_rows(PAIRINGS, _without_visitor(pairings), "/desk/pairings", context)
    rows += care_rows(VISITS, _without_visitor([*running, *page["items"]]), "/desk/visits", context)
    cases, now = [*pairings, *running, *page["items"]], context.clock()
    return show(
        "registers/care/my_pairings.html",
        title=t("我的结对", "My pairings"),
        status=form.status,
        form=form,
        pairings=pairings,
        obstacles={
            pairing["_id"]: error().text(language())
            for pairing in pairings
            if (error := visitor.obstacle(pairing))
        },
        running=[visit for visit in running if not is_never_ended(visit, now)],
        never_ended=[visit for visit in running if is_never_ended(visit, now)],
        never_ended_text=VisitNeverEnded().text(language()),
        visits=page["items"],
        next_cursor=page["next_cursor"],
        rows={case["_id"]: row for case, row in zip(cases, rows, strict=True)},
        current_time=now,
    )


def _without_visitor(cases: list[CaseView]) -> list[CaseView]:
    """Leave the volunteer's own name and number out of their rows."""
    copies = [*map(copy, cases)]
    for case in copies:
        case["volunteer_id"] = None
    return copies
