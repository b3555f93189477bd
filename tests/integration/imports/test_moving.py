"""Importing each kind of table, and exporting everything into an empty installation.

``seeded`` is an ``Installation``: four services in one process, with a county, its administrator
周雅静, and the organisations and volunteers of ``TABLES``. Requests are hers unless they use the
headers ``seeded.colleague``, a coordinator's. ``load`` imports a valid table, ``upload`` only
starts a job, ``finish`` runs the workers and returns the job, and ``reset`` empties the
installation.

``counts(job)`` is (state, accepted rows, duplicate rows, refused rows). ``card(n)`` is an identity
number.
"""

import io
import re
import zlib
from zipfile import ZipFile

import pytest

from services.hours.core.time_credits.domain.journals import TRANSFER, build_time_credit_journal
from services.hours.core.time_credits.operations.posting import post_time_credits
from services.hours.workspace.import_export.cases import HonourImporter
from services.volunteers.imports.import_export.operations.qualifications import (
    QualificationImporter,
)
from services.volunteers.imports.import_export.operations.teams import TeamImporter
from services.volunteers.membership.reorganisation.operations import merge_organisation
from shared.exports.archive import ExportTable, write_archive
from shared.ids import id_from
from shared.imports import jobs
from shared.imports.choices import Choices
from shared.imports.columns import Column
from shared.imports.extraction import extract_table
from shared.imports.parsing import RowParser
from shared.imports.review.repairs import Review
from shared.spreadsheets import iter_sheets, read_sheets
from tests.integration.imports.fruit import WorkerKilled
from tests.integration.imports.installation import SETTINGS, Installation
from tests.integration.imports.lists import card, counts
from tests.integration.imports.moving_helpers import TABLES
from tests.integration.shared.retries import die_before_response
from tests.support.import_answers import agree_with
from tests.support.moments import START
from tests.support.moving import IMPORTS, MOVING_ROUTES
from tests.support.pages import open_browser
from tests.support.settable_clock import SettableClock
from tests.unit.hours.attendances import attendance, attendance_event
from tests.unit.volunteers.samples import registration_body

pytestmark = pytest.mark.slow

HOURS = (
    "姓名,身份证号,服务日期,服务时长,荣誉时数\n"
    f"王芳,{card(2)},2017,120.5,\n王芳,{card(2)},,7分钟,\n王芳,{card(2)},2018,,10\n"
    f"王芳,{card(4, '19500101')},2019-03-05,2小时20分,\n"
)


@pytest.fixture(scope="module")
def installation(settings_for):
    services = Installation(settings_for, SettableClock(START))
    yield services
    services.close()


@pytest.fixture
def seeded(installation, bearer, clock):
    installation.clock.now = clock()
    installation.reset(bearer)
    for kind in ("organisations", "volunteers"):
        installation.load(kind, TABLES[kind])
    return installation


def rows_of(data):
    """Return a workbook's rows as sorted dicts, without empty cells."""
    head, *lines = (line.cells for line in read_sheets("table.xlsx", data)[0].lines)
    rows = ({name: text for name, text in zip(head, line, strict=False) if text} for line in lines)
    return sorted(rows, key=str)


def people(seeded):
    """Return the imported volunteers: the elder 王芳, the team member 王芳, the leader 李梅."""
    return list(
        seeded.database("volunteers")["people"].find({"name": {"$ne": "周雅静"}}).sort("phone")
    )


def balances(seeded):
    """Return (minutes served, star rating, attendances) by volunteer number."""
    totals = {
        row["number"]: seeded.call("hours", "GET", f"hours/volunteers/{row['_id']}").json
        for row in people(seeded)
    }
    return {
        number: (total["minutes"], total["star"], total["attendances"])
        for number, total in totals.items()
    }


