"""A figure warns of the shifts and batches that it still lacks."""

from datetime import timedelta

import pytest

from services.activities.past.outstanding.store import as_lower_offices, read_lower_offices
from shared.pages.gathering import decode
from shared.spreadsheets import read_sheets
from shared.storage.joint_reads import read_together
from tests.integration.activities.back_entries.held_activity import Held
from tests.integration.activities.back_entries.outstanding import read_warning
from tests.integration.activities.back_entries.town import DUTY_DAYS, MONTH, SHIFT_MINUTES, at
from tests.support.gathering import gather

MARCH = "from=2026-03-01&to=2026-03-31"


def list_backlogs(town, service, period=MARCH):
    root_id = town.county.organisations[0].id
    rows = town.call(f"GET outstanding/{service}?organisation_id={root_id}&{period}")["items"]
    return [(row["organisation_id"], row["total"], row["minutes"]) for row in rows]


def paper_url(town):
    east_id = town.county.organisation("East Town").id
    return f"/office/reports/paper?organisation_id={east_id}&period={MONTH}"


def test_a_shift_is_outstanding_until_its_batch_is_approved(town):
    east_id = town.county.organisation("East Town").id
    colleague = town.appoint(town.lan)
    assert list_backlogs(town, "activities") == [(east_id, 8, 16 * SHIFT_MINUTES)]
    assert read_warning(town, paper_url(town)) == (
        "The figures for March are incomplete. 8 unconfirmed shifts (up to 40 h)."
    )

    lines = [town.line(day, person) for day in DUTY_DAYS[1:] for person in (town.mei, town.fang)]
    batch = town.submit(*lines)
    assert list_backlogs(town, "activities") == []
    assert list_backlogs(town, "hours") == [(east_id, 1, 16 * SHIFT_MINUTES)]
    assert "1 batch of back-entries awaiting approval." in read_warning(town, paper_url(town))
    assert "awaiting your approval." in read_warning(town, paper_url(town), colleague)

    town.approve(batch, colleague)
    assert read_warning(town, paper_url(town)) == ""


def test_a_withdrawn_batch_leaves_its_shifts_unconfirmed_again(town):
    town.appoint(town.lan)
    batch = town.submit(town.line(13, town.mei), town.line(13, town.fang))
    assert list_backlogs(town, "activities")[0][1] == 7
    assert list_backlogs(town, "hours", "from=2026-03-14&to=2026-03-31") == []

    town.call(f"POST {batch}/withdraw")
    assert list_backlogs(town, "activities")[0][1] == 8
    assert list_backlogs(town, "hours") == []


def test_only_the_shifts_of_the_period_count(town):
    [(_, shifts, _)] = list_backlogs(town, "activities", "from=2026-03-13&to=2026-03-16")
    assert shifts == 2
    assert list_backlogs(town, "activities", "from=2026-02-01&to=2026-02-28") == []


def test_a_stopped_service_is_not_taken_for_a_complete_month(town):
    warning = read_warning(town, paper_url(town), stopped=["activities"])
    assert warning.startswith("Could not check whether these figures are complete.")


@pytest.mark.parametrize(
    "period", ["", "from=x&to=y", "from=2026-03-31&to=2026-03-01", "from=0001-01-01&to=9999-12-31"]
)
def test_an_invalid_period_contributes_nothing(town, period):
    query = f"organisation_id={town.county.organisations[0].id}&{period}"
    assert decode(town.browser().get(f"/activities/parts/outstanding?{query}").text) == []


def read_town_row(town):
    browser = town.browser()
    page = browser.get(f"/office/reports?view=units&period={MONTH}")
    east_id = town.county.organisation("East Town").id
    return gather(browser, page, "units").select_one(f"#unit-{east_id}")


def appoint_in_town(town, person):
    east_id = town.county.organisation("East Town").id
    town.call("POST grants", volunteer_id=person.id, role="coordinator", organisation_id=east_id)
    town.county.expire_tokens()


def test_the_county_sees_the_towns_state_and_reminds_its_coordinator(town):
    assert "8 unconfirmed shifts, up to 40 h" in read_town_row(town).text
    assert "Invite" in read_town_row(town).text
    appoint_in_town(town, town.lan)
    assert "赵兰" in read_town_row(town).text

    body = {"organisation_id": town.county.organisation("East Town").id}
    body |= {"from": "2026-03-01", "to": "2026-03-31"}
    for _ in range(2):
        assert town.call("POST hours/reminders", **body) == {"reminded_on": "2026-03-31"}
    [message] = town.messages("records_requested")
    assert message["volunteer_id"] == town.lan.id
    assert "Reminded today" in read_town_row(town).text

    lines = [town.line(day, person) for day in DUTY_DAYS[1:] for person in (town.mei, town.fang)]
    batch = town.submit(*lines, by=town.lan)
    assert "1 batch awaiting approval, 40 h" in read_town_row(town).text
    assert read_town_row(town).select_one(".unit-actions a")["href"] == f"/office/{batch}"
    town.approve(batch, town.cadre)
    assert "Nothing outstanding" in read_town_row(town).text


def test_the_countys_task_names_the_late_town_and_opens_the_table(town):
    colleague = town.appoint(town.lan)  # the duty's person in charge has it on her month's card

    def list_tasks():
        share = decode(town.browser(colleague).get("/activities/parts/tasks").text)
        return share if isinstance(share, list) else share["tasks"]

    name = town.county.db.hours["organisations"].find_one(town.county.organisation("East Town").id)[
        "name"
    ]
    assert f"Confirm attendance: {name} 妇女之家值班" in [task["title"] for task in list_tasks()]

    town.county.wait_until(at(31, 15) + timedelta(days=1))
    town.county.expire_tokens()
    [task] = (task for task in list_tasks() if name in task["title"])
    assert task["title"] == f"{name} has 8 unconfirmed shifts in March"
    browser = town.browser()
    table = gather(browser, browser.get(task["href"]), "units")
    assert f"{name} has 8 unconfirmed shifts" in table.select_one("#incomplete").text


