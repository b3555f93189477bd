"""Events produce the same fact rows in any order and however often they are delivered.

A fact row records one countable thing, named by ``what``: a session, a course, a volunteer's
"presence", a learner and so on. All figures are computed from these rows and from their rollups by
month and half-year. ``activity(name, *shift_starts)``, ``attendance(activity, start, volunteer)``
and ``credit(activity, start, volunteer, minutes)`` build events, which ``deliver`` passes to the
service's consumers.

The sample season (figures/season.py) has a talk in July with 120 guests, 500 yuan given and two
credited volunteers (90 and 60 minutes), a course with one learner, and one valid honour.
"""

from datetime import timedelta
from typing import Any

import pytest

from services.registers.core.figures.domain.figures import TIMED_TYPES
from services.registers.core.figures.store.histories import (
    HISTORIES,
)
from services.registers.core.figures.store.rollups import MONTHS
from services.registers.core.figures.store.rows import COLLECTION
from services.registers.store import Store
from services.registers.store.format import STEPS
from shared.ids import id_from
from shared.office.overview.store import COLLECTION as SERIES
from tests.integration.registers.conftest import Deliver, shuffled_twice
from tests.integration.registers.figures.season import (
    JULY,
    JUNE,
    MAY,
    RESULTS,
    season,
    stored_statistics,
)
from tests.support.migrations import check_migration
from tests.support.samples import quick_first
from tests.unit.registers import sample_events
from tests.unit.registers.sample_events import activity, attendance, credit, event, shift


@pytest.fixture
def season_store(store: Store, deliver: Deliver) -> Store:
    deliver(season())
    return store


def fact_rows_of(store: Store, what: str) -> list[dict[str, Any]]:
    return list(store.database[COLLECTION].find({"what": what}, {"parts": 0, "told": 0}))


def test_a_shift_counts_as_a_session_and_a_whole_course_as_one_course(season_store: Store) -> None:
    [session] = fact_rows_of(season_store, "session")
    assert session["_id"] == shift("talk", JULY)
    assert (session["day"], session["people"], session["fen"]) == ("2026-07-01", 120, 50_000)
    assert session["ids"] == [id_from("talk"), "c1"]
    [course] = fact_rows_of(season_store, "course")
    assert (course["day"], course["ids"]) == ("2026-06-01", [id_from("course")])


@pytest.mark.parametrize("course", [None, {"qualification": None, "share": 80, "months": None}])
def test_a_shift_held_before_the_activity_was_cancelled_still_counts(
    store: Store, deliver: Deliver, course: Any
) -> None:
    events = [activity("talk", MAY, JULY, course=course), attendance("talk", MAY, "li")]
    cancellation = {"revision": 2, "status": "cancelled", "course": course}
    deliver([*events, activity("talk", MAY, JULY, at=MAY + timedelta(days=9), **cancellation)])
    [held] = fact_rows_of(store, "course" if course else "session")
    assert held["day"] == "2026-05-04"


def test_a_training_shift_counts_as_a_course_and_the_others_as_sessions(
    store: Store, deliver: Deliver
) -> None:
    """For example, the first shift also trains new volunteers."""
    published = activity(
        "station", MAY, JULY, course={"qualification": None, "share": 80, "months": None}
    )
    published["data"]["shifts"][0]["gives"] = ["service", "training"]
    published["data"]["shifts"][1]["gives"] = ["service"]
    deliver([published])
    assert [row["day"] for row in fact_rows_of(store, "session")] == ["2026-07-01"]
    assert [row["day"] for row in fact_rows_of(store, "course")] == ["2026-05-04"]


def test_an_imported_activity_without_shifts_counts_on_its_date(
    store: Store, deliver: Deliver
) -> None:
    """Shift times replace that date if they arrive later."""
    old = {"status": "closed", "held_at": "2024-03-07T16:00:00.000+00:00", "results": RESULTS}
    deliver([activity("old", **old)])
    [session] = fact_rows_of(store, "session")
    assert (session["day"], session["people"]) == ("2024-03-08", 120)
    deliver([activity("old", MAY, revision=2, status="closed")])
    [session] = fact_rows_of(store, "session")
    assert session["day"] == "2026-05-04"


def test_an_attendee_counts_once_with_the_corrected_minutes(season_store: Store) -> None:
    minutes = {row["who"]: row["minutes"] for row in fact_rows_of(season_store, "presence")}
    assert minutes == {id_from("li"): 90, id_from("zhao"): 60}


def test_a_learner_counts_once_a_course(season_store: Store) -> None:
    [learner] = fact_rows_of(season_store, "learner")
    assert (learner["who"], learner["people"], learner["day"]) == (id_from("li"), 1, "2026-06-01")


def test_a_revoked_honour_is_not_counted(season_store: Store) -> None:
    assert [row["_id"] for row in fact_rows_of(season_store, "honour")] == [id_from("honour")]


