"""Transfers and successions change which organisation certifies recorded hours.

A transfer moves one volunteer's record to another organisation. A succession names the
organisation that takes over all records of a merged one, as notice 民发〔2015〕149号 requires.

EAST, WEST and NEW are organisations under ROOT. ``post(path, who, role, **body)`` calls the API;
OTHER usually acts as staff. ``issuer(service, recorder)`` returns the organisation that
certifies VOLUNTEER's hours recorded by ``recorder``, by default EAST.
"""

from concurrent.futures import ThreadPoolExecutor
from threading import Barrier
from typing import Any

import pytest
from flask.testing import FlaskClient

from services.hours.benefits.certificates.operations.issuers import find_certifier
from services.hours.oversight.organisation_transfers.cases.mergers import MERGERS
from services.hours.oversight.organisation_transfers.domain import InACircle
from shared.cases import CaseRepository
from shared.contracts import volunteers
from shared.security.auth import Grant, Identity
from shared.storage.outbox import unpack_events
from tests.integration.hours.access_matrix.callers import OTHER, VOLUNTEER
from tests.integration.hours.service import HoursService, organisation

ROOT, EAST, WEST, NEW = (char * 24 for char in "1234")


@pytest.fixture
def post(service: HoursService, api: FlaskClient, bearer: Any) -> Any:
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


def between(start: str, end: str) -> dict[str, str]:
    return {"from_organisation_id": start, "to_organisation_id": end}


def issuer(service: HoursService, recorder: str = EAST, who: str = VOLUNTEER) -> str:
    custodian_id = service.store.custody.custodian(who, recorder)
    return str(find_certifier(custodian_id, store=service.store)["_id"])


def test_accepted_transfer_changes_the_issuer_for_that_volunteer_only(
    post: Any, service: HoursService
) -> None:
    transfer = post("/transfers", VOLUNTEER, **between(EAST, WEST)).json["transfer_id"]
    assert issuer(service) == EAST, "not before it is accepted"
    response = post(
        f"/transfers/{transfer}/decide", OTHER, "coordinator", verdict="accepted", reason="欢迎"
    )
    assert response.json["status"] == "accepted"
    assert issuer(service) == WEST
    assert issuer(service, who=OTHER) == EAST, "other volunteers are unaffected"
    [row] = service.database["custody"].find()
    assert [event["type"] for event in row["outbox"]] == ["hours.transfer_decided"]


def test_declined_or_withdrawn_transfer_keeps_the_issuer(post: Any, service: HoursService) -> None:
    first = post("/transfers", VOLUNTEER, **between(EAST, WEST)).json["transfer_id"]
    assert post("/transfers", VOLUNTEER, **between(EAST, NEW)).status_code == 409, "one at a time"
    assert post(f"/transfers/{first}/withdraw", VOLUNTEER).json["status"] == "withdrawn"
    second = post("/transfers", VOLUNTEER, **between(EAST, NEW)).json["transfer_id"]
    declined = {"verdict": "declined", "reason": "请先注册"}
    post(f"/transfers/{second}/decide", OTHER, "coordinator", **declined)
    assert post(f"/transfers/{second}/decide", OTHER, "coordinator", **declined).status_code == 409
    assert issuer(service) == EAST


def test_mzbf_2015_149_the_successor_certifies(post: Any, service: HoursService) -> None:
    for start, end in ((EAST, WEST), (WEST, NEW)):
        body = {**between(start, end), "reason": "合并"}
        assert post("/successions", OTHER, "coordinator", **body).status_code == 403
        assert post("/successions", OTHER, "administrator", **body).status_code == 201
    assert issuer(service) == NEW
    circle = post("/successions", OTHER, "administrator", **between(NEW, EAST), reason="合并")
    assert circle.json["type"].endswith("in-a-circle")
    again = post("/successions", OTHER, "administrator", **between(EAST, NEW), reason="合并")
    assert again.json["type"].endswith("has-successor")


