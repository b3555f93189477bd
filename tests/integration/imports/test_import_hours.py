"""Importing earlier hours: upload, approval, ledger entries, statements and certificates.

Earlier hours were served before the office used Kindhours. A coordinator uploads them (id
``"c" * 24``), and they count once a second coordinator (``"d" * 24``) approves. ``SHEN`` and ``LI``
are the name and phone cells of two volunteers; ``TABLE`` gives Shen 7,950 minutes and Li 180. Two
more volunteers share the name 王芳 and a phone. ``card(n)`` is an identity number: Shen's is
``card(2)`` and Li's ``card(4)``.

``counts(job)`` is (state, accepted rows, duplicate rows, refused rows). ``services.balances()`` is
[Shen's minutes, Li's minutes].
"""

import io
import json
import zipfile
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from itertools import count
from types import SimpleNamespace

import pytest
from webtest import Upload

from services.hours.core.earlier_hours.operations import move_imported_hours
from services.hours.oversight.public_notices.operations import open_new_notices
from services.volunteers.imports.earlier_hours.operations import crediting
from services.volunteers.imports.earlier_hours.operations.importer import HoursImporter
from shared.contracts.volunteers import VolunteerRegistered
from shared.spreadsheets import fill_sheet, workbook, write_xlsx
from tests.integration.hours.certificates.client import SIGNATORIES, text_of
from tests.integration.hours.service import person as person_data
from tests.integration.imports.import_hours_helpers import (
    HEADINGS,
    LI,
    SHEN,
    TABLE,
    app,
    browse,
    hours_database,
    service,
    services,
    shared_app,
)
from tests.integration.imports.lists import TOWN, VILLAGE, card, counts
from tests.integration.volunteers.browsing import form_with

__all__ = ["app", "hours_database", "service", "services", "shared_app"]


def test_hours_count_after_a_second_person_approves(services):
    job = services.upload(f"姓名,身份证号,活动名称,认定时数\n沈桂香,{card(2)},探访{card(4)},320")
    assert services.decide(job, by="c" * 24).status_code == 403
    assert services.decide(services.upload(dry_run=True)).status_code == 409
    assert services.events() == []
    assert services.apply(job)["status"] == "approved"
    assert services.balances() == [19_200, 0]
    [message] = services.hours.events()
    assert message["data"]["star"] == 2
    open_new_notices(context=services.hours.context)
    assert services.hours.database["notices"].count_documents({}) == 0  # hence no time credits
    for database in (services.imports.store.database, services.hours.database):
        stored = str([list(database[name].find()) for name in database.list_collection_names()])
        assert card(2)[:14] not in stored


@pytest.mark.parametrize("has_live_work", [False, True])
def test_a_large_import_rests_at_every_stage_but_only_during_live_work(
    services, monkeypatch, tmp_path, has_live_work
):
    rests = []
    monkeypatch.setenv("LIVE_WORK_FILE", str(tmp_path / "live"))
    monkeypatch.setattr("shared.live_work.LASTS_SECONDS", 3_600)
    services.imports.client.open("/api/v1/sessions", method="POST" if has_live_work else "GET")
    clock = SimpleNamespace(monotonic=partial(next, count(step=0.01)), sleep=rests.append)
    monkeypatch.setattr("shared.storage.pacing.time", clock)
    monkeypatch.setattr("shared.imports.processing._TIME_SHARE", 0.1)  # a rest of several ticks
    monkeypatch.setattr("services.hours.core.earlier_hours.operations._ROWS_PER_TRANSACTION", 1)
    monkeypatch.setattr("shared.storage.pacing.UNPACED_RECORDS", 0)
    stages = (lambda: services.decide(services.upload()), services.imports.work, services.deliver)
    for stage in stages:
        rests.clear()
        stage()
        assert bool(rests) == has_live_work, stage
    assert services.balances() == [7_950, 180]


def test_a_volunteers_rows_are_staged_together_and_counted_singly(services, monkeypatch):
    rows = [f"{person},2019-03-{day:02},探访,1" for day in range(1, 13) for person in (SHEN, LI)]
    write = HoursImporter.write
    sizes = []

    def note_sizes(importer, records, *rest):
        sizes.extend(len(record["rows"]) for record in records)
        write(importer, records, *rest)

    monkeypatch.setattr(HoursImporter, "write", note_sizes)
    job = services.upload(HEADINGS + "\n".join(rows))
    assert (sizes, job["written"]) == ([10, 2, 10, 2], 24)
    services.apply(job)
    assert services.balances() == [720, 720]


