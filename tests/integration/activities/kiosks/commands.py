"""One valid request for each kiosk command, for the retry tests."""

from tests.integration.activities.commands import Call
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.kiosks.builders import VENUE, KioskScenario, add_kiosk


def add(service: ActivitiesService) -> Call:
    service.put_case(VENUE, "place")
    return Call("/kiosks", {"place_id": VENUE, "name": "前台"}, service.organiser_headers())


def revoke(service: ActivitiesService) -> Call:
    path = f"/kiosks/{add_kiosk(service)['kiosk_id']}/revoke"
    return Call(path, None, service.organiser_headers())


def pair(service: ActivitiesService) -> Call:
    return Call("/kiosks/pairings", {"pairing_code": add_kiosk(service)["pairing_code"]}, None)


def scan_in(service: ActivitiesService) -> Call:
    scenario = KioskScenario(service)
    return Call("/kiosks/scans", {"token": scenario.token, "code": scenario.kiosk_code}, None)


def scan_out(service: ActivitiesService) -> Call:
    call = scan_in(service)
    assert service.request("POST", call.path, call.body).status_code == 200
    service.clock.advance(hours=1)
    return call


def replace_code(service: ActivitiesService) -> Call:
    volunteer_id = service.put_volunteer()
    return Call(f"/kiosks/codes/{volunteer_id}", None, volunteer_id)


def end_code(service: ActivitiesService) -> Call:
    return Call("/kiosks/own-code", None, KioskScenario(service).people[0])
