"""API for an organisation's hidden and custom form fields (/api/v1/forms)."""

from typing import Any

from flask_smorest import Blueprint
from marshmallow import Schema, fields

from services.registers.cases import KINDS
from services.registers.context import Context
from services.registers.views.organisations import resolve_organisation
from shared.cases.refusals import NoSuchCase
from shared.web import allow, current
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


def blueprint(context: Context) -> Blueprint:
    """Build the form settings route."""
    routes = Blueprint("forms", __name__, url_prefix="/api/v1/forms")

    @routes.get("/<string:name>")
    @allow("organiser")
    @routes.arguments(FormArgs(), location="query")
    @routes.response(200, FormAnswer())
    def get_form(args: dict[str, Any], name: str) -> dict[str, Any]:
        """Get an organisation's form settings.

        ``name`` is the record type's URL segment, such as places, projects or tasks.
        """
        if name not in KINDS:
            raise NoSuchCase
        by, organisation_id = current(), args["organisation_id"]
        organisation = resolve_organisation(organisation_id, by, context=context, role="organiser")
        settings = KINDS[name].form_settings(organisation["path"], context)
        return {"without": settings.hidden, "own": settings.custom}

    return routes
