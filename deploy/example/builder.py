"""Create the example through the HTTP API, simulating up to two years in under a minute."""

from collections.abc import Callable, Sequence
from contextlib import closing
from datetime import datetime, time
from pathlib import Path

from deploy.county.clock import local_zone, midnight
from deploy.demo.rehearsal_clock import RehearsalClock
from deploy.example import early_history, programme
from deploy.example.activities import (
    Rota,
    publish_upcoming,
    simulate_early_history,
    simulate_history,
    start_current_shift,
)
from deploy.example.committee import elect_committee
from deploy.example.duty import create_duty
from deploy.example.families import create_families, create_timed_visits
from deploy.example.language import Language
from deploy.example.manifest_file import ExampleManifest
from deploy.example.office_work import create_office_work, request_archives
from deploy.example.planning import create_plan, finish_last_year
from deploy.example.population import add_former_volunteer, form_teams, found_county
from deploy.example.returns import send_notice
from deploy.example.rights_desk import create_rights_desk
from deploy.example.state import ExampleCounty
from deploy.example.user_records import list_record_ids
from deploy.local.banner import SignIn
from deploy.local.stack import Stack

_MORNING, _EVENING = 8, 20
_STEPS = 7
ProgressCallback = Callable[[str], None]


class ExampleBuilder:
    """The example's builder. It sets ``clock`` to the past, so create it before services start."""

    def __init__(self, clock_file: Path, language: Language, at: datetime | None = None) -> None:
        self.language = language
        self.clock = RehearsalClock(clock_file, at)
        self.now = self.clock.now().astimezone(local_zone())
        self.today = midnight(self.now)
        first_day = early_history.first_day(self.today.date())
        self.clock.rewind(datetime.combine(first_day, time(_MORNING), local_zone()))

    def build(
        self, stack: Stack, accounts: Sequence[SignIn], on_progress: ProgressCallback
    ) -> ExampleManifest:
        """Create all example data, reporting progress, and return its manifest.

        Raises RequestFailed or WaitTimeout.
        """
        example = ExampleCounty(stack, accounts, self.clock, self.today, self.language)
        rota = Rota()

        def report(subject: str, step: int) -> None:
            on_progress(f"example data, step {step} of {_STEPS}: {subject}")

        with closing(example):
            before = list_record_ids(example.databases)
            report("organisations and people", 1)
            found_county(example)
            simulate_early_history(example, lambda day: report(f"activities of {day:%B %Y}", 2))
            self.clock.move_to(example.at(programme.FIRST_DAY, _MORNING))
            report("teams and the plan", 3)
            form_teams(example)
            create_plan(example)
            elect_committee(example)
            shift, absent_id = simulate_history(
                example, rota, lambda day: report(f"shifts of {day:%d %B}", 4)
            )
            report("office work", 5)
            self.clock.move_to(example.at(-1, _EVENING))
            example.run_concurrently(
                lambda: create_office_work(example, shift, absent_id),
                lambda: create_rights_desk(example),
                lambda: create_families(example),
            )
            create_timed_visits(example)
            send_notice(example)
            report("the next two weeks", 6)
            publish_upcoming(example, rota)
            create_duty(example)
            current_shift = start_current_shift(example, rota, self.now)
            finish_last_year(example)
            report("hours and news", 7)
            self.clock.catch_up()
            example.run_concurrently(
                lambda: add_former_volunteer(example),
                lambda: stack.run_module(
                    "activities", "deploy.example.front_page", EXAMPLE_LANGUAGE=self.language
                ),
            )
            example.wait_until_idle("the example's hours")
            request_archives(example)
            ids = {
                name: sorted({*after} - {*before[name]})
                for name, after in list_record_ids(example.databases).items()
            }
            ids["printed"] = before["people"]
            return ExampleManifest(True, current_shift["end"], ids, self.language)
