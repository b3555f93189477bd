"""The work report's text and annex format a value alike."""

import pytest

from services.registers.core.figures.domain.figures import Figure
from services.registers.planning.plans.domain import Progress
from services.registers.reporting.work_reports.domain.precision import (
    format_cell,
    format_value,
    rate_of_change,
    table_unit,
)


@pytest.mark.parametrize(
    ("value", "unit", "language", "text", "cell"),
    [
        (71.43, "%", "zh", "71.4", "71.4"),
        (71.45, "%", "zh", "71.5", "71.5"),
        (99.96, "%", "zh", "99.9", "99.9"),
        (0.04, "%", "zh", "0.04", "0.04"),
        (100, "%", "zh", "100", "100"),
        (2120.24, "小时", "zh", "2120.2", "2120.2"),
        (1576, "小时", "en", "1,576", "1,576.0"),
        (4261, "人次", "zh", "4261", "4261"),
        (9999.5, "元", "zh", "9999.5元", "9999.5"),
        (527_549, "元", "zh", "52.75万元", "52.75"),
        (527_549.5, "元", "en", "527,549.50 yuan", "527,549.50"),
    ],
)
def test_text_and_annex_have_one_precision(value, unit, language, text, cell):
    assert format_value(value, unit, language) == text
    assert format_cell(value, unit, language, table_unit(value, unit, language)) == cell


@pytest.mark.parametrize(("minutes", "hours"), [(20_475, 341.3), (9, 0.2), (20_474, 341.2)])
def test_hours_round_half_up(minutes, hours):
    assert Figure("sum:minutes").to_display_units(minutes) == hours


@pytest.mark.parametrize(
    ("reached", "wanted", "percent"), [(487, 480, 101.5), (1, 16, 6.3), (9996, 10_000, 99.9)]
)
def test_a_completion_rate_rounds_half_up_but_not_to_all(reached, wanted, percent):
    assert Progress("people", wanted, reached, reached).percent == percent


def test_a_rate_of_change_rounds_half_away_from_zero():
    assert [rate_of_change(17, 16), rate_of_change(15, 16)] == [6.3, -6.3]
