"""The input that both the pages and the API accept."""

from marshmallow import ValidationError, fields, validate, validates_schema

from services.volunteers.core.accounts.schemas import Secret
from shared.contracts.volunteers import WORK_PARTS
from shared.json_types import JsonDict
from shared.web.schemas import Id, Input


def parts_field() -> fields.List[str]:
    return fields.List(
        fields.String(validate=validate.OneOf(WORK_PARTS)),
        required=True,
        validate=validate.Length(min=1, max=len(WORK_PARTS)),
        metadata={"description": "What is handed over."},
    )


class WorkHandoverAcceptance(Input):
    """The caller's password, with the hand-over's id or the ``token`` of its link."""

    password = Secret(required=True)
    hand_over_id = Id()
    token = Secret()

    @validates_schema
    def require_id_or_token(self, values: JsonDict, **_: object) -> None:
        if not (values.get("hand_over_id") or values.get("token")):
            raise ValidationError("Missing data for required field.", "hand_over_id")
