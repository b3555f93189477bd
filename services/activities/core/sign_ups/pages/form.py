"""A volunteer's full sign-up form (dates, children, questions) and later changes to it.

The sign-up form reads three query parameters: ``role_id`` limits it to one role, ``series`` offers
the shift's later weekly dates, and ``child`` opens the fields for naming a new child. An answer's
field is named ``answers.<question id>``. ``form.attempt`` runs an action, and either stores its
result in ``form.result`` or puts its errors on the form and returns False.
"""

from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from flask import Response, request
from marshmallow import Schema, ValidationError

from services.activities.context import Context
from services.activities.core.programme.domain.lifecycle import find_shift
from services.activities.core.programme.domain.role_credits import TRAINING, get_credit_type
from services.activities.core.programme.views import clean_activities
from services.activities.core.sign_ups import schemas
from services.activities.core.sign_ups.domain import agreements, eligibility, originals, questions
from services.activities.core.sign_ups.operations import series
from services.activities.core.sign_ups.operations.form import (
    can_name_children,
    is_minor,
    list_serving_children,
    may_hide_children,
    save_responses,
)
from services.activities.core.sign_ups.operations.sign_up import get_shift_activity, sign_up
from services.activities.core.sign_ups.pages.labels import CONFIRMATIONS, state
from services.activities.core.sign_ups.views import (
    clean_own_activity,
    clean_sign_up,
    get_own_sign_up,
)
from shared.json_types import JsonDict
from shared.pages import Form, Pages, done, show, t
from shared.pages.edit_forms import EditForm
from shared.pages.form_data import form_to_json
from shared.web import allow, current
from shared.web.revisions import lock_for_edit


