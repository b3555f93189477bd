"""The activity form: show its values, and read what was submitted."""

import builtins
from collections.abc import Callable, Mapping
from contextlib import suppress
from datetime import datetime
from typing import Any

from flask import request
from marshmallow import Schema, ValidationError
from werkzeug.datastructures import MultiDict

from services.activities.core.programme.domain.lifecycle import REQUIRED_FIELDS, InThePast
from services.activities.core.programme.domain.role_credits import TRAINING, get_credit_type
from services.activities.core.programme.domain.validation import EndBeforeStart
from services.activities.core.publishing.operations.edit_preview import Effects
from services.activities.core.publishing.operations.pictures import prepare_picture
from services.activities.core.publishing.pages import shift_rows, shift_times
from services.activities.store import Store
from shared.contracts.activity_fields import DETAIL_FIELDS, FIELDS
from shared.pages import Bilingual, EditForm, Form, t
from shared.pages.form_data import form_to_json
from shared.pages.words import dial
from shared.parsing.cells import join_list
from shared.web.problems import language

_MULTI_VALUE_FIELDS = ("team_ids", "belongs_to")
_TYPED_LISTS = tuple(field.name for field in FIELDS if field.kind == "texts")
# Submitted fields that steer the request, and are no values of the activity.
_CONTROL_FIELDS = ("csrf", "command", "form", "do", "boxes", "revision")

_NOT_A_PHONE = Bilingual(
    "请填写可以拨打的电话号码，例如 0575-8412 3456。",
    "Enter a phone number that can be dialled, such as 0575-8412 3456.",
)
# The fields that pre-fill the form. The person in charge is entered as ``in_charge`` instead.
_EDITABLE_FIELDS = {field.name for field in FIELDS if field.kind != "person"}
_RISK_FIELDS = ("risks", "bodily_risk", "insurance")
_FOLDS = {
    "about": ("kind", "description", "picture", "remove_picture"),
    "sign_up": (
        *("mode", "opens_at", "closes_at", "withdrawal_minutes"),
        *("minimum_age", "maximum_age", "qualifications", "team_ids"),
    ),
    "contact": ("in_charge", "person_in_charge_id", "contact", "bring", *_RISK_FIELDS),
    "more": (
        *("organisation_id", "place_id", "co_hosts", "weeks", "course", "point", "check_in"),
        *(field.name for field in DETAIL_FIELDS),
    ),
    "course": ("course",),
    "location": ("point", "check_in"),
}
"""The fields of each fold. "more" contains the last two."""


