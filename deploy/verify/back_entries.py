"""Check that each back-entry has proof, and a submitter and approver other than the volunteer.

An office of one may do without the other person: ``decided_alone`` on the entry lets the volunteer
submit it herself, and on its ``decision`` lets the submitter or the volunteer approve it. The
submitter of a sheet may have a line of her own in it, which rests on its approver.

The first journal's ``evidence`` is a copy of who submitted and approved which proof.
"""

from collections.abc import Iterator, Mapping
from itertools import groupby

from pymongo import ASCENDING

from deploy.verify.readers import BACK_ENTRY, ORIGIN, Databases, Document, active_credit

Entries = dict[str, Document]
"""A volunteer's back-entries by ID, which is also the attendance ID."""
_ENCRYPTION_OVERHEAD = 28
"""The bytes that encryption adds to a file: nonce and tag."""
# A line of a correction has no journal if it removes an attendance or revises a check-in.
_WAS_CREDITED = {"status": "approved", "corrects.action": {"$in": [None, "replace"]}}
_ATTENDANCE_FIELDS = ("shift_id", "check_in_at", "check_out_at")


def back_entries(databases: Databases) -> Iterator[tuple[str, Entries]]:
    """Yield (volunteer_id, approved back-entries), ordered by the original volunteer."""
    ordered = databases.hours["back_entries"].aggregate(
        [
            {"$match": {**_WAS_CREDITED, **databases.scope.of_volunteers()}},
            {"$set": {"volunteer_id": ORIGIN}},
            {"$sort": {"volunteer_id": ASCENDING}},
        ],
        batchSize=2_000,
        allowDiskUse=True,
        session=databases.session,
    )
    for volunteer_id, group in groupby(ordered, lambda row: row["volunteer_id"]):
        yield volunteer_id, {row["_id"]: row for row in group}


def proofs(databases: Databases) -> dict[str, Document]:
    """Return the length and SHA-256 of each proof file, by file ID."""
    rows = databases.hours["proofs.files"].find(
        {},
        {"length": 1, "metadata.sha256": 1, "metadata.sealed.version": 1},
        session=databases.session,
    )
    return {str(row["_id"]): row for row in rows}


def find_batch_faults(databases: Databases, files: Mapping[str, Document]) -> Iterator[str]:
    """Yield a fault for each lost photo of a batch: back-entries that were submitted together.

    The entries name only the first photo as their proof, and that one is checked with them. So only
    batches with several photos are read here.
    """
    query = {"photos.1": {"$exists": True}}
    for batch in databases.hours["back_entry_batches"].find(
        query, ["photos"], session=databases.session
    ):
        for photo in batch["photos"]:
            file = files.get(str(photo["file_id"]))
            if file is None or file["metadata"]["sha256"] != photo["sha256"]:
                yield f"batch {batch['_id']}: a photo of its sheet is missing or was replaced"


def find_back_entry_fault(
    chain: list[Document], entry: Document | None, files: Mapping[str, Document]
) -> str | None:
    """Return why the journals are not backed by a valid back-entry, or None if they are."""
    if entry is None:
        return "no such attendance, and no approved back-entry"
    evidence = chain[0].get("evidence") or {}
    filer = entry["filed_by"]
    decision = entry["decision"] or {}
    approver = decision.get("by")
    # A back-entry that was submitted by itself has the id of its batch.
    is_from_sheet = entry.get("batch_id") not in (None, entry["_id"])
    # One that an objection has shortened names the submitter of the entry that it replaces.
    may_be_own = entry.get("decided_alone") or is_from_sheet or "objection_id" in entry
    is_own_entry = filer == entry["volunteer_id"] and not may_be_own
    is_own_approval = approver in (filer, entry["volunteer_id"]) and not decision.get(
        "decided_alone"
    )
    if not filer or not approver or is_own_entry or is_own_approval:
        return "the back-entry was not submitted and approved by two other people"
    if (evidence.get("filed_by"), evidence.get("approved_by")) != (filer, approver):
        return "its submitter or approver differs from the back-entry"
    if not (proof := entry["proof"]) or evidence.get("proof_sha256") != proof["sha256"]:
        return "the back-entry has no proof, or not the approved proof"
    # A proof with ``text`` is a written statement, and has no file. A "sealed" file is encrypted.
    if "text" not in proof:
        file = files.get(str(proof.get("file_id")))
        if file is None or file["metadata"]["sha256"] != proof["sha256"]:
            return "its proof file is missing or was replaced"
        overhead = _ENCRYPTION_OVERHEAD if file["metadata"].get("sealed") else 0
        if file["length"] != proof["bytes"] + overhead:
            return "its proof file has the wrong size"
    return _find_mismatch(chain, entry)


def _find_mismatch(chain: list[Document], entry: Document) -> str | None:
    credit = active_credit(chain)
    # The entry was reversed, so no credit is left to compare.
    if not credit:
        return None
    if credit.get("checked_in_by") != BACK_ENTRY:
        return "is not marked as a back-entry"
    for field in _ATTENDANCE_FIELDS:
        if credit[field] != entry[field]:
            return f"{field} is {credit[field]}, not {entry[field]}"
    return None
