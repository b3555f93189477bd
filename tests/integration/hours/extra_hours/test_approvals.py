"""Hours over the daily limit need approval by one or two higher organisations.

The limit is 480 minutes a day; minutes above it are "held" (not counted) until approved. The
parent organisation approves up to 720 minutes (stage 1), and the level above it the rest (stage
2).

``approvals.credit_attendance(start, end)`` credits VOLUNTEER, by default in TOWN. ``decide(who,
at)`` and ``waiting(who, at)`` act as a coordinator of organisation ``at``. ``who`` is one character
of a user id: "a" is the volunteer, and the others are different staff members. Times past 24:00
fall on the next day.
"""

from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from typing import Any

import pytest
from flask.testing import FlaskClient
from werkzeug.test import TestResponse

from shared.contracts.volunteers import OrganisationChanged, VolunteerRegistered
from tests.integration.hours.merges import set_merged
from tests.integration.hours.service import HoursService, organisation, person
from tests.unit.hours.attendances import attendance

CITY, COUNTY, TOWN = "1" * 24, "2" * 24, "3" * 24
PATHS = {CITY: f"/{CITY}/", COUNTY: f"/{CITY}/{COUNTY}/", TOWN: f"/{CITY}/{COUNTY}/{TOWN}/"}
VOLUNTEER = "a" * 24
Bearer = Callable[..., dict[str, str]]


class ApprovalClient:
    """Credits and approves the volunteer's hours of 2026-05-03."""

    def __init__(self, service: HoursService, api: FlaskClient, bearer: Bearer) -> None:
        self.service, self.api, self.bearer = service, api, bearer

    def credit_attendance(self, start: str, end: str, *, at: str = TOWN, **more: Any) -> None:
        where = {"organisation_id": at, "organisation_path": PATHS[at]}
        self.service.credit(
            attendance(start, end, (start, end), volunteer_id=VOLUNTEER, **{**where, **more})
        )

    def decide(
        self, who: str, at: str, decision: str = "approve", day: str = "2026-05-03", **more: Any
    ) -> TestResponse:
        headers = self.bearer(who * 24, [("coordinator", PATHS[at])], "en")
        headers |= {"Idempotency-Key": more.pop("key")} if "key" in more else {}
        body = {"decision": decision, "reason": "防汛值守", **more}
        return self.api.post(f"/api/v1/approvals/{VOLUNTEER}/{day}", json=body, headers=headers)

    def waiting(self, who: str, at: str) -> list[dict[str, Any]]:
        headers = self.bearer(who * 24, [("coordinator", PATHS[at])])
        response = self.api.get("/api/v1/approvals", headers=headers)
        assert response.status_code == 200
        return list(response.get_json()["items"])

    def minutes(self) -> int:
        self.service.verify_ledger()
        return self.service.minutes(VOLUNTEER)


@pytest.fixture
def approvals(service: HoursService, api: FlaskClient, bearer: Bearer) -> ApprovalClient:
    tree = [organisation(name, path) for name, path in zip("市县镇", PATHS.values(), strict=True)]
    service.replicate(OrganisationChanged, *tree)
    service.replicate(VolunteerRegistered, person(VOLUNTEER, PATHS[TOWN]))
    return ApprovalClient(service, api, bearer)


def test_eight_hours_count_without_approval(approvals: ApprovalClient) -> None:
    approvals.credit_attendance("09:00", "17:00")
    assert approvals.minutes() == 480
    assert approvals.waiting("b", COUNTY) == []


def test_hours_over_eight_need_the_parent_organisations_approval(approvals: ApprovalClient) -> None:
    approvals.credit_attendance("08:00", "18:00")
    assert approvals.minutes() == 480
    [day] = approvals.waiting("b", COUNTY)
    assert (day["date"], day["minutes"], day["held"], day["stage"]) == ("2026-05-03", 480, 120, 1)
    assert (day["name"], day["ceiling"], day["claims"][0]["held"]) == ("王秀英", 720, 120)
    assert approvals.waiting("b", TOWN) == []
    assert approvals.decide("b", TOWN).status_code == 403
    response = approvals.decide("b", COUNTY)
    assert response.status_code == 200, response.get_json()
    assert (response.get_json()["minutes"], response.get_json()["held"]) == (600, 0)
    assert approvals.minutes() == 600
    assert approvals.waiting("c", COUNTY) == []
    [event] = approvals.service.events("hours_corrected")
    assert (event["data"]["minutes_before"], event["data"]["minutes"]) == (480, 600)
    assert event["data"]["reason"] == "防汛值守"
    assert [journal["kind"] for journal in approvals.service.journals()] == [
        "credit",
        "reversal",
        "credit",
    ]


