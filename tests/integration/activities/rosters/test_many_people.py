"""An organisation's roster and list of people read only the sign-ups that they show."""

from datetime import UTC, datetime, timedelta

import pytest

from services.activities.core.sign_ups.store.roster_query import RosterQuery
from services.activities.store import Store
from tests.support.database_commands import count_examined

START = datetime(2026, 3, 2, tzinfo=UTC)
PEOPLE, DAYS = 200, 4
PAST_YEAR = RosterQuery(
    organisation_ids=("county",), since=START - timedelta(days=365), statuses=("accepted",)
)


@pytest.fixture
def store(make_database):
    """Everyone has a place on four days, and came on three. Every tenth person has left."""
    store = Store(make_database("activities"))
    store.prepare()
    store.database["people"].insert_many(
        {"_id": f"p{n}", "status": "active" if n % 10 else "left"} for n in range(PEOPLE)
    )
    store.sign_ups.rows.insert_many(sign_up(n, day) for n in range(PEOPLE) for day in range(DAYS))
    return store


def sign_up(person, day):
    start = START + timedelta(days=day)
    return {
        "_id": f"{person}-{day}",
        "volunteer_id": f"p{person}",
        "name_key": f"{PEOPLE - person:03}",
        "organisation_ids": ["county", "town"],
        "activity_title": f"day {day}",
        "start": start,
        "end": start + timedelta(hours=2),
        "status": "accepted",
        "first_in_at": start if day else None,
    }


def test_a_page_of_people_reads_only_their_own_sign_ups(store):
    pages = []

    def read():
        pages.append(store.rosters.list_people(PAST_YEAR, slice(8, 10)))

    assert count_examined(store.database, read).documents == 2 * DAYS
    [(people, total, is_complete)] = pages
    assert (total, is_complete) == (180, True)
    assert [(row["_id"], row["activity_title"], row["attended"]) for row in people] == [
        ("p191", "day 3", 3),
        ("p189", "day 3", 3),
    ]


def test_beyond_the_limit_only_the_latest_sign_ups_count(store, monkeypatch):
    monkeypatch.setattr("services.activities.core.sign_ups.store.rosters.MAX_COUNTED", 2 * PEOPLE)
    [person], total, is_complete = store.rosters.list_people(PAST_YEAR, slice(1))
    assert (person["attended"], total, is_complete) == (2, 180, False)


def test_a_period_is_counted_and_paged_without_reading_its_other_sign_ups(store):
    query = RosterQuery(organisation_ids=("county",), since=START + timedelta(days=2))

    def read():
        assert store.rosters.count_by_status(query) == ({"accepted": 2 * PEOPLE}, True)
        store.rosters.page(query, "start", None, 10)

    assert count_examined(store.database, read).documents == 11