@pytest.mark.parametrize(
    ("earlier", "at_once"),
    [([], [(EAST, WEST), (WEST, EAST)]), ([(EAST, WEST)], [(WEST, NEW), (NEW, EAST)])],
)
def test_two_mergers_at_once_cannot_form_a_circle(post, service, monkeypatch, earlier, at_once):
    for start, end in earlier:
        post("/successions", OTHER, "administrator", **between(start, end), reason="合并")
    context = service.context
    administrator = Identity(OTHER, "", (Grant("administrator", f"/{ROOT}/"),))
    read_successors = context.store.custody.successors
    both_have_looked = Barrier(2, timeout=20)
    waiting_sessions = []

    def read_then_wait(session):
        successors = read_successors(session)
        if len(waiting_sessions) < 2:  # a retry does not wait
            waiting_sessions.append(session)
            both_have_looked.wait()
        return successors

    def attempt(pair):
        values = {"from_id": pair[0], "to_id": pair[1], "decision": {"reason": "合并"}}
        try:
            return CaseRepository(MERGERS, context).create(values, by=administrator)["status"]
        except InACircle:
            return "refused"

    monkeypatch.setattr(context.store.custody, "successors", read_then_wait)
    with ThreadPoolExecutor(2) as pool:
        assert sorted(pool.map(attempt, at_once)) == ["accepted", "refused"]


def test_invalid_destinations_and_deciding_own_transfer_are_refused(
    post: Any, service: HoursService
) -> None:
    assert post("/transfers", VOLUNTEER, **between(EAST, EAST)).status_code == 422
    assert post("/transfers", VOLUNTEER, **between(EAST, "9" * 24)).status_code == 404
    closed = organisation("西门街道", f"/{ROOT}/{WEST}/", revision=2, status="closed")
    service.replicate(volunteers.OrganisationChanged, closed)
    assert (
        post("/transfers", VOLUNTEER, **between(EAST, WEST))
        .json["type"]
        .endswith("receiver-closed")
    )
    own = post("/transfers", OTHER, **between(EAST, NEW)).json["transfer_id"]
    response = post(
        f"/transfers/{own}/decide", OTHER, "coordinator", verdict="accepted", reason="欢迎"
    )
    assert response.json["type"].endswith("own-transfer")


@pytest.mark.parametrize(
    ("moves", "keepers"),
    [
        ([(WEST, EAST)], (EAST, EAST)),
        ([(EAST, EAST)], (EAST, WEST)),
        ([(WEST, NEW)], (NEW, NEW)),
        ([(WEST, EAST), (EAST, WEST)], (WEST, WEST)),
    ],
)
def test_transferred_record_can_be_transferred_back_or_onward(
    post, service, moves, keepers
) -> None:
    """``moves`` are the (from, to) transfers after a first one from EAST to WEST.

    ``keepers`` are the final issuers for the hours recorded by (EAST, WEST).
    """
    for start, end in [(EAST, WEST), *moves]:
        service.clock.advance(days=1)
        transfer_id = post("/transfers", VOLUNTEER, **between(start, end)).json["transfer_id"]
        post(
            f"/transfers/{transfer_id}/decide",
            OTHER,
            "coordinator",
            verdict="accepted",
            reason="欢迎",
        )
    assert (issuer(service, EAST), issuer(service, WEST)) == keepers


def test_a_wrong_successor_is_revoked_and_replaced(post: Any, service: HoursService) -> None:
    wrong = post("/successions", OTHER, "administrator", **between(EAST, WEST), reason="合并").json
    post(f"/successions/{wrong['transfer_id']}/revoke", OTHER, "administrator", reason="选错了")
    assert issuer(service) == EAST
    post("/successions", OTHER, "administrator", **between(EAST, NEW), reason="合并")
    assert issuer(service) == NEW


def test_only_successions_with_a_handover_publish_numbered_events(post, service):
    def merge(old, new, **extra):
        body = {**between(old, new), "reason": "合并", **extra}
        return post("/successions", OTHER, "administrator", **body).json

    wrong = merge(EAST, WEST, hands_over=True)
    post(f"/successions/{wrong['transfer_id']}/revoke", OTHER, "administrator", reason="选错了")
    merge(EAST, NEW, hands_over=True)
    assert merge(ROOT, NEW, hands_over=True)["type"].endswith("cannot-hand-over")
    assert (wrong["hands_over"], merge(WEST, NEW)["hands_over"]) == (True, False)
    rows = service.store.database["custody"].find()
    events = [event["data"] for row in rows for event in unpack_events(row.get("outbox", ()))]
    assert {data["revision"]: data["successor_id"] for data in events} == {1: WEST, 2: None, 3: NEW}
