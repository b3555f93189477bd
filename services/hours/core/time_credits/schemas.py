"""The input that both the pages and the API accept."""

from shared.parsing.numbers import MINUTES
from shared.web.schemas import Id, Input, Prose, Text, WholeNumber

_MAX_MINUTES = 100_000 * 60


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
