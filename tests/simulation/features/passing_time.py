"""Time passes, and services restart."""

from shared.contracts.catalogue import SERVICES
from tests.simulation.feature import Feature

feature = Feature(is_change=True)

_WAITS = {"20 minutes": 1 / 3, "3 hours": 3, "a day": 24, "8 days": 8 * 24, "40 days": 40 * 24}


@feature.action(weight=5)
def wait(county, turn):
    wait = turn.pick("wait", _WAITS)
    turn.say(f"The clock advances by {wait}")
    county.wait_until(county.from_now(hours=_WAITS[wait]))


@feature.action()
def restart(county, turn):
    service = turn.pick("service", SERVICES)
    turn.say(f"The {service} service restarts")
    county.bus.check_publications()
    county.system.restart(service)
    county.bus.check_publications()
