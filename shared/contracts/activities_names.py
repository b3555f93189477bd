"""The event about whose names are left off shared lists."""

from marshmallow import fields

from shared.contracts.envelope import Contract, integer, text


class LeftOffNamesChanged(Contract):
    """An organiser left a name off shared lists, or restored it. The highest ``revision`` holds."""

    type = "activities.left_off_names_changed"
    list_id = text()
    volunteer_ids = fields.List(
        fields.String(), required=True, metadata={"description": "Everyone who is left off now."}
    )
    name_digests = fields.List(
        fields.String(), metadata={"description": "Digests of their names and nicknames."}
    )
    erased_digests = fields.List(
        fields.String(), metadata={"description": "The same for deleted accounts."}
    )
    revision = integer()
