"""Make many records from one, which is far cheaper than entering each."""

from collections.abc import Callable

from pymongo.collection import Collection

from shared.ids import id_from
from shared.storage.mongo import Document


def pile_up(
    rows: Collection[Document],
    query: Document,
    count: int,
    vary: Callable[[int], Document] = lambda number: {},
) -> None:
    """Add ``count`` copies of a record, without its events. ``vary`` gives a copy's own fields."""
    original = rows.find_one(query, {"outbox": 0})
    assert original is not None
    rows.insert_many(
        {**original, "_id": id_from(original["_id"], str(number)), **vary(number)}
        for number in range(count)
    )
