"""The desk's pages for help requests.

Staff outside the desk may pass a request on to it, but cannot read it afterwards.
"""

from collections.abc import Callable, Collection, Sequence
from dataclasses import replace
from typing import Any

from flask import Response, request

from services.registers.casework.rights_desk.cases.alert_lists import awaiting_user
from services.registers.casework.rights_desk.cases.fields import EXCLUSION_LISTS
from services.registers.casework.rights_desk.cases.help_requests import exports
from services.registers.casework.rights_desk.cases.help_requests.requests import (
    HELP_REQUESTS,
    URL,
    count_in_triage,
    create_answered,
    passed_on_by,
)
from services.registers.casework.rights_desk.cases.policy import list_suspended_advisers, own_desks
from services.registers.casework.rights_desk.domain.alerts import is_urgent, waiting_desk_ids
from services.registers.casework.rights_desk.domain.help_requests import (
    OUTCOMES,
    has_unread_addition,
    is_dangerous,
    needs_police_report,
    needs_safety_plan,
)
from services.registers.casework.rights_desk.pages.transitions import rare_transitions
from services.registers.context import Context
from services.registers.core.documents.cases import check_can_export
from services.registers.core.documents.views.downloads import download
from services.registers.core.replicas.pages import find_hold_end
from shared.cases import Access, CaseField, CaseView, PageAction
from shared.cases.names import PageNames
from shared.cases.pages import CasePages
from shared.cases.permissions import Permissions
from shared.cases.schemas import input_schema
from shared.cases.views import CasePage, HistoryEntry
from shared.pages import Form, Pages, done, show, t
from shared.web import allow, current

_REPORTED_URL = f"{URL}/reported"
_REPORTED_TITLE = ("我转交的求助", "Requests I passed on")
_MEMBER_PAGES = {
    f"{URL}/register": ("来访登记表", "Export register"),
    "/desk/retention": ("保管与销毁", "Retention"),
}
_WITHOUT_MEDIATION = {name: label for name, label in OUTCOMES.items() if name != "mediation"}
_REGISTER_FORM = input_schema("help_register_form", exports.REGISTER_INPUTS)
_RECORD_FORM = input_schema("help_record_form", exports.RECORD_INPUTS)


def _change_field(fields: Sequence[CaseField], name: str, **changes: Any) -> list[CaseField]:
    """Return the fields, with the named one replaced by a changed copy."""
    return [replace(field, **changes) if field.name == name else field for field in fields]


