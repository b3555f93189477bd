"""Per-organisation form settings for each case kind: hidden fields and custom fields.

Stored settings list hidden fields under ``without`` and custom fields under ``own``.
"""

from collections.abc import Mapping, Sequence

from marshmallow import fields, validate

from services.registers.context import Context
from services.registers.core.case_forms.domain import (
    MAX_CUSTOM_FIELDS,
    TYPES,
    NotHideable,
    TooManyFields,
    validate_new_field,
)
from shared.cases import (
    CaseField,
    CaseType,
)
from shared.cases.custom_fields import FormSettings
from shared.replicas.records import OrganisationReplica
from shared.security.auth import Identity
from shared.storage.mongo import Document
from shared.web.schemas import Input, Lines, Prose


class NewField(Input):
    """A custom field; a "choice" needs at least two ``choices``."""

    name = Prose(required=True, max=40)
    kind = fields.String(required=True, validate=validate.OneOf([*TYPES]))
    choices = Lines(Prose(max=50), load_default=list, validate=validate.Length(max=50))


def load_form(name: str, path: str, context: Context) -> FormSettings:
    """Return the form that applies at ``path`` for the kind stored in collection ``name``."""
    return resolve_form(path, context.store.forms.by_organisation(name))


def resolve_form(path: str, settings: Mapping[str, Document]) -> FormSettings:
    """Merge the form settings (by organisation id) along a path.

    Hidden fields come from the nearest organisation that sets them; custom fields accumulate from
    all ancestors.
    """
    forms = [settings[key] for key in path.strip("/").split("/") if key in settings]
    without = next((form["without"] for form in reversed(forms) if "without" in form), ())
    custom: dict[str, CaseField] = {}
    for row in (row for form in forms for row in form.get("own", ())):
        custom.setdefault(row["name"], _field(row))
    return FormSettings(without, [*custom.values()])


def _field(row: Document) -> CaseField:
    choices = {choice: (choice, choice) for choice in row["choices"]}
    return CaseField(
        name=row["name"],
        zh=row["name"],
        en=row["name"],
        kind=row["kind"],
        choices=choices,
        required=False,
        blank=None,
        maximum=1_000_000_000 if row["kind"] == "measure" else 500,
    )


def add_field(
    kind: CaseType,
    home: OrganisationReplica,
    name: str,
    field_type: str,
    choices: Sequence[str],
    *,
    by: Identity,
    context: Context,
) -> None:
    """Add a custom field for an organisation and its descendants.

    Raises OutOfScope, FieldThere, NothingToChoose, TooManyFields.
    """
    by.must_reach("coordinator", home["path"])
    custom = kind.form_settings(home["path"], context).custom
    row = _new_field(kind, custom, name, field_type, choices)
    context.store.forms.add(home["_id"], kind.collection, row)


def hideable_fields(kind: CaseType) -> list[CaseField]:
    """Return the built-in fields that an office may hide."""
    return [
        field
        for field in kind.input_fields
        if not (field.required or field.has_default or field.qualifies)
    ]


def change_form(
    kind: CaseType, home: OrganisationReplica, patch: Document, *, by: Identity, context: Context
) -> None:
    """Replace an organisation's hidden fields (``without``), custom fields (``own``) or both.

    Inherited custom fields may be repeated unchanged. Raises NotHideable and add_field's errors.
    """
    changes = check_form(kind, home, patch, by=by, context=context)
    context.store.forms.replace(home["_id"], kind.collection, changes)


def check_form(
    kind: CaseType, home: OrganisationReplica, patch: Document, *, by: Identity, context: Context
) -> Document:
    """Check and return the settings that ``change_form`` stores."""
    by.must_reach("coordinator", home["path"])
    hideable = [field.name for field in hideable_fields(kind)]
    changes = dict(patch)
    if not {*patch.get("without", ())} <= {*hideable}:
        raise NotHideable(field="without", names=", ".join(hideable))
    if "own" in patch:
        parent_path = home["path"].removesuffix(f"{home['_id']}/")
        custom = [*kind.form_settings(parent_path, context).custom]
        inherited = [(field.name, field.kind, [*field.choices]) for field in custom]
        changes["own"] = []
        for row in patch["own"]:
            if (values := (row["name"], row["kind"], row["choices"])) not in inherited:
                changes["own"].append(_new_field(kind, custom, *values))
                custom.append(_field(row))
    return changes


def _new_field(
    kind: CaseType, custom: Sequence[CaseField], name: str, field_type: str, choices: Sequence[str]
) -> Document:
    labels = {label for field in (*kind.fields, *custom) for label in field.words}
    validate_new_field(name, field_type, choices, labels)
    if len(custom) >= MAX_CUSTOM_FIELDS:
        raise TooManyFields(most=MAX_CUSTOM_FIELDS)
    return {"name": name, "kind": field_type, "choices": [*dict.fromkeys(choices)]}
