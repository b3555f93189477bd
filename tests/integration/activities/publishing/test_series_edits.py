"""A series edit applies only what changed, to the corresponding shift, and keeps exceptions."""

from datetime import datetime, timedelta

import pytest

from services.activities.programme.store.activities import Activities
from tests.integration.activities.publishing.series_builders import Kitchen
from tests.integration.activities.samples import shift_fields


def moved(shift, hours):
    times = {name: datetime.fromisoformat(shift[name]) for name in ("start", "end")}
    return shift | {name: (at + timedelta(hours=hours)).isoformat() for name, at in times.items()}


@pytest.fixture(params=["current", "earlier release"])
def kitchen(request, office):
    series = Kitchen(office)
    if request.param == "earlier release":
        added = ["exceptions", "shifts.$[].origin", "shifts.$[].roles.$[].origin"]
        office.store.activities.rows.update_many({}, {"$unset": dict.fromkeys(added, "")})
    return series


@pytest.mark.parametrize(
    ("exception", "hours"),
    [("cancelled", [15]), ("removed", [15]), ("moved", [15, 18]), ("extra", [7, 11, 15])],
)
def test_only_the_corresponding_shift_moves(kitchen, exception, hours):
    morning, afternoon = kitchen.shifts(1)
    early = shift_fields(kitchen.office, 46 + 7 * 24)
    if exception == "cancelled":
        kitchen.cancel_morning(1)
    else:
        instead = {"removed": [], "moved": [moved(morning, 8)], "extra": [early, morning]}
        kitchen.edit_week(1, shifts=[*instead[exception], afternoon])
    morning, afternoon = kitchen.shifts(0)
    weeks = kitchen.edit_series(shifts=[moved(morning, 1), afternoon])
    assert [kitchen.hours(1), kitchen.hours(2)] == [hours, [11, 15]]
    assert weeks[1]["kept"] == ([] if exception == "extra" else ["shifts"])


def test_edit_from_a_week_with_a_cancelled_shift_moves_the_right_shift(kitchen):
    kitchen.cancel_morning(0)
    kitchen.edit_series(shifts=[moved(kitchen.shifts(0)[0], 1)])
    assert kitchen.hours(1) == [10, 16]


def test_a_shift_is_added_moved_and_removed_in_every_week(kitchen):
    kitchen.cancel_morning(1)
    kitchen.edit_series(shifts=[*kitchen.shifts(0), shift_fields(kitchen.office, 58)])
    assert kitchen.hours(1) == [15, 19]
    kitchen.edit_series(1, shifts=[moved(kitchen.shifts(1)[1], 1)])
    assert [kitchen.hours(0), kitchen.hours(2)] == [[10, 15, 19], [10, 20]]


def test_a_week_keeps_its_own_roles_and_fields(kitchen):
    shifts = kitchen.shifts(1)
    shifts[0]["roles"][0] |= {"places": 9, "minimum": 4}
    shifts[0]["roles"].append({"name": "司机", "places": 1})
    kitchen.edit_week(1, shifts=shifts, address="老年大学", qualifications=["驾驶证"])
    shifts = kitchen.shifts(0)
    shifts[0]["roles"][0] |= {"name": "帮厨", "places": 5}
    weeks = kitchen.edit_series(shifts=shifts, address="新食堂", qualifications=["健康证"])
    special, regular = kitchen.week(1), kitchen.week(2)
    roles = special["shifts"][0]["roles"]
    assert [(role["name"], role["places"]) for role in roles] == [("帮厨", 9), ("司机", 1)]
    assert roles[0]["minimum"] == 4
    assert (special["address"], special["qualifications"]) == ("老年大学", ["驾驶证", "健康证"])
    assert (regular["address"], regular["shifts"][0]["roles"][0]["places"]) == ("新食堂", 5)
    assert [week["kept"] for week in weeks] == [[], ["address", "shifts"], []]


def test_editing_from_an_exceptional_week_changes_the_regular_ones(office):
    kitchen = Kitchen(office)
    morning, afternoon = kitchen.shifts(0)
    kitchen.edit_week(0, address="老年大学", bring="围裙", shifts=[moved(morning, 1), afternoon])
    kitchen.edit_series(address="新食堂", bring="围裙", shifts=[moved(morning, 2), afternoon])
    week = kitchen.week(1)
    assert (week["address"], week["bring"], kitchen.hours(1)) == ("新食堂", "", [12, 15])


def test_the_sign_up_window_is_carried_week_by_week(kitchen):
    kitchen.edit_series(closes_at=kitchen.office.at(days=1).isoformat())
    assert datetime.fromisoformat(kitchen.week(2)["closes_at"]) == kitchen.office.at(days=15)


def test_a_refused_week_is_untouched_and_the_others_change(office):
    kitchen = Kitchen(office)
    office.sign_up(kitchen.shifts(1)[0]["shift_id"], office.volunteer())
    before = kitchen.week(1)
    weeks = kitchen.edit_series(title="午后厨房", shifts=kitchen.shifts(0)[1:])
    assert [week["status"] for week in weeks] == ["done", "refused", "done"]
    assert (kitchen.week(1), kitchen.hours(2)) == (before, [15])


def test_a_crash_halfway_changes_no_week(office, monkeypatch):
    kitchen, save = Kitchen(office), Activities.save

    def crash_at_last_week(store, activity, *arguments):
        if activity["_id"] == kitchen.ids[2]:
            raise RuntimeError("crashed")
        return save(store, activity, *arguments)

    monkeypatch.setattr(Activities, "save", crash_at_last_week)
    assert kitchen.send("PATCH", "series", title="午后厨房").status_code == 500
    assert kitchen.week(0)["title"] == kitchen.week(2)["title"]
