"""A service subscribes to replicas of volunteers, organisations and teams.

A replica is a service's local copy of another service's records, kept current by events. The test
sets up an imaginary "loans" service as a maintainer would, delivers each example event twice, and
reads the copies back.
"""

from collections.abc import Callable

import pytest

from shared.contracts.catalogue import CONTRACTS, SUBSCRIPTIONS
from shared.contracts.envelope import new_event
from shared.contracts.volunteers import OrganisationChanged, TeamChanged, VolunteerChanged
from shared.ids import new_id
from shared.messaging.batch import process_events
from shared.replicas import volunteers
from shared.replicas.volunteers import Replicas, replication_handler
from shared.storage.indexes import sync_indexes
from shared.storage.mongo import Db
from tests.contracts.examples import EXAMPLES
from tests.integration.hours.service import AT


def test_a_new_service_gets_each_replica_with_one_line(
    make_database: Callable[[str], Db], monkeypatch: pytest.MonkeyPatch
) -> None:
    # shared/contracts/catalogue.py
    monkeypatch.setitem(SUBSCRIPTIONS, "loans.keep_volunteer", (VolunteerChanged,))
    monkeypatch.setitem(SUBSCRIPTIONS, "loans.keep_organisation", (OrganisationChanged,))
    monkeypatch.setitem(SUBSCRIPTIONS, "loans.keep_team", (TeamChanged,))
    # its store, and the format of that
    database = make_database("loans")
    store = Replicas(database, people=("name", "phone"))
    sync_indexes(database, volunteers.INDEXES)
    # its consumers
    handlers = {
        "loans.keep_volunteer": replication_handler(store.kept["people"].keep),
        "loans.keep_organisation": replication_handler(store.kept["organisations"].keep),
        "loans.keep_team": replication_handler(store.kept["teams"].keep),
    }

    events = {}
    for name, handler in handlers.items():
        [contract] = SUBSCRIPTIONS[name]
        data = events[name] = EXAMPLES[contract.type]
        event = new_event(
            CONTRACTS[contract.type], "x", data, event_id=new_id(), at=AT, request_id=""
        )
        process_events(name, handler, [event, event])

    person, organisation, team = events.values()
    assert store.person(person["volunteer_id"]) == {
        "_id": person["volunteer_id"],
        "name": person["name"],
        "phone": person["phone"],
        "revision": person["revision"],
    }
    assert store.known_organisation(organisation["organisation_id"])["name"] == organisation["name"]
    assert store.within([organisation["path"]]) == [
        *store.organisations([organisation["organisation_id"]]).values()
    ]
    assert store.teams([team["team_id"]])[team["team_id"]]["leader_ids"] == team["leader_ids"]


@pytest.mark.parametrize("service", ["loans", "registers"])  # registers writes in a transaction
def test_many_new_people_at_once_never_replace_a_later_revision(
    make_database: Callable[[str], Db], service: str
) -> None:
    replica = Replicas(make_database(service), people=("name",)).kept["people"]

    def states(numbers: range, revision: int) -> list[dict[str, object]]:
        return [{"volunteer_id": f"{n:02}", "name": "$王", "revision": revision} for n in numbers]

    replica.keep(states(range(1), 2) + states(range(30), 1))
    replica.keep(states(range(45, 46), 3))
    replica.keep(states(range(30, 60), 1))
    later = {0: 2, 45: 3}
    assert list(replica.rows.find(sort=[("_id", 1)])) == [
        {"_id": f"{n:02}", "name": "$王", "revision": later.get(n, 1)} for n in range(60)
    ]
