"""Pages for visits: those due, recording one in a tap, timing one, and confirming its hours."""

from collections.abc import Collection, Sequence
from http import HTTPStatus
from typing import Any, NamedTuple
from urllib.parse import urlencode

from flask import Response, make_response, redirect, request

from services.registers.context import Context
from services.registers.families.cases.catalogue import CARE_TYPES
from services.registers.families.cases.concerns import concern_of
from services.registers.families.cases.confirmation import (
    PendingVisit,
    confirm_visits,
    pending_visits,
)
from services.registers.families.cases.families import FAMILIES, PAIRINGS, families_to_visit
from services.registers.families.cases.safeguards import MemberNotConfirmed, Visitor
from services.registers.families.cases.visit_hours import CONFIRM, CORRECT, END, OUTCOME
from services.registers.families.cases.visits import (
    VISITS,
    list_own_visits,
    list_waiting_teams,
    start_visit,
)
from services.registers.families.domain import VisitNeverEnded, is_never_ended
from services.registers.families.pages.records import (
    CarePages,
    FamilyPages,
    GiftPages,
    PairingPages,
    ScreeningPages,
    care_rows,
)
from services.registers.families.pages.role_notice import build_role_notice
from services.registers.families.schemas import START, VisitConfirmation
from services.registers.rights_desk.cases import incidents
from shared.cases import Access, CaseField, CasePage, CaseView, DetailRow, Transition
from shared.cases.tables import build_table
from shared.conditions import is_blocked
from shared.language.english import agree
from shared.pages import Form, Pages, done, show, t, words
from shared.pages.notices import NextStep
from shared.refusal import Invalid
from shared.sole_decisions.waivers import has_no_colleague, is_alone
from shared.web import allow, current
from shared.web.problems import language

MY_PAIRINGS = "/pairings"
PENDING = "/desk/visits/pending"
_DUE_COLUMNS = ("name", "organisation_id", "types", "helpers", "last_seen", "next_due")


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
    organisations = context.store.copies.organisations(row["organisation_id"] for row in visits)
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
        context.store.copies.known_organisation(visit["organisation_id"])["path"],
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


def _describe_times(visit: CaseView) -> str:
    clocks = "–".join(
        words.clock(visit[name]) for name in ("started_at", "ended_at") if visit.get(name)
    )
    length = words.minutes(visit["minutes"]) if visit.get("minutes") else ""
    return " · ".join(filter(None, [words.on_day(visit["day"]), clocks, length]))