ADD_PEOPLE = 'answers = { "unknown people" = "add with consent" }'


def test_hours_come_before_their_people_who_are_added_once(services, monkeypatch):
    monkeypatch.setattr("shared.imports.processing.BATCH_SIZE", 1)  # a transaction for each row
    table = f"姓名,身份证号,年份,时长\n周兰,,2019,3\n周兰,,2020,4\n吴英,{card(12)},2019,5"
    people = services.imports.store.database["people"]
    assert services.upload(table)["questions"][0]["key"] == "unknown people"
    services.imports.run_import(table, ADD_PEOPLE, source="台账", dry_run=True)
    assert people.count_documents({"by_name_only": True}) == 0
    job = services.imports.run_import(table, ADD_PEOPLE, source="台账")
    added = list(people.find({"by_name_only": True}).sort("birth_date"))
    assert [(one["name"], len(one["birth_date"])) for one in added] == [("周兰", 0), ("吴英", 10)]
    states = (person_data(one["_id"], f"/{TOWN}/") for one in added)
    services.hours.replicate(VolunteerRegistered, *states)
    services.apply(job)
    assert [services.hours.minutes(one["_id"]) for one in added] == [420, 300]
    again = services.imports.run_import(table, ADD_PEOPLE, source="台账")
    assert (counts(again), people.count_documents({"by_name_only": True})) == (("done", 0, 3, 0), 2)


def test_a_file_of_hours_adds_neither_an_erased_person_nor_one_person_twice(services):
    store, li = services.imports.store, services.people[1]
    erased = {"name": "", "phone": "", "closed": "erased", "identity.indexes": ["gone"]}
    erased["former_identities"] = store.former_identities.after_deletion(li)
    store.people.collection.update_one({"_id": li["_id"]}, {"$set": erased})
    rows = [f"{LI},,1", f"李梅,,{card(4)},2", "周兰,,,3", "周兰,13800000099,,4"]
    table = "\n".join(["姓名,手机号,身份证号,时长", *rows])
    job = services.imports.run_import(table, ADD_PEOPLE, source="台账")
    assert ["was deleted" in problem["en"] for problem in job["problems"]] == [True, True, False]
    assert [question["en"] for question in job["questions"]] == ["Is this 周兰 the one in row 4?"]


@pytest.mark.parametrize(("reply", "accepted"), [("same", 0), ("different", 1)])
def test_a_month_that_equals_its_imported_first_day_is_a_question(services, reply, accepted):
    services.apply(services.upload(f"{HEADINGS}{SHEN},2019-03-01,探访,2"))
    table = f"{HEADINGS}{SHEN},2019年3月,探访,2"
    [question] = services.upload(table)["questions"]
    mapping = json.dumps({"answers": {question["key"]: reply}})
    job = services.imports.run_import(table, mapping, source="台账")
    assert counts(job) == ("done", accepted, 1 - accepted, 0)


def test_nobody_approves_their_own_hours(services):
    job, approver = services.upload(), services.people[1]["_id"]
    assert services.apply(job, by=approver)["status"] == "pending"
    assert services.balances() == [7_950, 0]
    assert services.decide(job, by=approver).status_code == 403
    assert services.apply(job)["status"] == "approved"
    assert services.balances() == [7_950, 180]


def test_common_sheet_layouts_are_recognised(services):
    years = ",".join(f"{year}年" for year in range(2012, 2026))
    for headings, rows, expected in (
        ("信用时数,荣誉时数,总时长", [f"{SHEN},1.5,2,3.5", f"{LI},0,0,0"], {None: 210}),
        ("服务时长,认定时数", [f"{SHEN},5,4"], {None: 240}),
        ("时长,累计时长", [f"{SHEN},1,1", f"{SHEN},2,3", "合 计,,3,"], {None: 180}),
        ("活动,时长", [f"{SHEN},探访,2:30", f"{SHEN},小计,2.5", f"{LI},,1.33"], {None: 230}),
        ("年度,时长（单位：分钟）", [f"{SHEN},2019年度,95"], {"2019": 95}),
        ("日期,时长", [f"{SHEN},2019/3/5 9:00-11:30,两个半小时"], {"2019": 150}),
        (years, [f"{SHEN},1{',0' * 13}", f"{LI},,2"], {"2012": 60, "2013": 120}),
    ):
        job = services.upload("\n".join([f"学生姓名,手机号,{headings}", *rows]), dry_run=True)
        assert job["problems"] == [], headings
        assert {row["year"]: row["minutes"] for row in job["summary"]["years"]} == expected