def test_each_table_is_imported_once_and_reaches_the_registers(seeded, bearer):
    """The imported hours of 5 March are an attendance, but add nothing to that day's head count."""
    first_step = open_page(seeded, "volunteers", "/office/move-in").html.select("main .btn-primary")
    assert [link["href"] for link in first_step] == ["/office/people/import-hours"]
    seeded.load("hours", HOURS)
    for kind, table in TABLES.items():
        seeded.load(kind, table)
        assert counts(seeded.load(kind, table)) == ("done", 0, table.count("\n") - 1, 0), kind
    elder, member, leader = people(seeded)
    team = seeded.database("volunteers")["teams"].find_one({"name": "助老队（一）"})
    assert team["leader_ids"] == [leader["_id"]]
    assert (elder["team_ids"], member["team_ids"], leader["team_ids"]) == (
        [],
        [team["_id"]],
        [team["_id"]],
    )
    assert leader["qualifications"] == ["急救员", "社工"]
    assert leader["qualification_expiry"] == [{"name": "急救员", "until": "2030-06-30"}]
    [honour] = seeded.call("hours", "GET", f"honours?volunteer_id={elder['_id']}").json["items"]
    assert (honour["title"], honour["level"]) == ("三八红旗手", "city")
    [training] = seeded.call("hours", "GET", f"trainings?volunteer_id={leader['_id']}").json[
        "items"
    ]
    assert (training["date"], training["minutes"]) == ("2018-05-04", 95)
    register = seeded.call(
        "registers", "GET", f"registers/activities?year=2019&organisation_id={seeded.root}"
    ).json
    assert sorted((row["volunteers"], row["people"], row["yuan"]) for row in register["items"]) == [
        (7, None, None),
        (12, 80, 500.5),
    ]
    query = f"organisation_id={seeded.root}&first=2019-01-01&last=2019-12-31"
    figure = seeded.call("registers", "GET", f"figures?what=presence&take=sum:people&{query}")
    assert figure.json["value"] == 1
    options = seeded.database("registers")["lines"].find({"what": {"$in": ["place", "honour"]}})
    assert sorted(row["day"] for row in options) == ["2016-03-08", "2019-03-08"]
    exported = seeded.export()
    for kind in TABLES:
        assert seeded.load(kind, exported[kind])["accepted"] == 0, kind
    check_counts(seeded, bearer)


def open_page(seeded, service, path, headers=None):
    token = (headers or seeded.headers)["Authorization"].removeprefix("Bearer ")
    return open_browser(seeded.apps[service], token, "en").get(path)


def read_counts(seeded, path):
    """Return the badges of a page, followed by those of the counts that it includes."""
    page = open_page(seeded, "volunteers", path)
    includes = re.findall(r'virtual="(/(\w+)/parts/record-count[^"]+)"', page.text)
    pages = [page, *(open_page(seeded, service, url) for url, service in includes)]
    return [badge.text for part in pages for badge in part.html.select(".badge-info")]


def check_counts(seeded, bearer):
    """Move in and Move out count what ``TABLES`` and ``HOURS`` hold, within the chosen scope."""
    assert read_counts(seeded, "/office/move-in") == [
        *("4 volunteers", "2 teams", "5 organisations", "1 holder", "132 h 57 min in all"),
        *("3 activities", "1 training record", "1 honour", "1 venue"),
    ]
    town = seeded.database("volunteers")["organisations"].find_one({"name": "东镇"})
    assert read_counts(seeded, f"/office/move-out?organisation_id={town['_id']}") == [
        *("1 volunteer", "1 team", "2 organisations", "130 h 37 min in all", "1 venue"),
    ]
    county_count = f"/hours/parts/record-count?kind=honours&path=/{seeded.root}/"
    assert "1 honour" in open_page(seeded, "hours", county_count).text
    badges = open_page(seeded, "hours", f"{county_count}&kind=trainings").html.select(".badge-info")
    assert [badge.text for badge in badges] == ["1 training record", "1 honour"]
    town_coordinator = bearer(id_from("town"), [("coordinator", town["path"])])
    assert "honour" not in open_page(seeded, "hours", county_count, town_coordinator).text


def test_an_export_without_id_numbers_gives_an_empty_installation_the_same_balances(seeded, bearer):
    for kind, table in (TABLES | {"hours": HOURS}).items():
        seeded.load(kind, table)
    elder, member, _ = people(seeded)
    service = {
        "volunteer_id": member["_id"],
        "organisation_id": seeded.root,
        "organisation_path": f"/{seeded.root}/",
    }
    for data in (
        attendance(**service),
        attendance("09:00", "10:00", revision=2, reason="提前离开", **service),
        attendance("14:00", "15:00", ("14:00", "15:00"), name="2", **service),
        attendance("10:30", "11:00", attendance_id=id_from("after a break"), **service),
    ):
        seeded.deliver([attendance_event(data)])
    seeded.work()
    before, files = balances(seeded), seeded.export()
    assert (before[elder["number"]], before[member["number"]]) == (
        (140, 0, 1),
        (7230 + 7 + 600 + 150, 1, 2),
    )
    assert card(2) not in str(rows_of(files["volunteers"]))
    assert counts(seeded.load("hours", files["hours"])) == ("done", 0, 6, 0)
    assert balances(seeded) == before

    seeded.reset(bearer)
    for kind, data in files.items():
        seeded.load(kind, data)

    assert balances(seeded) == before


