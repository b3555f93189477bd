"""A volunteer's comparison with last year, if that year's hours were imported without a month."""

from datetime import UTC, datetime

from shared.ids import id_from
from tests.integration.hours.access_matrix.callers import PATH


def read_note(town):
    browser = town.site.open(grants=[("coordinator", PATH)], language="zh")
    cards = browser.get(f"/hours/parts/people/{id_from('1')}?tab=overview").html
    return " ".join(cards.select(".stat")[1].text.split())


def test_a_years_imported_hours_count_in_her_comparison(town):
    town.add("1", "王秀英")
    town.import_hours("1", "2025", 90 * 60)
    town.import_hours("1", "2026-03", 119 * 60)
    assert read_note(town) == "今年 119小时 2025年全年90小时"
    town.service.clock.now = datetime(2027, 1, 6, tzinfo=UTC)
    assert "同比增加29小时" in read_note(town)