def pages(context: Context) -> Pages:
    routes = Pages("sign_up_form", __name__)

    @routes.route("/activities/shifts/<string:shift_id>/form", methods=["GET", "POST"])
    @allow("volunteer", provisional=True)
    def fill_in_form(shift_id: str) -> Any:
        activity = get_shift_activity(shift_id, context.store)
        shift = find_shift(activity, shift_id)
        role_id = request.args.get("role_id")
        roles = [eligibility.choose_role(shift, role_id)] if role_id else shift["roles"]
        is_series = "series" in request.args
        is_course = all(get_credit_type(role) == TRAINING for role in roles)
        dates = series.list_dates(activity, shift, context) if is_series else []
        own = (
            context.store.sign_ups.list_unfinished(current().volunteer_id, context.clock())
            if dates
            else []
        )
        booked_ids = {row["shift_id"] for row in own}
        booked = [date for date in dates if date.shift["shift_id"] in booked_ids]
        dates = [date for date in dates if date.shift["shift_id"] not in booked_ids]
        form = Form({"shift_ids": [date.shift["shift_id"] for date in dates]})

        def submit() -> Any:
            if is_series and "shift_ids" not in form.submitted:
                error = t("请至少选择一个日期。", "Choose at least one date.")
                raise ValidationError({"shift_ids": [error]})
            body = load_responses(form, schemas.SeriesSignUpInput())
            message = schemas.to_request(body, shift_id, context)
            if is_series:
                return _show_outcomes(
                    series.sign_up_for_series(message, body["shift_ids"], context=context)
                )
            row = sign_up(message, context=context)
            notice = CONFIRMATIONS[row["status"]]
            return done(f"/my/shifts/{row['_id']}", notice.zh, notice.en)

        if form.sent and form.attempt(submit):
            return form.result
        [activity] = clean_activities([activity], context)
        shift = find_shift(activity, shift_id)
        role_ids = {role["role_id"] for role in roles}
        roles = [role for role in shift["roles"] if role["role_id"] in role_ids]
        is_child = is_minor(current().volunteer_id, context)
        return show(
            "sign_ups/form.html",
            title=t("报名", "Sign up"),
            status=form.status,
            back=(f"/activities/{activity['_id']}", activity["title"]),
            form=form,
            shift=shift,
            roles=roles,
            dates=dates,
            booked=booked,
            children=[] if is_course else list_serving_children(current(), activity, context),
            # True if this session may not list the caller's children, as without a password.
            may_hide_children=not is_course and may_hide_children(current(), activity),
            sign_up_form=questions.get_form(activity),
            agreement=agreements.get_agreement(activity),
            is_minor=is_child,
            can_name_children=not (is_course or is_child)
            and can_name_children(current(), activity),
            opens_new_children="child" in request.args,
            youngest_age=max(context.settings.youngest_age, activity["minimum_age"] or 0),
        )

    @routes.route("/my/shifts/<string:sign_up_id>/answers", methods=["GET", "POST"])
    @allow("volunteer")
    def edit_answers(sign_up_id: str) -> Any:
        lock_for_edit(sign_up_id)
        volunteer_id = current().volunteer_id
        url = f"/my/shifts/{sign_up_id}"
        row = get_own_sign_up(sign_up_id, volunteer_id, store=context.store)
        activity = clean_own_activity(row, context)
        asked = questions.get_form(activity)
        # Add the questions and options that she answered but that the form no longer has.
        sign_up_form = questions.form_for_editing(asked, row)
        answers = {
            question["question_id"]: questions.current_wording(stored[0], question)
            for question in sign_up_form["questions"]
            if (stored := questions.answers_to(question["question_id"], row))
        }
        # Merged profiles may have answered differently. Such a question starts blank.
        conflicts = {
            key: t("；", "; ").join(texts)
            for key, texts in questions.conflicting_answers(row).items()
        }
        values = {
            "answers": {key: text for key, text in answers.items() if key not in conflicts},
            "conflicts": conflicts,
            "emergency_contact": row.get("emergency_contact"),
        }
        form = EditForm(values, record=row)

        def submit() -> None:
            body = load_responses(form, schemas.ResponsesInput())
            # A new answer replaces all conflicting ones only if the page showed exactly those.
            shown = {key for key in conflicts if form.value(f"conflicts.{key}") == conflicts[key]}
            settled_ids = shown & body["answers"].keys()
            # ``load_responses`` drops blank answers, so clear each submitted field first.
            cleared = {
                key: "" for key in answers.keys() - conflicts if f"answers.{key}" in form.submitted
            }
            body["answers"] = answers | cleared | body["answers"]
            # Only the posted sections, such as "answers" or "emergency_contact", are replaced.
            parts = {name.partition(".")[0] for name in form.submitted}
            responses = replace(
                schemas.to_responses(body),
                settled_ids=settled_ids,
                removed_contacts=form.list("removed_contacts"),
            )
            save_responses(sign_up_id, responses, parts, volunteer_id, context=context)

        if form.sent and form.attempt(submit):
            return done(url, "报名信息已保存。", "Your answers have been saved.")
        return show(
            "sign_ups/my_answers.html",
            title=t("报名信息", "Your answers"),
            status=form.status,
            back=(url, clean_sign_up(row, context)["activity_title"]),
            form=form,
            sign_up_form=sign_up_form,
            asked=asked["questions"],
            answered=row.get("answers", []),
            conflicts=conflicts,
            # The emergency contacts of her merged profiles, which she may remove.
            other_contacts=originals.other_contacts(row),
        )

    @routes.post("/my/shifts/<string:sign_up_id>/leave-series")
    @allow("volunteer", provisional=True)
    def cancel_later_dates(sign_up_id: str) -> Response:
        volunteer_id = current().volunteer_id
        row = get_own_sign_up(sign_up_id, volunteer_id, store=context.store)
        return _show_outcomes(series.leave_series(row["shift_id"], volunteer_id, context=context))

    return routes


def load_responses(form: Form, schema: Schema) -> JsonDict:
    """Validate the posted form, leaving out blank answers. Raises ValidationError."""
    answers = {
        name.removeprefix("answers."): text
        for name, text in form.submitted.items()
        if name.startswith("answers.") and text.strip()
    }
    data = form_to_json(schema, form.submitted) | {"answers": answers}
    while data.get("new_children") and not data["new_children"][-1]:  # rows left blank
        data["new_children"].pop()
    if contact := data.get("emergency_contact"):
        _require_whole_contact(contact)
    body: JsonDict = schema.load(data)
    return body


def _require_whole_contact(contact: JsonDict) -> None:
    """Raise ValidationError, naming the field, if a contact lacks its name or phone number."""
    messages = {
        "name": t("填写紧急联系人时，联系人姓名不能为空。", "An emergency contact needs a name."),
        "phone": t(
            "填写紧急联系人时，联系人电话不能为空。", "An emergency contact needs a phone number."
        ),
    }
    if missing := {name: [text] for name, text in messages.items() if not contact.get(name)}:
        raise ValidationError({"emergency_contact": missing})


def _show_outcomes(outcomes: Sequence[series.DateOutcome]) -> Response:
    return show(
        "sign_ups/series_outcomes.html",
        title=t("各日期的结果", "Result for each date"),
        back=("/my/shifts", t("我的报名", "My shifts")),
        outcomes=outcomes,
        state=state,
    )
