"""Send several small queries in one round trip, each still with its own index.

    filed, objections = read_together(
        database,
        [
            find("corrections", {"status": "filed"}, sort=[("at", 1)], limit=200),
            find("objections", {"status": "open"}, limit=1),
        ],
    )

A round trip costs several times as much as a small query does within it. The queries become the
branches of one ``$unionWith``, which takes no index hints and cannot run in a transaction.
"""

from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

from shared.storage.aggregation import aggregate_in_memory
from shared.storage.mongo import Db, Document

_MAX_BRANCHES = 100
_BATCH_SIZE = 10_000  # by default, the first reply ends after 101 documents


class Read(NamedTuple):
    """An aggregation of one collection."""

    collection: str
    pipeline: list[Document]


def find(
    collection: str,
    query: Mapping[str, Any],
    projection: Mapping[str, Any] | None = None,
    *,
    sort: Sequence[tuple[str, int]] = (),
    limit: int = 0,
) -> Read:
    """Describe the query of ``Collection.find``."""
    pipeline: list[Document] = [{"$match": query}]
    if sort:
        pipeline.append({"$sort": dict(sort)})
    if limit:
        pipeline.append({"$limit": limit})
    if projection:
        pipeline.append({"$project": projection})
    return Read(collection, pipeline)


def exists(collection: str, query: Mapping[str, Any]) -> Read:
    """Describe a query whose result is empty unless a document matches."""
    return find(collection, query, {"_id": 1}, limit=1)


def read_together(database: Db, reads: Sequence[Read]) -> list[list[Document]]:
    """Return the documents of each read, in its own order."""
    results: list[list[Document]] = [[] for _ in reads]
    branches = [
        Read(collection, [*pipeline, {"$replaceWith": {"read": number, "row": "$$ROOT"}}])
        for number, (collection, pipeline) in enumerate(reads)
    ]
    for start in range(0, len(branches), _MAX_BRANCHES):
        first, *others = branches[start : start + _MAX_BRANCHES]
        unions = [{"$unionWith": {"coll": name, "pipeline": stages}} for name, stages in others]
        pipeline = [*first.pipeline, *unions]
        rows = aggregate_in_memory(database[first.collection], pipeline, batchSize=_BATCH_SIZE)
        for row in rows:
            results[row["read"]].append(row["row"])
    return results
