"""Build the claim for an approved back-entry, including its evidence.

Each journal records the submitter, the approver and the proof's hash, so it can be audited on its
own. People are identified by number, because journals are permanent and names are not.

A claim is one attendance's time, submitted for crediting. A journal is one hours ledger entry: a
credit of minutes or its reversal. A back-entry records hours after the event, with proof, for a
volunteer who did not check in.
"""

from collections.abc import Mapping
from datetime import tzinfo
from typing import Any

from services.hours.domain.claims import BACK_ENTRY as BACK_ENTRY
from services.hours.domain.claims import Claim, build_claim
from services.hours.domain.journal_types import Journal
from services.hours.domain.rules import Source

_COPIED_FIELDS = (
    "volunteer_id",
    "activity_id",
    "activity_title",
    "organisation_id",
    "organisation_path",
    "shift_id",
    "role",
)
_TIME_FIELDS = ("shift_start", "shift_end", "check_in_at", "check_out_at")


def build_back_entry_claim(entry: Mapping[str, Any], source: Source, zone: tzinfo) -> Claim:
    """Build the claim for an approved back-entry, using its id as the attendance id.

    Raises Impossible (inconsistent attendance data).
    """
    data = {name: entry[name] for name in _COPIED_FIELDS} | {
        "attendance_id": entry["_id"],
        "revision": 1,
        "kind": entry["activity_kind"],
        **{name: entry[name].isoformat() for name in _TIME_FIELDS},
        "checked_in_by": BACK_ENTRY,
        "checked_out_by": BACK_ENTRY,
        "recorded_by": entry["filed_by"],
        "reason": None,
        "void": False,
    }
    if "merged_from" in entry:
        data["merged_from"] = entry["merged_from"]
    claim = build_claim(data, source, zone)
    claim.record["evidence"] = {
        "back_entry_id": entry["_id"],
        "filed_by": entry["filed_by"],
        "filed_number": entry["filed_number"],
        "approved_by": entry["decision"]["by"],
        "approved_number": entry["decision"]["number"],
        "proof_sha256": entry["proof"]["sha256"],
    }
    return claim


def back_minutes_of(journal: Journal, minutes: int) -> int:
    """Return ``minutes`` if the journal is for a back-entry, otherwise 0."""
    return minutes if journal["checked_in_by"] == BACK_ENTRY else 0
