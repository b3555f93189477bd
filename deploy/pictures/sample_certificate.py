"""Run the hours service with one volunteer's sample data, for pictures of a real certificate."""

from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from threading import Thread
from typing import Any

from cryptography.hazmat.primitives import serialization
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from flask import Flask
from werkzeug.serving import make_server

from deploy.local.embedded import temporary_mongo
from services.hours.consumers import handlers
from services.hours.context import Context
from services.hours.settings import HoursSettings
from services.hours.store import Store
from services.hours.store.format import FORMAT
from services.hours.wsgi import create
from shared.contracts import activities, volunteers
from shared.contracts.catalogue import CONTRACTS
from shared.contracts.envelope import Contract, format_instant, new_event
from shared.ids import id_from, new_id
from shared.messaging.batch import process_events
from shared.security.auth import Grant, Identity
from shared.security.tokens import sign
from shared.settings import Settings
from shared.storage.format import migrate
from shared.storage.mongo import connect

_NOW = datetime(2026, 11, 21, 1, 0, tzinfo=UTC)
_COUNTY, _TOWN = id_from("county"), id_from("town")
_PATHS = {_COUNTY: f"/{_COUNTY}/", _TOWN: f"/{_COUNTY}/{_TOWN}/"}
_VOLUNTEER, _LEADER, _CLERK = id_from("volunteer"), id_from("leader"), id_from("clerk")
_MASTER = {1: bytes(32)}
_SERVED = (
    (3, "敬老院陪伴", "陪伴老人", "城东街道敬老院", 148),
    (9, "儿童之家周末课堂", "科普讲师", "东门社区儿童之家", 120),
    (17, "“巾帼志愿”进社区：义诊、理发与心理疏导", "引导员", "青云镇文化中心广场", 205),
    (24, "敬老院陪伴", "陪伴老人", "城东街道敬老院", 151),
    (31, "科技下乡直播培训", "助教", "青云镇农技站", 180),
)


@dataclass(frozen=True)
class SampleCertificate:
    """The service's URL, a certificate's PDF and the URL of its verification page."""

    url: str
    paper: bytes
    check: str


@contextmanager
def serve_sample_certificate() -> Iterator[SampleCertificate]:
    """Start the service, seed it and issue a certificate through its API."""
    keys = _keys()
    with temporary_mongo() as uri:
        site = "https://kindhours.example"
        settings = Settings("hours", uri, "kindhours_hours", "", keys[1], site)
        app = create(settings, clock=lambda: _NOW, own=HoursSettings(master_keys=_MASTER))
        migrate(app.extensions["kindhours"].database, FORMAT)
        _seed(settings)
        certificate, pdf = _issue_certificate(app, keys[0])
        server = make_server("127.0.0.1", 0, app, threaded=True)
        Thread(target=server.serve_forever, daemon=True).start()
        try:
            url = f"http://127.0.0.1:{server.server_port}"
            yield SampleCertificate(url, pdf, certificate["check_url"].replace(site, url))
        finally:
            server.shutdown()


def _seed(settings: Settings) -> None:
    """Seed the database by passing sample events to the service's handlers."""
    store = Store(connect(settings), _MASTER)
    event_handlers = handlers(Context.from_settings(settings, store, HoursSettings(), lambda: _NOW))

    def deliver(handler: str, contract: type[Contract], data: Mapping[str, Any]) -> None:
        event = new_event(
            CONTRACTS[contract.type], "x", data, event_id=new_id(), at=_NOW, request_id=""
        )
        process_events(handler, event_handlers[handler], [event])

    for key, name in ((_COUNTY, "青云县妇女联合会"), (_TOWN, "青云县城东街道妇女联合会")):
        deliver("hours.keep_organisation", volunteers.OrganisationChanged, _unit(key, name))
    for key, name, number in (
        (_VOLUNTEER, "王秀英", "V00012345"),
        (_LEADER, "李桂兰", "V00000021"),
    ):
        deliver("hours.keep_volunteer", volunteers.VolunteerRegistered, _person(key, name, number))
    for served in _SERVED:
        deliver("hours.keep_activity", activities.ActivityPublished, _activity(*served))
        deliver("hours.credit_attendance", activities.AttendanceRecorded, _attendance(*served))


