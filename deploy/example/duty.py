"""Create the example's standing duty: this month confirmed, and the next with a proposal."""

from datetime import date, timedelta

from deploy.example import county, programme
from deploy.example.state import ExampleCounty
from shared.time.dates import add_months

_WEEKDAYS = {"mon": "沈玉兰", "wed": "陈丽华", "fri": "俞春燕"}  # and who comes every week
_OTHERS = ("许文静", "胡美娟", "徐爱珍", "宋建芬", "金彩凤")


def proposed_month(today: date) -> str:
    """Return the month whose gaps are filled but not yet confirmed, such as 2027-04."""
    return f"{add_months((today + timedelta(days=1)).replace(day=1), 1):%Y-%m}"


def create_duty(example: ExampleCounty) -> None:
    """Start the duty tomorrow. Call this once its people have their other shifts."""
    organiser, tomorrow = example.organiser, example.at(1).date()
    body = {
        "title": programme.STANDING_DUTY,
        "kind": "便民服务",
        "address": "青禾镇妇女之家",
        "place_id": example.places["青禾镇妇女之家"],
        "risks": "注意交通安全和防滑；身体不适请及时告知负责人。",
        "organisation_id": example.organisations[county.TOWN],
        "weekdays": [*_WEEKDAYS],
        "times": [{"start": "09:00", "end": "11:30"}],
        "places": 2,
        "on_holidays": False,
        "starts_on": tomorrow.isoformat(),
    }
    duty = f"schedule/duties/{organiser.post('schedule/duties', body)['duty_id']}"
    ids = {name: example.users[name].volunteer_id for name in (*_WEEKDAYS.values(), *_OTHERS)}
    organiser.post(f"{duty}/people", {"volunteer_ids": [*ids.values()]})
    for step in ("fill", "confirm"):
        organiser.post(f"{duty}/months/{tomorrow:%Y-%m}/{step}", {})

    month, regulars = f"{duty}/months/{proposed_month(example.today.date())}", dict(_WEEKDAYS)
    for shift in organiser.get(month)["shifts"]:
        weekday = f"{date.fromisoformat(shift['start'][:10]):%a}".lower()
        if name := regulars.pop(weekday, None):
            seat = {"shift_id": shift["shift_id"], "volunteer_id": ids[name], "repeat": "weekly"}
            organiser.post(f"{month}/assignments", seat)
    for step in ("confirm", "fill"):
        organiser.post(f"{month}/{step}", {})
