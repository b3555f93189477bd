"""The arguments of a service's export."""

from marshmallow import fields

from shared.web.schemas import Id, Input, Text


class MoveOutArgs(Input):
    """The organisation to export, with those below it."""

    organisation_id = Id(required=True)


class MoveOutPeopleArgs(MoveOutArgs):
    """ID numbers need an administrator and a reason."""

    identity_numbers = fields.Boolean(load_default=False)
    reason = Text(load_default="", min=0, max=200)
