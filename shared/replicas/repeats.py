"""Find the records that two merged profiles both have; see shared/replicas/merges.py."""

from collections import Counter
from collections.abc import Callable, Hashable, Iterable
from typing import Any

Row = dict[str, Any]


def find_repeats(
    rows: Iterable[Row], owner: str, key_of: Callable[[Row], Hashable]
) -> dict[str, str]:
    """Map the id of each row that repeats another profile's to the id of the row that counts.

    The holder's own row counts. Equal rows of one profile were recorded so on purpose, and stay.

    >>> rows = [{"_id": "1", "who": "B", "merged_from": "A"}, {"_id": "2", "who": "B"}]
    >>> find_repeats(rows, "who", lambda row: "one honour")
    {'1': '2'}
    """

    def origin_of(row: Row) -> str:
        return str(row.get("merged_from") or row[owner])

    counts: Counter[Hashable] = Counter()
    counted_ids: dict[Hashable, str] = {}
    repeats = {}
    for row in sorted(rows, key=lambda row: (origin_of(row) != row[owner], row["_id"])):
        key = (row[owner], key_of(row))
        counts[key, origin_of(row)] += 1
        counted_id = counted_ids.setdefault((key, counts[key, origin_of(row)]), row["_id"])
        if counted_id != row["_id"]:
            repeats[row["_id"]] = counted_id
    return repeats
