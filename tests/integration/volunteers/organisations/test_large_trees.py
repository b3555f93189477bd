"""Moving or closing a large subtree takes effect at once; its events follow in batches.

A grid (网格) is the smallest area, below a village. ``GRIDS`` is more than fit in one batch of
events.

``service`` is the volunteers service (see conftest.py). Its accounts include "root" (administrator
of the whole city 试点市) and "administrator" (of the county 东区). The third argument of ``call``
is the account that sends the request. The city 试点市 has the counties 东区 and 西区. 东区 contains
the town 东一镇 with its village 东一村; 西区 contains the town 西一镇.
"""

import pytest

from services.volunteers.core.organisations import operations as organisations_operations
from services.volunteers.core.organisations.operations import BATCH_SIZE, change_organisation
from services.volunteers.membership.reorganisation.operations import follow_moves
from services.volunteers.store import Store
from shared.ids import new_id
from shared.security.auth import Grant, Identity
from shared.storage.mongo import Document
from tests.integration.volunteers.conftest import VolunteersService
from tests.support.contexts import make_context
from tests.support.database_commands import record_commands

ADMINISTRATOR = Identity("a" * 24, "KH0001", (Grant("administrator", "/"),))
GRIDS = BATCH_SIZE + 200


def add_grids(service: VolunteersService, count: int) -> None:
    """Add ``count`` grids under the village."""
    village = service.store.organisations.get(service.organisation_id("东一村"))
    common = {"parent_id": village["_id"], "level": "grid", "code": None, "status": "active"}
    rows: list[Document] = []
    for number in range(count):
        key = new_id()
        fields = {"_id": key, "name": f"网格{number}", "path": f"{village['path']}{key}/"}
        rows.append({**common, **fields, "revision": 1})
    service.store.database["organisations"].insert_many(rows)


@pytest.mark.parametrize("change", ["close", "move"])
def test_subtree_changes_at_once_and_events_follow_in_batches(
    service: VolunteersService, mongo_uri: str, change: str
) -> None:
    add_grids(service, GRIDS)
    changes = (
        {"status": "closed"}
        if change == "close"
        else {"parent_id": service.organisation_id("西区")}
    )
    with record_commands(mongo_uri, service.store.database.name) as (database, commands):
        store = Store(database, service.settings)
        change_organisation(
            service.organisation_id("东一镇"),
            changes,
            actor=ADMINISTRATOR,
            context=make_context(store=store, clock=service.clock),
        )
    assert len(commands.names) < 20, "the command count must not grow with the tree"
    town = service.store.organisations.get(service.organisation_id("东一镇"))
    rows = service.store.database["organisations"]
    updated = {"path": {"$regex": f"^{town['path']}"}, "status": town["status"]}
    assert rows.count_documents(updated) == GRIDS + 2
    has_event = {"outbox.id": {"$exists": True}, "level": "grid"}
    assert 0 < rows.count_documents(has_event) < GRIDS
    follow_moves(context=service.context)  # the worker's job
    assert rows.count_documents(has_event) == GRIDS
    last = rows.find_one({"level": "grid"}, sort=[("_id", -1)]) or {}
    [event] = service.events("organisations", _id=last["_id"])
    assert event["data"]["path"] == last["path"]
    assert (event["data"]["status"], event["data"]["revision"]) == (town["status"], 2)


def test_oversized_subtree_change_is_refused(
    service: VolunteersService, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(organisations_operations, "MAX_DESCENDANTS", 10)
    add_grids(service, 10)
    response = service.call(
        "PATCH",
        f"/organisations/{service.organisation_id('东区')}",
        "root",
        json={"status": "closed"},
    )
    assert (response.status_code, response.get_json()["type"]) == (409, "/problems/too-many-below")
    assert service.store.database["organisations"].count_documents({"status": "closed"}) == 0
    village = service.call(
        "PATCH",
        f"/organisations/{service.organisation_id('东一村')}",
        "root",
        json={"status": "closed"},
    )
    assert village.status_code == 200
