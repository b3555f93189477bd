"""Back-entries are filed with a proof, approved by a second person and reported separately.

A back-entry records hours afterwards for a volunteer who did not check in. ``office_api.file()``
files 09:30 to 11:00 of a 09:00 to 12:00 shift for VOLUNTEER, as FILER, a town organiser.
``office_api.approve`` acts as APPROVER, a county coordinator; ``office_api.checker`` is another
organiser. ``problem`` returns a response's (status, problem type). ``verify_ledger()`` asserts that
every account equals the sum of its journals (ledger entries).
"""

from concurrent.futures import ThreadPoolExecutor
from typing import Any

import pytest

from services.hours.oversight.corrections.domain.back_entries import Presence
from services.hours.oversight.corrections.domain.refusals import BackEntryOff
from services.hours.oversight.corrections.operations.single_entries import (
    approve_back_entry,
    file_back_entry,
)
from shared.contracts.catalogue import CONTRACTS
from shared.contracts.envelope import format_instant
from shared.contracts.volunteers_imports import EarlierHoursDecided
from shared.messaging.batch import process_events
from shared.messaging.outcomes import Done
from shared.security.auth import Grant, Identity
from shared.storage.outbox import unpack_events
from tests.integration.hours.access_matrix.callers import PATH, TOWN, VOLUNTEER
from tests.integration.hours.office_api import (
    APPROVER,
    COORDINATOR,
    FILER,
    ORGANISER,
    PNG,
    SHIFT,
    OfficeApi,
    replicate_activity,
)
from tests.support.contexts import make_context
from tests.unit.hours.attendances import ZONE, at, attendance
from tests.unit.registers import sample_events


def problem(response: Any) -> tuple[int, str]:
    return response.status_code, response.json["type"].removeprefix("/problems/")


def test_approved_back_entry_is_credited_with_its_filer_and_approver(office_api: OfficeApi) -> None:
    filed = office_api.file()
    assert (filed.status_code, filed.json["status"]) == (201, "filed")
    back_entry_id = filed.json["back_entry_id"]
    proven = office_api.upload_proof(back_entry_id)
    assert proven.json["proof"]["kind"] == "application/pdf"
    assert not office_api.service.journals()
    approved = office_api.approve(back_entry_id, proof_sha256=proven.json["proof"]["sha256"])
    assert (approved.status_code, approved.json["status"]) == (200, "approved")
    assert approved.json["names"] == {VOLUNTEER: "王秀英", FILER: "李主任", APPROVER: "陈书记"}
    [journal] = office_api.service.journals()
    assert (journal["_id"], journal["checked_in_by"]) == (f"{back_entry_id}-000", "back_entry")
    assert journal["evidence"] == {
        "back_entry_id": back_entry_id,
        "filed_by": FILER,
        "filed_number": "V111111",
        "approved_by": APPROVER,
        "approved_number": "V222222",
        "proof_sha256": proven.json["proof"]["sha256"],
    }
    [event] = office_api.service.events("hours_credited")
    assert event["data"]["minutes"] == 90
    assert event["data"]["explanation"] == {
        "zh": "09:00–12:00 的场次，补录 09:30–11:00，计 90 分钟；由 V111111 补录，V222222 批准",
        "en": "Attended 09:30–11:00 (shift 09:00–12:00), 90 minutes credited; "
        "back-entered by V111111, approved by V222222",
    }
    office_api.service.verify_ledger()


def test_back_entered_minutes_are_reported_separately(office_api: OfficeApi) -> None:
    location: Any = {"volunteer_id": VOLUNTEER, "organisation_id": TOWN, "organisation_path": PATH}
    office_api.service.credit(attendance("14:00", "15:00", ("14:00", "15:00"), **location))
    key = office_api.file_with_proof()
    office_api.approve(key)
    own = office_api.request("GET", "hours/me", by=office_api.volunteer).json
    assert (own["minutes"], own["back_minutes"], own["attendances"]) == (150, 90, 2)
    for by in ("month", "organisation"):
        path = f"hours/totals?from=2026-05&to=2026-05&by={by}"
        totals = office_api.request("GET", path, by=office_api.filer).json
        assert (totals["total"]["minutes"], totals["total"]["back_minutes"]) == (150, 90)
    lines = office_api.request("GET", "hours/me/statement", by=office_api.volunteer).json["items"]
    assert [line["back_entry"] and line["back_entry"]["back_entry_id"] for line in lines] == [
        None,
        key,
    ]
    journal = f"journals/{key}-000/reverse"
    assert (
        office_api.request(
            "POST", journal, {"reason": "不在场"}, by=office_api.approver
        ).status_code
        == 201
    )
    own = office_api.request("GET", "hours/me", by=office_api.volunteer).json
    assert (own["minutes"], own["back_minutes"]) == (60, 0)
    office_api.service.verify_ledger()
    again = office_api.file()
    assert again.json["back_entry_id"] != key, "a reversed back-entry can be filed again"


