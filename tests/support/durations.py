"""A pytest plugin that ends a run with its slowest files, including their fixtures' time.

If ``DURATIONS_FILE`` is set, the plugin also writes every file's time there, slowest first.
``.ci/run`` builds its closing summary from that.
"""

import os
from collections import Counter
from pathlib import Path

import pytest

_FILES_SHOWN = 25
_seconds: Counter[str] = Counter()


def pytest_runtest_logreport(report: pytest.TestReport) -> None:
    _seconds[report.nodeid.partition("::")[0]] += report.duration


def pytest_terminal_summary(terminalreporter: pytest.TerminalReporter) -> None:
    terminalreporter.section(f"slowest files, of {_seconds.total():.0f} s in all processes")
    lines = [f"{seconds:6.0f} s  {file}\n" for file, seconds in _seconds.most_common()]
    terminalreporter.write("".join(lines[:_FILES_SHOWN]))
    if (path := os.environ.get("DURATIONS_FILE")) and "PYTEST_XDIST_WORKER" not in os.environ:
        Path(path).write_text("".join(lines), encoding="utf-8")
