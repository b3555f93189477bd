"""Every kind of untidy list, by every route that can hold it, keeps the simulator's law."""

import pytest

from tests.simulation.features.name_lists import ROUTES, Office, save_list


@pytest.mark.slow
@pytest.mark.parametrize("route", ROUTES)
def test_nobody_is_lost_or_doubled(town, route):
    county = town.county
    faults = {}
    for kind in ROUTES[route][1]:
        save_list(Office(county, town.cadre, county.organisation("East Town")), route, kind)
        faults |= dict.fromkeys((f"{kind}: {fault}" for fault in county.violations), True)
        county.violations.clear()

    assert not faults, "\n".join(faults)
