"""Office pages to review anomalies (possible fraud) and their evidence.

A finding is a stored anomaly: a suspicious pattern of hours that a coordinator must review.
"""

from functools import partial
from typing import Any

from flask import Response

from services.hours.cases.findings import FINDINGS
from services.hours.domain.findings.refusals import ReviewerInvolved
from services.hours.http.findings_schemas import FindingArgs
from services.hours.operations.findings.request_scan import request_scan
from services.hours.pages.office.common import OfficeContext, redirect_to_next
from services.hours.pages.office.labels import FINDINGS as KINDS
from services.hours.pages.office.labels import STATES
from services.hours.store.findings.rows import FindingFilter
from services.hours.views.findings.findings import findings_in_scope, read_finding
from shared.auth import Identity
from shared.cases import (
    CaseRepository,
)
from shared.cases.schemas import transition_schema
from shared.pages import Both, Form, Pages, done, show, t
from shared.pages.form_data import load_query
from shared.web import allow, current
from shared.web.problems import language

HREF = "/office/findings"
_STATES = ("open", "dismissed", "frozen")


def pages(context: OfficeContext) -> Pages:
    """Build the list and detail pages."""
    routes = Pages("office_findings", __name__, url_prefix=HREF)

    @routes.get("")
    @allow("coordinator")
    def list_anomalies() -> Response:
        by, args = current(), load_query(FindingArgs())
        query = FindingFilter((), args["kind"], args["status"] or "open")
        list_args = (args["organisation_id"], query, args["cursor"], args["limit"])
        page = findings_in_scope(*list_args, by=by, store=context.store)
        return show(
            "hours/office/findings.html",
            title=t("异常线索", "Anomalies"),
            form=Form({**args, "status": query.status}),
            units=context.organisation_choices(by, "coordinator"),
            kinds=list(KINDS.items()),
            words=STATES,
            states=[(state, STATES[state]) for state in _STATES],
            **page,
        )

    @routes.post("/look")
    @allow("administrator")
    def start_scan() -> Response:
        """Ask the worker to scan for anomalies."""
        request_scan(context=context)
        message = ("已请求检查，一分钟内开始。", "The scan will start within a minute.")
        return done(HREF, *message)

    @routes.route("/<string:key>", methods=["GET", "POST"])
    @allow("coordinator")
    def review_anomaly(key: str) -> Response:
        """Show an anomaly, and dismiss it or freeze the wallets involved."""
        by = current()
        finding = read_finding(key, by=by, context=context)
        people = [(person["volunteer_id"], _person_label(person)) for person in finding["people"]]
        initial = {"volunteer_ids": [volunteer_id for volunteer_id, _ in people]}
        forms = {"dismiss": Form(name="dismiss"), "freeze": Form(initial, name="freeze")}
        if _submit_decision(forms, key, context):
            query = FindingFilter((), None, "open")
            remaining = findings_in_scope(None, query, None, 2, by=by, store=context.store)["items"]
            return redirect_to_next(remaining, href, HREF, Both("已处理。", "Decision saved."))
        return show(
            "hours/office/finding.html",
            title=str(KINDS[finding["kind"]]),
            finding=finding,
            status=max(form.status for form in forms.values()),
            forms=forms,
            people=people,
            words=STATES,
            denial_reason=_denial_reason(finding, by),
            back=(HREF, t("异常线索", "Anomalies")),
        )

    return routes


def href(row: Any) -> str:
    """Return the URL of an anomaly's page."""
    return f"{HREF}/{row['finding_id']}"


def _submit_decision(forms: dict[str, Form], key: str, context: OfficeContext) -> bool:
    return any(
        form.sent and form.attempt(partial(_apply_decision, form, key, context))
        for form in forms.values()
    )


def _apply_decision(form: Form, key: str, context: OfficeContext) -> Any:
    values = form.load(transition_schema(FINDINGS, [FINDINGS.transition(form.name)]))
    if form.name == "freeze" and not values["volunteer_ids"]:
        # An empty list means "everyone" in the API, but here it means nothing was ticked.
        form.wrong("volunteer_ids", t("请至少选择一人。", "Choose at least one person."))
        return None
    return CaseRepository(FINDINGS, context).apply(key, form.name, values, by=current())


def _denial_reason(finding: Any, by: Identity) -> str | None:
    """Return the reason the caller cannot resolve the anomaly, or None if they can."""
    involved_ids = {
        person["volunteer_id"] for person in (*finding["people"], *finding["recorders"])
    }
    return ReviewerInvolved().text(language()) if by.volunteer_id in involved_ids else None


def _person_label(person: Any) -> str:
    return " ".join(part for part in (person["name"], person["number"]) if part) or "?"
