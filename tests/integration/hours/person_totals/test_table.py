"""Whose hours the table counts, and how it names and groups them."""

from copy import deepcopy
from datetime import datetime

import pytest

from services.hours.core.ledger.domain.journals import volunteer_account
from services.hours.core.replicas.operations import replicate_volunteers
from services.hours.oversight.public_notices.operations import open_new_notices
from services.hours.reporting.statistics.domain.counts import DATED
from services.hours.reporting.statistics.views import year_totals
from services.hours.store.format import STEPS
from shared.contracts.volunteers import OrganisationChanged, VolunteerChanged, VolunteerRegistered
from shared.ids import id_from
from shared.security.auth import Grant, Identity
from tests.integration.hours.access_matrix.callers import COUNTY, PATH, TOWN
from tests.integration.hours.person_totals.conftest import EAST, MAY, NEIGHBOUR, WEST, id_of
from tests.integration.hours.service import organisation, person
from tests.support.left_off import left_off_list
from tests.support.migrations import check_migration
from tests.unit.hours.attendances import ZONE, attendance


def pick(rows, *names):
    return [tuple(row[name] for name in names) for row in rows]


def test_hours_hosted_by_the_town_are_grouped_by_the_volunteers_own_villages(town):
    town.add("2", "李芳", WEST)
    town.add("1", "王秀英")
    town.add("3", "外镇人", NEIGHBOUR)
    for number in "1123":
        town.serve(number, day=len(town.service.journals()))
    town.service.store.counts.catch_up()  # the later hours are not in the running counts yet
    town.add("4", "孙爱珍", WEST)
    town.serve("4", day=-40)
    town.serve("1", day=-10)
    town.serve("1", day=40)
    town.serve("2", day=9, host=NEIGHBOUR)
    table = town.read(f"{MAY}&group_by=village")
    assert pick(table["items"], "name", "attendances", "minutes", "year_minutes") == [
        ("王秀英", 2, 296, 444),
        ("李芳", 1, 148, 148),
        ("外镇人", 1, 148, 148),
    ]
    assert pick(table["groups"], "name", "minutes") == [
        ("东河村妇联", 296),
        ("西山村妇联", 148),
        ("Elsewhere", 148),
    ]
    paper = town.open("/paper", "period=2026-05").html
    assert paper.select_one(".others-line").text.split() == ["本期未服务的人员", "0", "0.0", "2.5"]
    assert paper.select_one(".total-line").text.split()[-1] == "14.8"
    assert table["total"]["year_minutes"] == 888
    path = f"hours/totals?organisation_id={TOWN}&from=2026-05&to=2026-05"
    ledger = town.site.request("GET", path, by=town.site.approver).json["total"]
    assert pick([table["total"]], *ledger) == [tuple(ledger.values())]

    assert pick(town.read(f"{MAY}&scope=members")["items"], "minutes") == [(296,), (296,)]
    village = town.read(key=id_of(WEST))
    assert (village["scope"], village["total"]["minutes"]) == ("members", 296)


def test_an_attendance_counts_once_on_the_local_day_that_it_began_until_it_is_reversed(town):
    town.add("1", "王秀英")
    town.add("2", "李芳")
    town.serve("1", "00:10", "01:10", shift=("00:10", "02:00"), day=-2)  # still April in UTC
    town.serve("1", "23:30", "25:30", shift=("23:30", "25:30"), day=28)  # ends in June
    town.serve("1", "09:00", "09:30", shift_id=id_from("twice"))
    town.serve("1", "10:00", "10:30", shift_id=id_from("twice"))
    wrong = town.serve("2")
    reason = {"reason": "记录有误"}
    town.site.request("POST", f"journals/{wrong}/reverse", reason, by=town.site.approver)
    assert pick(town.read()["items"], "name", "attendances", "minutes") == [("王秀英", 3, 240)]
    assert town.read("from=2026-05-31&to=2026-05-31")["total"]["minutes"] == 120
    assert town.read("from=2026-06-01&to=2026-06-30")["items"] == []


def test_a_back_entry_waits_and_then_counts_in_each_of_her_teams_but_once_in_the_total(town):
    teams = [
        {"team_id": key, "name": name, "organisation_id": TOWN, "revision": 1}
        for key, name in (("a", "A队"), ("b", "B队"))
    ]
    town.service.store.replicas.kept["teams"].keep(teams)
    town.add("1", "王秀英", team_ids=["a", "b"])
    town.add("2", "李芳")
    town.serve("2")
    key = town.site.file_with_proof(volunteer_id=id_from("1"))
    assert town.read()["waiting_minutes"] == 90
    assert town.site.approve(key).status_code == 200
    table = town.read(f"{MAY}&group_by=team")
    assert pick(table["groups"], "name", "minutes", "back_minutes") == [
        ("A队", 90, 90),
        ("B队", 90, 90),
        ("In no team", 148, 0),
    ]
    assert (table["total"]["minutes"], table["waiting_minutes"]) == (238, 0)
    notes = town.open("/paper", "group_by=team").html.select_one(".notes").text
    assert "其中补录1.5小时。公示至2026年5月8日。" in notes
    assert "合计只计一次" in notes


