"""Approve, reject or reverse an import, and publish that to the hours service per volunteer.

Each decision is one transaction. A background job then sends it to the hours service.

Each batch is a transaction, so a restarted worker continues where the last one stopped.

An import goes from "pending" through "approving" to "approved", and perhaps on through "reversing"
to "reversed". A *group* is one volunteer's rows in one import. The approver's own group stays
pending for a colleague, unless she has a *waiver*, which lets a coordinator without colleagues
decide alone. A group's ``bank`` is a time bank's balance, which becomes time credits.

An approval is refused if decisions since the upload have outdated its rows (dependencies.py). The
background job checks that again for each batch, and returns the import to "pending" if need be.
"""

from collections import defaultdict
from collections.abc import Callable, Iterator, Mapping, Sequence
from copy import deepcopy
from functools import partial
from typing import NamedTuple

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.earlier_hours.domain import (
    Decision,
    HoursImport,
    ImportDecided,
    ImportNotCredited,
    ImportNotSubmitted,
    NothingToApprove,
    OwnImport,
    OwnImportedHours,
    RowsMayCountTwice,
    RowsOfDeceased,
    RowsOfErased,
    RowsOfSuspended,
    RowsOutsideLifetime,
    Status,
    TotalsChanged,
    VolunteerRows,
    can_reverse,
    is_empty,
    wallet_change,
)
from services.volunteers.earlier_hours.operations.dependencies import (
    find_unmet_dependency,
    may_count_twice,
)
from services.volunteers.earlier_hours.operations.importer import HoursImporter
from services.volunteers.earlier_hours.operations.settlement import settle_account, settle_rows
from services.volunteers.earlier_hours.store import EarlierGroup, EarlierHours
from shared.conditions import Unmet, lifetime_conditions, require
from shared.contracts.volunteers_imports import EarlierHoursDecided
from shared.decisions import with_decision
from shared.impacts.domain import ANY_IMPACT, MAX_NAMED, Consent, Impact, SeatImpact, order_seats
from shared.imports import jobs
from shared.imports.processing import run_next
from shared.json_types import JsonDict
from shared.parsing.identity_numbers import redact
from shared.people.namesakes import Namesakes
from shared.refusal import NamedNumber, NotFound, Refusal
from shared.security.auth import Identity
from shared.sole_decisions.waivers import Waiver, decide_alone, waive
from shared.storage.outbox import outbox_entry
from shared.storage.pacing import Pace
from shared.storage.repeats import is_retry

PEOPLE_PER_BATCH = 100
_ROWS_PER_BATCH = 2_000
# While users are active, publishing rests so that it takes only this share of the time.
_TIME_SHARE = 0.25
_OUTCOMES = {
    "approve": ("已通过", "Approved"),
    "reject": ("已驳回", "Rejected"),
    "reverse": ("已撤销", "Reversed"),
}
_MAX_LISTED_PEOPLE = 20


def get_import(
    import_id: str, by: Identity, *, context: Context, session: ClientSession | None = None
) -> HoursImport:
    """Return a completely submitted import.

    Raises NotFound, OutOfScope, ImportNotSubmitted, NothingToApprove.
    """
    store = context.store
    try:
        job = jobs.get(store.database, HoursImporter.name, import_id)
    except NotFound:  # jobs expire
        job = None
    record = store.earlier_hours.find(import_id, session)
    if not (known := record or job):
        raise NotFound
    by.must_reach("coordinator", store.organisations.get(known["organisation_id"])["path"])
    if job and (job["dry_run"] or job["state"] != "done"):
        raise ImportNotSubmitted
    if record is None:
        raise NothingToApprove
    return record


def authorise_approval(record: HoursImport, by: Identity, context: Context) -> Waiver | None:
    """Check that the caller can approve. Raises OwnImport, OwnImportedHours, ImportDecided."""
    repository = context.store.earlier_hours
    own = repository.record_ids([by.volunteer_id]).get(by.volunteer_id, [by.volunteer_id])
    path = context.store.organisations.get(record["organisation_id"])["path"]
    # Two groups are enough to tell none, one and several apart.
    others = repository.with_status(record["_id"], "pending", own, 2)
    waiver = None
    if set(own) & set(record["submitters"]):
        # A colleague cannot approve if the only rows left are that colleague's.
        pending = repository.with_status(record["_id"], "pending", [], 2)
        subjects = [others[0]["volunteer_id"]] if len(others) == len(pending) == 1 else []
        has_own_rows = repository.has_pending_rows(record["_id"], own)
        waiver = waive(
            OwnImport(), by, path, context, for_others=not has_own_rows, excluding=subjects
        )
    if record["status"] != "pending":
        raise _already_decided(record, context)
    # None is an ordinary approval. If only the caller's own rows are left, she needs a waiver too:
    # ``waive`` raises the given error if a colleague could decide.
    return waiver if waiver or others else waive(OwnImportedHours(), by, path, context)


