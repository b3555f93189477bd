"""Create the example through the HTTP API, simulating up to two years.

A newcomer waits for this, so it is arranged for speed. Most of the early history is imported. Jobs
that need the same simulated time run together. Most of the cost of events is per batch, so workers
that a step does not need are stopped, to consume its events together afterwards.
"""

from collections.abc import Callable, Sequence
from contextlib import closing
from datetime import datetime, time
from functools import partial
from pathlib import Path

from deploy.county.clock import Timeline, local_zone, midnight
from deploy.demo.rehearsal_clock import RehearsalClock
from deploy.example import activities, cadre, early_history, planning, population, programme, tour
from deploy.example.activities import Absence, Rota
from deploy.example.awards import publish_first_notice
from deploy.example.committee import elect_committee
from deploy.example.duty import continue_duty, schedule_duty
from deploy.example.families import create_timed_visits, schedule_families
from deploy.example.language import STORED_IN, Language
from deploy.example.manifest_file import ExampleManifest
from deploy.example.office_work import create_office_work, request_archives, schedule_recognition
from deploy.example.paper_records import import_paper_records
from deploy.example.progress_page import ProgressPage
from deploy.example.rights_desk import schedule_rights_desk
from deploy.example.state import ExampleCounty
from deploy.example.talks import TALKS, log_talks
from deploy.example.user_records import list_record_ids
from deploy.example.venues import create_venues, set_up_kiosk
from deploy.example.workshops import list_workshops
from deploy.local.banner import SignIn
from deploy.local.stack import Stack
from shared.json_types import JsonDict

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
                _open_office(example)
                activities.hold_intakes(example, report_month)
                self.clock.move_to(busy_from)
                report("earlier records, teams and the plan", 3)
                timeline = Timeline()
                absences = _prepare_busy_months(example, timeline, rota)
                with stack.without_workers("registers", "volunteers"):
                    timeline.run(self.clock, report_day)
                report("office work", 5)
                self.clock.move_to(example.at(-1, _EVENING))
                create_office_work(example, absences)
                create_timed_visits(example)
            report("the next two weeks", 6)
            current_shift = _fill_coming_weeks(example, rota, self.now)
            report("hours and news", 7)
            self.clock.catch_up()
            stack.fork_module("activities", "deploy.example.front_page")
            example.wait_until_idle("the example's hours")
            population.read_all_messages(example)
            request_archives(example)
            ids = {
                name: sorted({*after} - {*before[name]})
                for name, after in list_record_ids(example.databases).items()
            }
            ids["printed"] = before["people"]
            ids[cadre.ROLE] = [example.cadre.volunteer_id]
            finished_at = self.clock.now().isoformat()
            return ExampleManifest(True, current_shift["end"], ids, STORED_IN, finished_at)


def _open_office(example: ExampleCounty) -> None:
    """Create the organisations, their first volunteers and venues, and the early years' plans."""
    population.found_county(example)
    today = example.today.date()
    founders = early_history.list_intake_names(today, early_history.first_day(today).year)
    with example.in_background(partial(population.register_residents, example, founders)):
        create_venues(example)
        planning.create_early_items(example)


def _prepare_busy_months(example: ExampleCounty, timeline: Timeline, rota: Rota) -> list[Absence]:
    """Do the work of the busy months' first day, and schedule the rest. Return the absences."""
    with example.in_background(partial(import_paper_records, example)):
        with example.in_background(partial(population.register_remaining_residents, example)):
            planning.create_plan(example)
            schedule_rights_desk(example, timeline)
        schedule_families(example, timeline)
        schedule_recognition(example, timeline)
        schedule_duty(example, timeline)
        with example.in_background(
            partial(population.form_teams, example),
            partial(log_talks, example, TALKS),
            partial(_start_registers, example, timeline),
        ):
            return activities.schedule_past_activities(example, timeline, rota)


def _start_registers(example: ExampleCounty, timeline: Timeline) -> None:
    """Make the first entries in the registers, one by one, as concurrent ones are retried."""
    planning.write_next_years_plan(example)
    planning.create_call(example)
    publish_first_notice(example)
    list_workshops(example)
    elect_committee(example, timeline)


def _fill_coming_weeks(example: ExampleCounty, rota: Rota, now: datetime) -> JsonDict:
    """Publish and fill what is still to come, and return the shift that is under way."""
    with example.in_background(partial(planning.finish_past_items, example)):
        activities.publish_upcoming(example, rota)
        continue_duty(example)
    current_shift, awaited = activities.start_current_shift(example, rota, now)
    tour.offer_kiosk(example.stack.folder, set_up_kiosk(example, current_shift, awaited))
    population.appoint_cadres(example)
    return current_shift