def test_held_hours_are_announced_but_not_counted(town):
    town.add("1", "王秀英")
    town.add("2", "未确认", identified=False)
    town.serve("1", "07:00", "17:00", shift=("07:00", "17:00"))
    place = {"organisation_id": TOWN, "organisation_path": PATH}
    town.service.credit(attendance(volunteer_id=id_from("2"), identified=False, **place))
    for scope in ("hosted", "members"):
        table = town.read(f"{MAY}&scope={scope}")
        assert (table["total"]["minutes"], table["waiting_minutes"]) == (480, 120 + 165)


def test_imported_hours_count_only_in_a_period_that_contains_their_date(town):
    town.add("1", "王秀英")
    for day, minutes in (("2026-05-02", 1), ("2026-05", 10), ("2026-02", 100), ("2026", 1000)):
        town.import_hours("1", day, minutes)
    town.import_hours("1", None, 10_000)
    town.import_hours("1", "2025-12-30", 20_000)
    names = ("attendances", "imported_minutes", "year_minutes")
    for period, sums, unplaced in (
        (MAY, (1, 11, 1111), 11_000),
        ("from=2026-02-01&to=2026-02-28", (0, 100, 100), 11_000),
        ("from=2026-01-01&to=2026-12-31", (1, 1111, 1111), 10_000),
        ("from=2025-12-26&to=2026-05-02", (2, 20_101, 101), 11_010),
    ):
        table = town.read(period)
        assert (pick(table["items"], *names), table["unplaced_minutes"]) == ([sums], unplaced)


def test_protected_people_are_counted_but_named_on_nothing_that_leaves(town):
    town.add("101", "受保护")
    town.add("102", "小学生", birth_date="2015-01-01")
    town.add("103", "年龄不明", birth_date="", identified=False, listed=True)
    town.add("104", "已注销志愿者", closed="erased", status="left")
    town.add("105", "已去世", closed="deceased", status="left")
    town.add("106", "同名")
    town.add("107", "同名")
    town.service.store.left_off_names.keep([left_off_list(id_from("101"))])
    for number in range(101, 108):
        town.serve(str(number))
    names = ["已去世", "同名 106", "同名 107", *["志愿者"] * 4]
    paper = town.open("/paper").html
    assert [row.select("td")[1].text for row in paper.select(".row-line")] == names
    assert [row[1] for row in town.workbook()["镇"][3:10]] == names
    assert "4人不列姓名" in paper.select_one(".notes").text
    assert "有1人未登记年龄" in paper.select_one("[data-reminder]").text
    table = town.read()
    assert pick(table["items"][3:], "name", "number", "volunteer_id") == [("志愿者", "", "")] * 4
    assert table["total"]["minutes"] == 7 * 148
    on_screen = [link.text for link in town.open().html.select("#people .d-print-none a")]
    assert sorted(on_screen) == sorted(["受保护", "小学生", "年龄不明"])
    assert len(town.service.database["reads"].distinct("_id")) == 2  # the page, and the papers


def test_last_years_table_keeps_its_villages_after_a_move_and_a_merger(town):
    town.add("1", "王秀英")
    town.serve("1", host=EAST)
    town.service.clock.now = datetime(2027, 2, 1, tzinfo=ZONE)
    moved = person(id_from("1"), NEIGHBOUR, number="1", revision=2)
    event = {"type": VolunteerChanged.type, "time": str(town.service.clock()), "data": moved}
    replicate_volunteers([event], store=town.service.store, zone=ZONE)
    history = {"former_parents": [{"parent_id": TOWN, "last_year": 2026}], "level": "village"}
    merged = organisation("东河村妇联", f"{NEIGHBOUR}{id_of(EAST)}/", revision=2, **history)
    town.service.replicate(OrganisationChanged, merged | {"status": "closed"})
    for scope in ("hosted", "members"):
        rows = town.open("/paper", f"period=2026-05&scope={scope}").html.select(".row-line")
        assert [row.text.split() for row in rows] == [["1", "王秀英", "东河村", "1", "2.5", "2.5"]]
    county = town.open("/paper", "period=2026-05&by_unit=1", COUNTY).html.select_one(".hours-paper")
    assert [row.text.split()[1::3] for row in county.select(".row-line")] == [
        ["邻镇", "0.0"],
        ["镇", "2.5"],
    ]


def profile_event(contract, number, path, day, **fields):
    """Build the event of a volunteer's state on this day of February 2027."""
    data = person(id_from(number), path, number=number, **fields)
    return {"type": contract.type, "time": str(datetime(2027, 2, day, tzinfo=ZONE)), "data": data}


def deliver(town, *events):
    for event in events:
        replicate_volunteers([event], store=town.service.store, zone=ZONE)


