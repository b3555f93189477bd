"""A count or filter that includes struck-out back-entries does not call them cancelled."""

import pytest

from services.activities.core.rosters.pages import rosters
from tests.integration.activities.back_entries.held_activity import Held, attendance_id, text


@pytest.fixture
def held(town):
    """Return an activity whose entry for Lan has been taken back."""
    held = Held(town)
    held.correct({"attendance_id": attendance_id(town, held.shift_id, town.lan), "is_absent": True})
    return held


def test_the_subtitle_covers_a_struck_out_row_on_a_later_page(town, held, monkeypatch):
    url = f"/office/rosters?activity_id={held.id}&sort=status"
    assert "accepted 2, no attendance 1" in text(town.browser().get(url), "main")

    monkeypatch.setattr(rosters, "_PAGE_SIZE", 1)
    page = town.browser().get(url)

    assert "No attendance" not in text(page, "#roster tbody")
    assert "accepted 2, cancelled or no attendance 1" in text(page, "main")


def test_the_filters_name_the_struck_out_rows_that_they_find(town, held):
    for url, selector in (
        (f"{held.url}?tab=people&status=cancelled", "#people"),
        (f"/office/rosters?activity_id={held.id}&status=cancelled", "#roster"),
    ):
        page = town.browser().get(url)

        assert "No attendance" in text(page, f"{selector} tbody")
        assert "cancelled or no attendance" in text(page, selector).lower()
