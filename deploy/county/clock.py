"""Simulated time: the clock's interface, local days, a schedule and the ``--at`` option."""

import os
from collections.abc import Callable
from datetime import datetime
from typing import Protocol
from zoneinfo import ZoneInfo

import click


class Clock(Protocol):
    """A clock that the services follow, such as ``deploy.demo.rehearsal_clock.RehearsalClock``."""

    def now(self) -> datetime: ...

    def move_to(self, moment: datetime) -> None: ...


class Timeline:
    """A schedule of actions, ordered by time and then by insertion."""

    def __init__(self) -> None:
        self._actions: list[tuple[datetime, Callable[[], object]]] = []

    def at(self, moment: datetime, action: Callable[[], object]) -> None:
        """Schedule ``action`` for ``moment``."""
        self._actions.append((moment, action))

    def run(self, clock: Clock, on_progress: Callable[[datetime], None]) -> None:
        """Advance the clock to each action and run it, reporting the time reached."""
        for moment, action in sorted(self._actions, key=lambda entry: entry[0]):
            clock.move_to(moment)
            on_progress(moment)
            action()


def midnight(now: datetime) -> datetime:
    """Return the start of the day."""
    return now.replace(hour=0, minute=0, second=0, microsecond=0)


def local_zone() -> ZoneInfo:
    """Return the installation's time zone."""
    return ZoneInfo(os.environ.get("TIMEZONE") or "Asia/Shanghai")


def _in_local_zone(_: click.Context, __: click.Parameter, at: datetime | None) -> datetime | None:
    return at and at.replace(tzinfo=local_zone())


start_option = click.option(
    "--at",
    type=click.DateTime(["%Y-%m-%dT%H:%M"]),
    callback=_in_local_zone,
    help="For testing: start a simulated clock at this local time.",
)
