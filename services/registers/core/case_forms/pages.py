"""The form fields page, where coordinators hide or add fields. Read-only for organisers.

Each record type (``CaseType``), such as projects or venues, has its own form per organisation.
"""

from flask import Response, request

from services.registers.context import Context
from services.registers.core.case_forms.cases.form_settings import (
    NewField,
    add_field,
    hideable_fields,
)
from services.registers.core.case_forms.domain import TYPES
from services.registers.core.replicas.pages import selected_organisation
from shared.cases import (
    CaseType,
)
from shared.pages import Bilingual, EditForm, Form, Pages, done, show, t
from shared.replicas.records import OrganisationReplica
from shared.web import allow, current
from shared.web.revisions import lock_for_edit

TITLE = Bilingual("表单设置", "Form fields")
_REMOVED = (
    "字段已移除，已填内容保留。如需恢复，请添加同名字段。",
    "Field removed. Existing values are kept. To restore it, add a field with the same name.",
)


def pages(path: str, kind: CaseType, context: Context) -> Pages:
    """Build the form fields route for the kind served at /desk/<path>."""
    routes = Pages(f"asked_{path}", __name__, url_prefix=f"/desk/{path}")
    optional = hideable_fields(kind)

    @routes.route("/asked", methods=["GET", "POST"])
    @allow("organiser")
    def edit_form_fields() -> Response:
        """Show the form's fields, and hide, add or remove fields on POST."""
        home = selected_organisation(context)
        by = current()
        lock_for_edit(f"{home['_id']}/{path}")
        office_form = kind.form_settings(home["path"], context)
        hidden = [field.name for field in optional if field.name in office_form.hidden]
        ticked = EditForm(
            {"fields": [field.name for field in optional if field.name not in hidden]}, "fields"
        )
        added = Form(name="own")
        removed = Form(name="remove")
        href = f"/desk/{path}/asked?organisation_id={home['_id']}"
        if request.method == "POST":
            by.must_reach("coordinator", home["path"])
        if ticked.sent:
            unticked = [field.name for field in optional if field.name not in ticked.list("fields")]
            forms = context.store.forms
            if ticked.attempt(lambda: forms.set_hidden(home["_id"], kind.collection, unticked)):
                return done(href, "已保存。", "Changes saved.")
        if removed.sent:
            context.store.forms.remove(home["_id"], kind.collection, removed.value("name"))
            return done(href, *_REMOVED)
        if added.sent and added.attempt(lambda: _add(added, kind, home, context)):
            return done(href, "已添加。", "Field added.")
        custom = (
            context.store.forms.by_organisation(kind.collection).get(home["_id"], {}).get("own", ())
        )
        return show(
            "case_forms/form_fields.html",
            title=str(TITLE),
            home=home,
            back=(f"/desk/{path}", t(*kind.title)),
            status=max(added.status, ticked.status),
            ticked=ticked,
            added=added,
            form=Form({"organisation_id": home["_id"]}),
            units=context.store.replicas.choices(by.paths("organiser")),
            may_change=by.reaches("coordinator", home["path"]),
            optional=[(field.name, t(*field.words)) for field in optional],
            fixed=[t(*field.words) for field in kind.input_fields if field.required],
            types=[(key, t(*labels).capitalize()) for key, labels in TYPES.items()],
            own=[(field, t(*TYPES[field.kind])) for field in office_form.custom],
            mine={field["name"] for field in custom},
        )

    return routes


def _add(form: Form, kind: CaseType, home: OrganisationReplica, context: Context) -> None:
    data = form.load(NewField())
    add_field(
        kind, home, data["name"], data["kind"], data["choices"], by=current(), context=context
    )
