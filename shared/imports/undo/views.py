"""Describe a preview or an undo: its counts, and its records by name.

An import's change is "going" if the undo would revert it, and "staying" if it must be kept.
A list's cursor is the id of its last change, without the leading "<job id>/".

In a preview's counts, ``undone`` is what would be reverted. An entry of ``awaited`` is
"<service>/<part>". ``Words`` are (Chinese, English).
"""

from collections.abc import Sequence
from datetime import datetime
from typing import Literal, NamedTuple, TypedDict

from pymongo.client_session import ClientSession

from shared.fields import Words
from shared.impacts.domain import Impact
from shared.imports.importer import Importer
from shared.imports.store.changes import find_changes, of_job
from shared.imports.undo.reasons import REASONS
from shared.imports.undo.reverser import Reverser
from shared.imports.undo.state import UndoState, find_obstacle
from shared.language.english import agree
from shared.security.auth import Identity
from shared.storage.mongo import Db, Document

PAGE_SIZE = 100
Listed = Literal["staying", "going"]


class CountRow(NamedTuple):
    reverser: Reverser
    undone: int
    staying: int


class ListedRecord(TypedDict):
    kind: str
    title: Words
    record_id: str
    name: str  # empty if the caller may not see the record
    href: str
    reason: str
    explanation: Words


class RecordPage(TypedDict):
    items: list[ListedRecord]
    next_cursor: str | None


def list_counts(importer: Importer, undo: UndoState) -> list[CountRow]:
    counts = {count["kind"]: count for count in undo["counts"]}
    return [
        CountRow(reverser, count["undone"], count["staying"])
        for reverser in importer.reversers()
        if (count := counts.get(reverser.kind))
    ]


def measure_undo(importer: Importer, job: Document, session: ClientSession | None = None) -> Impact:
    impacts = (reverser.measure(job, session) for reverser in importer.reversers())
    return Impact(tuple(seat for impact in impacts for seat in impact.seats))


def word_undone(counts: Sequence[CountRow], job: Document) -> Words:
    """Word what an undo takes back: 3 项, or 14 人的时长及其他 2 项."""
    extents = []
    others = 0
    for row in (row for row in counts if row.undone):
        if extent := row.reverser.word_extent(job):
            extents.append(extent)
        else:
            others += row.undone
    if not extents:
        return f"{others} 项", agree(f"{others} change[s]", others)
    if others:
        extents.append((f"其他 {others} 项", agree(f"{others} other change[s]", others)))
    return "及".join(zh for zh, _ in extents), " and ".join(en for _, en in extents)


def list_awaited(undo: UndoState) -> list[str]:
    """Name the services whose replies are missing."""
    return sorted({part.partition("/")[0] for part in undo["awaited"]})


def list_records(
    importer: Importer, job: Document, outcome: Listed, cursor: str, by: Identity, database: Db
) -> RecordPage:
    """Return a page of the records that stay, or that a preview would undo."""
    decided = {"undo_id": job.get("undo", {}).get("id", ""), "outcome": outcome}
    following = {"_id": {"$gt": f"{job['_id']}/{cursor}"}}
    changes = find_changes(database, of_job(job["_id"]), following, decided, limit=PAGE_SIZE + 1)
    shown = changes[:PAGE_SIZE]
    items: list[ListedRecord] = []
    for reverser in importer.reversers():
        own = [change for change in shown if change["kind"] == reverser.kind]
        for change, label in zip(own, reverser.label(own, by) if own else (), strict=True):
            reason = change.get("reason") or ""
            record = ListedRecord(
                kind=reverser.kind,
                title=reverser.title,
                record_id=change["record_id"],
                name=label.text if label else "",
                href=label.href if label else "",
                reason=reason,
                explanation=REASONS.get(reason, ("", "")),
            )
            items.append(record)
    has_more = len(changes) > PAGE_SIZE
    return {"items": items, "next_cursor": shown[-1]["_id"].partition("/")[2] if has_more else None}


def describe_undo(importer: Importer, job: Document, now: datetime, language: str) -> Document:
    """Return the API's form of a job's latest preview or undo."""
    obstacle = find_obstacle(job, now)
    described: Document = {"state": "none", "counts": [], "waiting_for": []}
    described |= {name: job[name] for name in ("undo_until", "undone_at") if name in job}
    if obstacle:
        described["obstacle"] = obstacle.text(language)
    if undo := job.get("undo"):
        described |= {name: undo[name] for name in ("id", "state", "by", "at", "done", "total")}
        if undo["state"] == "previewed":
            described["fingerprint"] = measure_undo(importer, job).fingerprint
        described["waiting_for"] = list_awaited(undo)
        described["counts"] = [
            {"kind": row.reverser.kind, "undone": row.undone, "staying": row.staying}
            | {"title": choose(row.reverser.title, language)}
            | {"effect": choose(row.reverser.effect, language)}
            for row in list_counts(importer, undo)
        ]
    return described


def choose(words: Words, language: str) -> str:
    return words[0] if language == "zh" else words[1]
