"""Carry out the approval or reversal of an import, with one event for each volunteer.

Each batch is a transaction, so a restarted worker continues where the last one stopped. If other
decisions have outdated the rows in between, the import returns to "pending".
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from copy import deepcopy
from functools import partial

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.imports.earlier_hours.domain import (
    Dependency,
    HoursImport,
    Repeat,
    VolunteerRows,
    count_minutes,
    is_empty,
    spans_of,
    wallet_change,
)
from services.volunteers.imports.earlier_hours.operations.dependencies import (
    find_unmet_dependency,
    may_count_twice,
)
from services.volunteers.imports.earlier_hours.operations.importer import HoursImporter
from services.volunteers.imports.earlier_hours.operations.repeated_rows import pass_on_rows
from services.volunteers.imports.earlier_hours.operations.settlement import settle_account
from services.volunteers.imports.earlier_hours.store import EarlierHours, StoredRow
from shared.conditions import lifetime_conditions
from shared.contracts.volunteers_imports import EarlierHoursDecided
from shared.imports.processing import run_next
from shared.json_types import JsonDict
from shared.storage.mongo import Document
from shared.storage.outbox import outbox_entry
from shared.storage.pacing import Pace

PEOPLE_PER_BATCH = 100
_ROWS_PER_BATCH = 2_000
# While users are active, publishing rests so that it takes only this share of the time.
_TIME_SHARE = 0.25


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
    passed_keys: defaultdict[str, list[str]] = defaultdict(list)  # by group id
    if record["status"] == "approving":
        groups = _approve_batch(record, context, session)
    else:
        groups = _reverse_batch(record, repository, session)
        for heir in pass_on_rows(record, groups, repository, session):
            for group_id, key in heir.passed:
                passed_keys[group_id].append(key)
            _save_and_publish(heir.record, heir.groups, passed_keys, context, session)
    _save_and_publish(record, groups, passed_keys, context, session)


def _save_and_publish(
    record: HoursImport,
    groups: Sequence[VolunteerRows],
    passed_keys: Mapping[str, list[str]],
    context: Context,
    session: ClientSession,
) -> None:
    """Save the import and these groups, with an event for each that is decided."""
    common = {
        "import_id": record["_id"],
        "organisation_id": record["organisation_id"],
        "organisation_path": context.store.organisations.get(record["organisation_id"])["path"],
        "source": record["source"],
        "submitted_by": record["submitters"][0],
    }
    # A group follows the terms of its own approver.
    earns = {
        item["by"]: item["time_credits"] for item in record["decisions"] if "time_credits" in item
    }
    events = {
        group["_id"]: outbox_entry(
            EarlierHoursDecided,
            group["volunteer_id"],
            {
                **common,
                "reason": record["decisions"][-1]["reason"]
                if group["status"] == "reversed"
                else None,
                "time_credits": earns.get(group["approved_by"] or "", False),
                "volunteer_id": group["volunteer_id"],
                "rows": group["rows"],
                **({"passed_keys": keys} if (keys := passed_keys.get(group["_id"])) else {}),
                "approved_by": group["approved_by"],
                "decided_alone": group.get("decided_alone", False),
                **_describe_bank(group),
            },
            at=context.clock(),
        )
        for group in groups
        if group["status"] != "pending"
    }
    context.store.earlier_hours.save_step(record, groups, events, session)


def _describe_bank(group: VolunteerRows) -> JsonDict:
    """Return the event's fields for a time bank, whose balance stands in for earned credits."""
    fields: JsonDict = {"time_credits": False} if group.get("is_banked") else {}
    if carried := group.get("bank"):
        fields["bank"] = {
            "key": carried["key"],
            "deposited_minutes": carried["deposited_minutes"],
            "spent_minutes": carried["spent_minutes"],
        }
        if reason := carried["account"].get("frozen_for"):
            fields["bank"]["frozen_for"] = reason
        if months := carried["account"].get("months"):
            fields["bank"]["months"] = months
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
    includes_own = was_alone and not record["decisions"][-1].get("leaves_own_rows")
    own = [] if includes_own else repository.record_ids([approver]).get(approver, [approver])
    groups = list(
        _limit_rows(repository.with_status(key, "pending", own, PEOPLE_PER_BATCH, session))
    )
    if not groups:
        has_own_rows = repository.with_status(key, "pending", [], 1, session)
        record["status"] = "pending" if has_own_rows else "approved"
        return []
    approval = _Approval(record, groups, repository, session)
    undecided = ("pending", "approving")
    is_outdated = find_unmet_dependency(
        record, repository, session, waiting_statuses=undecided, zone=context.zone
    )
    if is_outdated or approval.may_count_twice():
        record["status"] = "pending"
        return []
    with_balances = not record["decisions"][-1].get("without_balances")
    for group in groups:
        group["status"] = "approved"
        group["approved_by"] = approver
        group["decided_alone"] = was_alone
    approval.settle(with_balances=with_balances)
    repository.note_repeats(approval.repeats, session)
    return groups


