"""Per-organisation form settings for each case kind: hidden fields and custom fields."""

from collections.abc import Mapping, Sequence

from services.registers.context import Context
from services.registers.domain.own_fields import MOST, TooManyFields, must_be_new
from shared.auth import Identity
from shared.cases.kind import Field, Kind
from shared.cases.own import OfficeForm, form_at
from shared.storage.mongo import Document


def asked_at(name: str, path: str, context: Context) -> OfficeForm:
    """Return the form that applies at ``path`` for the kind stored in collection ``name``."""
    return fitted(path, context.store.forms.of(name))


def fitted(path: str, settings: Mapping[str, Document]) -> OfficeForm:
    """Merge the form settings (by organisation id) along a path.

    Hidden fields come from the nearest organisation that sets them; custom fields accumulate from
    all ancestors.
    """
    forms = [settings[key] for key in path.strip("/").split("/") if key in settings]
    without = next((form["without"] for form in reversed(forms) if "without" in form), ())
    custom: dict[str, Field] = {}
    for row in (row for form in forms for row in form.get("own", ())):
        custom.setdefault(row["name"], _field(row))
    return OfficeForm(without, [*custom.values()])


def _field(row: Document) -> Field:
    choices = {choice: (choice, choice) for choice in row["choices"]}
    return Field(
        name=row["name"], zh=row["name"], en=row["name"], kind=row["kind"], choices=choices,
        needed=False, blank=None, most=1_000_000_000 if row["kind"] == "measure" else 500,
    )  # fmt: skip


def add_field(
    kind: Kind,
    home: Document,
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
    custom = form_at(kind, home["path"], context).own
    must_be_new(
        name,
        field_type,
        choices,
        {label for field in (*kind.fields, *custom) for label in field.words},
    )
    if len(custom) >= MOST:
        raise TooManyFields(most=MOST)
    row = {
        "name": name,
        "kind": field_type,
        "choices": [*dict.fromkeys(choices)] if choices else [],
    }
    context.store.forms.add(home["_id"], kind.collection, row)
