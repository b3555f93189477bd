"""API routes for importing earlier hours: the shared import routes, approval and reversal."""

from typing import Any, get_args

from flask import Response
from flask_smorest import Blueprint
from marshmallow import Schema, fields, validate

from services.volunteers.context import Context
from services.volunteers.imports.earlier_hours.domain import HoursImport, Status
from services.volunteers.imports.earlier_hours.operations import (
    approval_conditions,
    decisions,
    reversal_impact,
)
from services.volunteers.imports.earlier_hours.operations.importer import HoursImporter
from services.volunteers.imports.earlier_hours.schemas import (
    HoursImportReason,
    HoursImportReversal,
    HoursImportTerms,
    HoursSource,
)
from services.volunteers.imports.earlier_hours.views import list_imports, rows_as_csv
from shared.impacts.domain import Consent, preview
from shared.impacts.schemas import ImpactResponse, serialise_impact, take_consent
from shared.imports import http, sheets
from shared.imports.web import file_response
from shared.json_types import JsonDict
from shared.web import allow, current, sends
from shared.web.conditions import unmet_conditions_field
from shared.web.problems import language
from shared.web.schemas import Instant


class HoursList(http.List, HoursSource):
    """The file of earlier hours, its source and the import options."""


class HoursBankTotals(Schema):
    """The figures of the time bank's accounts whose balances are carried over."""

    people = fields.Integer()
    served_minutes = fields.Integer()
    spent_minutes = fields.Integer()
    balance_minutes = fields.Integer()
    wallet_minutes = fields.Integer(
        metadata={"description": "the change to the wallets, which may hold earlier balances"}
    )


class HoursSummary(Schema):
    """The totals of a file's new, valid rows, and the rows to check before approving."""

    people = fields.Integer()
    minutes = fields.Integer()
    honorary_minutes = fields.Integer(metadata={"description": "the part listed as 荣誉时数"})
    years = fields.List(fields.Dict(), metadata={"description": "{year or null, minutes}"})
    warnings = fields.List(fields.Dict(), metadata={"description": "{kind, count, rows, zh, en}"})
    bank = fields.Nested(HoursBankTotals())


class HoursJob(http.Job):
    """The check of a file of earlier hours. Once ``done``, its accepted rows await approval."""

    source = fields.String()
    summary = fields.Nested(HoursSummary())


class HoursImportDecision(Schema):
    """An approval, rejection or reversal."""

    action = fields.String(metadata={"description": "approve, reject or reverse"})
    by = fields.String()
    at = Instant()
    reason = fields.String(allow_none=True)
    time_credits = fields.Boolean()
    without_balances = fields.Boolean()
    decided_alone = fields.Boolean(metadata={"description": "approved without a second person"})


class HoursApproval(Schema):
    """A submitted import. It returns to ``pending`` if the approver's own rows remain."""

    id = fields.String(attribute="_id")
    status = fields.String(validate=validate.OneOf(get_args(Status)))
    organisation_id = fields.String()
    source = fields.String()
    file_name = fields.String()
    submitters = fields.List(fields.String())
    submitted_at = Instant()
    summary = fields.Nested(HoursSummary())
    decisions = fields.List(fields.Nested(HoursImportDecision()))
    credited_people = fields.Integer()
    credited_minutes = fields.Integer()
    repeated_minutes = fields.Integer(metadata={"description": "credited by another import first"})
    impossible_minutes = fields.Integer(
        dump_default=0, metadata={"description": "left out: after a death or before a birth"}
    )
    carried_minutes = fields.Integer(
        dump_default=0, metadata={"description": "added to wallets as a time bank's balances"}
    )
    overlap_minutes = fields.Integer(
        metadata={
            "description": "the part of credited_minutes that other service has; not in lists"
        }
    )
    unmet_conditions = unmet_conditions_field()


class HoursApprovals(Schema):
    """The submitted imports in the caller's scope, newest first."""

    items = fields.List(fields.Nested(HoursApproval()))


def blueprint(context: Context) -> Blueprint:
    """Build the routes under /api/v1/imports/hours."""
    store = context.store
    routes = http.blueprint(
        HoursImporter(context),
        lambda key: store.organisations.get_active(key, field="organisation_id")["path"],
        database=store.database,
        clock=context.clock,
        upload_schema=HoursList,
        job_schema=HoursJob,
    )

    @routes.get("")
    @allow("coordinator")
    @routes.response(200, HoursApprovals())
    def list_submitted() -> dict[str, list[HoursImport]]:
        """List the submitted imports of earlier hours."""
        return {"items": list_imports(store, current().paths("coordinator"))}

    @routes.get("/<import_id>/approval")
    @allow("coordinator")
    @routes.response(200, HoursApproval())
    def get_approval(import_id: str) -> dict[str, Any]:
        """Get the status of a submitted import, by the id of its job."""
        record = decisions.get_import(import_id, current(), context=context)
        return {
            **record,
            "overlap_minutes": sum(store.earlier_hours.find_overlaps(import_id).values()),
            "unmet_conditions": approval_conditions.import_conditions(record, context),
        }

    @routes.get("/<import_id>/rows")
    @allow("coordinator")
    @sends(routes, sheets.CSV)
    def download_rows(import_id: str) -> Response:
        """Download the submitted rows with the volunteers that they were matched to."""
        record = decisions.get_import(import_id, current(), context=context)
        data = rows_as_csv(record, current(), language(), context=context)
        return file_response(data, "earlier-hours", "csv", "历史时长")

    @routes.post("/<import_id>/approve")
    @allow("coordinator")
    @routes.arguments(HoursImportTerms(), required=False)
    @routes.response(202, HoursApproval())
    def approve(body: dict[str, bool], import_id: str) -> HoursImport:
        """Approve an import that someone else submitted, except for your own hours.

        If nobody else could approve it, send `alone_reason` to approve all rows yourself.
        """
        return decisions.approve_import(import_id, current(), context=context, **body)

    @routes.post("/<import_id>/reject")
    @allow("coordinator")
    @routes.arguments(HoursImportReason())
    @routes.response(200, HoursApproval())
    def reject(body: dict[str, str], import_id: str) -> HoursImport:
        """Reject or withdraw the rows that await approval."""
        return decisions.reject_import(import_id, body["reason"], current(), context=context)

    @routes.post("/<import_id>/reverse")
    @allow("coordinator")
    @routes.arguments(HoursImportReversal())
    @routes.response(202, HoursApproval())
    def reverse(body: JsonDict, import_id: str) -> HoursImport:
        """Reverse all hours that an import credited, and the balances that it carried over.

        Rows that a later approved import also has pass to that one. If a later import left out
        hours that it states in another form, this answers 409 until that import is reversed.
        """
        consent = take_consent(body)
        return decisions.reverse_import(
            import_id, body["reason"], current(), consent, context=context
        )

    @routes.post("/<import_id>/reverse/preview")
    @allow("coordinator")
    @routes.response(200, ImpactResponse())
    def preview_reversal(import_id: str) -> JsonDict:
        """Preview whose hours reversing an import would take back."""

        def run(consent: Consent) -> None:
            decisions.reverse_import(import_id, "", current(), consent, context=context)

        impact = preview(run)
        reversal_impact.log_names_read(impact, current(), context)
        return serialise_impact(impact)

    return routes
