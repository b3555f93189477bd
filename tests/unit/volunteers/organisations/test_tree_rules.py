"""Rules for levels, moves and area codes in the organisation tree.

A path such as "/a/b/" lists the ids from the top of the tree down to an organisation. A grid is an
area within a village, and a unit is a workplace. ``check_move`` takes (organisation, new parent,
number of levels below the organisation). The ``check_`` functions raise if a rule is broken.
"""

from typing import Any

import pytest

from services.volunteers.core.organisations.domain import tree
from services.volunteers.core.organisations.domain.tree import (
    AreaMissing,
    CodeUnknown,
    LevelMisplaced,
    MovedUnderItself,
    ParentClosed,
    TreeTooDeep,
    check_move,
    check_placement,
    parse_area_code,
    parse_residence_code,
)
from services.volunteers.core.organisations.store.districts import is_district


def node(level: str, path: str = "/a/", status: str = "active") -> dict[str, Any]:
    return {"level": level, "path": path, "status": status}


@pytest.mark.parametrize(
    ("level", "above"),
    [
        ("city", []),
        ("county", ["city"]),
        ("town", ["city", "county"]),
        ("village", ["city", "county", "town"]),
        ("grid", ["city", "county", "town", "village"]),
        ("unit", ["city", "county", "town", "village", "unit"]),
    ],
)
def test_each_level_fits_only_under_its_allowed_parents(level: str, above: list[str]) -> None:
    assert [parent for parent in tree.LEVELS if fits(level, parent)] == above


def fits(level: str, above: str) -> bool:
    try:
        check_placement(level, node(above))
    except LevelMisplaced:
        return False
    return True


def test_closed_or_too_deep_parent_is_refused() -> None:
    check_placement("city", None)
    with pytest.raises(ParentClosed):
        check_placement("town", node("county", status="closed"))
    with pytest.raises(TreeTooDeep):
        check_placement("unit", node("unit", "/" + "a/" * 12))


def test_move_under_itself_or_too_deep_is_refused() -> None:
    check_move(node("town", "/a/b/"), node("county", "/c/"), 2)
    with pytest.raises(MovedUnderItself):
        check_move(node("unit", "/a/b/"), node("unit", "/a/b/c/"), 1)
    with pytest.raises(MovedUnderItself):
        check_move(node("unit", "/a/b/"), node("unit", "/a/b/"), 0)
    with pytest.raises(TreeTooDeep):
        check_move(node("unit", "/a/b/"), node("unit", "/c/d/e/"), 9)


@pytest.mark.parametrize(
    ("level", "text", "expected"),
    [
        ("city", "3301", "330100"),
        ("city", "110000", "110000"),
        ("county", "３３０１０６", "330106"),
        ("town", "330106001", "330106001"),
        ("village", "330106001051", "330106001051"),
        ("town", "441900003", "441900003"),
        ("unit", None, None),
    ],
)
def test_area_code_is_normalised_for_its_level(
    level: str, text: str | None, expected: str | None
) -> None:
    assert parse_area_code(level, text, is_district) == expected


@pytest.mark.parametrize(
    ("level", "text"),
    [
        ("county", "330199"),
        ("county", "3301"),
        ("town", "330106"),
        ("village", "999999001051"),
        ("unit", "330106"),
        ("town", "33010600x"),
    ],
)
def test_unknown_area_code_is_refused(level: str, text: str) -> None:
    with pytest.raises(CodeUnknown):
        parse_area_code(level, text, is_district)


def test_residence_code_must_be_a_known_area() -> None:
    assert parse_residence_code("330106001051", is_district) == "330106001051"
    with pytest.raises(AreaMissing):
        parse_residence_code(" ", is_district)
    for bad in ("330", "330199", "33010600"):
        with pytest.raises(CodeUnknown):
            parse_residence_code(bad, is_district)
