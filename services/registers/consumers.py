"""Event handlers of the registers service.

Handlers named ``keep_*`` update a local replica, and those named ``count_*`` update fact rows.

Events about volunteers, organisations, activities, attendance and hours become fact rows for the
statistics. A correction arrives as a later revision and updates its row.

Each group lists its own handlers. Those listed here call several groups in turn.
"""

from collections.abc import Sequence
from functools import partial

import services.registers.workspace.case_catalogue.cases  # noqa: F401 (registers the confidential types)
from services.registers.casework import consumers as casework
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
from services.registers.casework.rights_desk.cases.upkeep import report_account_changes
from services.registers.context import Context
from services.registers.core import consumers as core
from services.registers.core.figures.operations import (
    count_hours,
    count_unit,
    date_teams,
    follow_merged_attendances,
    follow_merges,
)
from services.registers.records import consumers as records
from services.registers.records.awards.cases.service_summaries import refresh_summaries
from services.registers.records.committee.cases.records import follow_profiles
from services.registers.reporting.notices_and_returns.cases.moves import reassign_collectors
from services.registers.reporting.work_reports.consumers import erase_names
from services.registers.store import OUTBOXES
from services.registers.store.inventory import INVENTORY
from services.registers.workspace import consumers as workspace
from services.registers.workspace.case_catalogue.operations import follow_moves
from services.registers.workspace.import_export.cases.jobs import open_report_importer
from shared.contracts.envelope import Event
from shared.contracts.hours import HoursCorrected
from shared.contracts.hours_imports import EarlierHoursReversed
from shared.messaging.batch import Batch, Handler
from shared.privacy.erasure import ServiceData
from shared.privacy.handler import data_request_handler
from shared.replicas.credits import pair_replacements
from shared.replicas.moves import may_have_moved


def handlers(context: Context, amqp_uri: str = "") -> dict[str, Handler]:
    """Return the handlers by catalogue name. All are idempotent by key and revision."""
    replicas = context.store.replicas.kept
    erase = partial(erase_names, context=context)
    opener = partial(open_report_importer, context=context)
    database = context.store.database
    data = ServiceData("registers", database, INVENTORY, OUTBOXES, amqp_uri, erase, opener)

    def people(batch: Batch) -> None:
        """Replicate volunteers, and update the records that depend on their profiles."""
        states = [event["data"] for event in batch.events]
        # Must come first, while the replica still has the earlier names.
        exclude_before_renaming(states, context)
        context.store.left_off_names.keep_choices(states)
        replicas["people"].keep(states)
        casework.follow_departures(states, context)
        follow_closed_accounts(states, context)
        drop_undone_regrants(states, context)
        drop_former_members(states, context)
        follow_profiles(states, context)
        periods = (period for state in states for period in state.get("team_periods", ()))
        date_teams((period["team_id"] for period in periods), context=context)
        with context.store.merges.following(state["volunteer_id"] for state in states) as ids:
            follow_merges(ids, context=context)
        review_confirmations((event["data"]["volunteer_id"] for event in batch.events), context)
        if merged := [event for event in batch.events if event["data"].get("merged_into")]:
            report_account_changes(merged, context=context)
        end_lapsed_seats(context=context)
        end_lapsed_invitations([state["volunteer_id"] for state in states], context)
        maintain_pauses(context=context)
        refresh_summaries((state["volunteer_id"] for state in states), context)

    def organisations(batch: Batch) -> None:
        replicas["organisations"].keep(event["data"] for event in batch.events)
        count_unit(batch.events, "organisation", context=context)
        context.store.replicas.record_organisation_states(batch.events)
        end_lapsed_seats(context=context)
        if may_have_moved(batch.events):
            follow_moves(context=context)
            reassign_collectors(context)

    return {
        **core.handlers(context),
        "registers.handle_data_request": data_request_handler(data, context.clock),
        **records.handlers(context),
        **casework.handlers(context),
        **workspace.handlers(context),
        "registers.keep_volunteer": Handler(people),
        "registers.keep_organisation": Handler(organisations),
        "registers.count_hours": Handler(
            lambda batch: _follow_hours(batch.events, context=context), gathers=True
        ),
    }


def _follow_hours(events: Sequence[Event], *, context: Context) -> None:
    """Count changed hours, and update the pending nominations that rest on them."""
    events = list(pair_replacements(events))
    count_hours(events, context=context)
    reductions = (HoursCorrected.type, EarlierHoursReversed.type)
    ids = {event["data"]["volunteer_id"] for event in events}
    reduced = {event["data"]["volunteer_id"] for event in events if event["type"] in reductions}
    if reduced:
        refresh_summaries(reduced, context, may_have_fallen=True)
    refresh_summaries(ids - reduced, context)
    follow_merged_attendances(events, context=context)
