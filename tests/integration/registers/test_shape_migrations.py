"""The migrations of figures and budgets keep their meaning, and survive an interruption."""

from datetime import UTC, datetime
from decimal import Decimal

from services.registers.core.figures.domain.entries import Entry, entry_of
from services.registers.records.projects.domain.budgets import budget_lines
from services.registers.store.shape_migrations import (
    add_award_years,
    add_post_dates,
    complete_figures,
    date_projects_and_leaders,
    store_unclear_budgets,
)
from shared.storage.format import Migration
from tests.support.migrations import check_migration

DAY = "2026-06-30"


def test_reported_values_and_closed_teams_keep_their_meaning(make_database):
    rows = [
        {"_id": "a", "what": "reported", "day": DAY, "fen": 1250},
        {"_id": "b", "what": "reported", "day": DAY, "people": 0},
        {"_id": "c", "what": "team", "day": "2025-01-02", "until": DAY, "revision": 3},
    ]
    before = {"lines": rows, "reported": [{"_id": "b", "number": 0}]}
    after = check_migration(make_database("registers"), Migration(2, "", complete_figures), before)
    money, people, team = after["lines"]
    assert entry_of(money, "/") == Entry("/", DAY, Decimal("12.5"))
    assert entry_of(people, "/") == Entry("/", DAY, Decimal(0))
    assert after["reported"][0]["value"] == "0"
    assert team["history"] == {
        "0": {"day": "2025-01-02", "active": True},
        "3": {"day": DAY, "active": False},
    }


def test_an_unclear_budget_keeps_its_lines_until_it_is_corrected(make_database):
    projects = [
        {"_id": "a", "budget": "场地3000 物料2000；讲师 1.5万", "yuan": 17_000},
        {"_id": "b", "budget": "场地 3000", "yuan": 3_000},
    ]
    step = Migration(2, "", store_unclear_budgets)
    unclear, clear = check_migration(make_database("registers"), step, {"projects": projects})[
        "projects"
    ]
    assert budget_lines(unclear) == {"场地3000 物料": 2_000, "讲师": 15_000}
    assert budget_lines(unclear | {"budget": "场地 3000"}) == {"场地": 3_000}
    assert clear == projects[1]


def test_closed_projects_get_their_day_and_teams_their_leaders(make_database):
    step = {"at": datetime(2027, 1, 7, 20, tzinfo=UTC)}  # 8 January in China
    before = {
        "projects": [
            {"_id": "a", "ends": "2026-12-31", "check_on": DAY, "midway": step, "done": step},
            {"_id": "b", "ends": "2027-06-30", "check_on": None, "midway": None, "done": step},
        ],
        "teams": [{"_id": "c", "leader_ids": ["d"]}],
        "lines": [{"_id": "c", "what": "team", "history": {"9": {}, "10": {}}}],
    }
    migration = Migration(2, "", date_projects_and_leaders)
    after = check_migration(make_database("registers"), migration, before)
    late, early = after["projects"]
    assert (late["midway"]["day"], late["done"]["day"]) == (DAY, "2026-12-31")
    assert (early["midway"], early["done"]["day"]) == (None, "2027-01-08")
    assert after["lines"][0]["history"] == {"9": {}, "10": {"leader_ids": ["d"]}}


def test_a_round_without_a_year_gets_an_empty_one(make_database):
    before = {"awards": [{"_id": "a"}, {"_id": "b", "for_year": 2026}]}
    after = check_migration(make_database("registers"), Migration(2, "", add_award_years), before)
    assert [row["for_year"] for row in after["awards"]] == [None, 2026]


def test_a_committee_member_gets_a_blank_date_of_her_post(make_database):
    before = {"committee_members": [{"_id": "a"}, {"_id": "b", "post_since": "2026-03-01"}]}
    after = check_migration(make_database("registers"), Migration(2, "", add_post_dates), before)
    assert [row["post_since"] for row in after["committee_members"]] == [None, "2026-03-01"]