@pytest.mark.parametrize("url", [f"/organise/bulletins?month={MONTH}", "/desk/report/2026"])
def test_the_papers_warn_too(town, url):
    assert "8 unconfirmed shifts (up to 40 h)" in read_warning(town, url)


def test_a_return_warns_its_author_and_the_office_that_asked(town):
    appoint_in_town(town, town.lan)
    asks = {"title": "三月时长表", "due": "2026-04-05", "audience": "children", "needs_file": True}
    town.call("POST office-notices", **asks)
    east_id = town.county.organisation("East Town").id
    record = town.county.db.registers["returns"].find_one({"organisation_id": east_id})
    for reader in (town.lan, town.cadre):
        warning = read_warning(town, f"/desk/returns/{record['_id']}", reader)
        assert "March are incomplete. 8 unconfirmed shifts" in warning


def test_a_notices_form_names_who_has_no_account_and_offers_its_text(town):
    def read_note(page):
        return page.html.select_one("[data-audience=children]")

    east_id = town.county.organisation("East Town").id
    page = town.browser().get("/desk/office-notices/new")
    [invitation] = read_note(page).select(f"a[href*='{east_id}']")
    invitation_page = town.browser().get(invitation["href"]).html
    chosen = {option["value"] for option in invitation_page.select("option[selected], :checked")}
    assert {east_id, "coordinator"} <= chosen

    form = next(form for form in page.forms.values() if "audience" in form.fields)
    form["title"] = "<b>开会</b>"
    form["text"] = "周五上午\n带签到表"
    form["due"] = "2026-04-05"
    text = form.submit("wechat", index=0).html.select_one("#wechat .written").text
    assert text.endswith("<b>开会</b>\n周五上午\n带签到表\nDue 5 Apr 2026.")
    assert town.call("GET office-notices")["items"] == []

    appoint_in_town(town, town.lan)
    assert east_id not in str(read_note(town.browser().get("/desk/office-notices/new")))


def test_a_waiting_correction_is_called_one(town):
    colleague = town.appoint(town.lan)
    town.approve(town.submit(town.line(13, town.mei)), colleague)
    shift = {"shift_id": town.shift_ids[13], "end": at(13, 11).isoformat()}
    town.call("POST attendances/corrections", shifts=[shift])

    assert "1 correction awaiting approval." in read_warning(town, paper_url(town))
    assert "1 correction awaiting approval" in read_town_row(town).text


def test_a_citys_task_is_about_the_town_and_not_its_county(town):
    database = town.county.db.activities
    path = "/"
    parent_id = None
    for level in ("city", "county", "town", "village"):
        path += f"{level}/"
        row = {"_id": level, "name": level, "level": level, "path": path, "parent_id": parent_id}
        database["organisations"].insert_one(row)
        parent_id = level

    reads = read_lower_offices(["/city/"], at(1, 0), at(31, 15))
    lower = as_lower_offices(*read_together(database, reads))

    assert lower.find(path)["name"] == "town"
    assert lower.find("/city/county/")["name"] == "county"


def test_the_batch_of_a_voided_activity_is_not_outstanding_until_a_restore(town):
    town.appoint(town.sun)
    held = Held(town)
    table = f"GET hours/by-person?organisation_id={town.county.organisations[0].id}&{MARCH}"

    town.call(f"POST activities/{held.id}/void", reason="重复登记")
    assert (list_backlogs(town, "hours"), town.call(table)["waiting_minutes"]) == ([], 0)

    town.call(f"POST activities/{held.id}/restore", reason="确已举办")
    assert (len(list_backlogs(town, "hours")), town.call(table)["waiting_minutes"]) == (1, 420)


def download_sheets(town, url, topic):
    """Press Download Excel as a browser does, and return the text of each sheet."""
    browser = town.browser()
    page = browser.get(url)
    form = page.html.select_one("form#workbook")
    inputs = [*form("input"), *gather(browser, page, topic).select("input[form=workbook]")]
    file = browser.get(form["action"], {row["name"]: row["value"] for row in inputs})
    sheets = read_sheets("table.xlsx", file.body)
    return [" ".join(str(cell) for line in sheet.lines for cell in line.cells) for sheet in sheets]


def test_the_workbook_repeats_the_pages_warning(town):
    colleague = town.appoint(town.lan)
    batch = town.submit(town.line(13, town.mei), town.line(13, town.fang), by=colleague)
    county_url = f"/office/reports?view=units&period={MONTH}"
    own_warning = "March are incomplete. 7 unconfirmed shifts (up to 35 h); 1 batch of back-entries"

    overview, towns_sheet = download_sheets(town, county_url, "units")
    assert "has 7 unconfirmed shifts" in overview
    assert "has 1 batch of back-entries awaiting approval." in overview
    assert own_warning in towns_sheet
    assert own_warning in download_sheets(town, paper_url(town), "outstanding")[0]

    town.approve(batch, town.cadre)
    lines = [town.line(day, person) for day in DUTY_DAYS[2:] for person in (town.mei, town.fang)]
    town.approve(town.submit(*lines), colleague)
    assert "incomplete" not in "".join(download_sheets(town, county_url, "units"))
