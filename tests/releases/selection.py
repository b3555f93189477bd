"""Choose the releases on whose data a test runs."""

import pytest

from tests.releases.earlier import EARLIER, parse_version

NEWEST_FIRST = [
    pytest.param(
        release, id=release.name, marks=() if release == EARLIER[-1] else pytest.mark.release
    )
    for release in reversed(EARLIER)
]


def since(name: str) -> pytest.MarkDecorator:
    """Run a test only on this release and later ones.

    A release has the same position here as in NEWEST_FIRST, so pytest opens it only once.
    """
    releases = [
        release for release in NEWEST_FIRST if parse_version(release.id) >= parse_version(name)
    ]
    return pytest.mark.parametrize("old", releases, indirect=True)
