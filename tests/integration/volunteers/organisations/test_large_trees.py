"""A change of the tree takes along all below: at once for who looks, and told of in steps."""

import pytest

from services.volunteers.organisations import operations as organisations_operations
from services.volunteers.organisations.operations import BATCH_SIZE, change_organisation
from services.volunteers.reorganisation.operations import follow_moves
from services.volunteers.store import Store
from shared.ids import new_id
from shared.security.auth import Grant, Identity
from shared.storage.mongo import Document
from tests.contexts import context_of
from tests.database_commands import counted
from tests.integration.volunteers.conftest import House

ADMINISTRATOR = Identity("a" * 24, "KH0001", (Grant("administrator", "/"),))
GRIDS = BATCH_SIZE + 200


def grow(house: House, count: int) -> None:
    """Put so many grids under the village of the tree."""
    village = house.store.organisations.get(house.org("东一村"))
    common = {"parent_id": village["_id"], "level": "grid", "code": None, "status": "active"}
    rows: list[Document] = []
    for number in range(count):
        key = new_id()
        own = {"_id": key, "name": f"网格{number}", "path": f"{village['path']}{key}/"}
        rows.append({**common, **own, "revision": 1})
    house.store.database["organisations"].insert_many(rows)


@pytest.mark.parametrize("change", ["close", "move"])
def test_all_below_go_along_at_once_and_are_told_of_in_steps(
    house: House, mongo_uri: str, change: str
) -> None:
    grow(house, GRIDS)
    wanted = {"status": "closed"} if change == "close" else {"parent_id": house.org("西区")}
    with counted(mongo_uri, house.store.database.name) as (database, commands):
        store = Store(database, house.own)
        change_organisation(
            house.org("东一镇"),
            wanted,
            actor=ADMINISTRATOR,
            context=context_of(store=store, clock=house.clock),
        )
    assert len(commands.names) < 20, "what grows with the tree outgrows a transaction's time"
    town = house.store.organisations.get(house.org("东一镇"))
    rows = house.store.database["organisations"]
    along = {"path": {"$regex": f"^{town['path']}"}, "status": town["status"]}
    assert rows.count_documents(along) == GRIDS + 2
    told = {"outbox.id": {"$exists": True}, "level": "grid"}
    assert 0 < rows.count_documents(told) < GRIDS
    follow_moves(context=house.context)  # the worker, whatever became of the web
    assert rows.count_documents(told) == GRIDS
    last = rows.find_one({"level": "grid"}, sort=[("_id", -1)]) or {}
    [event] = house.events("organisations", _id=last["_id"])
    assert event["data"]["path"] == last["path"]
    assert (event["data"]["status"], event["data"]["revision"]) == (town["status"], 2)


def test_more_than_can_go_at_once_is_refused_and_nothing_moves(
    house: House, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(organisations_operations, "MAX_DESCENDANTS", 10)
    grow(house, 10)
    answer = house.call(
        "PATCH", f"/organisations/{house.org('东区')}", "root", json={"status": "closed"}
    )
    assert (answer.status_code, answer.get_json()["type"]) == (409, "/problems/too-many-below")
    assert house.store.database["organisations"].count_documents({"status": "closed"}) == 0
    village = house.call(
        "PATCH", f"/organisations/{house.org('东一村')}", "root", json={"status": "closed"}
    )
    assert village.status_code == 200
