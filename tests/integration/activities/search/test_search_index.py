"""The search index finds what a plain scan finds, and reads nothing of other counties."""

import random
from datetime import UTC, datetime, timedelta
from functools import partial

import pytest

from services.activities.core.programme.store import search_index, writer
from services.activities.core.programme.store.search import text_filter, title_search_keys
from services.activities.core.programme.store.search_renewal import renew_redacted
from services.activities.store.format import STEPS
from services.activities.store.inventory import INVENTORY
from services.activities.workspace.search.store import find_activities
from shared.office.search import parse_query
from shared.replicas.moves import follow_moves
from shared.storage.indexes import sync_indexes
from tests.support.database_commands import count_examined
from tests.support.migrations import check_migration

NOW = datetime(2026, 6, 1, tzinfo=UTC)
PARTS = (
    *("重阳节", "包饺子", "长乐", "银行", "绿", "第3期", "2026", "Café", "Straße", "ＡＢＣ"),
    *("İz", "a", "36℃", "™", "㈠", "Ⅳ", "ΟΔΟΣ", "한글"),
    *" ·（）-+.*❤“",
)
PATHS = ("/city/east/", "/city/east/a/", "/city/east/b/", "/city/west/c/")


@pytest.fixture
def database(make_database):
    database = make_database("activities")
    sync_indexes(database, search_index.INDEXES)
    return database


def activity(key, title, hours, path=PATHS[1], **fields):
    start = NOW + timedelta(hours=hours)
    return {
        "_id": str(key),
        "title": title,
        "search": title_search_keys(title),
        "status": "published" if hours > 0 else "closed",
        "starts_at": start,
        "ends_at": start + timedelta(hours=30),
        "organisation_path": path,
        "person_in_charge_id": "other",
        **fields,
    }


def add(database, rows):
    database["activities"].insert_many(rows)
    search_index.index_missing(database)


def find(database, *words, paths=PATHS[:1], limit=6):
    rows = find_activities(database, words, holder_id="her", paths=paths, now=NOW, limit=limit)
    return [row["_id"] for row in rows]


def scan(database, *words, paths, limit):
    upcoming, others = [], []
    for row in database["activities"].find(text_filter(*words)).sort("starts_at"):
        if row["is_folded"]:
            continue
        if row["status"] == "published" and row["ends_at"] > NOW:
            upcoming.append(row["_id"])
        elif row["person_in_charge_id"] == "her" or row["organisation_path"].startswith(paths):
            others.insert(0, row["_id"])
    return (upcoming + others)[:limit]


def test_any_part_of_a_text_finds_what_a_plain_scan_finds(database, monkeypatch):
    monkeypatch.setattr("services.activities.workspace.search.store._FEW", 3)
    rng = random.Random(60)
    rows = [
        activity(
            hours,
            "".join(rng.choices(PARTS, k=4)),
            hours,
            rng.choice(PATHS),
            address=rng.choice([None, "".join(rng.choices(PARTS, k=2))]),
            status=rng.choice(["draft", "published", "published", "cancelled", "ended", "closed"]),
            person_in_charge_id=rng.choice(["her", "other", "other"]),
            is_folded=rng.random() < 0.1,
        )
        for hours in rng.sample(range(-600, 200), 150)
    ]
    add(database, rows)

    def typed():
        row = rng.choice(rows)
        text = rng.choice([row["title"], row["address"] or "x", rng.choice(row["search"])])
        start = rng.randrange(len(text))
        part = text[start : start + rng.choice([1, 2, 3, 4, 5, 9, 30])]
        variants = [part, part.upper(), " ".join(part), "".join(filter(str.isalnum, part))]
        return parse_query(rng.choice(variants)).word or typed()

    with_hits = 0
    for _ in range(400):
        words = [typed() for _ in range(rng.choice([1, 1, 2]))]
        paths = tuple(rng.sample(["/", *PATHS], rng.randrange(3)))
        options = {"paths": paths, "limit": rng.choice([2, 6, 51])}
        expected = scan(database, *words, **options)
        assert find(database, *words, **options) == expected, (words, options)
        with_hits += bool(expected)
    assert with_hits > 300