def test_overlap_with_checked_in_hours_counts_once(office_api: OfficeApi) -> None:
    """09:30-11:00 and 10:00-12:00 cover 150 minutes. The earlier start gets the shared hour."""
    location: Any = {"volunteer_id": VOLUNTEER, "organisation_id": TOWN, "organisation_path": PATH}
    times = ("09:00", "12:00")
    office_api.service.credit(attendance("10:00", "12:00", times, shift_id=SHIFT, **location))
    office_api.approve(office_api.file_with_proof())
    assert office_api.service.minutes(VOLUNTEER) == 150
    own = office_api.request("GET", "hours/me", by=office_api.volunteer).json
    assert (own["back_minutes"], own["attendances"]) == (90, 1)
    office_api.service.verify_ledger()


@pytest.mark.parametrize(
    ("who", "grants", "expected_problem"),
    [
        (FILER, [*ORGANISER, *COORDINATOR], (403, "needs-second-person")),
        (VOLUNTEER, COORDINATOR, (403, "own-hours")),
        (APPROVER, ORGANISER, (403, "role-missing")),
        (APPROVER, [("coordinator", "/elsewhere/")], (403, "out-of-scope")),
    ],
)
def test_unauthorised_callers_cannot_approve_or_decline(
    office_api: OfficeApi,
    who: str,
    grants: list[tuple[str, str]],
    expected_problem: tuple[int, str],
) -> None:
    key = office_api.file_with_proof()
    by = office_api.headers_for(who, *grants)
    assert problem(office_api.approve(key, by=by)) == expected_problem
    if expected_problem[1] != "role-missing":
        body = {"reason": "不对"}
        assert (
            problem(office_api.request("POST", f"back-entries/{key}/decline", body, by=by))
            == expected_problem
        )
    assert not office_api.service.journals()


def test_filer_cannot_enter_own_hours(office_api: OfficeApi) -> None:
    by = office_api.headers_for(FILER, *ORGANISER, *COORDINATOR)
    assert problem(office_api.file(by=by, volunteer_id=FILER)) == (403, "own-hours")


def test_approval_requires_the_current_proof(office_api: OfficeApi) -> None:
    back_entry_id = office_api.file().json["back_entry_id"]
    assert problem(office_api.approve(back_entry_id)) == (409, "proof-missing")
    seen = office_api.upload_proof(back_entry_id).json["proof"]["sha256"]
    office_api.upload_proof(back_entry_id, PNG, "photo.png", "image/png")
    assert problem(office_api.approve(back_entry_id, proof_sha256=seen)) == (412, "changed")
    assert office_api.approve(back_entry_id).status_code == 200
    assert problem(office_api.upload_proof(back_entry_id)) == (409, "settled")


def test_concurrent_approvals_credit_once(office_api: OfficeApi) -> None:
    key = office_api.file_with_proof()
    with ThreadPoolExecutor(6) as threads:
        statuses = sorted(threads.map(lambda _: office_api.approve(key).status_code, range(6)))
    assert statuses == [200] + [409] * 5
    assert len(office_api.service.journals()) == 1
    office_api.service.verify_ledger()


def test_duplicate_filing_returns_the_existing_back_entry(office_api: OfficeApi) -> None:
    first = office_api.file().json
    assert office_api.file().json["back_entry_id"] == first["back_entry_id"]
    with ThreadPoolExecutor(6) as threads:
        other: Any = {"check_out_at": at("11:30").isoformat()}
        keys = set(threads.map(lambda _: office_api.file(**other).json["back_entry_id"], range(6)))
    assert len(keys) == 1
    back_entry_id = first["back_entry_id"]
    office_api.upload_proof(back_entry_id)
    office_api.approve(back_entry_id)
    assert office_api.file().json["status"] == "approved"