def wallets(seeded):
    """Return the minutes of time credits by volunteer number."""
    store = seeded.contexts["hours"].store
    return {
        row["number"]: store.wallets.find(f"volunteer:{row['_id']}")["minutes"]
        for row in people(seeded)
    }


@pytest.mark.parametrize("language", ["zh", "en"])
def test_moving_out_and_in_changes_no_balance_of_time_credits(seeded, bearer, language):
    """One volunteer has spent a part, one is overdrawn, and one has only a gift."""
    elder, member, leader = people(seeded)
    rows = f"{elder['number']},100,30,70\n{leader['number']},1,3.5,-2.5"
    seeded.load("hours", f"志愿者编号,累计存入,已兑换,余额\n{rows}")
    store = seeded.contexts["hours"].store
    lines = {f"volunteer:{elder['_id']}": -7, f"volunteer:{member['_id']}": 7}
    gift = build_time_credit_journal("transfer:1", TRANSFER, lines, at=START)
    store.transaction(
        lambda session: post_time_credits([gift], store=store, session=session, at=START)
    )
    before = (balances(seeded), wallets(seeded))
    assert list(before[1].values()) == [4_193, 7, -150]
    files = seeded.export(language)
    assert seeded.load("hours", files["hours"])["accepted"] == 0

    seeded.reset(bearer)
    for kind in ("organisations", "volunteers", "hours"):
        seeded.load(kind, files[kind])
    assert (balances(seeded), wallets(seeded)) == before
    assert seeded.load("hours", files["hours"])["accepted"] == 0


@pytest.mark.parametrize("language", ["zh", "en"])
def test_a_frozen_wallet_stays_frozen_until_the_new_office_opens_it(seeded, bearer, language):
    """One of the two frozen wallets is empty."""
    elder, member, _ = people(seeded)
    seeded.load("hours", f"志愿者编号,累计存入,已兑换,余额\n{elder['number']},100,30,70")
    for person in (elder, member):
        path = f"hours/volunteers/{person['_id']}/freeze"
        assert seeded.call("hours", "POST", path, json={"reason": "核查兑换"}).status_code < 300
    before = wallets(seeded)
    files = seeded.export(language)
    assert seeded.load("hours", files["hours"])["accepted"] == 0

    seeded.reset(bearer)
    for kind in ("organisations", "volunteers", "hours"):
        seeded.load(kind, files[kind])

    def list_reasons():
        paths = (f"currency/volunteers/{person['_id']}" for person in people(seeded))
        return [seeded.call("hours", "GET", path).json["frozen"] for path in paths]

    assert (wallets(seeded), list_reasons()) == (before, ["核查兑换", "核查兑换", None])
    path = f"hours/volunteers/{people(seeded)[0]['_id']}/unfreeze"
    assert seeded.call("hours", "POST", path, json={"reason": "核查无误"}).status_code < 300
    assert seeded.load("hours", files["hours"])["accepted"] == 0
    assert list_reasons() == [None, "核查兑换", None]


