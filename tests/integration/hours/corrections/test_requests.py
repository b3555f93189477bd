"""Correction requests are filed, checked by one person and decided by another.

Order 67 of 2021: volunteers may request a correction (article 12), which the recording organisation
checks and makes (article 13).

By default VOLUNTEER requests 09:00 to 12:00 (``request_correction``), the organiser CHECKER
checks the facts (``check``) and the coordinator APPROVER accepts (``decide``); ``accepted`` does
all three. FILER is in charge of the activity. ``credit_attendance`` credits 10:00 to 11:00. A
back-entry records hours afterwards for a volunteer who did not check in. ``problem`` returns a
response's (status, problem type).
"""

from concurrent.futures import ThreadPoolExecutor
from typing import Any

import pytest

from shared.contracts.volunteers import VolunteerRegistered
from tests.integration.hours.access_matrix.callers import PATH, TOWN, VOLUNTEER
from tests.integration.hours.corrections.requests import (
    accepted,
    check,
    credit_attendance,
    decide,
    outbox_events,
    request_correction,
)
from tests.integration.hours.office_api import (
    APPROVER,
    CHECKER,
    COORDINATOR,
    FILER,
    ORGANISER,
    PNG,
    SHIFT,
    OfficeApi,
    replicate_activity,
)
from tests.integration.hours.service import person
from tests.unit.hours.attendances import at


def problem(response: Any) -> tuple[int, str]:
    return response.status_code, response.json["type"].removeprefix("/problems/")


def test_order_67_articles_12_and_13_each_step_publishes_an_event(office_api: OfficeApi) -> None:
    line = credit_attendance(office_api)
    correction_id = request_correction(office_api, journal_id=line).json["correction_id"]
    check(office_api, correction_id)
    response = decide(office_api, correction_id)
    assert (response.status_code, response.json["status"]) == (200, "accepted")
    kinds = [(kind, data["volunteer_id"]) for kind, data in outbox_events(office_api)]
    assert kinds == [
        ("correction_filed", VOLUNTEER),
        ("correction_requested", FILER),
        ("correction_checked", VOLUNTEER),
        ("correction_accepted", VOLUNTEER),
        ("correction_decided", VOLUNTEER),
    ]


def test_a_person_in_charge_who_keeps_only_a_role_elsewhere_is_not_asked_to_check(
    office_api: OfficeApi,
) -> None:
    roles = [{"role": "organiser", "organisation_id": "5" * 24}]
    ended = [{"id": TOWN, "until": "2026-05-01T00:00:00.000+00:00"}]
    leaver = person(FILER, PATH, roles=roles, ended_roles=ended, revision=2)
    office_api.service.replicate(VolunteerRegistered, leaver)
    request_correction(office_api, journal_id=credit_attendance(office_api))
    assert [kind for kind, _ in outbox_events(office_api)] == ["correction_filed"]


def test_accepted_request_asks_the_activities_service_to_correct_the_attendance(
    office_api: OfficeApi,
) -> None:
    line = credit_attendance(office_api)
    request = accepted(office_api, journal_id=line)
    [data] = [data for kind, data in outbox_events(office_api) if kind == "correction_accepted"]
    assert data["attendance_id"] == line.rpartition("-")[0]
    assert (data["correction_id"], data["decided_by"]) == (request["correction_id"], APPROVER)
    assert (data["check_in_at"], data["check_out_at"]) == (
        "2026-05-03T01:00:00+00:00",
        "2026-05-03T04:00:00+00:00",
    )
    assert "back_entry_id" not in request
    assert office_api.service.minutes(VOLUNTEER) == 60, (
        "hours change only when the corrected attendance arrives"
    )


def test_accepted_request_without_an_attendance_becomes_a_back_entry(office_api: OfficeApi) -> None:
    request = accepted(office_api, shift_id=SHIFT)
    [journal] = office_api.service.journals()
    assert journal["attendance_id"] == request["back_entry_id"]
    assert journal["role"] == "敬老院陪伴", "defaults to the activity's title"
    evidence = journal["evidence"]
    assert (evidence["filed_by"], evidence["approved_by"]) == (CHECKER, APPROVER)
    assert office_api.service.minutes(VOLUNTEER) == 180
    path = f"back-entries/{request['back_entry_id']}"
    entry = office_api.request("GET", path, by=office_api.filer).json
    assert entry["correction_id"] == request["correction_id"]
    assert entry["proof"]["sha256"] == evidence["proof_sha256"]
    proof = office_api.request("GET", f"{path}/proof", by=office_api.filer)
    assert (proof.text, proof.mimetype) == ("名单上有她的签名", "text/plain")
    assert proof.headers["Content-Disposition"].startswith("attachment")
    assert not [kind for kind, _ in outbox_events(office_api) if kind == "correction_accepted"]
    office_api.service.verify_ledger()


