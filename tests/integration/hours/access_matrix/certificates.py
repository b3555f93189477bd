"""Expected statuses of the certificate routes."""

from datetime import date

from services.hours.benefits.certificate_printing.domain import PrintRequest
from services.hours.benefits.certificate_printing.operations import print_certificates
from services.hours.benefits.certificates.domain.certificate import CertificateRequest
from services.hours.benefits.certificates.operations.issuers import set_signatories
from services.hours.benefits.certificates.operations.issuing import issue_certificates
from shared.contracts.volunteers import VolunteerRegistered
from shared.security.auth import Grant, Identity
from tests.integration.hours.access_matrix.callers import (
    COUNTY,
    OTHER,
    PATH,
    TOWN,
    VOLUNTEER,
    Route,
)
from tests.integration.hours.service import HoursService, person
from tests.unit.hours.attendances import ZONE

ROOT = Identity("root", "V0", (Grant("administrator", "/"),))
SIGNATORIES = {"name": None, "responsible": "陈月华", "handler": "李敏", "contact": "0571-88001234"}
EVERYBODY = [200, 200, 200, 200, 200, 200, 200, 200, 200]
OWN_PRINT = [401, 403, 403, 403, 403, 200, 403, 200, 404]

ROUTES = {
    "issuing certificates": Route(
        "POST",
        "/api/v1/certificates",
        [401, 201, 409, 409, 409, 409, 409, 409, 201],
        {"from": "2026-05-01", "to": "{today}"},
    ),
    "previewing certificates": Route(
        "POST",
        "/api/v1/certificates/preview",
        [401, 200, 409, 409, 409, 409, 409, 409, 200],
        {"from": "2026-05-01", "to": "{today}"},
    ),
    "previewing a print": Route(
        "POST",
        "/api/v1/certificates/prints/preview",
        [401, 403, 403, 403, 403, 200, 403, 200, 200],
        {"volunteer_ids": [VOLUNTEER]},
    ),
    # No role replaces a ticket. certificates/test_id_numbers.py sends real ones.
    "my certificate with my ID number": Route(
        "POST", "/api/v1/certificates/{number}.pdf", [401, *[422] * 8], {"identity_ticket": "x"}
    ),
    "a print with ID numbers": Route(
        "POST",
        "/api/v1/certificates/prints/{print_id}.pdf",
        [401, 403, 403, 403, 403, 422, 422, 422, 422],
        {"identity_ticket": "x"},
    ),
    "my certificates": Route(
        "GET", "/api/v1/certificates", [401, 200, 200, 200, 200, 200, 200, 200, 200]
    ),
    "my certificate's PDF": Route(
        "GET",
        "/api/v1/certificates/{number}.pdf",
        [401, 200, 404, 404, 404, 404, 404, 404, 200],
    ),
    "verifying a certificate": Route(
        "GET", "/api/v1/certificates/{number}/check?c={code}", EVERYBODY
    ),
    "a public key": Route("GET", "/api/v1/certificates/keys/{key}", EVERYBODY),
    "a public key as a file": Route("GET", "/api/v1/certificates/keys/{key}.pem", EVERYBODY),
    "revoking a certificate": Route(
        "POST",
        "/api/v1/certificates/{number}/revoke",
        [401, 403, 403, 403, 403, 200, 403, 200, 403],
        {"reason": "误开"},
    ),
    "printing certificates": Route(
        "POST",
        "/api/v1/certificates/prints",
        [401, 403, 403, 403, 403, 201, 403, 201, 201],
        {"volunteer_ids": [VOLUNTEER]},
    ),
    "a print": Route("GET", "/api/v1/certificates/prints/{print_id}", OWN_PRINT),
    "a print's PDF": Route("GET", "/api/v1/certificates/prints/{print_id}.pdf", OWN_PRINT),
    "reading signatories": Route(
        "GET", f"/api/v1/certificates/issuers/{TOWN}", [401, 403, 403, 403, 403, 200, 403, 200, 200]
    ),
    "setting signatories": Route(
        "PUT",
        f"/api/v1/certificates/issuers/{TOWN}",
        [401, 403, 403, 403, 403, 200, 403, 200, 200],
        {"responsible": "陈月华", "handler": "李敏", "contact": "0571-88001234"},
    ),
}


def prepare(service: HoursService) -> dict[str, str]:
    """Issue a certificate to the volunteer, and let the other person print one for her."""
    for name in ("certificates", "knocks"):
        service.database[name].delete_many({})
    service.replicate(VolunteerRegistered, person(OTHER, PATH))
    set_signatories(COUNTY, SIGNATORIES, by=ROOT, context=service.context)
    today = service.clock().astimezone(ZONE).date()
    request = CertificateRequest(date(2026, 5, 1), today, "zh")
    volunteer = Identity(VOLUNTEER, "V1")
    [certificate] = issue_certificates(request, by=volunteer, context=service.context)
    coordinator = Identity(OTHER, "V2", ROOT.grants)
    record = print_certificates(PrintRequest([VOLUNTEER]), by=coordinator, context=service.context)
    return {
        "print_id": record["_id"],
        "today": today.isoformat(),
        "number": certificate["_id"],
        "code": certificate["code"],
        "key": certificate["key_id"],
    }
