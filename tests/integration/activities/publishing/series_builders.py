"""Build and edit weekly series."""

from datetime import datetime
from typing import Any

from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import shift_body, shift_fields


def repeat(service: ActivitiesService, activity_id: str, times: int, **overrides: Any) -> list[Any]:
    body = {"times": times, "publish": True, **overrides}
    response = service.request(
        "POST", f"/activities/{activity_id}/repeat", body, by=service.organiser_headers()
    )
    assert response.status_code == 200, response.json
    return list(response.json["items"])


def get_activity(service: ActivitiesService, activity_id: str) -> Any:
    return service.request("GET", f"/activities/{activity_id}").json


class SeriesEditor:
    """Three weeks, each with a shift at 10:00 and one at 15:00."""

    def __init__(self, service, **fields):
        self.service = service
        shifts = [shift_fields(service, 49), shift_fields(service, 54)]
        first = service.publish_activity(shifts=shifts, **fields)["activity_id"]
        self.ids = [first, *(week["activity_id"] for week in repeat(service, first, 2))]

    def week(self, number):
        return get_activity(self.service, self.ids[number])

    def shifts(self, number):
        return [
            shift_body(shift) for shift in self.week(number)["shifts"] if not shift["cancelled"]
        ]

    def hours(self, number):
        starts = (datetime.fromisoformat(shift["start"]) for shift in self.shifts(number))
        return [start.astimezone(self.service.activity_settings.zone).hour for start in starts]

    def edit_week(self, number, **fields):
        response = self.service.edit_activity(self.week(number), **fields)
        assert response.status_code == 200, response.json

    def send(self, method, path, number=0, **fields):
        headers = {"If-Match": f'"{self.week(number)["revision"]}"'}
        path = f"/activities/{self.ids[number]}/{path}"
        return self.service.request(
            method, path, fields, by=self.service.organiser_headers(), **headers
        )

    def edit_series(self, number=0, **fields):
        return self.send("PATCH", "series", number, **fields).json["items"]

    def cancel_morning(self, number):
        path = f"/shifts/{self.shifts(number)[0]['shift_id']}/cancel"
        self.service.request(
            "POST", path, {"reason": "场地被占"}, by=self.service.organiser_headers()
        )
