"""A pytest plugin that groups and orders the tests for xdist's ``--dist loadgroup``.

Each test file is one group. Files that need the whole system or Chromium form one group, so that
these start once; the crawl of every page is long enough for a system of its own. Files that need a
broker also form one group, because they empty its queues and it may be supplied from outside. Each
process has its own MongoDB.
"""

from collections import defaultdict

import pytest

_LIVE_SYSTEM, _BROKER = "whole-system", "broker"
_LIVE_FIXTURES = frozenset({"live_system", "chromium"})
_EVERY_PAGE = "tests/browser/test_every_page.py"
_ARCHITECTURE = "tests/architecture/"  # its files share the parsed imports
_RELEASE_DATA = "tests/releases/test_data"  # its files share each opened release
# Longest first: short groups at the end balance the processes best.
_ORDER = (
    _EVERY_PAGE,
    _LIVE_SYSTEM,
    "tests/installation/",
    _RELEASE_DATA,
    "tests/faults/",
    "tests/journeys/",
    "tests/access/",
    "tests/fuzzing/",
    _BROKER,
    "tests/releases/",
    "tests/integration/deploy/",
    "tests/benchmarks/",
    "tests/simulation/",
    _ARCHITECTURE,
    "tests/integration/registers/",
    "tests/integration/",
)


def needs_live_system(item: pytest.Item | None) -> bool:
    """Return whether a test needs the whole system or a browser."""
    return not _LIVE_FIXTURES.isdisjoint(getattr(item, "fixturenames", ()))


def _choose_group(file: str, fixtures: set[str]) -> str:
    if file == _EVERY_PAGE:
        return file
    if file.startswith(_ARCHITECTURE):
        return _ARCHITECTURE
    if file.startswith(_RELEASE_DATA):
        return _RELEASE_DATA
    if fixtures & _LIVE_FIXTURES:
        return _LIVE_SYSTEM
    return _BROKER if "amqp_uri" in fixtures else file


def _position_of(group: str) -> int:
    positions = (number for number, start in enumerate(_ORDER) if group.startswith(start))
    return next(positions, len(_ORDER))


def _file_of(item: pytest.Item) -> str:
    return item.nodeid.partition("::")[0]


@pytest.hookimpl(trylast=True)
def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    """Order the selected tests.

    A single process runs the tests of the whole system last, so that it slows no other test. Of
    several, one starts with them.
    """
    items.sort(key=needs_live_system)
    if not hasattr(config, "workerinput"):
        return
    fixtures = defaultdict(set)
    for item in items:
        fixtures[_file_of(item)].update(item.fixturenames)
    groups = {file: _choose_group(file, names) for file, names in fixtures.items()}
    for item in items:
        item.add_marker(pytest.mark.xdist_group(groups[_file_of(item)]))
    items.sort(key=lambda item: _position_of(groups[_file_of(item)]))
