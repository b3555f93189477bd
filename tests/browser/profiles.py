"""Browser profiles: phone or desktop, Chinese or English, JavaScript on or off."""

import itertools
from typing import NamedTuple
from zlib import crc32

import pytest

PHONE, DESKTOP = 390, 1280
HEIGHTS = {PHONE: 844, DESKTOP: 900}


class BrowserProfile(NamedTuple):
    """A viewport width in CSS pixels, a language, and whether JavaScript runs."""

    width: int = PHONE
    language: str = "zh"
    script: bool = True

    def __str__(self) -> str:
        return f"{self.width}-{self.language}-{'script' if self.script else 'plain'}"

    def translate(self, zh: str, en: str) -> str:
        """Return the text in this profile's language."""
        return {"zh": zh, "en": en}[self.language]


ALL_PROFILES = [
    BrowserProfile(*settings)
    for settings in itertools.product((PHONE, DESKTOP), ("zh", "en"), (True, False))
]


def select_profiles(test_name: str, *, every: bool, needs_script: bool) -> list[BrowserProfile]:
    """Return the profiles in which a test runs.

    With ``every`` (``make browser``) these are all profiles; otherwise two with no setting in
    common. The test's name selects the two, so that the tests of a feature cover all settings
    between them. With ``needs_script``, JavaScript is always on.
    """
    if every:
        return [profile for profile in ALL_PROFILES if profile.script or not needs_script]
    checksum = crc32(test_name.encode())
    first = BrowserProfile(PHONE, ("zh", "en")[checksum & 1], needs_script or bool(checksum & 2))
    return [
        first,
        BrowserProfile(DESKTOP, first.translate("en", "zh"), needs_script or not first.script),
    ]


def select_ci_profile(test_name: str, *, needs_script: bool) -> BrowserProfile:
    """Return the one profile in which ``.ci/run`` runs a test: for some a phone, for some not."""
    pair = select_profiles(test_name, every=False, needs_script=needs_script)
    return pair[bool(crc32(test_name.encode()) & 4)]


def profiles_using(fixture: str, request: pytest.FixtureRequest) -> list[BrowserProfile]:
    """Return the profiles of all selected tests that use a fixture, to prepare them together."""
    items = [item for item in request.session.items if isinstance(item, pytest.Function)]
    return sorted(
        {test.callspec.params["profile"] for test in items if fixture in test.fixturenames}
    )
