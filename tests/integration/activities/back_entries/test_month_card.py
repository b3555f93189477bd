"""Today's card for the month that is ending. It is 31 March, and eight shifts are unconfirmed."""

from io import BytesIO

from tests.integration.activities.back_entries.town import DUTY_DAYS, MONTH, at
from tests.support.gathering import gather


def open_today(town, person=None, **options):
    browser = town.browser(person)
    return gather(browser, browser.get("/office"), "tasks", **options)


def read_line(town, job):
    """Return a line's text, whether it is done, and where its button leads."""
    line = open_today(town).select_one(f"#month-{job}")
    text = " ".join(line.select_one(".item-text").text.split())
    button = line.select_one(".buttons a, .buttons form")
    return text, bool(line.select(".tone-success")), button.get("href") or button["action"]


def submit_attendance(town):
    people = (town.mei, town.fang)
    return town.submit(*(town.line(day, person) for day in DUTY_DAYS[1:] for person in people))


def test_attendance_is_a_calm_line_until_it_is_submitted_and_approved(town):
    colleague = town.appoint(town.lan)
    page = open_today(town)
    assert [line["id"] for line in page.select("#month-end .item")] == [
        "month-attendance",
        "month-papers",
    ]
    assert "Confirm attendance" not in page.select_one("#tasks").text
    assert not page.select(".badge-danger")
    text, is_done, href = read_line(town, "attendance")
    assert "8 unconfirmed shifts" in text
    assert "the legal date for the first is 27 Mar" in text
    assert (is_done, href) == (False, town.url)

    batch = submit_attendance(town)
    text, is_done, _ = read_line(town, "attendance")
    assert ("8 shifts awaiting approval" in text, is_done) == (True, False)

    town.approve(batch, colleague)
    text, is_done, _ = read_line(town, "attendance")
    assert ("17 attendances" in text, is_done) == (True, True)


def test_a_county_has_no_card_for_a_towns_duty_which_is_overdue_only_after_the_15th(town):
    colleague = town.appoint(town.lan)
    page = open_today(town, colleague)
    assert not page.select("#month-end")
    assert "the legal date for the first is 27 Mar" in page.select_one("#tasks").text
    assert not page.select(".badge-danger")

    town.county.wait_until(at(16, 9).replace(month=4))
    page = open_today(town)
    assert not page.select("#month-end")
    assert page.select_one("#tasks .badge-danger").text == "20 days late"


def test_next_months_duty_is_arranged_from_its_line(town):
    town.call(f"PATCH schedule/duties/{town.duty_id}", ends_on=None)
    town.county.bus.settle(all_jobs=True)
    text, is_done, href = read_line(town, "rota")
    assert ("drafted from March" in text, is_done) == (True, False)
    assert "not confirmed" not in open_today(town).select_one("#tasks").text

    forms = town.browser().get(href).forms.values()
    next(form for form in forms if "Confirm and notify" in form.text).submit()

    text, is_done, _ = read_line(town, "rota")
    assert ("places filled" in text, is_done) == (True, True)


def test_a_town_without_a_template_is_offered_to_upload_one(town):
    town_id = town.county.organisation("East Town").id
    town.call("POST grants", volunteer_id=town.lan.id, role="coordinator", organisation_id=town_id)
    town.county.expire_tokens()
    link = open_today(town, town.lan).select_one("#month-papers a[href$='/templates']")
    assert "Upload" in town.browser(town.lan).get(link["href"]).html.main.text


def add_monthly_template(town):
    upload = {"organisation_id": town.county.organisation("East Town").id, "name": "月报表"}
    upload["file"] = (BytesIO("姓名,服务时长\n".encode()), "a.csv")
    key = town.county.send(town.cadre, "POST records/templates", data=upload).data["template_id"]
    columns = town.call(f"GET records/templates/{key}")["columns"]
    settings = {"name": "月报表", "since": "2026-01-01", "row_unit": "person", "period": "month"}
    settings["columns"] = [{"holds": column["holds"]} for column in columns]
    town.call(f"PUT records/templates/{key}", **settings)
    return key


def test_a_towns_papers_take_one_click_each_once_its_figures_are_complete(town):
    key = add_monthly_template(town)
    town_id = town.county.organisation("East Town").id
    town.call("POST grants", volunteer_id=town.lan.id, role="coordinator", organisation_id=town_id)
    town.county.expire_tokens()
    browser = town.browser(town.lan)

    def read_papers():
        return gather(browser, browser.get("/office"), "tasks").select_one("#month-papers")

    def press(form):
        return browser.post(form["action"], {row["name"]: row["value"] for row in form("input")})

    line = read_papers()
    assert not line.select("form")
    assert line.select_one(".btn")["href"] == f"/office/reports/templates/{key}?month={MONTH}"

    town.approve(submit_attendance(town), town.lan)
    bulletin_form, download_form = read_papers().select("form")
    assert "林梅" in press(download_form).text
    assert read_papers().select(".tone-success")

    forms = press(bulletin_form).follow().forms.values()
    next(form for form in forms if "number" in form.fields).submit("do", value="download")
    assert "issued as No. 1" in read_papers().text


