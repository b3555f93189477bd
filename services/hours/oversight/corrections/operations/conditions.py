"""The conditions of approving a back-entry or a correction request (see shared/conditions.py).

Each ``…_conditions`` function yields the conditions that are unmet. Most block an approval, such as
a voided activity; with ``blocks=False`` they only warn.
"""

from collections.abc import Iterator
from datetime import tzinfo
from typing import cast

from pymongo.client_session import ClientSession

from services.hours.context import Context
from services.hours.core.ledger.domain.journal_types import Journal
from services.hours.core.ledger.domain.journals import entry_number, unreversed_stints
from services.hours.core.ledger.domain.merges import origin_of
from services.hours.core.ledger.domain.refusals import OwnHours
from services.hours.core.ledger.domain.times import to_epoch_minute, to_local_time
from services.hours.core.rules.domain.values import Rules
from services.hours.oversight.corrections.domain.batches import is_from_sheet
from services.hours.oversight.corrections.domain.records import Batch, Submission
from services.hours.oversight.corrections.domain.refusals import (
    CorrectionOverlaps,
    EntryCorrectedSince,
    EntryHasSuccessor,
    EntryReversedSince,
    MayBeImported,
    NeedsSecondPerson,
    NotTakenPlace,
    Settled,
    ShiftAlreadyCredited,
    WitnessIsVolunteer,
    WitnessSuspended,
)
from services.hours.oversight.corrections.domain.requests import checker_id_of
from services.hours.store import Store
from shared.conditions import Unmet, hours_conditions
from shared.decisions import with_decision
from shared.replicas.conditions import kept_profile
from shared.security.auth import Identity
from shared.sole_decisions.waivers import Waiver, waive
from shared.storage.mongo import Document

_OUTCOMES = {
    "checked": ("已核查", "Checked"),
    "approved": ("已通过", "Approved"),
    "accepted": ("已通过", "Approved"),
    "declined": ("已驳回", "Rejected"),
}


def must_await_review(record: Submission | Batch, status: str, context: Context) -> None:
    """Raise Settled, naming the reviewer who was first, unless the request has this status."""
    if record["status"] == status:
        return
    step = record.get("decision") or cast(Submission, record).get("check")
    if step and (outcome := _OUTCOMES.get(record["status"])):
        reviewer = context.store.replicas.person(step["by"])
        raise with_decision(Settled(), reviewer, outcome, step["at"], context.zone)
    raise Settled


def rules_for_shift(record: Submission, context: Context) -> Rules:
    """Return the rules of the record's organisation on the local date its shift began."""
    day = to_local_time(to_epoch_minute(record["shift_start"]), context.zone)[0]
    return context.store.rules.book().rules_for(record["organisation_path"], day)


def must_be_uninvolved(
    by: Identity,
    record: Submission,
    earlier_actor_id: str | None,
    context: Context,
    *,
    follows_merges: bool = True,
    adds_hours: bool = True,
) -> Waiver | None:
    """Require that the caller is neither the volunteer nor ``earlier_actor_id``.

    That is whoever submitted or checked the record. Return None if the caller is uninvolved, or a
    waiver if she is involved but no colleague could decide. Otherwise raise OwnHours or
    NeedsSecondPerson.

    Merged profiles count as one person. Steps that grant no hours may pass
    ``follows_merges=False``. Her own hours wait after a colleague has gone, if the step
    ``adds_hours``.
    """
    replicas = context.store.replicas
    volunteer_id = record["volunteer_id"]
    actor_id = earlier_actor_id
    if follows_merges:
        volunteer_id = kept_profile(replicas, volunteer_id)["_id"]
        actor_id = actor_id and kept_profile(replicas, actor_id)["_id"]
    if by.volunteer_id not in (volunteer_id, actor_id):
        return None
    path = replicas.path_of(record)
    if by.volunteer_id == volunteer_id:
        return waive(OwnHours(), by, path, context, must_wait=adds_hours)
    return waive(
        NeedsSecondPerson(),
        by,
        path,
        context,
        for_others=True,
        must_wait=record.get("benefits_submitter", False),
        excluding=[volunteer_id],
    )


