"""Create the example through the HTTP API, simulating three months in half a minute."""

import os
from collections.abc import Callable, Sequence
from datetime import datetime, timedelta
from pathlib import Path
from zoneinfo import ZoneInfo

from deploy.demo.client import Client
from deploy.demo.rehearsal_clock import RehearsalClock
from deploy.demo.waiting import wait_for
from deploy.example.asking import ask
from deploy.example.cast import PHONES, Cast
from deploy.example.founding import found
from deploy.example.holding import Turns
from deploy.example.language import Language
from deploy.example.note import Note
from deploy.example.planning import finish_last_year, plan
from deploy.example.season import play_season
from deploy.example.staying import written
from deploy.example.today import announce, open_station
from deploy.local.show import SignIn
from deploy.local.stack import Stack
from deploy.verify.reading import open_databases
from deploy.verify.rest import at_rest

_DAYS, _MORNING, _EVENING = 86, 8, 20
Tell = Callable[[str], None]


def midnight(now: datetime) -> datetime:
    """Return the start of the day."""
    return now.replace(hour=0, minute=0, second=0, microsecond=0)


class Making:
    """The example's builder. It sets ``clock`` to the past, so create it before services start."""

    def __init__(self, clock_file: Path, language: Language) -> None:
        self.language = language
        self.now = datetime.now(ZoneInfo(os.environ.get("TIMEZONE") or "Asia/Shanghai"))
        self.today = midnight(self.now)
        begins = self.today - timedelta(days=_DAYS) + timedelta(hours=_MORNING)
        self.clock = RehearsalClock(clock_file, begins)

    def play(self, stack: Stack, accounts: Sequence[SignIn], on_progress: Tell) -> Note:
        """Create all example data, reporting progress, and return its manifest.

        Raises Unanswered or NeverCame.
        """
        databases = open_databases(stack.run.mongo_uri)
        client = Client(stack.url, connections=PHONES)
        cast = Cast(client, self.clock, databases, accounts, self.today, self.language)
        turns = Turns()
        try:
            before = written(databases)
            on_progress("example data: a small county")
            found(cast)
            plan(cast)
            shift, absent = play_season(
                cast, turns, lambda day: on_progress(f"example data: {day:%d %B}")
            )
            self.clock.move_to(cast.at(-1, _EVENING))
            ask(cast, shift, absent)
            announce(cast, turns)
            current_shift = open_station(cast, turns, self.now)
            finish_last_year(cast)
            self.clock.catch_up()
            stack.run_beside(
                "activities", "deploy.example.front_page", EXAMPLE_LANGUAGE=self.language
            )
            wait_for(lambda: at_rest(databases, stack.run.amqp_uri), "the example's hours")
            ids = {
                name: sorted({*after} - {*before[name]})
                for name, after in written(databases).items()
            }
            return Note(True, current_shift["end"], {**ids, "printed": before["people"]})
        finally:
            cast.close()
            databases.hours.client.close()