class ApprovalOffer(NamedTuple):
    """The caller's way to approve an import: alone, as its second person, or not at all."""

    is_alone: bool
    obstacle: Refusal | None
    needs_reason: bool = False


def offer_approval(record: HoursImport, by: Identity, context: Context) -> ApprovalOffer:
    try:
        waiver = authorise_approval(record, by, context)
    except Refusal as obstacle:
        return ApprovalOffer(False, obstacle)
    if waiver is None:
        return ApprovalOffer(False, None)
    return ApprovalOffer(True, None, waiver.needs_reason)


def _already_decided(record: HoursImport, context: Context) -> ImportDecided:
    if not record["decisions"]:
        return ImportDecided()
    last = record["decisions"][-1]
    person = context.store.people.find(last["by"])
    outcome = _OUTCOMES[last["action"]]
    return with_decision(ImportDecided(), person, outcome, last["at"], context.zone)


def import_conditions(record: HoursImport, context: Context) -> list[Unmet]:
    """List what has changed for the pending rows since the upload."""
    if record["status"] != "pending":
        return []
    repository = context.store.earlier_hours
    groups = repository.with_status(record["_id"], "pending", [], 0)
    return [
        *_compare_with_other_imports(record, groups, context),
        *_warn_about_people(groups, repository),
    ]


def _compare_with_other_imports(
    record: HoursImport, groups: Sequence[VolunteerRows], context: Context
) -> Iterator[Unmet]:
    """Yield what outdates the rows. An import that is being credited counts as approved."""
    repository = context.store.earlier_hours
    if obstacle := find_unmet_dependency(
        record, repository, waiting_statuses=["pending"], zone=context.zone
    ):
        yield Unmet(obstacle)
        return
    records = repository.record_ids([group["volunteer_id"] for group in groups])
    earlier = repository.earlier_groups(records, record["_id"])
    doubtful_ids = []
    uploaded_minutes = 0
    settled_minutes = 0
    for group in groups:
        others = earlier.get(group["volunteer_id"], ())
        credited = [other for other in others if other.is_approved or other.is_being_approved]
        if may_count_twice(group, credited):
            doubtful_ids.append(group["volunteer_id"])
        if "total" in group:
            approved = [other for other in others if other.is_approved]
            rows = settle_rows(group, record["source"], approved)
            uploaded_minutes += _minutes(group)
            settled_minutes += sum(row["minutes"] for row in rows)
    if doubtful_ids:
        numbers = set(map(NamedNumber.of, repository.kept_profiles(doubtful_ids).values()))
        yield Unmet(RowsMayCountTwice(numbers=_listed([*numbers])))
    elif settled_minutes != uploaded_minutes:
        now = round(settled_minutes / 60, 2)
        yield Unmet(TotalsChanged(now=now, before=round(uploaded_minutes / 60, 2)), blocks=False)


def _warn_about_people(groups: Sequence[VolunteerRows], repository: EarlierHours) -> list[Unmet]:
    """Warn of the groups whose volunteers are suspended, have died or were erased."""
    periods = {
        group["volunteer_id"]: {row["date"] or "" for row in group["rows"]} for group in groups
    }
    numbers: defaultdict[type[Refusal], list[NamedNumber]] = defaultdict(list)
    for key, person in repository.kept_profiles([*periods]).items():
        if person.get("closed") == "erased":
            numbers[RowsOfErased].append(NamedNumber.of(person))
        elif any(any(lifetime_conditions(person, period)) for period in periods[key]):
            numbers[RowsOutsideLifetime].append(NamedNumber.of(person))
        elif person.get("closed") == "deceased":
            numbers[RowsOfDeceased].append(NamedNumber.of(person))
        elif person.get("status") == "suspended":
            numbers[RowsOfSuspended].append(NamedNumber.of(person))
    return [Unmet(reason(numbers=_listed(rows)), blocks=False) for reason, rows in numbers.items()]