def test_request_file_becomes_the_back_entrys_proof(office_api: OfficeApi) -> None:
    correction_id = request_correction(office_api, shift_id=SHIFT).json["correction_id"]
    sent = office_api.upload_proof(
        correction_id, PNG, "me.png", "image/png", by=office_api.volunteer, collection="corrections"
    )
    assert sent.json["proof"]["kind"] == "image/png"
    assert (
        office_api.request("GET", f"corrections/{correction_id}/proof", by=office_api.checker).data
        == PNG
    )
    check(office_api, correction_id)
    entry = decide(office_api, correction_id).json["back_entry_id"]
    assert office_api.request("GET", f"back-entries/{entry}/proof", by=office_api.filer).data == PNG


def test_accepted_request_replaces_an_existing_back_entry(office_api: OfficeApi) -> None:
    key = office_api.file_with_proof()
    office_api.approve(key)
    request = accepted(office_api, journal_id=f"{key}-000")
    assert office_api.service.minutes(VOLUNTEER) == 180
    kinds = [
        (journal["attendance_id"], journal["kind"]) for journal in office_api.service.journals()
    ]
    new = request["back_entry_id"]
    assert sorted(kinds) == sorted([(key, "credit"), (key, "reversal"), (new, "credit")])
    own = office_api.request("GET", "hours/me", by=office_api.volunteer).json
    assert (own["back_minutes"], own["attendances"]) == (180, 1)
    office_api.service.verify_ledger()


def test_accepted_request_restores_reversed_hours(office_api: OfficeApi) -> None:
    line = credit_attendance(office_api)
    reverse = f"journals/{line}/reverse"
    assert (
        office_api.request(
            "POST", reverse, {"reason": "不在场"}, by=office_api.approver
        ).status_code
        == 201
    )
    same = {"check_in_at": at("10:00").isoformat(), "check_out_at": at("11:00").isoformat()}
    request = accepted(office_api, journal_id=line, **same)
    assert request["back_entry_id"]
    assert office_api.service.minutes(VOLUNTEER) == 60
    office_api.service.verify_ledger()


def test_approver_can_accept_different_times(office_api: OfficeApi) -> None:
    correction_id = request_correction(office_api, shift_id=SHIFT).json["correction_id"]
    check(office_api, correction_id)
    response = decide(office_api, correction_id, check_out_at=at("10:00").isoformat())
    assert response.json["check_out_at"] == "2026-05-03T02:00:00.000+00:00"
    assert office_api.service.minutes(VOLUNTEER) == 60
    late = decide(office_api, correction_id)
    assert problem(late) == (409, "settled")


def test_declined_request_changes_nothing_and_can_be_refiled(
    office_api: OfficeApi,
) -> None:
    correction_id = request_correction(office_api, shift_id=SHIFT).json["correction_id"]
    check(office_api, correction_id, "名单上没有她")
    assert decide(office_api, correction_id, "decline").json["status"] == "declined"
    assert outbox_events(office_api)[-1][1]["verdict"] == "declined"
    assert not office_api.service.journals()
    assert request_correction(office_api, shift_id=SHIFT).json["correction_id"] != correction_id


@pytest.mark.parametrize(
    ("who", "grants", "problem_"),
    [
        (CHECKER, [*ORGANISER, *COORDINATOR], "needs-second-person"),
        (VOLUNTEER, COORDINATOR, "own-hours"),
        (APPROVER, ORGANISER, "role-missing"),
        (APPROVER, [("coordinator", "/x/")], "out-of-scope"),
    ],
)
def test_checker_owner_and_unauthorised_staff_cannot_decide(
    office_api: OfficeApi, who: str, grants: list[tuple[str, str]], problem_: str
) -> None:
    correction_id = request_correction(office_api, shift_id=SHIFT).json["correction_id"]
    check(office_api, correction_id)
    assert problem(decide(office_api, correction_id, by=office_api.headers_for(who, *grants))) == (
        403,
        problem_,
    )
    assert not office_api.service.journals()


def test_owner_cannot_check_and_decision_requires_a_check(office_api: OfficeApi) -> None:
    correction_id = request_correction(office_api, shift_id=SHIFT).json["correction_id"]
    assert problem(
        check(office_api, correction_id, by=office_api.headers_for(VOLUNTEER, *ORGANISER))
    ) == (
        403,
        "own-hours",
    )
    assert problem(decide(office_api, correction_id)) == (409, "not-checked-yet")
    assert check(office_api, correction_id).status_code == 200
    assert problem(check(office_api, correction_id)) == (409, "settled")


