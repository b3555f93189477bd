"""Create the standing duty of the cadre's town.

Its days since the start of last month wait for their attendance to be confirmed. This month's rota
is confirmed. Next month has only a draft of those who come every week, so it opens ready filled.
"""

from datetime import date
from functools import partial

from deploy.county.clock import Timeline
from deploy.example import county, programme
from deploy.example.state import ExampleCounty
from shared.time.dates import add_months

_WEEKDAYS = dict(zip(("mon", "wed", "fri"), (row.name for row in county.ON_DUTY), strict=True))
"""The duty's weekdays, and who comes every week."""
_OTHERS = ("吕巧云", "魏红梅", "范美玲", "姚阿凤", "汪志芳")
_KIND = "便民服务"
_PLANNING_HOUR = 15


def month_to_confirm(today: date) -> date:
    """Return the duty's first day, which is the 1st of last month."""
    return add_months(today.replace(day=1), -1)


def month_to_fill(today: date) -> str:
    """Return next month, such as 2027-04."""
    return f"{add_months(today.replace(day=1), 1):%Y-%m}"


def schedule_duty(example: ExampleCounty, timeline: Timeline) -> None:
    """Schedule the duty's start. Its people sign a paper sheet, so nobody checks in."""
    today = example.today.date()
    first_day = month_to_confirm(today)
    day_before = example.at((first_day - today).days - 1, _PLANNING_HOUR)
    timeline.at(day_before, partial(_start_duty, example, first_day))


def _start_duty(example: ExampleCounty, first_day: date) -> None:
    cadre = example.cadre
    yesterday = example.at(-1).date()
    body = {
        "title": programme.STANDING_DUTY,
        "kind": _KIND,
        "plan_item_id": example.plan_items[first_day.year, _KIND],
        "address": programme.DUTY_CENTRE,
        "place_id": example.venues[programme.DUTY_CENTRE],
        "risks": "注意交通安全和防滑；身体不适请及时告知负责人。",
        "organisation_id": example.organisations[county.WILLOW],
        "weekdays": [*_WEEKDAYS],
        "times": [{"start": "09:00", "end": "11:30"}],
        "places": 2,
        "on_holidays": False,
        "starts_on": first_day.isoformat(),
        "ends_on": yesterday.isoformat(),
    }
    duty = f"schedule/duties/{cadre.post('schedule/duties', body)['duty_id']}"
    ids = [example.users[name].volunteer_id for name in (*_WEEKDAYS.values(), *_OTHERS)]
    cadre.post(f"{duty}/people", {"volunteer_ids": ids})
    for month in sorted({f"{day:%Y-%m}" for day in (first_day, yesterday)}):
        _fill_and_confirm(example, f"{duty}/months/{month}")


def _fill_and_confirm(example: ExampleCounty, month: str) -> None:
    for step in ("fill", "confirm"):
        example.cadre.post(f"{month}/{step}", {}, keyed=False)


def continue_duty(example: ExampleCounty) -> None:
    """Let the duty go on from tomorrow. Call this once its people have their other shifts."""
    cadre = example.cadre
    today = example.today.date()
    duty = f"schedule/duties/{cadre.get('schedule/duties')['items'][0]['duty_id']}"
    cadre.patch(duty, {"ends_on": None})
    # Its people may be needed for the shift that is in progress today.
    cadre.post(f"{duty}/closures", {"first_day": f"{today}", "last_day": f"{today}"})
    _fill_and_confirm(example, f"{duty}/months/{today:%Y-%m}")

    month = f"{duty}/months/{month_to_fill(today)}"
    regulars = dict(_WEEKDAYS)
    for shift in cadre.get(month)["shifts"]:
        weekday = f"{date.fromisoformat(shift['start'][:10]):%a}".lower()
        if name := regulars.pop(weekday, None):
            seat = {"shift_id": shift["shift_id"], "volunteer_id": example.users[name].volunteer_id}
            cadre.post(f"{month}/assignments", seat | {"repeat": "weekly"})
