"""Create the example through the HTTP API, simulating up to two years.

Most of the cost is per batch of events, not per event. So requests are sent in bursts, and workers
that a step does not need are stopped, to consume its events together afterwards.
"""

from collections.abc import Callable, Sequence
from contextlib import closing
from datetime import datetime, time
from pathlib import Path

from deploy.county.clock import Timeline, local_zone, midnight
from deploy.demo.rehearsal_clock import RehearsalClock
from deploy.example import cadre, early_history, programme, tour
from deploy.example.activities import (
    Rota,
    publish_upcoming,
    simulate_early_history,
    simulate_history,
    start_current_shift,
)
from deploy.example.committee import elect_committee
from deploy.example.duty import continue_duty, schedule_duty
from deploy.example.families import create_timed_visits, schedule_families
from deploy.example.language import STORED_IN, Language
from deploy.example.manifest_file import ExampleManifest
from deploy.example.office_work import create_office_work, request_archives, schedule_recognition
from deploy.example.planning import create_plan, finish_past_items
from deploy.example.population import (
    add_former_volunteer,
    appoint_cadres,
    form_teams,
    found_county,
    read_all_messages,
)
from deploy.example.progress_page import ProgressPage
from deploy.example.returns import send_notice
from deploy.example.rights_desk import schedule_rights_desk
from deploy.example.state import ExampleCounty
from deploy.example.user_records import list_record_ids
from deploy.example.venues import create_venues, set_up_kiosk
from deploy.example.workshops import list_workshops
from deploy.local.banner import SignIn
from deploy.local.stack import Stack

_MORNING = 8
_EVENING = 20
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
        self.opening = datetime.combine(first_day, time(_MORNING), local_zone())
        self.clock.rewind(self.opening)
        self.page = ProgressPage(clock_file.parent)

    def build(
        self, stack: Stack, accounts: Sequence[SignIn], on_progress: ProgressCallback
    ) -> ExampleManifest:
        """Create all example data, reporting progress, and return its manifest.

        Raises RequestFailed or WaitTimeout.
        """
        example = ExampleCounty(stack, accounts, self.clock, self.today, self.language)
        rota = Rota()

        busy_from = example.at(programme.FIRST_DAY, _MORNING)

        def report(subject: str, step: int, share: float = 0) -> None:
            self.page.show(step, share)
            on_progress(f"example data, step {step} of {_STEPS}: {subject}")

        def report_month(day: datetime) -> None:
            share = (day - self.opening) / (busy_from - self.opening)
            report(f"activities of {day:%B %Y}", 2, share)

        def report_day(day: datetime) -> None:
            report(f"shifts of {day:%d %B}", 4, (day - busy_from) / (self.today - busy_from))

        with closing(example):
            before = list_record_ids(example.databases)
            with stack.without_workers("notifications"):
                report("organisations and people", 1)
                found_county(example)
                create_venues(example)
                simulate_early_history(example, report_month)
                self.clock.move_to(busy_from)
                report("teams and the plan", 3)
                form_teams(example)
                create_plan(example)
                timeline = Timeline()
                elect_committee(example, timeline)
                list_workshops(example)
                schedule_families(example, timeline)
                schedule_rights_desk(example, timeline)
                schedule_recognition(example, timeline)
                schedule_duty(example, timeline)
                with stack.without_workers("registers", "volunteers"):
                    absences = simulate_history(example, timeline, rota, report_day)
                report("office work", 5)
                self.clock.move_to(example.at(-1, _EVENING))
                create_office_work(example, absences)
                create_timed_visits(example)
                send_notice(example)
                report("the next two weeks", 6)
                publish_upcoming(example, rota)
                continue_duty(example)
                current_shift, awaited = start_current_shift(example, rota, self.now)
                tour.offer_kiosk(stack.folder, set_up_kiosk(example, current_shift, awaited))
                finish_past_items(example)
                appoint_cadres(example)
            report("hours and news", 7)
            self.clock.catch_up()
            example.run_concurrently(
                lambda: add_former_volunteer(example),
                lambda: stack.fork_module("activities", "deploy.example.front_page"),
            )
            example.wait_until_idle("the example's hours")
            read_all_messages(example)
            request_archives(example)
            ids = {
                name: sorted({*after} - {*before[name]})
                for name, after in list_record_ids(example.databases).items()
            }
            ids["printed"] = before["people"]
            ids[cadre.ROLE] = [example.cadre.volunteer_id]
            return ExampleManifest(True, current_shift["end"], ids, STORED_IN)
