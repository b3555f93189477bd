"""Fixtures of the browser tests: one sample office, and browsers for its users."""

import os
from datetime import timedelta

import pytest
from playwright.sync_api import Browser

from deploy.demo.temporary_stack import DemoStack
from tests.browser.browser_sessions import Browsers
from tests.browser.profiles import select_ci_profile, select_profiles
from tests.browser.sample_history import add_history
from tests.browser.sample_office import ZONE, SampleOffice

_LONGEST_SCENARIO = timedelta(minutes=2)


def pytest_generate_tests(metafunc: pytest.Metafunc) -> None:
    """Run each test that takes ``profile`` once for each selected browser profile."""
    if "profile" in metafunc.fixturenames:
        every = os.environ.get("BROWSER_SCENARIOS") == "all"
        scripted = metafunc.definition.get_closest_marker("needs_script") is not None
        name = metafunc.function.__name__
        in_ci = select_ci_profile(name, needs_script=scripted)
        profiles = [
            pytest.param(profile, marks=() if profile == in_ci else pytest.mark.release)
            for profile in select_profiles(name, every=every, needs_script=scripted)
        ]
        metafunc.parametrize("profile", profiles, ids=str)


@pytest.fixture(scope="session")
def office(live_system: DemoStack) -> SampleOffice:
    profiles = SampleOffice(live_system)
    add_history(profiles)
    return profiles


@pytest.fixture(scope="session")
def browsers(chromium: Browser, office: SampleOffice) -> Browsers:
    return Browsers(chromium, office)


@pytest.fixture(autouse=True)
def _pass_an_imminent_midnight(request: pytest.FixtureRequest) -> None:
    """Keep the date from changing during a scenario, unless the scenario advances the clock.

    Earlier tests leave the shared clock at any time of day. A personal code that was made at
    23:59:59, for example, is refused two seconds later.
    """
    if "office" not in request.fixturenames:
        return
    office: SampleOffice = request.getfixturevalue("office")
    now = office.clock.now().astimezone(ZONE)
    if (now + _LONGEST_SCENARIO).date() != now.date():
        office.begin_at(0)
