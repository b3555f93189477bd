"""A pytest plugin that ends a run with its slowest files, including their fixtures' time."""

from collections import Counter

import pytest

_FILES_SHOWN = 25
_seconds: Counter[str] = Counter()


def pytest_runtest_logreport(report: pytest.TestReport) -> None:
    _seconds[report.nodeid.partition("::")[0]] += report.duration


def pytest_terminal_summary(terminalreporter: pytest.TerminalReporter) -> None:
    terminalreporter.section(f"slowest files, of {_seconds.total():.0f} s in all processes")
    for file, seconds in _seconds.most_common(_FILES_SHOWN):
        terminalreporter.line(f"{seconds:6.0f} s  {file}")
