"""Projects, venues and plan items that are edited after records hang on them.

``api`` calls as an organiser of the village. The clock starts on 21 November 2026.
"""

import io
from datetime import UTC, datetime

import pytest
from docx import Document

from tests.integration.registers.office_records import (
    OTHER_USER_ID,
    PLACE,
    PROJECT,
    TASK,
    USER_ID,
    api,
    organisation_tree,
)
from tests.integration.registers.plans.plans_helpers import LATER, MARCH
from tests.unit.registers import sample_events
from tests.unit.registers.sample_events import VILLAGE, VILLAGE_PATH

__all__ = ["api", "organisation_tree"]
BUDGETED = {**PROJECT, "budget": "场地 3000\n交通 100"}
EXPENSE = {"reason": "场地布置", "yuan": 1234.5, "day": "2026-03-05", "budget_line": "场地"}
JANUARY = datetime(2027, 1, 8, 2, tzinfo=UTC)


@pytest.fixture
def browse(app, visitor):
    def open_page(path):
        return visitor(app, USER_ID, [("organiser", VILLAGE_PATH)], language="en").get(path)

    return open_page


@pytest.fixture
def project(api):
    key = api("POST", "projects", BUDGETED).json["project_id"]
    assert api("POST", "expenses", {**EXPENSE, "project_id": key}).status_code == 201
    return key


def edit(api, path, stored, **changes):
    body = {name: value for name, value in stored.items() if name != "organisation_id"}
    return api("PUT", path, body | changes)


def register(api, name, year, *columns):
    rows = api("GET", f"registers/{name}?organisation_id={VILLAGE}&year={year}").json["items"]
    return [tuple(row[column] for column in columns) for row in rows]


def budget_rows(page):
    return [" ".join(row.stripped_strings) for row in page.html.select("#budget tbody tr")]


def form_with(page, field, value=None):
    forms = (form for form in page.forms.values() if field in form.fields)
    return next(form for form in forms if value in (None, form[field].value))


def test_an_expense_stays_in_its_project_and_its_year_when_the_dates_move(api, browse, project):
    dates = {"starts": "2027-01-01", "check_on": None, "ends": "2027-12-31"}
    assert edit(api, f"projects/{project}", BUDGETED, **dates).status_code == 200
    assert "1,234.50 used" in browse(f"/desk/projects/{project}").text
    assert "1,234.50" in browse("/desk/projects").text
    assert register(api, "projects", 2026, "spent") == [(1234.5,)]


def test_expenses_follow_a_renamed_line_and_are_named_if_it_goes(api, browse, project):
    path = f"projects/{project}"
    refusal = edit(api, path, BUDGETED, budget="餐费 500\n交通 100").json
    assert "场地布置 (5 Mar 2026)" in refusal["detail"]
    assert edit(api, path, BUDGETED, budget="场地租金 3000\n交通 100").status_code == 200
    assert budget_rows(browse(f"/desk/{path}"))[0] == "场地租金 3,000 1,234.50"


def test_a_budget_takes_fen_and_marks_an_overspent_line(api, browse):
    body = {**PROJECT, "yuan": None, "budget": "场地 1000.50\n交通 0.10\n茶水 0.20"}
    created = api("POST", "projects", body).json
    assert created["yuan"] == 1000.8
    api("POST", "expenses", {**EXPENSE, "project_id": created["project_id"]})
    page = browse(f"/desk/projects/{created['project_id']}")
    assert budget_rows(page)[:2] == ["场地 234 over 1,000.50 1,234.50", "交通 0.10 0"]
    report = Document(io.BytesIO(page.click("Word").body))
    cells = [cell.text for cell in report.tables[-1].rows[1].cells]
    assert cells == ["场地", "1,000.50", "1,234.50", "-234"]
    assert "Expenses: 1,234.50 yuan." in "".join(line.text for line in report.paragraphs)
    assert api("POST", "projects", {**PROJECT, "yuan": 1000.505}).status_code == 422


def test_the_expense_form_offers_only_the_lines_of_its_project(api, browse, project):
    api("POST", "projects", {**PROJECT, "title": "读书会", "budget": "图书 500"})
    form = form_with(browse("/desk/expenses/new"), "reason")
    assert "budget_line" not in form.fields
    for name, value in {"reason": "车费", "yuan": "80", "day": "2026-03-06"}.items():
        form[name] = value
    form["project_id"] = project
    form = form_with(form.submit(status=422), "reason")
    assert [value for value, _, _ in form["budget_line"].options] == ["", "场地", "交通"]
    form["budget_line"] = "交通"
    form.submit().follow()
    assert "交通 100 80" in budget_rows(browse(f"/desk/projects/{project}"))


