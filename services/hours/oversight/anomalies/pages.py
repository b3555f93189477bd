"""Office pages to review anomalies (possible fraud) and their evidence."""

from functools import partial
from typing import Any

from flask import Response, request

from services.hours.core.held_hours.domain import OWN_APPROVAL
from services.hours.core.page_components.pages.office import OfficeContext, redirect_to_next
from services.hours.core.page_components.pages.statuses import BADGES, Badge
from services.hours.oversight.anomalies.cases import FINDINGS, decide_finding
from services.hours.oversight.anomalies.domain.explanations import (
    KINDS_THAT_DECIDE_HOURS,
    UNDETECTED_KINDS,
)
from services.hours.oversight.anomalies.domain.refusals import ReviewerInvolved
from services.hours.oversight.anomalies.domain.same_day_imports import SAME_DAY_IMPORT
from services.hours.oversight.anomalies.operations import can_review, request_scan
from services.hours.oversight.anomalies.schemas import FindingArgs
from services.hours.oversight.anomalies.store import FindingFilter
from services.hours.oversight.anomalies.views import findings_in_scope, read_finding
from shared.cases.schemas import transition_schema
from shared.json_types import JsonDict
from shared.language.english import agree
from shared.pages import Bilingual, Form, Pages, done, show, t
from shared.pages.form_data import load_query
from shared.people.namesakes import Namesakes
from shared.web import allow, current
from shared.web.problems import language

ANOMALY_LABELS = {
    "many_back_entries": Bilingual("一次补录多人", "Many back-entries at once"),
    "nobody_came": Bilingual("无人签到，全部补录", "Nobody checked in"),
    "at_night": Bilingual("夜间服务", "Hours at night"),
    "friends": Bilingual("时长集中于少数人", "Hours concentrated on a few people"),
    "shared_device": Bilingual("一部手机多人签到", "One phone for many people"),
    "too_far_apart": Bilingual("两地相距过远", "Locations too far apart"),
    "outside_place": Bilingual("签到在活动范围之外", "Off-site check-ins"),
    "often_outside": Bilingual("同一人多次在活动范围外签到", "Repeated off-site check-ins"),
    "own_approval": Bilingual("本人审核的时长", "Self-approved hours"),
    SAME_DAY_IMPORT: Bilingual("导入的时长可能重复", "Imported hours may repeat a service"),
}

HREF = "/office/findings"
_STATES = ("open", "dismissed", "frozen", "declined")
_BADGES_BY_KIND: dict[tuple[str | None, str], Badge] = {
    (OWN_APPROVAL, "dismissed"): Badge(Bilingual("已确认", "Confirmed"), "success"),
    (SAME_DAY_IMPORT, "dismissed"): Badge(Bilingual("两次都计", "Counted both"), "success"),
    (SAME_DAY_IMPORT, "declined"): Badge(Bilingual("只计一次", "Counted once"), "success"),
}


def pages(context: OfficeContext) -> Pages:
    """Build the list and detail pages."""
    routes = Pages("office_findings", __name__, url_prefix=HREF)

    @routes.get("")
    @allow("coordinator")
    def list_anomalies() -> Response:
        by = current()
        args = load_query(FindingArgs())
        query = FindingFilter((), args["kind"], args["status"] or "open")
        list_args = (args["organisation_id"], query, args["cursor"], args["limit"])
        page = findings_in_scope(*list_args, by=by, store=context.store)
        return show(
            "anomalies/findings.html",
            title=t("异常线索", "Anomalies"),
            form=Form({**args, "status": query.status}),
            units=context.organisation_choices(by, "coordinator"),
            kinds=ANOMALY_LABELS,
            kind_options=[row for row in ANOMALY_LABELS.items() if row[0] not in UNDETECTED_KINDS],
            can_dismiss=partial(_can_dismiss_at_once, context=context),
            badge_of=_status_badge,
            states=[(status, _status_badge(args["kind"], status).text) for status in _STATES],
            can_scan=by.has("administrator"),
            **page,
        )

    @routes.post("/look")
    @allow("administrator")
    def start_scan() -> Response:
        """Ask the worker to scan for anomalies."""
        request_scan(context=context)
        message = (
            "系统将在一分钟内开始检查，请稍后刷新本页。",
            "The scan will start within a minute. Reload this page then.",
        )
        return done(HREF, *message)

    @routes.route("/<string:key>", methods=["GET", "POST"])
    @allow("coordinator")
    def review_anomaly(key: str) -> Response:
        """Show an anomaly, and dismiss it, freeze the wallets or reject the held hours."""
        by = current()
        finding = read_finding(key, by=by, context=context)
        names = Namesakes(finding["people"])
        people = [
            (person["volunteer_id"], names.label(person) or "?") for person in finding["people"]
        ]
        forms = {
            "dismiss": Form(name="dismiss"),
            "freeze": Form(name="freeze"),
            "decline": Form(name="decline"),
        }
        if _submit_decision(forms, key, context):
            if "then" in request.args:  # a button in a list
                return done(HREF, "线索已排除。", "The anomaly is dismissed.")
            query = FindingFilter((), None, "open")
            remaining = findings_in_scope(None, query, None, 2, by=by, store=context.store)["items"]
            return redirect_to_next(
                remaining, href, HREF, Bilingual("处理结果已保存。", "Decision saved.")
            )
        return show(
            "anomalies/finding.html",
            title=str(ANOMALY_LABELS[finding["kind"]]),
            finding=finding,
            status=max(form.status for form in forms.values()),
            forms=forms,
            people=people,
            own_people=_list_own_people(finding, context),
            badge=_status_badge(finding["kind"], finding["status"]),
            evidence_note=_count_evidence(finding["size"], len(finding["journals"])),
            denial_reason=None
            if _can_review(finding, context)
            else ReviewerInvolved().text(language()),
            back=(HREF, t("异常线索", "Anomalies")),
        )

    return routes


def href(row: Any) -> str:
    """Return the URL of an anomaly's page."""
    return f"{HREF}/{row['finding_id']}"


def _status_badge(kind: str | None, status: str) -> Badge:
    return _BADGES_BY_KIND.get((kind, status), BADGES[status])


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
    return decide_finding(key, form.name, values, by=current(), context=context)


def _list_own_people(finding: JsonDict, context: OfficeContext) -> set[str]:
    """Return the ids of the finding's people whose records the caller may open."""
    ids = {person["volunteer_id"] for person in (*finding["people"], *finding["recorders"])}
    return {
        key
        for key, person in context.store.replicas.people(ids).items()
        if current().reaches("coordinator", person["organisation_path"])
    }


def _can_review(finding: JsonDict, context: OfficeContext) -> bool:
    """Return whether the caller may resolve a serialised finding."""
    ids = {
        role: [person["volunteer_id"] for person in finding[role]]
        for role in ("people", "recorders")
    }
    return can_review(finding | ids, current(), context)


def _can_dismiss_at_once(finding: JsonDict, context: OfficeContext) -> bool:
    """Return whether the list offers a button. A decision about hours needs the whole page."""
    is_lead = finding["status"] == "open" and finding["kind"] not in KINDS_THAT_DECIDE_HOURS
    return is_lead and _can_review(finding, context)


def _count_evidence(total: int, listed: int) -> str:
    note = t(f"，列出前 {listed} 条", f", showing the first {listed}") if total > listed else ""
    return t(f"共 {total} 条记录", agree(f"{total} record[s]", total)) + note
