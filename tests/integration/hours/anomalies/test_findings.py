"""Detecting findings, dismissing them and freezing wallets because of them.

A finding is a suspicious pattern of credited hours that a scan reports for staff to review. Its
``size`` measures its evidence. ``scan`` runs the daily scan and
returns the number of new findings. ``inspector`` holds the headers of a county coordinator.

A back-entry records hours afterwards for a volunteer who did not check in. FILER (李主任) files
them and APPROVER (陈书记) approves them. A frozen wallet cannot spend its time credits.
"""

from typing import Any

import pytest

from services.hours.oversight.anomalies.domain.detectors import Thresholds
from services.hours.oversight.anomalies.operations import detect
from shared.contracts.volunteers import VolunteerRegistered
from shared.ids import id_from
from tests.integration.hours.access_matrix.callers import COUNTY, ELSEWHERE, PATH, TOWN, VOLUNTEER
from tests.integration.hours.office_api import APPROVER, COORDINATOR, FILER, OfficeApi
from tests.integration.hours.service import HoursService, person
from tests.unit.hours.attendances import at, attendance

INSPECTOR = "d1" * 12
PEOPLE = [id_from("volunteer", str(n)) for n in range(8)]
DEFAULTS = Thresholds()


def scan(service: HoursService, limits: Thresholds = DEFAULTS) -> int:
    return detect(context=service.context, limits=limits)


def credit_night_shift(
    service: HoursService, *people: str, day: int = 0, activity: str = "night"
) -> None:
    """Credit these volunteers with a shift from 21:00 to 01:00."""
    for who in people:
        service.replicate(VolunteerRegistered, person(who, PATH, number=f"V{who[:4]}"))
        service.credit(
            attendance(
                "21:00",
                "25:00",
                ("21:00", "25:00"),
                name=f"{activity} {day} {who}",
                day=day,
                volunteer_id=who,
                activity_id=id_from("activity", activity),
                organisation_id=TOWN,
                organisation_path=PATH,
            )
        )
    service.clock.now = max(service.clock.now, at("26:00", day))


@pytest.fixture
def inspector(office_api: OfficeApi) -> dict[str, str]:
    return office_api.headers_for(INSPECTOR, *COORDINATOR)


def list_findings(
    office_api: OfficeApi, by: dict[str, str], query: str = ""
) -> list[dict[str, Any]]:
    return list(office_api.request("GET", f"findings{query}", by=by).json["items"])


def test_a_finding_has_its_people_and_evidence(
    office_api: OfficeApi, inspector: dict[str, str]
) -> None:
    credit_night_shift(office_api.service, *PEOPLE[:4])
    assert scan(office_api.service) == 1
    [finding] = list_findings(office_api, inspector)
    assert {row["volunteer_id"] for row in finding["people"]} == set(PEOPLE[:4])
    whole = office_api.request("GET", f"findings/{finding['finding_id']}", by=inspector).json
    listed_journal_ids = [item["journal_id"] for item in whole["journals"]]
    assert sorted(listed_journal_ids) == sorted(
        journal["_id"] for journal in office_api.service.journals()
    )


def test_a_recent_back_entry_for_an_old_activity_is_scanned(
    office_api: OfficeApi, inspector: dict[str, str]
) -> None:
    office_api.service.clock.now = at("18:00", 200)
    assert office_api.approve(office_api.file_with_proof()).status_code == 200
    assert scan(office_api.service, Thresholds(night_from=0, night_until=23)) == 1
    [finding] = list_findings(office_api, inspector)
    assert {row["name"] for row in finding["recorders"]} == {"李主任", "陈书记"}
    for who in (FILER, APPROVER):
        recorder = office_api.headers_for(who, ("coordinator", "/"))
        path = f"findings/{finding['finding_id']}/dismiss"
        assert list_findings(office_api, recorder) == []
        assert office_api.request("POST", path, {}, by=recorder).status_code == 403


def test_reversed_credits_are_not_evidence(
    office_api: OfficeApi, inspector: dict[str, str]
) -> None:
    credit_night_shift(office_api.service, VOLUNTEER)
    [journal] = office_api.service.journals()
    path = f"journals/{journal['_id']}/reverse"
    assert office_api.request("POST", path, {"reason": "误登"}, by=inspector).status_code == 201
    assert scan(office_api.service) == 0


def test_open_finding_gains_evidence_instead_of_being_duplicated(
    office_api: OfficeApi, inspector: dict[str, str]
) -> None:
    credit_night_shift(office_api.service, PEOPLE[0])
    assert scan(office_api.service) == 1
    credit_night_shift(office_api.service, PEOPLE[1])
    assert scan(office_api.service) == 0, "today's scan has already run"
    office_api.service.clock.advance(days=1)
    assert scan(office_api.service) == 0, "the finding already exists"
    [finding] = list_findings(office_api, inspector)
    assert finding["size"] == 2
    assert {who["volunteer_id"] for who in finding["people"]} == set(PEOPLE[:2])


def test_administrator_can_request_an_immediate_scan(office_api: OfficeApi) -> None:
    scan(office_api.service)
    office_api.service.clock.advance(minutes=1)
    credit_night_shift(office_api.service, VOLUNTEER)
    chief = office_api.headers_for(INSPECTOR, ("administrator", "/"))
    assert office_api.request("POST", "findings/look", by=chief).status_code == 202
    assert scan(office_api.service) == 1
    office_api.service.clock.advance(minutes=1)
    credit_night_shift(office_api.service, VOLUNTEER, day=1, activity="another")
    assert office_api.service.store.findings.scan_state()["asked_at"] < office_api.service.clock()