def forecast_approval(record: HoursImport, context: Context) -> list[VolunteerRows]:
    """Return the pending groups as approving them now, with balances, would leave them."""
    repository = context.store.earlier_hours
    groups = repository.with_status(record["_id"], "pending", [], 0)
    _Approval(deepcopy(record), groups, repository, session=None).settle(with_balances=True)
    return groups


class _Approval:
    """Some groups of an import, compared with what other imports have credited by now."""

    def __init__(
        self,
        record: HoursImport,
        groups: Sequence[VolunteerRows],
        repository: EarlierHours,
        session: ClientSession | None,
    ) -> None:
        self._record = record
        self._groups = groups
        self._repository = repository
        self._session = session
        self.repeats: list[tuple[str, Repeat]] = []
        """The rows that ``settle`` left out, with the id of the group that has them."""
        self._profile_ids = repository.record_ids([group["volunteer_id"] for group in groups])
        earlier = repository.earlier_groups(self._profile_ids, record["_id"], session)
        self._approved = {
            volunteer_id: [other for other in others if other.is_approved]
            for volunteer_id, others in earlier.items()
        }

    def may_count_twice(self) -> bool:
        return any(
            may_count_twice(group, self._approved.get(group["volunteer_id"], ()))
            for group in self._groups
        )

    def settle(self, *, with_balances: bool) -> None:
        """Change the groups to what they add now, and add that to the import. Nothing is saved."""
        record = self._record
        imported = self._repository.stored_rows(self._profile_ids, record["_id"], self._session)
        people = self._repository.kept_profiles([*self._profile_ids], self._session)
        for group in self._groups:
            volunteer_id = group["volunteer_id"]
            if volunteer_id not in imported:  # erased since the upload
                group["rows"] = []
                group.pop("bank", None)
                continue
            self._settle_account(group, with_balances=with_balances)
            self._drop_impossible_rows(group, people[volunteer_id])
            self._drop_credited_rows(group, imported[volunteer_id])
            record["credited_people"] += not is_empty(group)
            record["credited_minutes"] += count_minutes(group)

    def _drop_credited_rows(self, group: VolunteerRows, imported: Sequence[StoredRow]) -> None:
        """Leave out the rows that another import has credited. Other times make another row."""
        if not (credited := [row for row in imported if row.is_approved]):
            return
        spans = {row["key"]: spans_of(row) for row in group["rows"]}
        keys: defaultdict[str, list[str]] = defaultdict(list)
        for row in credited:
            own = spans.get(row.key)
            if own is not None and (own == row.spans or not (own and row.spans)):
                keys[row.group_id].append(row.key)
        self._record["repeated_minutes"] += _drop_rows(group, set().union(*keys.values()))
        if not group.get("is_banked"):
            import_id = group["import_id"]
            volunteer_id = group["volunteer_id"]
            self.repeats += [
                (group_id, Repeat(import_id=import_id, volunteer_id=volunteer_id, keys=own_keys))
                for group_id, own_keys in keys.items()
            ]

    def _settle_account(self, group: VolunteerRows, *, with_balances: bool) -> None:
        record = self._record
        uploaded_minutes = count_minutes(group)
        others = self._approved[group["volunteer_id"]]
        settle_account(group, record["source"], others, with_balance=with_balances)
        record["repeated_minutes"] += max(uploaded_minutes - count_minutes(group), 0)
        if "total" in group and count_minutes(group) < group["total"]["minutes"]:
            self._depend_on(other.import_id for other in others if other.is_banked)
        if carried := group.get("bank"):
            record["carried_minutes"] = record.get("carried_minutes", 0) + wallet_change(carried)

    def _depend_on(self, import_ids: Iterable[str]) -> None:
        """Note the imports whose hours a time bank's total was reduced by."""
        needed = self._record.setdefault("depends_on", [])
        for import_id in import_ids:
            item = Dependency(import_id=import_id, was_pending=False, merged_ids=[])
            if item not in needed:
                needed.append(item)

    def _drop_impossible_rows(self, group: VolunteerRows, person: Document) -> None:
        """Leave out the rows that lie outside the volunteer's lifetime."""
        record = self._record
        keys = {
            row["key"]
            for row in group["rows"]
            if any(lifetime_conditions(person, row["date"] or ""))
        }
        if minutes := _drop_rows(group, keys):
            record["impossible_minutes"] = record.get("impossible_minutes", 0) + minutes
            record.setdefault("impossible_by_volunteer", {})[group["volunteer_id"]] = minutes


def _drop_rows(group: VolunteerRows, keys: set[str]) -> int:
    """Remove some rows, and return their minutes."""
    submitted = count_minutes(group)
    group["rows"] = [row for row in group["rows"] if row["key"] not in keys]
    return submitted - count_minutes(group)


def _reverse_batch(
    record: HoursImport, repository: EarlierHours, session: ClientSession
) -> list[VolunteerRows]:
    approved = repository.with_status(record["_id"], "approved", [], PEOPLE_PER_BATCH, session)
    if not (groups := list(_limit_rows(approved))):
        record["status"] = "reversed"
    for group in groups:
        group["status"] = "reversed"
        record["credited_people"] -= 1
        record["credited_minutes"] -= count_minutes(group)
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
