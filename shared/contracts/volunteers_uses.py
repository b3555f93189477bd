"""The question whether other services use the records of an import, and the form of the replies."""

from marshmallow import EXCLUDE, Schema, fields, validate

from shared.contracts.envelope import Contract, integer, text

KINDS = ("person", "team", "organisation", "activity", "venue")


class UseCheck(Contract):
    import_id = text()
    check_id = text()
    part = integer(metadata={"description": "Numbers the questions of one check."})


class UseQuestion(UseCheck):
    """A question about some records whose import is to be undone."""

    kind = fields.String(required=True, validate=validate.OneOf(KINDS))
    record_ids = fields.List(fields.String(), required=True)
    revisions = fields.List(
        fields.Integer(strict=True),
        required=True,
        metadata={"description": "For each record, the revision to await before replying, or 0."},
    )


class RecordUse(Schema):
    class Meta:
        unknown = EXCLUDE

    record_id = text()
    reason = text(metadata={"description": "A code, such as sign_up."})


class UseReply(UseCheck):
    """The records of a question that one service uses."""

    uses = fields.List(fields.Nested(RecordUse()), required=True)


class VolunteersUseQueried(UseQuestion):
    """The undo of an import asked who uses its people, teams or organisations."""

    type = "volunteers.volunteers_use_queried"
