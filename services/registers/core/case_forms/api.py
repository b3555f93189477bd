"""API for an organisation's hidden and custom form fields (/api/v1/forms)."""

from collections.abc import Mapping

from flask import request
from flask_smorest import Blueprint
from marshmallow import Schema, fields, validate

from services.registers.context import Context
from services.registers.core.case_forms.cases.form_settings import NewField, change_form
from services.registers.core.replicas.views import resolve_organisation
from shared.cases import CaseType
from shared.cases.refusals import NoSuchCase
from shared.replicas.records import OrganisationReplica
from shared.storage import repeats
from shared.storage.mongo import Document
from shared.web import allow, current
from shared.web.revisions import Tagged, etag, if_match
from shared.web.schemas import Id, Input


class FormArgs(Input):
    organisation_id = Id(
        load_default=None, metadata={"description": ("Defaults to your organisation.")}
    )


class OwnFieldAnswer(Schema):
    """A custom field; ``choices`` lists the options when ``kind`` is "choice"."""

    name = fields.String(required=True)
    kind = fields.String(required=True)
    choices = fields.List(fields.String(), required=True)


class FormAnswer(Schema):
    """Form settings: ``without`` lists hidden fields and ``own`` custom fields."""

    without = fields.List(fields.String(), required=True)
    own = fields.List(fields.Nested(OwnFieldAnswer()), required=True)


class FormInput(Input):
    """The fields to hide (``without``) and the custom fields (``own``), each as a whole list."""

    without = fields.List(fields.String(), validate=validate.Length(max=100))
    own = fields.List(fields.Nested(NewField()), validate=validate.Length(max=100))


def blueprint(context: Context, case_types: Mapping[str, CaseType]) -> Blueprint:
    """Build the form settings routes."""
    routes = Blueprint("forms", __name__, url_prefix="/api/v1/forms")

    def selected_organisation(name: str) -> OrganisationReplica:
        if name not in case_types:
            raise NoSuchCase
        role = "coordinator" if request.method == "PATCH" else "organiser"
        key = FormArgs().load(request.args)["organisation_id"]
        return resolve_organisation(key, current(), context=context, role=role)

    def load(name: str) -> Document:
        home = selected_organisation(name)
        settings = case_types[name].form_settings(home["path"], context)
        stored = context.store.forms.by_organisation(case_types[name].collection).get(
            home["_id"], {}
        )
        return {
            **FormAnswer().dump({"without": settings.hidden, "own": settings.custom}),
            repeats.FIELD: stored.get(repeats.FIELD, []),
        }

    def lock_key() -> str:
        """Return the key that the form fields page also locks."""
        name = request.path.rpartition("/")[2]
        return f"{selected_organisation(name)['_id']}/{name}"

    @routes.get("/<string:name>")
    @allow("organiser")
    @routes.arguments(FormArgs(), location="query")
    @routes.response(200, FormAnswer())
    def get_form(_: Document, name: str) -> Tagged:
        """Get an organisation's form settings.

        ``name`` is the record type's URL segment, such as places, projects or tasks.
        """
        form = load(name)
        return form, etag(form)

    @routes.patch("/<string:name>")
    @allow("coordinator")
    @routes.arguments(FormArgs(), location="query")
    @routes.arguments(FormInput())
    @routes.response(200, FormAnswer())
    @if_match(load, key=lock_key)
    def patch_form(_: Document, body: Document, name: str) -> Tagged:
        """Set the hidden or custom fields of an organisation and those under it.

        Values entered in a removed field are kept. Fields of parent organisations always apply.
        """
        change_form(
            case_types[name], selected_organisation(name), body, by=current(), context=context
        )
        form = load(name)
        return form, etag(form)

    return routes
