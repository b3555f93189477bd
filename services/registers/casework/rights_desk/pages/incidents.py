"""The pages for reporting and handling incidents."""

from collections.abc import Collection, Sequence
from typing import Any

from flask import Response, request

from services.registers.casework.rights_desk.cases.alert_lists import awaiting_user
from services.registers.casework.rights_desk.cases.alert_rows import delivery_lines
from services.registers.casework.rights_desk.cases.incident_report import REPORT_INPUTS
from services.registers.casework.rights_desk.cases.incidents import INCIDENTS, URL, reported_by
from services.registers.casework.rights_desk.cases.policy import own_desks
from services.registers.casework.rights_desk.domain.alerts import waiting_desk_ids
from services.registers.casework.rights_desk.domain.desks import up_to_county
from services.registers.casework.rights_desk.domain.help_requests import needs_police_report
from services.registers.casework.rights_desk.pages.transitions import rare_transitions
from services.registers.casework.rights_desk.schemas import REPORT_REQUEST
from services.registers.casework.rights_desk.web import report_response
from services.registers.context import Context
from services.registers.core.documents.cases import check_can_export
from services.registers.core.replicas.pages import find_hold_end
from shared.cases import CaseView, PageAction, schemas
from shared.cases.forms import fold_controls
from shared.cases.pages import CasePages
from shared.cases.permissions import Permissions
from shared.cases.views import CasePage
from shared.pages import Form, Pages, done, show, t
from shared.web import allow, current

_REPORTED_URL = f"{URL}/reported"
_REPORTED_TITLE = ("我上报的事件", "My reports")


class IncidentPages(CasePages):
    """The generated pages, with a short form, the reporter's view and the written report."""

    context: Context
    list_template = "rights_desk/incidents/list.html"
    detail_template = "rights_desk/incidents/detail.html"

    def list_context(self, page: CasePage) -> dict[str, Any]:
        return {
            "waiting": awaiting_user(self.cases, current(), self.context),
            "organisations": [],
            "held_until": find_hold_end(self.context),
            "new_label": t("上报事件", "Report an incident"),
        }

    def detail_context(self, case: CaseView) -> dict[str, Any]:
        return {
            "awaits_user": bool(self._own_desk_ids() & waiting_desk_ids(case)),
            "needs_police_report": needs_police_report(case),
            "extra_title": t("提醒情况", "Alerts"),
        }

    def detail_actions(self, case: CaseView, permissions: Permissions) -> Sequence[PageAction]:
        label = t("书面报告（Word）", "Written report (Word)")
        return (
            [PageAction(label, f"{self.case_url(case)}/report")] if permissions.can_export else []
        )

    def rare_transitions(self, case: CaseView) -> Collection[str]:
        deadlines = case.get("deadlines") or {}
        steps = {"position": "state_position", "action": "act"}
        taken = [step for name, step in steps.items() if (deadlines.get(name) or {}).get("met_at")]
        return [*rare_transitions(case), *(taken if case["status"] != "open" else ())]

    def prompted_transitions(self, case: CaseView) -> Collection[str]:
        return ["acknowledge"]

    def new_page(self) -> Response:
        form = Form(self.initial_values())
        fields = INCIDENTS.input_fields
        schema = schemas.input_schema("incident", fields, for_form=True)
        if form.sent and form.attempt(lambda: self.create(self.forms.load(form, schema, fields))):
            case = form.result
            return done(
                self.case_url(case) if case.has_content else _REPORTED_URL,
                f"已上报，编号{case['number']}。有危险请同时打电话。",
                f"Reported as {case['number']}. If anyone is in danger, telephone as well.",
            )
        store = self.context.store
        tree = store.desks.tree()
        own = own_desks(current(), self.context)
        person = store.replicas.person(current().volunteer_id)
        if own:
            path = own[0].path
        elif person:
            path = store.replicas.path_of(person)
        else:
            path = ""
        if not current().has("organiser"):  # who cannot look people up
            fields = [field for field in fields if field.name != "excluded_people"]
        groups = INCIDENTS.layout.form_groups
        controls, folds = fold_controls(form, self.forms.controls(fields), groups)
        return show(
            "rights_desk/incidents/new.html",
            title=t("上报事件", "Report an incident"),
            status=form.status,
            form=form,
            controls=controls,
            folds=folds,
            desks=up_to_county(tree.chain(path)),
            is_available=bool(tree.staffed),
        )

    def _own_desk_ids(self) -> set[str]:
        return {desk.id for desk in own_desks(current(), self.context)}


def pages(context: Context) -> Pages:
    incidents = IncidentPages(INCIDENTS, context, URL, related={_REPORTED_URL: _REPORTED_TITLE})
    routes = incidents.blueprint()

    @routes.get("/reported")
    @allow("volunteer", secret=True)
    def reported_page() -> Response:
        page = reported_by(current(), context, request.args.get("cursor") or None)
        return show(
            "rights_desk/incidents/reported.html",
            title=t(*_REPORTED_TITLE),
            page=page,
            delivery_lines=delivery_lines,
        )

    @routes.route("/<string:key>/report", methods=["GET", "POST"])
    @allow("coordinator", secret=True)
    def report_page(key: str) -> Response:
        check_can_export(incidents.cases, key, current())
        form = Form()
        if form.sent and form.attempt(lambda: form.load(REPORT_REQUEST)):
            return report_response(key, form.result, context)
        return incidents.show_form(
            form,
            t("书面报告", "Written report"),
            REPORT_INPUTS,
            key,
            description=t(
                "报告含涉及人员的姓名。系统会记下您的姓名和下载理由，以备核查。",
                "The report names the people involved. Your name and reason go in the access log.",
            ),
            submit_label=t("下载 Word", "Download as Word"),
        )

    return routes
