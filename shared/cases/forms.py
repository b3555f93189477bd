"""Handle the office forms that create and edit a case (a record in an approval workflow)."""

from typing import Any

from flask import Response, request
from marshmallow import Schema

from shared.auth import Identity
from shared.cases import reading, schemas
from shared.cases.kind import Kind, Record
from shared.cases.own import OfficeForm, form_at
from shared.cases.shown import options_of
from shared.cases.standing import place_of
from shared.cases.taking import change, file
from shared.pages import EditForm, Form, Pages, done, show, t
from shared.people.directory import Directory
from shared.web import allow, current
from shared.web.revisions import lock_for_edit


def add_change(blueprint: Pages, kind: Kind, context: Any, href: str) -> None:
    """Register the edit page at ``<href>/<key>/change``."""

    @blueprint.route("/<string:key>/change", methods=["GET", "POST"])
    @allow(kind.files)
    def change_one(key: str) -> Response:
        lock_for_edit(key)
        by = current()
        record = reading.one(kind, key, by=by, context=context)
        by.must_reach(kind.files, place_of(kind, record, context))
        office_form = form_at(kind, place_of(kind, record, context), context)
        form_fields = office_form.asked(kind.changed)
        form = EditForm(
            {**_as_typed(kind, record, context), "own": office_form.typed(record)}, record=record
        )
        hidden_values = {
            field.kept: record.get(field.kept) for field in kind.changed if field not in form_fields
        }
        if form.sent and form.attempt(
            lambda: _change(form, kind, office_form, key, hidden_values, context)
        ):
            return done(f"{href}/{key}", "已修改。", "Changes saved.")
        return show(
            "cases/new.html", title=t(*kind.label("修改", "Edit")),
            back=(f"{href}/{key}", record.get("title") or t(*kind.label())),
            form=form, status=form.status,
            asked=[(field, options_of(field, kind.files, by, context)) for field in form_fields],
        )  # fmt: skip


def may_change(kind: Kind, record: Record, by: Identity, context: Any) -> bool:
    """Return whether the caller may edit the case in its current state."""
    ended = kind.ended(kind.state_of(record))
    return kind.lasts and not ended and by.reaches(kind.files, place_of(kind, record, context))


def _as_typed(kind: Kind, record: Record, context: Any) -> dict[str, Any]:
    """Return the edit form's initial values, with person ids replaced by volunteer numbers."""
    values = {field.name: record.get(field.kept, field.blank) for field in kind.changed}
    for field in (field for field in kind.changed if field.kind == "person" and values[field.name]):
        values[field.name] = (context.store.copies.person(values[field.name]) or {}).get("number")
    return values


def _change(
    form: Form, kind: Kind, office_form: OfficeForm, key: str, hidden_values: Record, context: Any
) -> Any:
    """Save the submitted edit form. Fields that it does not show keep their ``hidden_values``."""
    values = _typed(form, kind, schemas.changing(kind, office_form.own), context)
    return values and change(kind, key, {**values, **hidden_values}, by=current(), context=context)


def filing(form: Form, kind: Kind, office_form: OfficeForm, context: Any) -> Any:
    """Create a case from the submitted form."""
    values = _typed(form, kind, schemas.filing(kind, office_form.own), context)
    return values and file(kind, values, by=current(), context=context)


def _typed(form: Form, kind: Kind, schema: Schema, context: Any) -> dict[str, Any]:
    """Load the form and resolve the people it names. Raises PersonNotFound, PersonUnclear."""
    values = form.load(schema)
    for field in kind.asked:
        is_new = values.get(field.qualifies) not in (None, "", form.first.get(field.qualifies))
        if is_new and request.form.get(field.name) == "":
            raise field.missing(field=field.name)
    for field in (
        field for field in kind.asked if field.kind == "person" and values.get(field.kept)
    ):
        people, paths = context.store.copies.kept["people"].rows, current().paths(kind.files)
        directory = Directory(people, paths, context.today, include_former=True)
        values[field.kept] = directory.require(values[field.kept], field.name)["_id"]
    return values
