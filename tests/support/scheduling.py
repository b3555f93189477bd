"""Distribute the tests between pytest's processes.

Each test file is one group. Files that need the whole system or Chromium form one group, so that
these start once. test_every_page.py is a third of their work, and gets a system of its own if there
are processes to spare. Files that need a broker also form one group, because they empty its queues
and it may be supplied from outside. Each process has its own MongoDB.

``make system`` starts one process more than there are cores, because the installation trial and
the tests of faults, brokers and workers often wait. A system test must therefore pass on a busy
machine: wait for a condition, never for a fixed time.
"""

import re
from functools import cache
from pathlib import Path

import pytest
from xdist.scheduler import LoadScopeScheduling

ROOT = Path(__file__).parents[2]
LIVE_SYSTEM, PAGES, BROKER = "whole", "pages", "broker"
FIXTURES = {"live_system": LIVE_SYSTEM, "chromium": LIVE_SYSTEM, "amqp_uri": BROKER}
# Longest first: short groups at the end balance the processes best.
_ORDER = (
    PAGES,
    LIVE_SYSTEM,
    "tests/installation/",
    "tests/releases/test_data.py",
    "tests/faults/",
    "tests/journeys/",
    "tests/access/",
    "tests/fuzzing/",
    BROKER,
    "tests/releases/",
    "tests/integration/deploy/",
    "tests/benchmarks/",
    "tests/simulation/",
    "tests/architecture/",
    "tests/integration/registers/",
    "tests/integration/",
)
# With fewer, the other groups keep every core busy for longer than both of these take in turn.
_PROCESSES_FOR_TWO_SYSTEMS = 4
_FOLDER = "tests/browser/"  # its fixtures need the whole system
_ARCHITECTURE = "tests/architecture/"  # its files share the parsed imports
_EVERY_PAGE = f"{_FOLDER}test_every_page.py"
_HELPER = re.compile(r"^def _\w+\([^)]*\)", re.MULTILINE)  # its parameters are not fixtures


class GroupScheduler(LoadScopeScheduling):
    """Hands the next group to whichever process is free.

    xdist's own ``loadgroup`` marks groups in a way that pytest 9.2 does not read, so it would
    silently distribute single tests.
    """

    def _split_scope(self, nodeid: str) -> str:
        group = group_of(nodeid)
        if group == PAGES and self.numnodes < _PROCESSES_FOR_TWO_SYSTEMS:
            return LIVE_SYSTEM
        return group


@cache
def _shared_group(file: str) -> str | None:
    """Return the group that a file joins because of its fixtures, if any."""
    if file == _EVERY_PAGE:
        return PAGES
    if file.startswith(_ARCHITECTURE):
        return _ARCHITECTURE
    text = _HELPER.sub("", (ROOT / file).read_text(encoding="utf-8"))
    groups = {FIXTURES[name] for name in re.findall(rf"\b({'|'.join(FIXTURES)}): ", text)}
    if file.startswith(_FOLDER) or LIVE_SYSTEM in groups:
        return LIVE_SYSTEM
    return BROKER if BROKER in groups else None


def group_of(nodeid: str) -> str:
    """Return a test's group: its file, or the resource that several files share."""
    file = nodeid.partition("::")[0]
    return _shared_group(file) or file


def position_of(nodeid: str) -> int:
    """Return the position of the test's group in the running order."""
    group = group_of(nodeid)
    positions = (number for number, start in enumerate(_ORDER) if group.startswith(start))
    return next(positions, len(_ORDER))


def needs_live_system(item: pytest.Item | None) -> bool:
    """Return whether a test needs the whole system or a browser."""
    return any(FIXTURES.get(name) == LIVE_SYSTEM for name in getattr(item, "fixturenames", ()))


def is_misgrouped(item: pytest.Item) -> bool:
    """Return whether a test uses a shared fixture in a way that its file's text does not show."""
    groups = {FIXTURES[name] for name in getattr(item, "fixturenames", ()) if name in FIXTURES}
    return bool(groups) and group_of(item.nodeid) not in (LIVE_SYSTEM, PAGES, *groups)
