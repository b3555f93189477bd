"""Issue, download and verify certificates for a volunteer with hours in May 2026."""

from collections.abc import Callable
from dataclasses import dataclass
from io import BytesIO
from typing import Any

from flask.testing import FlaskClient
from pypdf import PdfReader
from werkzeug.test import TestResponse

from services.hours.store import Store
from shared.ids import id_from
from shared.messaging.batch import process_events
from shared.messaging.outcomes import Done
from shared.pages import cookies
from shared.security.auth import Identity
from shared.security.identity_tickets import IdentityNumber, Purpose, sign_ticket
from tests.integration.hours.service import HoursService
from tests.support.pages import open_browser
from tests.unit.hours.attendances import VOLUNTEER, attendance

COUNTY, TOWN, OTHER = "c" * 24, "e" * 24, "f" * 24
LEADER, COORDINATOR = id_from("leader"), id_from("clerk")
PATHS = {COUNTY: f"/{COUNTY}/", TOWN: f"/{COUNTY}/{TOWN}/", OTHER: f"/{COUNTY}/{OTHER}/"}
NAMES = {COUNTY: "青云县妇女联合会", TOWN: "城东街道妇女联合会", OTHER: "城西街道妇女联合会"}
SIGNATORIES = {"responsible": "陈月华", "handler": "李敏", "contact": "人民路 12 号，0571-88001234"}
MAY = {"from": "2026-05-01", "to": "2026-05-31"}
ID_NUMBER = "11010519491231002X"
URL = "https://zhiyuan.example.cn"


@dataclass
class CertificateClient:
    """Calls the certificate API; ``api`` itself is not signed in."""

    service: HoursService
    store: Store
    api: FlaskClient
    bearer: Callable[..., dict[str, str]]
    token_private_key: str

    def credit_attendance(
        self, *, name: str = "1", day: int = 0, unit: str = TOWN, **more: Any
    ) -> None:
        """Credit the volunteer with 148 minutes (09:02 to 11:30)."""
        place = {"organisation_id": unit, "organisation_path": PATHS[unit]}
        self.service.credit(attendance(name=name, day=day, **{**place, **more}))

    def request_issue(
        self, *, key: str | None = None, by: str = VOLUNTEER, **body: Any
    ) -> TestResponse:
        headers = self.bearer(by) | ({"Idempotency-Key": key} if key else {})
        return self.api.post("/api/v1/certificates", json={**MAY, **body}, headers=headers)

    def issue(self, **body: Any) -> dict[str, Any]:
        """Issue exactly one certificate and return it."""
        response = self.request_issue(**body)
        assert response.status_code == 201, response.text
        [certificate] = response.get_json()["items"]
        assert isinstance(certificate, dict)
        return certificate

    def download(self, number: str, by: str = VOLUNTEER) -> TestResponse:
        return self.api.get(f"/api/v1/certificates/{number}.pdf", headers=self.bearer(by))

    def sign_ticket(
        self, *, by: str = VOLUNTEER, holder: str = VOLUNTEER, purpose: Purpose = "certificate"
    ) -> str:
        """Return a ticket for ID_NUMBER, as the volunteers service signs it."""
        return sign_ticket(
            {holder: IdentityNumber("resident_card", ID_NUMBER)},
            purpose=purpose,
            by=Identity(by, "V1"),
            private_key=self.token_private_key,
            at=self.service.clock(),
        )

    def verify(self, certificate: dict[str, Any], code: str | None = None) -> dict[str, Any]:
        response = self.api.get(
            f"/api/v1/certificates/{certificate['number']}/check",
            query_string={"c": certificate["code"] if code is None else code},
        )
        assert response.status_code == 200, response.text
        body = response.get_json()
        assert isinstance(body, dict)
        return body

    def browse(self, headers: dict[str, str]) -> Any:
        """Return a browser, over HTTPS like URL, of the person whom the headers sign in."""
        token = headers["Authorization"].removeprefix("Bearer ")
        browser = open_browser(self.api.application)
        browser.set_cookie(f"__Host-{cookies.SESSION}", token)
        browser.extra_environ["wsgi.url_scheme"] = "https"
        return browser

    def coordinator(self, path: str = PATHS[COUNTY]) -> dict[str, str]:
        """Headers of a coordinator."""
        return self.bearer(COORDINATOR, [("coordinator", path)])

    def set_signatories(self, unit: str = COUNTY, **more: Any) -> TestResponse:
        return self.api.put(
            f"/api/v1/certificates/issuers/{unit}",
            json={**SIGNATORIES, **more},
            headers=self.coordinator(),
        )

    def reverse(self, name: str = "1", reason: str = "重复记录") -> None:
        """Reverse the first credit of an attendance, as a coordinator."""
        key = f"{id_from('attendance', name)}-000"
        response = self.api.post(
            f"/api/v1/journals/{key}/reverse", json={"reason": reason}, headers=self.coordinator()
        )
        assert response.status_code == 201, response.text

    def deliver_corrections(self) -> None:
        handler = "hours.supersede_certificates"
        events = self.service.events("hours_corrected")
        outcomes = process_events(handler, self.service.handlers[handler], events)
        assert outcomes == [Done()] * len(events)


def text_of(pdf: bytes) -> str:
    """Extract the text of a PDF."""
    return "\n".join(page.extract_text() for page in PdfReader(BytesIO(pdf)).pages)
