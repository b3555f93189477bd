"""Retry cases for time credits; the caller, OTHER, leads the team here."""

from tests.integration.hours.access_matrix.callers import OTHER, PATH
from tests.integration.hours.access_matrix.time_credits import prepare
from tests.integration.hours.retry_cases.calls import Call, Commands
from tests.integration.hours.service import HoursService
from tests.integration.hours.time_credits.wallets import NUMBERS, TEAM, THIRD, fill


def donate(service: HoursService) -> Call:
    prepare(service)
    return Call("/currency/donations", {"minutes": 60}, PATH)


def donate_for_team(service: HoursService) -> Call:
    prepare(service)
    service.database["teams"].update_one({"_id": TEAM}, {"$set": {"leader_ids": [OTHER]}})
    return Call(f"/currency/teams/{TEAM}/donations", {"minutes": 60}, PATH)


def transfer(service: HoursService) -> Call:
    """Fill the recipient's wallet to its cap, so that running it again would be refused."""
    prepare(service)
    fill(service, **{f"volunteer__{THIRD}": 90_000 - 60})
    return Call("/currency/transfers", {"minutes": 60, "number": NUMBERS[THIRD]}, PATH)


COMMANDS: Commands = {
    "POST /currency/donations": ("id", [donate]),
    "POST /currency/teams/<team_id>/donations": ("id", [donate_for_team]),
    "POST /currency/transfers": ("id", [transfer]),
}
