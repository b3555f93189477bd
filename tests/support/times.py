"""A pytest plugin that ends a run with where its time went, and how fast the machine was.

The same tests can take twice as long on a shared virtual machine. The last lines tell a slower
suite from a slower machine: they give the time that the host withheld, and the time of a fixed
piece of work that is repeated during the run.
"""

from collections import Counter
from pathlib import PurePosixPath
from statistics import median
from time import monotonic, thread_time

import psutil
import pytest

_SLOWEST_FILES = 10
_SECONDS_BETWEEN_SAMPLES = 15


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--times", action="store_true", help="print the time of each test folder")


def pytest_configure(config: pytest.Config) -> None:
    if config.option.times and not hasattr(config, "workerinput"):
        config.pluginmanager.register(_Times())


def folder_of(file: str) -> str:
    """Return a test file's folder below ``tests``, with the service for an integration test."""
    _, *folders = PurePosixPath(file).parent.parts
    return "/".join(folders[: 2 if folders[:1] == ["integration"] else 1])


def _time_fixed_work() -> float:
    """Return the CPU seconds that it takes to fill a large dictionary."""
    began = thread_time()
    dict.fromkeys(map(str, range(200_000)))
    return thread_time() - began


class _Times:
    def __init__(self) -> None:
        self._seconds_by_file: Counter[str] = Counter()
        self._tests_by_folder: Counter[str] = Counter()
        self._cpu_at_start = psutil.cpu_times()._asdict()
        self._samples = [_time_fixed_work()]
        self._sampled_at = monotonic()

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        file = report.nodeid.partition("::")[0]
        self._seconds_by_file[file] += report.duration
        self._tests_by_folder[folder_of(file)] += report.when == "setup"
        if monotonic() - self._sampled_at > _SECONDS_BETWEEN_SAMPLES:
            self._samples.append(_time_fixed_work())
            self._sampled_at = monotonic()

    def pytest_terminal_summary(self, terminalreporter: pytest.TerminalReporter) -> None:
        seconds_by_folder: Counter[str] = Counter()
        for file, seconds in self._seconds_by_file.items():
            seconds_by_folder[folder_of(file)] += seconds
        terminalreporter.section("time by folder, with fixtures, summed over the processes")
        for folder, seconds in seconds_by_folder.most_common():
            tests = self._tests_by_folder[folder]
            terminalreporter.write_line(f"{seconds:6.0f} s {tests:6} tests  {folder}")
        terminalreporter.section("slowest files")
        for file, seconds in self._seconds_by_file.most_common(_SLOWEST_FILES):
            terminalreporter.write_line(f"{seconds:6.0f} s  {file}")
        terminalreporter.section("the machine")
        terminalreporter.write_line(self._describe_cpu())
        milliseconds = sorted(round(sample * 1000) for sample in self._samples)
        terminalreporter.write_line(
            f"A fixed piece of work took {median(milliseconds):.0f} ms of CPU"
            f" (from {milliseconds[0]} to {milliseconds[-1]})."
        )

    def _describe_cpu(self) -> str:
        spent = Counter(psutil.cpu_times()._asdict())
        spent.subtract(self._cpu_at_start)
        return (
            f"CPU seconds: {spent['user'] + spent['nice']:.0f} in programs,"
            f" {spent['system']:.0f} in the kernel, {spent['idle']:.0f} idle,"
            f" {spent['iowait']:.0f} waiting for the disk,"
            f" {spent['steal']:.0f} withheld by the host."
        )
