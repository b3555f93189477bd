"""A change that closes a case counts on the very next request, although desks are cached.

``worker`` is a connection of its own, as the process that applies the events has.
"""

from dataclasses import replace

import pytest

from services.registers.core.replicas.store import Replicas
from shared.storage.mongo import connect
from tests.integration.registers.desks import COUNTY, OTHER_TOWN, PATHS, TOWN, VILLAGE
from tests.integration.registers.rights_desk.office import office
from tests.support.database_commands import count_queries
from tests.support.databases import take_snapshot

__all__ = ["office"]


@pytest.fixture
def worker(office):
    settings = office.app.extensions["kindhours"].settings
    database = connect(replace(settings, mongo_database=office.database.name))
    yield database
    database.client.close()


def remove_role(office, worker):
    state = {"volunteer_id": office.deputy.volunteer_id, "revision": 2, "roles": []}
    Replicas(worker).kept["people"].keep([state])


def end_seat(office, worker):
    seat = {"volunteer_id": office.deputy.volunteer_id}
    worker["desk_members"].update_one(seat, {"$set": {"status": "ended"}})


def move_into_excluded_village(office, worker):
    state = {"volunteer_id": office.deputy.volunteer_id, "revision": 2, "organisation_id": VILLAGE}
    Replicas(worker).kept["people"].keep([state])


def merge_excluded_town_into_hers(office, worker):
    state = {"organisation_id": TOWN, "revision": 2, "status": "closed"}
    state |= {"successor_id": OTHER_TOWN, "path": f"{PATHS[OTHER_TOWN]}{TOWN}/"}
    Replicas(worker).kept["organisations"].keep([state])


@pytest.fixture
def case(office):
    """A request of the county's desk that is kept from the town. The deputy lives elsewhere."""
    deputy = {"_id": office.deputy.volunteer_id}
    office.database.people.update_one(deputy, {"$set": {"organisation_id": OTHER_TOWN}})
    case = office.record(office.head, excluded_organisations=[{"organisation_id": TOWN}])
    assert office.access(office.deputy, case) == "content"
    return case


@pytest.mark.parametrize(
    "change", [remove_role, end_seat, move_into_excluded_village, merge_excluded_town_into_hers]
)
def test_a_change_in_another_process_closes_the_case_at_once(office, worker, case, change):
    change(office, worker)
    assert office.access(office.deputy, case) is None
    assert office.ok(office.deputy, "help-requests")["items"] == []
    assert office.access(office.head, case) == "content"


def test_restored_data_counts_at_once(office, worker, case):
    """The backup was made while she had no role. Its loader records no changes."""
    remove_role(office, worker)
    backup = take_snapshot(worker)
    roles = [{"role": "coordinator", "organisation_id": COUNTY}]
    worker["people"].update_one({"_id": office.deputy.volunteer_id}, {"$set": {"roles": roles}})
    assert office.access(office.deputy, case) == "content"
    loader = worker.client[worker.name]
    for name, rows in backup.items():
        loader[name].delete_many({})
        loader[name].insert_many(rows)
    assert office.access(office.deputy, case) is None


def test_a_list_reads_no_desk_person_or_organisation_again(office, case):
    office.ok(office.deputy, "help-requests")
    # The version, the cases and their keys.
    assert count_queries(office.database, lambda: office.ok(office.deputy, "help-requests")) == 3
