"""The input that both the pages and the API accept."""

import re
from datetime import date

from marshmallow import ValidationError, fields, validate

from services.registers.core.figures.domain.figures import (
    DENOMINATORS,
    NARROWINGS,
    SUM_FIELDS,
    VILLAGES,
)
from services.registers.core.figures.domain.indicators import RATIO, VALUE
from services.registers.core.figures.domain.rows import ROW_TYPES
from services.registers.core.figures.views.case_statistics import SCOPES
from shared.web.schemas import CursorArgs, Id, Input, QueryNumber, Text

_DATE_RANGE = validate.Range(date(1950, 1, 1), date(2199, 12, 31))
AGGREGATES = (
    "rows",
    *(f"sum:{name}" for name in SUM_FIELDS),
    "different:who",
    VILLAGES,
    VALUE,
    RATIO,
)


def _validate_aggregate(take: str) -> None:
    """Accept a standard aggregate, or the sum of one type of goods."""
    if take not in AGGREGATES and not re.fullmatch(r"sum:goods[.].{1,50}", take):
        raise ValidationError(f"Must be one of: {', '.join(AGGREGATES)}, sum:goods.<word>.")


class FigureArgs(CursorArgs):
    """The figure, organisation and period to query. Dates are local and inclusive."""

    organisation_id = Id(
        load_default=None, metadata={"description": ("Defaults to your organisation.")}
    )
    first = fields.Date(required=True, validate=_DATE_RANGE)
    last = fields.Date(required=True, validate=_DATE_RANGE)
    take = fields.String(load_default="rows", validate=_validate_aggregate)
    when = fields.String(
        load_default="in",
        validate=validate.OneOf(("in", "standing")),
        metadata={"description": "standing: count what exists on the last day."},
    )
    what = fields.String(required=True, validate=validate.OneOf(ROW_TYPES))
    kind = Text(max=50)
    level = Text(max=20)
    share = fields.String(
        load_default="",
        validate=validate.OneOf(("", *DENOMINATORS)),
        metadata={"description": "Return a percentage of this total."},
    )
    ids = Id(metadata={"description": "An activity, team, plan item, project, venue or duty."})
    # marshmallow takes declared fields off the class, so this does not hide ``Schema.only``.
    only = fields.String(  # type: ignore[assignment]
        validate=validate.OneOf(NARROWINGS),
        metadata={
            "description": "Narrows sessions. without_duties: no shifts of duties. activities: "
            "no training either. duty_days: one for each day of a duty."
        },
    )


class IndicatorValuesArgs(Input):
    organisation_id = Id(
        load_default=None, metadata={"description": "Defaults to your organisation."}
    )
    year = QueryNumber(
        load_default=None, min=2000, max=2099, metadata={"description": "Defaults to this year."}
    )
    half = QueryNumber(
        load_default=None, min=1, max=2, metadata={"description": "Defaults to the whole year."}
    )


class CaseStatisticsArgs(Input):
    type = Text(load_default=None, max=50, metadata={"description": "Defaults to help requests."})
    organisation_id = Id(
        load_default=None, metadata={"description": "Defaults to your desk or organisation."}
    )
    year = QueryNumber(
        load_default=None, min=2000, max=2099, metadata={"description": "Defaults to this year."}
    )
    half = QueryNumber(
        load_default=None, min=1, max=2, metadata={"description": "Defaults to the whole year."}
    )
    scope = fields.String(
        load_default=None,
        validate=validate.OneOf([*SCOPES]),
        metadata={"description": "desk: your own cases, live. area: frozen county totals."},
    )
