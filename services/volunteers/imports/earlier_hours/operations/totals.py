"""Work out the figures that an import's page states, which may differ from those of its upload.

For example, a summary of 120 hours adds 20 at its upload, while one of 100 hours waits. Once that
one is rejected, approving it credits all 120.
"""

from collections.abc import Iterable, Mapping, Sequence
from typing import NamedTuple

from services.volunteers.context import Context
from services.volunteers.imports.earlier_hours.domain import HoursImport, Summary, VolunteerRows
from services.volunteers.imports.earlier_hours.operations.crediting import forecast_approval
from services.volunteers.imports.earlier_hours.operations.preview import Preview
from shared.hour_counting import is_full_date
from shared.security.auth import Identity


class Forecast(NamedTuple):
    """The totals that approving a pending import would credit now."""

    groups: Mapping[str, VolunteerRows]
    """The pending groups as they would be credited, by volunteer id."""
    totals: Summary
    """The totals of the whole import, with what is credited already."""
    callers_totals: Summary
    """The part that the caller's approval would credit."""
    may_overlap: bool
    """Whether the ledger may leave out some of that part. Only it knows the recorded times."""


def forecast_totals(
    record: HoursImport, by: Identity, context: Context, *, is_alone: bool
) -> Forecast:
    """Work out what an approval credits. It leaves out the caller's rows unless she is alone."""
    repository = context.store.earlier_hours
    pending = forecast_approval(record, context)
    credited = repository.with_status(record["_id"], "approved", [], 0)
    caller = by.volunteer_id
    own_ids = [] if is_alone else repository.record_ids([caller]).get(caller, [caller])
    approvable = [group for group in pending if group["volunteer_id"] not in own_ids]
    return Forecast(
        groups={group["volunteer_id"]: group for group in pending},
        totals=_add_up([*credited, *pending], record),
        callers_totals=_add_up(approvable, record),
        may_overlap=_may_overlap(approvable, context),
    )


def _may_overlap(groups: Sequence[VolunteerRows], context: Context) -> bool:
    """Return whether a row has times, or a day on which its volunteer has recorded service."""
    rows = [(group["volunteer_id"], row) for group in groups for row in group["rows"]]
    if any("spans" in row or row.get("is_other_service") is False for _, row in rows):
        return True
    dated = [(key, row["date"]) for key, row in rows if is_full_date(row["date"])]
    if not dated:
        return False
    repository = context.store.earlier_hours
    profile_ids = repository.record_ids(list({key for key, _ in dated}))
    recorded = repository.recorded_days(
        list({key for key, _ in dated}.union(*profile_ids.values()))
    )
    return any(
        day in recorded.get(profile_id, ())
        for key, day in dated
        for profile_id in profile_ids.get(key, [key])
    )


def read_credited_totals(record: HoursImport, context: Context) -> Summary:
    """Return the totals of what an approved import has credited."""
    uploaded = record["summary"]
    is_as_uploaded = (
        record["credited_minutes"] == uploaded["minutes"]
        and record["credited_people"] == uploaded["people"]
        and "banked_people" not in uploaded
    )
    if is_as_uploaded:  # which saves reading every row of a large file
        return uploaded
    groups = context.store.earlier_hours.with_status(record["_id"], "approved", [], 0)
    return _add_up(groups, record)


def _add_up(groups: Iterable[VolunteerRows], record: HoursImport) -> Summary:
    preview = Preview()
    for group in groups:
        for row in group["rows"]:
            preview.add(group["volunteer_id"], row)
        if group.get("is_banked") or "bank" in group:
            preview.add_banked(group["volunteer_id"], group.get("bank"))
    return {**preview.summary(), "warnings": record["summary"]["warnings"]}
