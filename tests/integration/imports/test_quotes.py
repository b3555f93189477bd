"""What a job quotes from its file is encrypted, and goes after a day."""

import zlib
from datetime import timedelta

import pytest

from shared.imports import jobs
from shared.imports.store import quotes, reviews
from tests.support.migrations import check_migration

NOTE = "\n说明：王兰暂住娘家，勿联系其丈夫。,,"
TABLES = {
    "volunteers": "姓名,性别,手机号\n王兰,女,13800000011\n李梅,女,13800000012" + NOTE,
    "activities": "活动名称,日期,起止时间,人数,活动类别\n义诊,2030-03-01,09:00-12:00,5,健康" + NOTE,
}


def is_readable(data):
    try:
        zlib.decompressobj().decompress(data)
    except zlib.error:
        return False
    return True


@pytest.mark.parametrize("kind", TABLES)
@pytest.mark.parametrize("options", [{"preview": True}, {"dry_run": True}])
def test_a_check_quotes_a_note_for_a_day_and_never_in_clear(request, clock, kind, options):
    client = request.getfixturevalue(kind)
    database = client.store.database
    job = client.run_import(TABLES[kind], **options)
    assert "娘家" in str(job)
    stored = database[jobs.COLLECTION].find_one()
    assert "娘家" not in str(stored)
    assert "file" not in stored or not is_readable(stored["file"])
    assert not any(is_readable(part["data"]) for part in database[reviews.COLLECTION].find())
    jobs.expire_previews(database, clock() + timedelta(days=2))
    assert client.job(job["id"])["state"] == job["state"]
    assert "娘家" not in str(client.job(job["id"]))


def test_an_import_keeps_its_error_report_but_no_note(volunteers, clock):
    table = TABLES["volunteers"].replace("13800000012", "138")
    job = volunteers.run_import(table, accept_valid=True)
    assert "娘家" in str(job)
    assert "娘家" not in str(volunteers.store.database[jobs.COLLECTION].find_one())
    jobs.expire_previews(volunteers.store.database, clock() + timedelta(days=2))
    later = volunteers.job(job["id"])
    assert "娘家" not in str(later)
    assert later["problems"] == job["problems"] != []


def test_the_upgrade_removes_what_closed_jobs_quote(database, clock):
    quoted = {"problems": [{"value": "138"}], "unused_text": [{"zh": "娘家"}], "state": "done"}
    before = [
        {"_id": "expired", "dry_run": True, **quoted},
        {"_id": "imported", "dry_run": False, **quoted},
        {"_id": "pending", "dry_run": True, "kept_until": clock(), **quoted},
    ]
    step = quotes.quotes_migration(1, jobs.COLLECTION)
    after = check_migration(database, step, {jobs.COLLECTION: before})[jobs.COLLECTION]
    kept = {job["_id"]: (bool(job["problems"]), bool(job["unused_text"])) for job in after}
    assert kept == {"expired": (False, False), "imported": (True, False), "pending": (True, True)}