def test_dismissed_finding_returns_when_its_evidence_doubles(
    office_api: OfficeApi, inspector: dict[str, str]
) -> None:
    service = office_api.service
    credit_night_shift(service, *PEOPLE[:2])
    scan(service)
    [first] = list_findings(office_api, inspector)
    path, why = f"findings/{first['finding_id']}/dismiss", {"reason": "夜间巡逻"}
    done = office_api.request("POST", path, why, by=inspector)
    assert (done.json["status"], done.json["reason"]) == ("dismissed", "夜间巡逻")
    assert office_api.request("POST", path, why, by=inspector).status_code == 409
    credit_night_shift(service, PEOPLE[2])
    service.clock.advance(days=1)
    assert scan(service) == 0
    credit_night_shift(service, PEOPLE[3])
    service.clock.advance(days=1)
    assert scan(service) == 1
    again, before = list_findings(office_api, inspector)
    assert (again["again_after"], again["size"]) == (first["finding_id"], 4)
    assert before["status"] == "dismissed"
    assert scan(service) == 0


def test_wallets_are_frozen_for_a_finding_all_or_none(
    office_api: OfficeApi, inspector: dict[str, str]
) -> None:
    service = office_api.service
    credit_night_shift(service, *PEOPLE[:3])
    scan(service)
    [finding] = list_findings(office_api, inspector)
    path = f"findings/{finding['finding_id']}/freeze"
    other = {"reason": "正在核实", "volunteer_ids": [VOLUNTEER]}
    assert (
        office_api.request("POST", path, other, by=inspector)
        .json["type"]
        .endswith("not-in-finding")
    )
    freeze = {"reason": "此前已冻结"}
    url = f"hours/volunteers/{PEOPLE[1]}/freeze"
    assert office_api.request("POST", url, freeze, by=inspector).status_code == 200
    done = office_api.request("POST", path, {"reason": "正在核实"}, by=inspector)
    assert (done.status_code, done.json["status"]) == (200, "frozen")
    assert sorted(done.json["frozen"]) == sorted([PEOPLE[0], PEOPLE[2]])
    reasons = {row["volunteer_id"]: row["reason"] for row in service.database["freezes"].find()}
    assert reasons == dict.fromkeys(PEOPLE[:3], "正在核实") | {PEOPLE[1]: "此前已冻结"}
    frozen = service.database["purses"].find({"frozen": {"$ne": None}})
    assert {row["_id"] for row in frozen} == {f"volunteer:{who}" for who in PEOPLE[:3]}
    service.verify_ledger()  # the hours ledger is still consistent


def test_coordinator_cannot_freeze_a_volunteer_outside_own_scope(office_api: OfficeApi) -> None:
    service = office_api.service
    credit_night_shift(service, *PEOPLE[:2])
    far = person(PEOPLE[1], f"/{ELSEWHERE}/", revision=2)
    service.replicate(VolunteerRegistered, far)
    scan(service)
    by = office_api.headers_for(INSPECTOR, ("coordinator", f"/{COUNTY}/"))
    [finding] = list_findings(office_api, by)
    path, why = f"findings/{finding['finding_id']}/freeze", {"reason": "正在核实"}
    assert office_api.request("POST", path, why, by=by).status_code == 403
    assert service.database["freezes"].count_documents({}) == 0
    own = {**why, "volunteer_ids": [PEOPLE[0]]}
    assert office_api.request("POST", path, own, by=by).json["frozen"] == [PEOPLE[0]]


def test_findings_are_paginated_and_filtered_by_kind_and_status(
    office_api: OfficeApi, inspector: dict[str, str]
) -> None:
    for n in range(5):
        credit_night_shift(office_api.service, PEOPLE[n], activity=f"night {n}")
    scan(office_api.service)
    seen: list[str] = []
    cursor: str | None = ""
    while cursor is not None:
        page = office_api.request("GET", f"findings?limit=2{cursor}", by=inspector).json
        seen += [finding["finding_id"] for finding in page["items"]]
        cursor = page["next_cursor"] and f"&cursor={page['next_cursor']}"
    assert len(seen) == len(set(seen)) == 5
    assert len(list_findings(office_api, inspector, "?kind=at_night&status=open")) == 5
    assert list_findings(office_api, inspector, "?kind=friends") == []
    assert (
        list_findings(
            office_api, office_api.headers_for(VOLUNTEER, ("coordinator", f"/{ELSEWHERE}/"))
        )
        == []
    )


@pytest.mark.parametrize(
    ("method", "path", "body"),
    [
        ("GET", "findings?kind=murder", None),
        ("GET", "findings?status=guilty", None),
        ("GET", "findings?cursor=eA", None),
        ("GET", "findings?organisation_id=..", None),
        ("POST", "findings/x/dismiss", {"reason": "长" * 501}),
        ("POST", "findings/x/freeze", {}),
        ("POST", "findings/x/freeze", {"reason": "正在核实", "volunteer_ids": ["x"]}),
        ("POST", "findings/x/freeze", {"reason": "正在核实", "volunteer_ids": [VOLUNTEER] * 201}),
        ("POST", "findings/x/freeze", {"reason": "正在核实", "extra": 1}),
    ],
)
def test_invalid_request_is_refused(
    method: str, path: str, body: Any, office_api: OfficeApi, inspector: dict[str, str]
) -> None:
    assert office_api.request(method, path, body, by=inspector).status_code == 422


def test_unknown_finding_returns_404(office_api: OfficeApi, inspector: dict[str, str]) -> None:
    for name in ("dismiss", "freeze"):
        response = office_api.request(
            "POST", f"findings/x/{name}", {"reason": "正在核实"}, by=inspector
        )
        assert response.status_code == 404
    assert office_api.request("GET", "findings/x", by=inspector).status_code == 404