def test_over_twelve_hours_need_the_level_above_too(approvals: ApprovalClient) -> None:
    approvals.credit_attendance("06:00", "20:00")
    assert approvals.decide("b", COUNTY, minutes_up_to=721).get_json()["errors"][0]["message"] == (
        "Enter a daily total between 481 and 720 minutes. More needs higher-level approval."
    )
    assert approvals.decide("b", COUNTY).get_json()["stage"] == 2
    assert approvals.minutes() == 720
    assert approvals.decide("c", COUNTY).status_code == 403
    assert [day["ceiling"] for day in approvals.waiting("c", CITY)] == [1440]
    assert approvals.decide("c", CITY).status_code == 200
    assert approvals.minutes() == 840


def test_one_person_cannot_approve_both_stages(approvals: ApprovalClient) -> None:
    approvals.credit_attendance("06:00", "20:00")
    assert approvals.decide("b", CITY).status_code == 200, "a higher level may act for the parent"
    again = approvals.decide("b", CITY)
    assert (again.status_code, again.get_json()["type"]) == (403, "/problems/same-person-twice")
    assert approvals.minutes() == 720
    assert approvals.waiting("b", CITY) == []
    assert len(approvals.waiting("c", CITY)) == 1


def test_root_organisation_needs_two_different_approvers(approvals: ApprovalClient) -> None:
    approvals.credit_attendance("06:00", "20:00", at=CITY)
    assert approvals.decide("b", CITY).status_code == 200
    assert approvals.decide("b", CITY).get_json()["type"] == "/problems/same-person-twice"
    assert approvals.decide("c", CITY).status_code == 200
    assert approvals.minutes() == 840


def test_owner_and_recorder_cannot_decide(approvals: ApprovalClient) -> None:
    approvals.credit_attendance("08:00", "18:00", recorded_by="d" * 24)
    assert approvals.decide("a", COUNTY).get_json()["type"] == "/problems/own-hours"
    assert approvals.decide("d", COUNTY).get_json()["type"] == "/problems/own-record"
    assert approvals.waiting("a", COUNTY) == approvals.waiting("d", COUNTY) == []
    assert approvals.minutes() == 480


def test_part_of_a_day_may_be_approved_and_more_of_it_later(approvals: ApprovalClient) -> None:
    approvals.credit_attendance("08:00", "19:00")
    assert approvals.decide("b", COUNTY, minutes_up_to=540).status_code == 200
    assert (approvals.minutes(), approvals.waiting("b", COUNTY)) == (540, [])
    # A new total must be above the approved 540, and at most the 660 minutes attended.
    for wrong in (540, 661, 0):
        response = approvals.decide("b", COUNTY, minutes_up_to=wrong)
        assert response.get_json()["type"] == "/problems/approval-out-of-range"
    assert approvals.decide("b", COUNTY).status_code == 200
    assert approvals.minutes() == 660


def test_declined_hours_stay_uncounted_until_the_day_changes(
    approvals: ApprovalClient, bearer: Bearer
) -> None:
    approvals.credit_attendance("08:00", "18:00")
    assert approvals.decide("b", COUNTY, "decline").get_json()["waiting"] is False
    assert (approvals.minutes(), approvals.waiting("c", COUNTY)) == (480, [])
    own = approvals.api.get("/api/v1/approvals/me", headers=bearer(VOLUNTEER)).get_json()["items"]
    assert [item["decision"] for item in own[0]["decisions"]] == ["declined"]
    assert own[0]["decisions"][0]["reason"] == "防汛值守"
    approvals.credit_attendance("19:00", "20:00", name="2")
    assert [day["held"] for day in approvals.waiting("c", COUNTY)] == [180]


