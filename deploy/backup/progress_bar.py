"""Progress display: a bar in a terminal, otherwise one line per completed phase."""

import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager

from rich.console import Console
from rich.progress import (
    BarColumn,
    Progress,
    TaskProgressColumn,
    TextColumn,
    TimeElapsedColumn,
    TimeRemainingColumn,
)

ProgressCallback = Callable[[int, int], None]
"""A callback that receives (done, total); the total is 0 if unknown."""


@contextmanager
def phase(console: Console, name: str) -> Iterator[ProgressCallback]:
    """Show a phase's progress until the block exits."""
    columns = (TextColumn("{task.description}"), BarColumn(bar_width=28), TaskProgressColumn())
    times = (TimeElapsedColumn(), TimeRemainingColumn())
    started = time.monotonic()
    with Progress(
        *columns, *times, console=console, disable=not console.is_terminal, transient=True
    ) as bars:
        task = bars.add_task(name, total=None)
        yield lambda done, total: bars.update(task, completed=min(done, total), total=total or None)
    console.print(f"{name}  {time.monotonic() - started:.1f} s")
