"""The input that both the pages and the API accept."""

from marshmallow import fields, validate

from services.volunteers.membership.claims.operations import pairs
from shared.web.schemas import Input, TypedCode, YesNo


class ClaimCodeInput(Input):
    """The code that was sent to the record's phone."""

    code = TypedCode(required=True, max=12)


class AcceptClaimInput(Input):
    documents_checked = YesNo(
        load_default=False,
        metadata={"description": "Must be true if the two have different ID documents."},
    )


class PairCheckInput(Input):
    """The result of asking her in person. "unsure" withdraws your earlier answer."""

    answer = fields.String(required=True, validate=validate.OneOf(pairs.ANSWERS))
    number_tail = TypedCode(
        load_default=None,
        allow_none=True,
        max=12,
        metadata={
            "description": (
                "The last four digits of the volunteer number that her phone shows. "
                'Needed with "same" if she is on the shift under the listed profile.'
            )
        },
    )