@pytest.mark.parametrize("language", ["zh", "en"])
def test_the_export_of_the_five_kinds_of_record_is_read_as_its_hours(seeded, bearer, language):
    """Its sheet of imported hours has minutes beside 单位, which is an organisation and no unit."""
    _, member, leader = people(seeded)
    seeded.load("hours", f"志愿者编号,服务日期,服务时长\n{leader['number']},2026-03-05,2")
    seeded.load("trainings", TABLES["trainings"].replace("2018年5月", "2026年3月"))
    host = {"organisation_id": seeded.root, "organisation_path": f"/{seeded.root}/"}
    served = attendance("09:00", "11:00", volunteer_id=member["_id"], **host)
    seeded.deliver([attendance_event(served)])
    seeded.work()
    query = {"organisation_id": seeded.root, "from": "2026-01-01", "to": "2026-12-31"}
    headers = seeded.headers | {"Accept-Language": language}
    export = seeded.call("hours", "GET", "records/export", query_string=query, headers=headers)
    assert export.status_code == 200, export.json

    def upload():
        form = seeded.form(export.data, source="旧系统")
        questions = seeded.call("volunteers", "POST", "imports/hours", data=form).json["questions"]
        assert all(question["key"].startswith("unread ") for question in questions)
        skipped = Choices.combine(Choices(**item["options"][0]["choices"]) for item in questions)
        job = seeded.run_import("hours", export.data, skipped.to_json(), source="旧系统")
        assert (job["state"], job["problems"]) == ("done", []), job["questions"]
        return job["summary"]["minutes"]

    assert upload() == 0
    files = seeded.export()
    seeded.reset(bearer)
    for kind in ("organisations", "volunteers"):
        seeded.load(kind, files[kind])
    assert upload() == 240


def answer(seeded, kind, table, **choices):
    """Import a table with choices such as the review page sends."""
    return seeded.run_import(kind, table, choices)


def test_records_dated_by_year_or_month_keep_that_precision_and_count_in_their_year(seeded):
    for kind, table in {
        "honours": "姓名,奖项,获奖时间,颁发单位,级别\n李梅,标兵,2019年,区妇联,县（区）级\n",
        "trainings": "年份,姓名,课程,日期,时长（分钟）,主办单位\n"
        "2019,李梅,急救,3月5日-7日,90,区妇联\n",
        "qualifications": "姓名,证书,有效期\n李梅,急救员,2028.3-2031.6\n",
        "activities": "日期,名称,类型,志愿者人数,已结束的活动\n2019年3月,敬老,助老,12,归档\n",
    }.items():
        seeded.load(kind, table)
    key = people(seeded)[2]["_id"]

    def items(service, path):
        return seeded.call(service, "GET", path).json["items"]

    assert [row["date"] for row in items("hours", f"honours?volunteer_id={key}")] == ["2019"]
    [training] = items("hours", f"trainings?volunteer_id={key}")
    assert (training["date"], training["minutes"]) == ("2019-03-07", 90)
    [held] = seeded.call("volunteers", "GET", f"volunteers/{key}").json["all_qualifications"]
    assert (held["period"], held["until"]) == ("2031-06", "2031-06-30")
    query = f"year=2019&organisation_id={seeded.root}"
    assert [row["day"] for row in items("registers", f"registers/honours?{query}")] == ["2019"]
    [session] = items("registers", f"registers/activities?{query}")
    assert (session["day"], session["volunteers"]) == ("2019-03", 12)
    honours = seeded.contexts["hours"].store.honours
    lasts = ("2019-06-30", "2019-12-31")
    listed = [[*honours.between([seeded.root], "2019-01-01", last)] for last in lasts]
    assert [len(rows) for rows in listed] == [0, 1]


def test_an_honour_of_the_running_year_is_in_its_register_at_once(seeded):
    year = seeded.contexts["hours"].today.year
    seeded.load("honours", f"姓名,奖项,年度,颁发单位\n李梅,标兵,{year},区妇联\n")
    path = f"registers/honours?year={year}&organisation_id={seeded.root}"
    assert [row["day"] for row in seeded.call("registers", "GET", path).json["items"]] == [
        f"{year}"
    ]


def test_a_name_written_once_above_several_honours_applies_to_all(seeded):
    table = "姓名,奖项,年度,颁发单位\n李梅,标兵,2019,区妇联\n,能手,2020,区妇联\n"
    assert seeded.load("honours", table)["accepted"] == 2


def test_a_training_that_resembles_a_stored_one_is_new_or_refused_with_the_difference(seeded):
    head, row = (
        "姓名,课程,日期,时长,主办单位,内容\n",
        "李梅,急救,2021-05-01,{},红十字会,{}\n".format,
    )
    sessions = head + row(3, "理论") + row(2, "理论")
    assert [counts(seeded.load("trainings", sessions))[1:3] for _ in range(2)] == [(2, 0), (0, 2)]
    assert seeded.load("trainings", head + row(2, "实操"))["accepted"] == 1
    longer = head + row(4, "理论")
    [problem] = seeded.run_import("trainings", longer)["problems"]
    assert "differs in: duration" in problem["en"]
    assert answer(seeded, "trainings", longer, answers={"differs: 2": "add"})["accepted"] == 1


