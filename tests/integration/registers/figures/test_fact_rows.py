"""What happens leaves lines: in any order, any number of times the same ones."""

from datetime import timedelta
from typing import Any

import pytest

from services.registers.figures.domain.figures import TIMED_TYPES
from services.registers.figures.store.rollups import HALVES, MONTHS
from services.registers.figures.store.rows import COLLECTION
from services.registers.store import Store
from services.registers.store.format import STEPS
from shared.ids import id_from
from tests.integration.registers.conftest import Deliver, in_disorder
from tests.integration.registers.figures.season import JULY, JUNE, MAY, RESULTS, season, state_of
from tests.migrations import carried
from tests.suites import quick_first
from tests.unit.registers import sample_events
from tests.unit.registers.sample_events import activity, attendance, credit, event, shift


@pytest.fixture
def told(store: Store, deliver: Deliver) -> Store:
    deliver(season())
    return store


def counting(store: Store, what: str) -> list[dict[str, Any]]:
    return list(store.database[COLLECTION].find({"what": what}, {"parts": 0, "told": 0}))


def test_a_shift_leaves_a_session_and_a_course_is_one(told: Store) -> None:
    [session] = counting(told, "session")
    assert session["_id"] == shift("talk", JULY)
    assert (session["day"], session["people"], session["fen"]) == ("2026-07-01", 120, 50_000)
    assert session["ids"] == [id_from("talk"), "c1"]
    [course] = counting(told, "course")
    assert (course["day"], course["ids"]) == ("2026-06-01", [id_from("course")])


@pytest.mark.parametrize("course", [None, {"qualification": None, "share": 80, "months": None}])
def test_what_was_held_before_the_rest_was_cancelled_stays(
    store: Store, deliver: Deliver, course: Any
) -> None:
    """Whoever was there is counted too."""
    told = [activity("talk", MAY, JULY, course=course), attendance("talk", MAY, "li")]
    off = {"revision": 2, "status": "cancelled", "course": course}
    deliver([*told, activity("talk", MAY, JULY, at=MAY + timedelta(days=9), **off)])
    [held] = counting(store, "course" if course else "session")
    assert held["day"] == "2026-05-04"


def test_one_lesson_among_sessions_takes_none_of_them_away(store: Store, deliver: Deliver) -> None:
    """As when the first shift also trains the new ones."""
    told = activity(
        "station", MAY, JULY, course={"qualification": None, "share": 80, "months": None}
    )
    told["data"]["shifts"][0]["gives"] = ["service", "training"]
    told["data"]["shifts"][1]["gives"] = ["service"]
    deliver([told])
    assert [line["day"] for line in counting(store, "session")] == ["2026-07-01"]
    assert [line["day"] for line in counting(store, "course")] == ["2026-05-04"]


def test_of_an_old_list_the_day_is_enough(store: Store, deliver: Deliver) -> None:
    """Until its times are known after all."""
    old = {"status": "closed", "held_at": "2024-03-07T16:00:00.000+00:00", "results": RESULTS}
    deliver([activity("old", **old)])
    [session] = counting(store, "session")
    assert (session["day"], session["people"]) == ("2024-03-08", 120)
    deliver([activity("old", MAY, revision=2, status="closed")])
    [session] = counting(store, "session")
    assert session["day"] == "2026-05-04"


def test_somebody_who_came_counts_once_with_the_minutes_that_stand(told: Store) -> None:
    minutes = {line["who"]: line["minutes"] for line in counting(told, "presence")}
    assert minutes == {id_from("li"): 90, id_from("zhao"): 60}


def test_a_learner_counts_once_a_course(told: Store) -> None:
    [learner] = counting(told, "learner")
    assert (learner["who"], learner["people"], learner["day"]) == (id_from("li"), 1, "2026-06-01")


def test_an_honour_that_was_revoked_counts_nothing(told: Store) -> None:
    assert [line["_id"] for line in counting(told, "honour")] == [id_from("honour")]


