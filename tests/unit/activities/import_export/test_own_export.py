"""An exported activity is recognised by the installation that it came from."""

from datetime import UTC, datetime, timedelta

import pytest

from services.activities.workspace.import_export.domain.repeats import ActivityDiffers, is_repeat

START = datetime(2026, 3, 5, 9, 0, tzinfo=UTC)


def held(start, organisation_id):
    roles = [{"name": "志愿者", "places": 3}]
    shifts = [{"start": start, "end": start + timedelta(hours=2), "roles": roles}]
    return {"title": "重阳慰问", "status": "closed", "starts_at": start, "shifts": shifts} | {
        "organisation_id": organisation_id
    }


def test_an_exported_row_is_a_repeat_without_its_seconds_and_in_any_organisation():
    stored = held(START + timedelta(seconds=25), "east")
    assert is_repeat(held(START, "west"), stored, has_unique_key=True)


def test_an_exported_row_that_was_given_another_date_is_refused():
    with pytest.raises(ActivityDiffers, match="date"):
        is_repeat(held(START + timedelta(days=7), "east"), held(START, "east"), has_unique_key=True)


def test_an_activity_logged_without_places_is_a_repeat_whoever_came():
    stored = held(START, "east")
    stored["shifts"][0]["roles"][0]["places"] = 0
    assert is_repeat(held(START, "east"), stored, has_unique_key=True)
