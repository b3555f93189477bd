"""An indented outline is parsed into an organisation tree.

An administrator pastes the outline, one organisation per line. ``Line`` is (depth, name, area code,
whether it is marked as a workplace (单位), line number).
"""

import pytest
from hypothesis import given, seed, settings
from hypothesis import strategies as st

from services.volunteers.core.organisations.domain.outlines import (
    MAX_LINES,
    Line,
    LineRefused,
    TooManyLines,
    parse_outline,
)

OUTLINE = """
青禾镇妇联，330603100
  青禾村妇联
  \t卫生院妇委会， 单位
　溪南村妇联
白石镇妇联
"""


def test_indentation_gives_the_depth() -> None:
    assert parse_outline(OUTLINE) == [
        Line(0, "青禾镇妇联", "330603100", False, 2),
        Line(1, "青禾村妇联", None, False, 3),
        Line(2, "卫生院妇委会", None, True, 4),
        Line(1, "溪南村妇联", None, False, 5),
        Line(0, "白石镇妇联", None, False, 6),
    ]


@pytest.mark.parametrize(
    ("text", "depths"),
    [
        ("东山村\n 西溪村\n南湾社区", [0, 0, 0]),
        ("1. 东山村\n 2. 西溪村，330603100200\n 3. 南湾", [0, 0, 0]),
        ("东山\n 西溪", [0, 0]),
        ("青禾镇\n 东山村\n 西溪村", [0, 1, 1]),
        ("东山\n  西溪", [0, 1]),
    ],
)
def test_one_space_is_an_indent_only_if_the_names_show_it(text: str, depths: list[int]) -> None:
    assert [line.depth for line in parse_outline(text)] == depths


def test_only_spaces_between_chinese_characters_are_dropped() -> None:
    lines = parse_outline("南 湾社区妇联\n东\u3000河村妇联\nEast River")
    assert [line.name for line in lines] == ["南湾社区妇联", "东河村妇联", "East River"]


def test_too_many_lines_are_refused() -> None:
    with pytest.raises(TooManyLines):
        parse_outline("村\n" * (MAX_LINES + 1))


@pytest.mark.parametrize(
    "text",
    [
        "白鹭镇\t330603100\t东村\n\t\t西村",
        "序号\t乡镇（街道）\t代码\t村名\n1\t白鹭镇\t330603100\t东村\n2\t\t\t西村",
        "一、白鹭镇（330603100）\n  1.\t东村；\n  2.\t西村。",
        "　　白鹭镇 330603100\v　　　东村\v　　　西村",
    ],
)
def test_tables_and_numbered_lists_are_parsed(text):
    assert [line[:3] for line in parse_outline(text)] == [
        (0, "白鹭镇", "330603100"),
        (1, "东村", None),
        (1, "西村", None),
    ]


@pytest.mark.parametrize(
    "text", ["，单位", "东村\t王芳", "东村\t3.3E+11", "东村,330603,330604", "村" * 101, "3."]
)
def test_ambiguous_line_is_refused_with_its_line_number(text):
    with pytest.raises(LineRefused, match="Line 3"):
        parse_outline(f"白鹭镇\n\n{text}")


@seed(1)
@settings(deadline=None)
@given(
    st.lists(st.sampled_from(["白鹭镇", "东村妇联", "3号社区"]), min_size=1, max_size=4),
    st.sampled_from("\n\t ，,、；/|"),
)
def test_no_name_is_dropped_or_joined(names, separator):
    try:
        assert [line.name for line in parse_outline(separator.join(names))] == names
    except LineRefused:
        assert separator not in "\n\t"
