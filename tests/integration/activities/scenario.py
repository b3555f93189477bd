"""A published activity with accepted volunteers, for attendance tests."""

from collections.abc import Callable, Sequence
from concurrent.futures import ThreadPoolExecutor
from datetime import timedelta
from typing import Any

from werkzeug.test import TestResponse

from shared.contracts.envelope import Event
from shared.ids import id_from
from shared.storage.mongo import Document
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import COUNTY, PATHS, shift_and_role_ids, shift_fields

OTHER_ORGANISER = "0b" * 12


class ShiftScenario:
    """An activity with ``people`` signed up, and the clock at the start of its first shift."""

    def __init__(
        self,
        service: ActivitiesService,
        people: int = 3,
        *,
        hours: float = 49,
        length: float = 2,
        shifts: Sequence[Document] | None = None,
        places: int | None = None,
        **fields: Any,
    ) -> None:
        self.service = service
        room = people if places is None else places
        shift_bodies = shifts or [shift_fields(service, hours, length, max(1, room))]
        self.activity = service.publish_activity(shifts=shift_bodies, **fields)
        self.activity_id = self.activity["activity_id"]
        self.shift_id, self.role_id = shift_and_role_ids(self.activity)
        self.people = service.put_volunteers(people)
        for shift in self.activity["shifts"]:
            for volunteer_id in self.people:
                response = service.sign_up(shift["shift_id"], volunteer_id)
                assert response.status_code == 201, response.json
        self.sign_up_ids = [id_from(self.shift_id, person_id) for person_id in self.people]
        service.publish_events()
        service.clock.now = (
            service.get_sign_up(self.sign_up_ids[0])["start"] if people else service.clock.now
        )

    def advance(self, **delta: float) -> None:
        self.service.clock.now += timedelta(**delta)

    def organiser_headers(self) -> dict[str, str]:
        """Return the headers of a county organiser who is not signed up."""
        return self.service.bearer(OTHER_ORGANISER, [("organiser", PATHS[COUNTY])])

    def code(self, shift_id: str | None = None, by: Any = None) -> Document:
        response = self.service.request(
            "GET", f"/shifts/{shift_id or self.shift_id}/code", by=by or self.organiser_headers()
        )
        assert response.status_code == 200, response.json
        return dict(response.json or {})

    def scan(self, endpoint: str, by: str, **headers: str) -> TestResponse:
        """Post the current QR code to ``check-ins`` or ``check-outs``."""
        return self.service.request(
            "POST", f"/{endpoint}", {"token": self.code()["url"]}, by=by, **headers
        )

    def check_in(self, by: str) -> Document:
        response = self.scan("check-ins", by)
        assert response.status_code == 200, response.json
        return dict(response.json or {})

    def check_out(self, by: str) -> Document:
        response = self.scan("check-outs", by)
        assert response.status_code == 200, response.json
        return dict(response.json or {})

    def roll_call(
        self, *rows: Document, by: Any = None, shift_id: str | None = None
    ) -> TestResponse:
        path = f"/shifts/{shift_id or self.shift_id}/roll-call"
        return self.service.request(
            "POST", path, {"rows": list(rows)}, by=by or self.organiser_headers()
        )

    def row(self, index: int = 0) -> Document:
        return self.service.get_sign_up(self.sign_up_ids[index])

    def attendance_events(self) -> list[Event]:
        """Publish pending events and return the attendance events among them."""
        kind = "activities.attendance_recorded"
        return [event for event in self.service.publish_events() if event["type"] == kind]


def in_parallel(work: Callable[[int], Any], times: int) -> list[Any]:
    """Run ``work(0)`` to ``work(times - 1)`` in parallel threads, and return the results."""
    with ThreadPoolExecutor(times) as pool:
        return list(pool.map(work, range(times)))
