"""Undoing each kind of import, in four services whose events are delivered by hand."""

from datetime import timedelta
from io import BytesIO
from types import SimpleNamespace

import pytest

from deploy.admin.import_undo import undo_import
from services.volunteers.imports.import_export.operations.jobs import run_imports
from services.volunteers.imports.import_undo.operations.people import AddedPeople, bring_back_served
from shared.contracts.envelope import parse_body
from shared.privacy.erasure import ServiceData, erase
from shared.privacy.redaction import Redactor
from shared.storage import outbox
from shared.storage.inventory import Inventory
from tests.integration.imports.fruit import WorkerKilled
from tests.integration.imports.lists import card
from tests.integration.imports.moving_helpers import TABLES
from tests.integration.imports.undoing import UndoInstallation
from tests.support.moments import START
from tests.support.pages import open_browser
from tests.support.settable_clock import SettableClock
from tests.unit.hours.attendances import attendance, attendance_event

pytestmark = pytest.mark.slow

PEOPLE = (
    "姓名,身份证号,手机,同意,所属组织,服务队,注册日期\n"
    f"赵一,{card(12)},13800000012,是,新民村,助老队,2019-03-01\n"
    "钱二,,13800000014,是,桥头村,夜巡队,\n"
    "孙三,,,是,,,\n"
)
NAMES = "姓名,同意\n赵一,是\n钱二,是\n孙三,是\n"


@pytest.fixture(scope="module")
def installation(settings_for):
    services = UndoInstallation(settings_for, SettableClock(START))
    yield services
    services.close()


@pytest.fixture
def office(installation, bearer, clock):
    installation.clock.now = clock()
    installation.reset(bearer)
    return installation


def create(office, path, **body):
    response = office.call("registers", "POST", path, json={"organisation_id": office.root, **body})
    assert response.status_code == 201, response.json
    return response.json


def serve(office, volunteer_id):
    home = {"organisation_id": office.root, "organisation_path": f"/{office.root}/"}
    office.deliver(
        [attendance_event(attendance(name=volunteer_id, volunteer_id=volunteer_id, **home))]
    )


def test_undoing_every_import_in_reverse_order_restores_each_earlier_state(office):
    create(office, "committee-terms", ordinal=1, starts="2021-01-01", ends="2099-01-01")
    columns = [{"name": "名称"}, {"name": "面积", "kind": "number", "unit": "亩"}]
    settings = {"title": "基地", "unit": "个", "levels": ["town"], "counting": "stock"}
    register = create(office, "custom-registers", columns=columns, **settings)
    rows = f"custom-registers/{register['custom_register_id']}"
    tables = [
        *TABLES.items(),
        ("volunteers", PEOPLE),
        ("volunteers", f"姓名,身份证号,手机,同意,所属组织\n孙三,{card(16)},13800000016,是,东镇\n"),
        ("volunteers", f"姓名,身份证号,同意,备注\n李梅,{card(6)},是,周末有空\n"),
        ("teams", "队伍名称,队长,队员,成立日期\n助老队,李梅,周四,2015-01-01\n"),
        ("qualifications", "姓名,证书,有效期\n李梅,急救员,2032年5月\n"),
        ("families", "姓名,家庭类型,地址,建档依据\n吴五,低保,村口1号,本人同意\n"),
        ("committee", "姓名,妇联职务,妇女代表,联系志愿者\n郑六,,是,\n冯七,执委,,李梅\n"),
        ("committee", "姓名,妇联职务,联系志愿者\n郑六,副主席,李梅\n"),
        (rows, "名称,面积\n茶园,12\n果园,3\n"),
        (rows, "名称,面积\n茶园,15\n"),
    ]
    done = []
    for kind, table in tables:
        done.append((office.read_state(), office.run(kind, table)))
    kinds = set()
    for before, path in reversed(done):
        assert office.read_state() != before, path
        counts = office.undo(path)
        assert office.list_staying(path) == {}, path
        assert office.read_state() == before, path
        kinds |= counts.keys()
    assert kinds == {
        *("organisation", "person", "details", "team", "team_date", "membership", "qualification"),
        *("training", "honour", "venue", "draft", "activity", "family"),
        *("member", "member_details", "row", "row_values"),
    }
    assert not office.database("registers")["data_keys"].find_one({"_id": {"$regex": "families/"}})
    for kind, table in (("volunteers", PEOPLE), ("activities", TABLES["activities"])):
        job = office.send("GET", office.run(kind, table))
        assert (job["accepted"], job["repeated"]) == (3, 0)
    assert office.database("hours")["organisations"].find_one({"name": "新民村"})


