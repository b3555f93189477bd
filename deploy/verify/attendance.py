"""Check that credited hours match attendances, visits and back-entries (invariants I1 and I3).

Merging duplicate profiles moves journals to another volunteer, so both sides are compared by
origin. Each side is one volunteer's records by attendance id.
"""

from collections.abc import Iterable, Iterator, Mapping, Set

from deploy.verify.back_entries import (
    Entries,
    back_entries,
    find_back_entry_fault,
    find_batch_faults,
    proofs,
)
from deploy.verify.findings import check
from deploy.verify.readers import (
    BACK_ENTRY,
    Chains,
    Databases,
    Document,
    active_credit,
    attendances,
    journals,
    merge_join,
    unidentified_attendances,
)
from deploy.verify.visits import visit_intervals


@check("I1")
def check_attendances_credited(
    databases: Databases, acknowledged: Iterable[str] = (), taken_back: Set[str] = frozenset()
) -> Iterator[str]:
    """Check that each check-out has one active credit for its latest revision.

    Attendances that await the volunteer's identification are exempt. ``acknowledged`` are
    attendance IDs whose check-out got a 2xx response. ``taken_back`` are those a coordinator
    reversed; if it is empty, any reversal is accepted.
    """
    missing = set(acknowledged)
    unidentified_revisions = unidentified_attendances(databases)
    for _, intervals, chains in merge_join(
        _intervals(databases), journals(databases, by_origin=True)
    ):
        for attendance_id, interval in (intervals or {}).items():
            missing.discard(attendance_id)
            if unidentified_revisions.get(attendance_id) == interval["revision"]:
                continue
            if fault := _find_credit_fault(interval, (chains or {}).get(attendance_id), taken_back):
                yield f"attendance {attendance_id} {fault}"
    for _, entries, chains in merge_join(
        back_entries(databases), journals(databases, by_origin=True)
    ):
        for key in (entries or {}).keys() - (chains or {}).keys():
            yield f"approved back-entry {key} has no journal"
    for attendance_id in sorted(missing):
        yield f"check-out {attendance_id} was acknowledged but is not in the database"


def _intervals(databases: Databases) -> Iterator[tuple[str, dict[str, Document]]]:
    """Yield each volunteer's attendances and confirmed visits."""
    for key, shifts, visits in merge_join(attendances(databases), visit_intervals(databases)):
        yield key, (shifts or {}) | (visits or {})


def _find_credit_fault(
    interval: Document, chain: list[Document] | None, reversed_ids: Set[str]
) -> str | None:
    if not chain:
        return "has no journal"
    credit = active_credit(chain)
    if credit is None:
        is_expected = not reversed_ids or interval["attendance_id"] in reversed_ids
        return None if is_expected or "merged_ids" in chain[-1] else "has an unexpected reversal"
    if credit["attendance_revision"] != interval["revision"]:
        mismatch = f"revision {credit['attendance_revision']}, not {interval['revision']}"
        return f"is credited in {mismatch}"
    return None


@check("I3")
def check_credits_supported(databases: Databases) -> Iterator[str]:
    """Check that each journal matches an attendance or a valid, approved back-entry."""
    files = proofs(databases)
    yield from find_batch_faults(databases, files)
    for volunteer_id, sources, chains in merge_join(
        _credit_sources(databases), journals(databases, by_origin=True)
    ):
        intervals, entries = sources or (None, None)
        yield from _find_unsupported_credits(
            volunteer_id, intervals or {}, chains or {}, entries or {}, files
        )


def _credit_sources(
    databases: Databases,
) -> Iterator[tuple[str, tuple[dict[str, Document] | None, Entries | None]]]:
    """Yield each volunteer's attendances and back-entries."""
    for volunteer_id, intervals, entries in merge_join(
        _intervals(databases), back_entries(databases)
    ):
        yield volunteer_id, (intervals, entries)


def _find_unsupported_credits(
    volunteer_id: str,
    intervals: dict[str, Document],
    chains: Chains,
    entries: Entries,
    files: Mapping[str, Document],
) -> Iterator[str]:
    for attendance_id, chain in chains.items():
        interval = intervals.get(attendance_id)
        if interval is None:
            if fault := find_back_entry_fault(chain, entries.get(attendance_id), files):
                yield f"journal {chain[0]['_id']} of {volunteer_id}: {fault}"
            continue
        if chain[0].get("checked_in_by") == BACK_ENTRY:
            yield f"journal {chain[0]['_id']} of {volunteer_id}: says back-entry, was checked in"
        if any(journal["attendance_revision"] > interval["revision"] for journal in chain):
            yield f"attendance {attendance_id} is credited in a revision it never had"
        credit = active_credit(chain)
        # A credit of an older revision is reported by ``check_attendances_credited``.
        if credit and credit["attendance_revision"] == interval["revision"]:
            yield from _differences(credit, interval)


def _differences(credit: Document, interval: Document) -> Iterator[str]:
    for field in ("shift_id", "check_in_at", "check_out_at", "void"):
        if credit[field] != interval[field]:
            yield f"journal {credit['_id']}: {field} is {credit[field]}, not {interval[field]}"
