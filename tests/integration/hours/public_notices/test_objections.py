"""Public notice over HTTP: members object, and the credit is held until a decision.

New hours are on public notice for some working days, during which members of the organisation
may object. A held credit cannot become final and earn time credits. The hours are VOLUNTEER's;
MEMBER belongs to the same organisation and STRANGER to another.

``notice(method, path, who, *grants)`` calls the API. ``jobs.finalise()`` ends the notices that
are due (this one on 13 May 2026), and ``jobs.balance()`` returns VOLUNTEER's time credits.
"""

from concurrent.futures import ThreadPoolExecutor
from typing import Any

import pytest
from flask.testing import FlaskClient

from shared.contracts import volunteers
from shared.ids import id_from
from tests.integration.hours.public_notices.jobs import NoticeJobs
from tests.integration.hours.service import HoursService, organisation, person
from tests.unit.hours.attendances import ORGANISATION, VOLUNTEER, attendance

MEMBER, STRANGER, COORDINATOR = (id_from("person", char) for char in "msc")
PATH = f"/{ORGANISATION}/"


@pytest.fixture
def notice(jobs: NoticeJobs, api: FlaskClient, bearer: Any) -> Any:
    """Put a credit of 148 minutes on notice; return a function that calls the API."""
    jobs.service.replicate(volunteers.OrganisationChanged, organisation("东门街道", PATH))
    for who, path in ((VOLUNTEER, PATH), (MEMBER, PATH), (STRANGER, "/other/")):
        jobs.service.replicate(volunteers.VolunteerRegistered, person(who, path))
    jobs.service.credit(attendance())
    jobs.open_notices()

    def request(method: str, path: str, who: str, *grants: tuple[str, str], **more: Any) -> Any:
        headers = bearer(volunteer_id=who, grants=list(grants)) | {"Accept-Language": "en"}
        return api.open(f"/api/v1{path}", method=method, headers=headers, **more)

    return request


def raise_objection(notice: Any, who: str = MEMBER) -> Any:
    body = {"journal_id": id_from("attendance", "1") + "-000", "reason": "当天没有看到她"}
    return notice("POST", "/objections", who, json=body)


def decide(notice: Any, key: str, verdict: str, who: str = COORDINATOR) -> Any:
    body = {"verdict": verdict, "reason": "签到照片里有她"}
    return notice("POST", f"/objections/{key}/decide", who, ("coordinator", PATH), json=body)


def test_members_see_the_notice_and_strangers_do_not(notice: Any) -> None:
    [line] = notice("GET", "/notices", MEMBER).json["items"]
    assert (line["name"], line["minutes"], line["day"]) == ("王秀英", 148, "2026-05-03")
    assert line["until"].startswith("2026-05-13T00:00:00+08:00") or line["until"].startswith(
        "2026-05-12T16:00:00"
    )
    response = notice("GET", f"/notices?organisation_id={ORGANISATION}", STRANGER)
    assert response.status_code == 403


def test_objection_holds_the_credit_until_it_is_dismissed(jobs: NoticeJobs, notice: Any) -> None:
    raised = raise_objection(notice)
    assert raised.status_code == 201, raised.json
    assert raise_objection(notice).json == raised.json, "one objection per person and credit"
    assert notice("GET", "/notices", MEMBER).json["items"][0]["held"]
    jobs.set_time(2026, 5, 20)
    jobs.finalise()
    assert jobs.balance() == 0
    [open_one] = notice("GET", "/objections", COORDINATOR, ("coordinator", PATH)).json["items"]
    response = decide(notice, open_one["objection_id"], "dismissed")
    assert response.json["status"] == "dismissed"
    jobs.finalise()
    assert jobs.balance() == 148
    [own] = notice("GET", "/objections/mine", MEMBER).json["items"]
    assert own["decision_reason"] == "签到照片里有她"


def test_upheld_objection_reverses_the_credit(jobs: NoticeJobs, notice: Any) -> None:
    objection_id = raise_objection(notice).json["objection_id"]
    assert decide(notice, objection_id, "upheld").json["status"] == "upheld"
    assert jobs.service.minutes(VOLUNTEER) == 0
    jobs.open_notices()
    jobs.set_time(2026, 5, 20)
    jobs.finalise()
    assert jobs.balance() == 0
    assert jobs.pending_notices() == []
    assert decide(notice, objection_id, "dismissed").status_code == 409
    jobs.service.verify_ledger()