def _listed(numbers: Sequence[NamedNumber]) -> list[NamedNumber | str]:
    ellipsis = ["…"] if len(numbers) > _MAX_LISTED_PEOPLE else []
    return [*sorted(numbers, key=str)[:_MAX_LISTED_PEOPLE], *ellipsis]


def approve_import(
    import_id: str,
    by: Identity,
    *,
    context: Context,
    time_credits: bool = False,
    without_balances: bool = False,
) -> HoursImport:
    """Approve all rows but the caller's own, or all of them if the caller decides alone.

    Raises OwnImport, OwnImportedHours, ImportDecided and the errors of ``import_conditions``.
    """

    def check(record: HoursImport, session: ClientSession) -> Status:
        waiver = authorise_approval(record, by, context)
        require(import_conditions(record, context))
        decision["decided_alone"] = bool(decide_alone(waiver, "earlier_hours", import_id, session))
        return "approving"

    decision = Decision(
        action="approve",
        by=by.volunteer_id,
        at=context.clock(),
        reason=None,
        time_credits=time_credits,
    )
    if without_balances:
        decision["without_balances"] = True
    return _decide(import_id, decision, check, by, context)


def reject_import(import_id: str, reason: str, by: Identity, *, context: Context) -> HoursImport:
    """Discard the rows that await approval. The submitter may too. Raises ImportDecided."""

    def check(record: HoursImport, _: ClientSession) -> Status:
        if record["status"] != "pending":
            raise _already_decided(record, context)
        # After a partial approval, only the rest is rejected. The credited hours stay.
        return "approved" if record["credited_people"] else "rejected"

    decision = Decision(
        action="reject", by=by.volunteer_id, at=context.clock(), reason=redact(reason)
    )
    return _decide(import_id, decision, check, by, context)


def reverse_import(
    import_id: str, reason: str, by: Identity, consent: Consent = ANY_IMPACT, *, context: Context
) -> HoursImport:
    """Reverse everything that the import credited. Raises ImportNotCredited, ImpactNotConfirmed."""

    def check(record: HoursImport, session: ClientSession) -> Status:
        if not can_reverse(record):
            raise ImportNotCredited
        consent.check(partial(_measure_reversal, import_id, context, session))
        return "reversing"

    decision = Decision(
        action="reverse", by=by.volunteer_id, at=context.clock(), reason=redact(reason)
    )
    return _decide(import_id, decision, check, by, context)


def _measure_reversal(import_id: str, context: Context, session: ClientSession) -> Impact:
    """Return the rows that would stop counting.

    The ledger counts a row once for merged profiles. If both had it, it is listed once, or not at
    all while another import has it too.
    """
    repository = context.store.earlier_hours
    groups = repository.with_status(import_id, "approved", [], 0, session)
    holders = repository.kept_profiles([group["volunteer_id"] for group in groups], session)
    merged = {
        holder["_id"]: [holder["_id"], *holder["merged_ids"]]
        for holder in holders.values()
        if holder.get("merged_ids")
    }
    staying = {
        (holder_id, row.key)
        for holder_id, rows in repository.stored_rows(merged, import_id, session).items()
        for row in rows
        if row.is_approved
    }
    # The confirmation is shared with cancelled shifts. Each row stands in for a shift without a
    # day, with its key as the shift's id.
    unordered = []
    for group in groups:
        holder_id = holders[group["volunteer_id"]]["_id"]
        unordered += [
            SeatImpact(None, row["key"], holder_id, "voided", row["minutes"])
            for row in group["rows"]
            if (holder_id, row["key"]) not in staying
        ]
        if "bank" in group and not group["rows"]:
            unordered.append(SeatImpact(None, group["bank"]["key"], holder_id, "voided"))
    seats = order_seats(unordered)
    most_affected = [volunteer_id for volunteer_id, _ in Impact(seats).people[:MAX_NAMED]]
    people = context.store.people.find_many(most_affected, "number", "name")
    namesakes = Namesakes(people)
    names = {person["_id"]: namesakes.label(person) for person in people}
    notified = frozenset(holders[group["volunteer_id"]]["_id"] for group in groups if group["rows"])
    return Impact(seats, names, also_notified=notified)