def test_people_who_were_used_or_edited_stay_with_their_team_and_village(office, capsys):
    path = office.run("volunteers", PEOPLE + "李四,,,是,,,\n周五,,,是,,,\n")
    serve(office, office.find_person("赵一")["_id"])
    edited = f"volunteers/{office.find_person('孙三')['_id']}"
    office.call("volunteers", "PATCH", edited, json={"skills": ["手语"]})
    office.call(
        "volunteers", "POST", f"volunteers/{office.find_person('李四')['_id']}/death", json={}
    )
    honours = office.run("honours", "姓名,奖项,日期,颁发单位\n周五,最美志愿者,2020,县妇联\n")

    counts = office.undo(path, headers=office.colleague)

    assert counts == {"person": (1, 4), "team": (1, 1), "organisation": (0, 2)}
    assert office.list_staying(path) == {
        "赵一": "hours",
        "孙三": "edited",
        "李四": "deceased",
        "周五": "recognition",
        "助老队": "team_members",
        "新民村": "administrator",
        "桥头村": "administrator",
    }
    office.undo(honours)
    api = SimpleNamespace(
        json=lambda method, route, body=None: office.send(method, route, json=body),
        poll=lambda *_, **__: [office.wait(path)],
    )
    undo_import(api, path, "", confirm=lambda: True)
    printed = capsys.readouterr().out
    assert "新增的志愿者: 1 undone, 3 staying." in printed
    assert "新建的组织: 1 undone, 1 staying." in printed
    assert "stays: 赵一: 已有服务时长" in printed


def test_no_hours_are_lost_however_late_their_news_arrives(office):
    path = office.run("volunteers", PEOPLE)
    zhao, qian, sun = map(office.find_person, ("赵一", "钱二", "孙三"))
    office.send("POST", f"{path}/undo/preview")
    preview = office.wait(path)
    serve(office, sun["_id"])  # after the preview
    office.send("POST", f"{path}/undo", json={"preview_id": preview["id"]})
    office.work()
    serve(office, qian["_id"])  # after the check, before her removal
    office.wait(path)
    assert office.list_staying(path) == {
        "孙三": "hours",
        "钱二": "hours",
        "桥头村": "members",
        "夜巡队": "team_members",
    }

    office.run("volunteers", f"姓名,身份证号,同意\n赵一,{card(12)},是\n")
    serve(office, zhao["_id"])  # from a phone that was offline
    office.work()
    bring_back_served(context=office.contexts["volunteers"])
    office.work()

    for person in (zhao, qian, sun):
        back = office.contexts["volunteers"].store.people.get(person["_id"])
        assert (back["name"], back["status"]) == (person["name"], "active")
        assert (back["organisation_id"], back["team_ids"]) == (
            person["organisation_id"],
            person["team_ids"],
        )
        assert back["service"]["minutes"] > 0
        assert office.database("hours")["people"].find_one(person["_id"])["status"] == "active"


def test_a_restart_and_a_second_request_change_nothing(office, monkeypatch):
    before = office.read_state()
    path = office.run("volunteers", NAMES)
    database = office.database("volunteers")
    context = office.contexts["volunteers"]
    record = context.store.people.prepare_insert(office.find_person("赵一"), office.clock())
    outbox.archive_messages(database, outbox.build_messages([record]))  # as the relay does
    first = office.send("POST", f"{path}/undo")
    assert office.send("POST", f"{path}/undo", headers=office.colleague)["id"] == first["id"]
    office.work()
    revert = AddedPeople.revert

    def die_on_second_batch(reverser, changes, undoing):
        revert(reverser, changes, undoing)
        if undoing.job["undo"]["done"]:
            raise WorkerKilled

    with monkeypatch.context() as patch:
        patch.setattr(AddedPeople, "batch_size", 2)
        patch.setattr(AddedPeople, "revert", die_on_second_batch)
        with pytest.raises(WorkerKilled):
            run_imports(context=context)
    assert database["people"].count_documents({"undone": True}) == 2

    result = office.wait(path)

    assert [(row["undone"], row["staying"]) for row in result["counts"]] == [(3, 0)]
    assert office.read_state() == before
    assert office.send("POST", f"{path}/undo") == result
    assert "赵一" not in str(parse_body(database[outbox.HISTORY].find_one()["body"]))