class VisitPages(CarePages):
    detail_template = "families/visit_record.html"
    form_template = "families/visit.html"

    def blueprint(self) -> Pages:
        blueprint = super().blueprint()
        blueprint.add_url_rule("/due", "due", allow("coordinator", secret=True)(self.due_page))
        return blueprint

    def due_page(self) -> Response:
        is_by_waiting = request.args.get("order") == "waiting"
        cursor = request.args.get("cursor")
        page = families_to_visit(
            current(), self.context, cursor or None, order="waiting" if is_by_waiting else "due"
        )
        if not is_by_waiting:  # of the families due on one day, those never seen come first
            page["items"].sort(key=lambda row: (row["next_due"], row.get("last_seen") or ""))
        columns = [column for column in FAMILIES.layout.list_columns if column.name in _DUE_COLUMNS]
        return show(
            "families/due.html",
            title=t("待走访", "Visits due"),
            is_by_waiting=is_by_waiting,
            table=build_table(
                FAMILIES, page["items"], "/desk/families", current(), self.context, columns=columns
            ),
            next_cursor=page["next_cursor"],
            **build_role_notice(self.context),
        )

    def list_context(self, page: CasePage) -> dict[str, Any]:
        return super().list_context(page) | {"new_label": t("登记走访", "Record visit")}

    def rare_transitions(self, case: CaseView) -> Collection[str]:
        return (CORRECT.name,) if case["status"] == "confirmed" else ()

    def detail_context(self, case: CaseView) -> dict[str, Any]:
        variables = super().detail_context(case)
        if case.has_content:
            variables["times"] = [DetailRow(t("走访时间", "When"), _describe_times(case))]
        if is_never_ended(case, self.context.clock()):
            variables["obstacle"] = VisitNeverEnded().text(language())
        return variables

    def transition_page(self, key: str, transition: Transition) -> Response:
        """Send a coordinator to the monthly list, where the times need no typing."""
        # Call it even before a redirect, so that its checks still refuse the request.
        response = super().transition_page(key, transition)
        if transition is CONFIRM and request.method == "GET":
            return make_response(redirect(PENDING))
        return response

    def show_form(
        self, form: Form, title: str, fields: Sequence[CaseField], key: str = "", **variables: Any
    ) -> Response:
        if fields is CORRECT.inputs and not form.sent:
            form = Form(self.forms.initial_values(fields, self.cases.get(key, by=current())))
        if not key:
            title = t("登记走访", "Record visit")
        variables["form_groups"] = VISITS.layout.form_groups
        # The choices of these fields become submit buttons.
        variables["one_tap"] = [] if fields is CORRECT.inputs else ["outcome"]
        # A concern is refused if no desk could receive it. A lone cadre can staff one herself.
        variables["offers_own_seat"] = (
            form.status == HTTPStatus.CONFLICT
            and not any(desk.members for desk in self.context.store.desks.tree().by_id.values())
            and has_no_colleague(current(), self.context)
        )
        return super().show_form(form, title, fields, key, **variables)

    def after_write(self, case: CaseView) -> Response:
        """Return a coordinator to the list, for the next family."""
        has_ended = request.path.endswith(f"/{END.name}")
        # A URL with a key is a transition. What follows is only for a new or just ended visit.
        if "key" in (request.view_args or {}) and not has_ended:
            return super().after_write(case)
        url = f"{self.url}/due" if current().has("coordinator") else self.case_url(case)
        url = MY_PAIRINGS if has_ended else url
        concern = concern_of({**request.form.to_dict(), "worries": request.form.getlist("worries")})
        if concern == "danger":
            return done(
                f"{incidents.URL}/reported",
                "走访已记录，并已上报权益岗。有危险请立即拨打110。",
                "Recorded and reported. If anyone is in danger, call 110 now.",
            )
        gift = None if has_ended else self._offer_gift(case)
        if concern:
            return done(
                url,
                "走访已记录，求助已转给权益岗办理。",
                "Recorded and passed on to the desk.",
                next_step=gift,
            )
        if has_ended and case.get("minutes"):
            return done(
                url,
                "走访已结束，妇联干部确认后计入时长。",
                "Visit ended. Its hours count once a coordinator confirms them.",
            )
        if has_ended:
            return done(
                url,
                "走访已记录。不足1分钟，不计时长。",
                "Visit recorded. It lasted under a minute, so it earns no hours.",
            )
        return done(url, "走访已记录。", "Visit recorded.", next_step=gift)

    def _offer_gift(self, visit: CaseView) -> NextStep | None:
        """Link to a gift for the visited family, if the caller is one of its coordinators."""
        family = self._family(visit.get("family_id"))
        if family is None or family.access is not Access.CONTENT:
            return None
        query = urlencode({"family_id": family["_id"], "day": visit["day"]})
        return NextStep(f"/desk/gifts/new?{query}", "登记慰问", "Record a gift")


_CLASSES = {
    "families": FamilyPages,
    "pairings": PairingPages,
    "visits": VisitPages,
    "gifts": GiftPages,
    "screenings": ScreeningPages,
}


def blueprints(context: Context) -> list[Pages]:
    records = [
        _CLASSES.get(path, CarePages)(case_type, context, f"/desk/{path}").blueprint()
        for path, case_type in CARE_TYPES.items()
    ]
    return [*records, visit_hours_pages(context)]
