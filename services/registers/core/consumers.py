"""Event handlers of the ``core`` group."""

from collections.abc import Callable
from functools import partial

from services.registers.context import Context
from services.registers.core.figures.operations import (
    count_activity,
    count_attendance,
    count_honour,
    count_star,
    count_unit,
    count_volunteer,
    date_teams,
    follow_merged_attendances,
    follow_merges,
    list_profile_ids,
)
from services.registers.store.references import REFERENCES
from shared.imports.undo.uses import use_check_handler
from shared.messaging.batch import Batch, Handler
from shared.replicas import site
from shared.replicas.usage import usage_handler
from shared.replicas.volunteers import replication_handler
from shared.storage import revocations
from shared.storage.clock_guard import save_confirmations


def handlers(context: Context) -> dict[str, Handler]:
    """Return the group's handlers, keyed by their names in the event catalogue."""
    replicas = context.store.replicas.kept

    def counting(operation: Callable[..., None]) -> Handler:
        """Wrap a fact row update as a batch handler."""
        return Handler(lambda batch: operation(batch.events, context=context), gathers=True)

    def personal(operation: Callable[..., None]) -> Handler:
        """Wrap an update of fact rows that name a volunteer, who may have been merged."""

        def work(batch: Batch) -> None:
            operation(batch.events, context=context)
            follow_merges(list_profile_ids(batch.events), context=context)

        return Handler(work, gathers=True)

    def attendances(batch: Batch) -> None:
        count_attendance(batch.events, context=context)
        follow_merged_attendances(batch.events, context=context)

    def teams(batch: Batch) -> None:
        replicas["teams"].keep(event["data"] for event in batch.events)
        count_unit(batch.events, "team", context=context)
        date_teams((event["data"]["team_id"] for event in batch.events), context=context)

    return {
        "registers.confirm_clock": replication_handler(
            partial(save_confirmations, context.store.database)
        ),
        "registers.end_access": replication_handler(
            partial(revocations.save_revocations, context.store.database)
        ),
        "registers.keep_calendar": replication_handler(context.store.calendar.replica.keep),
        "registers.keep_left_off_names": replication_handler(context.store.left_off_names.keep),
        "registers.keep_usage": usage_handler(context.store.database),
        "registers.keep_site": replication_handler(
            site.create_replica(context.store.database).keep
        ),
        "registers.keep_team": Handler(teams),
        "registers.count_activity": counting(count_activity),
        "registers.count_attendance": Handler(attendances, gathers=True),
        "registers.count_honour": personal(count_honour),
        "registers.count_star": personal(count_star),
        "registers.count_volunteer": counting(count_volunteer),
        "registers.check_uses": use_check_handler(
            "registers", context.store.database, REFERENCES, context.clock
        ),
    }