def test_doubtful_rows_are_refused_with_their_cause(services):
    causes = {
        "沈桂香,,,,1": "A name alone does not identify",
        "王芳,13800000006,,,1": "Several volunteers",
        f"沈桂香,,{card(10)},,1": "No one",  # the same name, birthday and sex
        f"{SHEN},{card(10)},,1": "same volunteer",
        f"{SHEN},{card(4)},,1": "same volunteer",
        f"{SHEN},1101011980,,1": "not valid",
        f"{SHEN},,2019-03-05,25": "impossible",
        f"{SHEN},,2027,1": "future",
        f"{SHEN},,2016-2019,1": "not recognised",
        f"{SHEN},,2019.1,1": "could be",
        f"{SHEN},,,-2": "0 or more",
        f"{SHEN},,,半天": "0 or more",
        f"{SHEN},,,": "Enter the hours",
        f"{SHEN},,,5,2": "not the sum",
    }
    with_old_phone = f"王芳,13911112222,{card(8)},,1"
    job = services.upload_once(
        "\n".join(["姓名,手机号,身份证号,日期,时长,信用时数", *causes, with_old_phone])
    )
    assert counts(job) == ("refused", 1, 0, len(causes))
    for problem, cause in zip(job["problems"], causes.values(), strict=True):
        assert cause in problem["en"]
    assert services.decide(job).status_code == 409
    assert counts(services.upload(organisation_id=VILLAGE)) == ("refused", 0, 0, 4)
    assert services.imports.upload(TABLE, source=" ").status_code == 422


def answering(job, label):
    """Return a mapping that answers each question with the option that contains ``label``."""
    options = (option for question in job["questions"] for option in question["options"])
    chosen = (option["choices"]["answers"] for option in options if label in option["en"])
    return json.dumps({"answers": {key: text for one in chosen for key, text in one.items()}})


def test_a_coordinator_confirms_names_and_picks_among_namesakes(services):
    table = "姓名,年份,时长\n沈桂香,2019,1\n,2020,2\n王芳,2019,4\n沈桂花,2019,8"
    job = services.upload_once(table, mapping='blanks = {"姓名" = "above"}')
    shen, wang, _add_all, unknown = job["questions"]
    assert (shen["count"], bool(shen["group"]), wang["group"]) == (2, True, None)
    assert all("phone ending 0006" in option["en"] for option in wang["options"][:2])
    assert unknown["options"][0]["en"].startswith("沈桂香")
    numbers = [person["number"] for person in services.people]
    answers = {shen["key"]: numbers[0], wang["key"]: numbers[1], unknown["key"]: "skip"}
    mapping = json.dumps({"answers": answers, "blanks": {"姓名": "above"}})
    assert services.upload(table, mapping=mapping, organisation_id=VILLAGE)["accepted"] == 0
    services.apply(services.upload(table, mapping=mapping))
    assert services.balances() == [180, 240]


def test_a_village_tells_namesakes_apart_and_an_incomplete_profile_gets_hours(services):
    incomplete = {"by_name_only": True, "birth_date": "", "phone": None}
    moved = {"organisation_id": VILLAGE, "organisation_path": f"/{TOWN}/{VILLAGE}/"}
    wang = services.people[3]
    services.imports.store.database["people"].update_one(
        {"_id": wang["_id"]}, {"$set": incomplete | moved}
    )
    table = "姓名,村,年份,时长\n王芳,和平村,2019,4"
    [question] = (job := services.upload_once(table))["questions"]
    assert question["group"]
    assert wang["number"] in question["options"][0]["en"]
    services.apply(services.upload(table, mapping=answering(job, wang["number"])))
    assert (services.hours.minutes(wang["_id"]), services.faults()) == (240, set())