@pytest.mark.parametrize("seed", quick_first(1, range(8)))
@pytest.mark.parametrize("batch", [1, 5, 400])
def test_shuffled_and_duplicated_events_give_the_same_statistics(
    season_store: Store, deliver: Deliver, seed: int, batch: int
) -> None:
    events, before = season(), stored_statistics(season_store)
    for name in (COLLECTION, MONTHS, HISTORIES, SERIES, "activities"):
        season_store.database[name].delete_many({})
    deliver(shuffled_twice(events, seed), batch=batch)
    after = stored_statistics(season_store)
    for rows in (before[COLLECTION], after[COLLECTION]):
        for row in rows:
            row.pop("told", None)  # ids of events, which are new each time
    assert after == before


def test_replaying_events_rebuilds_deleted_fact_rows(season_store: Store, deliver: Deliver) -> None:
    """The replicated activities are left in place."""
    events = season()
    deliver(events)
    before = stored_statistics(season_store)
    for name in (COLLECTION, MONTHS, HISTORIES, SERIES):
        season_store.database[name].delete_many({})
    deliver(events)
    assert stored_statistics(season_store) == before


def test_monthly_rollups_equal_the_sums_of_the_fact_rows(season_store: Store) -> None:
    fact_rows = [
        fact_row
        for fact_row in season_store.database[COLLECTION].find()
        if fact_row.get("what", TIMED_TYPES[0]) not in TIMED_TYPES
    ]
    for field in ("people", "minutes", "fen"):
        total = sum(fact_row.get(field, 0) for fact_row in fact_rows)
        assert sum(row[field] for row in season_store.database[MONTHS].find()) == total
    assert sum(row["rows"] for row in season_store.database[MONTHS].find()) == len(fact_rows)


def test_a_long_shift_counts_once_each_day(store: Store, deliver: Deliver) -> None:
    """The hours service counts attendances in the same way."""
    later = MAY + timedelta(hours=30)
    times = {"shift_end": "2026-05-08T00:00:00.000+00:00"}
    second = {"check_in_at": later.isoformat(), "attendance_id": id_from("second"), **times}
    second["check_out_at"] = (later + timedelta(hours=1)).isoformat()
    deliver([attendance("watch", MAY, "li", **times), attendance("watch", MAY, "li", **second)])
    first_credit, second_credit = (credit("watch", start, "li", 60) for start in (MAY, MAY))
    second_credit["data"]["attendance_id"] = id_from("second")
    deliver([first_credit, second_credit])
    [row] = fact_rows_of(store, "presence")
    assert row["people"] == 2


def test_organisations_and_teams_count_until_they_close(store: Store, deliver: Deliver) -> None:
    end = sample_events.AT + timedelta(days=40)
    data = {"organisation_id": id_from("unit"), "level": "unit", "path": "/a/u/"}
    changed = sample_events.volunteers.OrganisationChanged
    deliver(
        shuffled_twice(
            [
                event(changed, **data, status="active", revision=1),
                event(changed, **data, status="closed", revision=2, at=end),
                event(sample_events.volunteers.TeamChanged, status="active"),
            ]
        )
    )
    [unit], [team] = fact_rows_of(store, "organisation"), fact_rows_of(store, "team")
    assert (unit["kind"], unit["day"], unit["until"]) == ("unit", "2026-05-01", "2026-06-10")
    assert "until" not in team


def test_learners_follow_their_course_into_the_next_year(season_store, deliver):
    terms = {"qualification": None, "share": 80, "months": None}
    deliver([activity("course", MAY, JUNE, MAY.replace(year=2027), course=terms, revision=2)])
    assert [row["day"] for row in fact_rows_of(season_store, "learner")] == ["2027-05-04"]


def test_the_upgrade_recounts_reversed_credits_and_redates_courses(season_store, deliver):
    deliver([attendance("talk", JULY, "qian"), credit("talk", JULY, "qian", 0)])
    before = {
        **stored_statistics(season_store),
        "activities": list(season_store.database["activities"].find()),
    }
    for row in before[COLLECTION]:
        row.pop("ends", None)
        if row.get("what") in ("course", "learner"):
            row["day"] = "2026-05-04"
        if part := row.get("parts", {}).get(id_from("talk", "qian")):
            part |= {"journal": id_from("talk", "qian") + "-001", "stands": False}
    deliver([credit("talk", JULY, "qian", 0, entry=1)])
    scratch = season_store.database.client[f"{season_store.database.name}_old"]
    del before[HISTORIES], before[SERIES]
    after = check_migration(scratch, STEPS[6], check_migration(scratch, STEPS[0], before))
    scratch.client.drop_database(scratch.name)
    del after["activities"]
    assert after == stored_statistics(season_store)
