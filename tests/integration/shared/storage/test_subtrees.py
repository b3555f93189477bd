"""The subtree filter matches a scope's organisations and no others, from an index."""

from collections.abc import Callable

import pytest
from pymongo.collection import Collection

from shared.storage.mongo import Db, Document
from shared.storage.subtrees import in_subtrees

PATHS = ["/a/", "/a/0/", "/a/1/", "/a/1/x/", "/a/10/", "/a/2/", "/b-c/", "/b.c/", "/z/a/1/"]


@pytest.fixture
def rows(make_database: Callable[[str], Db]) -> Collection[Document]:
    return make_database("hours")["scoped"]


@pytest.mark.parametrize(
    ("scope", "expected"),
    [
        ([], []),
        (["/"], PATHS),
        (["/a/1/"], ["/a/1/", "/a/1/x/"]),
        (["/a/1"], ["/a/1/", "/a/1/x/"]),
        (["/a/1/x/", "/a/1/", "/a/1/", "/a/2/"], ["/a/1/", "/a/1/x/", "/a/2/"]),
        (["/b.c/"], ["/b.c/"]),
        (["/b-c/"], ["/b-c/"]),
    ],
)
def test_a_scope_reads_exactly_its_subtrees(
    rows: Collection[Document], scope: list[str], expected: list[str]
) -> None:
    rows.create_index("path")
    rows.insert_many([*({"path": path} for path in PATHS), {"path": None}, {}])
    matches = rows.find(in_subtrees("path", scope))
    assert matches.explain()["executionStats"]["totalDocsExamined"] == len(expected)
    assert sorted(row["path"] for row in matches) == expected


def test_an_array_needs_one_element_inside_the_scope(rows: Collection[Document]) -> None:
    for name, paths in {"either side": ["/a/0/", "/a/2/"], "inside": ["/z/", "/a/1/x/"]}.items():
        rows.insert_one({"_id": name, "grants": [{"path": path} for path in paths]})
    assert rows.distinct("_id", in_subtrees("grants.path", ["/a/1/"])) == ["inside"]
