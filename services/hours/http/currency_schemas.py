"""Request and response schemas for time credits. Amounts are whole minutes.

Time credits (``currency`` in code) are spendable minutes earned by volunteering. A purse is a
time-credit wallet.
"""

from marshmallow import Schema, fields

from shared.numbers import MINUTES
from shared.web.schemas import CursorArgs, Id, Input, Instant, Prose, Text, WholeNumber

_MAX_MINUTES = 100_000 * 60


class StatementArgs(CursorArgs):
    """Pagination of a wallet statement."""


class Gift(Input):
    """An irreversible gift of at least one minute."""

    minutes = WholeNumber(unit=MINUTES, required=True, min=1, max=_MAX_MINUTES)
    reason = Prose(load_default=None, allow_none=True, max=200)


class DonationBody(Gift):
    """A donation to one of the donor's teams or, without ``team_id``, their organisation's pool."""

    team_id = Id(load_default=None, allow_none=True)


class TransferBody(Gift):
    """A transfer. ``number`` is the recipient's volunteer number."""

    number = Text(required=True, max=30)


class Sums(Schema):
    """Wallet totals: minutes = earned + received - spent."""

    minutes = fields.Integer()
    earned = fields.Integer(metadata={"description": "From hours whose public notice has ended."})
    received = fields.Integer()
    spent = fields.Integer()
    frozen = fields.String(
        allow_none=True, metadata={"description": ("The reason, or null if not frozen.")}
    )


class TeamPurse(Sums):
    """A team's wallet. Its balance can only be donated."""

    team_id = fields.String()
    name = fields.String()
    leads = fields.Boolean()


class Purse(Sums):
    """A volunteer's wallet."""

    volunteer_id = fields.String()
    cap_minutes = fields.Integer(allow_none=True)
    redeem_from = fields.Integer(
        metadata={"description": ("Minutes of service required to redeem.")}
    )
    teams = fields.List(fields.Nested(TeamPurse()))


class OrganisationPurses(Schema):
    """The balances of an organisation's donation, reward and expiry wallets."""

    organisation_id = fields.String()
    pool = fields.Integer(metadata={"description": "Minutes donated to the organisation."})
    shop = fields.Integer(metadata={"description": "Minutes spent on its rewards."})
    expired = fields.Integer(metadata={"description": "Minutes that expired unused."})


class CurrencyLine(Schema):
    """A wallet transaction."""

    journal_id = fields.String()
    kind = fields.String()
    minutes = fields.Integer(metadata={"description": "Negative for outgoing amounts."})
    explanation = fields.String()
    reason = fields.String(allow_none=True)
    refers = fields.String(allow_none=True)
    at = Instant()


class CurrencyStatement(Schema):
    """A page of wallet transactions."""

    items = fields.List(fields.Nested(CurrencyLine()))
    next_cursor = fields.String(allow_none=True)
