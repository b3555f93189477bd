"""Move the custom and hidden fields of forms out and in. Move in removes no custom field."""

from collections.abc import Iterator, Sequence

from marshmallow import fields, validate

from services.registers.context import Context
from services.registers.core.case_forms.cases.form_settings import (
    NewField,
    check_form,
    hideable_fields,
    resolve_form,
)
from services.registers.workspace.case_catalogue.cases import KINDS
from shared.exports.archive import ExportFile
from shared.exports.exporter import ExportScope
from shared.exports.settings import Entry, EntrySchema, SettingsFile
from shared.pages import Bilingual
from shared.security.auth import Identity


class MovedForm(EntrySchema):
    form = fields.String(required=True, validate=validate.OneOf([*KINDS]))
    without = fields.List(fields.String())
    own = fields.List(fields.Nested(NewField()), required=True)


def export_forms(scope: ExportScope, context: Context) -> list[ExportFile]:
    return FORMS_FILE.write(_list_forms(scope, context), scope, context)


def _list_forms(scope: ExportScope, context: Context) -> Iterator[Entry]:
    """Give the top organisation what it inherits, since those above it do not move."""
    organisations = context.store.replicas.within([scope.path])
    for name, kind in KINDS.items():
        stored = context.store.forms.by_organisation(kind.collection)
        if not stored:
            continue
        hideable = {field.name for field in hideable_fields(kind)}
        for organisation in organisations:
            key = organisation["_id"]
            form = resolve_form(scope.path if key == scope.organisation_id else f"/{key}/", stored)
            own = [
                {"name": field.name, "kind": field.kind, "choices": [*field.choices]}
                for field in form.custom
            ]
            entry: dict[str, object] = {"form": name, "own": own}
            if form.hidden or "without" in stored.get(key, {}):
                entry["without"] = [field for field in form.hidden if field in hideable]
            if (own or "without" in entry) and organisation["status"] == "active":
                yield organisation, entry


def _import_forms(entries: Sequence[Entry], by: Identity, context: Context) -> None:
    forms = context.store.forms
    checked = []
    for organisation, entry in entries:
        kind = KINDS[entry.pop("form")]
        stored = forms.by_organisation(kind.collection)
        names = {field.name for field in resolve_form(organisation["path"], stored).custom}
        own = stored.get(organisation["_id"], {}).get("own", [])
        patch = entry | {"own": own + [row for row in entry["own"] if row["name"] not in names]}
        changes = check_form(kind, organisation, patch, by=by, context=context)
        checked.append((organisation["_id"], kind.collection, changes))
    for form in checked:
        forms.replace(*form)


FORMS_FILE = SettingsFile(
    "form-fields.json",
    Bilingual("导入自定义字段", "Import custom fields"),
    Bilingual("自定义字段已导入。", "The custom fields have been imported."),
    MovedForm,
    _import_forms,
)