def test_a_project_is_closed_on_the_day_on_which_it_ended(api, browse, clock, project):
    clock.now = JANUARY
    form = form_with(browse(f"/desk/projects/{project}"), "verdict", "done")
    assert form["day"].value == PROJECT["ends"]
    form["day"] = "2027-02-01"
    form = form_with(form.submit(status=422), "verdict", "done")
    form["day"] = "2027-01-04"
    form.submit().follow()
    assert register(api, "projects", 2026, "state") == [("Under way",)]
    assert register(api, "projects", 2027, "state", "spent") == [("Closed", None)]
    api("POST", f"projects/{project}/reopen")
    assert api("POST", f"projects/{project}/close").json["done"]["day"] == PROJECT["ends"]
    assert register(api, "projects", 2026, "state") == [("Closed",)]
    assert register(api, "projects", 2027, "state") == []


def test_a_plan_item_names_the_activities_that_another_year_would_lose(api, deliver):
    key = api("POST", "tasks", TASK).json["task_id"]
    deliver([sample_events.activity("one", MARCH, belongs_to=[key], title="家教讲堂")])
    refusal = edit(api, f"tasks/{key}", TASK, year=2027).json
    assert "家教讲堂 (5 Mar 2026)" in refusal["detail"]
    assert api("GET", f"tasks/{key}").json["year"] == 2026


def test_closing_a_venue_names_what_is_still_planned_there(api, browse, deliver):
    key = api("POST", "places", PLACE).json["place_id"]
    deliver([sample_events.activity("one", LATER, place_id=key, title="剪纸")])
    page = browse(f"/desk/places/{key}")
    assert "剪纸 (30 Dec 2026)" in page.html.select_one("form .alert-warning").text
    closed = form_with(page, "verdict", "done").submit().follow()
    assert "剪纸 (30 Dec 2026)" in closed.html.select_one("main p.alert-warning[role=note]").text


def test_last_years_register_keeps_a_venues_status_level_and_keeper(api, clock, store):
    stored = {**PLACE, "opened_on": "2020", "level": "county", "keeper_id": USER_ID}
    path = f"places/{api('POST', 'places', stored).json['place_id']}"
    columns = ("state", "level", "keeper_id")
    before = register(api, "places", 2026, *columns)
    clock.now = JANUARY
    stored |= {"level": "city", "keeper_id": OTHER_USER_ID}
    edit(api, path, stored)
    api("POST", f"{path}/leave")
    assert register(api, "places", 2026, *columns) == before
    [(state, level, new_keeper)] = register(api, "places", 2027, *columns)
    assert (state, level) == ("No longer used", "the city")
    assert new_keeper != before[0][2]
    former = store.database["lines"].find_one({"level": "county"})
    assert (former["day"], former["until"]) == ("2020-12-31", "2027-01-08")

    api("POST", f"{path}/reopen")
    edit(api, path, stored, model_on="2020", keeper_since="2026-05")
    assert register(api, "places", 2026, *columns) == [("In use", "the city", new_keeper)]
    assert store.database["lines"].find_one({"level": "county"}) is None


def test_last_years_register_keeps_a_venues_premises_until_they_are_corrected(api, clock):
    stored = {**PLACE, "opened_on": "2020", "hours": "周六", "keeper_id": USER_ID}
    path = f"places/{api('POST', 'places', stored).json['place_id']}"
    columns = ("address", "hours", "standard", "keeper_id", "level")
    before = register(api, "places", 2026, *columns)
    clock.now = JANUARY
    changes = {"address": "新街2号", "hours": "每天", "filed": True}
    edit(api, path, stored | changes)
    assert register(api, "places", 2026, *columns) == before

    changes |= {"keeper_id": OTHER_USER_ID, "level": "city", "changed_on": "2026-12"}
    edit(api, path, stored | changes)
    [(*premises, keeper, level)] = register(api, "places", 2026, *columns)
    assert (premises, level) == ([*before[0][:3]], "the city")
    assert keeper != before[0][3]


@pytest.mark.parametrize(("ends", "shown"), [("2027-06-30", "县妇联"), ("2026-12-20", "市妇联")])
def test_a_projects_new_funder_reaches_last_year_only_if_it_ended_then(api, clock, ends, shown):
    stored = {**PROJECT, "ends": ends, "fund": "县妇联"}
    path = f"projects/{api('POST', 'projects', stored).json['project_id']}"
    clock.now = JANUARY
    assert edit(api, path, stored, fund="市妇联").status_code == 200
    assert register(api, "projects", 2026, "fund") == [(shown,)]


@pytest.mark.parametrize("ends", ["2026-12-20", "2027-06-30"])
def test_an_extension_leaves_last_years_dates(api, clock, ends):
    stored = {**PROJECT, "ends": ends, "check_on": "2026-12-01"}
    path = f"projects/{api('POST', 'projects', stored).json['project_id']}"
    clock.now = JANUARY
    assert edit(api, path, stored, ends="2027-12-31", check_on="2027-07-01").status_code == 200
    assert register(api, "projects", 2026, "check_on", "ends") == [("2026-12-01", ends)]
    assert register(api, "projects", 2027, "check_on", "ends") == [("2027-07-01", "2027-12-31")]


