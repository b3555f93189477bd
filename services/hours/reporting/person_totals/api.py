"""API routes and schemas for hours by person."""

from dataclasses import asdict
from typing import Any

from flask import Response
from flask_smorest import Blueprint
from marshmallow import Schema, fields

from services.hours.context import Context
from services.hours.reporting.person_totals.domain.periods import checked_period
from services.hours.reporting.person_totals.domain.table import (
    Group,
    Grouping,
    Row,
    Table,
    Team,
    group_rows,
)
from services.hours.reporting.person_totals.schemas import TableChoices
from services.hours.reporting.person_totals.views import labels
from services.hours.reporting.person_totals.views.choice import choose_table
from services.hours.reporting.person_totals.views.incomplete import add_warnings
from services.hours.reporting.person_totals.views.papers import build_papers
from services.hours.reporting.person_totals.views.tables import Tables, log_rows, read_tables
from services.hours.reporting.person_totals.views.workbook import file_name, write_workbook
from shared.imports.sheets import XLSX
from shared.json_types import JsonDict
from shared.people.shared_names import ANONYMOUS_NAME
from shared.web import allow, current, sends
from shared.web.files import serve_file
from shared.web.schemas import Id, Instant


class PersonTotalsArgs(TableChoices):
    """An organisation and an inclusive period of at most ten years."""

    organisation_id = Id(required=True)
    first = fields.Date(required=True, data_key="from")
    last = fields.Date(required=True, data_key="to")


class PersonTotalsFileArgs(PersonTotalsArgs):
    """The same, and which sheets to write."""

    by_unit = fields.Boolean(
        load_default=False,
        metadata={"description": "An overview, then a sheet for each organisation directly below."},
    )


class ServiceSums(Schema):
    """Service in the period. `minutes` includes `back_minutes` and `imported_minutes`."""

    attendances = fields.Integer()
    minutes = fields.Integer()
    back_minutes = fields.Integer()
    imported_minutes = fields.Integer()
    year_minutes = fields.Integer(
        metadata={
            "description": "From 1 January to the period's end. A total is the whole office's."
        }
    )


class PersonTotal(ServiceSums):
    """One volunteer. If her name may not be shared, her id and number are empty."""

    volunteer_id = fields.String()
    number = fields.String()
    name = fields.String()
    village_id = fields.String(metadata={"description": "Empty if she belongs elsewhere."})
    village = fields.String()
    team_ids = fields.List(fields.String())


class PeopleTotal(ServiceSums):
    """The sums of several rows."""

    people = fields.Integer()


class GroupTotal(PeopleTotal):
    """A village, team or organisation. The id is empty for guests and for those in no team."""

    id = fields.String()
    name = fields.String()


class PersonTotals(Schema):
    """Everyone who served in the period, by village and volunteer number."""

    scope = fields.String()
    items = fields.List(fields.Nested(PersonTotal()))
    groups = fields.List(
        fields.Nested(GroupTotal()),
        metadata={"description": "With `group_by`. A member of several teams counts in each."},
    )
    units = fields.List(
        fields.Nested(GroupTotal()),
        metadata={"description": "The totals of the organisations directly below, then its own."},
    )
    total = fields.Nested(PeopleTotal())
    notice_until = Instant(allow_none=True, metadata={"description": "The last open notice's end."})
    waiting_minutes = fields.Integer(metadata={"description": "Held or undecided; not counted."})
    unplaced_minutes = fields.Integer(
        metadata={"description": "Imported with too vague a date for this period; not counted."}
    )


def blueprint(context: Context) -> Blueprint:
    """Build the routes under /api/v1/hours/by-person."""
    routes = Blueprint(
        "person_totals",
        __name__,
        url_prefix="/api/v1/hours/by-person",
        description="Hours by person",
    )

    def read(args: dict[str, Any]) -> Tables:
        by = current()
        days = checked_period(args["first"], args["last"])
        choice = choose_table(args["organisation_id"], days, args["scope"], by=by, context=context)
        tables = read_tables(choice, by=by, context=context)
        log_rows((row for row in tables.whole.rows if row.person.is_named), by, context)
        return tables

    @routes.get("")
    @allow("coordinator")
    @routes.arguments(PersonTotalsArgs(), location="query")
    @routes.response(200, PersonTotals())
    def get_person_totals(args: dict[str, Any]) -> JsonDict:
        """Get each volunteer's hours in a period, with subtotals and a total.

        The whole table comes in one response. Names follow the rule for shared lists, and the read
        appears in each named volunteer's access log.
        """
        return _serialise(read(args), args["group_by"])

    @routes.get("/export")
    @allow("coordinator")
    @routes.arguments(PersonTotalsFileArgs(), location="query")
    @sends(routes, XLSX)
    def export_person_totals(args: dict[str, Any]) -> Response:
        """Download hours by person as Excel, with a title and lines for signatures."""
        tables = read(args)
        papers = build_papers(tables, args["group_by"], by_unit=args["by_unit"], context=context)
        content = write_workbook(add_warnings(papers, tables, current(), context), context.today)
        return serve_file(content, XLSX, file_name(papers, tables.days))

    return routes


def _serialise(tables: Tables, grouping: Grouping | None) -> JsonDict:
    whole = tables.whole
    groups = group_rows(whole.rows, grouping) if grouping else []
    return {
        "scope": tables.scope,
        "items": [_serialise_row(row) for row in whole.rows],
        "groups": [_serialise_group(group) for group in groups],
        "units": [
            {"id": unit.tree.root_id, "name": unit.tree.root["name"], **_serialise_total(unit)}
            for unit in tables.units
        ],
        "total": _serialise_total(whole),
        "notice_until": whole.total.notice_due,
        "waiting_minutes": tables.waiting_minutes,
        "unplaced_minutes": tables.unplaced_minutes,
    }


def _serialise_row(row: Row) -> JsonDict:
    person = row.person
    identity = {"volunteer_id": "", "number": "", "name": ANONYMOUS_NAME}
    if person.is_named:
        identity = {
            "volunteer_id": person.volunteer_id,
            "number": person.number,
            "name": person.name,
        }
    return {
        **identity,
        "village_id": row.village.organisation_id if row.village else "",
        "village": labels.village_label(row.village),
        "team_ids": [team.team_id for team in row.teams],
        **asdict(row.sums),
    }


def _serialise_group(group: Group) -> JsonDict:
    key = ""
    if group.owner:
        key = group.owner.team_id if isinstance(group.owner, Team) else group.owner.organisation_id
    name = labels.group_label(group)
    return {"id": key, "name": name, "people": len(group.rows), **asdict(group.total)}


def _serialise_total(table: Table) -> JsonDict:
    return {"people": len(table.served), **asdict(table.everyone)}
