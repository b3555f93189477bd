"""A role's counts include the people who were recorded afterwards."""

from services.activities.store.format import STEPS
from tests.integration.activities.back_entries.town import at
from tests.support.migrations import check_migration


def log(town, **values):
    """Log an activity on the page, from 9 to 11 on 23 March, and return its id."""
    form = town.browser().get("/organise/held").forms["sheet-form"]
    typed = {"title": "学做面点", "day": "2026-03-23", "start": "09:00", "end": "11:00"} | values
    for name, value in typed.items():
        form[name] = value
    form.submit("do", index=0).forms["sheet-form"].submit(status=303)
    town.settle()
    return town.county.db.activities["activities"].find_one({"title": "学做面点"})["_id"]


def test_a_logged_class_counts_its_learners(town):
    activity_id = log(town, nature="class", people="林梅")

    [shift] = town.call(f"GET activities/{activity_id}")["shifts"]
    assert [role["taken"] for role in shift["roles"]] == [0, 1]
    page = town.browser(language="zh").get(
        f"/office/schedule?date=2026-03-23&shift={shift['shift_id']}"
    )
    assert "已报1人" in page


def test_the_migration_counts_what_back_entries_left_out(make_database):
    roles = [{"role_id": "r", "places": 5}]
    activities = [
        {
            "_id": key,
            "status": "ended",
            "revision": 3,
            "shifts": [{"shift_id": key, "start": at(23, 9), "cancelled": None, "roles": roles}],
        }
        for key in ("logged", "planned")
    ]
    sign_ups = [
        {"_id": f"{key}{n}", "activity_id": key, "shift_id": key, "role_id": "r", "status": status}
        for key in ("logged", "planned")
        for n, status in enumerate(("accepted", "no_show", "cancelled"))
    ]
    counter = {"_id": "planned:r", "activity_id": "planned", "shift_id": "planned", "role_id": "r"}
    counter |= {"places": 5, "taken": 1, "waiting": 1, "applied": 0, "queued": 1}
    before = {"activities": activities, "sign_ups": sign_ups, "places": [counter]}
    [step] = [step for step in STEPS if "place counters" in str(step)]

    after = check_migration(make_database("activities"), step, before)

    names = ("places", "taken", "waiting", "queued")
    counts = {row["_id"]: [row[name] for name in names] for row in after["places"]}
    assert counts == {"logged:r": [5, 2, 0, 0], "planned:r": [5, 2, 0, 1]}
