"""Scheduled jobs of the registers service.

A job's number is its interval in seconds while the service writes records, and ``rest`` its
interval otherwise. With ``on_any_clock`` it also runs while the server's clock is in doubt.
Work from ``feed.follow`` reads no record until something changes (shared/background/following.py).
"""

from datetime import timedelta

from services.registers.casework.families.cases.age_review import AgeReview
from services.registers.casework.families.cases.confirmation import review_all_confirmations
from services.registers.casework.families.cases.pauses import maintain_pauses
from services.registers.casework.rights_desk.cases.upkeep import maintain_desks
from services.registers.context import Context
from services.registers.records.custom_registers.store.erasure import erase_deleted_columns
from services.registers.store import areas
from services.registers.store.inventory import INVENTORY
from services.registers.workspace.case_catalogue.cases import TIMED_TYPES, enforce_retention
from services.registers.workspace.case_catalogue.operations import count_cases, follow_moves
from services.registers.workspace.import_export.cases.jobs import run_imports
from services.registers.workspace.reminders.cases import send_reminders
from shared.background.following import ANY_FIELD, ChangeFeed, every
from shared.background.jobs import Job
from shared.background.powers import follow_powers
from shared.cases.deadline_job import DeadlineJob
from shared.contracts.registers_powers import RegistersPowersChanged
from shared.contracts.registers_usage import RegistersUsageChanged
from shared.replicas import powers, usage
from shared.replicas.moves import MoveSweep

_DESK_SOURCES = dict.fromkeys(
    ("help_requests", "incidents", "desk_members", "people", "organisations"), ANY_FIELD
)
_PAUSE_SOURCES = {**_DESK_SOURCES, "visit_pauses": ANY_FIELD}
# Digests, vacancies' deadlines and the end of a flood's pause come by time alone.
_DESK_PERIOD = timedelta(minutes=1)


def jobs(context: Context) -> tuple[Job, ...]:
    """Return the jobs that need only the service's database."""
    deadlines = DeadlineJob(TIMED_TYPES, context, context.store.calendar)
    database = context.store.database
    feed = ChangeFeed(database, lambda: context.today)

    def publish_usage() -> None:
        """Publish changes in which areas of the product each organisation uses."""
        users = areas.find_users(database, context.today.year)
        usage.publish_usage(database, users, RegistersUsageChanged, context.clock())

    follow_usage = feed.follow(areas.SOURCES, publish_usage)
    publish_powers = follow_powers(
        feed,
        database,
        INVENTORY.powers,
        RegistersPowersChanged,
        context.clock,
        lambda: context.today,
    )
    period = every(_DESK_PERIOD, context.clock)
    follow_desks = feed.follow(
        _DESK_SOURCES, lambda: maintain_desks(context=context), period=period
    )
    follow_pauses = feed.follow(
        _PAUSE_SOURCES, lambda: maintain_pauses(context=context), period=period
    )
    return (
        Job("publish_usage", usage.PUBLISH_SECONDS, follow_usage, rest=600, on_any_clock=True),
        Job("publish_powers", powers.PUBLISH_SECONDS, publish_powers, rest=600, on_any_clock=True),
        Job("remind_of_quiet", 600, lambda: send_reminders(context=context), rest=3600),
        Job("process_deadlines", 5, deadlines.run, on_any_clock=True),
        Job("maintain_desks", 30, follow_desks, rest=300, on_any_clock=True),
        Job("maintain_pauses", 30, follow_pauses, rest=300, on_any_clock=True),
        Job(
            "follow_moves",
            30,
            MoveSweep(context.store.database, lambda: follow_moves(context=context)),
            rest=60,
            on_any_clock=True,
        ),
        Job("review_ages", 1, AgeReview(context).run, rest=5),
        Job("review_confirmations", 60, lambda: review_all_confirmations(context), rest=3600),
        Job("renew_case_keys", 300, context.store.data_keys.renew, rest=3600, on_any_clock=True),
        Job("import_places", 2, lambda: run_imports(context=context), rest=60),
        Job("erase_columns", 30, lambda: erase_deleted_columns(context.store.database), rest=600),
        Job("enforce_retention", 60, lambda: enforce_retention(context=context), rest=600),
        Job("count_cases", 3600, lambda: count_cases(context=context)),
    )
