"""The labels of column charts."""

from shared.pages.charts import Series, column_chart


def test_labels_round_half_up_like_the_tables() -> None:
    chart = column_chart([Series("Hours", [310.5, 2.25])])
    assert [bar.label for bar in chart.bars] == ["311", "2.3"]
