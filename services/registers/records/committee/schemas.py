"""The input that both the pages and the API accept."""

from marshmallow import fields, validate

from services.registers.records.committee.cases.fields import (
    NAME,
    SEAT_FIELDS,
    TERM_FIELDS,
    WORKPLACE,
)
from shared.cases.schemas import input_schema
from shared.web.schema_fields import Day, input_field, patch_field
from shared.web.schemas import Id, Input, QueryNumber

MAX_MEMBERS = 1000
_CONTINUING = Input.from_dict(
    {
        "member_id": Id(required=True),
        **{field.name: patch_field(field) for field in SEAT_FIELDS},
    },
    name="ContinuingMember",
)
_NEWCOMER = input_schema("elected_member", (NAME, *SEAT_FIELDS, WORKPLACE))


HANDOVER = Input.from_dict(
    {
        **{field.name: input_field(field) for field in TERM_FIELDS},
        **{
            name: fields.List(
                fields.Nested(row), load_default=list, validate=validate.Length(max=MAX_MEMBERS)
            )
            for name, row in (("continuing", _CONTINUING), ("newcomers", _NEWCOMER))
        },
    },
    name="CommitteeHandover",
)()


class CommitteeArgs(Input):
    organisation_id = Id(
        load_default=None, metadata={"description": "Defaults to your organisation."}
    )


class CommitteeRosterArgs(CommitteeArgs):
    day = Day(load_default=None, metadata={"description": "Defaults to today."})


class CommitteeYearArgs(Input):
    year = QueryNumber(
        load_default=None, min=1949, max=2099, metadata={"description": "Defaults to this year."}
    )
