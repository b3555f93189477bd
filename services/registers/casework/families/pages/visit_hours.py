"""Pages on which a volunteer starts a timed visit, and a coordinator confirms its hours."""

from collections.abc import Sequence
from typing import NamedTuple

from flask import Response, request

from services.registers.casework.families.cases.confirmation import (
    PendingVisit,
    confirm_visits,
    pending_visits,
)
from services.registers.casework.families.cases.families import PAIRINGS
from services.registers.casework.families.cases.visit_hours import OUTCOME
from services.registers.casework.families.cases.visitors import MemberNotConfirmed, Visitor
from services.registers.casework.families.cases.visits import (
    VISITS,
    has_suspended_pairing,
    list_own_visits,
    list_waiting_teams,
    start_visit,
)
from services.registers.casework.families.domain import VisitNeverEnded, is_never_ended
from services.registers.casework.families.pages.records import care_rows
from services.registers.casework.families.schemas import START, VisitConfirmation
from services.registers.context import Context
from shared.conditions import is_blocked
from shared.language.english import agree
from shared.pages import Form, Pages, done, show, t
from shared.refusal import Invalid
from shared.sole_decisions.waivers import is_alone
from shared.web import allow, current
from shared.web.problems import language

MY_PAIRINGS = "/pairings"
PENDING = "/desk/visits/pending"


class NoVisitSelected(Invalid):
    zh = "请至少勾选一次走访。"
    en = "Select at least one visit."


class PendingRow(NamedTuple):
    """A visit to confirm. Without a ``value`` it cannot be selected, and ``notes`` say why."""

    visit: PendingVisit
    organisation: str
    outcome: str
    value: str
    is_selected: bool
    notes: list[str]


def visit_hours_pages(context: Context) -> Pages:
    routes = Pages("visit_hours", __name__)

    @routes.route(MY_PAIRINGS, methods=["GET", "POST"])
    @allow("volunteer", secret=True)
    def my_pairings() -> Response:
        # Families' data needs a full sign-in with the password.
        current().require_powers()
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
            "families/pending.html",
            title=t("确认走访时长", "Confirm visit hours"),
            status=form.status,
            form=form,
            months=_pending_by_month(page["items"], form, context),
            next_cursor=page["next_cursor"],
        )

    return routes


def _pending_by_month(
    visits: Sequence[PendingVisit], form: Form, context: Context
) -> dict[str, list[PendingRow]]:
    organisations = context.store.replicas.organisations(row["organisation_id"] for row in visits)
    months: dict[str, list[PendingRow]] = {}
    for visit in sorted(
        visits, key=lambda row: (row["day"][:7], row["volunteer_name"], row["started_at"])
    ):
        name = organisations.get(visit["organisation_id"], {}).get("name", "")
        months.setdefault(visit["day"][:7], []).append(_pending_row(visit, name, form, context))
    return months


def _pending_row(
    visit: PendingVisit, organisation: str, form: Form, context: Context
) -> PendingRow:
    unmet = visit["unmet_conditions"]
    ended_at = visit["ended_at"]
    value = ""
    notes = [condition.reason.text(language()) for condition in unmet]
    if not ended_at:
        notes.append(
            t(
                "志愿者没有点“结束走访”。更正起止时间后，才能计入时长。",
                "The volunteer did not end this visit. It earns no hours until its times are "
                "corrected.",
            )
        )
    elif visit["is_own"] and not is_alone(
        current(),
        context.store.replicas.known_organisation(visit["organisation_id"])["path"],
        context,
    ):
        notes.append(
            t(
                "这是您自己的走访，须由其他妇联干部确认。",
                "Your own visit. Another coordinator must confirm it.",
            )
        )
    elif not is_blocked(unmet):
        # The checkbox carries the times shown, so that times changed meanwhile are refused.
        value = f"{visit['visit_id']},{visit['started_at'].isoformat()},{ended_at.isoformat()}"
    # An unmet condition that only warns leaves the visit selectable, but unticked at first.
    is_selected = value in form.list("visits") if form.sent else not unmet
    outcome = t(*OUTCOME.choices[visit["outcome"]]) if visit["outcome"] else ""
    return PendingRow(visit, organisation, outcome, value, is_selected, notes)


def _confirm_selected(form: Form, context: Context) -> int:
    names = ("visit_id", "started_at", "ended_at")
    rows = [dict(zip(names, value.split(",", 2), strict=False)) for value in form.list("visits")]
    if not rows:
        raise NoVisitSelected
    reviewed = VisitConfirmation().load({"visits": rows})["visits"]
    return confirm_visits(reviewed, by=current(), context=context)


def _show_pairings(form: Form, context: Context) -> Response:
    by = current()
    cursor = request.args.get("cursor") or None
    visitor = Visitor(by.volunteer_id, context)
    pairings, running, page = list_own_visits(visitor, cursor, by=by, context=context)
    rows = care_rows(PAIRINGS, pairings, "/desk/pairings", context)
    rows += care_rows(VISITS, [*running, *page["items"]], "/desk/visits", context)
    cases = [*pairings, *running, *page["items"]]
    now = context.clock()
    return show(
        "families/my_pairings.html",
        title=t("我的结对", "My pairings"),
        status=form.status,
        form=form,
        pairings=pairings,
        has_suspended=has_suspended_pairing(visitor, context),
        waiting_teams=list_waiting_teams(visitor, context),
        waiting_text=MemberNotConfirmed().text(language()),
        obstacles={
            pairing["_id"]: error().text(language())
            for pairing in pairings
            if (error := visitor.obstacle(pairing))
        },
        running=[visit for visit in running if not is_never_ended(visit, now)],
        never_ended=[visit for visit in running if is_never_ended(visit, now)],
        never_ended_text=VisitNeverEnded().text(language()),
        visits=page["items"],
        outcomes={value: t(*label) for value, label in OUTCOME.choices.items()},
        next_cursor=page["next_cursor"],
        rows={case["_id"]: row for case, row in zip(cases, rows, strict=True)},
        current_time=now,
    )
