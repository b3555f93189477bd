"""The heading and example of a pasted 接龙 are shown, and only its numbered lines are people."""

from datetime import date

import pytest

from shared.imports.extraction import extract_table
from shared.imports.pasted import PastedCells, build_table
from tests.unit.shared.imports.likely_answers_helpers import ON_PAGE, PEOPLE

HEADINGS = PastedCells("姓名", "性别", "手机号", "年龄", "所在村")
EXAMPLE = "例 张三 东湾村 13800000000"


@pytest.mark.parametrize(
    "people", ["1. 朱婷婷 东湾村 13757523288\n2. 何佳宁 石桥村 13757523425", "1. 朱婷婷\n2. 何佳宁"]
)
@pytest.mark.parametrize(
    "heading",
    [
        f"#接龙\n巾帼志愿者招募，有意向的姐妹请接龙，写清姓名、村、电话，谢谢大家！\n{EXAMPLE}\n",
        "#接龙\n巾帼志愿者报名",
        EXAMPLE,
    ],
)
def test_only_the_numbered_lines_are_people(heading, people):
    text = build_table(f"{heading}\n{people}", HEADINGS, date(2026, 1, 1))
    table = extract_table(PEOPLE[0], None, ("a.csv", text.encode()), **ON_PAGE)
    assert [row.cells["姓名"] for row in table.rows] == ["朱婷婷", "何佳宁"]
    assert (table.problem, table.proposals) == (None, [])
    assert all(line in text for line in heading.splitlines())