@pytest.mark.parametrize(
    ("first", "second"),
    [
        ("时长\n{},30", "2019年\n姓名,手机号,时长\n{},30"),
        ("合计\n{},30", "2019年\n姓名,手机号,1月,2月,合计\n{},10,20,30"),
        ("年份,时长\n{},2019,30", "姓名,手机号,日期,时长\n{0},2019-03,10\n{0},2019-04,20"),
        ("2019年3月,2019年4月\n{},10,20", "姓名,手机号,2019年\n{},30"),
        ("批次,时长\n{},一,30", "姓名,手机号,批次,时长\n{},二,30"),
        ("时长\n{},30", "敬老活动\n姓名,手机号,时长\n{},30"),
    ],
)
def test_hours_that_may_be_imported_already_are_a_question(services, first, second):
    services.apply(services.upload("姓名,手机号," + first.format(SHEN)))
    job = services.upload(table := second.format(SHEN))
    assert (job["accepted"], job["repeated"], len(job["questions"])) == (0, 0, 1)
    same = services.upload(table, mapping=answering(job, "The same"))
    assert (same["accepted"], same["refused"]) == (0, 0)
    services.apply(services.upload(table, mapping=answering(job, "Other hours")))
    again = services.upload(table)
    assert (again["accepted"], again["refused"], services.balances()) == (0, 0, [3_600, 0])


def test_a_second_month_is_new_and_a_balance_does_not_repeat_the_first(services):
    for month in (3, 4):
        services.apply(services.upload(f"姓名,手机号,月份,时长\n{LI},{month},8"))
        services.apply(services.upload(f"姓名,手机号,年份,月份,时长\n{SHEN},2019,{month},8"))
    table = f"2020年\n姓名,手机号,上年结转,时长\n{SHEN},26,4"
    services.apply(services.upload(table, mapping=answering(services.upload(table), "excess")))
    assert counts(services.upload(table)) == ("done", 0, 1, 0)
    assert services.balances() == [1_800, 960]


def record_death(services, died_on):
    """Mark Shen as deceased."""
    death = {"status": "left", "closed": "deceased", "died_on": died_on}
    people = services.imports.store.database["people"]
    people.update_one({"_id": services.people[0]["_id"]}, {"$set": death})


def test_rows_after_a_death_are_refused_and_doubtful_ones_get_a_warning(services):
    record_death(services, "2024-03-01")
    days = ("2023", "2024-03-01", "2024", "2024-03-02", "2025")
    job = services.upload(
        HEADINGS + "".join(f"{SHEN},{day},{day},2\n" for day in days), dry_run="true"
    )
    assert (job["accepted"], job["refused"]) == (3, 2)
    assert {row["kind"]: row["rows"] for row in job["summary"]["warnings"]}["deceased"] == "3–4"


def test_the_approver_is_told_that_rows_after_a_newly_recorded_death_are_left_out(services):
    job = services.upload()
    record_death(services, "2015-01-01")
    [condition] = services.imports.get(f"{job['id']}/approval").json["unmet_conditions"]
    assert condition["type"] == "/problems/rows-outside-lifetime"
    assert services.apply(job)["impossible_minutes"] == 150
    approver = browse(services.imports.client.application, services.coordinator())
    page = approver.get(f"/office/people/import-hours/records/{job['id']}")
    [left_out] = page.html.select("main .item:has(a)")
    link = left_out.a
    assert link["href"] == f"/office/people/{services.people[0]['_id']}"
    assert left_out.text.split()[:2] == [services.people[0]["name"], "2小时30分"]
    assert (services.balances(), services.faults()) == ([7800, 180], set())


def test_preview_warns_of_large_amounts_and_overlaps(services):
    services.apply(services.upload(f"{HEADINGS}{SHEN},2018,,20"))
    credit = {
        "_id": "a",
        "journal_id": "a-000",
        "day": "2026-05-04",
        "minutes": 60,
        "imported": False,
    }
    services.imports.store.service_records.save_credits(
        [credit | {"volunteer_id": services.people[1]["_id"]}], None
    )
    rows = [
        f"{LI},2026,,9",
        f"{SHEN},2018-02-03,,1",
        *[f"{SHEN},2019-03-05,,7"] * 2,
        f"{SHEN},2019,,14",
    ]
    warnings = services.upload(HEADINGS + "\n".join(rows), preview=True)["summary"]["warnings"]
    assert {warning["kind"]: warning["rows"] for warning in warnings} == {
        "overlaps_recorded": "2",
        "overlaps_imported": "3",
        "identical": "5",
        "implausible": "5",
        "overlaps_file": "6",
    }


