"""Divide the self-registration form into three steps.

The server stores nothing between steps. Each page carries the other steps' input in hidden fields,
so the ID number is only ever in the bodies of POST requests and of their uncached responses.
"""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from marshmallow import Schema

from services.volunteers.context import Context
from services.volunteers.core.organisations.pages import picker
from services.volunteers.core.registration.operations.applicants import check_applicant
from services.volunteers.core.registration.operations.details import parse_guardian
from shared.contracts.volunteer_fields import FIELDS
from shared.pages import Form
from shared.parsing.phones import parse_phone

IDENTITY = 1
CONTACT = 2
PASSWORD = 3
_PROFILE_FIELDS = tuple(field.name for field in FIELDS)
_FIELDS = {
    IDENTITY: ("name", "identity", "birth_date", "sex"),
    CONTACT: ("phone", "organisation_id", "residence_code", "guardian", *_PROFILE_FIELDS),
    PASSWORD: ("password", "password_again", "consent_version"),
}
_STEP_OF = {name: step for step, names in _FIELDS.items() for name in names}
_STEP_OF["has_history"] = CONTACT
_NEVER_CARRIED = ("password", "password_again")
_ADULT_AGE = 18


@dataclass(frozen=True, slots=True)
class StepView:
    """The step to show. ``carried`` is the input of the other steps."""

    number: int
    carried: dict[str, str]
    is_minor: bool
    needs_guardian: bool
    shows_profile_fields: bool


class Steps:
    """The progress of one request through the form. ``schema`` is that of the whole form."""

    def __init__(self, form: Form, schema: type[Schema], context: Context) -> None:
        self._form = form
        self._schema = schema
        self._context = context
        # Anything else counts as the last step, which checks the whole form.
        submitted = {"1": IDENTITY, "2": CONTACT}.get(form.value("step"), PASSWORD)
        self._number = submitted if form.sent else IDENTITY

    def submit(self, register: Callable[[], Any]) -> bool:
        """Go back or on, or call ``register`` after the last step; return whether it succeeded."""
        form = self._form
        if "back" in form.submitted:
            self._number = max(self._number - 1, IDENTITY)
        elif self._number == PASSWORD:
            if picker.submit_unless_search(form, register):
                return True
        elif picker.submit_unless_search(form, self._check):
            self._number += 1
        if form.errors:
            self._number = min(_step_of(name) or self._number for name in form.errors)
            form.errors = {
                name: texts
                for name, texts in form.errors.items()
                if _step_of(name) in (self._number, None)
            }
        return False

    def view(self) -> StepView:
        """Describe the step to show after ``submit``."""
        form = self._form
        values = form.submitted if form.sent else form.first
        age = self._find_age() if self._number == CONTACT else None
        has_guardian_error = any(name.startswith("guardian") for name in form.errors)
        return StepView(
            number=self._number,
            carried={
                name: form.value(name)
                for name in values
                if _step_of(name) not in (self._number, None) and name not in _NEVER_CARRIED
            },
            is_minor=has_guardian_error or (age is not None and age < _ADULT_AGE),
            needs_guardian=age is not None and age < self._context.settings.guardian_age,
            shows_profile_fields=any(
                form.value(name) or name in form.errors for name in _PROFILE_FIELDS
            ),
        )

    def _check(self) -> None:
        """Validate the steps so far, without revealing whether anyone is registered."""
        context = self._context
        settings = self._context.settings
        if self._number == IDENTITY:
            check_applicant(self._load(IDENTITY), context=context)
            return
        fields = self._load(IDENTITY, CONTACT)
        parse_phone(fields["phone"], settings.phone_region)
        context.store.organisations.get_active(fields["organisation_id"], field="organisation_id")
        guardian = parse_guardian(fields["guardian"], settings, context.clock())
        check_applicant(fields, context=context).check_guardian(guardian)

    def _load(self, *steps: int) -> dict[str, Any]:
        return self._form.load(self._schema(only=[name for s in steps for name in _FIELDS[s]]))

    def _find_age(self) -> int | None:
        probe = Form()
        if probe.attempt(lambda: check_applicant(self._load(IDENTITY), context=self._context).age):
            return int(probe.result)
        return None


def _step_of(field: str) -> int | None:
    return _STEP_OF.get(field.partition(".")[0])