def test_undoing_hours_reverses_them_and_removes_the_people_whom_they_added(office):
    office.run("volunteers", NAMES)
    before = office.read_state()
    path = office.run(
        "hours", "姓名,服务日期,服务时长\n赵一,2019,10\n吴新,2019,5\n", source="旧台账"
    )
    office.send("POST", f"{path}/approve", json={}, headers=office.colleague)
    office.work()
    assert office.find_person("吴新")["service"]["minutes"] == 300

    assert office.undo(path) == {"hours": (1, 0), "person": (1, 0)}

    assert office.send("GET", f"{path}/approval")["status"] == "reversed"
    assert not office.database("hours")["accounts"].find_one({"minutes": {"$gt": 0}})
    assert not office.find_person("吴新")
    assert office.read_state().keys() == before.keys()


def test_the_page_counts_the_hours_that_are_credited_and_not_those_uploaded(office):
    office.run("volunteers", NAMES)
    table = "姓名,服务日期,服务时长\n赵一,2019,2\n钱二,2019,1\n"
    path = office.run("hours", table, source="旧台账")
    url = f"/office/people/import-hours/{path.rpartition('/')[2]}/undo"
    token = office.headers["Authorization"].removeprefix("Bearer ")
    browser = open_browser(office.apps["volunteers"], token)

    def preview():
        office.send("POST", f"{path}/undo/preview")
        office.wait(path)
        return browser.get(url, {"lang": "en"})

    pending = preview()
    # The approval leaves out a row that is dated before its volunteer's birth.
    people = office.database("volunteers")["people"]
    people.update_one({"name": "钱二"}, {"$set": {"birth_date": "2020-01-01"}})
    office.send("POST", f"{path}/approve", json={}, headers=office.colleague)
    office.work()

    page = preview()
    assert "旧台账 · 1 volunteer · 2 h" in page.html.select_one("#records").text
    assert "Undo the hours of 1 volunteer" in page
    assert "旧台账 · Not credited yet" in pending.html.select_one("#records").text
    page.forms["confirm"].submit()
    office.wait(path)
    assert "Undone: the imported hours." in browser.get(url, {"lang": "en"})


def credit_overlapping(office):
    """Credit 9:00 to 11:00 and 10:00 to 13:00 in two imports, and return their paths."""
    office.run("volunteers", NAMES)
    paths = []
    for row in ("清扫,09:00,11:00", "敬老,10:00,13:00"):
        table = f"姓名,服务日期,活动名称,开始时间,结束时间\n赵一,2025-05-03,{row}\n"
        paths.append(office.run("hours", table, source="旧台账"))
        office.send("POST", f"{paths[-1]}/approve", json={}, headers=office.colleague)
        office.work()
    return paths


def test_an_open_page_asks_again_once_the_undo_would_take_other_hours(office):
    path, other = credit_overlapping(office)
    office.send("POST", f"{path}/undo/preview")
    office.wait(path)
    token = office.headers["Authorization"].removeprefix("Bearer ")
    url = f"/office/people/import-hours/{path.rpartition('/')[2]}/undo"
    page = open_browser(office.apps["volunteers"], token).get(url, {"lang": "en"})
    assert "1 volunteer · at most 1 h" in page
    office.send("POST", f"{other}/reverse", json={"reason": "重复"}, headers=office.colleague)
    office.work()

    page = page.forms["confirm"].submit(status=409)
    assert "Nothing was undone" in page
    assert "1 volunteer · 2 h" in page
    page.forms["confirm"].submit(status=303)
    assert office.wait(path)["state"] == "done"


@pytest.mark.parametrize(("has_fingerprint", "status"), [(True, 409), (False, 202)])
def test_the_api_checks_the_previewed_hours_if_given_a_fingerprint(office, has_fingerprint, status):
    path, other = credit_overlapping(office)
    office.send("POST", f"{path}/undo/preview")
    preview = office.wait(path)
    office.send("POST", f"{other}/reverse", json={"reason": "重复"}, headers=office.colleague)
    office.work()
    consent = {"fingerprint": preview["fingerprint"]} if has_fingerprint else {}
    office.send("POST", f"{path}/undo", status, json={"preview_id": preview["id"], **consent})

    assert office.wait(path)["state"] == ("previewed" if has_fingerprint else "done")


