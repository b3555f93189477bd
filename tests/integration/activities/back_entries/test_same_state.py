"""Each view of an attendance shows the state that the ledger and the roster have."""

from services.hours.core.held_hours.store import COLLECTION as HELD_ATTENDANCES
from tests.integration.activities.back_entries.held_activity import Held, attendance_id, text
from tests.integration.activities.back_entries.outstanding import read_warning
from tests.integration.activities.back_entries.overtime import (
    ask,
    join_and_leave,
    last_journal,
)
from tests.integration.activities.back_entries.town import MONTH, at
from tests.simulation.features.programme import build_shift, publish
from tests.support.gathering import gather
from tests.support.piles import pile_up


def find_row(page, name):
    [row] = (row for row in page.html.select("tbody tr") if name in row.text)
    return row


def test_held_minutes_are_marked_on_the_roster_and_listed_to_review(town):
    shifts = [build_shift(at(31, 16), hours=1)]
    host = town.county.organisation("East Town")
    activity = publish(town.county, town.cadre, host, shifts=shifts)
    route = f"shifts/{activity['shifts'][0]['shift_id']}"
    town.county.wait_until(at(31, 16))
    names = {"text": f"1. {town.fang.name}\n2. 何小梅", "word": "群里接龙"}
    organiser = town.appoint(town.sun, "organiser")
    rows = town.call(f"POST {route}/pasted-list", organiser, **names, adults=True, here=True)[
        "rows"
    ]
    ids = [row["person"]["volunteer_id"] for row in rows]
    town.county.wait_until(at(31, 17))
    leaving = [{"action": "out", "volunteer_id": key} for key in ids]
    town.call(f"POST {route}/roll-call", rows=leaving)
    browser = town.browser()

    roster = browser.get(f"/office/rosters?activity_id={activity['activity_id']}")

    assert "Not yet credited" in find_row(roster, "何小梅").text
    assert "Not yet credited" not in find_row(roster, town.fang.name).text
    assert "何小梅 has 1 h on hold" in text(browser.get("/office/hours"), "#tasks")
    assert activity["title"] in text(browser.get(f"/hours/people/{ids[1]}"), "[data-held]")
    held = town.county.system.contexts["hours"].store.database[HELD_ATTENDANCES]
    pile_up(held, {}, 200)
    assert "何小梅 has 201 h on hold" in text(browser.get("/office/hours"), "#tasks")
    held.delete_many({"_id": {"$ne": held.find_one()["_id"]}})


def test_a_villages_table_says_that_the_towns_shifts_are_missing_also_in_print(town):
    village_id = town.county.db.hours["people"].find_one(town.mei.id)["organisation_id"]
    assert village_id != town.county.organisation("East Town").id
    url = f"/office/reports/paper?organisation_id={village_id}&period={MONTH}"

    assert "incomplete. 8 unconfirmed shifts" in read_warning(town, url)
    assert read_warning(town, f"{url}&scope=hosted") == ""
    browser = town.browser()
    warning = gather(browser, browser.get(url), "outstanding").select_one("#incomplete")
    assert "d-print-none" not in warning["class"]


def read_not_here(town, reader, url):
    browser = town.browser(reader)
    path = browser.get(url).text.partition('virtual="/activities/parts/not-here')[2].split('"')[0]
    return browser.get(f"/activities/parts/not-here{path}").text


def test_whoever_decides_on_her_hours_sees_that_she_was_marked_as_not_here(town):
    approver = town.appoint(town.lan)
    sign_up = join_and_leave(town, town.fang)
    shift_id = last_journal(town, town.fang)["shift_id"]
    town.call(f"POST {sign_up}/not-here")
    town.settle()

    request = ask(town, town.fang, at(31, 16), at(31, 17), has_overtime=False)
    batch = town.submit({"shift_id": shift_id, "volunteer_id": town.fang.id})

    for url in (f"/office/{request}", f"/office/{batch}"):
        assert "marked her as Not here" in read_not_here(town, approver, url)
    other = ask(town, town.fang, at(13, 9), at(13, 10), shift_id=town.shift_ids[13])
    assert "Not here" not in read_not_here(town, approver, f"/office/{other}")


def test_the_roster_offers_current_times_and_calls_an_absent_woman_absent(town):
    held = Held(town)
    absent = {"attendance_id": attendance_id(town, held.shift_id, town.lan), "is_absent": True}
    held.correct(absent, end=at(28, 11))
    browser = town.browser()

    people = browser.get(f"{held.url}?tab=people")
    roster = browser.get(f"/office/rosters?activity_id={held.id}")
    overview = browser.get(held.url)

    links = find_row(people, town.fang.name).select("a[href^='/organise/attendances']")
    assert ["09:00–11:00" in link.text for link in links] == [True]
    for page in (people, roster):
        assert "No attendance" in find_row(page, town.lan.name).text
    assert "cancelled" not in text(roster, ".page-subtitle")
    assert town.lan.name in text(overview, "#absent")
    assert town.lan.name not in text(overview, ".correct-shift")


def test_a_back_entry_counts_for_her_team(town):
    host_id = town.county.organisation("East Town").id
    team_id = town.call("POST teams", name="巾帼服务队", organisation_id=host_id)["team_id"]
    town.call(f"PUT teams/{team_id}/members/{town.fang.id}")

    Held(town)
    town.county.bus.settle(all_jobs=True)

    assert "3 h" in town.browser().get(f"/registers/parts/teams/{team_id}")


def test_her_notice_shows_the_hours_that_the_town_recorded(town):
    Held(town)
    town.county.bus.settle(all_jobs=True)

    page = town.browser(town.fang).get("/hours").click("My hours on public notice")

    assert "普法宣传" in text(page, "#own-lines")
    assert "No hours are on" not in page