def test_owner_and_outsiders_cannot_object_and_parties_cannot_decide(
    notice: Any, jobs: NoticeJobs
) -> None:
    assert raise_objection(notice, VOLUNTEER).json["type"].endswith("own-line")
    assert raise_objection(notice, STRANGER).json["type"].endswith("not-of-the-organisation")
    objection_id = raise_objection(notice).json["objection_id"]
    for concerned in (MEMBER, VOLUNTEER):
        response = decide(notice, objection_id, "upheld", concerned)
        assert response.json["type"].endswith("needs-another-person")
    elsewhere = notice(
        "POST",
        f"/objections/{objection_id}/decide",
        COORDINATOR,
        ("coordinator", "/other/"),
        json={"verdict": "upheld", "reason": "没有来"},
    )
    assert elsewhere.status_code == 403


def test_objection_after_the_notice_is_refused(jobs: NoticeJobs, notice: Any) -> None:
    jobs.set_time(2026, 5, 20)
    jobs.finalise()
    assert raise_objection(notice).json["type"].endswith("not-in-notice")


def test_concurrent_decisions_reverse_once(jobs: NoticeJobs, notice: Any) -> None:
    objection_id = raise_objection(notice).json["objection_id"]
    deciders = [id_from("decider", str(number)) for number in range(4)]
    with ThreadPoolExecutor(4) as pool:
        responses = list(
            pool.map(lambda who: decide(notice, objection_id, "upheld", who), deciders)
        )
    assert sorted(response.status_code for response in responses) == [200, 409, 409, 409]
    assert len(jobs.service.journals(kind="reversal")) == 1


def test_objector_and_volunteer_are_notified(jobs: NoticeJobs, notice: Any) -> None:
    objection_id = raise_objection(notice).json["objection_id"]
    decide(notice, objection_id, "dismissed")
    rows = jobs.service.database["objections"].find()
    published = [event["type"] for row in rows for event in row["outbox"]]
    assert published == [
        "hours.credit_held",
        "hours.held_credit_decided",
        "hours.objection_decided",
    ]


def test_notice_is_paginated(jobs: NoticeJobs, notice: Any, service: HoursService) -> None:
    for day in range(1, 5):
        service.credit(
            attendance(name=f"more{day}", day=day), attendance(name=f"late{day}", day=day + 9)
        )
    jobs.open_notices()
    seen: list[str] = []
    cursor: str | None = ""
    while cursor is not None:
        page = notice("GET", f"/notices?limit=2{cursor and '&cursor=' + cursor}", MEMBER).json
        seen += [item["journal_id"] for item in page["items"]]
        cursor = page["next_cursor"]
    assert len(seen) == len(set(seen)) == 9


def test_statement_shows_notice_held_and_final_states(jobs: NoticeJobs, notice: Any) -> None:
    def state() -> tuple[str, bool]:
        [line] = notice("GET", "/hours/me/statement", VOLUNTEER).json["items"]
        return line["state"], line["notice_until"] is not None

    assert state() == ("notice", True)
    objection_id = raise_objection(notice).json["objection_id"]
    assert state() == ("held", True)
    decide(notice, objection_id, "dismissed")
    jobs.set_time(2026, 5, 20)
    jobs.finalise()
    assert state() == ("final", False)


def test_a_further_objection_is_stored_or_refused_with_the_reason(
    jobs: NoticeJobs, notice: Any
) -> None:
    def object_again(reason: str) -> Any:
        body = {"journal_id": id_from("attendance", "1") + "-000", "reason": reason}
        return notice("POST", "/objections", MEMBER, json=body).json

    first_id = raise_objection(notice).json["objection_id"]
    assert object_again("照片是别的活动的")["type"].endswith("objection-pending")
    decide(notice, first_id, "dismissed")
    assert raise_objection(notice).json["type"].endswith("objection-repeated")

    second = object_again("照片是别的活动的")

    assert (second["status"], second["reason"]) == ("open", "照片是别的活动的")
    assert notice("GET", "/notices", MEMBER).json["items"][0]["held"]
    jobs.set_time(2026, 5, 20)
    decide(notice, second["objection_id"], "dismissed")
    assert object_again("还有第三个理由")["type"].endswith("not-in-notice")