@pytest.mark.parametrize("seed", quick_first(2, range(8)))
@pytest.mark.parametrize("batch", [1, 5, 400])
def test_any_order_any_number_of_times_leave_the_same(
    told: Store, deliver: Deliver, seed: int, batch: int
) -> None:
    events, before = season(), state_of(told)
    for name in (COLLECTION, MONTHS, HALVES, "activities"):
        told.database[name].delete_many({})
    deliver(in_disorder(events, seed), batch=batch)
    after = state_of(told)
    for lines in (before[COLLECTION], after[COLLECTION]):
        for line in lines:
            line.pop("told", None)  # ids of events, which are new each time
    assert after == before


def test_lines_thrown_away_are_built_anew(told: Store, deliver: Deliver) -> None:
    """By the same events, as a refill sends them; the copies of activities stay."""
    events = season()
    deliver(events)
    before = state_of(told)
    for name in (COLLECTION, MONTHS, HALVES):
        told.database[name].delete_many({})
    deliver(events)
    assert state_of(told) == before


def test_the_sums_are_those_of_the_lines(told: Store) -> None:
    lines = [
        line
        for line in told.database[COLLECTION].find()
        if line.get("what", TIMED_TYPES[0]) not in TIMED_TYPES
    ]
    for field in ("people", "minutes", "fen"):
        found = sum(line.get(field, 0) for line in lines)
        assert sum(row[field] for row in told.database[MONTHS].find()) == found
    assert sum(row["rows"] for row in told.database[MONTHS].find()) == len(lines)


def test_a_long_shift_counts_once_each_day(store: Store, deliver: Deliver) -> None:
    """As the hour bank counts attendances."""
    later = MAY + timedelta(hours=30)
    times = {"shift_end": "2026-05-08T00:00:00.000+00:00"}
    second = {"check_in_at": later.isoformat(), "attendance_id": id_from("second"), **times}
    second["check_out_at"] = (later + timedelta(hours=1)).isoformat()
    deliver([attendance("watch", MAY, "li", **times), attendance("watch", MAY, "li", **second)])
    first_credit, second_credit = (credit("watch", start, "li", 60) for start in (MAY, MAY))
    second_credit["data"]["attendance_id"] = id_from("second")
    deliver([first_credit, second_credit])
    [line] = counting(store, "presence")
    assert line["people"] == 2


def test_organisations_and_teams_stand_until_they_end(store: Store, deliver: Deliver) -> None:
    end = sample_events.AT + timedelta(days=40)
    known = {"organisation_id": id_from("unit"), "level": "unit", "path": "/a/u/"}
    changed = sample_events.volunteers.OrganisationChanged
    deliver(
        in_disorder(
            [
                event(changed, **known, status="active", revision=1),
                event(changed, **known, status="closed", revision=2, at=end),
                event(sample_events.volunteers.TeamChanged, status="active"),
            ]
        )
    )
    [unit], [team] = counting(store, "organisation"), counting(store, "team")
    assert (unit["kind"], unit["day"], unit["until"]) == ("unit", "2026-05-01", "2026-06-10")
    assert "until" not in team


def test_learners_follow_their_course_into_the_next_year(told, deliver):
    terms = {"qualification": None, "share": 80, "months": None}
    deliver([activity("course", MAY, JUNE, MAY.replace(year=2027), course=terms, revision=2)])
    assert [row["day"] for row in counting(told, "learner")] == ["2027-05-04"]


def test_the_upgrade_recounts_reversed_credits_and_redates_courses(told, deliver):
    deliver([attendance("talk", JULY, "qian"), credit("talk", JULY, "qian", 0)])
    before = {**state_of(told), "activities": list(told.database["activities"].find())}
    for row in before[COLLECTION]:
        row.pop("ends", None)
        if row.get("what") in ("course", "learner"):
            row["day"] = "2026-05-04"
        if part := row.get("parts", {}).get(id_from("talk", "qian")):
            part |= {"journal": id_from("talk", "qian") + "-001", "stands": False}
    deliver([credit("talk", JULY, "qian", 0, entry=1)])
    scratch = told.database.client[f"{told.database.name}_old"]
    after = carried(scratch, STEPS[0], before)
    scratch.client.drop_database(scratch.name)
    del after["activities"]
    assert after == state_of(told)
