"""The HTTP requests of the offline roll call script, including invalid and forged ones.

The phone belongs to a county organiser. ``prepare`` downloads the roster with its signed token
(``prepared``), ``tap`` builds a check-in of the first volunteer, and ``send`` uploads taps. In
responses, ``told`` is the message for the organiser and ``tail`` the end of a phone number.
``looks`` is the access log.
"""

from datetime import datetime, timedelta
from typing import Any

import pytest

from shared.pages import cookies
from tests.integration.activities.browsers import browser_for
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import COUNTY, OTHER, PATHS
from tests.integration.activities.scenario import OTHER_ORGANISER, ShiftScenario

pytestmark = pytest.mark.slow

JSON = {"Accept": "application/json"}


class OrganisersPhone:
    """The requests of the page's script: get a CSRF token, download the roster and sync taps."""

    def __init__(
        self, scenario: ShiftScenario, path: str = PATHS[COUNTY], language: str = "zh"
    ) -> None:
        self.scenario, self.clock_offset = scenario, timedelta()
        self.browser = browser_for(
            scenario.service, OTHER_ORGANISER, [("organiser", path)], language
        )

    def post(self, endpoint: str, body: Any, status: int = 200) -> Any:
        base = f"/onsite/{self.scenario.shift_id}"
        csrf = self.browser.get(f"{base}/fresh", headers=JSON).json["csrf"]
        response = self.browser.post_json(
            f"{base}/{endpoint}", body, headers=JSON | {"X-CSRF": csrf}, status=status
        )
        return response.json

    def now(self) -> str:
        return str(
            (self.scenario.service.clock.now + self.clock_offset).isoformat(timespec="milliseconds")
        )

    def prepare(self) -> dict[str, Any]:
        roster = self.post("prepare", {})
        self.prepared = {"prepared": roster["prepared"], "phone_prepared_at": self.now()}
        return dict(roster)

    def tap(self, sequence: int = 1, **overrides: Any) -> dict[str, Any]:
        tap = {"id": f"{sequence:024x}", "action": "in", "at": self.now()} | overrides
        named = {"number", "code"} & set(overrides)
        return tap if named else {"sign_up_id": self.scenario.sign_up_ids[0]} | tap

    def send(self, *taps: Any, status: int = 200, **overrides: Any) -> Any:
        body = self.prepared | {"phone_sent_at": self.now(), "taps": list(taps)} | overrides
        return self.post("sync", body, status)


def test_downloaded_roster_has_only_the_needed_fields(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service, people=3)
    roster = OrganisersPhone(scenario).prepare()
    assert datetime.fromisoformat(roster["at"]) == service.clock.now
    assert datetime.fromisoformat(roster["closes_at"]) == scenario.row(0)["closes_at"]
    [person, *_] = roster["people"]
    assert set(person) == {
        "id", "name", "pinyin", "number", "tail", "role", "status", "marks", "unmet", "in", "out",
    }  # fmt: skip
    assert person["tail"] == "8000"
    assert "13800138000" not in str(roster)
    assert service.activity_settings.code_secret not in str(roster)
    log_entry = service.store.database["looks"].find_one({"form": "offline"})
    assert log_entry is not None
    assert (log_entry["rows"], log_entry["by"]) == (3, OTHER_ORGANISER)


def test_resent_taps_get_the_same_outcomes(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service, people=2)
    phone = OrganisersPhone(scenario)
    phone.prepare()
    taps = [phone.tap(), phone.tap(2, sign_up_id=scenario.sign_up_ids[1])]
    scenario.check_in(scenario.people[1])
    first = phone.send(*taps)
    assert [result["outcome"] for result in first["taps"]] == ["done", "repeated"]
    assert first["clock"] is None
    assert "扫码" in first["taps"][1]["told"]
    scenario.advance(minutes=1)
    assert phone.send(*taps) == first
    english = OrganisersPhone(scenario, language="en")
    english.prepared = phone.prepared
    assert "by QR code" in english.send(*taps)["taps"][1]["told"]


@pytest.mark.parametrize(("hours", "expected_text"), [(1, "快了60分钟"), (-1, "慢了60分钟")])
def test_clock_offset_is_reported(
    service: ActivitiesService, hours: int, expected_text: str
) -> None:
    scenario = ShiftScenario(service, people=1)
    phone = OrganisersPhone(scenario)
    phone.clock_offset = timedelta(hours=hours)
    phone.prepare()
    result = phone.send(phone.tap())
    assert expected_text in result["clock"]
    assert datetime.fromisoformat(result["taps"][0]["at"]) == service.clock.now