def volunteer_conditions(
    record: Submission, context: Context, session: ClientSession | None = None
) -> Iterator[Unmet]:
    """Yield what stands against crediting the volunteer on the day of the record."""
    person = kept_profile(context.store.replicas, record["volunteer_id"], session)
    return hours_conditions(person, day_of(record, context.zone))


def day_of(record: Submission, zone: tzinfo) -> str:
    return record["check_in_at"].astimezone(zone).date().isoformat()


def correction_conditions(
    request: Submission, context: Context, session: ClientSession | None = None
) -> Iterator[Unmet]:
    replicas = context.store.replicas
    journals = context.store.journals
    activity = replicas.activity(request["activity_id"]) or {}
    person = kept_profile(replicas, request["volunteer_id"], session)
    checker_id = checker_id_of(request)
    checker = kept_profile(replicas, checker_id, session) if checker_id else None
    yield from attendance_conditions(request, activity, person, checker, context.zone)
    # Without an attendance id, the request is for hours that are missing altogether.
    if not request["attendance_id"]:
        if unreversed_stints(journals.at_shift(request, session)):
            yield Unmet(ShiftAlreadyCredited())
        day = day_of(request, context.zone)
        if context.store.imported.find_untimed_days([person["_id"]], [day], session):
            yield Unmet(MayBeImported(), blocks=False)
        return
    last = max(journals.chains([request["attendance_id"]], session), key=entry_number)
    # Another back-entry has replaced this one, perhaps on another day.
    entry = context.store.back_entries.find(request["attendance_id"], session)
    if entry and entry.get("has_successor"):
        yield Unmet(EntryHasSuccessor())
        return
    # Warn if the ledger entry has changed since the volunteer asked for its correction.
    if last["at"] >= request["filed_at"] and last["_id"] != request["journal_id"]:
        is_reversed = last["kind"] != "credit" or last["void"]
        yield Unmet(EntryReversedSince() if is_reversed else EntryCorrectedSince(), blocks=False)
    # Only a back-entry has ``evidence``. Other attendances are corrected on the activity's roster.
    is_on_roster = last["kind"] == "credit" and "evidence" not in last
    if is_on_roster and _overlaps_another(request, last, context.store, session):
        yield Unmet(CorrectionOverlaps())


def _overlaps_another(
    request: Submission, corrected: Journal, store: Store, session: ClientSession | None
) -> bool:
    """Check for times that the roster would refuse. Merged profiles' attendances may overlap."""
    journals = store.journals.at_shift(
        {**request, "volunteer_id": corrected["volunteer_id"]}, session
    )
    # Later journals overwrite earlier ones.
    latest = {row["attendance_id"]: row for row in sorted(journals, key=entry_number)}
    return any(
        row["check_in_at"] < request["check_out_at"]
        and request["check_in_at"] < row["check_out_at"]
        for key, row in latest.items()
        if key != corrected["attendance_id"]
        and not row["void"]
        and origin_of(row) == origin_of(corrected)
    )


def with_conditions(request: Submission, by: Identity, context: Context) -> Document:
    """Add a pending request's unmet conditions. They name staff, so its volunteer gets none."""
    is_shown = (
        request["status"] in ("filed", "checked") and request["volunteer_id"] != by.volunteer_id
    )
    unmet = [*correction_conditions(request, context)] if is_shown else []
    return {**request, "unmet_conditions": unmet}


def attendance_conditions(
    record: Submission, activity: Document, person: Document, witness: Document | None, zone: tzinfo
) -> Iterator[Unmet]:
    """Check the activity, the volunteer and the witness, who submitted or checked the times."""
    if activity.get("void_reason") is not None:
        yield Unmet(NotTakenPlace())
    # Hours can be removed from anybody, also those that are dated after her death.
    if record.get("corrects", {}).get("action") != "remove":
        yield from hours_conditions(person, day_of(record, zone))
    if witness is None:
        return
    if witness["_id"] == person["_id"]:
        # The submitter of a sheet may list herself, because her line rests on its approver.
        # Otherwise, witnessing one's own hours is allowed only as a recorded sole decision. A
        # request records that on its check, and a back-entry on the record itself.
        if not is_from_sheet(record) and not (record.get("check") or record).get("decided_alone"):
            yield Unmet(WitnessIsVolunteer())
    elif witness.get("status") == "suspended":
        yield Unmet(WitnessSuspended(name=witness["name"]), blocks=False)