def test_class_hours_are_imported_once_the_coordinator_says_how_long_they_are(seeded):
    table = "姓名,课程,日期,学时,主办单位\n李梅,急救,2021-05-01,8,红十字会\n"
    assert seeded.run_import("trainings", table)["state"] == "refused"
    answer(seeded, "trainings", table, answers={"minutes in a class hour": "45"})
    assert seeded.database("hours")["trainings"].find_one()["minutes"] == 360


def merge(seeded, duplicate, survivor):
    body = {
        "into": survivor["_id"],
        "reason": "当面核对",
        "documents_checked": True,
        "phone_checked": True,
    }
    seeded.call("volunteers", "POST", f"volunteers/{duplicate['_id']}/merge", json=body)
    seeded.work()


def undo_merge(seeded, duplicate):
    path = f"volunteers/{duplicate['_id']}/unmerge"
    seeded.call("volunteers", "POST", path, json={"reason": "不是同一人"})
    seeded.work()


def minutes(seeded, *volunteers):
    return [balances(seeded)[person["number"]][0] for person in volunteers]


@pytest.mark.parametrize("is_merged_first", [False, True])
def test_uploading_again_adds_nothing_after_a_merge_or_its_undo(seeded, is_merged_first):
    """Both profiles have the same 60 hours and honour, and the duplicate has one hour more."""
    duplicate, survivor, _ = people(seeded)
    old, new = duplicate["number"], survivor["number"]
    tables = {
        "hours": f"志愿者编号,服务时长,服务日期\n{old},60,2019\n{new},60,2019\n{old},1,2020\n",
        "honours": "志愿者编号,奖项,日期,颁发单位\n"
        f"{old},三八红旗手,2019-03-08,市妇联\n{new},三八红旗手,2019-03-08,市妇联\n",
    }

    def count_added(files):
        return [seeded.load(kind, files[kind])["accepted"] for kind in tables]

    if is_merged_first:
        merge(seeded, duplicate, survivor)
    assert count_added(tables) == [3, 2]
    first_export = seeded.export()
    if not is_merged_first:
        merge(seeded, duplicate, survivor)
    merged_export = seeded.export()
    assert [count_added(files) for files in (tables, first_export, merged_export)] == [[0, 0]] * 3
    assert minutes(seeded, duplicate, survivor) == [0, 3660]
    undo_merge(seeded, duplicate)
    assert [count_added(files) for files in (tables, merged_export)] == [[0, 0]] * 2
    assert minutes(seeded, duplicate, survivor) == [3660, 3600]


def test_an_undo_gives_the_duplicate_the_team_and_qualification_imported_for_her(seeded):
    """She is merged into one profile, and that into another. The lists name her in two ways."""
    duplicate, middle, survivor = people(seeded)
    merge(seeded, duplicate, middle)
    merge(seeded, middle, survivor)
    tables = {
        "teams": f"队名,队员\n助老队,{middle['name']} {duplicate['number']}\n",
        "qualifications": f"志愿者编号,证书,有效期\n{duplicate['number']},急救员,2030.6.30\n",
    }

    def count_added():
        return [seeded.load(kind, table)["accepted"] for kind, table in tables.items()]

    def holdings():
        return [(len(row["team_ids"]), row["qualifications"]) for row in people(seeded)]

    both, neither = (1, ["急救员"]), (0, [])
    assert (count_added(), count_added(), holdings()[2]) == ([1, 1], [0, 0], both)
    undo_merge(seeded, middle)
    assert holdings()[1:] == [both, neither]
    undo_merge(seeded, duplicate)
    assert (holdings(), count_added()) == ([both, neither, neither], [0, 0])


