"""Nominations and rounds follow the organisation tree. See test_awards.py for ``office``.

VILLAGE starts under TOWN and ends up under the town ELSEWHERE, whose coordinator is "neighbour".
"""

from services.registers.workspace.case_catalogue.operations import follow_moves
from tests.integration.registers.awards.awards_helpers import (
    ELSEWHERE,
    OPINION,
    PATHS,
    TOWN,
    VILLAGE,
    office,
)
from tests.support.contexts import make_context

__all__ = ["office"]


def put_under_elsewhere(store, organisation_id, **changes):
    changes["path"] = f"{PATHS[ELSEWHERE]}{organisation_id}/"
    store.database.organisations.update_one({"_id": organisation_id}, {"$set": changes})
    follow_moves(context=make_context(store=store))


def test_new_town_reviews_the_nomination_of_a_village_that_moved(office, store):
    office.open_round()
    path = office.nominate()
    office.post(f"{path}/review", OPINION, "village")
    put_under_elsewhere(store, VILLAGE)
    assert office.problem(f"{path}/review", OPINION, "town")
    assert office.post(f"{path}/review", OPINION, "neighbour")["status"] == "reviewed"


def test_village_still_takes_part_in_the_round_of_its_merged_town(office, store):
    office.open_round(organisation_id=TOWN, awarded_by="镇妇联")
    put_under_elsewhere(store, TOWN, status="closed", successor_id=ELSEWHERE)
    put_under_elsewhere(store, VILLAGE)
    path = office.nominate(by="chair")
    assert office.post(f"{path}/review", OPINION, "neighbour")["status"] == "reviewed"
