"""A phone shows every column of the hours by person, without scrolling the table sideways."""

import pytest

from tests.support.moments import START

_LIST_HIDDEN_WIDTHS = """(tables) => tables.map(
  (table) => table.parentElement.scrollWidth - table.parentElement.clientWidth)"""


@pytest.mark.parametrize("language", ["zh", "en"])
def test_the_widest_table_fits_in_both_text_sizes(browsers, language):
    with browsers.open_as("coordinator", language=language) as page:
        for size in ("normal", "large"):
            page.goto(f"/office/reports?period={START.year}&group_by=team&size={size}")
            hidden_widths = page.locator(".hours-table table").evaluate_all(_LIST_HIDDEN_WIDTHS)
            assert set(hidden_widths) == {0}, size
            name_cell = page.locator("#people .row-line th").first
            assert name_cell.bounding_box()["width"] >= 120, size