@pytest.mark.parametrize("step", ["decline", "withdraw"])
def test_declined_or_withdrawn_back_entry_is_not_credited_and_can_be_refiled(
    office_api: OfficeApi, step: str
) -> None:
    key = office_api.file_with_proof()
    by = office_api.approver if step == "decline" else office_api.filer
    body = {"reason": "签名不清"} if step == "decline" else None
    assert office_api.request("POST", f"back-entries/{key}/{step}", body, by=by).status_code == 200
    assert problem(office_api.approve(key)) == (409, "settled")
    assert office_api.file().json["back_entry_id"] != key
    assert not office_api.service.journals()


def test_filer_is_notified_of_the_reason_for_declining(office_api: OfficeApi) -> None:
    key = office_api.file_with_proof()
    office_api.request(
        "POST", f"back-entries/{key}/decline", {"reason": "签名不清"}, by=office_api.approver
    )
    stored = office_api.service.database["back_entries"].find_one({"_id": key}) or {}
    [event] = unpack_events(stored["outbox"])
    assert (event["type"], event["data"]["reason"]) == ("hours.back_entry_declined", "签名不清")
    assert event["data"]["volunteer_id"] == stored["filed_by"]
    assert "line_count" not in event["data"], "that message sends her to a sheet"
    assert CONTRACTS[event["type"]].fault(event["data"]) is None


def test_only_the_filer_withdraws(office_api: OfficeApi) -> None:
    path = f"back-entries/{office_api.file_with_proof()}/withdraw"
    assert problem(office_api.request("POST", path, by=office_api.checker)) == (
        403,
        "not-hers-to-withdraw",
    )


def test_course_attendance_cannot_be_back_entered(office_api: OfficeApi) -> None:
    replicate_activity(
        office_api.service,
        course={"qualification": "急救员", "share": 80, "months": 24},
        revision=2,
    )
    assert problem(office_api.file()) == (409, "learning-earns-none")


@pytest.mark.parametrize(("gives", "status"), [(["service", "training"], 201), (["training"], 409)])
def test_course_shift_can_be_back_entered_only_if_it_also_counts_as_service(
    office_api: OfficeApi, gives: list[str], status: int
) -> None:
    lesson = {
        "shift_id": SHIFT,
        "start": format_instant(at("09:00")),
        "end": format_instant(at("12:00")),
    }
    course = {"qualification": "急救员", "share": 80, "months": 24}
    replicate_activity(
        office_api.service, course=course, shifts=[{**lesson, "gives": gives}], revision=2
    )
    assert office_api.file().status_code == status


def test_rules_can_disable_filing_and_approval(office_api: OfficeApi) -> None:
    key = office_api.file_with_proof()
    store, day = office_api.service.store, at("12:00", -1)
    rule_row = {"_id": "r", "organisation_id": TOWN, "path": PATH, "from": day.date().isoformat()}
    store.rules.add({**rule_row, "values": {"back_entry_allowed": False}, "by": "x", "at": day})
    first, second = (Identity(who, "V1", (Grant("coordinator", "/"),)) for who in (FILER, APPROVER))
    options: Any = {"context": make_context(store=store, zone=ZONE, clock=office_api.service.clock)}
    other = Presence(SHIFT, VOLUNTEER, at("09:00"), at("10:00"))
    with pytest.raises(BackEntryOff):
        file_back_entry(other, "没有签到", by=first, **options)
    with pytest.raises(BackEntryOff):
        approve_back_entry(key, by=second, **options)
    assert not office_api.service.journals()


def test_lists_are_paginated_and_limited_to_the_callers_scope(office_api: OfficeApi) -> None:
    ends = [at(clock).isoformat() for clock in ("11:01", "11:02")]
    keys = [office_api.file(check_out_at=end).json["back_entry_id"] for end in ends]
    path = f"back-entries?organisation_id={TOWN}&limit=1"
    first = office_api.request("GET", path, by=office_api.filer).json
    second = office_api.request(
        "GET", f"{path}&cursor={first['next_cursor']}", by=office_api.filer
    ).json
    listed_ids = {item["back_entry_id"] for page in (first, second) for item in page["items"]}
    assert (listed_ids, second["next_cursor"]) == (set(keys), None)
    waiting = "back-entries?waiting=true"
    office_api.request(
        "POST", f"back-entries/{keys[0]}/decline", {"reason": "重复"}, by=office_api.approver
    )
    [left] = office_api.request("GET", waiting, by=office_api.approver).json["items"]
    assert left["back_entry_id"] == keys[1]
    own = office_api.headers_for(FILER, *COORDINATOR)
    assert office_api.request("GET", waiting, by=own).json["items"] == []
    elsewhere = office_api.headers_for(APPROVER, ("coordinator", "/x/"))
    assert office_api.request("GET", "back-entries", by=elsewhere).json["items"] == []
    assert problem(office_api.request("GET", path, by=elsewhere)) == (403, "out-of-scope")