def test_uploading_again_brings_back_neither_a_deleted_account_nor_its_records(seeded):
    hours = f"姓名,身份证号,服务日期,服务时长\n李梅,{card(6)},2019,60\n"
    seeded.load("hours", hours)
    seeded.load("trainings", TABLES["trainings"])
    *_, deleted = people(seeded)
    request = {"number": deleted["number"], "received": "in_person"}
    seeded.call("volunteers", "POST", f"volunteers/{deleted['_id']}/erasure", json=request)
    job = seeded.finish("volunteers", seeded.upload("volunteers", TABLES["volunteers"]))
    assert counts(job)[1:] == (0, 2, 1)
    assert "deleted" in job["problems"][0]["en"]
    identity = {"kind": "resident_card", "number": card(6)}
    details = {"name": "李梅", "identity": identity, "birth_date": deleted["birth_date"]}
    body = registration_body(seeded.root, password=None, **details)
    assert seeded.call("volunteers", "POST", "volunteers/enter", json=body).status_code == 201
    assert counts(seeded.load("hours", hours)) == ("done", 0, 1, 0)
    assert counts(seeded.load("trainings", TABLES["trainings"])) == ("done", 0, 1, 0)


def test_uploading_again_adds_nothing_after_a_village_merger(seeded):
    old, new = (person["organisation_id"] for person in people(seeded)[:2])
    tables = {
        "volunteers": "姓名,性别,出生日期,同意,来源,编号\n孙桂花,女,1960-05-04,是,村台账,7\n",
        "places": "名称,类型,地址\n暖心屋,妇女之家,村口\n",
    }

    def load_into(village):
        jobs = {kind: seeded.upload(kind, tables[kind], organisation_id=village) for kind in tables}
        return [counts(seeded.finish(kind, job_id)) for kind, job_id in jobs.items()]

    assert load_into(old) == [("done", 1, 0, 0)] * 2
    merger = {"organisation_id": old, "successor_id": new, "revision": 1}
    merge_organisation(merger, context=seeded.contexts["volunteers"])
    seeded.work()
    assert load_into(new) == [("done", 0, 1, 0)] * 2
    assert seeded.load("organisations", TABLES["organisations"])["accepted"] == 0


def test_a_merged_villages_list_adds_nobody_to_the_successors_team_of_the_same_name(seeded):
    elder, member, _ = people(seeded)
    old, new = elder["organisation_id"], member["organisation_id"]

    def load(table, village, kind="teams"):
        return seeded.finish(kind, seeded.upload(kind, table, organisation_id=village))

    old_list, new_list = (f"队名,队员\n助老队,{row['number']}\n" for row in (elder, member))
    assert [load(old_list, old)["accepted"], load(new_list, new)["accepted"]] == [1, 1]
    merger = {"organisation_id": old, "successor_id": new, "revision": 1}
    merge_organisation(merger, context=seeded.contexts["volunteers"])
    seeded.work()
    assert [counts(load(table, new)) for table in (old_list, new_list)] == [("done", 0, 1, 0)] * 2
    both = f"{elder['number']}、{member['number']}"
    newcomer = f"姓名,身份证号,同意,服务队\n赵兰,{card(8)},是,助老队\n"
    for job in (load(f"队名,队员\n助老队,{both}\n", new), load(newcomer, new, "volunteers")):
        assert "助老队（和平村）" in job["problems"][0]["zh"]
    assert load(f"队名,所属组织,队员\n助老队,和平村,{both}\n", new)["accepted"] == 1


def test_a_merged_towns_list_adds_nothing_to_the_successors_village_of_the_same_name(seeded):
    old, new = (person["organisation_path"].split("/")[-3] for person in people(seeded)[:2])

    def load(village, town):
        table = f"名称,类型,地址,所属组织\n暖心屋,妇女之家,村口,{village}\n"
        return seeded.finish("places", seeded.upload("places", table, organisation_id=town))

    assert load("和平村", old)["accepted"] == 1
    merger = {"organisation_id": old, "successor_id": new, "revision": 1}
    merge_organisation(merger, context=seeded.contexts["volunteers"])
    seeded.work()
    [problem] = load("和平村", new)["problems"]
    assert "本级/和平村" in problem["zh"]
    assert load("本级/和平村", new)["accepted"] == 1


