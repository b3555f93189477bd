"""The organiser's pages for editing the sign-up form and reading emergency contacts."""

from typing import Any

from flask import Response
from marshmallow import ValidationError

from services.activities.context import Context
from services.activities.core.programme.domain.charge import charge_holder_id
from services.activities.core.programme.operations import list_later_weeks
from services.activities.core.programme.pages import show_activity_tab
from services.activities.core.programme.views import get_managed_activity
from services.activities.core.sign_ups.domain.questions import MAX_QUESTIONS, get_form
from services.activities.core.sign_ups.operations.emergency_contacts import list_emergency_contacts
from services.activities.core.sign_ups.operations.form import save_form
from services.activities.core.sign_ups.schemas import QuestionInput, SignUpFormInput
from shared.json_types import JsonDict
from shared.pages import Form, Pages, done
from shared.pages.edit_forms import EditForm
from shared.web import allow, current
from shared.web.revisions import lock_for_edit


def pages(context: Context) -> Pages:
    routes = Pages("question_pages", __name__, url_prefix="/organise")

    @routes.route("/<string:activity_id>/questions", methods=["GET", "POST"])
    @allow("volunteer")
    def edit_questions(activity_id: str) -> Any:
        lock_for_edit(activity_id)
        activity = get_managed_activity(activity_id, current(), store=context.store)
        form = EditForm(get_form(activity), record=activity)
        url = f"/organise/{activity_id}"
        if form.sent and form.attempt(
            lambda: save_form(activity_id, _load(form), current(), context=context)
        ):
            return done(url, "报名表已保存。", "The sign-up form has been saved.")
        return show_activity_tab(
            "sign_ups/questions.html",
            activity,
            "questions",
            context,
            status=form.status,
            form=form,
            max_questions=MAX_QUESTIONS,
            has_later_weeks=bool(list_later_weeks(activity, context.store)),
        )

    @routes.get("/<string:activity_id>/emergency-contacts")
    @allow("volunteer")
    def show_emergency_contacts(activity_id: str) -> Response:
        caller = current()
        activity = get_managed_activity(activity_id, caller, store=context.store)
        is_in_charge = caller.holds(charge_holder_id(activity))
        rows = list_emergency_contacts(activity_id, caller, context=context) if is_in_charge else []
        return show_activity_tab(
            "sign_ups/emergency_contacts.html",
            activity,
            "contacts",
            context,
            is_in_charge=is_in_charge,
            in_charge=context.store.people.contacts_by_activity([activity])[activity_id],
            rows=rows,
        )

    return routes


def _load(form: Form) -> JsonDict:
    """Validate the rows that are not blank. Options are split by line, so may contain commas."""
    data = form.submitted
    rows = {}
    for number in range(MAX_QUESTIONS):
        prefix = f"questions.{number}"
        text = data.get(f"{prefix}.text", "").strip()
        options = [*filter(str.strip, data.get(f"{prefix}.options", "").splitlines())]
        if text or options:
            row: JsonDict = {"options": options, "required": f"{prefix}.required" in data}
            if f"{prefix}.reworded" in data:  # the same question in new words keeps its id
                row["question_id"] = data.get(f"{prefix}.question_id") or None
            rows[prefix] = row | ({"text": text} if text else {})
    schema = QuestionInput()
    if errors := {key: error for key, row in rows.items() if (error := schema.validate(row))}:
        raise ValidationError(errors)
    body: JsonDict = SignUpFormInput().load(
        {"questions": list(rows.values()), "emergency_contact": data.get("emergency_contact")}
    )
    return body