def test_a_date_alone_dates_the_latest_edits_that_have_none(api, browse, clock):
    stored = {**PROJECT, "ends": "2027-06-30", "yuan": 9000, "fund": "自筹", "partner": "小学"}
    path = f"projects/{api('POST', 'projects', stored).json['project_id']}"
    clock.now = JANUARY

    def save(**values):
        form = form_with(browse(f"/desk/{path}/change"), "changed_on")
        for name, value in values.items():
            form[name] = value
        return form.submit(status="*")

    assert "no earlier edit" in save(changed_on="2026").text
    save(yuan="12000")
    save(partner="中学", changed_on="2027-01-02")
    save(fund="县妇联")
    columns = ("yuan", "fund", "partner")
    save(changed_on="2026").follow().mustcontain("Changes saved")
    assert register(api, "projects", 2026, *columns) == [(12000, "县妇联", "小学")]
    save(changed_on="2027")
    assert register(api, "projects", 2026, *columns) == [(9000, "自筹", "小学")]


def test_a_venue_keeps_the_time_for_which_it_was_out_of_use(api, clock):
    path = f"places/{api('POST', 'places', {**PLACE, 'opened_on': '2020'}).json['place_id']}"
    assert api("POST", f"{path}/leave", {"day": "2019-12-31"}).status_code == 422
    api("POST", f"{path}/leave", {"day": "2026-10-01"})
    clock.now = JANUARY
    api("POST", f"{path}/reopen")
    assert register(api, "places", 2026, "state") == [("No longer used",)]
    assert register(api, "places", 2027, "state") == [("In use",)]
    api("POST", f"{path}/leave")  # it was restored only for a correction
    assert register(api, "places", 2027, "state") == []


def test_a_second_venue_of_one_name_and_address_is_questioned_and_can_be_voided(api, browse, store):
    api("POST", "places", PLACE)
    form = form_with(browse("/desk/places/new"), "address")
    for name in ("title", "type", "address"):
        form[name] = PLACE[name]
    question = form.submit(status=422)
    assert "is already listed" in question.text
    form = form_with(question, "address")
    form["is_another"] = True
    second = form.submit().follow()
    assert len(register(api, "places", 2026, "title")) == 2
    form_with(second, "verdict", "void").submit().follow()
    assert len(register(api, "places", 2026, "title")) == 1
    assert store.database["lines"].count_documents({"what": "place"}) == 1


def test_a_closed_project_shows_the_day_on_which_it_really_ended(api, browse, project):
    api("POST", f"projects/{project}/close", {"day": "2026-05-06"})
    assert register(api, "projects", 2026, "ends") == [("2026-05-06",)]
    assert "6 May" in browse("/desk/projects?state=all").html.tbody.text
    details = browse(f"/desk/projects/{project}").html.select("dt")
    assert "Ended on" in [term.text.strip() for term in details]
    api("POST", f"projects/{project}/reopen")
    assert register(api, "projects", 2026, "ends") == [(PROJECT["ends"],)]


def test_a_venue_is_not_closed_before_an_activity_that_was_held_there(api, deliver):
    key = api("POST", "places", {**PLACE, "opened_on": "2020"}).json["place_id"]
    deliver([sample_events.activity("one", MARCH, place_id=key, title="剪纸")])
    refusal = api("POST", f"places/{key}/leave", {"day": "2026-03-04"})
    assert "剪纸 (5 Mar 2026)" in refusal.json.get("detail", "")
    assert api("POST", f"places/{key}/leave", {"day": "2026-03-05"}).status_code == 200


def test_an_amount_with_three_decimal_places_is_refused_for_that_reason(browse, project):
    form = form_with(browse(f"/desk/expenses/new?project_id={project}"), "reason")
    for name, value in {"reason": "车费", "yuan": "1.005", "day": "2026-03-06"}.items():
        form[name] = value
    assert "two decimal places" in form.submit(status=422).text


def test_a_venue_is_not_closed_before_a_later_session_of_an_activity(api, deliver):
    key = api("POST", "places", {**PLACE, "opened_on": "2020"}).json["place_id"]
    days = (MARCH, MARCH.replace(month=6), LATER)
    deliver([sample_events.activity("one", *days, place_id=key, title="剪纸")])
    refusal = api("POST", f"places/{key}/leave", {"day": "2026-04-01"})
    assert "剪纸 (5 Jun 2026)." in refusal.json.get("detail", "")
    assert api("POST", f"places/{key}/leave", {"day": "2026-06-05"}).status_code == 200


def test_a_venues_opening_does_not_move_past_an_activity_that_was_held_there(api, deliver):
    key = api("POST", "places", {**PLACE, "opened_on": "2020"}).json["place_id"]
    deliver([sample_events.activity("one", MARCH, place_id=key, title="剪纸")])
    refusal = edit(api, f"places/{key}", PLACE, opened_on="2026-03-06")
    assert "剪纸 (5 Mar 2026)" in refusal.json.get("detail", "")
    for opened_on in ("2026-03-05", "2026-03", "2026", None):
        assert edit(api, f"places/{key}", PLACE, opened_on=opened_on).status_code == 200
