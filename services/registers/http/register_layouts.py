"""API for the saved column layouts of a register (/api/v1/registers/<name>/layouts)."""

from flask_smorest import Blueprint
from marshmallow import Schema, fields, validate

from services.registers.context import Context
from services.registers.domain.headings import UnknownColumn
from services.registers.http.registers import register_of
from services.registers.http.registers.register import NUMBER
from services.registers.operations.delete_layout import delete_layout
from services.registers.views.organisations import resolve_organisation
from shared.json_types import JsonDict
from shared.pages import t
from shared.web import allow, current
from shared.web.schemas import Id, Input, Text


class LayoutArgs(Input):
    organisation_id = Id(
        load_default=None, metadata={"description": "Defaults to your organisation."}
    )


class LayoutColumnInput(Input):
    """A column. Without ``title`` it has its usual heading; without ``name`` it stays blank."""

    name = Text(load_default="", min=0, max=100)
    title = Text(max=100)


class LayoutInput(LayoutArgs):
    """A named selection of columns, in order, for an organisation and those under it."""

    name = Text(required=True, max=40)
    columns = fields.List(
        fields.Nested(LayoutColumnInput()), required=True, validate=validate.Length(min=1, max=100)
    )


class LayoutColumn(Schema):
    name = fields.String(required=True, attribute="column")
    title = fields.String(required=True, attribute="head")


class Layout(Schema):
    layout_id = fields.String(required=True, attribute="_id")
    organisation_id = fields.String(required=True)
    name = fields.String(required=True)
    columns = fields.List(fields.Nested(LayoutColumn()), required=True, attribute="heads")


class LayoutList(Schema):
    items = fields.List(fields.Nested(Layout()), required=True)


def blueprint(context: Context) -> Blueprint:
    """Build the layout routes."""
    routes = Blueprint("layouts", __name__, url_prefix="/api/v1/registers")

    @routes.get("/<string:name>/layouts")
    @allow("organiser")
    @routes.arguments(LayoutArgs(), location="query")
    @routes.response(200, LayoutList())
    def list_layouts(args: JsonDict, name: str) -> JsonDict:
        """List a register's layouts, including those of parent organisations."""
        register_of(name)
        home = resolve_organisation(
            args["organisation_id"], current(), context=context, role="organiser"
        )
        return {"items": context.store.layouts.available(home["path"], name)}

    @routes.post("/<string:name>/layouts")
    @allow("organiser")
    @routes.arguments(LayoutInput())
    @routes.response(201, Layout())
    def save_layout(body: JsonDict, name: str) -> JsonDict:
        """Save a layout, replacing the organisation's layout of the same name."""
        home = resolve_organisation(
            body["organisation_id"], current(), context=context, role="organiser"
        )
        columns = (NUMBER, *register_of(name).with_custom_columns(home["path"], context).columns)
        titles = {column.name: t(*column.heading(export=True)) for column in columns}
        heads = []
        for index, column in enumerate(body["columns"]):
            key, title = column["name"], column.get("title")
            if key not in titles and (key or not title):
                raise UnknownColumn(field=f"columns.{index}.name", names=", ".join(titles))
            heads.append({"head": title or titles[key], "column": key})
        return context.store.layouts.save(home["_id"], name, body["name"], heads)

    @routes.delete("/layouts/<string:key>")
    @allow("organiser")
    @routes.response(204)
    def remove_layout(key: str) -> None:
        """Delete a layout, if it exists."""
        delete_layout(key, by=current(), context=context)

    return routes
