"""A Keyset lists every record exactly once, and keeps to the cursors of earlier releases."""

from collections.abc import Callable
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from functools import partial
from random import Random

import pytest
from pymongo import ASCENDING, DESCENDING
from pymongo.collection import Collection

from shared.storage import paging
from shared.storage.mongo import Db, Document

MOMENT = datetime(2026, 5, 4, 8, 30, 0, 123_000, tzinfo=UTC)
ANY = paging.unchecked
ORDERS = {
    "id": paging.ASCENDING_IDS,
    "time": paging.by_time("at", ASCENDING),
    "single scan": paging.by_time("at", ASCENDING, single_scan=True),
    "three fields": paging.Keyset(ASCENDING, {"name": str, "at": ANY, "_id": str}),
    "nullable": paging.Keyset(ASCENDING, {"name": str, "minutes": ANY, "_id": str}, ["minutes"]),
}
# The list's own $or and its own condition on a sort field must survive the cursor's.
QUERY = {"$or": [{"kind": "a"}, {"kind": "b"}], "at": {"$gt": MOMENT}}


@pytest.fixture
def rows(make_database: Callable[[str], Db]) -> Collection[Document]:
    return make_database("hours")["paged"]


def generate_records(random: Random) -> list[Document]:
    """Return records with many ties, and with minutes that may be null or missing."""
    return [
        {
            "_id": str(number),
            "kind": random.choice("abc"),
            "at": MOMENT + timedelta(milliseconds=random.randrange(4)),
            "name": random.choice(["", "Li", "李"]),
            **random.choice([{}, {"minutes": None}, {"minutes": 0}, {"minutes": 90}]),
        }
        for number in random.sample(range(1000), 40)
    ]


@pytest.mark.parametrize("direction", [ASCENDING, DESCENDING])
@pytest.mark.parametrize("name", ORDERS)
def test_the_pages_hold_every_record_once_and_in_order(
    rows: Collection[Document], name: str, direction: int
) -> None:
    order = replace(ORDERS[name], direction=direction)
    records = generate_records(Random(f"{name} {direction}"))
    rows.insert_many(records)
    expected = sorted(
        (row for row in records if row["kind"] != "c" and row["at"] > MOMENT),
        key=lambda row: [(row.get(field) is not None, row.get(field)) for field in order.fields],
        reverse=direction == DESCENDING,
    )
    assert len(expected) > 10
    for read in (order.find, partial(order.aggregate, stages=[])):
        for limit in (1, 3, len(expected), len(expected) + 1):
            cursor = None
            for start in range(0, len(expected), limit):
                page, cursor = read(rows, QUERY, cursor, limit)
                assert page == expected[start : start + limit]
            assert cursor is None


def test_a_cursor_of_release_0_4_is_read_and_issued_unchanged() -> None:
    cursor = "W3sidCI6ICIyMDI2LTA1LTA0VDA4OjMwOjAwLjEyMzAwMCswMDowMCJ9LCAiYTEiXQ"
    order, row = paging.by_time("at", DESCENDING), {"at": MOMENT, "_id": "a1"}
    assert order.position(cursor) == row
    assert order.split([row, {"at": MOMENT, "_id": "a0"}], 1) == ([row], cursor)


@pytest.mark.parametrize(
    "cursor",
    ["", "!", *map(paging.encode, ([MOMENT], ["2026", "a"], [MOMENT, 1], [MOMENT, {"$gt": ""}]))],
)
def test_a_malformed_cursor_is_refused(cursor: str) -> None:
    with pytest.raises(paging.CursorInvalid):
        paging.by_time("at", DESCENDING).position(cursor)


def test_a_blank_cursor_may_mean_the_first_page() -> None:
    assert paging.ASCENDING_IDS.position("") is None