def test_daily_limit_applies_across_organisations(approvals: ApprovalClient) -> None:
    """The later attendance is held, and its organisation's parents decide."""
    approvals.credit_attendance("08:00", "14:00", name="1")
    approvals.credit_attendance("15:00", "20:00", at=COUNTY, name="2")
    assert approvals.minutes() == 480
    [day] = approvals.waiting("b", CITY)
    assert [(item["minutes"], item["held"]) for item in day["claims"]] == [(360, 0), (120, 180)]
    assert approvals.decide("b", COUNTY).status_code == 403
    assert approvals.decide("b", CITY).status_code == 200
    assert approvals.minutes() == 660


def test_correction_keeps_the_approved_limit(approvals: ApprovalClient) -> None:
    approvals.credit_attendance("08:00", "18:00")
    approvals.decide("b", COUNTY)
    approvals.credit_attendance("08:00", "19:00", revision=2, reason="更正")
    assert approvals.minutes() == 600
    assert [day["held"] for day in approvals.waiting("b", COUNTY)] == [60]
    approvals.credit_attendance("08:00", "12:00", revision=3, reason="更正")
    assert (approvals.minutes(), approvals.waiting("b", COUNTY)) == (240, [])
    again = approvals.decide("b", COUNTY)
    assert (again.status_code, again.get_json()["type"]) == (409, "/problems/nothing-waits")


def test_concurrent_approvals_apply_once(approvals: ApprovalClient) -> None:
    approvals.credit_attendance("08:00", "18:00")
    with ThreadPoolExecutor(6) as threads:
        responses = list(
            threads.map(lambda who: approvals.decide(who, COUNTY).status_code, "bcdef0")
        )
    assert sorted(responses) == [200] + [409] * 5
    assert approvals.minutes() == 600


@pytest.mark.parametrize("day", ["2026-05-04", "2026-13-01", "yesterday", "2026-05-03T00:00"])
def test_invalid_date_or_day_without_extra_hours_returns_404(
    approvals: ApprovalClient, day: str
) -> None:
    approvals.credit_attendance("08:00", "18:00")
    assert approvals.decide("b", COUNTY, day=day).status_code == 404


@pytest.mark.parametrize(
    "wrong",
    [
        {"minutes_up_to": -1},
        {"minutes_up_to": 500.5},
        {"minutes_up_to": "500"},
        {"reason": ""},
        {"decision": "maybe"},
    ],
)
def test_invalid_decision_is_refused_with_the_field(
    approvals: ApprovalClient, wrong: dict[str, Any]
) -> None:
    approvals.credit_attendance("08:00", "18:00")
    response = approvals.decide("b", COUNTY, **wrong)
    assert response.status_code == 422
    assert response.get_json()["errors"][0]["field"] == next(iter(wrong))
    assert approvals.minutes() == 480


def test_night_shift_belongs_to_its_check_in_day(approvals: ApprovalClient) -> None:
    approvals.credit_attendance("20:00", "30:00", name="night")
    approvals.credit_attendance("33:00", "40:00", name="day")
    assert approvals.minutes() == 480 + 420  # the night's 600 are capped; the next day's are not
    assert [day["date"] for day in approvals.waiting("b", COUNTY)] == ["2026-05-03"]


@pytest.mark.parametrize(("duplicate", "kept"), [(VOLUNTEER, "b" * 24), ("b" * 24, VOLUNTEER)])
def test_a_merge_holds_the_extra_hours_that_she_approved(
    approvals: ApprovalClient, duplicate: str, kept: str
) -> None:
    service = approvals.service
    approvals.credit_attendance("08:00", "18:00")
    assert approvals.decide("b", COUNTY).status_code == 200
    set_merged(service, duplicate, kept, path=PATHS[TOWN])
    assert service.minutes(kept) == 480
    [day] = approvals.waiting("c", COUNTY)
    assert day["volunteer_id"] == kept

    set_merged(service, duplicate, kept, is_merged=False, path=PATHS[TOWN])
    assert (approvals.minutes(), approvals.waiting("c", COUNTY)) == (600, [])


def test_a_colleagues_new_approval_outlasts_the_merge(approvals: ApprovalClient) -> None:
    approvals.credit_attendance("08:00", "18:00")
    approvals.decide("b", COUNTY)
    set_merged(approvals.service, "b" * 24, VOLUNTEER, path=PATHS[TOWN])
    assert approvals.decide("c", COUNTY).status_code == 200
    set_merged(approvals.service, "b" * 24, VOLUNTEER, path=PATHS[TOWN])
    assert approvals.minutes() == 600
