"""Who certifies what another organisation recorded: transfers with consent, and successors."""

from typing import Any

import pytest
from flask.testing import FlaskClient

from services.hours.certificates.operations.issuers import find_issuer
from shared.contracts import volunteers
from shared.storage.outbox import unpack_events
from tests.integration.hours.access_matrix.callers import OTHER, VOLUNTEER
from tests.integration.hours.service import HoursService, organisation

ROOT, EAST, WEST, NEW = (one * 24 for one in "1234")


@pytest.fixture
def ask(service: HoursService, api: FlaskClient, bearer: Any) -> Any:
    service.replicate(
        volunteers.OrganisationChanged,
        organisation("市", f"/{ROOT}/"),
        *(organisation(name, f"/{ROOT}/{key}/") for name, key in _CHILDREN),
    )

    def send(path: str, who: str, role: str = "", **body: Any) -> Any:
        grants = [(role, f"/{ROOT}/")] if role else []
        return api.post(f"/api/v1{path}", json=body, headers=bearer(who, grants))

    return send


_CHILDREN = (("东门街道", EAST), ("西门街道", WEST), ("新街道", NEW))


def way(start: str, end: str) -> dict[str, str]:
    return {"from_organisation_id": start, "to_organisation_id": end}


def issuer(service: HoursService, recorder: str = EAST, who: str = VOLUNTEER) -> str:
    return str(find_issuer(recorder, who, store=service.store)["_id"])


def test_accepted_transfer_changes_the_issuer_for_that_volunteer_only(ask: Any, service: HoursService) -> None:
    transfer = ask("/transfers", VOLUNTEER, **way(EAST, WEST)).json["transfer_id"]
    assert issuer(service) == EAST, "not before it is accepted"
    answer = ask(
        f"/transfers/{transfer}/decide", OTHER, "coordinator", verdict="accepted", reason="欢迎"
    )
    assert answer.json["status"] == "accepted"
    assert issuer(service) == WEST
    assert issuer(service, who=OTHER) == EAST, "only hers"
    [row] = service.database["custody"].find()
    assert [one["type"] for one in row["outbox"]] == ["hours.transfer_decided"]


def test_declined_or_withdrawn_transfer_keeps_the_issuer(ask: Any, service: HoursService) -> None:
    first = ask("/transfers", VOLUNTEER, **way(EAST, WEST)).json["transfer_id"]
    assert ask("/transfers", VOLUNTEER, **way(EAST, NEW)).status_code == 409, "one at a time"
    assert ask(f"/transfers/{first}/withdraw", VOLUNTEER).json["status"] == "withdrawn"
    second = ask("/transfers", VOLUNTEER, **way(EAST, NEW)).json["transfer_id"]
    declined = {"verdict": "declined", "reason": "请先注册"}
    ask(f"/transfers/{second}/decide", OTHER, "coordinator", **declined)
    assert ask(f"/transfers/{second}/decide", OTHER, "coordinator", **declined).status_code == 409
    assert issuer(service) == EAST


def test_mzbf_2015_149_the_successor_certifies(ask: Any, service: HoursService) -> None:
    for start, end in ((EAST, WEST), (WEST, NEW)):
        body = {**way(start, end), "reason": "合并"}
        assert ask("/successions", OTHER, "coordinator", **body).status_code == 403
        assert ask("/successions", OTHER, "administrator", **body).status_code == 201
    assert issuer(service) == NEW
    circle = ask("/successions", OTHER, "administrator", **way(NEW, EAST), reason="合并")
    assert circle.json["type"].endswith("in-a-circle")
    again = ask("/successions", OTHER, "administrator", **way(EAST, NEW), reason="合并")
    assert again.json["type"].endswith("has-successor")


def test_invalid_destinations_and_deciding_own_transfer_are_refused(ask: Any, service: HoursService) -> None:
    assert ask("/transfers", VOLUNTEER, **way(EAST, EAST)).status_code == 422
    assert ask("/transfers", VOLUNTEER, **way(EAST, "9" * 24)).status_code == 404
    closed = organisation("西门街道", f"/{ROOT}/{WEST}/", revision=2, status="closed")
    service.replicate(volunteers.OrganisationChanged, closed)
    assert ask("/transfers", VOLUNTEER, **way(EAST, WEST)).json["type"].endswith("receiver-closed")
    own = ask("/transfers", OTHER, **way(EAST, NEW)).json["transfer_id"]
    answer = ask(
        f"/transfers/{own}/decide", OTHER, "coordinator", verdict="accepted", reason="欢迎"
    )
    assert answer.json["type"].endswith("own-transfer")


@pytest.mark.parametrize(
    ("moves", "keepers"),
    [
        ([(WEST, EAST)], (EAST, EAST)),
        ([(EAST, EAST)], (EAST, WEST)),
        ([(WEST, NEW)], (NEW, NEW)),
        ([(WEST, EAST), (EAST, WEST)], (WEST, WEST)),
    ],
)
def test_a_transferred_record_returns_or_moves_on(ask, service, moves, keepers) -> None:
    for start, end in [(EAST, WEST), *moves]:
        service.clock.advance(days=1)
        key = ask("/transfers", VOLUNTEER, **way(start, end)).json["transfer_id"]
        ask(f"/transfers/{key}/decide", OTHER, "coordinator", verdict="accepted", reason="欢迎")
    assert (issuer(service, EAST), issuer(service, WEST)) == keepers


def test_a_wrong_successor_is_revoked_and_replaced(ask: Any, service: HoursService) -> None:
    wrong = ask("/successions", OTHER, "administrator", **way(EAST, WEST), reason="合并").json
    ask(f"/successions/{wrong['transfer_id']}/revoke", OTHER, "administrator", reason="选错了")
    assert issuer(service) == EAST
    ask("/successions", OTHER, "administrator", **way(EAST, NEW), reason="合并")
    assert issuer(service) == NEW


def test_only_mergers_that_ask_to_hand_over_are_published_in_order(ask, service):
    def merge(old, new, **extra):
        body = {**way(old, new), "reason": "合并", **extra}
        return ask("/successions", OTHER, "administrator", **body).json

    wrong = merge(EAST, WEST, hands_over=True)
    ask(f"/successions/{wrong['transfer_id']}/revoke", OTHER, "administrator", reason="选错了")
    merge(EAST, NEW, hands_over=True)
    assert merge(ROOT, NEW, hands_over=True)["type"].endswith("cannot-hand-over")
    assert (wrong["hands_over"], merge(WEST, NEW)["hands_over"]) == (True, False)
    rows = service.store.database["custody"].find()
    events = [event["data"] for row in rows for event in unpack_events(row.get("outbox", ()))]
    assert {data["revision"]: data["successor_id"] for data in events} == {1: WEST, 2: None, 3: NEW}