def homes_in_december(town):
    """Return the minutes in the two villages' tables of December 2026, and the town's row."""
    minutes = [
        town.read("from=2026-12-01&to=2026-12-31", id_of(path))["total"]["minutes"]
        for path in (EAST, WEST)
    ]
    [row] = town.open("/paper", "period=2026-12&scope=hosted").html.select(".row-line")
    return minutes, row.text.split()[2]


@pytest.mark.parametrize("is_reversed", [False, True])
@pytest.mark.parametrize("stated", [{}, {"registered_on": ""}, {"registered_on": "2027-01"}])
def test_hours_from_before_she_was_entered_stay_in_her_first_village(town, stated, is_reversed):
    town.service.clock.now = datetime(2027, 2, 9, tzinfo=ZONE)
    events = [
        profile_event(VolunteerRegistered, "1", EAST, 1, **stated),
        profile_event(VolunteerChanged, "1", WEST, 2, revision=2),
    ]
    deliver(town, *(events[::-1] if is_reversed else events), events[1])
    town.import_hours("1", "2026-12-10", 120)
    assert homes_in_december(town) == ([120, 0], "东河村")
    assert town.service.store.memberships.count([id_of(EAST)], 2026).registered == 0


def test_a_move_keeps_the_first_village_of_a_history_that_an_earlier_release_stored(town):
    town.service.clock.now = datetime(2027, 2, 9, tzinfo=ZONE)
    deliver(town, profile_event(VolunteerRegistered, "1", EAST, 1))
    town.service.database["registrations"].update_many({}, {"$unset": {"first": ""}})
    town.import_hours("1", "2026-12-10", 120)
    assert homes_in_december(town) == ([120, 0], "东河村")
    deliver(town, profile_event(VolunteerChanged, "1", WEST, 2, revision=2))
    assert homes_in_december(town) == ([120, 0], "东河村")


def test_registering_again_in_another_village_leaves_last_years_hours_in_the_first(town):
    town.add("old", "王秀英")
    town.service.clock.now = datetime(2027, 2, 9, tzinfo=ZONE)
    kept_id = id_from("new")
    merged = {"status": "left", "merged_into": kept_id, "merge_chain": [kept_id]}
    deliver(
        town,
        profile_event(VolunteerRegistered, "new", WEST, 1),
        profile_event(VolunteerChanged, "old", EAST, 2, revision=2, **merged),
    )
    # The merge credits the old profile's hours to the new one, and notes their origin.
    town.import_hours("new", "2026-12-10", 120)
    town.service.database["journals"].update_many({}, {"$set": {"merged_from": id_from("old")}})
    assert homes_in_december(town) == ([120, 0], "东河村")

    town.import_hours("new", "2026-12-11", 60)
    assert homes_in_december(town) == ([0, 180], "西山村")


def test_the_upgrade_adds_the_days_to_counts_that_lack_them(town, make_database):
    town.add("1", "王秀英")
    town.serve("1")
    town.service.store.counts.catch_up()
    names = ("journals", "accounts", "counted_subjects", "counted_blocks", "series")
    before = {name: list(town.service.database[name].find().sort("_id")) for name in names}
    expected = deepcopy(before)
    for subject in before["counted_subjects"]:
        for place, entries in subject["amounts"].items():
            subject["amounts"][place] = {key: entries[key] for key in entries if DATED not in key}
    assert before != expected
    [step] = (step for step in STEPS if "by day" in step.says)
    after = check_migration(make_database("hours"), step, before)
    assert {name: after[name] for name in names} == expected


def test_a_members_hours_in_another_town_are_on_notice_in_her_villages_table(town):
    town.add("1", "王秀英")
    town.add("2", "李芳", WEST)
    host = {"organisation_id": id_of(NEIGHBOUR), "organisation_path": NEIGHBOUR}
    town.service.credit(attendance(volunteer_id=id_from("1"), **host))
    unopened = [town.read(key=id_of(path))["notice_until"] for path in (EAST, WEST)]
    open_new_notices(context=town.service.context)
    assert unopened == [town.read(key=id_of(EAST))["notice_until"], None]
    assert unopened[0]
    assert town.read(key=id_of(WEST))["notice_until"] is None


def test_staff_are_new_in_the_years_statistics_only_once_they_have_served(town):
    def count_new():
        by = Identity(id_from("reader"), "V9", (Grant("coordinator", EAST),))
        return year_totals(id_of(EAST), 2027, by, store=town.service.store).statistics["new"]

    town.service.clock.now = datetime(2027, 2, 9, tzinfo=ZONE)
    roles = [{"role": "coordinator", "organisation_id": id_of(EAST)}]
    deliver(
        town,
        profile_event(VolunteerRegistered, "1", EAST, 1),
        profile_event(VolunteerRegistered, "2", EAST, 1, roles=roles),
    )
    assert count_new() == 1
    account = {"_id": volunteer_account(id_from("2")), "minutes": 120}
    town.service.database["accounts"].insert_one(account)
    assert count_new() == 2
