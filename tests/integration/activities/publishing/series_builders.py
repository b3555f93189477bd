"""Build and edit weekly series."""

from datetime import datetime
from typing import Any

from tests.integration.activities.harness import Office
from tests.integration.activities.samples import kept, shift_fields


def repeat(office: Office, activity_id: str, times: int, **more: Any) -> list[Any]:
    body = {"times": times, "publish": True, **more}
    answer = office.ask("POST", f"/activities/{activity_id}/repeat", body, by=office.organiser())
    assert answer.status_code == 200, answer.json
    return list(answer.json["items"])


def read(office: Office, activity_id: str) -> Any:
    return office.ask("GET", f"/activities/{activity_id}").json


class Kitchen:
    """Three weeks, each with a shift at 10:00 and one at 15:00."""

    def __init__(self, office, **fields):
        self.office = office
        shifts = [shift_fields(office, 49), shift_fields(office, 54)]
        first = office.published(shifts=shifts, **fields)["activity_id"]
        self.ids = [first, *(week["activity_id"] for week in repeat(office, first, 2))]

    def week(self, number):
        return read(self.office, self.ids[number])

    def shifts(self, number):
        return [kept(shift) for shift in self.week(number)["shifts"] if not shift["cancelled"]]

    def hours(self, number):
        starts = (datetime.fromisoformat(shift["start"]) for shift in self.shifts(number))
        return [start.astimezone(self.office.own.zone).hour for start in starts]

    def edit_week(self, number, **fields):
        response = self.office.change(self.week(number), **fields)
        assert response.status_code == 200, response.json

    def send(self, method, path, number=0, **fields):
        headers = {"If-Match": f'"{self.week(number)["revision"]}"'}
        path = f"/activities/{self.ids[number]}/{path}"
        return self.office.ask(method, path, fields, by=self.office.organiser(), **headers)

    def edit_series(self, number=0, **fields):
        return self.send("PATCH", "series", number, **fields).json["items"]

    def cancel_morning(self, number):
        path = f"/shifts/{self.shifts(number)[0]['shift_id']}/cancel"
        self.office.ask("POST", path, {"reason": "场地被占"}, by=self.office.organiser())