class HelpRequestPages(CasePages):
    """The standard pages, with a short intake form, safety prompts and the two exports."""

    list_template = "rights_desk/requests/list.html"
    form_template = "rights_desk/requests/form.html"
    detail_template = "rights_desk/requests/detail.html"
    context: Context

    def __init__(self, context: Context) -> None:
        super().__init__(HELP_REQUESTS, context, URL)

    def blueprint(self) -> Pages:
        blueprint = super().blueprint()
        guard = allow("coordinator", secret=True)
        exporters: dict[str, Callable[..., Response]] = {
            "/register": self.register_page,
            "/<string:key>/record": self.record_page,
        }
        for rule, view in exporters.items():
            blueprint.add_url_rule(rule, view.__name__, guard(view), methods=("GET", "POST"))
        anyone = allow("volunteer", secret=True)
        blueprint.add_url_rule("/reported", "reported_page", anyone(self.reported_page))
        return blueprint

    def list_context(self, page: CasePage) -> dict[str, Any]:
        desk = self._desk_context()
        related = _MEMBER_PAGES if desk["is_member"] else {_REPORTED_URL: _REPORTED_TITLE}
        return desk | {
            "new_url": f"{URL}/new" if desk["has_desk"] else "",
            "new_label": t("登记求助", "Record a request"),
            "related": [(url, t(*title)) for url, title in related.items() if desk["has_desk"]],
            "organisations": [],
            "held_until": find_hold_end(self.context),
            "waiting": awaiting_user(self.cases, current(), self.context),
            "triage_count": count_in_triage(current(), self.context),
        }

    def detail_context(self, case: CaseView) -> dict[str, Any]:
        if not case.has_content:
            return {}
        today = self.context.today.isoformat()
        advisers = [row for row in case.get("advisers", ()) if row["until"] >= today]
        names = PageNames(HELP_REQUESTS, (), self.context, (row["id"] for row in advisers))
        return {
            "awaits_user": self._awaits_user(case),
            "extra_title": t("提醒情况", "Alerts"),
            "is_dangerous": is_dangerous(case),
            "needs_police_report": needs_police_report(case),
            "needs_safety_plan": needs_safety_plan(case),
            "has_unread_addition": has_unread_addition(case),
            "additions": self._latest_additions(case),
            "advisers": [{**row, "name": names.person(row["id"])} for row in advisers],
            "suspended_ids": list_suspended_advisers(case, self.context),
            "same_phone": self._with_same_phone(case) if case.get("phone") else [],
        }

    def detail_actions(self, case: CaseView, permissions: Permissions) -> Sequence[PageAction]:
        record = PageAction(
            t("出具求助记录", "Issue dated record"), f"{self.case_url(case)}/record"
        )
        return [record] if permissions.can_export else []

    def rare_transitions(self, case: CaseView) -> Collection[str]:
        return rare_transitions(case)

    def prompted_transitions(self, case: CaseView) -> Collection[str]:
        return ["acknowledge"] if case.has_content and self._awaits_user(case) else []

    def _awaits_user(self, case: CaseView) -> bool:
        """Return whether one of the caller's desks has yet to acknowledge a danger alert."""
        own_ids = {desk.id for desk in own_desks(current(), self.context)}
        return is_urgent(case) and bool(own_ids & waiting_desk_ids(case))

    def _latest_additions(self, case: CaseView) -> list[HistoryEntry]:
        """Return the sender's messages that are unread, or were last marked as read.

        The first unread message starts the deadline "addition". Nothing is returned once the case
        has no running deadline (``next_due``).
        """
        if not (state := case["deadlines"].get("addition")) or not case["next_due"]:
            return []
        entries = self.cases.whole_history(case["_id"], by=current(), transitions=["add"])
        return [entry for entry in entries if entry.at >= state["started_at"]]

    def initial_values(self) -> dict[str, Any]:
        return {"channel": "phone" if own_desks(current(), self.context) else "referral"}

    def create(self, values: dict[str, Any]) -> CaseView:
        """Record a request and, if it was answered on the spot, close it in the same write."""
        if request.form.get("next") != "answer_now":
            return super().create(values)
        return create_answered(values, current(), self.context)

    def after_write(self, case: CaseView) -> Response:
        if request.form.get("next") == "answer_now":
            number = case["number"]
            return done(URL, f"{number}已登记并办结。", f"{number} recorded and closed.")
        if request.path == f"{URL}/new" and case.access is Access.NONE:
            return done(
                _REPORTED_URL,
                "已提交。该记录仅限经办人员查看。",
                "Submitted. Only the people who handle this record can view it.",
            )
        return super().after_write(case)

    def reported_page(self) -> Response:
        page = passed_on_by(current(), self.context, request.args.get("cursor") or None)
        return show("rights_desk/requests/reported.html", title=t(*_REPORTED_TITLE), page=page)

    def show_form(
        self, form: Form, title: str, fields: Sequence[CaseField], key: str = "", **variables: Any
    ) -> Response:
        """Fit a form to the help request and the caller. ``key`` is the id of a saved request."""
        if case := self.cases.find_by_id(key, by=current()):
            fields = self._fit_fields_to_case(fields, case, key)
        variables |= self._desk_context()
        if request.path.endswith(("/new", "/accept")):
            # A desk member must classify the request. Anyone else must describe it for the desk.
            needed = "category" if variables["is_member"] else "story"
            fields = _change_field(fields, needed, required=True)
        hidden: set[str] = set()
        if request.path.endswith("/new"):
            title = t("登记求助", "Record a request")
            if not variables["is_member"]:
                hidden.update(("petition", "petition_number"))
            if not current().has("organiser"):  # the caller cannot look people up
                hidden.add("excluded_people")
        if key:  # saved exclusions cannot be edited, and a transition adds new ones
            hidden.update(EXCLUSION_LISTS)
        fields = [field for field in fields if field.name not in hidden]
        return super().show_form(form, title, fields, key, **variables)

    def _fit_fields_to_case(
        self, fields: Sequence[CaseField], case: CaseView, key: str
    ) -> Sequence[CaseField]:
        """Remove the fields and choices that do not apply to a saved help request."""
        if is_dangerous(case):
            fields = _change_field(fields, "outcome", choices=_WITHOUT_MEDIATION)
        if case.get("category") and request.path.endswith("/accept"):
            fields = [field for field in fields if field.name != "category"]
        if case.has_content and request.path.endswith("/referral_reply"):
            # Only an agency with an open referral can reply.
            awaited = self.cases.get(key, by=current()).get("awaited_agencies") or ()
            agencies = {name: (name, name) for name in awaited}
            fields = _change_field(fields, "body", kind="choice", radios=True, choices=agencies)
        return fields

    def register_page(self) -> Response:
        today = self.context.today
        fields = exports.REGISTER_INPUTS
        form = Form(
            {
                "first_day": today.replace(day=1).isoformat(),
                "last_day": today.isoformat(),
                "format": "xlsx",
            }
        )
        if form.sent and form.attempt(
            lambda: exports.export_register(form.load(_REGISTER_FORM), current(), self.context)
        ):
            return download(form.result, "register", form.value("format"), "来访登记表")
        title = t("来访登记表", "Register of help requests")
        return self.show_form(
            form, title, fields, export="register", submit_label=t("导出", "Export")
        )

    def record_page(self, key: str) -> Response:
        form = Form()
        context = self.context
        check_can_export(self.cases, key, current())

        def export() -> exports.DatedRecord:
            return exports.export_record(key, form.load(_RECORD_FORM)["reason"], current(), context)

        if not (form.sent and form.attempt(export)):
            title = t("出具求助记录", "Issue dated record")
            return self.show_form(form, title, exports.RECORD_INPUTS, key, export="record")
        record = form.result
        if form.value("format") == "docx":
            return download(exports.record_as_docx(record), "record", "docx", "求助记录")
        return show(
            "rights_desk/requests/record.html",
            title=record.title,
            record=record,
            back=self.back_link(key),
        )

    def _with_same_phone(self, case: CaseView) -> list[CaseView]:
        """List the other requests with this phone number, as far as the user may read them."""
        return self.cases.find_related(case["_id"], "phone", by=current())

    def _desk_context(self) -> dict[str, Any]:
        tree = self.context.store.desks.tree()
        return {
            "is_member": bool(own_desks(current(), self.context, tree)),
            "has_desk": bool(tree.staffed),
        }
