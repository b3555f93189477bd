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
    content = text()


class LeftOffNamesChanged(Contract):
    """A name was left off shared lists, or restored. The highest ``revision`` holds."""

    type = "activities.left_off_names_changed"
    list_id = text()
    volunteer_ids = fields.List(
        fields.String(), required=True, metadata={"description": "Everyone who is left off now."}
    )
    sealed_digests = fields.List(fields.Nested(SealedDigests()))
    name_digests = fields.List(
        fields.String(), metadata={"description": "Empty. Release 0.8 published plain digests."}
    )
    erased_digests = fields.List(fields.String(), metadata={"description": "Likewise."})
    revision = integer()