def test_a_reordered_and_resaved_file_counts_once(services):
    first = services.upload(HEADINGS + f"{SHEN},2019-03-05,敬老探访,2.5\n" * 2 + f"{LI},2018,,1")
    shen, li = (person["number"] for person in services.people[:2])
    rows = [("60分钟", li, "2018年", ""), *[("2:30", shen, "2019/3/5", "敬老 探访")] * 2]
    resaved = write_xlsx(("认定时数", "志愿者编号", "日期", "活动"), rows, "表")
    second = services.upload(resaved, source="台账")
    with ThreadPoolExecutor() as pool:
        responses = list(pool.map(services.decide, [first, first, second]))
        list(pool.map(lambda _: services.imports.work(), range(2)))
    assert sorted(response.status_code for response in responses) == [202, 202, 409]
    assert counts(services.upload(resaved)) == ("done", 0, 3, 0)
    services.apply(services.upload(f"姓名,手机号,2018,2019\n{LI},1,2"))
    assert services.balances() == [300, 180]


def test_a_crash_while_publishing_is_resumed(services, monkeypatch):
    services.decide(services.upload())
    repository = services.imports.store.earlier_hours
    save = repository.save_step

    def crash_in_second_batch(record, *rest):
        save(record, *rest)
        if record["credited_people"] == 2:
            raise ConnectionAbortedError

    with monkeypatch.context() as patch:
        patch.setattr(crediting, "PEOPLE_PER_BATCH", 1)
        patch.setattr(repository, "save_step", crash_in_second_batch)
        with pytest.raises(ConnectionAbortedError):
            services.imports.work()
    assert len(services.events()) == 1
    assert services.faults() == {"I1"}
    services.imports.work()
    services.deliver()
    assert (services.balances(), len(services.events())) == ([7_950, 180], 2)
    assert services.faults() == set()
    services.imports.store.database["earlier_hours"].update_one({}, {"$inc": {"rows.0.minutes": 1}})
    assert services.faults() == {"I3"}


def test_reversal_delivered_before_its_approval_still_cancels_the_hours(services):
    job = services.upload()
    assert services.decide(job, "reverse").status_code == 409
    for action in ("approve", "reverse"):
        services.decide(job, action)
        services.imports.work()
    for event in reversed(services.events()):
        services.deliver([event])
    assert services.apply(services.upload(), "reject")["status"] == "rejected"
    assert services.balances() == [0, 0]
    services.apply(services.upload())
    assert (services.balances(), services.faults()) == ([7_950, 180], set())


def test_a_reversal_is_refused_if_more_was_credited_since_its_preview(services):
    job = services.upload()
    path = f"{services.imports.path}/{job['id']}/reverse"
    post = partial(services.imports.client.post, headers=services.coordinator())
    assert post(f"{path}/preview").status_code == 409
    services.apply(job, by=services.people[0]["_id"])  # Shen may not approve her own rows
    first = post(f"{path}/preview").json
    assert (first["reversed_minutes"], first["people"][0]["name"]) == (180, "李梅")

    services.apply(job)
    refusal = post(path, json={"reason": "表格有误", "fingerprint": first["fingerprint"]})
    assert refusal.json["type"] == "/problems/impact-not-confirmed"
    second = post(f"{path}/preview").json
    assert (second["reversed_minutes"], second["people_count"]) == (8_130, 2)
    assert services.imports.get(f"{job['id']}/approval").json["status"] == "approved"

    post(path, json={"reason": "表格有误", "fingerprint": second["fingerprint"]})
    services.imports.work()
    services.deliver()
    assert (services.balances(), services.faults()) == ([0, 0], set())


