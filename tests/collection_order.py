"""A pytest plugin that lets the processes of a run collect the tests from opposite ends.

In a fresh clone, most of the time of collection goes into compiling modules and rewriting their
assertions. Processes that take the same order all do that for each file. Processes that take
opposite orders meet in the middle, and then load each other's bytecode.
"""

import os
from collections.abc import Generator

import pytest

_WORKER_NUMBER = int(os.environ.get("PYTEST_XDIST_WORKER", "gw0").removeprefix("gw"))


@pytest.hookimpl(wrapper=True)
def pytest_make_collect_report(
    collector: pytest.Collector,
) -> Generator[None, pytest.CollectReport, pytest.CollectReport]:
    report = yield
    if _WORKER_NUMBER % 2 and isinstance(collector, pytest.Directory):
        report.result.reverse()
    return report


@pytest.hookimpl(wrapper=True)
def pytest_collection_modifyitems(items: list[pytest.Item]) -> Generator[None, None, None]:
    """Give all processes the same order again, before any other plugin sorts the tests."""
    items.sort(key=lambda item: item.path.parts)
    return (yield)
