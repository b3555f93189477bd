"""Convert between a bulletin's values and its form, whose fields are flat."""

from collections.abc import Mapping
from typing import Any

from marshmallow import ValidationError
from werkzeug.datastructures import MultiDict

from services.activities.publicity.bulletins.schemas import TEXTS_BY_ID, BulletinChanges
from services.activities.publicity.bulletins.views.bulletin import BulletinView
from shared.json_types import JsonDict
from shared.pages import EditForm, Form
from shared.pages.form_data import form_to_json


def build_form(view: BulletinView, *, sent: bool) -> EditForm:
    values: JsonDict = {**view.values}
    for group in TEXTS_BY_ID:
        values |= {f"{group}-{key}": text for key, text in values.pop(group).items()}
    return EditForm(values, record=view.bulletin, sent=sent)


def read_changes(form: Form, view: BulletinView) -> JsonDict:
    """Return the submitted values, with None for each that is as proposed.

    Such a value is not stored, so it goes on following the activity. Raises ValidationError.
    """
    proposed: Mapping[str, Any] = view.proposed
    schema = BulletinChanges(exclude=[*TEXTS_BY_ID])
    typed = MultiDict(form.submitted)
    if "number" in typed:
        typed["number"] = typed["number"].strip().removeprefix("第")
    values = schema.load(form_to_json(schema, typed))
    if "photo_ids" in values and {*values["photo_ids"]} == {*proposed["photo_ids"]}:
        values["photo_ids"] = None
    changes: JsonDict = {name: _unless(value, proposed[name]) for name, value in values.items()}
    for group, field in TEXTS_BY_ID.items():
        changes[group] = {}
        for key, original in proposed[group].items():
            name = f"{group}-{key}"
            if name not in form.submitted:
                continue
            try:
                text = field.deserialize(form.submitted[name])
            except ValidationError as error:
                raise ValidationError({name: error.messages}) from error
            changes[group][key] = _unless(text, original)
    return changes


def _unless(value: object, proposed: object) -> object:
    return None if value == proposed else value