def test_a_reversals_preview_counts_merged_profiles_as_the_ledger_does(services):
    job = services.upload(f"{HEADINGS}{SHEN},2018,,1\n{LI},2018,,1\n{LI},2019,,2\n{LI},2020,,4")
    services.apply(job)
    services.apply(services.upload(f"{HEADINGS}{SHEN},2019,,2"))
    shen_id, li_id = (person["_id"] for person in services.people[:2])
    people = services.imports.store.database["people"]
    people.update_one({"_id": shen_id}, {"$set": {"merged_ids": [li_id]}})
    people.update_one({"_id": li_id}, {"$set": {"merged_into": shen_id}})
    path = f"{services.imports.path}/{job['id']}/reverse/preview"
    preview = services.imports.client.post(path, headers=services.coordinator()).json
    assert (preview["reversed_minutes"], preview["people_count"]) == (60 + 240, 1)


def test_merged_records_count_a_shared_row_once(services):
    job = services.upload(f"{HEADINGS}{SHEN},2018,,1\n{LI},2018,,1\n{LI},2019,,2")
    services.apply(job)
    service, ids = services.hours, [person["_id"] for person in services.people[:2]]
    for chain, expected in ((ids[:1], [180, 0]), ([], [60, 180]), (ids[:1], [180, 0])):
        service.database["people"].update_one({"_id": ids[1]}, {"$set": {"merge_chain": chain}})
        service.store.transaction(partial(move_imported_hours, ids, service.context))
        services.deliver()
        assert (services.balances(), services.faults()) == (expected, set())
    services.apply(job, "reverse")
    assert (services.balances(), services.faults()) == ([0, 0], set())


def test_imported_hours_appear_in_statements_and_statistics(services, app):
    services.apply(services.upload())
    headers, client = services.bearer(services.people[0]["_id"]), app.test_client()
    balance = client.get("/api/v1/hours/me", headers=headers).json
    assert (balance["imported_minutes"], balance["star"], balance["attendances"]) == (7_950, 1, 1)
    entries = client.get("/api/v1/hours/me/statement", headers=headers).json["imported"]
    assert [entry["date"] for entry in entries] == ["2019-03-05", "2012", None]
    browser = browse(app, headers)
    assert "来源：志愿汇" in browser.get("/hours").text
    browser.get(f"/hours/{entries[0]['journal_id']}", status=404)

    def get(query):
        return client.get(f"/api/v1/{query}&organisation_id={TOWN}", headers=services.coordinator())

    for first, last, minutes in (
        ("2012-01", "2019-03", 7_350),
        ("2012-02", "2019-02", 0),
        ("2012-01", "2012-11", 0),
        ("2026-01", "2026-12", 180),
    ):
        assert get(f"hours/totals?from={first}&to={last}").json["total"]["minutes"] == minutes
    year = get("records/year?year=2012").json
    assert (year["minutes"], year["imported_minutes"], year["active"]) == (7_200, 7_200, 1)
    export = get("records/export?from=2012-01-01&to=2012-12-31&format=csv")
    with zipfile.ZipFile(io.BytesIO(export.data)) as archive:
        assert "2012,,志愿汇,幸福镇,7200" in archive.read(archive.namelist()[5]).decode()


def test_a_record_with_only_imported_hours_leads_to_them(services, app):
    shen_id = services.people[0]["_id"]
    services.apply(services.upload(f"{HEADINGS}{SHEN},2012-05-06,值班,2"))

    page = browse(app, services.coordinator()).get(f"/hours/parts/people/{shen_id}?tab=hours")

    assert "导入的和更早的时长见“全部记录”" in page.html.select_one(".empty").text
    assert "值班" in page.click("全部记录").text


def test_pages_say_why_imported_hours_have_fewer_attendances(services, app):
    """Shen has a row with a day, and one with only this month."""
    today, shen_id = services.hours.context.today, services.people[0]["_id"]
    services.apply(services.upload(f"{HEADINGS}{SHEN},{today},值班,2\n{SHEN},{today:%Y-%m},探访,3"))
    office = browse(app, services.coordinator())
    pages = [
        (browse(app, services.bearer(shen_id)).get("/hours"), "其中导入的历史时长"),
        (office.get(f"/hours/people/{shen_id}"), "服务1次"),
        (office.get(f"/hours/parts/people/{shen_id}"), "服务次数1"),
        (office.get(f"/office/reports?year={today.year}"), "5小时5小时1"),
        (office.get("/public"), "本月人次1"),
        (office.get("/hours/parts/public"), "本月人次1"),
    ]
    for page, figure in pages:
        text = "".join(page.html.text.split())
        assert figure in text, page.request.path
        assert "只有年月或没有日期的，只计时长" in text, page.request.path