def test_request_must_name_either_an_own_entry_or_a_shift(office_api: OfficeApi) -> None:
    line = credit_attendance(office_api)
    other = office_api.headers_for("9" * 24)
    assert problem(request_correction(office_api, journal_id=line, by=other)) == (
        404,
        "no-such-journal",
    )
    assert problem(request_correction(office_api, shift_id=SHIFT)) == (409, "something-stands")
    assert problem(request_correction(office_api, shift_id="9" * 24)) == (404, "no-such-shift")
    assert problem(request_correction(office_api)) == (422, "either-line-or-shift")
    assert problem(request_correction(office_api, shift_id=SHIFT, journal_id=line)) == (
        422,
        "either-line-or-shift",
    )
    same = {"check_in_at": at("10:00").isoformat(), "check_out_at": at("11:00").isoformat()}
    assert problem(request_correction(office_api, journal_id=line, **same)) == (
        409,
        "nothing-to-correct",
    )


def test_volunteer_has_one_open_request_per_shift(office_api: OfficeApi) -> None:
    with ThreadPoolExecutor(6) as threads:
        responses = list(
            threads.map(lambda _: request_correction(office_api, shift_id=SHIFT).json, range(6))
        )
    [key] = {response["correction_id"] for response in responses}
    other = {"check_out_at": at("11:00").isoformat()}
    assert problem(request_correction(office_api, shift_id=SHIFT, **other)) == (
        409,
        "correction-waits",
    )
    withdraw = f"corrections/{key}/withdraw"
    assert problem(office_api.request("POST", withdraw, by=office_api.checker))[0] == 403
    assert (
        office_api.request("POST", withdraw, by=office_api.volunteer).json["status"] == "withdrawn"
    )
    assert request_correction(office_api, shift_id=SHIFT, **other).status_code == 201
    assert problem(check(office_api, key)) == (409, "settled")


def test_pending_back_entry_blocks_accepting_a_request(office_api: OfficeApi) -> None:
    office_api.file_with_proof(
        check_in_at=at("09:00").isoformat(), check_out_at=at("12:00").isoformat()
    )
    correction_id = request_correction(office_api, shift_id=SHIFT).json["correction_id"]
    check(office_api, correction_id)
    assert problem(decide(office_api, correction_id)) == (409, "back-entry-waits")
    assert (
        office_api.request("GET", f"corrections/{correction_id}", by=office_api.volunteer).json[
            "status"
        ]
        == "checked"
    )


def test_concurrent_decisions_credit_once(office_api: OfficeApi) -> None:
    correction_id = request_correction(office_api, shift_id=SHIFT).json["correction_id"]
    check(office_api, correction_id)
    with ThreadPoolExecutor(6) as threads:
        statuses = sorted(
            threads.map(lambda _: decide(office_api, correction_id).status_code, range(6))
        )
    assert statuses == [200] + [409] * 5
    assert office_api.service.minutes(VOLUNTEER) == 180
    office_api.service.verify_ledger()


def test_owner_checker_and_approver_each_see_their_list(office_api: OfficeApi) -> None:
    correction_id = request_correction(office_api, shift_id=SHIFT).json["correction_id"]
    own = office_api.request("GET", "corrections/me", by=office_api.volunteer).json["items"]
    assert [item["correction_id"] for item in own] == [correction_id]
    open_ = office_api.request("GET", "corrections?status=filed", by=office_api.checker).json[
        "items"
    ]
    assert [item["names"][VOLUNTEER] for item in open_] == ["王秀英"]
    waiting = "corrections?waiting=true"
    assert office_api.request("GET", waiting, by=office_api.approver).json["items"] == []
    check(office_api, correction_id)
    assert len(office_api.request("GET", waiting, by=office_api.approver).json["items"]) == 1
    both = office_api.headers_for(CHECKER, *COORDINATOR)
    assert office_api.request("GET", waiting, by=both).json["items"] == []
    assert office_api.request("GET", "corrections", by=office_api.volunteer).status_code == 403


def test_request_for_a_running_shift_is_refused(office_api: OfficeApi) -> None:
    replicate_activity(office_api.service, status="published", revision=2)
    office_api.service.clock.now = at("10:00")
    assert problem(request_correction(office_api, shift_id=SHIFT)) == (409, "not-ended-yet")
