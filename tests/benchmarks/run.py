"""One run of the bench: measure by measure, each on fresh parts, each kept whole or not at all."""

import fcntl
import math
import shutil
import tempfile
import time
import traceback
from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import AbstractContextManager, contextmanager, nullcontext
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, NamedTuple

from tests.benchmarks.notebook import Notebook
from tests.benchmarks.pace import pace, slowest
from tests.benchmarks.parts import Parts, real_parts
from tests.benchmarks.plan import BenchmarkPlan
from tests.benchmarks.result import Result
from tests.benchmarks.screen import Screen


class Measure(NamedTuple):
    """A benchmark and the names of its results. ``needs_servers``: a MongoDB and a RabbitMQ."""

    results: tuple[str, ...]
    run: Callable[[BenchmarkPlan], Iterable[Result]]
    needs_servers: bool = True


Measures = Mapping[str, Measure]
_LAST_MEASURE_SECONDS = 150
"""No measure starts with less time left in the run."""
_ALIASES = {
    "rest": ("s1", "s2", "s6"),
    "latency": ("p7",),
    "surge": ("overload",),
    "p12": ("overload",),
    "p6-whole": ("rush",),
}
"""Earlier names that ``--only`` still accepts."""


class Busy(RuntimeError):
    """Raised when another bench runs in this folder: they would spoil each other's figures."""


@dataclass
class Run:
    """``start_parts`` starts the servers of a measure, given the file for what is printed."""

    notes: Notebook
    screen: Screen
    events: int
    rounds: int
    logs: Path
    start_parts: Callable[[Path], AbstractContextManager[Parts]] = real_parts
    search: bool = False
    max_seconds: float = math.inf
    is_alone: bool = False
    trouble: list[str] = field(default_factory=list)
    shared: dict[str, Any] = field(default_factory=dict)

    def make(self, measures: Measures, only: str) -> None:
        """Make what is wanted and not yet made; ``trouble`` names what went wrong."""
        open_ = {
            name: self._open(name, measure.results, only) for name, measure in measures.items()
        }
        last_start = time.monotonic() + self.max_seconds - _LAST_MEASURE_SECONDS
        with self.screen.measures(sum(bool(goals) for goals in open_.values())):
            for name, goals in open_.items():
                if goals and time.monotonic() > last_start:
                    self.trouble.append(f"no time was left for {name}; the same command resumes")
                elif goals:
                    with self.screen.measure(name):
                        self._make(name, measures[name], goals)
                elif wanted(only, name, measures[name].results):
                    self.screen.say(f"{name}: kept from before this run was stopped")
        if not self.trouble:
            self.notes.finish()

    def _open(self, name: str, goals: tuple[str, ...], only: str) -> frozenset[str]:
        return frozenset(one for one in wanted(only, name, goals) if not self.notes.done(one))

    def _make(self, name: str, measure: Measure, goals: frozenset[str]) -> None:
        """Run a measure, saving each result as it arrives, so that a failure loses no others."""
        self.screen.say("starting")
        started, log, paces = time.monotonic(), self.logs / f"{name}.log", [pace()]
        log.parent.mkdir(parents=True, exist_ok=True)
        servers = (
            self.start_parts(log) if measure.needs_servers else nullcontext(Parts("", "", log))
        )
        try:
            with servers as parts:
                plan = BenchmarkPlan(
                    parts,
                    self.events,
                    self.rounds,
                    self.screen,
                    goals,
                    paces,
                    self.search,
                    self.shared,
                    self.max_seconds,
                    self.is_alone,
                )
                for result in measure.run(plan):
                    if result.name in measure.results:
                        self.notes.write(result, self.events, self.rounds, slowest(paces))
                        self._tell(result)
        except Exception as fault:
            self.trouble.append(f"{name} could not be measured: {type(fault).__name__}: {fault}")
            self.screen.say(self.trouble[-1])
            with log.open("a") as file:
                traceback.print_exc(file=file)
        self.screen.say(f"took {time.monotonic() - started:.0f} s")

    def _tell(self, result: Result) -> None:
        if result.wrong:
            self.trouble.append(f"{result.name} is NOT EXACT: the verifier found a wrong ledger")
            self.screen.say(self.trouble[-1])
        elif result.value is None:
            self.screen.say(f"{result.name}: not measured: {result.note}")
        elif result.goal:
            verdict = "reached" if result.reached else "NOT reached"
            self.screen.say(
                f"{result.name}: {result.value} {result.unit}, goal {result.goal}: {verdict}"
            )
        else:
            self.screen.say(f"{result.name}: {result.value} {result.unit}")


def wanted(only: str, name: str, goals: tuple[str, ...]) -> list[str]:
    """Which results of a measure ``--only`` means: all without it; P10 means P10-roster too."""
    words = {word.strip().lower() for word in only.split(",") if word.strip()}
    words |= {target for word in words for target in _ALIASES.get(word, ())}
    if not words or name.lower() in words:
        return list(goals)
    return [one for one in goals if {one.lower(), one.lower().split("-")[0]} & words]


@contextmanager
def own_folder(folder: Path) -> Iterator[Path]:
    """A place for everything temporary, emptied before and removed after: what a bench that was
    killed left there goes with the next one. Raises Busy."""
    folder.parent.mkdir(parents=True, exist_ok=True)
    with folder.with_suffix(".lock").open("w") as lock:
        try:
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except OSError as taken:
            raise Busy("another bench runs here") from taken
        shutil.rmtree(folder, ignore_errors=True)
        folder.mkdir()
        before, tempfile.tempdir = tempfile.tempdir, str(folder)
        try:
            yield folder
        finally:
            tempfile.tempdir = before
            shutil.rmtree(folder, ignore_errors=True)
