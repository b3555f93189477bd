"""Pages for visits: the families that are due, recording a visit in one tap, and its record."""

from collections.abc import Collection, Sequence
from http import HTTPStatus
from typing import Any
from urllib.parse import urlencode

from flask import Response, make_response, redirect, request

from services.registers.casework.families.cases.concerns import concern_of
from services.registers.casework.families.cases.families import FAMILIES, families_to_visit
from services.registers.casework.families.cases.visit_hours import CONFIRM, CORRECT, END
from services.registers.casework.families.cases.visits import VISITS
from services.registers.casework.families.domain import VisitNeverEnded, is_never_ended
from services.registers.casework.families.pages.records import CarePages
from services.registers.casework.families.pages.role_notice import build_role_notice
from services.registers.casework.families.pages.visit_hours import MY_PAIRINGS, PENDING
from services.registers.casework.rights_desk.cases import incidents
from shared.cases import Access, CaseField, CasePage, CaseView, DetailRow, Transition
from shared.cases.tables import build_table
from shared.pages import Form, Pages, done, show, t, words
from shared.pages.notices import NextStep
from shared.sole_decisions.waivers import has_no_colleague
from shared.web import allow, current
from shared.web.problems import language

_DUE_COLUMNS = ("name", "organisation_id", "types", "helpers", "last_seen", "next_due")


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