def test_doubtful_rows_are_refused_with_their_cause(seeded):
    honour = "姓名,手机,奖项,日期,颁发单位\n{},{},标兵,{},市妇联\n".format
    for kind, table, cause in (
        ("honours", honour("王芳", "", "2019-03-08"), "无法确定"),
        ("honours", honour("李梅", "13800000002", "2019-03-08"), "无法确定"),
        ("honours", honour("李梅", "1980", "2019-03-08"), "有效的手机号"),
        ("honours", honour("赵六", "", "2019-03-08"), "没有找到"),
        ("honours", honour("周雅静", "", "2019-03-08"), "自己"),
        ("honours", honour("李梅", "", "3月8日"), "缺少年份"),
        ("honours", honour("李梅", "", "2099-03-08"), "晚于今天"),
        ("trainings", TABLES["trainings"].replace("95分钟", "-2"), "1分钟至"),
        ("qualifications", "姓名,证书,有效期\n李梅,急救员,\n", "必填"),
        ("qualifications", "姓名,证书,有效期\n周雅静,急救员,长期\n", "自己"),
        ("teams", "队名,队长\n新队,王芳\n", "无法确定"),
        ("teams", "队名,所属组织\n新队,和平村\n", "东镇/和平村"),
        ("organisations", "名称,层级,区划代码\n甲,镇,310101001\n乙,镇,310101001\n", "另一个组织"),
        ("places", "名称,类型,地址,坐标\n屋,妇女之家,村口,31.2 121.4\n", "坐标"),
    ):
        job = seeded.run_import(kind, table)
        assert job["state"] == "refused", table
        assert cause in job["problems"][0]["zh"], table


def test_a_row_cannot_reach_beyond_the_uploaders_authority(seeded):
    elder, member, _ = people(seeded)
    for kind, table in (
        ("teams", f"队名,队长\n新队,{elder['number']}\n"),
        ("qualifications", f"志愿者编号,证书,有效期\n{elder['number']},急救员,长期\n"),
    ):
        job = seeded.finish(
            kind, seeded.upload(kind, table, organisation_id=member["organisation_id"])
        )
        assert "没有找到" in job["problems"][0]["zh"]
    seeded.database("volunteers")["people"].update_one(
        {"_id": seeded.user_id}, {"$set": {"grants.0.role": "coordinator"}}
    )
    job = seeded.finish("organisations", seeded.upload("organisations", "名称,层级\n南镇,镇\n"))
    assert "系统管理员" in job["problems"][0]["zh"]


def test_handing_a_preview_to_a_colleague_gives_nobody_more_authority(seeded):
    colleague_id, now = people(seeded)[0]["_id"], seeded.clock()

    def preview(kind, table):
        job_id = seeded.upload(kind, table, preview="true")
        database = seeded.database(IMPORTS[kind])
        seeded.work()
        return jobs.get(database, kind, job_id), database

    results = {}
    for importer, table in (
        (HonourImporter, "姓名,奖项,日期,颁发单位\n周雅静,标兵,2019-03-08,市妇联\n"),
        (QualificationImporter, "姓名,证书,有效期\n周雅静,急救员,长期\n"),
    ):
        kind = importer.name
        job, database = preview(kind, table)
        instance = importer(seeded.contexts[IMPORTS[kind]])
        confirmed = agree_with(seeded.finish(kind, job["_id"]))
        job = Review(instance, job, database, now).revise(confirmed, [], colleague_id)
        results[kind] = seeded.finish(kind, job["_id"])
    kind = "organisations"
    job, database = preview(kind, "名称,层级\n南镇,镇\n")
    jobs.confirm_preview(job["_id"], False, colleague_id, name=kind, database=database, now=now)
    results[kind] = seeded.finish(kind, job["_id"])

    assert [job["refused"] for job in results.values()] == [1, 1, 1]
    for job, cause in zip(results.values(), ("自己", "自己", "系统管理员"), strict=True):
        assert cause in job["problems"][0]["zh"]


def test_an_interrupted_import_resumes_and_reports_what_changed_meanwhile(seeded, monkeypatch):
    write = TeamImporter.write

    def write_and_die(*arguments):
        write(*arguments)
        raise WorkerKilled

    job_id = seeded.upload("teams", TABLES["teams"])
    with monkeypatch.context() as patch:
        patch.setattr(TeamImporter, "write", write_and_die)
        with pytest.raises(WorkerKilled):
            seeded.work()
    teams = seeded.database("volunteers")["teams"]
    assert teams.count_documents({}) == 0
    seeded.call(
        "volunteers",
        "POST",
        f"volunteers/{people(seeded)[1]['_id']}/suspend",
        json={"reason": "休养"},
    )
    job = seeded.finish("teams", job_id)
    assert (counts(job), teams.count_documents({})) == (("done", 2, 0, 1), 2)
    assert "助老队" in job["left_out"][0]["zh"]


