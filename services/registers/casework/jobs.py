"""Scheduled jobs of the ``casework`` group."""

from datetime import timedelta

from services.registers.casework.families.cases.age_review import AgeReview
from services.registers.casework.families.cases.confirmation import review_all_confirmations
from services.registers.casework.families.cases.pauses import maintain_pauses
from services.registers.casework.rights_desk.cases.upkeep import maintain_desks
from services.registers.context import Context
from shared.background.following import ANY_FIELD, ChangeFeed, every
from shared.background.jobs import Job

_DESK_SOURCES = dict.fromkeys(
    ("help_requests", "incidents", "desk_members", "people", "organisations"), ANY_FIELD
)
_PAUSE_SOURCES = {**_DESK_SOURCES, "visit_pauses": ANY_FIELD}
# Digests, vacancies' deadlines and the end of a flood's pause come by time alone.
_DESK_PERIOD = timedelta(minutes=1)


def jobs(context: Context, feed: ChangeFeed) -> tuple[Job, ...]:
    """Return the group's jobs."""
    period = every(_DESK_PERIOD, context.clock)
    follow_desks = feed.follow(
        _DESK_SOURCES, lambda: maintain_desks(context=context), period=period
    )
    follow_pauses = feed.follow(
        _PAUSE_SOURCES, lambda: maintain_pauses(context=context), period=period
    )
    return (
        Job("maintain_desks", 30, follow_desks, rest=300, on_any_clock=True),
        Job("maintain_pauses", 30, follow_pauses, rest=300, on_any_clock=True),
        Job("review_ages", 1, AgeReview(context).run, rest=5),
        Job("review_confirmations", 60, lambda: review_all_confirmations(context), rest=3600),
    )
