"""Early in a year, the pages that report on a year open on the one just ended.

``moment`` is the local date and time, ``year`` the year that the pages should open on, and ``half``
whether the work report opens on its first half. Registers always open on the current year.
"""

from datetime import datetime
from zoneinfo import ZoneInfo

import pytest

from services.registers.store import Store
from tests.integration.registers.desks import KEYS
from tests.integration.registers.rights_desk.city import City, credentials


@pytest.fixture
def store(store):
    return Store(store.database, KEYS)


@pytest.mark.parametrize(
    ("moment", "year", "half"),
    [
        ((2026, 12, 31, 23, 59), 2026, False),
        ((2027, 1, 1), 2026, False),
        ((2028, 2, 29, 23, 59), 2027, False),
        ((2028, 3, 1), 2028, True),
    ],
)
def test_a_coordinator_finds_the_year_to_report_on(app, store, clock, visitor, moment, year, half):
    member = City(store, clock).county
    clock.now = datetime(*moment, tzinfo=ZoneInfo("Asia/Shanghai"))
    browser = visitor(app, *credentials(member))
    report = browser.get("/desk/report").location
    assert (f"/desk/report/{year}?" in report, "half=1" in report) == (True, half)
    # This office has no cases in the year just ended.
    assert f"{moment[0]}年" in browser.get("/desk/statistics").html.main.text
    register = browser.get("/desk/registers/activities")
    assert f"{moment[0]}年" in register.html.h1.text
    assert "年台账</a>" not in register.text
