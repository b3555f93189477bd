"""A title is recognised with or without its place or level.

``held`` is an honour that a nominee already has from a county, and ``title`` that of a
county's award round. The prefixes 县, 市 and 省 mean county, city and province. 标兵 marks a
different, higher title.
"""

import pytest

from services.registers.records.awards.domain import HeldHonour, _is_prerequisite, _is_same_honour


@pytest.mark.parametrize(
    ("held", "title", "matches"),
    [
        ("三八红旗手", "县三八红旗手", True),
        ("三八红旗手", "2026年度海宁市“三八”红旗手", True),
        ("全县三八红旗手", "县级三八红旗手", True),
        ("海盐县三八红旗手", "县级三八红旗手", True),
        ("县三八红旗手", "三八红旗手", True),
        ("三八红旗手", "县三八红旗手标兵", False),
        ("标兵", "县三八红旗手标兵", False),
        ("优秀市民", "文明市民", False),
        ("三八红旗手", "省三八红旗手", False),
    ],
)
def test_a_held_county_honour_matches_only_the_same_title(held, title, matches):
    honour = HeldHonour(held, "county")
    award = {"title": title, "level": "county", "awarded_by": "县妇联"}
    assert _is_same_honour(honour, award) is matches
    for level in ("county", None):
        rule = {"prerequisite": title, "prerequisite_level": level}
        assert _is_prerequisite(honour, rule) is matches
