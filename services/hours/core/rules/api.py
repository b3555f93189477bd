"""API routes to read, change and confirm hour rules."""

from typing import Any

from flask_smorest import Blueprint
from marshmallow import Schema, fields

from services.hours.context import Context
from services.hours.core.rules.operations import (
    confirm_rules,
    keep_requiring_identity,
    set_rules,
    withdraw_rules,
)
from services.hours.core.rules.views import rules_history, rules_in_force
from shared.storage.mongo import Document
from shared.web import allow, current
from shared.web.schemas import CursorArgs, Id, Input, Instant


class RulesArgs(Input):
    """A rules query. ``date`` is local and defaults to today."""

    organisation_id = Id(required=True)
    date = fields.Date(load_default=None)


class HistoryArgs(CursorArgs):
    """The organisation whose rule changes to list, with pagination."""

    organisation_id = Id(required=True)


class RulesBody(Input):
    """A rule change. ``values`` holds the rules to change; null inherits the parent's value."""

    organisation_id = Id(required=True)
    first = fields.Date(required=True, data_key="from")
    values = fields.Dict(required=True)


class KeepIdentityRuleBody(Input):
    """The top organisation, which decides for the installation."""

    organisation_id = Id(required=True)


class Source(Schema):
    """The organisation that set a rule's value, and the dates it applies."""

    organisation_id = fields.String()
    name = fields.String(allow_none=True)
    inherited = fields.Boolean()
    since = fields.String()
    until = fields.String(allow_none=True)
    row_id = fields.String()


class Rule(Schema):
    """One rule's value and its source."""

    key = fields.String()
    value = fields.Raw(metadata={"description": "Minutes unless the name says otherwise."})
    source = fields.Nested(Source(), allow_none=True)


class RulesInForce(Schema):
    """The rules that apply to an organisation on a date."""

    organisation_id = fields.String()
    date = fields.Date()
    version = fields.String()
    items = fields.List(fields.Nested(Rule()))


class Mark(Schema):
    """The confirmation or withdrawal of a rule change, with its author and time."""

    by = fields.String()
    at = Instant()


class Row(Schema):
    """A stored rule change. Only retroactive changes have ``to`` and ``reason``."""

    row_id = fields.String(attribute="_id")
    organisation_id = fields.String()
    first = fields.String(attribute="from", data_key="from")
    to = fields.String()
    values = fields.Dict()
    by = fields.String()
    at = Instant()
    reason = fields.String()
    confirmed = fields.Nested(
        Mark(), allow_none=True, metadata={"description": "Null until the change is confirmed."}
    )
    taken_back = fields.Nested(Mark())


class History(Schema):
    """A page of rule changes."""

    items = fields.List(fields.Nested(Row()))
    next_cursor = fields.String(allow_none=True)


def blueprint(context: Context) -> Blueprint:
    """Build the routes under /api/v1/rules."""
    routes = Blueprint("rules", __name__, url_prefix="/api/v1/rules", description="Rules")

    @routes.get("")
    @allow("volunteer")
    @routes.arguments(RulesArgs(), location="query")
    @routes.response(200, RulesInForce())
    def get_rules(args: dict[str, Any]) -> dict[str, Any]:
        """Get the rules in force for an organisation on a date."""
        day = args["date"] or context.today
        return rules_in_force(args["organisation_id"], day, store=context.store)

    @routes.get("/history")
    @allow("coordinator")
    @routes.arguments(HistoryArgs(), location="query")
    @routes.response(200, History())
    def get_history(args: dict[str, Any]) -> dict[str, Any]:
        """List an organisation's rule changes with their authors and times."""
        return rules_history(**args, by=current(), store=context.store)

    @routes.post("")
    @allow("coordinator")
    @routes.arguments(RulesBody())
    @routes.response(201, Row())
    def post_rules(body: dict[str, Any]) -> Document:
        """Propose a rule change from tomorrow or later, for a second approver."""
        return set_rules(**body, by=current(), context=context)

    @routes.post("/keep-identity-rule")
    @allow("coordinator")
    @routes.arguments(KeepIdentityRuleBody())
    @routes.response(204)
    def keep_identity_rule(body: dict[str, str]) -> None:
        """Record that an upgraded office still requires an ID before crediting hours."""
        keep_requiring_identity(body["organisation_id"], by=current(), context=context)

    @routes.post("/<string:row_id>/confirm")
    @allow("coordinator")
    @routes.response(200, Row())
    def post_confirmation(row_id: str) -> Document:
        """Confirm someone else's rule change before its start date."""
        return confirm_rules(row_id, by=current(), context=context)

    @routes.delete("/<string:row_id>")
    @allow("coordinator")
    @routes.response(200, Row())
    def delete_rules(row_id: str) -> Document:
        """Withdraw a rule change not yet in force. It stays in the history."""
        return withdraw_rules(row_id, by=current(), context=context)

    return routes
