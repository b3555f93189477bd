"""The work report's text and annex format a value alike."""

import pytest

from services.registers.work_reports.domain.precision import format_cell, format_value, table_unit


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
