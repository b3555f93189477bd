"""Resolve a query for a figure, for indicators or for case statistics."""

from services.registers.context import Context
from services.registers.core.figures.domain.figures import (
    DENOMINATORS,
    SCHEDULED_TYPES,
    Figure,
    Period,
    PeriodTurned,
    period_of,
)
from services.registers.core.figures.domain.indicators import Indicator
from services.registers.core.figures.domain.privacy import UnknownCaseType
from services.registers.core.figures.domain.readings import Reading
from services.registers.core.figures.views.case_statistics import CaseStatistics
from services.registers.core.figures.views.confidential_types import counted_types
from services.registers.core.figures.views.figures import FigureScope
from services.registers.core.replicas.views import resolve_organisation
from shared.cases import CaseRepository
from shared.json_types import JsonDict
from shared.security.auth import Identity


def read_usable_indicators(
    args: JsonDict, by: Identity, context: Context
) -> tuple[FigureScope, list[tuple[Indicator, Reading]]]:
    """Read an organisation's indicators, also retired ones. Raises NoOrganisation, OutOfScope."""
    organisation = resolve_organisation(args["organisation_id"], by, context=context)
    period = period_of(args["year"] or context.today.year, args["half"])
    scope = FigureScope(organisation, period, by, context)
    readings = scope.readings(scope.indicators)
    return scope, [(indicator, readings[key]) for key, indicator in scope.indicators.items()]


def parse_figure_query(
    args: JsonDict, by: Identity, context: Context
) -> tuple[Figure, FigureScope]:
    """Return the figure and its scope. Raises PeriodTurned, NoOrganisation, OutOfScope."""
    if args["last"] < args["first"]:
        raise PeriodTurned(field="last")
    organisation = resolve_organisation(args["organisation_id"], by, context=context)
    filters: JsonDict = {
        name: args[name] for name in ("what", "kind", "level", "ids") if name in args
    }
    if "only" in args and args["what"] == "session":
        filters["only"] = args["only"]
    if filters == {"what": "reported", "kind": "help"}:
        filters = {**DENOMINATORS["help"].filters}
    period = Period(args["first"].isoformat(), args["last"].isoformat())
    if args["what"] in SCHEDULED_TYPES:
        period = period.until(context.today.isoformat())
    definition = Figure(args["take"], filters, args["when"], args["share"])
    return definition, FigureScope(organisation, period, by, context)


def parse_statistics_query(args: JsonDict, by: Identity, context: Context) -> CaseStatistics:
    """Return one case type's statistics. Raises UnknownCaseType, NoOrganisation, OutOfScope."""
    types = counted_types()
    entry = types.get(args["type"] or next(iter(types), ""))
    if entry is None:
        raise UnknownCaseType(field="type", types=", ".join(types))
    desks = CaseRepository(entry.case_type, context).handled_organisations(by=by)
    organisation_id = args["organisation_id"] or min(desks, default=None)
    organisation = resolve_organisation(organisation_id, by, context=context)
    period = period_of(args["year"] or context.today.year, args["half"])
    return CaseStatistics(entry, organisation, period, by, context)
