"""The pages that change a case through a form.

``key`` is the case's id in the URL. The repository makes every permission check. ``form.attempt``
runs an action and returns whether it succeeded, leaving the value in ``form.result`` or the errors
on the form.
"""

from collections.abc import Sequence
from dataclasses import replace
from functools import reduce
from typing import Any

from flask import Response, request
from marshmallow import Schema

from shared.cases import schemas
from shared.cases.action_pages import describe_effect
from shared.cases.base_pages import BasePages
from shared.cases.custom_fields import CUSTOM_VALUES, FormSettings
from shared.cases.detail_rows import CaseDisplay
from shared.cases.permissions import warn_of_children
from shared.cases.policy import Access
from shared.cases.refusals import ActionNotAllowed
from shared.cases.schemas import CORRECTION
from shared.cases.timeline import Timeline, TimelineItem
from shared.cases.transitions import Transition
from shared.cases.views import CaseView
from shared.conditions import Unmet
from shared.pages import EditForm, Form, done, t
from shared.refusal import Refusal
from shared.web import current
from shared.web.revisions import lock_for_edit

_ADD = ("新增", "Add")


class FormPages(BasePages):
    """The forms that create or edit a case, apply a transition or correct a history entry."""

    preselects_own_office = True

    def initial_values(self) -> dict[str, Any]:
        """Prefill the creation form from the URL, which must never carry encrypted values."""
        return {
            field.name: request.args.get(field.name, "")[:40]
            for field in self.case_type.input_fields
            if not self.case_type.is_encrypted(field)
        }

    def load_new(self, form: Form, schema: Schema) -> dict[str, Any]:
        """Validate the creation form."""
        return self.forms.load(form, schema, self.case_type.input_fields)

    def create(self, values: dict[str, Any]) -> CaseView:
        return self.cases.create(values, by=current())

    def new_page(self) -> Response:
        case_type = self.case_type
        paths = current().paths(self._policy.create_role)
        form = Form(self._with_own_office(self.initial_values(), paths))
        # Offices can hide fields and add their own. The organisation is not chosen yet, so use what
        # the user's offices have in common; ``_after_create`` asks for the rest.
        by_office = [case_type.form_settings(path, self.context) for path in paths]
        settings = reduce(FormSettings.intersection, by_office or [FormSettings()])

        def save() -> CaseView:
            schema = schemas.create_schema(case_type, settings)
            return self.create(self.load_new(form, schema))

        if form.sent and form.attempt(save):
            return self._after_create(form.result, settings)
        fields = settings.form_fields(case_type.input_fields)
        return self.show_form(
            form,
            t(*(case_type.layout.add_label or case_type.label(*_ADD))),
            fields,
            submit_label=t(*(case_type.layout.add_label or case_type.label("保存", "Save"))),
            description=t(*case_type.description),
            notes=[t(*note) for note in case_type.layout.form_notes],
            form_groups=case_type.layout.form_groups,
        )

    def _with_own_office(self, values: dict[str, Any], paths: Sequence[str]) -> dict[str, Any]:
        """Preselect the user's office, if she has only one and the form requires an organisation.

        A confidential case's organisation decides who may read it, so the user chooses that one.
        """
        is_required = any(
            field.name == "organisation_id" and field.required
            for field in self.case_type.input_fields
        )
        is_open = self.preselects_own_office and is_required and not values.get("organisation_id")
        if not is_open or len(paths) != 1 or self.case_type.confidential:
            return values
        return values | {"organisation_id": paths[0].strip("/").rpartition("/")[2]}

    def _after_create(self, case: CaseView, shown: FormSettings) -> Response:
        """Continue to the edit page if the chosen organisation has further custom fields."""
        can_edit = self.case_type.editable and case.access is Access.CONTENT
        custom = self._form_settings(case).custom if can_edit else ()
        if all(field in shown.custom for field in custom):
            return self.after_write(case)
        return done(
            f"{self.case_url(case)}/change",
            "已登记。请补充填写该组织要求的以下内容。",
            "Record saved. This organisation also needs the details below.",
        )

    def edit_page(self, key: str) -> Response:
        lock_for_edit(key)
        case_type = self.case_type
        case = self.cases.get_for_edit(key, by=current())
        settings = self._form_settings(case)
        editable = case_type.editable_fields
        fields = settings.form_fields(editable)
        initial = self.forms.initial_values(editable, case)
        form = EditForm({**initial, CUSTOM_VALUES: settings.initial_values(case)}, record=case)

        def save() -> CaseView:
            values = self.forms.load(form, schemas.edit_schema(case_type, settings), editable)
            # Fields that the office hides are not posted, and must not be reset to their defaults.
            hidden = (field.stored_name for field in editable if field not in fields)
            values |= {name: case.get(name) for name in hidden}
            return self.cases.edit(key, values, by=current())

        if form.sent and form.attempt(save):
            # An edit can take away the editor's own access.
            url = self.url if form.result.access is Access.NONE else self.case_url(case)
            return done(url, "已修改。", "Changes saved.")
        title = t(*case_type.label("修改", "Edit"))
        kept = t("修改后，办理记录中仍可查到原来的内容。", "The history keeps the earlier values.")
        return self.show_form(
            form,
            title,
            [*fields, *case_type.edit_inputs],
            key,
            description=kept if case_type.confidential else "",
            submit_label=t("保存修改", "Save changes"),
            form_groups=case_type.layout.form_groups,
            has_summary=False,
        )

    def _form_settings(self, case: CaseView) -> FormSettings:
        path = self.case_type.organisation.current_path(case, self.context)
        return self.case_type.form_settings(path, self.context)

    def transition_page(self, key: str, transition: Transition) -> Response:
        """Show and handle a transition's form. A refusal keeps the text, even if access is lost."""
        form = Form()
        title = t(transition.zh, transition.en)
        unmet = list[Unmet]()
        if not form.sent:
            permissions = self.cases.permissions(key, by=current())
            if transition in permissions.inapplicable:  # after Back, or a colleague was first
                return done(
                    f"{self.url}/{key}",
                    "这一步已经办过，或现在不能办理。请查看下方的最新进展。",
                    "That step is already done or does not apply now. This is the current record.",
                )
            if transition not in permissions.transitions:
                raise permissions.obstacle or ActionNotAllowed
        elif form.attempt(lambda: self._apply(key, transition, form)):
            if transition.saved_message and form.result.has_content:
                return done(self.case_url(form.result), *transition.saved_message)
            return self.after_write(form.result)
        if transition.conditions:
            unmet = self.cases.unmet_by_transition(key, by=current()).get(transition.name, [])
        if self.case_type.children and (case := self.cases.find_by_id(key, by=current())):
            unmet += warn_of_children(self.case_type, case, self.context).get(transition.name, [])
        return self.show_form(
            form,
            title,
            transition.inputs,
            key,
            submit_label=title,
            unmet_conditions=unmet,
            description=t(*transition.description),
            effect=describe_effect(self.case_type, transition),
        )

    def _apply(self, key: str, transition: Transition, form: Form) -> CaseView:
        schema = schemas.transition_schema(self.case_type, [transition], for_form=True)
        values = self.forms.load(form, schema, transition.inputs)
        return self.cases.apply(key, transition.name, values, by=current())

    def correction_page(self, key: str, sequence: int) -> Response:
        form = Form()

        def save() -> CaseView:
            text = form.load(schemas.input_schema("correction", [CORRECTION]))["text"]
            return self.cases.correct(key, sequence, text, by=current())

        if not form.sent and self.cases.get(key, by=current()).access < Access.CONTENT:
            raise ActionNotAllowed
        if form.sent and form.attempt(save):
            return self.after_write(form.result)
        title = t("更正办理记录", "Correct an entry")
        description = t(
            "更正将作为新的一条加入办理记录，原来的内容仍会保留。",
            "Your correction is added to the history, and the original entry stays there.",
        )
        corrected = self._corrected_item(key, sequence)
        name = corrected.entry.transition if corrected and corrected.entry else None
        for transition in self.case_type.transitions:
            if transition.name == name and transition.correction_effect:
                description += t("", " ") + t(*transition.correction_effect)
        hint = ("请写明哪里有误，以及正确的内容。", "Say what is wrong, and what is right.")
        return self.show_form(
            form,
            title,
            [replace(CORRECTION, hint=hint)],
            key,
            description=description,
            submit_label=t("保存更正", "Save correction"),
            corrected=corrected,
        )

    def _corrected_item(self, key: str, sequence: int) -> TimelineItem | None:
        try:
            entry = self.cases.history_entry(key, sequence, by=current())
        except Refusal:
            return None
        case = self.cases.find_one({self.case_type.url_field: key}, by=current())
        if not (entry and case):
            return None
        display = CaseDisplay(self.case_type, case, [entry], self.case_url(case), self.context)
        [item] = Timeline(display).items(is_first_page=True, is_last_page=False)
        return item
