"""Scheduled jobs of the ``core`` group."""

from services.volunteers.context import Context
from services.volunteers.core.accounts.operations.key_renewal import renew_identity_keys
from services.volunteers.core.accounts.operations.sessions import end_tour_sessions
from services.volunteers.core.accounts.store.generation_checks import confirm_generations
from services.volunteers.core.people.operations import forget_past_states
from shared.background.jobs import Job
from shared.time.clock import system_clock


def jobs(context: Context) -> tuple[Job, ...]:
    """Return the group's jobs."""
    tour = Job("end_tour_sessions", 2, lambda: end_tour_sessions(context=context))
    return (
        *([tour] if context.settings.tour_file else []),
        Job(
            "confirm_generations",
            2,
            lambda: confirm_generations(context.store.database, system_clock()),
            rest=60,
            on_any_clock=True,
        ),
        Job(
            "renew_identity_keys",
            300,
            lambda: renew_identity_keys(store=context.store),
            on_any_clock=True,
        ),
        Job("seal_office_notes", 300, context.store.office_notes.seal_clear, on_any_clock=True),
        Job("forget_past_states", 600, lambda: forget_past_states(context=context)),
    )