def test_id_numbers_need_an_administrator_and_a_reason_and_are_logged(seeded):
    path, database = (
        f"exports/volunteers?organisation_id={seeded.root}&identity_numbers=true",
        seeded.database("volunteers"),
    )
    assert seeded.call("volunteers", "GET", f"{path}&reason=%20%20%20%20").status_code == 422
    path += "&reason=迁往市级平台"
    assert seeded.call("volunteers", "GET", path, headers=seeded.colleague).status_code == 403
    assert database["move_outs"].count_documents({}) == 0
    assert seeded.call("volunteers", "GET", path).status_code == 200
    [entry] = database["move_outs"].find()
    assert (entry["by"], entry["reason"]) == (seeded.user_id, "迁往市级平台")
    assert len(database["accesses"].find_one({"what": "move_out_identity"})["about"]) == 3
    seeded.upload("honours", TABLES["honours"])
    with pytest.raises(zlib.error):
        zlib.decompress(seeded.database("hours")["imports"].find_one()["file"])


def test_every_route_needs_a_coordinator_of_the_organisation_and_can_be_retried(seeded, bearer):
    previews = {kind: seeded.upload(kind, TABLES[kind], preview="true") for kind in IMPORTS}
    seeded.work()
    callers = [
        {},
        bearer(),
        bearer(grants=[("organiser", "/")]),
        bearer(grants=[("administrator", "/elsewhere/")]),
    ]
    rules = [
        (service, rule)
        for service, app in seeded.apps.items()
        for rule in app.url_map.iter_rules()
        if rule.rule.startswith(MOVING_ROUTES)
    ]
    assert len(rules) == 12 * len(IMPORTS) + len(SETTINGS)

    def send(service, rule, headers):
        path = rule.rule.removeprefix("/api/v1/")
        kind = path.split("/")[1]
        if path.startswith("exports"):
            return seeded.call(
                service, "GET", f"{path}?organisation_id={seeded.root}", headers=headers
            )
        path = path.replace("<job_id>", previews[kind])
        if "GET" in rule.methods:
            return seeded.call(service, "GET", path, headers=headers)
        body = {"json": {}} if rule.arguments else {"data": seeded.form(TABLES[kind])}
        return seeded.call(service, "POST", path, headers=headers, **body)

    for service, rule in rules:
        elsewhere = 200 if rule.rule.endswith("/template") else 403
        assert [send(service, rule, caller).status_code for caller in callers] == [
            401,
            403,
            403,
            elsewhere,
        ], rule
        if "/undo" in rule.rule:
            continue  # the same routes are retried for volunteers, hours and activities
        headers = seeded.colleague | {"Idempotency-Key": rule.endpoint}
        first = send(service, rule, headers)
        assert first.status_code in (200, 202), rule
        if "POST" in rule.methods:
            die_before_response(seeded.database(service), seeded.clock)
            assert send(service, rule, headers).json == first.json, rule
        if rule.rule.endswith("/choices"):
            previews[rule.rule.split("/")[4]] = first.json["id"]
            seeded.work()


def test_an_export_keeps_its_sheet_name_and_plain_texts_and_every_line_is_read_back():
    columns = [Column("title", "名称", "Title", "", "", required=True)]
    titles = ["敬老探访（东村）, 2次", "同上", "合计", "无"]
    table = ExportTable("honours", columns, [{"title": title} for title in titles])
    with ZipFile(io.BytesIO(write_archive([table], "zh"))) as archive:
        file = "honours.xlsx", archive.read("honours.xlsx")
    [sheet] = iter_sheets(*file, 10)
    assert sheet.name == "honours"
    assert [line.cells[0] for line in sheet.lines[1:]] == [*titles[:3], "⟦无⟧"]
    rows = extract_table(columns, None, file).rows
    assert [RowParser(columns).parse(row)[0].values["title"] for row in rows] == titles


def test_long_export_is_split_into_files_without_splitting_a_record():
    rows = [{"id": key} for key in "aabbc"]
    table = ExportTable("t", [Column("id", "编号", "Id", "", "")], rows, "id", max_rows=3)
    with ZipFile(io.BytesIO(write_archive([table], "en"))) as archive:
        parts = {
            name: [row["Id"] for row in rows_of(archive.read(name))] for name in archive.namelist()
        }
    assert parts == {"t.xlsx": ["a", "a"], "t-2.xlsx": ["b", "b", "c"]}
