"""The county's table of towns, and its reminders. No activities service takes part here."""

from concurrent.futures import ThreadPoolExecutor
from copy import deepcopy
from datetime import timedelta

import pytest

from services.hours.store.format import STEPS
from shared.pages import cookies
from shared.storage.outbox import unpack_events
from tests.integration.hours.access_matrix.callers import COUNTY, PATH, TOWN
from tests.integration.hours.person_totals.conftest import EAST, NEIGHBOUR, id_of
from tests.support.gathering import gather
from tests.support.migrations import check_migration

ROOT = f"/{COUNTY}/"
MAY = {"from": "2026-05-01", "to": "2026-05-31"}


def open_county(town, role="coordinator", path=ROOT):
    return town.site.open(grants=[(role, path)], language="zh")


def read_rows(browser, query="view=units&period=2026-05"):
    page = browser.get(f"/office/reports?organisation_id={COUNTY}&{query}")
    table = gather(browser, page, "units", stopped=["activities", "registers"])
    return [row.text.split() for row in table.select("#units tbody tr")]


def appoint(town, number, name, **more):
    town.add(number, name, roles=[{"role": "coordinator", "organisation_id": TOWN}], **more)


def remind(browser, organisation_id=TOWN, **options):
    browser.set_cookie(cookies.CSRF, "token")
    fields = {"organisation_id": organisation_id, "csrf": "token", **MAY} | options.pop(
        "fields", {}
    )
    return browser.post("/office/reports/remind", fields, **options)


def list_reminded(town):
    reminders = town.service.database["reminders"].find()
    return [event["data"] for reminder in reminders for event in unpack_events(reminder["outbox"])]


def test_towns_are_ranked_with_the_change_from_last_month(town):
    town.add("1", "王秀英")
    town.serve("1", host=EAST)
    town.serve("1", day=-1)
    town.serve("1", day=-2, host=NEIGHBOUR)
    town.serve("1", day=-10, host=NEIGHBOUR)
    town.serve("1", day=-11, host=NEIGHBOUR)
    assert read_rows(open_county(town)) == [
        ["1", "镇", "1", "4.9", "+4.9", "暂无法核对"],
        ["2", "邻镇", "1", "2.5", "\N{MINUS SIGN}2.4", "暂无法核对"],
        ["合计", "1", "7.4", "+2.5"],
    ]
    assert read_rows(open_county(town), "view=units&period=2026-Q2")[-1] == ["合计", "1", "12.3"]
    assert not town.service.database["reads"].count_documents({})  # nobody is named


def test_a_town_that_worked_without_volunteers_is_not_idle(town):
    appoint(town, "1", "王秀英")
    browser = open_county(town)
    page = browser.get(f"/office/reports?organisation_id={COUNTY}&view=units&period=2026-05")

    def read_state(**registers):
        table = gather(browser, page, "units", ["registers"], activities=[], **registers)
        return table.select_one(f"#unit-{TOWN}").text.split()[5:]

    assert read_state(registers=[]) == ["本月没有记录", "王秀英", "提醒"]
    assert read_state(registers=[TOWN]) == ["有工作记录，无志愿时长"]
    assert read_state()[0] == "没有志愿时长"


def test_a_months_stored_counts_equal_the_table_by_person(town):
    for number in "1234":
        town.add(number, f"第{number}人")
    town.import_hours("2", "2026-05", 60)
    town.import_hours("3", "2026", 600)  # in no month
    town.import_hours("4", "2026-04-30", 30)
    town.serve("1", host=EAST)
    town.service.store.counts.catch_up()
    town.serve("1", day=-1, host=NEIGHBOUR)  # not counted yet
    town.serve("4", day=-2, name="voided")
    town.serve("4", day=-2, name="voided", void=True, revision=2, reason="不在场")
    for month, last, people in (("04", 30, 1), ("05", 31, 2)):
        table = town.read(f"from=2026-{month}-01&to=2026-{month}-{last}", COUNTY)
        *units, total = read_rows(open_county(town), f"view=units&period=2026-{month}")
        assert {row[1]: int(row[2]) for row in units} == {
            unit["name"]: unit["people"] for unit in table["units"]
        }
        assert int(total[1]) == table["total"]["people"] == people
        assert total[2] == f"{table['total']['minutes'] / 60:.1f}"


def test_the_upgrade_counts_each_months_volunteers(town, make_database):
    town.add("1", "王秀英")
    town.serve("1")
    town.service.store.counts.catch_up()
    names = ("accounts", "counted_subjects", "series")
    before = {name: list(town.service.database[name].find().sort("_id")) for name in names}
    expected = deepcopy(before)
    for series in before["series"]:
        for extent in series.keys() - {"_id"}:
            assert series[extent].pop("month_volunteers") == {"05": 1}
    [step] = (step for step in STEPS if "by month" in step.says)
    after = check_migration(make_database("hours"), step, before)
    assert {name: after[name] for name in names} == expected


def test_a_county_opens_on_its_towns_and_a_town_on_its_people(town):
    town.add("1", "王秀英")
    town.serve("1")
    county = town.open(key=COUNTY)
    assert "/parts/gathered/units" in county.text
    assert "王秀英" in county.click("按个人").html.select_one("#people").text
    assert "王秀英" in town.open(query="view=units").html.select_one("#people").text


def test_only_an_administrator_is_offered_the_invitation(town):
    assert read_rows(open_county(town))[0][-1] == "没有干部账号，可请系统管理员邀请"
    assert read_rows(open_county(town, "administrator"))[0][-2:] == ["没有干部账号", "邀请"]


def test_a_town_is_reminded_once_a_day_by_whoever_comes_first(town):
    appoint(town, "1", "叶淑芬")
    appoint(town, "2", "已离任", status="left")
    browsers = [open_county(town) for _ in range(4)]
    with ThreadPoolExecutor(len(browsers)) as pool:
        responses = [*pool.map(remind, browsers)]
    assert sorted("已提醒镇。" in response.follow() for response in responses) == [0, 0, 0, 1]
    [message] = list_reminded(town)
    assert (message["organisation"], message["last_day"]) == ("县", "2026-05-31")
    assert ["叶淑芬", "今天已提醒"] in [row[-2:] for row in read_rows(browsers[0])]

    town.service.clock.now += timedelta(days=1)
    assert "已提醒镇。" in remind(open_county(town)).follow()
    assert len(list_reminded(town)) == 2


@pytest.mark.parametrize(
    ("path", "target", "fields", "status"),
    [
        (PATH, TOWN, {}, 403),  # her own town
        (NEIGHBOUR, TOWN, {}, 403),
        (PATH, COUNTY, {}, 403),
        ("/", COUNTY, {}, 403),
        (ROOT, "9" * 24, {}, 404),
        (ROOT, TOWN, {"to": "2026-04-30"}, 422),
        (ROOT, TOWN, {"from": "2026-06-01", "to": "2026-06-30"}, 303),  # not begun
        (ROOT, id_of(NEIGHBOUR), {}, 303),  # nobody has an account there
    ],
)
def test_a_refused_reminder_sends_nothing(town, path, target, fields, status):
    appoint(town, "1", "叶淑芬")
    remind(open_county(town, path=path), target, fields=fields, status=status)
    assert list_reminded(town) == []
