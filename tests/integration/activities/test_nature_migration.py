"""An upgrade keeps each activity in the figures that its title or category had put it in."""

from services.activities.store.nature_migration import store_natures
from services.registers.core.figures.store import recount, rows, subjects
from shared.storage.format import Migration
from tests.support.migrations import check_migration

CASES = [
    ("家政培训班", "志愿服务", "class"),
    ("学做面点", "技能培训", "class"),
    ("开班仪式", "技能培训", "meeting"),
    ("执委会", "志愿服务", "meeting"),
    ("月嫂技能班", "志愿服务", "service"),
    ("春节慰问", "志愿服务", "service"),
]
NATURES = [nature for _, _, nature in CASES]


def test_activities_get_the_nature_that_they_counted_as(make_database):
    activities = [
        {"_id": str(number), "title": title, "kind": kind, "shifts": []}
        for number, (title, kind, _) in enumerate(CASES)
    ]
    duty_day = {"_id": "9", "title": "培训班", "kind": "值班", "shifts": [], "duty_id": "d"}
    before = {"activities": [*activities, duty_day]}

    after = check_migration(make_database("activities"), Migration(0, "", store_natures), before)

    assert [row["nature"] for row in after["activities"]] == [*NATURES, "service"]


def test_the_registers_infer_the_same_and_change_no_row(make_database):
    replicas = [{"_id": str(number), "title": case[0]} for number, case in enumerate(CASES)]
    sessions = [
        {"_id": str(number), "ids": [str(number)], "what": "session", "kind": case[1]}
        for number, case in enumerate(CASES)
    ]
    before = {subjects.COLLECTION: replicas, rows.COLLECTION: sessions}
    step = Migration(0, "", recount.store_natures)

    after = check_migration(make_database("registers"), step, before)

    assert [row["nature"] for row in after[subjects.COLLECTION]] == NATURES
    assert after[rows.COLLECTION] == sessions