def log_names_read(impact: Impact, by: Identity, context: Context) -> None:
    """Note in the named volunteers' access logs that the caller sees their imported hours."""
    context.store.accesses.record(by.volunteer_id, [*impact.names], "hours", context.clock())


def _decide(
    import_id: str,
    decision: Decision,
    check: Callable[[HoursImport, ClientSession], Status],
    by: Identity,
    context: Context,
) -> HoursImport:
    """Save a decision. ``check`` refuses it or returns the import's new status."""
    repository = context.store.earlier_hours

    def write(session: ClientSession) -> HoursImport:
        record = get_import(import_id, by, context=context, session=session)
        if is_retry(record):
            return record
        repository.decide(import_id, check(record, session), decision, session)
        if decision["action"] != "approve":
            repository.delete_pending(import_id, session)
        return repository.find(import_id, session) or record

    return context.store.transaction(write)


def import_hours(*, context: Context) -> None:
    """Publish pending approvals and reversals, then validate the uploaded spreadsheets.

    In that order, validation knows which rows have been imported already.
    """
    store = context.store
    pace = Pace(_TIME_SHARE)
    while True:
        if store.earlier_hours.has_running():
            with pace.batch(_ROWS_PER_BATCH // 2):  # a typical batch
                store.transaction(partial(_publish_batch, context))
        elif not run_next(HoursImporter(context), database=store.database, clock=context.clock):
            return


def _publish_batch(context: Context, session: ClientSession) -> None:
    repository = context.store.earlier_hours
    if not (record := repository.lock_running(session)):
        return
    if record["status"] == "approving":
        groups = _approve_batch(record, context, session)
    else:
        groups = _reverse_batch(record, repository, session)
    common = {
        "import_id": record["_id"],
        "organisation_id": record["organisation_id"],
        "organisation_path": context.store.organisations.get(record["organisation_id"])["path"],
        "source": record["source"],
        "submitted_by": record["submitters"][0],
        "reason": record["decisions"][-1]["reason"],
        "time_credits": record["decisions"][-1].get("time_credits", False),
    }
    events = {
        group["_id"]: outbox_entry(
            EarlierHoursDecided,
            group["volunteer_id"],
            {
                **common,
                "volunteer_id": group["volunteer_id"],
                "rows": group["rows"],
                "approved_by": group["approved_by"],
                "decided_alone": group.get("decided_alone", False),
                **_describe_bank(group),
            },
            at=context.clock(),
        )
        for group in groups
    }
    repository.save_step(record, groups, events, session)


def _describe_bank(group: VolunteerRows) -> JsonDict:
    """Return the event's fields for a time bank, whose balance stands in for earned credits."""
    fields: JsonDict = {"time_credits": False} if group.get("is_banked") else {}
    if carried := group.get("bank"):
        fields["bank"] = {
            "key": carried["key"],
            "deposited_minutes": carried["deposited_minutes"],
            "spent_minutes": carried["spent_minutes"],
        }
    return fields


def _approve_batch(
    record: HoursImport, context: Context, session: ClientSession
) -> list[VolunteerRows]:
    """Approve the next volunteers' rows, except those that are repeated or impossible by now.

    This changes ``record`` and the groups in place, and the caller saves them. A batch that finds
    no groups ends the approval. Saving deletes a group that is left empty, and publishes nothing
    for it.
    """
    repository = context.store.earlier_hours
    key = record["_id"]
    approver = record["decisions"][-1]["by"]
    was_alone = record["decisions"][-1].get("decided_alone", False)
    own = [] if was_alone else repository.record_ids([approver]).get(approver, [approver])
    groups = list(
        _limit_rows(repository.with_status(key, "pending", own, PEOPLE_PER_BATCH, session))
    )
    if not groups:
        has_own_rows = repository.with_status(key, "pending", [], 1, session)
        record["status"] = "pending" if has_own_rows else "approved"
        return []
    records = repository.record_ids([group["volunteer_id"] for group in groups])
    approved = _read_approved(records, key, repository, session)
    undecided = ("pending", "approving")
    is_outdated = find_unmet_dependency(
        record, repository, session, waiting_statuses=undecided, zone=context.zone
    )
    if is_outdated or any(
        may_count_twice(group, approved.get(group["volunteer_id"], ())) for group in groups
    ):
        record["status"] = "pending"
        return []
    with_balances = not record["decisions"][-1].get("without_balances")
    for group in groups:
        group["status"] = "approved"
        group["approved_by"] = approver
        group["decided_alone"] = was_alone
    _settle_groups(
        record, groups, records, approved, repository, session, with_balances=with_balances
    )
    return groups


def forecast_approval(record: HoursImport, context: Context) -> list[VolunteerRows]:
    """Return the pending groups as approving them now, with balances, would leave them."""
    repository = context.store.earlier_hours
    groups = repository.with_status(record["_id"], "pending", [], 0)
    records = repository.record_ids([group["volunteer_id"] for group in groups])
    approved = _read_approved(records, record["_id"], repository, None)
    _settle_groups(
        deepcopy(record), groups, records, approved, repository, None, with_balances=True
    )
    return groups


def _read_approved(
    records: Mapping[str, Sequence[str]],
    import_id: str,
    repository: EarlierHours,
    session: ClientSession | None,
) -> dict[str, list[EarlierGroup]]:
    """Return what other imports have credited to each volunteer."""
    return {
        volunteer_id: [other for other in others if other.is_approved]
        for volunteer_id, others in repository.earlier_groups(records, import_id, session).items()
    }


def _settle_groups(
    record: HoursImport,
    groups: Sequence[VolunteerRows],
    records: Mapping[str, Sequence[str]],
    approved: Mapping[str, Sequence[EarlierGroup]],
    repository: EarlierHours,
    session: ClientSession | None,
    *,
    with_balances: bool,
) -> None:
    """Change the groups to what they add now, and add that to ``record``. Nothing is saved."""
    imported = repository.stored_rows(records, record["_id"], session)
    people = repository.kept_profiles([*records], session)
    for group in groups:
        if (stored := imported.get(group["volunteer_id"])) is None:  # erased since the upload
            group["rows"] = []
            group.pop("bank", None)
            continue
        uploaded_minutes = _minutes(group)
        others = approved[group["volunteer_id"]]
        settle_account(group, record["source"], others, with_balance=with_balances)
        record["repeated_minutes"] += max(uploaded_minutes - _minutes(group), 0)
        if carried := group.get("bank"):
            record["carried_minutes"] = record.get("carried_minutes", 0) + wallet_change(carried)
        person = people[group["volunteer_id"]]
        impossible = (
            row for row in group["rows"] if any(lifetime_conditions(person, row["date"] or ""))
        )
        if left_out := _drop_rows(group, {row["key"] for row in impossible}):
            record["impossible_minutes"] = record.get("impossible_minutes", 0) + left_out
            record.setdefault("impossible_by_volunteer", {})[group["volunteer_id"]] = left_out
        credited = {row.key for row in stored if row.is_approved}
        record["repeated_minutes"] += _drop_rows(group, credited)
        record["credited_people"] += not is_empty(group)
        record["credited_minutes"] += _minutes(group)


def _drop_rows(group: VolunteerRows, keys: set[str]) -> int:
    """Remove some rows, and return their minutes."""
    submitted = _minutes(group)
    group["rows"] = [row for row in group["rows"] if row["key"] not in keys]
    return submitted - _minutes(group)


def _reverse_batch(
    record: HoursImport, repository: EarlierHours, session: ClientSession
) -> list[VolunteerRows]:
    approved = repository.with_status(record["_id"], "approved", [], PEOPLE_PER_BATCH, session)
    if not (groups := list(_limit_rows(approved))):
        record["status"] = "reversed"
    for group in groups:
        group["status"] = "reversed"
        record["credited_people"] -= 1
        record["credited_minutes"] -= _minutes(group)
        if "bank" in group:
            record["carried_minutes"] -= wallet_change(group["bank"])
    return groups


def _limit_rows(groups: Sequence[VolunteerRows]) -> Iterator[VolunteerRows]:
    """Yield volunteers' groups of rows until one transaction's worth is reached."""
    rows = 0
    for group in groups:
        yield group
        if (rows := rows + len(group["rows"])) >= _ROWS_PER_BATCH:
            return


def _minutes(group: VolunteerRows) -> int:
    return sum(row["minutes"] for row in group["rows"])