def test_a_logged_activity_is_on_the_card_and_makes_logging_the_main_button(town):
    form = next(
        form
        for form in town.browser().get("/organise/held").forms.values()
        if "title" in form.fields
    )
    values = {"title": "包饺子", "day": "2026-03-20", "start": "09:00", "end": "11:00"}
    values |= {"address": "敬老院", "people": "林梅", "reason": "已核实"}
    values["organisation_id"] = town.county.organisations[0].id
    for name, value in values.items():
        form[name] = value
    page = form.submit()
    if page.status_code != 303:  # the list of names is shown for a check first
        page = next(form for form in page.forms.values() if "title" in form.fields).submit()
    assert page.status_code == 303
    town.county.bus.settle(all_jobs=True)

    text, is_done, _ = read_line(town, "activities")
    assert ("包饺子" in text, is_done) == (True, True)
    link = open_today(town).select_one("#month-activities .item-text a")
    url, _, anchor = link["href"].partition("#")
    assert anchor in town.browser().get(url).forms
    assert town.browser().get("/office").html.select_one("#main-button")["href"] == "/organise/held"


def test_a_correction_reopens_the_attendance_and_the_downloaded_form(town):
    add_monthly_template(town)
    town_id = town.county.organisation("East Town").id
    town.call("POST grants", volunteer_id=town.lan.id, role="coordinator", organisation_id=town_id)
    town.county.expire_tokens()
    town.approve(submit_attendance(town), town.lan)
    browser = town.browser(town.lan)

    def read_card():
        return gather(browser, browser.get("/office"), "tasks").select_one("#month-end")

    def download():
        form = read_card().select("#month-papers form")[-1]
        browser.post(form["action"], {row["name"]: row["value"] for row in form("input")})

    download()
    assert "2 of 2 done" in read_card().text

    town.county.wait_until(at(31, 18))
    browser = town.browser(town.lan)
    shift = {"shift_id": town.shift_ids[13], "end": at(13, 11).isoformat()}
    batch_id = town.call("POST attendances/corrections", shifts=[shift])["batch_id"]
    card = read_card()
    assert "0 of 2 done" in card.text
    assert "1 correction awaiting approval" in card.select_one("#month-attendance").text
    assert "hours await approval" in card.select_one("#month-papers").text

    town.approve(f"back-entries/batches/{batch_id}", town.lan)
    card = read_card()
    assert "1 of 2 done" in card.text
    assert "Download again" in card.select_one("#month-papers .buttons").text

    download()
    assert "2 of 2 done" in read_card().text


def test_a_download_counts_for_its_own_template_whatever_the_names(town):
    first_id = add_monthly_template(town)
    add_monthly_template(town)
    town_id = town.county.organisation("East Town").id
    town.call("POST grants", volunteer_id=town.lan.id, role="coordinator", organisation_id=town_id)
    town.county.expire_tokens()
    town.approve(submit_attendance(town), town.lan)
    browser = town.browser(town.lan)

    def read_card():
        return gather(browser, browser.get("/office"), "tasks").select_one("#month-end")

    form = read_card().select_one(f"form[action*='{first_id}']")
    browser.post(form["action"], {row["name"]: row["value"] for row in form("input")})
    assert read_card().text.count("downloaded on") == 1
    assert read_card().select_one(f"form[action*='{first_id}']") is None

    # An earlier release logged only the name, which identifies a template only if it is unique.
    town.county.db.hours["exports"].update_many({}, {"$unset": {"template_id": ""}})
    assert "downloaded on" not in read_card().text
    town.call(f"DELETE records/templates/{first_id}")
    assert read_card().text.count("downloaded on") == 1


def test_an_empty_list_of_tasks_takes_one_line_below_the_card(town):
    page = open_today(town)
    assert page.select("#month-end")
    assert page.select_one("#tasks").text == "You have no other tasks."


def test_an_office_whose_first_activity_is_still_to_come_is_not_asked_to_record_one(town):
    shift = {
        "start": at(20, 9).replace(month=4).isoformat(),
        "end": at(20, 11).replace(month=4).isoformat(),
        "roles": [{"name": "志愿者", "places": 5}],
    }
    texts = {"title": "包饺子", "kind": "助老", "description": "包饺子", "risks": "无"}
    host_id = town.county.organisations[0].id
    activity = town.call(
        "POST activities", organisation_id=host_id, address="敬老院", shifts=[shift], **texts
    )
    town.call(f"POST activities/{activity['activity_id']}/publish")
    assert not open_today(town).select("#month-activities")
