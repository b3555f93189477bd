"""The response field that lists a decision's unmet conditions."""

from marshmallow import Schema, fields

from shared.web.problems import language
from shared.web.schema_fields import SchemaField


class UnmetCondition(Schema):
    """A condition of granting a request that does not hold now."""

    type = fields.Function(
        lambda unmet: f"/problems/{unmet.reason.problem_type}", metadata={"type": "string"}
    )
    detail = fields.Function(
        lambda unmet: unmet.reason.text(language()), metadata={"type": "string"}
    )
    blocks = fields.Boolean(
        metadata={"description": "If true, granting is refused. Otherwise this is a warning."}
    )


def unmet_conditions_field() -> SchemaField:
    description = "What to know before deciding. Rejecting is possible in any case."
    return fields.List(fields.Nested(UnmetCondition()), metadata={"description": description})