def test_cancelled_running_and_old_activities_are_refused(office_api: OfficeApi) -> None:
    replicate_activity(office_api.service, status="cancelled", revision=2)
    assert problem(office_api.file()) == (409, "not-taken-place")
    replicate_activity(office_api.service, status="published", revision=3)
    office_api.service.clock.now = at("11:30")
    assert problem(office_api.file()) == (409, "not-ended-yet")
    office_api.service.clock.now = at("12:00", 400)  # days later; the limit is a year
    late = office_api.headers_for(FILER, *ORGANISER)
    assert problem(office_api.file(by=late)) == (409, "too-long-ago")


def test_a_back_entry_is_a_batch_of_one(office_api: OfficeApi) -> None:
    filed = office_api.file().json
    key, by = filed["back_entry_id"], office_api.approver
    path = f"back-entries/batches/{filed['batch_id']}"

    def approve_batch() -> Any:
        seen = office_api.request("GET", path, by=by).json["proof_sha256"]
        return office_api.request("POST", f"{path}/approve", {"proof_sha256": seen}, by=by)

    assert problem(approve_batch()) == (409, "proof-missing")
    office_api.upload_proof(key)
    office_api.upload_proof(key, PNG, "photo.png", "image/png")
    batch = approve_batch().json
    assert [photo["kind"] for photo in batch["photos"]] == ["image/png"]
    assert [(line["back_entry_id"], line["credited"]) for line in batch["lines"]] == [(key, 90)]
    assert problem(office_api.approve(key)) == (409, "settled")
    office_api.request("POST", f"{path}/reverse", {"reason": "不在场"}, by=by)
    assert office_api.service.minutes(VOLUNTEER) == 0
    office_api.service.verify_ledger()


def test_a_second_back_entry_for_the_same_shift_is_pointed_out(office_api: OfficeApi) -> None:
    office_api.file_with_proof()
    key = office_api.file_with_proof(check_out_at=at("11:30").isoformat())
    shown = office_api.request("GET", f"back-entries/{key}", by=office_api.approver).json
    [condition] = shown["unmet_conditions"]
    assert (condition["type"], condition["blocks"]) == ("/problems/also-submitted", False)


def import_row(office_api: OfficeApi, reason: str | None = None, **fields: Any) -> None:
    """Credit an imported row on the shift's day. With a reason, reverse it."""
    row = {"key": "k1", "date": "2026-05-03", "title": "清扫", "minutes": 120}
    decision = {
        "import_id": "1" * 24,
        "volunteer_id": VOLUNTEER,
        "organisation_id": TOWN,
        "organisation_path": PATH,
        "source": "台账",
        "rows": [{**row, "source": "台账", "honorary": False, **fields}],
        "submitted_by": FILER,
        "approved_by": APPROVER,
        "reason": reason,
    }
    event = sample_events.event(EarlierHoursDecided, **decision)
    name = "hours.post_earlier_hours"
    assert process_events(name, office_api.service.handlers[name], [event]) == [Done()]


def list_warnings(office_api: OfficeApi, key: str) -> list[tuple[str, bool]]:
    shown = office_api.request("GET", f"back-entries/{key}", by=office_api.approver).json
    return [(condition["type"], condition["blocks"]) for condition in shown["unmet_conditions"]]


def test_the_approver_is_told_of_an_untimed_imported_row_on_that_day(office_api: OfficeApi) -> None:
    import_row(office_api)
    key = office_api.file_with_proof()
    assert list_warnings(office_api, key) == [("/problems/may-be-imported", False)]

    import_row(office_api, reason="表格有误")
    assert list_warnings(office_api, key) == []


@pytest.mark.parametrize("row", [{"date": "2026-05-02"}, {"spans": [[540, 660]]}])
def test_a_row_that_cannot_count_twice_gives_no_warning(office_api: OfficeApi, row: Any) -> None:
    import_row(office_api, **row)
    assert list_warnings(office_api, office_api.file_with_proof()) == []
