"""The base of a case type's pages: its repository, its URLs and the rendering of a form."""

from collections.abc import Mapping, Sequence
from typing import Any

from flask import Response

from shared.cases.action_pages import CaseSummary, summarise
from shared.cases.case_type import CaseType
from shared.cases.context import CaseContext
from shared.cases.detail_rows import CaseDisplay
from shared.cases.display import format_title
from shared.cases.fields import CaseField
from shared.cases.forms import CaseForms, fold_controls
from shared.cases.layout import FormGroup
from shared.cases.policy import Access
from shared.cases.repository import CaseRepository
from shared.cases.tables import link_labels
from shared.cases.views import CaseView
from shared.fields import Words
from shared.pages import Form, done, show, t
from shared.pages.navigation import locate
from shared.refusal import Refusal
from shared.web import current


class BasePages:
    """The state and helpers that all pages of a case type at ``url`` share."""

    form_template = "cases/form.html"

    def __init__(
        self,
        case_type: CaseType,
        context: CaseContext,
        url: str,
        *,
        related: Mapping[str, Words] | None = None,
        new_url: str = "",
    ) -> None:
        self.case_type = case_type
        self.context = context
        self.url = url
        self.cases = CaseRepository(case_type, context)
        self._policy = case_type.policy
        self._related = related or {}
        location = locate(url)
        self._symbol = location.section.icon if location else "file-earmark-text"
        self._title = case_type.title
        if location and location.page.href == url:
            self._title = (location.page.zh, location.page.en)
        self._has_new_page = bool(case_type.input_fields) and (
            case_type.has_timeline or self._policy.create_role != "volunteer"
        )
        self._new_url = new_url or (f"{url}/new" if self._has_new_page else "")
        self._transitions = [
            transition
            for transition in case_type.transitions
            if not transition.is_internal and (case_type.has_timeline or not transition.owner_only)
        ]

    def after_write(self, case: CaseView) -> Response:
        """Redirect to the case or, if the user may not see it, confirm the write without it."""
        if not current().has(self._policy.read_role):
            return done("/", "已提交。", "Submitted.")
        if case.access is Access.NONE:
            return done(
                self.url,
                "已提交。该记录仅限经办人员查看。",
                "Submitted. Only the people who handle this record can view it.",
            )
        return done(self.case_url(case), "已登记。", "Record saved.")

    def case_url(self, case: CaseView) -> str:
        return f"{self.url}/{self.case_type.id_of(case)}"

    @property
    def forms(self) -> CaseForms:
        return CaseForms(self.case_type, self.context, current())

    def show_form(
        self, form: Form, title: str, fields: Sequence[CaseField], key: str = "", **variables: Any
    ) -> Response:
        """Render ``form_template`` for the case ``key``, or for a new case."""
        groups: Sequence[FormGroup] = variables.pop("form_groups", ())
        has_summary = variables.pop("has_summary", bool(key))
        controls = self.forms.name_people(form, self.forms.controls(fields))
        controls, folds = fold_controls(form, controls, groups)
        back_url, back_label = self.back_link(key)
        summary = self._read_summary(key) if has_summary else None
        if summary and not self.case_type.confidential:
            back_label = summary.heading
        return show(
            self.form_template,
            title=title,
            status=form.status,
            back=(back_url, back_label),
            case_type=self.case_type,
            is_new=not key,
            record_summary=summary,
            form=form,
            controls=controls,
            folds=folds,
            has_files=any(field.kind == "file" for field in fields),
            **variables,
        )

    def _read_summary(self, key: str) -> CaseSummary | None:
        """Read the case as its own page does, with the same access and the same log entry."""
        try:
            case = self.cases.get(key, by=current())
        except Refusal:  # a refused form keeps its text even after access is lost
            return None
        url = self.case_url(case)
        display = CaseDisplay(self.case_type, case, (), url, self.context, self._link_labels(case))
        return summarise(self.case_type, case, display, self.context)

    def _link_labels(self, case: CaseView) -> dict[str, str]:
        labels: dict[str, str] = {}
        for field in self.case_type.fields:
            if field.kind == "case" and (case_id := case.get(field.stored_name)):
                target = self.case_type.links[field.name].case_type
                labels |= link_labels(target, [case_id], current(), self.context)
        return labels

    def back_link(self, key: str) -> tuple[str, str]:
        where = {self.case_type.url_field: key}
        if key and (case := self.cases.find_one(where, by=current())):
            return self.case_url(case), format_title(self.case_type, case)
        return self.url, t(*self._title)
