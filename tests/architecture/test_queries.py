"""Database queries belong to the store and the cases, and use the shared paging and scope."""

import re

import pytest

from tests.architecture.sources import files, in_layer, name_of

OPERATOR = re.compile(r'"\$[a-zA-Z]+"')
CASE_FILTER = re.compile(r"\.(find|find_one|iterate|count)\(\s*\{|where=\{")
HAND_BUILT_CURSOR = re.compile(
    r"paging\.(en|de)code\b|paging import .*\b(en|de)code\b|b64(en|de)code\(.*cursor"
    r'|\{"\$(gt|lt)": [^{}]+\}\},\s*\{[^{}]*"_id": \{"\$(gt|lt)"'  # a tie broken by id
)
HAND_BUILT_SUBTREE = re.compile(
    r'(path|scope)": \{\s*"\$(gte?|regex)"|\[:-1\] \+ "0"|(path|scope)\w* \+ "\\[uU]'
    r'|(escape|starts_with)\([^()]*(path|scope)|path": (starts_with|Regex|re\.compile)\('
)


def test_pages_routes_and_views_write_no_database_filters():
    layers = ("pages", "api", "web", "schemas", "views")
    modules = [path for layer in layers for path in in_layer(layer)]
    offenders = [
        name_of(path)
        for path in modules
        if OPERATOR.search(source := path.read_text(encoding="utf-8")) or CASE_FILTER.search(source)
    ]
    assert offenders == []


@pytest.mark.parametrize(
    ("pattern", "allowed"),
    [
        (HAND_BUILT_CURSOR, ["shared/storage/paging.py"]),
        # The figures read one range that spans several subtrees, which limits nobody's access.
        (
            HAND_BUILT_SUBTREE,
            [
                "services/registers/core/figures/store/indicators.py",
                "services/registers/store/migrations.py",  # finds an id anywhere in a path
                "shared/storage/subtrees.py",
            ],
        ),
    ],
    ids=["use paging.Keyset", "use in_subtrees"],
)
def test_cursors_and_subtree_filters_are_not_built_by_hand(pattern, allowed):
    matches = [
        name_of(path)
        for path in files("services", "shared")
        if pattern.search(path.read_text(encoding="utf-8"))
    ]
    assert matches == allowed
