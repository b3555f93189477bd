"""The events about whose names are left off shared lists."""

from marshmallow import Schema, fields

from shared.contracts.envelope import Contract, integer, text


class NameChoiceRequested(Contract):
    """A name was left off or restored on a duty's sheet. The volunteers service stores that."""

    type = "activities.name_choice_requested"
    volunteer_id = text()
    is_left_off = fields.Boolean(required=True)
    revision = integer(metadata={"description": "Of the choice. A later one is not replaced."})
    by = fields.String(required=True, allow_none=True, metadata={"description": "Null if unknown."})


class SealedDigests(Schema):
    """Digests of names, nicknames and phones, which only the services can decrypt."""

    key_version = integer()
    content = fields.String(required=True)


class LeftOffNamesChanged(Contract):
    """A list of what to hide for one person has changed. Its highest ``revision`` holds.

    Everything on any list is hidden. A person with many digests has several lists.
    """

    type = "activities.left_off_names_changed"
    version = 2  # in version 1, a single list had everybody
    list_id = text()
    volunteer_ids = fields.List(
        fields.String(), required=True, metadata={"description": "Whom this list leaves off."}
    )
    sealed_digests = fields.List(fields.Nested(SealedDigests()))
    replaced_by = fields.List(
        fields.String(),
        metadata={"description": "Other lists. This one ends once all of them have arrived."},
    )
    revision = integer()
