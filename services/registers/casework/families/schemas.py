"""The input that both the pages and the API accept."""

from marshmallow import fields, validate

from services.registers.casework.families.cases.confirmation import BATCH_SIZE
from services.registers.casework.families.cases.visit_hours import TIMES
from shared.cases import CaseField, schemas
from shared.web.schemas import Id, Input

START = schemas.input_schema(
    "visit_start", [CaseField(name="pairing_id", zh="结对", en="pairing", kind="id")]
)
_REVIEWED = schemas.input_schema(
    "reviewed_visit", [CaseField(name="visit_id", zh="走访", en="visit", kind="id"), *TIMES]
)


class VisitConfirmation(Input):
    visits = fields.List(
        fields.Nested(_REVIEWED), required=True, validate=validate.Length(min=1, max=BATCH_SIZE)
    )


class FamilyExportScope(Input):
    """The organisation to export, with those below it whose records you read."""

    organisation_id = Id(required=True)
