"""Parsing a project's budget from free text."""

import pytest
from hypothesis import given, seed, settings
from hypothesis import strategies as st

from services.registers.records.projects.domain.budgets import (
    LinesAboveBudget,
    NoAmount,
    OwnAboveBudget,
    TotalDiffers,
    budget_lines,
    budget_total,
    line_labels,
    read_budget,
)


@pytest.mark.parametrize(
    ("text", "lines"),
    [
        ("", {}),
        (None, {}),
        ("场地 3000", {"场地": 3000}),
        ("场地3000元\r\n\r\n交通：2,000 元\n", {"场地": 3000, "交通": 2000}),
        (
            "场地　３０００，交通 2000；资料、印刷 500",
            {"场地": 3000, "交通": 2000, "资料、印刷": 500},
        ),
        ("血压计A2 500\n血压计A2 500", {"血压计A2": 1000}),
        ("场地费3000元、物料费两千元。", {"场地费": 3000, "物料费": 2000}),
        ("科目\t金额（元）\n场地\t¥3,000.00\n小计\t3000\n合 计\t3000", {"场地": 3000}),
        ("讲师 500x4\n餐费 20元/人×30人=600元", {"讲师": 2000, "餐费": 600}),
        ("讲师\t4\t500\t2000", {"讲师": 2000}),
        ("1、A4纸（5箱，白色） 500\n3.8活动 90", {"1、A4纸（5箱，白色）": 500, "3.8活动": 90}),
        ("Hall hire: 300", {"Hall hire": 300}),
        ("讲师费：2万元，物料1.5万", {"讲师费": 20_000, "物料": 15_000}),
    ],
)
def test_budget_text_is_parsed_into_lines(text: str | None, lines: dict[str, int]) -> None:
    assert read_budget(text or "") == budget_lines({"budget": text}) == lines


@pytest.mark.parametrize(
    "line",
    [
        "场地",
        "3000",
        "场地 30.505",
        "场地 1.500",
        "场地两三千元",
        "场地 3000-5000",
        "场地 -300",
        "场地 约300",
        "场地3000人工2000",
        "场地 2 500",
        "场地三千 物料 200",
        "讲师 500x4=2500",
        "餐费每人50",
        "场地（万元） 3",
        "其中油费 100",
        "血压计A2",
        "场地 1万5",
        "场地 $30",
        "场地 三到五千",
        "场地（3000）物料 200",
        "场地 3.000",
        "场地 1.5",
        "场地 3000/天",
    ],
)
def test_a_line_without_a_clear_amount_is_refused_by_its_number(line: str) -> None:
    with pytest.raises(NoAmount) as error:
        read_budget(f"交通 200\n{line}")
    assert f"第2行“{line}”" in error.value.text("zh")


def test_lines_and_own_funds_cannot_exceed_the_total() -> None:
    """A missing total is the sum of the lines."""
    assert budget_total({"yuan": None}) is None
    assert budget_total({"yuan": None, "budget": "场地 300\n交通 200"}) == 500
    assert budget_total({"yuan": 600, "budget": "场地 300", "own_yuan": 600}) == 600
    with pytest.raises(LinesAboveBudget):
        budget_total({"yuan": 400, "budget": "场地 300\n交通 200"})
    with pytest.raises(OwnAboveBudget):
        budget_total({"yuan": 400, "own_yuan": 401})
    with pytest.raises(OwnAboveBudget):
        budget_total({"yuan": None, "own_yuan": 1})


@pytest.mark.parametrize("word", ["合计", "小计", "Total"])
def test_a_wrong_total_is_refused(word):
    with pytest.raises(TotalDiffers, match="Line 3"):
        read_budget(f"场地 300\n物料 200\n{word} 600")


@seed(1)
@settings(deadline=None, max_examples=300)
@given(
    st.dictionaries(
        st.sampled_from(["场地", "人工", "A4纸", "日用品", "Hall"]), st.integers(1, 99_999)
    ),
    st.sampled_from(["{}{}", "{} {:,}", "{}：{}元", "{}\t¥{}"]),
    st.sampled_from([*"\n、，,；。 \t/+和", ""]),
)
def test_no_item_is_dropped_or_split(budget, form, separator):
    text = separator.join(form.format(*item) for item in budget.items())
    try:
        assert read_budget(text) == budget
    except NoAmount:
        assert separator not in [*"\n、，,；。"]


def test_labels_omit_list_numbers_unless_two_would_be_the_same():
    labels = line_labels(read_budget("1.讲师费 500\n2、其他 5\n3、其他 6\n3.8活动 90"))
    assert list(labels.values()) == ["讲师费", "2、其他", "3、其他", "3.8活动"]