class ActivityForm(Form):
    """The activity form. It displays its own values, as rows can change after submission.

    ``first`` holds the values to display: the initial ones, or after a POST the submitted ones.
    ``step`` is the pressed button, such as "publish" or "remove_role:0.1". ``boxes`` names the
    page's checkboxes, since a browser sends nothing for an unticked one.
    """

    def __init__(self, first: Mapping[str, Any], name: str = "") -> None:
        super().__init__(first, name)
        self.first |= shift_times.list_days(self.first)
        self._initial = self.first
        self.boxes = request.form.getlist("boxes")
        self.effects: Effects | None = None
        self.step = request.form.get("do", "") if self.sent else ""
        if self.sent:
            self._join_times()
            self._show_submitted()

    def _join_times(self) -> None:
        self.submitted = MultiDict(self.submitted)
        for name, moment in shift_times.join_times(self.submitted).items():
            self.submitted[name] = moment
        for name, day in shift_times.list_days(self.submitted).items():
            self.submitted[name] = day

    def _show_submitted(self) -> None:
        values = {key: value for key, value in self.submitted.items() if key not in _CONTROL_FIELDS}
        lists = {key: self.submitted.getlist(key) for key in _MULTI_VALUE_FIELDS if key in values}
        self.first = shift_rows.renumber_rows(values | lists)

    @property
    def rows(self) -> builtins.list[shift_rows.ShiftRow]:
        """Return the shifts and roles to display."""
        return shift_rows.row_layout(self.first)

    @property
    def asks_for_risks(self) -> bool:
        """Return whether a new activity began without risks, which then stand outside the folds."""
        return not isinstance(self, EditForm) and not self._initial.get("risks")

    @property
    def has_learner_role(self) -> bool:
        gives = (value for name, value in self.first.items() if name.endswith(".gives"))
        return TRAINING in gives

    @property
    def is_refused_as_past(self) -> bool:
        """Whether a shift was refused because its time has passed."""
        message = InThePast().text(language())
        return any(message in messages for messages in self.errors.values())

    @property
    def open_folds(self) -> set[str]:
        """Name the folds that contain an error, a changed value or a blank required field."""
        # The symmetric difference holds the values that were added, removed or replaced.
        changed = _filled_values(self.first) ^ _filled_values(self._initial)
        blank = [name for name in REQUIRED_FIELDS if name != "description" and not self.value(name)]
        if self.ticked("bodily_risk") and not self.value("insurance"):
            blank.append("insurance")
        names = {
            name.partition(".")[0]
            for name in (*self.errors, *dict(changed), *blank, *self.lost_files)
        }
        if self.asks_for_risks:
            names -= set(_RISK_FIELDS)
        return {fold for fold, fields in _FOLDS.items() if names.intersection(fields)}

    @property
    def in_charge_name(self) -> str:
        """Return the stored person in charge by name, or else what was entered."""
        entered = self.value("in_charge")
        if entered == self._initial.get("in_charge"):
            return str(self._initial["in_charge_name"])
        return entered

    def time_of_day(self, name: str) -> str:
        """Return what the page shows of a shift's start or end."""
        return shift_times.split_moment(self.value(name))[1]

    def shows_end_day(self, row: shift_rows.ShiftRow) -> bool:
        """Return whether a shift's end date stands beside its times, instead of in a fold."""
        end = f"shifts.{row['at']}.end"
        return bool(self.value(f"{end}_day")) or end in self.errors or len(row["roles"]) != 1

    def read_picture(self) -> bytes | None:
        """Return the new picture, empty bytes to remove it, or None to keep it.

        A bad file becomes an error of the form, so that the other fields can still be checked.
        The caller must then save nothing.
        """
        if upload := request.files.get("picture"):
            # Call the base class, so that the edit form does not check for concurrent edits again.
            is_valid = Form.attempt(self, lambda: prepare_picture(upload.read()))
            picture = self.result
            self.result = None
            return picture if is_valid else None
        return b"" if self.ticked("remove_picture") else None

    def value(self, name: str) -> str:
        return str(self.first.get(name, ""))

    def list(self, name: str) -> list[str]:
        return [str(value) for value in self.first.get(name, ())]

    def ticked(self, name: str) -> bool:
        return bool(self.first.get(name))

    def errors_under(self, prefix: str) -> dict[str, builtins.list[str]]:
        """Return the errors of a list's items, which have no control of their own."""
        return {name: texts for name, texts in self.errors.items() if name.startswith(prefix)}

    def form_data(self) -> MultiDict[str, str]:
        """Return the form data to load into a schema."""
        form_data: MultiDict[str, str] = MultiDict(self.first)
        for box in self.boxes:
            form_data.add("boxes", box)
        return form_data

    def load_activity(self, schema: Schema, before: Mapping[str, Any] | None) -> dict[str, Any]:
        """Validate the form with ``schema``. Raises marshmallow's ValidationError.

        A contact phone that differs from the one ``before`` and cannot be dialled becomes an error
        of the form. The caller must then save nothing.
        """
        contact = self.value("contact").strip()
        if contact and contact != (before or {}).get("contact") and not dial(contact):
            self.wrong("contact", str(_NOT_A_PHONE))
        self._check_times_are_whole()
        try:
            loaded: dict[str, Any] = schema.load(form_to_json(schema, self.form_data()))
        except ValidationError:
            self._flag_ends_before_starts()
            raise
        return loaded

    def _check_times_are_whole(self) -> None:
        """Name each blank date or time, of which the schema would only see a malformed moment."""
        blank = []
        for row in self.rows:
            prefix = f"shifts.{row['at']}."
            if not self.value(f"{prefix}day"):
                blank.append(f"{prefix}day")
            moments = (f"{prefix}start", f"{prefix}end")
            blank += [name for name in moments if not self.time_of_day(name)]
        if blank:
            raise ValidationError({name: ["Missing data for required field."] for name in blank})

    def _flag_ends_before_starts(self) -> None:
        for row in self.rows:
            start, end = (f"shifts.{row['at']}.{name}" for name in ("start", "end"))
            with suppress(ValueError, TypeError):  # the schema reports unreadable times
                starts_at = datetime.fromisoformat(self.value(start))
                if datetime.fromisoformat(self.value(end)) <= starts_at:
                    self.wrong(end, EndBeforeStart().text(language()))

    def apply_row_action(self) -> bool:
        """Add or remove a row as the pressed button requests. Return False for other buttons."""
        changed = shift_rows.add_or_remove(self.first, self.step)
        if changed is None:
            return False
        self.first = changed | shift_times.list_days(changed)
        return True


class ActivityEditForm(EditForm, ActivityForm):
    """The form for editing a stored activity."""

    def attempt(self, action: Callable[[], Any]) -> bool:
        succeeded = super().attempt(action)
        # EditForm has merged a colleague's concurrent edit into ``submitted``, so display that.
        if self.has_conflict:
            self._show_submitted()
        return succeeded


def _filled_values(values: Mapping[str, Any]) -> set[tuple[str, str]]:
    """Return (name, text) of each value that is filled in."""
    filled = set()
    for name, value in values.items():
        items = value if isinstance(value, list) else [value]
        for item in items:
            # False is compared by identity, because 0 equals False but is a filled value.
            if item not in (None, "") and item is not False:
                filled.add((name, str(item)))
    return filled


def activity_form_values(activity: Mapping[str, Any], store: Store) -> dict[str, Any]:
    """Convert an activity to nested form values."""
    values = {name: value for name, value in activity.items() if name in _EDITABLE_FIELDS}
    if point := values.pop("point", None):
        longitude, latitude = point["coordinates"]
        values["point"] = {"latitude": latitude, "longitude": longitude}
    values["team_ids"] = list(activity["team_ids"])
    values["belongs_to"] = list(activity.get("belongs_to", ()))
    for name in _TYPED_LISTS:
        separator = ", " if name == "qualifications" else t("、", ", ")
        values[name] = join_list(activity.get(name, []), separator)
    person = store.people.get(activity["person_in_charge_id"])
    values["in_charge"] = person["number"] if person else ""
    values["in_charge_name"] = person["name"] if person else ""
    if values.get("description") == values["title"]:
        values["description"] = ""  # it was left blank, and follows the title
    # ``gives`` is what a role earns. The default, service, is not stored but must be selected.
    values["shifts"] = [
        {name: value for name, value in shift.items() if name != "cancelled"}
        | {"roles": [{**role, "gives": get_credit_type(role)} for role in shift["roles"]]}
        for shift in activity["shifts"]
    ]
    return values
