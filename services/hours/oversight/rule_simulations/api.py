"""API routes for rule simulations: dry runs on a past period that a second person can apply."""

from typing import Any

from flask import Response
from flask_smorest import Blueprint
from marshmallow import Schema, fields, validate

from services.hours.context import Context
from services.hours.oversight.rule_simulations.operations.requests import (
    apply_rules,
    simulate_rules,
)
from services.hours.oversight.rule_simulations.schemas import ApplyBody
from services.hours.oversight.rule_simulations.views import (
    export_simulation_results,
    list_simulation_results,
    list_simulations,
    read_simulation,
)
from shared.imports.sheets import CSV, XLSX
from shared.storage.mongo import Document
from shared.web import allow, current, sends
from shared.web.files import FileName, serve_file
from shared.web.problems import language
from shared.web.schemas import CursorArgs, Id, Input, Instant

_TYPES = {"csv": CSV, "xlsx": XLSX}


class TrialBody(Input):
    """A simulation request. ``from`` and ``to`` are inclusive local dates. ``values`` is as for a
    rule change; null removes a value previously applied to the period.
    """

    organisation_id = Id(required=True)
    first = fields.Date(required=True, data_key="from")
    last = fields.Date(required=True, data_key="to")
    values = fields.Dict(required=True)


class TrialsArgs(CursorArgs):
    """The organisation whose simulations to list, with pagination."""

    organisation_id = Id(required=True)


class TableArgs(Input):
    """Options for downloading a simulation's results."""

    format = fields.String(load_default="xlsx", validate=validate.OneOf(tuple(_TYPES)))


class Applied(Schema):
    """The application of a simulation: author, time, reason and effect on hours."""

    by = fields.String()
    at = Instant()
    reason = fields.String()
    people = fields.Integer()
    gained = fields.Integer()
    lost = fields.Integer()
    journals = fields.Integer()


class Trial(Schema):
    """A simulation. ``done`` of ``total`` volunteers have been processed in the current phase."""

    trial_id = fields.String(attribute="_id")
    organisation_id = fields.String()
    first = fields.String(attribute="from", data_key="from")
    last = fields.String(attribute="to", data_key="to")
    values = fields.Dict()
    by = fields.String()
    at = Instant()
    state = fields.String(metadata={"description": "counting, counted, applying, applied"})
    done = fields.Integer()
    total = fields.Integer()
    people = fields.Integer(metadata={"description": "Volunteers whose hours would change."})
    gained = fields.Integer(metadata={"description": "Total minutes that would be added."})
    lost = fields.Integer(metadata={"description": "Total minutes that would be removed."})
    applied = fields.Nested(Applied(), allow_none=True)


class Trials(Schema):
    """A page of simulations."""

    items = fields.List(fields.Nested(Trial()))
    next_cursor = fields.String(allow_none=True)


class TrialLine(Schema):
    """One volunteer's minutes before and after the simulated change."""

    volunteer_id = fields.String()
    name = fields.String(allow_none=True)
    number = fields.String(allow_none=True)
    attendances = fields.Integer()
    before = fields.Integer()
    after = fields.Integer()
    difference = fields.Integer()


class TrialLines(Schema):
    """A page of per-volunteer results."""

    items = fields.List(fields.Nested(TrialLine()))
    next_cursor = fields.String(allow_none=True)


def blueprint(context: Context) -> Blueprint:
    """Build the routes under /api/v1/rules/trials."""
    routes = Blueprint(
        "trials", __name__, url_prefix="/api/v1/rules/trials", description="Rule simulations"
    )

    @routes.get("")
    @allow("coordinator")
    @routes.arguments(TrialsArgs(), location="query")
    @routes.response(200, Trials())
    def get_trials(args: dict[str, Any]) -> dict[str, Any]:
        """List an organisation's simulations, newest first."""
        return list_simulations(**args, by=current(), store=context.store)

    @routes.get("/<string:trial_id>")
    @allow("coordinator")
    @routes.response(200, Trial())
    def get_trial(trial_id: str) -> Document:
        """Get a simulation's progress and totals."""
        return read_simulation(trial_id, by=current(), store=context.store)

    @routes.get("/<string:trial_id>/lines")
    @allow("coordinator")
    @routes.arguments(CursorArgs(), location="query")
    @routes.response(200, TrialLines())
    def get_trial_lines(args: dict[str, Any], trial_id: str) -> dict[str, Any]:
        """List the change for each volunteer, largest loss first."""
        return list_simulation_results(trial_id, **args, by=current(), store=context.store)

    @routes.get("/<string:trial_id>/table")
    @allow("coordinator")
    @routes.arguments(TableArgs(), location="query")
    @sends(routes, *_TYPES.values())
    def get_trial_table(args: dict[str, str], trial_id: str) -> Response:
        """Download a simulation's results as Excel or CSV."""
        kind = args["format"]
        data = export_simulation_results(
            trial_id, kind, language(), by=current(), store=context.store
        )
        return serve_file(data, _TYPES[kind], FileName("试算结果", f"trial.{kind}"))

    @routes.post("")
    @allow("coordinator")
    @routes.arguments(TrialBody())
    @routes.response(202, Trial())
    def post_trial(body: dict[str, Any]) -> Document:
        """Start a simulation on a past period. Poll until it is `counted`."""
        return simulate_rules(**body, by=current(), context=context)

    @routes.post("/<string:trial_id>/apply")
    @allow("coordinator")
    @routes.arguments(ApplyBody())
    @routes.response(202, Trial())
    def post_application(body: dict[str, Any], trial_id: str) -> Document:
        """Apply someone else's simulation, reversing and re-crediting hours."""
        return apply_rules(trial_id, body["reason"], by=current(), context=context)

    return routes
