"""The coordinator's list of families to visit, and the form that records a visit in one tap."""

from collections.abc import Sequence
from typing import Any

from flask import Response, make_response, redirect, request

from services.registers.cases import incidents
from services.registers.cases.care.concerns import concern_of
from services.registers.cases.care.due import families_to_visit
from services.registers.cases.care.visit_hours import CONFIRM, CORRECT, END
from services.registers.domain.families import FAMILY_TYPES
from services.registers.domain.visit_times import VisitNeverEnded, is_never_ended
from services.registers.pages.care.records import CarePages
from services.registers.pages.care.visit_hours import MY_PAIRINGS, PENDING
from shared.cases import CaseField, CaseView, Transition
from shared.pages import Form, Pages, done, show, t
from shared.web import allow, current
from shared.web.problems import language


class VisitPages(CarePages):
    form_template = "registers/care/visit.html"
    folded = ("day", "worries", "note", "concern", "keep_from")

    def blueprint(self) -> Pages:
        blueprint = super().blueprint()
        blueprint.add_url_rule("/due", "due", allow("coordinator", secret=True)(self.due_page))
        return blueprint

    def due_page(self) -> Response:
        page = families_to_visit(current(), self.context, request.args.get("cursor") or None)
        return show(
            "registers/care/due.html",
            title=t("走访", "Visit families"),
            families=page["items"],
            next_cursor=page["next_cursor"],
            types=FAMILY_TYPES,
            current_time=self.context.clock(),
        )

    def detail_context(self, case: CaseView) -> dict[str, Any]:
        variables = super().detail_context(case)
        if is_never_ended(case, self.context.clock()):
            variables["obstacle"] = VisitNeverEnded().text(language())
        return variables

    def transition_page(self, key: str, transition: Transition) -> Response:
        """Send a coordinator to the monthly list, where the times need no typing."""
        response = super().transition_page(key, transition)
        if transition is CONFIRM and request.method == "GET":
            return make_response(redirect(PENDING))
        return response

    def show_form(
        self, form: Form, title: str, fields: Sequence[CaseField], key: str = "", **variables: Any
    ) -> Response:
        if fields is CORRECT.inputs and not form.sent:
            form = Form(self.forms.initial_values(fields, self.cases.get(key, by=current())))
        variables["one_tap"] = [] if fields is CORRECT.inputs else ["outcome"]
        return super().show_form(form, title, fields, key, **variables)

    def after_write(self, case: CaseView) -> Response:
        """Return a coordinator to the list, for the next family."""
        has_ended = request.path.endswith(f"/{END.name}")
        if "key" in (request.view_args or {}) and not has_ended:
            return super().after_write(case)
        url = f"{self.url}/due" if current().has("coordinator") else self.case_url(case)
        url = MY_PAIRINGS if has_ended else url
        concern = concern_of({**request.form.to_dict(), "worries": request.form.getlist("worries")})
        if concern == "danger":
            return done(
                f"{incidents.URL}/reported",
                "已记录并上报。有危险请立即拨打110。",
                "Recorded and reported. If anyone is in danger, call 110 now.",
            )
        if concern:
            return done(url, "已记录并转权益岗。", "Recorded and passed on to the desk.")
        if has_ended and case.get("minutes"):
            return done(
                url,
                "走访已结束，管理员确认后计入时长。",
                "Visit ended. Its hours count once a coordinator confirms them.",
            )
        if has_ended:
            return done(
                url,
                "走访已记录。不足1分钟，不计时长。",
                "Visit recorded. It lasted under a minute, so it earns no hours.",
            )
        return done(url, "走访已记录。", "Visit recorded.")