def test_certificates_list_imports_until_they_are_reversed(services, app):
    services.apply(job := services.upload())
    headers, client = services.bearer(services.people[0]["_id"]), app.test_client()
    client.put(
        f"/api/v1/certificates/issuers/{TOWN}", json=SIGNATORIES, headers=services.coordinator()
    )

    def issue(first, last):
        return client.post(
            "/api/v1/certificates", json={"from": first, "to": last}, headers=headers
        )

    today = str(services.hours.context.today)
    assert "items" not in issue("2026-01-01", today).json
    assert issue("2012-06-01", "2019-12-31").json["items"][0]["minutes"] == 150
    [certificate] = issue("2012-01-01", today).json["items"]
    assert certificate["minutes"] == certificate["imported_minutes"] == 7_950
    path = f"/api/v1/certificates/{certificate['number']}"
    printed = text_of(client.get(f"{path}.pdf", headers=headers).data)
    for text in (printed, client.get(certificate["check_url"]).text):
        assert "志愿汇" in text
        assert "未注明日期" in text
        assert "2012年" not in text, "undated hours leave the period unstated"
    services.apply(job, "reverse")
    assert client.get(f"{path}/check?c={certificate['code']}").json["state"] == "superseded"
    services.deliver(services.hours.events("_reversed"), "hours.supersede_certificates")
    assert services.hours.database["certificates"].count_documents({"superseded_at": None}) == 0


def test_hours_are_uploaded_approved_and_reversed_in_the_browser(services):
    imports = services.imports
    uploader = browse(imports.client.application, imports.headers)
    approver = browse(imports.client.application, services.coordinator())
    form = form_with(uploader.get("/office/people/import-hours"), "file")
    form["organisation_id"], form["source"] = TOWN, "<b>台账"
    form["file"] = Upload("时长.csv", TABLE.encode())
    url = form.submit().location
    imports.work()
    preview = uploader.get(url)
    assert "&lt;b&gt;台账" in preview.text
    next(form for form in preview.forms.values() if form.action.endswith("/decide")).submit()
    imports.work()
    imports.store.database["imports"].update_many({}, {"$unset": {"undo_until": ""}})  # as in 0.5
    assert "通过并计入" not in uploader.get(url).click("查看审核情况").text
    for field, expected in (("decision", [7_950, 180]), ("reason", [0, 0])):
        page = approver.get("/office/people/import-hours/records").click("时长.csv")
        if field == "reason":
            question = page.click("撤销导入")
            impact = " ".join(question.html.select_one("#impact").text.split())
            assert "135小时30分。 涉及2人 沈桂香（132小时30分）、李梅（3小时）" in impact
            assert "将通知2人。" in impact
            form = question.forms["confirm"]
            form["reason"] = "表格有误"
        else:
            form = form_with(page, field)
        assert "进度" in form.submit().follow().text
        imports.work()
        services.deliver()
        assert services.balances() == expected
    assert "这次导入已经冲销" in form.submit().follow().text
    assert services.upload(page.click("下载全部明细").body)["summary"]["minutes"] == 8_130


def test_a_date_shown_as_a_month_counts_as_the_month_and_is_not_imported_twice(services):
    """Release 0.3 imported Li's row as 1 March."""
    services.apply(services.upload(f"{HEADINGS}{LI},2019-03-01,,3"))
    out = io.BytesIO()
    with workbook(out) as book:
        rows = [[*SHEN.split(","), None, None, 40], [*LI.split(","), None, None, 3]]
        sheet = fill_sheet(book, "时长", HEADINGS.strip().split(","), rows)
        march = 43525
        sheet.write_column("C2", [march, march], book.add_format({"num_format": 'yyyy"年"m"月"'}))
    [question] = services.upload(out.getvalue())["questions"]
    same = json.dumps({"answers": {question["key"]: "same"}})
    services.apply(services.upload(out.getvalue(), mapping=same))
    assert services.balances() == [40 * 60, 3 * 60]
