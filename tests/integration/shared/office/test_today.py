"""Today's list. ``open_list`` plays nginx's part, which tests/browser/test_today.py covers."""

import re
from dataclasses import replace
from datetime import timedelta
from urllib.parse import urlencode

from shared.office.task_transport import dump_tasks
from shared.office.tasks import Task
from shared.pages.gathering import contribute
from shared.web import served
from tests.support.moments import START

NO_TASKS = {"registers": [], "activities": [], "hours": [], "volunteers": []}


def task(title, urgency="normal", days=None, *, is_decision=False, more=0):
    due = None if days is None else START + timedelta(days=days)
    return Task("kind", title, title, "", "/", "flag", due, urgency, is_decision, (), more)


def open_list(browser, tasks, url="/office"):
    """Return the list as parsed HTML, given the tasks of each service that responds."""
    page = browser.get(url)
    [path, query] = re.search(r'"(/parts/gathered/tasks)\?([^&]*&[^&]*)', page.text).groups()
    parts = {
        name: contribute(dump_tasks(rows)).get_data(as_text=True) for name, rows in tasks.items()
    }
    body, form = f"{query}&{urlencode(parts)}".encode(), "application/x-www-form-urlencoded"
    url = f"http://kindhours.test{path}"
    return browser.request(url, method="GET", body=body, content_type=form).html


def texts(html, selector):
    return [" ".join(element.text.split()) for element in html.select(selector)]


def test_tasks_of_all_services_are_merged_by_urgency_and_deadline(browser_as):
    tasks = {
        "volunteers": [task("advice", "advice"), task("undated")],
        "hours": [task("late", "overdue", -2, is_decision=True), task("next month", days=30)],
        "activities": [task("soon", "soon", 4, is_decision=True)],
        "registers": [task("very late", "overdue", -17), task("help", "urgent", 60)],
    }
    browser = browser_as("coordinator")
    html = open_list(browser, tasks)
    order = ["help", "very late", "late", "soon", "next month", "undated", "advice"]
    assert texts(html, ".item-title") == order
    assert texts(html, ".badge")[:4] == ["Priority", "17 days late", "2 days late", "In 4 days"]
    assert texts(html, ".chip") == ["All 6", "Overdue 2", "Decisions 2"]
    decisions = open_list(browser, tasks, "/office?show=decisions")
    assert texts(decisions, ".item-title") == ["late", "soon"]


def test_a_served_application_has_loaded_all_of_todays_templates(browser_as):
    browser = browser_as("coordinator")
    app = browser.app
    app.jinja_env.cache.clear()
    served(app, app.extensions["kindhours"].gate.wanted)
    loaded = set(app.jinja_env.cache)
    open_list(browser, NO_TASKS | {"hours": [task("late", "overdue", -2)]})
    assert set(app.jinja_env.cache) == loaded


def test_a_due_day_in_another_year_shows_its_year(browser_as):
    tasks = NO_TASKS | {"registers": [task("April", days=30), task("next March", days=365)]}
    html = open_list(browser_as("coordinator"), tasks)
    assert texts(html, ".badge") == ["8 Apr", "9 Mar 2027"]


def test_a_long_list_is_folded_and_its_chips_count_unlisted_tasks(browser_as):
    late = [task(f"visit {number}", "overdue", -1) for number in range(10)]
    tasks = NO_TASKS | {"registers": [*late, task("30 more", "overdue", -1, more=30)]}
    browser = browser_as("coordinator")
    html = open_list(browser, tasks)
    assert texts(html, ".chip") == ["All 40", "Overdue 10+"]
    phone_link, link = html.select(".box-footer a")
    assert (phone_link.text, link.text) == ("Show 6 more", "Show 3 more")
    assert len(open_list(browser, tasks, link["href"].partition("#")[0]).select(".item")) == 11


def test_a_stopped_service_is_named_and_is_not_taken_for_an_empty_list(browser_as):
    browser = browser_as("organiser")
    assert "You have no tasks" in open_list(browser, NO_TASKS).text
    gap = open_list(browser, {"registers": [], "activities": [], "volunteers": []}).text
    assert "Hours: not responding" in gap
    assert "You have no tasks" not in gap


def test_only_a_coordinator_gets_the_four_large_buttons(browser_as):
    page = browser_as("coordinator").get("/office")
    buttons = texts(page.html, ".large-buttons a")
    assert buttons == ["Log an activity", "Record a visit", "Help request", "Incident"]
    assert "/desk/requests/new" not in browser_as("organiser").get("/office").text


def test_reminders_are_one_last_row_unless_the_server_has_a_fault(browser_as):
    secrets = replace(task("secrets"), kind="setup")
    tasks = NO_TASKS | {"volunteers": [task("two steps", "advice"), secrets, task("claim")]}
    browser = browser_as("coordinator")
    html = open_list(browser, tasks)
    assert texts(html, "#tasks .item-title") == ["claim"]
    folded = "#today-main > :last-child details:not([open]) .item-title"
    assert texts(html, folded) == ["secrets", "two steps"]
    fault = replace(task("server", "soon", 0), kind="system_status")
    at_risk = open_list(browser, tasks | {"hours": [fault]})
    assert texts(at_risk, "#tasks .item-title") == ["server", "secrets", "claim", "two steps"]
