"""Event handlers of the registers service.

Handlers named ``keep_*`` update a local replica, and those named ``count_*`` update fact rows.

Events about volunteers, organisations, activities, attendance and hours become fact rows for the
statistics. A correction arrives as a later revision and updates its row.
"""

from collections.abc import Callable, Sequence
from functools import partial

import services.registers.workspace.case_catalogue.cases  # noqa: F401 (registers the confidential types)
from services.registers.casework.families.cases.confirmation import review_confirmations
from services.registers.casework.families.cases.pairing_upkeep import (
    drop_former_members,
    drop_undone_regrants,
    follow_closed_accounts,
)
from services.registers.casework.families.cases.pauses import maintain_pauses
from services.registers.casework.rights_desk.cases.account_changes import (
    end_lapsed_invitations,
    end_lapsed_seats,
    exclude_before_renaming,
)
from services.registers.casework.rights_desk.cases.upkeep import (
    record_alert_deliveries,
    report_account_changes,
)
from services.registers.context import Context
from services.registers.core.figures.operations import (
    count_activity,
    count_attendance,
    count_honour,
    count_hours,
    count_star,
    count_unit,
    count_volunteer,
    follow_merges,
)
from services.registers.records.awards.cases.service_summaries import (
    refresh_summaries,
    update_nominations,
)
from services.registers.records.committee.cases.records import follow_profiles
from services.registers.reporting.notices_and_returns.cases.moves import reassign_collectors
from services.registers.store import OUTBOXES
from services.registers.store.inventory import INVENTORY
from services.registers.store.references import REFERENCES
from services.registers.workspace.case_catalogue.operations import follow_moves
from services.registers.workspace.work_handovers.cases import take_over_work
from shared.contracts.envelope import Event
from shared.contracts.hours import HoursCorrected
from shared.contracts.hours_imports import EarlierHoursReversed
from shared.imports.undo.uses import use_check_handler
from shared.messaging.batch import Batch, Handler
from shared.privacy.erasure import ServiceData
from shared.privacy.handler import data_request_handler
from shared.replicas import site
from shared.replicas.moves import may_have_moved
from shared.replicas.usage import usage_handler
from shared.replicas.volunteers import replication_handler
from shared.replicas.work_handovers import handover_handler
from shared.storage import revocations
from shared.storage.clock_guard import save_confirmations


def handlers(context: Context, amqp_uri: str = "") -> dict[str, Handler]:
    """Return the handlers by catalogue name. All are idempotent by key and revision."""
    replicas = context.store.copies.kept

    def counting(operation: Callable[..., None]) -> Handler:
        """Wrap a fact row update as a batch handler."""
        return Handler(lambda batch: operation(batch.events, context=context), gathers=True)

    def personal(operation: Callable[..., None]) -> Handler:
        """Wrap an update of fact rows that name a volunteer, who may have been merged."""

        def work(batch: Batch) -> None:
            operation(batch.events, context=context)
            follow_merges(batch.events, context=context)

        return Handler(work, gathers=True)

    def people(batch: Batch) -> None:
        """Replicate volunteers, and update the records that depend on their profiles."""
        states = [event["data"] for event in batch.events]
        # Must come first, while the replica still has the earlier names.
        exclude_before_renaming(states, context)
        replicas["people"].keep(states)
        follow_closed_accounts(states, context)
        drop_undone_regrants(states, context)
        drop_former_members(states, context)
        follow_profiles(states, context)
        follow_merges(batch.events, context=context)
        review_confirmations((event["data"]["volunteer_id"] for event in batch.events), context)
        if merged := [event for event in batch.events if event["data"].get("merged_into")]:
            report_account_changes(merged, context=context)
        end_lapsed_seats(context=context)
        end_lapsed_invitations([state["volunteer_id"] for state in states], context)
        maintain_pauses(context=context)
        refresh_summaries((state["volunteer_id"] for state in states), context)

    def organisations(batch: Batch) -> None:
        unit(batch, "organisation")
        context.store.copies.record_organisation_states(batch.events)
        end_lapsed_seats(context=context)
        if may_have_moved(batch.events):
            follow_moves(context=context)
            reassign_collectors(context)

    def unit(batch: Batch, what: str) -> None:
        """Replicate and count organisations or teams, as ``what`` says."""
        replicas[f"{what}s"].keep(event["data"] for event in batch.events)
        count_unit(batch.events, what, context=context)

    return {
        "registers.handle_data_request": data_request_handler(
            ServiceData("registers", context.store.database, INVENTORY, OUTBOXES, amqp_uri),
            context.clock,
        ),
        "registers.confirm_clock": replication_handler(
            partial(save_confirmations, context.store.database)
        ),
        "registers.end_access": replication_handler(
            partial(revocations.save_revocations, context.store.database)
        ),
        "registers.watch_desk_accounts": Handler(
            lambda batch: report_account_changes(batch.events, context=context)
        ),
        "registers.record_alert_delivery": Handler(
            lambda batch: record_alert_deliveries(batch.events, context=context)
        ),
        "registers.take_over_work": handover_handler(
            context.store.database, partial(take_over_work, context=context)
        ),
        "registers.keep_volunteer": Handler(people),
        "registers.keep_organisation": Handler(organisations),
        "registers.keep_calendar": replication_handler(context.store.calendar.replica.keep),
        "registers.keep_left_off_names": replication_handler(context.store.left_off_names.keep),
        "registers.keep_usage": usage_handler(context.store.database),
        "registers.keep_site": replication_handler(
            site.create_replica(context.store.database).keep
        ),
        "registers.keep_team": Handler(partial(unit, what="team")),
        "registers.count_activity": counting(count_activity),
        "registers.count_attendance": personal(count_attendance),
        "registers.count_hours": personal(_follow_hours),
        "registers.update_nominations": Handler(
            lambda batch: update_nominations(batch.events, context=context)
        ),
        "registers.count_honour": personal(count_honour),
        "registers.count_star": personal(count_star),
        "registers.count_volunteer": counting(count_volunteer),
        "registers.check_uses": use_check_handler(
            "registers", context.store.database, REFERENCES, context.clock
        ),
    }


def _follow_hours(events: Sequence[Event], *, context: Context) -> None:
    """Count changed hours, and update the pending nominations that rest on them."""
    count_hours(events, context=context)
    reductions = (HoursCorrected.type, EarlierHoursReversed.type)
    ids = {event["data"]["volunteer_id"] for event in events}
    reduced = {event["data"]["volunteer_id"] for event in events if event["type"] in reductions}
    if reduced:
        refresh_summaries(reduced, context, may_have_fallen=True)
    refresh_summaries(ids - reduced, context)
