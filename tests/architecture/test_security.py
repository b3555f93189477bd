"""docs/security.md names for each requirement of ASVS 5.0.0, levels 1 and 2, the test that shows
it, or says plainly that there is none yet."""

import re
from collections import Counter

import pytest

from tests.architecture.sources import ROOT, functions_of

PAGE = (ROOT / "docs" / "security.md").read_text(encoding="utf-8")
ROW = re.compile(r"^\| (?P<asked>\d[^|]*) \| (?P<what>[^|]+) \| (?P<shown>[^|]+) \|$", re.MULTILINE)
NAMED = re.compile(r"`([\w/]+\.py)::(\w+)`")
RANGE = re.compile(r"(\d+)\.(\d+)\.(\d+)(?:–(?:(\d+)\.(\d+)\.)?(\d+))?")
ROWS = list(ROW.finditer(PAGE))
# How many requirements of levels 1 and 2 each section has: they are the first ones of it. OAuth
# (10) and WebRTC (17), which the product has not, stand as a whole.
SECTIONS = {
    1: (2, 9, 11, 3, 2), 2: (3, 3, 4, 1), 3: (0, 2, 4, 6, 5, 0, 2), 4: (3, 1, 2, 4),
    5: (1, 3, 2, 3),
    6: (3, 12, 4, 4, 5, 3, 0, 4), 7: (3, 4, 2, 5, 2, 2), 8: (2, 3, 1, 1), 9: (3, 4),
    11: (2, 3, 3, 4, 1, 1), 12: (3, 2, 4), 13: (1, 5, 2, 5), 14: (2, 4, 3), 15: (3, 3, 7),
    16: (1, 5, 4, 3, 3),
}  # fmt: skip


@pytest.mark.parametrize("row", ROWS, ids=[row["asked"] for row in ROWS])
def test_each_requirement_has_a_test_or_says_why_not(row: re.Match[str]) -> None:
    named = NAMED.findall(row["shown"])
    assert named or row["shown"].startswith(("not applicable", "not yet, because "))
    for file, name in named:
        assert name in {one.name for one in functions_of(ROOT / "tests" / file)}, f"{file}::{name}"


def test_all_requirements_are_there_once() -> None:
    found: Counter[str] = Counter()
    for row in ROWS:
        for chapter, section, first, other, _, last in RANGE.findall(row["asked"]):
            if not other:
                numbers = range(int(first), int(last or first) + 1)
                found.update(f"{chapter}.{section}.{number}" for number in numbers)
    asked = {
        f"{chapter}.{section}.{number}"
        for chapter, sections in SECTIONS.items()
        for section, count in enumerate(sections, 1)
        for number in range(1, count + 1)
    }
    assert found == Counter(asked)
