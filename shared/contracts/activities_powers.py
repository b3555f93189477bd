"""The events with which a service tells the volunteers service who holds its powers."""

from marshmallow import EXCLUDE, Schema, fields

from shared.contracts.envelope import Contract, integer, text


class PublishedPower(Schema):
    """A kind of power in one organisation. It never names a case or a family."""

    class Meta:
        unknown = EXCLUDE

    kind = text()
    organisation_id = fields.String(required=True, allow_none=True)
    zh = text()
    en = text()
    page = fields.String(required=True, metadata={"description": "Where it is handed over."})


class PowersChanged(Contract):
    """All the powers that a person holds in one service. The highest ``revision`` is current."""

    volunteer_id = text()
    powers = fields.List(fields.Nested(PublishedPower()), required=True)
    revision = integer()


class ActivitiesPowersChanged(PowersChanged):
    """A person's powers in the activities service changed. The highest ``revision`` is current."""

    type = "activities.activities_powers_changed"