def test_work_grows_neither_with_other_counties_nor_with_the_past(database):
    def county(path, hours, title="敬老"):
        return [activity(f"{path}{hour}", title, -hour, path) for hour in hours]

    def work():
        words = ("敬老", "jinglao", "j", "饺子", "敬老饺子", "没有", "zzz")
        return [count_examined(database, partial(find, database, word)) for word in words]

    add(database, county(PATHS[1], range(100)) + county(PATHS[1], [90_000], "敬老饺子"))
    alone = work()
    add(database, county(PATHS[3], range(300), "敬老饺子") + county(PATHS[1], range(500, 2_600)))

    assert find(database, "饺子") == [f"{PATHS[1]}90000"]
    for before, after in zip(alone, work(), strict=True):
        assert after.documents == before.documents
        assert after.keys <= before.keys + 20  # a step over the others in each week


def test_of_many_activities_that_she_leads_elsewhere_only_matches_are_read(database):
    def led(hours, title, person="her"):
        return [
            activity(hour, title, -hour, PATHS[3], person_in_charge_id=person) for hour in hours
        ]

    add(database, led(range(100, 2_000), "敬老") + led([5_000], "饺子"))
    add(database, led(range(1, 60), "敬老", "other") + led([4_000], "饺子", "other"))

    assert find(database, "敬老") == [str(hour) for hour in range(100, 106)]
    assert find(database, "饺子") == ["5000"]
    for word, most in (("敬老", 600), ("饺子", 10), ("没有", 0)):
        assert count_examined(database, partial(find, database, word)).documents <= most


def test_entries_follow_a_village_to_another_county(database):
    add(database, [activity(1, "敬老", -99)])
    database["organisations"].insert_one({"_id": "a", "path": "/city/west/c/a/"})
    follow_moves(database, INVENTORY)
    assert (find(database, "敬老"), find(database, "敬老", paths=["/city/west/"])) == ([], ["1"])


def test_an_entry_changes_with_its_activity_or_neither_does(service, monkeypatch):
    activities, key = service.store.activities, service.create_draft(title="敬老")["activity_id"]
    search = partial(find, service.store.database, paths=["/"])
    draft = activities.apply(activities.require(key), {"address": "礼堂"}, NOW)
    with monkeypatch.context() as patch:
        patch.setattr(writer, "reindex", lambda *_: 1 / 0)
        with pytest.raises(ZeroDivisionError):
            activities.apply(draft, {"address": "码头"}, NOW)
    assert activities.require(key)["address"] == "礼堂"
    for is_folded, expected in ((False, [key]), (True, []), (False, [key])):
        activities.annotate({"_id": key}, {"$set": {"is_folded": is_folded}})
        assert search("礼堂") == expected
    assert activities.discard(draft)
    assert service.store.database[search_index.COLLECTION].find_one({"_id": key}) is None


def test_the_migration_indexes_earlier_activities_and_leaves_them_unchanged(database, monkeypatch):
    monkeypatch.setattr(search_index, "_BATCH_SIZE", 1)
    rows = [
        activity(1, "敬老", -99),
        activity(2, "敬老", 0, status="draft", starts_at=None, ends_at=None),
        activity(3, "敬老", -99, is_folded=True),
    ]
    [step] = [step for step in STEPS if step.work is search_index.index_missing]
    assert check_migration(database, step, {"activities": rows})["activities"] == rows
    sync_indexes(database, search_index.INDEXES)
    assert find(database, "ngla") == ["1", "2"]


def test_the_migration_forgets_a_phone_that_an_earlier_erasure_left_in_the_index(database):
    database["activities"].insert_one(activity(1, "理发 13800138000", 0))
    search_index.index_missing(database)
    sync_indexes(database, search_index.INDEXES)
    database["activities"].update_one({}, {"$set": {"title": "理发 ***"}})
    assert "138" in str(database[search_index.COLLECTION].find_one())
    renew_redacted(database)
    stored = [database[name].find_one() for name in ("activities", search_index.COLLECTION)]
    assert "138" not in str(stored)
    assert find(database, "理发") == ["1"]
