"""The migration that makes every back-entry a line of a batch, and every line a back-entry.

It credits nothing and publishes nothing. Each record is changed last, after what depends on it, so
an interrupted run finds it again.
"""

from typing import cast

from services.hours.oversight.corrections.domain import batches
from services.hours.oversight.corrections.domain.back_entries import Presence
from services.hours.oversight.corrections.domain.records import Submission
from services.hours.oversight.corrections.store.batches import BATCHES
from services.hours.oversight.corrections.store.submissions import BACK_ENTRIES, CORRECTIONS
from shared.language.stored_texts import CHECKED_WITH_BATCH
from shared.storage.format import Progress, rewrite
from shared.storage.mongo import Db, Document
from shared.storage.outbox import FIELD as OUTBOX

_LINE_FIELDS = ("batch_id", "position", "is_reversed")
_REQUEST_FIELDS = ("text", "journal_id", "attendance_id", "check", "is_folded", "standing", OUTBOX)


def gather_back_entries(database: Db, progress: Progress) -> None:
    """Move the lines that are stored as requests, and give each single back-entry its batch."""
    for request in database[CORRECTIONS].find({"batch_id": {"$exists": True}}).to_list():
        _move_own_line(request, database)
    _add_proofs_of_lines(database)

    def add_batch(entry: Document) -> Document:
        line = cast(Submission, entry)
        batch = batches.new_batch_of_one(line) | {"decision": line["decision"]}
        fields = {**batch, **_derive_state([line])}
        database[BATCHES].replace_one({"_id": entry["_id"]}, fields, upsert=True)
        return {"$set": {"batch_id": entry["_id"], "position": 0}}

    single = {"batch_id": None, "correction_id": None}
    rewrite(database[BACK_ENTRIES], single, add_batch, progress)


def _derive_state(lines: list[Submission]) -> Document:
    return {"status": batches.derive_status(lines), "waiting": batches.find_waiting(lines)}


def _move_own_line(request: Document, database: Db) -> None:
    """Replace the request in which release 0.6 stored the line of a batch's submitter.

    A request that was decided or withdrawn also stays in her history, outside the batch.
    """
    entries = database[BACK_ENTRIES]
    is_waiting = request["status"] in ("filed", "checked")
    if request["status"] == "accepted":
        fields = {name: request[name] for name in _LINE_FIELDS if name in request}
        entries.update_one({"_id": request["back_entry_id"]}, {"$set": fields})
    elif entries.find_one({"_id": request["_id"]}) is None:
        entries.insert_one(_as_line(request, database, is_waiting=is_waiting))

    in_batch = {"_id": request["batch_id"]}
    lines = entries.find({"batch_id": request["batch_id"]}).sort("position").to_list()
    database[BATCHES].update_one(in_batch, {"$set": _derive_state(cast(list[Submission], lines))})

    if is_waiting:
        database[CORRECTIONS].delete_one({"_id": request["_id"]})
        return
    change: Document = {"$unset": dict.fromkeys((*_LINE_FIELDS, "is_folded"), "")}
    # She may always open the proof of her own request, but the batch's proof is for its staff.
    proof = request["proof"] or {}
    if "file_id" not in proof or database[BATCHES].find_one(
        in_batch | {"photos.file_id": proof["file_id"]}
    ):
        change["$set"] = {"proof": None}
    database[CORRECTIONS].update_one({"_id": request["_id"]}, change)


def _as_line(request: Document, database: Db, *, is_waiting: bool) -> Document:
    line = {name: value for name, value in request.items() if name not in _REQUEST_FIELDS}
    line["reason"] = request["text"]
    if request["check"] and request["check"]["finding"] != CHECKED_WITH_BATCH:
        line["note"] = request["check"]["finding"]
    if not is_waiting:
        return line
    line["status"] = "filed"
    if request.get(OUTBOX):
        line[OUTBOX] = request[OUTBOX]
    times = (line["check_in_at"], line["check_out_at"])
    unique_key = Presence(line["shift_id"], line["volunteer_id"], *times).key
    if database[BACK_ENTRIES].find_one({"standing": unique_key}) is None:
        line["standing"] = unique_key
    return line


def _add_proofs_of_lines(database: Db) -> None:
    """Add to each batch the files that were uploaded for one of its lines, so its page has them."""
    proofs = database[BACK_ENTRIES].aggregate(
        [
            {"$match": {"batch_id": {"$exists": True}, "proof.file_id": {"$exists": True}}},
            {"$group": {"_id": {"batch_id": "$batch_id", "proof": "$proof"}}},
            {"$replaceWith": "$_id"},
            {"$sort": {"proof.file_id": 1}},
        ],
        allowDiskUse=True,
    )
    for row in proofs:
        lacks_it = {"_id": row["batch_id"], "photos.file_id": {"$ne": row["proof"]["file_id"]}}
        database[BATCHES].update_one(lacks_it, {"$push": {"photos": row["proof"]}})
