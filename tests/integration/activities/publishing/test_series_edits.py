"""A series edit applies only what changed, to the corresponding shift of each later week.

``series_editor`` is an organiser with three weekly activities, numbered 0 to 2, each with shifts at
10:00 and 15:00. ``edit_week`` changes one week alone; such a change is an "exception", which later
series edits keep. ``edit_series`` changes a week (by default 0) and those after it, and returns
each week's outcome, whose ``kept`` names the fields left as exceptions. ``hours(n)`` lists the
hours at which week n's shifts start.
"""

from datetime import datetime, timedelta

import pytest

from services.activities.core.programme.store.activities import Activities
from tests.integration.activities.publishing.series_builders import SeriesEditor
from tests.integration.activities.samples import shift_fields


def move_shift(shift, hours):
    times = {name: datetime.fromisoformat(shift[name]) for name in ("start", "end")}
    return shift | {name: (at + timedelta(hours=hours)).isoformat() for name, at in times.items()}


@pytest.fixture(params=["current", "earlier release"])
def series_editor(request, service):
    series = SeriesEditor(service)
    if request.param == "earlier release":
        added = ["exceptions", "shifts.$[].origin", "shifts.$[].roles.$[].origin"]
        service.store.activities.rows.update_many({}, {"$unset": dict.fromkeys(added, "")})
    return series


@pytest.mark.parametrize(
    ("exception", "hours"),
    [("cancelled", [15]), ("removed", [15]), ("moved", [15, 18]), ("extra", [7, 11, 15])],
)
def test_only_the_corresponding_shift_moves(series_editor, exception, hours):
    morning, afternoon = series_editor.shifts(1)
    early = shift_fields(series_editor.service, 46 + 7 * 24)
    if exception == "cancelled":
        series_editor.cancel_morning(1)
    else:
        instead = {"removed": [], "moved": [move_shift(morning, 8)], "extra": [early, morning]}
        series_editor.edit_week(1, shifts=[*instead[exception], afternoon])
    morning, afternoon = series_editor.shifts(0)
    weeks = series_editor.edit_series(shifts=[move_shift(morning, 1), afternoon])
    assert [series_editor.hours(1), series_editor.hours(2)] == [hours, [11, 15]]
    assert weeks[1]["kept"] == ([] if exception == "extra" else ["shifts"])


def test_edit_from_a_week_with_a_cancelled_shift_moves_the_right_shift(series_editor):
    series_editor.cancel_morning(0)
    series_editor.edit_series(shifts=[move_shift(series_editor.shifts(0)[0], 1)])
    assert series_editor.hours(1) == [10, 16]


def test_a_shift_is_added_moved_and_removed_in_every_week(series_editor):
    series_editor.cancel_morning(1)
    series_editor.edit_series(
        shifts=[*series_editor.shifts(0), shift_fields(series_editor.service, 58)]
    )
    assert series_editor.hours(1) == [15, 19]
    series_editor.edit_series(1, shifts=[move_shift(series_editor.shifts(1)[1], 1)])
    assert [series_editor.hours(0), series_editor.hours(2)] == [[10, 15, 19], [10, 20]]


def test_a_week_keeps_its_own_roles_and_fields(series_editor):
    shifts = series_editor.shifts(1)
    shifts[0]["roles"][0] |= {"places": 9, "minimum": 4}
    shifts[0]["roles"].append({"name": "司机", "places": 1})
    series_editor.edit_week(1, shifts=shifts, address="老年大学", qualifications=["驾驶证"])
    shifts = series_editor.shifts(0)
    shifts[0]["roles"][0] |= {"name": "帮厨", "places": 5}
    weeks = series_editor.edit_series(shifts=shifts, address="新食堂", qualifications=["健康证"])
    special, regular = series_editor.week(1), series_editor.week(2)
    roles = special["shifts"][0]["roles"]
    assert [(role["name"], role["places"]) for role in roles] == [("帮厨", 9), ("司机", 1)]
    assert roles[0]["minimum"] == 4
    assert (special["address"], special["qualifications"]) == ("老年大学", ["驾驶证", "健康证"])
    assert (regular["address"], regular["shifts"][0]["roles"][0]["places"]) == ("新食堂", 5)
    assert [week["kept"] for week in weeks] == [[], ["address", "shifts"], []]


def test_series_edit_from_a_separately_edited_week_passes_on_only_the_new_changes(service):
    series_editor = SeriesEditor(service)
    morning, afternoon = series_editor.shifts(0)
    series_editor.edit_week(
        0, address="老年大学", bring="围裙", shifts=[move_shift(morning, 1), afternoon]
    )
    series_editor.edit_series(
        address="新食堂", bring="围裙", shifts=[move_shift(morning, 2), afternoon]
    )
    week = series_editor.week(1)
    assert (week["address"], week["bring"], series_editor.hours(1)) == ("新食堂", "", [12, 15])


def test_new_sign_up_deadline_moves_a_week_later_for_each_week(series_editor):
    series_editor.edit_series(closes_at=series_editor.service.from_now(days=1).isoformat())
    assert datetime.fromisoformat(
        series_editor.week(2)["closes_at"]
    ) == series_editor.service.from_now(days=15)


def test_a_refused_week_is_untouched_and_the_others_change(service):
    series_editor = SeriesEditor(service)
    service.sign_up(series_editor.shifts(1)[0]["shift_id"], service.put_volunteer())
    before = series_editor.week(1)
    weeks = series_editor.edit_series(title="午后厨房", shifts=series_editor.shifts(0)[1:])
    assert [week["status"] for week in weeks] == ["done", "refused", "done"]
    assert (series_editor.week(1), series_editor.hours(2)) == (before, [15])


def test_a_crash_halfway_changes_no_week(service, monkeypatch):
    series_editor, save = SeriesEditor(service), Activities.save

    def crash_at_last_week(store, activity, *arguments):
        if activity["_id"] == series_editor.ids[2]:
            raise RuntimeError("crashed")
        return save(store, activity, *arguments)

    monkeypatch.setattr(Activities, "save", crash_at_last_week)
    assert series_editor.send("PATCH", "series", title="午后厨房").status_code == 500
    assert series_editor.week(0)["title"] == series_editor.week(2)["title"]
