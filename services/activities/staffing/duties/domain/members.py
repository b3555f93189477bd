"""Combine the entries that a merge has brought together for one of a duty's people."""

from collections.abc import Sequence

from services.activities.staffing.duties.domain.records import Entry


def combine_members(entries: Sequence[Entry]) -> Entry:
    """Return the kept profile's entry, with a duplicate's settings where it has none of its own.

    The entries themselves stay apart, so that undoing the merge gives each woman hers.
    """
    replaced_ids = {key for entry in entries for key in entry.get("replaces", ())}
    current = [entry for entry in entries if entry["_id"] not in replaced_ids] or entries
    member, *others = sorted(current, key=lambda entry: "merged_from" in entry)
    for other in others:
        member = member | {"weekdays": member["weekdays"] or other["weekdays"]}
        if member["monthly_limit"] is None:
            member["monthly_limit"] = other["monthly_limit"]
    return member
