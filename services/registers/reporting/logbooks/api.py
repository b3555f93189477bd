"""API routes for registers and their saved column layouts (/api/v1/registers)."""

from flask_smorest import Blueprint
from marshmallow import Schema, fields, validate

from services.registers.context import Context
from services.registers.core.replicas.schemas import KeptApartOrganisation
from services.registers.core.replicas.views import resolve_organisation
from services.registers.reporting.logbooks.cases.catalogue import register_of, register_rows
from services.registers.reporting.logbooks.cases.definition import NUMBER
from services.registers.reporting.logbooks.cases.duty_months import merge_duties
from services.registers.reporting.logbooks.domain import UnknownColumn, UnknownLayout
from services.registers.reporting.logbooks.operations import delete_layout
from services.registers.reporting.logbooks.schemas import RegisterExport
from shared.json_types import JsonDict
from shared.pages import t
from shared.web import allow, current
from shared.web.schemas import DutyListing, Id, Input, QueryNumber, Text


class RegisterArgs(Input):
    layout = Id(load_default=None, metadata={"description": "Return this layout's columns."})
    organisation_id = Id(
        load_default=None, metadata={"description": ("Defaults to your organisation.")}
    )
    year = QueryNumber(
        load_default=None, min=2000, max=2099, metadata={"description": "Defaults to this year."}
    )
    half = QueryNumber(
        load_default=None, min=1, max=2, metadata={"description": "Defaults to the whole year."}
    )
    duties = DutyListing()


class ColumnAnswer(Schema):
    name = fields.String(required=True)
    title = fields.String(required=True)


class RegisterAnswer(Schema):
    """A register's columns and rows. Each item is keyed by column name."""

    title = fields.String(required=True)
    columns = fields.List(fields.Nested(ColumnAnswer()), required=True)
    items = fields.List(fields.Dict(keys=fields.String()), required=True)
    kept_apart = fields.List(fields.Nested(KeptApartOrganisation()), required=True)
    is_truncated = fields.Boolean(
        required=True,
        metadata={
            "description": (
                "True if the limit of 5,000 records was reached, so earlier ones may be missing. "
                "Ask for each half-year or each lower organisation."
            )
        },
    )


def registers_blueprint(context: Context) -> Blueprint:
    """Build the registers route."""
    routes = Blueprint("registers", __name__, url_prefix="/api/v1/registers")

    @routes.get("/<string:name>")
    @allow("organiser")
    @routes.arguments(RegisterArgs(), location="query")
    @routes.response(200, RegisterAnswer())
    def get_register(args: JsonDict, name: str) -> JsonDict:
        """Get a register for an organisation and those under it.

        ``name`` is activities, courses, teams, places, projects, honours or committee or, with
        masked names, families, children, pairings, visits, gifts or distribution. Returns the
        latest 5,000 records at most, and ``is_truncated`` if it reaches that limit.
        """
        return serialise(args, name)

    @routes.post("/<string:name>/export")
    @allow("coordinator", secret=True)
    @routes.arguments(RegisterArgs(), location="query")
    @routes.arguments(RegisterExport())
    @routes.response(200, RegisterAnswer())
    def export_register(args: JsonDict, body: JsonDict, name: str) -> JsonDict:
        """Get your own organisation's part of a masked register in full. This is logged."""
        return serialise(args, name, body["reason"])

    def serialise(args: JsonDict, name: str, reason: str = "") -> JsonDict:
        organisation = resolve_organisation(
            args["organisation_id"], current(), context=context, role="organiser"
        )
        register = register_of(name).with_custom_columns(organisation["path"], context)
        rows = register_rows(
            register, organisation, args["year"], args["half"], context, reason, by=current()
        )
        is_truncated = register.is_truncated(rows)
        if args["duties"] == "monthly":
            register, rows = merge_duties(register, rows, context)
        columns = [(column.name, t(*column.heading(export=True))) for column in register.columns]
        if args["layout"]:
            layouts = context.store.layouts.available(organisation["path"], name)
            layout = next((row for row in layouts if row["_id"] == args["layout"]), None)
            if layout is None:
                raise UnknownLayout(field="layout")
            columns = [(head["column"], head["head"]) for head in layout["heads"]]
            rows = [{**row, NUMBER.name: number} for number, row in enumerate(rows, 1)]
        year = args["year"] or context.today.year
        joined = context.store.replicas.joined_since(organisation["path"], year)
        return {
            "kept_apart": joined if register.has_period else [],
            "title": t(*register.heading(export=True)),
            "is_truncated": is_truncated,
            "columns": [{"name": key, "title": title} for key, title in columns],
            "items": [
                {key: row.get(key) for key, _ in columns if key}
                for row in map(register.export_row, rows)
            ],
        }

    return routes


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


def layouts_blueprint(context: Context) -> Blueprint:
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
            key = column["name"]
            title = column.get("title")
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
