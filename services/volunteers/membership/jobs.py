"""Scheduled jobs of the ``membership`` group."""

from services.volunteers.context import Context
from services.volunteers.membership.claims.operations.pairs import publish_pairs, review_pairs
from services.volunteers.membership.later_endings.operations import repeat_later_endings
from services.volunteers.membership.privacy.operations.deletion import hash_deleted_accounts
from services.volunteers.membership.records_holds.operations import end_expired_holds
from services.volunteers.membership.reorganisation.operations import follow_moves
from shared.background.jobs import Job


def jobs(context: Context) -> tuple[Job, ...]:
    """Return the group's jobs."""
    return (
        Job("follow_moves", 1, lambda: follow_moves(context=context), rest=60, on_any_clock=True),
        Job("end_expired_holds", 5, lambda: end_expired_holds(context=context), rest=60),
        Job("publish_pairs", 2, lambda: publish_pairs(context=context), rest=60),
        Job("review_pairs", 600, lambda: review_pairs(context=context)),
        Job(
            "hash_deleted_accounts",
            10,
            lambda: hash_deleted_accounts(context=context),
            rest=600,
        ),
        Job(
            "repeat_later_endings",
            5,
            lambda: repeat_later_endings(context=context),
            rest=600,
            on_any_clock=True,
        ),
    )
