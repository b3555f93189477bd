"""Encrypt the error report and the edits of a completed import, which quote the file's cells.

They stay in the job's field ``report`` until the job expires.
"""

from collections.abc import Callable

from cryptography.exceptions import InvalidTag
from pymongo.collection import Collection

from shared.imports.importer import Importer
from shared.imports.store.reviews import pack, unpack
from shared.refusal import NotYet
from shared.security.keyring import KeyMissing
from shared.storage.mongo import Document

FIELD = "report"
_LISTS = ("problems", "edits")
_UNREADABLE = {
    "zh": "加密密钥已更换，这次导入的修改记录无法查看。",
    "en": "The edits of this import can no longer be read, because its key was replaced.",
}

OpenImporter = Callable[[str], Importer]
"""Returns an importer that has the keys of the jobs with this name."""


def seal(results: Document, importer: Importer, job_id: str) -> Document:
    """Return the job's fields that replace the error report and the edits in these results."""
    report = {name: results[name] for name in _LISTS if results.get(name)}
    if not report:
        return {}
    return {FIELD: importer.seal(pack(report), job_id)} | {name: [] for name in report}


def read(job: Document, importer: Importer) -> Document:
    """Return the job's ``problems`` and ``edits``, as far as they are encrypted."""
    if FIELD not in job:
        return {}
    try:
        return dict(unpack(importer.unseal(job[FIELD], job["_id"])))
    except (KeyMissing, InvalidTag):
        return {"edits": [_UNREADABLE]}


def seal_clear(jobs: Collection[Document], open_importer: OpenImporter) -> None:
    """Encrypt the reports that are stored in clear. A migration cannot, as it has no keys."""
    query = {
        "dry_run": False,
        "state": {"$in": ["writing", "done"]},
        "$or": [{f"{name}.0": {"$exists": True}} for name in _LISTS],
    }
    for job in jobs.find(query, ["name", *_LISTS]):
        sealed = seal(job, open_importer(job["name"]), job["_id"])
        jobs.update_one(job, {"$set": sealed})  # unless an erasure has edited it meanwhile


def rewrite(
    jobs: Collection[Document], open_importer: OpenImporter, change: Callable[[Document], Document]
) -> None:
    """Edit every encrypted report. Raises NotYet if one changes meanwhile."""
    for job in jobs.find({FIELD: {"$exists": True}}, ["name", FIELD]):
        importer = open_importer(job["name"])
        before = read(job, importer)
        after = change(before)
        # An unreadable report is replaced, since its key could come back.
        if after != before or _UNREADABLE in before.get("edits", ()):
            update = {"$set": seal(after, importer, job["_id"])}
            if not jobs.update_one(job, update).matched_count:
                raise NotYet
