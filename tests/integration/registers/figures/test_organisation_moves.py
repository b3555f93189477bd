"""An organisation that moves keeps its records, which then count for its new parent.

The handler of the move's event rewrites the stored paths. The job ``follow_moves`` returns the
number that it missed. ``api(method, path, body, grants)`` calls as USER_ID, by default an
organiser of the village (see office_records.py).

The sample season (figures/season.py) has a talk in July with 120 guests, 500 yuan given and two
credited volunteers (90 and 60 minutes), a course with one learner, and one valid honour.
"""

from typing import Any

import pytest

from services.registers.store import Store
from services.registers.workspace.case_catalogue.operations import follow_moves
from tests.integration.registers.conftest import Deliver
from tests.integration.registers.figures.season import JULY, season, stored_statistics
from tests.integration.registers.office_records import (
    PLACE,
    PROJECT,
    TASK,
    Api,
    api,
    organisation_tree,
)
from tests.support.contexts import make_context
from tests.unit.registers import sample_events
from tests.unit.registers.sample_events import TOWN, TOWN_PATH, VILLAGE, VILLAGE_PATH, event

__all__ = ["api", "organisation_tree"]
NEW_TOWN = "f" * 24
NEW_PATH = f"/{NEW_TOWN}/{VILLAGE}/"
BOTH_TOWNS = [("coordinator", TOWN_PATH), ("coordinator", f"/{NEW_TOWN}/")]
MOVED_VILLAGE = {"organisation_id": VILLAGE, "path": NEW_PATH, "name": "青禾村", "status": "active"}


@pytest.fixture
def moved(api: Api, deliver: Deliver, store: Store) -> Store:
    """Move the village to another town after a season of activities."""
    deliver(season())
    for path, body in (("tasks", TASK), ("projects", PROJECT), ("places", PLACE)):
        assert api("POST", path, body).status_code == 201
    data = {
        "organisation_id": NEW_TOWN,
        "path": f"/{NEW_TOWN}/",
        "name": "白石镇",
        "status": "active",
    }
    deliver([event(sample_events.volunteers.OrganisationChanged, **data)])
    assert (
        api("POST", "reports/2026/send", None, [("coordinator", VILLAGE_PATH)]).status_code == 200
    )
    deliver([event(sample_events.volunteers.OrganisationChanged, **MOVED_VILLAGE, revision=9)])
    return store


def report_sentences(api: Api, organisation_id: str) -> Any:
    """Return the sentences of the organisation's 2026 report, read by a coordinator."""
    report = api("GET", f"reports/2026?organisation_id={organisation_id}", None, BOTH_TOWNS).json
    return [sentence["text"] for sentence in report["sentences"]]


def test_a_moved_villages_figures_and_records_count_for_its_new_town(
    api: Api, moved: Store
) -> None:
    [held, *_] = report_sentences(api, NEW_TOWN)
    assert held.startswith("1 session held, 120 people reached")
    assert report_sentences(api, TOWN) == []
    assert follow_moves(context=make_context(store=moved)) == 0
    for name in ("tasks", "projects", "places", "reports"):
        assert moved.database[name].distinct("organisation_path") == [NEW_PATH], name


def test_a_late_event_with_the_former_path_counts_for_the_new_town(
    api: Api, moved: Store, deliver: Deliver
) -> None:
    """The event replaces the talk with a revision without guests, under the former path."""
    deliver([sample_events.activity("talk", JULY, revision=8, organisation_path=VILLAGE_PATH)])
    assert report_sentences(api, NEW_TOWN)[0] == "1 session held."
    assert report_sentences(api, TOWN) == []


def test_replay_gives_the_same_figures_when_organisations_arrive_last(
    api: Api, moved: Store, deliver: Deliver
) -> None:
    """The venue's figures come from its own record, so no replay rebuilds them."""
    before = [text for text in report_sentences(api, NEW_TOWN) if "Venues" not in text][:4]
    for name in (*stored_statistics(moved), "held_sums", "organisations", "activities"):
        moved.database[name].delete_many({})
    deliver(season())
    town = {**MOVED_VILLAGE, "organisation_id": NEW_TOWN, "path": f"/{NEW_TOWN}/"}
    for data in (town, MOVED_VILLAGE):
        deliver([event(sample_events.volunteers.OrganisationChanged, **data, revision=9)])
    assert report_sentences(api, NEW_TOWN)[:4] == before
    assert VILLAGE_PATH not in moved.database["months"].distinct("path")
