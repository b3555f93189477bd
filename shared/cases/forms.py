"""The forms in which the office files a case and says anew what it says."""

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


def add_change(made: Pages, kind: Kind, context: Any, href: str) -> None:
    @made.route("/<string:key>/change", methods=["GET", "POST"])
    @allow(kind.files)
    def change_one(key: str) -> Response:
        lock_for_edit(key)
        by = current()
        record = reading.one(kind, key, by=by, context=context)
        by.must_reach(kind.files, place_of(kind, record, context))
        here = form_at(kind, place_of(kind, record, context), context)
        asked = here.asked(kind.changed)
        form = EditForm(
            {**_as_typed(kind, record, context), "own": here.typed(record)}, record=record
        )
        kept = {one.kept: record.get(one.kept) for one in kind.changed if one not in asked}
        if form.sent and form.attempt(lambda: _change(form, kind, here, key, kept, context)):
            return done(f"{href}/{key}", "已修改。", "Changes saved.")
        return show(
            "cases/new.html", title=t(*kind.title), back=(f"{href}/{key}", t(*kind.title)),
            form=form, status=form.status, button=t("保存", "Save"),
            asked=[(one, options_of(one, kind.files, by, context)) for one in asked],
        )  # fmt: skip


def may_change(kind: Kind, record: Record, by: Identity, context: Any) -> bool:
    """Whether this person may say anew what it says."""
    ended = kind.ended(kind.state_of(record))
    return kind.lasts and not ended and by.reaches(kind.files, place_of(kind, record, context))


def _as_typed(kind: Kind, record: Record, context: Any) -> dict[str, Any]:
    """What stands in the form at first: people by their numbers."""
    shown = {one.name: record.get(one.kept, one.blank) for one in kind.changed}
    for one in (one for one in kind.changed if one.kind == "person" and shown[one.name]):
        shown[one.name] = (context.store.copies.person(shown[one.name]) or {}).get("number")
    return shown


def _change(form: Form, kind: Kind, here: OfficeForm, key: str, kept: Record, context: Any) -> Any:
    """``kept``: what was not asked."""
    typed = _typed(form, kind, schemas.changing(kind, here.own), context)
    return typed and change(kind, key, {**typed, **kept}, by=current(), context=context)


def filing(form: Form, kind: Kind, here: OfficeForm, context: Any) -> Any:
    typed = _typed(form, kind, schemas.filing(kind, here.own), context)
    return typed and file(kind, typed, by=current(), context=context)


def _typed(form: Form, kind: Kind, schema: Schema, context: Any) -> dict[str, Any]:
    """Load the form and resolve the people it names. Raises PersonNotFound, PersonUnclear."""
    typed = form.load(schema)
    for field in kind.asked:
        is_new = typed.get(field.qualifies) not in (None, "", form.first.get(field.qualifies))
        if is_new and request.form.get(field.name) == "":
            raise field.missing(field=field.name)
    for one in (one for one in kind.asked if one.kind == "person" and typed.get(one.kept)):
        people, paths = context.store.copies.kept["people"].rows, current().paths(kind.files)
        directory = Directory(people, paths, context.today, include_former=True)
        typed[one.kept] = directory.require(typed[one.kept], one.name)["_id"]
    return typed
