"""Run the demo's phases in a thread pool, with progress bars and timings."""

import time
from collections.abc import Callable, Iterable, Iterator
from concurrent.futures import Executor
from contextlib import contextmanager
from typing import Any, TypeVar

from rich.console import Console
from rich.progress import (
    BarColumn,
    MofNCompleteColumn,
    Progress,
    TaskID,
    TextColumn,
    TimeElapsedColumn,
)

Item = TypeVar("Item")
Result = TypeVar("Result")


class Phases:
    """A display of the work done in a thread pool, by phase.

    ``seconds`` and ``counts`` accumulate by phase name, so a phase can be resumed.
    """

    def __init__(self, console: Console, pool: Executor) -> None:
        self.console = console
        self.seconds: dict[str, float] = {}
        self.counts: dict[str, int] = {}
        self._pool = pool
        self._bars = Progress(
            TextColumn("{task.description}"),
            BarColumn(bar_width=28),
            MofNCompleteColumn(),
            TimeElapsedColumn(),
            console=console,
            disable=not console.is_terminal,
        )
        self._tasks: dict[str, TaskID] = {}
        self._printed: dict[str, int] = {}

    def __enter__(self) -> "Phases":
        self._bars.start()
        return self

    def __exit__(self, *_: object) -> None:
        self.end()

    @contextmanager
    def phase(self, name: str, total: int) -> Iterator[Callable[[int], None]]:
        """Track a phase of ``total`` steps; yield a callback that advances it."""
        task = self._task(name, total)
        started = time.monotonic()

        def advance(steps: int) -> None:
            self.counts[name] = self.counts.get(name, 0) + steps
            self._bars.advance(task, steps)

        try:
            yield advance
        finally:
            self.seconds[name] = self.seconds.get(name, 0.0) + time.monotonic() - started
            self._print_progress(name)

    def map(self, name: str, items: Iterable[Item], work: Callable[[Item], Result]) -> list[Result]:
        """Apply ``work`` to the items concurrently and return the results in order.

        Raises the first exception and cancels pending work.
        """
        listed = list(items)
        with self.phase(name, len(listed)) as advance:

            def run_item(item: Item) -> Result:
                result = work(item)
                advance(1)
                return result

            return list(self._pool.map(run_item, listed))

    def end(self) -> None:
        """Stop the bars so that later output appears below them."""
        self._bars.stop()

    def figures(self) -> dict[str, Any]:
        """Return {phase: {seconds, steps}} for the report."""
        return {
            name: {"seconds": round(spent, 2), "steps": self.counts.get(name, 0)}
            for name, spent in self.seconds.items()
        }

    def _print_progress(self, name: str) -> None:
        """Outside a terminal, print a phase's progress whenever its count has doubled."""
        count = self.counts.get(name, 0)
        printed = self._printed.get(name, 0)
        if not self.console.is_terminal and count > 2 * printed:
            self._printed[name] = count
            self.console.print(f"{name}  {count:,}  {self.seconds[name]:.1f} s", highlight=False)

    def _task(self, name: str, total: int) -> TaskID:
        if name in self._tasks:
            task = self._tasks[name]
            existing = next(bar for bar in self._bars.tasks if bar.id == task)
            self._bars.update(task, total=max(existing.total or 0, existing.completed + total))
        else:
            task = self._tasks[name] = self._bars.add_task(name, total=total)
        return task
