"""A town with an ended activity, and API clients for its staff and one volunteer."""

from collections.abc import Callable
from functools import partial
from io import BytesIO
from typing import Any

from flask.testing import FlaskClient

from services.hours.core.replicas.operations import replicate_activities
from services.hours.oversight.corrections.domain.batches import new_batch_of_one
from services.hours.oversight.corrections.operations.batch_state import add_batch
from shared.contracts.activities import ActivityClosed
from shared.contracts.catalogue import CONTRACTS
from shared.contracts.envelope import format_instant, new_event
from shared.contracts.volunteers import OrganisationChanged, VolunteerRegistered
from shared.ids import id_from, new_id
from tests.integration.hours.access_matrix.callers import COUNTY, ELSEWHERE, PATH, TOWN, VOLUNTEER
from tests.integration.hours.service import HoursService, organisation, person
from tests.unit.hours.attendances import at

FILER, APPROVER, CHECKER = "1" * 24, "2" * 24, "3" * 24
ACTIVITY, SHIFT = id_from("activity", "late"), id_from("shift", "late")
PDF = b"%PDF-1.7\n" + b"a list with signatures\n" * 20 + b"%%EOF\n"
PNG = b"\x89PNG\r\n\x1a\n" + b"a photograph" * 20
ORGANISER = [("organiser", PATH)]
COORDINATOR = [("coordinator", f"/{COUNTY}/")]


def activity(**more: Any) -> dict[str, Any]:
    """Return the event data of an activity with one shift, 09:00 to 12:00."""
    return {
        "activity_id": ACTIVITY,
        "title": "敬老院陪伴",
        "kind": "elderly",
        "organisation_id": TOWN,
        "organisation_path": PATH,
        "person_in_charge_id": FILER,
        "address": "东湖南门",
        "status": "ended",
        "shifts": [
            {
                "shift_id": SHIFT,
                "start": format_instant(at("09:00")),
                "end": format_instant(at("12:00")),
            }
        ],
        "revision": 1,
        **more,
    }


def replicate_activity(service: HoursService, **more: Any) -> None:
    """Deliver the activity to the replica."""
    contract = CONTRACTS[ActivityClosed.type]
    data = activity(**more)
    event = new_event(contract, "x", data, event_id=new_id(), at=at("12:00"), request_id="")
    replicate_activities([event], store=service.store)


def open_office(service: HoursService) -> None:
    """Replicate the town, its people and its activity; set the clock to that evening."""
    service.clock.now = at("18:00")
    service.replicate(
        OrganisationChanged,
        organisation("县", f"/{COUNTY}/"),
        organisation("镇", PATH),
        organisation("外县", f"/{ELSEWHERE}/"),
    )
    people = {VOLUNTEER: "王秀英", FILER: "李主任", APPROVER: "陈书记", CHECKER: "赵干事"}
    for key, name in people.items():
        service.replicate(VolunteerRegistered, person(key, PATH, name=name, number=f"V{key[:3]}"))
    replicate_activity(service)


def store_batch_of_one(entry: Any, context: Any) -> None:
    """Store a waiting back-entry with its batch, without the checks of submitting it."""
    line = {**entry, "batch_id": entry["_id"], "position": 0}
    context.store.transaction(partial(add_batch, new_batch_of_one(line), [line], context))


class OfficeApi:
    """Calls the API as the filer, checker, approver or volunteer."""

    def __init__(
        self, service: HoursService, api: FlaskClient, bearer: Callable[..., dict[str, str]]
    ) -> None:
        self.service, self.api, self._bearer = service, api, bearer
        open_office(service)
        self.filer = bearer(FILER, ORGANISER, "en")
        self.approver = bearer(APPROVER, COORDINATOR, "en")
        self.checker = bearer(CHECKER, ORGANISER, "en")
        self.volunteer = bearer(VOLUNTEER, (), "en")

    def headers_for(self, who: str, *grants: tuple[str, str]) -> dict[str, str]:
        return self._bearer(who, grants, "en")

    def request(self, method: str, path: str, body: Any = None, *, by: dict[str, str]) -> Any:
        return self.api.open(f"/api/v1/{path}", method=method, json=body, headers=by)

    def file(self, *, by: Any = None, **more: Any) -> Any:
        """File a back-entry, by default for VOLUNTEER from 09:30 to 11:00."""
        body = {
            "shift_id": SHIFT,
            "volunteer_id": VOLUNTEER,
            "check_in_at": at("09:30").isoformat(),
            "check_out_at": at("11:00").isoformat(),
            "role": "陪伴",
            "reason": "手机没电，未能签到",
            **more,
        }
        return self.request("POST", "back-entries", body, by=by or self.filer)

    def upload_proof(
        self,
        key: str,
        data: bytes = PDF,
        name: str = "list.pdf",
        content_type: str = "application/pdf",
        *,
        by: Any = None,
        collection: str = "back-entries",
    ) -> Any:
        form = {"file": (BytesIO(data), name, content_type)}
        headers = by or self.filer
        return self.api.post(f"/api/v1/{collection}/{key}/proof", data=form, headers=headers)

    def file_with_proof(self, **more: Any) -> str:
        """File a back-entry with a proof and return its id."""
        key = str(self.file(**more).json["back_entry_id"])
        assert self.upload_proof(key).status_code == 200
        return key

    def approve(self, key: str, *, by: Any = None, **body: Any) -> Any:
        """Approve the back-entry with the digest of its current proof."""
        row = self.service.database["back_entries"].find_one({"_id": key}) or {}
        seen = (row.get("proof") or {"sha256": "0" * 64})["sha256"]
        body = {"proof_sha256": seen, **body}
        return self.request("POST", f"back-entries/{key}/approve", body, by=by or self.approver)
