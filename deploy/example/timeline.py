"""Run scheduled actions against the simulated clock."""

from collections.abc import Callable
from datetime import datetime

from deploy.demo.rehearsal_clock import RehearsalClock

Action = Callable[[], object]


class Timeline:
    """A schedule of actions, ordered by time and then by insertion."""

    def __init__(self) -> None:
        self._actions: list[tuple[datetime, Action]] = []

    def at(self, moment: datetime, action: Action) -> None:
        """Schedule ``action`` for ``moment``."""
        self._actions.append((moment, action))

    def play(self, clock: RehearsalClock, on_progress: Callable[[datetime], None]) -> None:
        """Advance the clock to each action and run it, reporting the time reached."""
        for moment, action in sorted(self._actions, key=lambda entry: entry[0]):
            clock.move_to(moment)
            on_progress(moment)
            action()
