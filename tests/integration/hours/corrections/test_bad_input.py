"""Invalid back-entries and correction requests are refused and write nothing.

A back-entry records hours afterwards for a volunteer who did not check in. ``office_api.file``
files one as an organiser. ``request_correction`` asks as the volunteer to have hours corrected,
and ``check`` records an organiser's finding on that request. ``more`` overrides fields of a
valid body. The shift lasts from 09:00 to 12:00, and the time is 18:00 on that day.
"""

from typing import Any

import pytest

from tests.integration.hours.access_matrix.callers import TOWN
from tests.integration.hours.corrections.requests import check, request_correction
from tests.integration.hours.office_api import ACTIVITY, SHIFT, OfficeApi
from tests.unit.hours.attendances import at

NINE, TEN, NOON = (at(clock).isoformat() for clock in ("09:00", "10:00", "12:00"))


@pytest.mark.parametrize(
    ("more", "status", "problem_type", "field"),
    [
        ({"check_in_at": NOON, "check_out_at": NINE}, 422, "interval-backwards", "check_out_at"),
        ({"check_in_at": NINE, "check_out_at": NINE}, 422, "interval-backwards", "check_out_at"),
        ({"check_in_at": at("08:44").isoformat()}, 409, "interval-outside", "check_in_at"),
        ({"check_out_at": at("12:01").isoformat()}, 409, "interval-outside", "check_out_at"),
        (
            {"check_in_at": at("08:45").isoformat(), "check_out_at": NOON},
            409,
            "interval-too-long",
            "check_out_at",
        ),
        ({"check_out_at": at("12:00", 365_000).isoformat()}, 422, None, "check_out_at"),
        ({"check_out_at": at("18:30").isoformat()}, 422, "interval-ahead", "check_out_at"),
        ({"check_in_at": "2026-05-03T09:30:00"}, 422, None, "check_in_at"),
        ({"check_in_at": -90}, 422, None, "check_in_at"),
        ({"check_in_at": "1026-05-03T09:30:00+08:00"}, 422, None, "check_in_at"),
        ({"minutes": 90.5}, 422, None, "minutes"),
        ({"shift_id": "9" * 24}, 404, "no-such-shift", "shift_id"),
        ({"shift_id": ACTIVITY}, 404, "no-such-shift", "shift_id"),
        ({"shift_id": {"$ne": None}}, 422, None, "shift_id"),
        ({"volunteer_id": "9" * 24}, 404, "no-such-volunteer", "volunteer_id"),
        ({"reason": " "}, 422, None, "reason"),
        ({"reason": None}, 422, None, "reason"),
        ({"reason": "长" * 501}, 422, None, "reason"),
        ({"role": ["陪伴"]}, 422, None, "role"),
    ],
)
def test_invalid_back_entry_is_refused_with_the_field(
    office_api: OfficeApi, more: dict[str, Any], status: int, problem_type: str | None, field: str
) -> None:
    response = office_api.file(**more)
    assert response.status_code == status, response.json
    assert problem_type is None or response.json["type"] == f"/problems/{problem_type}"
    assert response.json["errors"][0]["field"] == field
    assert office_api.service.database["back_entries"].count_documents({}) == 0


@pytest.mark.parametrize(
    ("more", "status"),
    [
        ({"check_in_at": NOON, "check_out_at": NINE}, 422),
        ({"check_in_at": at("08:44").isoformat()}, 409),
        ({"check_in_at": at("08:45").isoformat()}, 409),
        ({"check_out_at": at("18:30").isoformat()}, 422),
        ({"shift_id": "x"}, 422),
        ({"shift_id": None, "journal_id": "9" * 24 + "-000"}, 404),
        ({"shift_id": None, "journal_id": "page:record:0:000000000001"}, 404),
        ({"shift_id": None, "journal_id": "x" * 41}, 422),
        ({"shift_id": None, "journal_id": {"$gt": ""}}, 422),
        ({"text": ""}, 422),
        ({"text": "a\x00b"}, 422),
        ({"minutes": -5}, 422),
    ],
)
def test_invalid_correction_request_is_refused(
    office_api: OfficeApi, more: dict[str, Any], status: int
) -> None:
    response = request_correction(office_api, **{"shift_id": SHIFT, **more})
    assert response.status_code in (status, 400), response.json
    assert response.content_type == "application/problem+json"
    assert office_api.service.database["corrections"].count_documents({}) == 0


@pytest.mark.parametrize(
    ("body", "field"),
    [
        ({"decision": "maybe", "reason": "原因"}, "decision"),
        ({"decision": "accept"}, "reason"),
        ({"decision": "accept", "reason": "原因", "check_in_at": NOON}, "check_out_at"),
        ({"decision": "accept", "reason": "原因", "check_out_at": "soon"}, "check_out_at"),
    ],
)
def test_invalid_decision_is_refused_with_the_field(
    office_api: OfficeApi, body: Any, field: str
) -> None:
    correction_id = request_correction(office_api, shift_id=SHIFT).json["correction_id"]
    check(office_api, correction_id)
    response = office_api.request(
        "POST", f"corrections/{correction_id}/decide", body, by=office_api.approver
    )
    assert (response.status_code, response.json["errors"][0]["field"]) == (422, field)
    assert not office_api.service.journals()
    assert (
        office_api.request("GET", f"corrections/{correction_id}", by=office_api.volunteer).json[
            "status"
        ]
        == "checked"
    )


def test_check_requires_a_finding_and_approval_the_full_digest(office_api: OfficeApi) -> None:
    correction_id = request_correction(office_api, shift_id=SHIFT).json["correction_id"]
    assert check(office_api, correction_id, "").status_code == 422
    entry = office_api.file_with_proof()
    assert office_api.approve(entry, proof_sha256="abc").status_code == 422
    assert office_api.approve(entry, proof_sha256="f" * 64).status_code == 412
    assert not office_api.service.journals()


@pytest.mark.parametrize("path", ["back-entries", "corrections"])
@pytest.mark.parametrize("key", ["x", "$where", "..%2F..", "%00", "汉字", "9" * 24])
def test_malformed_ids_return_404(office_api: OfficeApi, path: str, key: str) -> None:
    for step, body in (("", None), ("/proof", None)):
        response = office_api.request("GET", f"{path}/{key}{step}", body, by=office_api.approver)
        assert response.status_code == 404
    assert (
        office_api.request("POST", f"{path}/{key}/withdraw", by=office_api.filer).status_code == 404
    )
    assert office_api.upload_proof(key, collection=path).status_code == 404


@pytest.mark.parametrize(
    ("query", "field"),
    [
        ("cursor=x", "cursor"),
        ("cursor=WzEsIDJd", "cursor"),
        ("limit=0", "limit"),
        ("status=open", "status"),
        ("organisation_id=x", "organisation_id"),
        ("organisation_id=" + "9" * 24, "organisation_id"),
        ("waiting=perhaps", "waiting"),
        ("organisation_id[$ne]=x", "organisation_id[$ne]"),
    ],
)
@pytest.mark.parametrize("path", ["back-entries", "corrections"])
def test_invalid_list_filter_is_refused_with_the_field(
    office_api: OfficeApi, path: str, query: str, field: str
) -> None:
    response = office_api.request("GET", f"{path}?{query}", by=office_api.approver)
    assert response.status_code in (422, 404), response.json
    assert response.json["errors"][0]["field"] == field


def test_list_without_matches_is_empty(office_api: OfficeApi) -> None:
    path = f"back-entries?organisation_id={TOWN}&status=approved"
    assert office_api.request("GET", path, by=office_api.filer).json == {
        "items": [],
        "next_cursor": None,
    }
