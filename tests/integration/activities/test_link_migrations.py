"""The migrations that store links survive an interruption."""

from services.activities.publicity.bulletins.domain.records import news_id_of
from services.activities.store import link_migrations
from shared.storage.format import Migration
from tests.support.migrations import check_migration


def migrate(make_database, work, before):
    return check_migration(make_database("activities"), Migration(2, "", work), before)


def test_a_repeat_of_a_repeat_belongs_to_the_original_even_if_that_was_discarded(make_database):
    week = {"status": "draft", "drafted_under": None}
    activities = [
        {"_id": "a", "copied_from": "b", **week},
        {"_id": "b", "copied_from": "original", **week},
        {"_id": "c", "copied_from": "b", "status": "draft"},  # an ordinary copy
    ]
    after = migrate(make_database, link_migrations.link_weeks_to_series, {"activities": activities})
    assert [row.get("series") for row in after["activities"]] == ["original", "original", None]


def test_stand_ins_and_their_merged_originals_cover_for_the_giver(make_database):
    taker = {"shift_id": "s", "marks": ["stand_in"], "stands_in_for": "offer"}
    originals = [{"marks": []}, {"marks": ["stand_in"]}]
    sign_ups = [
        {"_id": "a", **taker, "originals": originals},
        {"_id": "b", **taker, "stands_in_for": "a replaced offer"},
        {"_id": "c", **taker, "covering": None},  # she took her own shift back
        {"_id": "d", "shift_id": "s", "stand_in_offer": {"offer_id": "offer", "offered_by": "mei"}},
    ]
    after = migrate(make_database, link_migrations.link_stand_ins, {"sign_ups": sign_ups})
    rows = after["sign_ups"]
    assert [row.get("covering") for row in rows] == [
        {"for_id": "mei"},
        {"for_id": None},
        None,
        None,
    ]
    assert [row.get("covering") for row in rows[0]["originals"]] == [None, {"for_id": "mei"}]


def test_only_a_bulletins_news_gains_activities(make_database):
    before = {
        "bulletins": [{"_id": "b", "activity_ids": ["a"]}],
        "news": [{"_id": news_id_of("b")}, {"_id": "typed by hand"}],
    }
    after = migrate(make_database, link_migrations.link_news_to_activities, before)
    assert [item.get("activity_ids") for item in after["news"]] == [["a"], None]
