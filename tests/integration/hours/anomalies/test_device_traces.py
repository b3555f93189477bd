"""Anomaly detection from device and location traces, which are stored outside the ledger.

A trace is the device id and the distance from the venue that came with a check-in. HERE and
THERE are venues about 90 km apart; radius and distance are in metres.
``attendance(check_in, check_out, shift)`` builds an attendance event, by default of 148
creditable minutes on 3 May 2026; ``name`` determines its id. ``detected_kinds`` runs the scan,
with the given thresholds.
"""

from datetime import timedelta
from typing import Any

from services.hours.core.replicas.operations import replicate_activities
from services.hours.oversight.anomalies.domain.detectors import Thresholds
from services.hours.oversight.anomalies.operations import detect
from services.hours.store.format import FORMAT
from shared.contracts.activities import ActivityPublished
from shared.contracts.catalogue import CONTRACTS
from shared.contracts.envelope import format_instant, new_event
from shared.ids import id_from, new_id
from shared.storage.expiry import delete_expired
from tests.integration.hours.service import HoursService
from tests.unit.hours.attendances import ORGANISATION, at, attendance

HERE = {"latitude": 29.45, "longitude": 119.89, "radius": 300}
THERE = {"latitude": 30.25, "longitude": 120.17, "radius": None}


def publish(service: HoursService, name: str, place: Any) -> str:
    """Replicate an activity at this place and return its id."""
    key = id_from("activity", name)
    data = {
        "activity_id": key,
        "title": name,
        "kind": "elderly",
        "organisation_id": ORGANISATION,
        "organisation_path": f"/{ORGANISATION}/",
        "person_in_charge_id": "x",
        "address": "",
        "status": "published",
        "shifts": [
            {
                "shift_id": key,
                "start": format_instant(at("09:00")),
                "end": format_instant(at("12:00")),
            }
        ],
        "place": place,
        "revision": 1,
    }
    contract = CONTRACTS[ActivityPublished.type]
    event = new_event(contract, key, data, event_id=new_id(), at=at("08:00"), request_id="")
    replicate_activities([event], store=service.store)
    return key


def detected_kinds(service: HoursService, **limits: int) -> list[str]:
    service.clock.now = at("20:00")
    detect(context=service.context, limits=Thresholds(**limits))
    return sorted(row["kind"] for row in service.database["findings"].find())


def test_device_shared_by_many_volunteers_is_detected(service: HoursService) -> None:
    for n in range(4):
        data = attendance(name=f"{n}", volunteer_id=id_from("who", f"{n}"), device="f00d")
        service.credit(data)
        service.credit(data)
    assert service.database["traces"].count_documents({}) == 4
    assert detected_kinds(service) == ["shared_device"]
    assert all("device" not in journal for journal in service.journals()), (
        "the ledger stores no device data"
    )


def test_distant_check_ins_on_one_morning_are_detected(service: HoursService) -> None:
    for name, place, times in (("a", HERE, ("09:00", "10:00")), ("b", THERE, ("10:10", "11:00"))):
        service.credit(
            attendance(*times, times, name=name, activity_id=publish(service, name, place))
        )
    assert detected_kinds(service) == ["too_far_apart"]


def test_check_ins_outside_the_venue_radius_are_detected(service: HoursService) -> None:
    key = publish(service, "a", HERE)
    for n in range(3):
        who: dict[str, Any] = {"volunteer_id": id_from("who", f"{n}"), "activity_id": key}
        service.credit(
            attendance(name=f"{n}", checked_in_by="location", distance=301 - n % 2, **who)
        )
    assert detected_kinds(service, outside_times=3) == []
    service.credit(attendance(name="3", checked_in_by="location", distance=390, activity_id=key))
    service.clock.advance(days=1)
    service.store.findings.request_scan(at("20:00"))
    assert detected_kinds(service, outside_times=3) == ["outside_place"]


def test_attendance_without_device_data_stores_no_trace(service: HoursService) -> None:
    service.credit(attendance())
    assert service.database["traces"].count_documents({}) == 0


def test_traces_expire_after_90_days(service: HoursService) -> None:
    service.database["traces"].insert_one({"at": service.clock()})
    for days, count in ((89, 1), (90, 0)):
        delete_expired(service.database, FORMAT.indexes, service.clock() + timedelta(days=days))
        assert service.database["traces"].count_documents({}) == count