def test_an_edited_profile_is_listed_as_staying_and_keeps_all_its_imported_details(office):
    office.run("volunteers", NAMES)
    path = office.run("volunteers", "姓名,手机,备注,同意\n赵一,13800000012,会开车,是\n")
    people = office.contexts["volunteers"].store.people
    people.change_silently(office.find_person("赵一"), {"phone": "+8613800000013"})
    edited = office.find_person("赵一")
    assert "会开车" in str(office.contexts["volunteers"].store.office_notes.opened(edited))

    assert office.undo(path) == {"details": (0, 1)}
    assert office.list_staying(path) == {"赵一": "edited"}
    assert office.find_person("赵一") == edited


def test_a_phone_stays_once_it_has_opened_her_account_and_an_erasure_reaches_the_notes(office):
    office.run("volunteers", "姓名,同意\n赵一,是\n钱二,是\n")
    path = office.run("volunteers", "姓名,手机,同意\n赵一,13800000012,是\n钱二,13800000014,是\n")
    database = office.database("volunteers")
    zhao, qian = map(office.find_person, ("赵一", "钱二"))
    people = office.contexts["volunteers"].store.people
    people.change_silently(zhao, {"password_hash": "set with a code by SMS"})
    data = ServiceData("volunteers", database, Inventory(personal=()), (), "")
    erase(data, Redactor([qian["_id"]], [qian["phone"]], names=["钱二"]))

    assert not database["imports_changes"].find_one({"record_id": qian["_id"]})
    assert office.undo(path) == {"details": (0, 1)}
    assert office.list_staying(path) == {"赵一": "account"}
    assert office.find_person("赵一")["phone"] == zhao["phone"]


def test_the_undo_of_a_list_takes_back_the_background_that_it_added_or_replaced(office):
    office.run("volunteers", "姓名,政治面貌,同意\n赵一,团员,是\n")
    table = "姓名,政治面貌,民族,同意\n赵一,党员,回,是\n"
    mapping = BytesIO(b'{"answers": {"changed details": "update"}}')
    path = office.run("volunteers", table, mapping=(mapping, "mapping.json"))
    key = office.find_person("赵一")["_id"]

    def read_copy():
        return office.database("hours")["people"].find_one({"_id": key})["background"]

    assert read_copy() == {"political_status": "party_member", "ethnicity": "hui"}
    assert office.undo(path) == {"details": (1, 0)}
    assert read_copy() == {"political_status": "league_member"}


def test_the_page_previews_undoes_and_says_when_it_cannot(office, bearer):
    path = office.run("volunteers", NAMES)
    job_id = path.rpartition("/")[2]
    url = f"/office/people/import/{job_id}"
    token = office.headers["Authorization"].removeprefix("Bearer ")
    browser = open_browser(office.apps["volunteers"], token)
    jobs = office.database("volunteers")["imports"]
    until = jobs.find_one_and_update({}, {"$unset": {"undo_until": ""}})["undo_until"]
    assert "系统升级前" in browser.get(url).text
    assert office.send("POST", f"{path}/undo", 409)["type"].endswith("imported-before-undo")
    jobs.update_one({}, {"$set": {"undo_until": until - timedelta(days=30)}})
    assert "已超过30天" in browser.get(url).text
    jobs.update_one({}, {"$set": {"undo_until": until}})
    stranger = bearer("d" * 24, [("coordinator", f"/{'e' * 24}/")])
    for method, route in (("GET", ""), ("GET", "/records"), ("POST", ""), ("POST", "/preview")):
        office.send(method, f"{path}/undo{route}", 403, headers=stranger)

    def preview():
        forms = browser.get(url).forms.values()
        next(form for form in forms if form.action.endswith("/undo/preview")).submit()
        office.wait(path)
        return browser.get(f"{url}/undo")

    outdated = preview().forms["confirm"]
    page = preview()
    assert "钱二" in page.html.select_one("#records").text
    assert "清单刚刚更新" in outdated.submit(status=409).text
    assert "正在撤销" in page.forms["confirm"].submit().follow().text
    office.wait(path)

    assert "已撤销 3 项" in browser.get(f"{url}/undo").text
    assert "导入完成" not in browser.get(url).text
    assert "已撤销" in browser.get("/office/people/import").text
    removed = office.database("volunteers")["people"].find_one({"undone": True})
    assert "钱二" not in browser.get(f"/office/people/{removed['_id']}").text
