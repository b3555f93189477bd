"""The input that both the pages and the API accept."""

from shared.parsing.numbers import DAYS, MINUTES
from shared.web.schemas import Id, Input, Instant, Prose, TypedCode, WholeNumber

_MAX_MINUTES = 1_500 * 60
_MAX_STOCK = 1_000_000


class _Terms(Input):
    """The reward fields shared by the create and edit requests."""

    title = Prose(max=100)
    description = Prose(min=0, max=2000)
    place = Prose(max=200, metadata={"description": "The collection point."})
    minutes = WholeNumber(
        unit=MINUTES, min=1, max=_MAX_MINUTES, metadata={"description": "The price in minutes."}
    )
    keep_days = WholeNumber(
        unit=DAYS, min=1, max=90, metadata={"description": "Days allowed for collection."}
    )
    opens_at = Instant()
    closes_at = Instant(allow_none=True)


class OfferBody(_Terms):
    """A new reward. ``opens_at`` defaults to now; without ``closes_at`` it has no end date."""

    organisation_id = Id(required=True)
    title = Prose(required=True, max=100)
    description = Prose(load_default="", min=0, max=2000)
    place = Prose(required=True, max=200)
    minutes = WholeNumber(unit=MINUTES, required=True, min=1, max=_MAX_MINUTES)
    stock = WholeNumber(required=True, min=0, max=_MAX_STOCK)
    keep_days = WholeNumber(unit=DAYS, load_default=7, min=1, max=90)
    opens_at = Instant(load_default=None, allow_none=True)
    closes_at = Instant(load_default=None, allow_none=True)


class OfferChanges(_Terms):
    """Changes to a reward. ``more`` adds to the stock, or subtracts if negative."""

    more = WholeNumber(load_default=0, min=-_MAX_STOCK, max=_MAX_STOCK)


class ReserveBody(Input):
    """A reservation request. It fails if ``minutes``, the price displayed, is out of date."""

    minutes = WholeNumber(unit=MINUTES, load_default=None, allow_none=True)


class HandOverBody(Input):
    """A request to confirm that a reward was collected."""

    code = TypedCode(required=True, max=10, metadata={"description": "The collection code."})


class GiveBackBody(Input):
    """A request to cancel and refund a reservation. Coordinators must give a reason."""

    reason = Prose(load_default=None, allow_none=True, min=2, max=500)