def _issue_certificate(app: Flask, key: str) -> tuple[dict[str, Any], bytes]:
    """Set the signatories, issue the volunteer's certificate and return it with its PDF."""
    api, root = app.test_client(), "/api/v1/certificates"
    signatories = {
        "responsible": "陈月华",
        "handler": "李敏",
        "contact": "人民路 12 号，0571-88001234",
    }
    clerk = _bearer(key, _CLERK, Grant("coordinator", _PATHS[_COUNTY]))
    api.put(f"{root}/issuers/{_TOWN}", json=signatories, headers=clerk)
    volunteer = _bearer(key, _VOLUNTEER)
    period = {"from": "2026-05-01", "to": "2026-11-21"}
    [certificate] = api.post(root, json=period, headers=volunteer).get_json()["items"]
    return certificate, api.get(f"{root}/{certificate['number']}.pdf", headers=volunteer).data


def _bearer(key: str, volunteer_id: str, *grants: Grant) -> dict[str, str]:
    token = sign(Identity(volunteer_id, "V", grants), key, at=_NOW, minutes=60)
    return {"Authorization": f"Bearer {token}"}


def _keys() -> tuple[str, str]:
    private, pem = Ed25519PrivateKey.generate(), serialization.Encoding.PEM
    plain = serialization.NoEncryption()
    return (
        private.private_bytes(pem, serialization.PrivateFormat.PKCS8, plain).decode(),
        private.public_key()
        .public_bytes(pem, serialization.PublicFormat.SubjectPublicKeyInfo)
        .decode(),
    )


def _unit(key: str, name: str) -> dict[str, Any]:
    level, parent = ("county", None) if key == _COUNTY else ("town", _COUNTY)
    return {
        "organisation_id": key,
        "name": name,
        "level": level,
        "code": None,
        "parent_id": parent,
        "path": _PATHS[key],
        "status": "active",
        "revision": 1,
    }


def _person(key: str, name: str, number: str) -> dict[str, Any]:
    return {
        "volunteer_id": key,
        "number": number,
        "name": name,
        "pinyin": [],
        "sex": "female",
        "birth_date": "1970-05-05",
        "phone": None,
        "email": None,
        "wants_email": False,
        "language": "zh",
        "status": "active",
        "organisation_id": _TOWN,
        "organisation_path": _PATHS[_TOWN],
        "team_ids": [],
        "qualifications": [],
        "revision": 1,
    }


def _activity(day: int, title: str, role: str, address: str, minutes: int) -> dict[str, Any]:
    start, end = _times(day, minutes)
    return {
        "activity_id": id_from("activity", str(day)),
        "title": title,
        "kind": "elderly",
        "organisation_id": _TOWN,
        "organisation_path": _PATHS[_TOWN],
        "person_in_charge_id": _LEADER,
        "address": address,
        "status": "published",
        "shifts": [{"shift_id": id_from("shift", str(day)), "start": start, "end": end}],
        "revision": 1,
    }


def _attendance(day: int, title: str, role: str, address: str, minutes: int) -> dict[str, Any]:
    start, end = _times(day, minutes)
    return {
        "attendance_id": id_from("attendance", str(day)),
        "sign_up_id": id_from("place", str(day)),
        "activity_id": id_from("activity", str(day)),
        "activity_title": title,
        "kind": "elderly",
        "organisation_id": _TOWN,
        "organisation_path": _PATHS[_TOWN],
        "shift_id": id_from("shift", str(day)),
        "role": role,
        "volunteer_id": _VOLUNTEER,
        "shift_start": start,
        "shift_end": end,
        "check_in_at": start,
        "check_out_at": end,
        "checked_in_by": "qr",
        "checked_out_by": "qr",
        "recorded_by": None,
        "reason": None,
        "void": False,
        "revision": 1,
    }


def _times(day: int, minutes: int) -> tuple[str, str]:
    start = datetime(2026, 5, day, 1, 0, tzinfo=UTC)
    return format_instant(start), format_instant(start + timedelta(minutes=minutes))
