"""Scheduled jobs of the volunteers service."""

from services.volunteers.context import Context
from services.volunteers.core.accounts.store.generation_checks import confirm_generations
from services.volunteers.core.people.operations import forget_past_states, renew_identity_keys
from services.volunteers.imports.earlier_hours.operations.crediting import import_hours
from services.volunteers.imports.import_export.operations.jobs import run_imports
from services.volunteers.imports.import_undo.operations.people import bring_back_served
from services.volunteers.membership.claims.operations.pairs import publish_pairs, review_pairs
from services.volunteers.membership.privacy.operations.deletion import hash_deleted_accounts
from services.volunteers.membership.records_holds.operations import end_expired_holds
from services.volunteers.membership.reorganisation.operations import follow_moves
from services.volunteers.staff.api_keys.operations import revoke_void_keys
from shared.background.following import ANY_FIELD, ChangeFeed
from shared.background.jobs import Job
from shared.time.clock import system_clock

_KEY_SOURCES = dict.fromkeys(("api_keys", "people", "organisations"), ANY_FIELD)


def jobs(context: Context) -> tuple[Job, ...]:
    """Return the jobs that need only the service's database."""
    feed = ChangeFeed(context.store.database, lambda: context.today)
    follow_keys = feed.follow(_KEY_SOURCES, lambda: revoke_void_keys(context=context))

    def review_keys() -> None:
        # Most offices have no key, and need not follow every write to a profile.
        if not context.store.api_keys.is_empty():
            follow_keys()

    return (
        Job("follow_moves", 1, lambda: follow_moves(context=context), rest=60, on_any_clock=True),
        Job("revoke_void_keys", 1, review_keys, rest=60, on_any_clock=True),
        Job(
            "confirm_generations",
            2,
            lambda: confirm_generations(context.store.database, system_clock()),
            rest=60,
            on_any_clock=True,
        ),
        Job("end_expired_holds", 5, lambda: end_expired_holds(context=context), rest=60),
        Job("publish_pairs", 2, lambda: publish_pairs(context=context), rest=60),
        Job("review_pairs", 600, lambda: review_pairs(context=context)),
        Job("import_volunteers", 1, lambda: run_imports(context=context)),
        Job("bring_back_served", 60, lambda: bring_back_served(context=context)),
        Job("import_hours", 1, lambda: import_hours(context=context)),
        Job(
            "renew_identity_keys",
            300,
            lambda: renew_identity_keys(store=context.store),
            on_any_clock=True,
        ),
        Job(
            "hash_deleted_accounts",
            10,
            lambda: hash_deleted_accounts(context=context),
            rest=600,
        ),
        Job("forget_past_states", 600, lambda: forget_past_states(context=context)),
    )
