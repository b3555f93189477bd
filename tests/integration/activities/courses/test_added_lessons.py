"""Adding a lesson to a course that already has learners."""

from typing import Any

import pytest

from shared.ids import id_from
from tests.integration.activities.courses.builders import LEARN, course, give_back, told_of_lessons
from tests.integration.activities.harness import Office
from tests.integration.activities.samples import ids, shift_fields

ROLE = ("role_id", "name", "places", "gives")


def add(office: Office, made: dict[str, Any], *hours: float) -> dict[str, Any]:
    """Lessons so many hours from now; the activity as it then is."""
    made = office.ask("GET", f"/activities/{made['activity_id']}", by=office.organiser()).json
    kept = [
        {name: one[name] for name in ("shift_id", "start", "end")}
        | {"roles": [{name: role[name] for name in ROLE} for role in one["roles"]]}
        for one in made["shifts"]
        if one["cancelled"] is None
    ]
    fresh = [shift_fields(office, one, roles=[LEARN]) for one in hours]
    path, seen = f"/activities/{made['activity_id']}/effects", {"If-Match": f'"{made["revision"]}"'}
    body = {"shifts": [*kept, *fresh]}
    foreseen = office.ask("POST", path, body, by=office.organiser(), **seen).json
    changed = office.change(made, **body)
    assert changed.status_code == 200, changed.json
    return {**changed.json, "told": foreseen["people"]}


def standing(office: Office, her: str) -> list[str]:
    rows = sorted(office.rows(), key=lambda row: row["start"])
    return [row["status"] for row in rows if row["volunteer_id"] == her]


def test_learners_join_the_added_lessons_and_are_notified_once(office: Office) -> None:
    made = course(office)
    one, other, waits = office.volunteers(3)
    for her in (one, other, waits):
        office.sign_up(ids(made)[0], her)
    office.publish_events()
    assert add(office, made, 200, 224)["told"] == 3
    told = office.hear()
    assert told_of_lessons(told) == [
        *(("sign_up_accepted", her, 2) for her in sorted((one, other))),
        ("sign_up_waitlisted", waits, 2),
    ]
    assert standing(office, one) == ["accepted"] * 5
    assert standing(office, waits) == ["waitlisted"] * 5
    assert len(office.store.people.require(one)["busy"]) == 5
    office.hand_over(told)
    assert told_of_lessons(office.publish_events()) == [], "a repeat finds nobody"


@pytest.mark.parametrize("over", [False, True])
def test_learners_join_a_lesson_that_replaces_the_last_one(office: Office, over: bool) -> None:
    """Also where the others are over by then."""
    made, her = course(office, lessons=2), office.volunteer()
    office.sign_up(ids(made)[0], her)
    if over:
        office.clock.now = office.at(hours=60)
    add(office, made, 200)
    office.ask(
        "POST", f"/shifts/{ids(made, 1)[0]}/cancel", {"reason": "停电"}, by=office.organiser()
    )
    office.hear()
    assert standing(office, her) == ["accepted", "cancelled", "accepted"]


def test_withdrawn_learners_and_walk_ins_are_not_added(office: Office) -> None:
    made = course(office)
    left, excused = office.volunteers(2)
    for her in (left, excused):
        office.sign_up(ids(made)[0], her)
    path = f"/activities/{made['activity_id']}/sign-ups/withdraw"
    assert office.ask("POST", path, by=left).status_code == 200
    give_back(office, made, 2, excused)
    passing = office.volunteer(name="路过的")
    office.clock.now = office.at(hours=49)
    drops_in = {"rows": [{"action": "in", "volunteer_id": passing, "walk_in": True}]}
    road = f"/shifts/{ids(made)[0]}/roll-call"
    assert office.ask("POST", road, drops_in, by=office.organiser()).status_code == 200
    add(office, made, 200)
    office.hear()
    assert standing(office, left) == ["withdrawn"] * 3
    assert standing(office, excused) == ["accepted", "accepted", "withdrawn", "accepted"]
    assert standing(office, passing) == ["accepted"]


def test_suspended_learner_joins_the_added_lesson_on_return(office: Office) -> None:
    made, her = course(office), office.volunteer()
    office.sign_up(ids(made)[0], her)
    office.volunteer(her, status="suspended", change="suspended", revision=2)
    add(office, made, 200)
    office.hear()
    assert len(standing(office, her)) == 3
    office.volunteer(her, status="active", change="returned", revision=3)
    assert standing(office, her) == ["accepted"] * 4


def test_clashing_added_lesson_keeps_both_sign_ups(office: Office) -> None:
    """She keeps both and chooses, as when a shift is moved."""
    made, her = course(office), office.volunteer()
    office.sign_up(ids(made)[0], her)
    clash = office.published(title="重阳节敬老", shifts=[shift_fields(office, 200)])
    assert office.sign_up(ids(clash)[0], her).status_code == 201
    office.publish_events()
    made = add(office, made, 200)
    [told] = [one["data"] for one in office.hear() if "sign_up" in one["type"]]
    assert (told["overlaps"], told["done_by"]) == ("重阳节敬老", "organiser")
    assert len(office.store.people.require(her)["busy"]) == 5
    assert office.row(id_from(ids(made, 3)[0], her))["status"] == "accepted"


def test_undoing_an_added_lesson_cancels_its_sign_ups(office: Office) -> None:
    """Though people are in the new lesson by then: they hear of it."""
    made, her = course(office), office.volunteer()
    office.sign_up(ids(made)[0], her)
    made = add(office, made, 200)
    office.hear()
    back = office.step(made, "take-back")
    assert back.status_code == 200, back.json
    assert told_of_lessons(office.hear()) == [("sign_up_cancelled", her, None)]
    assert standing(office, her) == ["accepted"] * 3 + ["cancelled"]
    assert back.json["ends_at"] < made["ends_at"]