def test_clock_change_is_reported(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service, people=1)
    phone = OrganisersPhone(scenario)
    phone.prepare()
    phone.clock_offset = timedelta(hours=-1)
    scenario.advance(minutes=90)
    assert "调整过" in phone.send(phone.tap())["clock"]


@pytest.mark.parametrize(
    "invalid_fields",
    [
        {"taps": []},
        {"taps": "all"},
        {"taps": [{"id": "1" * 24, "action": "in"}]},
        {"taps": [{}] * 201},
        {"prepared": ""},
        {"prepared": "x" * 81},
        {"phone_sent_at": "now"},
        {"phone_sent_at": None},
        {"phone_prepared_at": "2026-11-22 09:00"},
        {"secret": 1},
    ],
)
def test_invalid_body_is_refused(
    service: ActivitiesService, invalid_fields: dict[str, Any]
) -> None:
    scenario = ShiftScenario(service, people=1)
    phone = OrganisersPhone(scenario)
    phone.prepare()
    assert phone.send(phone.tap(), status=422, **invalid_fields)["errors"]
    assert scenario.row()["open"] is None


@pytest.mark.parametrize(
    "invalid_fields",
    [
        {"id": "short"},
        {"action": "undo"},
        {"at": "yesterday"},
        {"number": "KH1", "code": "KH1-x"},
        {"sign_up_id": {"$ne": None}},
        {"walk_in": "yes"},
        {"code": "K" * 81},
        {"way": "qr"},
    ],
)
def test_invalid_tap_is_refused(service: ActivitiesService, invalid_fields: dict[str, Any]) -> None:
    scenario = ShiftScenario(service, people=1)
    phone = OrganisersPhone(scenario)
    phone.prepare()
    assert phone.send(phone.tap(**invalid_fields), status=422)["errors"]


@pytest.mark.parametrize("body", [[], "x", 3, None])
def test_body_that_is_not_an_object_is_refused(service: ActivitiesService, body: Any) -> None:
    phone = OrganisersPhone(ShiftScenario(service, people=1))
    assert phone.post("sync", body, status=400)["status"] == 400


def test_forged_personal_code_or_roster_token_is_refused(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service, people=1)
    phone = OrganisersPhone(scenario)
    phone.prepare()
    result = phone.send(phone.tap(code="KH1-" + "A" * 36))
    assert result["taps"][0]["problem"] == "personal-code-not-ours"
    token = phone.prepared["prepared"]
    forged = ("A" if token[0] != "A" else "B") + token[1:]
    assert phone.send(phone.tap(), status=422, prepared=forged)["type"].endswith("no-preparation")
    assert scenario.row()["open"] is None


def test_organiser_of_another_organisation_cannot_download_or_sync(
    service: ActivitiesService,
) -> None:
    scenario = ShiftScenario(service, people=1)
    ours = OrganisersPhone(scenario)
    ours.prepare()
    theirs = OrganisersPhone(scenario, PATHS[OTHER])
    theirs.prepared = ours.prepared
    base = f"/onsite/{scenario.shift_id}"
    csrf = theirs.browser.get(f"{base}/fresh", headers=JSON).json["csrf"]
    bodies: tuple[tuple[str, dict[str, Any]], ...] = (("prepare", {}), ("sync", {"taps": []}))
    for endpoint, body in bodies:
        theirs.browser.post_json(
            f"{base}/{endpoint}", body, headers=JSON | {"X-CSRF": csrf}, status=(403, 422)
        )
    assert theirs.send(theirs.tap(), status=403)["status"] == 403
    assert scenario.row()["open"] is None


def test_sync_needs_the_csrf_token_and_a_session(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service, people=1)
    phone = OrganisersPhone(scenario)
    phone.prepare()
    body = phone.prepared | {"phone_sent_at": phone.now(), "taps": [phone.tap()]}
    endpoint = f"/onsite/{scenario.shift_id}/sync"
    phone.browser.post_json(endpoint, body, headers=JSON, status=403)
    phone.browser.reset()
    assert browser_for(service).get(f"/onsite/{scenario.shift_id}/fresh", headers=JSON, status=401)
    assert scenario.row()["open"] is None


def test_offline_page_and_service_worker_contain_no_personal_data(
    service: ActivitiesService,
) -> None:
    scenario = ShiftScenario(service, people=2)
    phone = OrganisersPhone(scenario)
    page = phone.browser.get(f"/onsite/{scenario.shift_id}/offline")
    assert "李000" not in page.text
    assert page.html.find("noscript")
    worker = browser_for(service).get("/onsite/worker.js")
    assert worker.content_type == "text/javascript"
    assert worker.headers["Cache-Control"] == "no-cache"
    assert cookies.SESSION not in worker.text
