"""List what has changed for a pending import since its upload, and so bears on its approval.

Decisions on other imports can make its rows count twice, which blocks the approval. A volunteer's
suspension, death or erasure only gives a warning.
"""

from collections import defaultdict
from collections.abc import Iterator, Sequence

from services.volunteers.context import Context
from services.volunteers.imports.earlier_hours.domain import (
    HoursImport,
    RowsMayCountTwice,
    RowsOfDeceased,
    RowsOfErased,
    RowsOfSuspended,
    RowsOutsideLifetime,
    TotalsChanged,
    VolunteerRows,
    count_minutes,
)
from services.volunteers.imports.earlier_hours.operations.dependencies import (
    find_unmet_dependency,
    may_count_twice,
)
from services.volunteers.imports.earlier_hours.operations.settlement import settle_rows
from services.volunteers.imports.earlier_hours.store import EarlierHours
from shared.conditions import Unmet, lifetime_conditions
from shared.refusal import Refusal

_MAX_LISTED_PEOPLE = 20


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
            uploaded_minutes += count_minutes(group)
            settled_minutes += sum(row["minutes"] for row in rows)
    if doubtful_ids:
        numbers = {person["number"] for person in repository.kept_profiles(doubtful_ids).values()}
        yield Unmet(RowsMayCountTwice(numbers=_listed([*numbers])))
    elif settled_minutes != uploaded_minutes:
        now = round(settled_minutes / 60, 2)
        yield Unmet(TotalsChanged(now=now, before=round(uploaded_minutes / 60, 2)), blocks=False)


def _warn_about_people(groups: Sequence[VolunteerRows], repository: EarlierHours) -> list[Unmet]:
    """Warn of the groups whose volunteers are suspended, have died or were erased."""
    periods = {
        group["volunteer_id"]: {row["date"] or "" for row in group["rows"]} for group in groups
    }
    numbers: defaultdict[type[Refusal], list[str]] = defaultdict(list)
    for key, person in repository.kept_profiles([*periods]).items():
        if person.get("closed") == "erased":
            numbers[RowsOfErased].append(person["number"])
        elif any(any(lifetime_conditions(person, period)) for period in periods[key]):
            numbers[RowsOutsideLifetime].append(person["number"])
        elif person.get("closed") == "deceased":
            numbers[RowsOfDeceased].append(person["number"])
        elif person.get("status") == "suspended":
            numbers[RowsOfSuspended].append(person["number"])
    return [Unmet(reason(numbers=_listed(rows)), blocks=False) for reason, rows in numbers.items()]


def _listed(numbers: Sequence[str]) -> list[str]:
    ellipsis = ["…"] if len(numbers) > _MAX_LISTED_PEOPLE else []
    return [*sorted(numbers)[:_MAX_LISTED_PEOPLE], *ellipsis]
