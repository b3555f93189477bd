"""A pytest plugin that records each test's uses. Load it with ``-p``, before any of our modules."""

import sys
from collections import Counter
from collections.abc import Iterator
from contextlib import nullcontext, suppress
from dataclasses import asdict
from datetime import datetime
from typing import Any

import pytest

from tests.selection import probes, record, snapshot, uses, watchers
from tests.selection.record import Part, Record
from tests.selection.uses import ROOT

_log = probes.UseLog()
probes.install(_log)
watchers.install(_log)


def pytest_configure(config: pytest.Config) -> None:
    collector = UseCollector()
    config.pluginmanager.register(collector)
    if not hasattr(config, "workerinput"):
        with _log.scope("snapshot"), suppress(snapshot.GitFailed, OSError):  # no clone, no record
            config.pluginmanager.register(RecordWriter(snapshot.take(), collector.part))
        del _log.scopes["snapshot"]


class UseCollector:
    """The hooks that run in each process, and collect its part of the record."""

    def __init__(self) -> None:
        self.part = Part()

    @pytest.hookimpl(wrapper=True)
    def pytest_make_collect_report(self, collector: pytest.Collector) -> Iterator[None]:
        is_file = isinstance(collector, pytest.Module | pytest.Class)
        path = collector.nodeid.partition("::")[0]
        with _log.scope(uses.loading(path)) if is_file else nullcontext():
            return (yield)

    @pytest.hookimpl(wrapper=True)
    def pytest_fixture_setup(self, fixturedef: pytest.FixtureDef[Any]) -> Iterator[None]:
        is_shared = fixturedef.scope != "function"
        with _log.scope(_name_of(fixturedef)) if is_shared else nullcontext():
            return (yield)

    @pytest.hookimpl(wrapper=True)
    def pytest_runtest_protocol(self, item: pytest.Item) -> Iterator[None]:
        request = getattr(item, "_request", None)  # also knows fixtures requested by name
        with _log.scope(item.nodeid):
            result = yield
        fixtures = map(_name_of, request._fixture_defs.values() if request else ())
        shared = filter(_log.scopes.__contains__, fixtures)
        self.part.tests[item.nodeid] = self.part.encode([*_log.scopes.pop(item.nodeid), *shared])
        return result

    @pytest.hookimpl(tryfirst=True)
    def pytest_sessionfinish(self, session: pytest.Session) -> None:
        _log.flush()
        for name, scope in _log.scopes.copy().items():
            self.part.scopes[name] = self.part.encode(scope)
        self.part.unprobed = _list_unprobed_modules()
        if hasattr(session.config, "workeroutput"):
            session.config.workeroutput["uses"] = asdict(self.part)


class RecordWriter:
    """The hooks of the main process, which saves the record if every test has run."""

    def __init__(self, tree: str, own_part: Part) -> None:
        self._tree, self._parts = tree, [own_part]
        self._started_at = f"{datetime.now().astimezone():%Y-%m-%d %H:%M}"
        self._seconds: Counter[str] = Counter()
        self._failed: set[str] = set()

    def pytest_collectreport(self, report: pytest.CollectReport) -> None:
        if report.failed:
            self._failed.add(report.nodeid)

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        self._seconds[report.nodeid] += round(report.duration, 3)
        if report.failed:
            self._failed.add(report.nodeid)

    @pytest.hookimpl(optionalhook=True)
    def pytest_testnodedown(self, node: Any) -> None:
        if fields := getattr(node, "workeroutput", {}).get("uses"):
            self._parts.append(Part(**fields))

    @pytest.hookimpl(trylast=True)
    def pytest_sessionfinish(self, session: pytest.Session, exitstatus: int) -> None:
        options, recorded = session.config.option, sum(len(part.tests) for part in self._parts)
        is_subset = options.keyword or options.markexpr or options.deselect or options.lf
        has_ended = exitstatus in (pytest.ExitCode.OK, pytest.ExitCode.TESTS_FAILED)
        if has_ended and not is_subset and recorded == session.testscollected:
            failed = sorted(self._failed)
            record.save(
                Record(self._tree, self._started_at, {**self._seconds}, failed, self._parts)
            )


def _name_of(fixture: pytest.FixtureDef[Any]) -> str:
    return uses.fixture(fixture.func.__module__, fixture.argname)


def _list_unprobed_modules() -> list[str]:
    specs = (getattr(module, "__spec__", None) for module in sys.modules.copy().values())
    return sorted(
        spec.origin.removeprefix(f"{ROOT}/")
        for spec in specs
        if spec
        and (spec.origin or "").startswith(f"{ROOT}/")
        and not spec.origin.startswith(f"{ROOT}/.venv/")
        and not isinstance(spec.loader, probes.ProbingLoader)
    )
