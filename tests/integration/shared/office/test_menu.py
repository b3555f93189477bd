"""The menu follows the records of all five services, and offers no role an empty page."""

from contextlib import ExitStack
from copy import deepcopy

import pytest

from shared.contracts.catalogue import SERVICES
from shared.messaging.batch import process_events
from shared.pages.menu import MENU
from shared.pages.settings_menu import SETTINGS
from shared.replicas.usage import load_usage
from tests.simulation.county import County, Memory
from tests.simulation.feature import Turn
from tests.simulation.features.founding import found_county
from tests.simulation.features.kiosks import add_kiosk
from tests.simulation.features.plans import ITEMS, VENUES
from tests.simulation.features.programme import build_shift, publish
from tests.simulation.system import open_system, service_of_path
from tests.support.databases import borrowed_database
from tests.support.pages import open_browser

KIOSKS, PLAN, PEOPLE = "/office/activities/kiosks", "/desk/plan", "/office/rosters/people"
# Other people fill these, and a coordinator must be able to see that nothing has arrived.
QUEUES = {
    "/office/objections",
    "/office/shop/reservations",
    "/desk/statistics",
    "/desk/visits/pending",
}
ROLES = {"organiser": "Mei", "coordinator": "Hill coordinator Sun"}


@pytest.fixture(scope="module")
def start(mongo_uri):
    with ExitStack() as stack:
        names = {name: stack.enter_context(borrowed_database(mongo_uri, name)) for name in SERVICES}
        system = stack.enter_context(open_system(mongo_uri, names))
        county = County(system, Memory(), set())
        found_county(county)
        grant = {"role": "organiser", "organisation_id": county.organisation("Hill Village").id}
        county.call(
            county.administrator, "POST grants", volunteer_id=county.person("Mei").id, **grant
        )
        county.bus.settle()
        yield system, system.save(), county.memory


@pytest.fixture
def county(start):
    """A new office that has published no usage. Mei is an organiser of Hill Village."""
    system, state, memory = start
    system.reset(state)
    return County(system, deepcopy(memory), set())


def publish_usage(county):
    county.bus.settle()
    for jobs in county.system.jobs.values():
        for job in jobs:
            if job.name == "publish_usage":
                job.work()
    county.bus.settle()


def read(county, role, path):
    person = county.person(ROLES[role]) if role in ROLES else county.administrator
    app = county.system.clients[service_of_path(path.partition("?")[0])].application
    return open_browser(app, county.token(person), "en").get(path).maybe_follow().html


def links(page, selector=".office-menu li a, nav.tabs li a, nav.views a"):
    return {link["href"].partition("?")[0] for link in page.select(selector)}


def add_plan(county, place, years_ago=0):
    body = {"organisation_id": county.organisation(place).id, "year": county.now.year - years_ago}
    ITEMS.create(county, Turn({}), county.administrator, first_month=1, last_month=12, **body)
    publish_usage(county)


@pytest.mark.parametrize("role", ["organiser", "coordinator", "administrator"])
def test_every_entry_and_tab_of_a_new_office_has_content_or_a_first_step(county, role):
    publish_usage(county)
    pages, waiting = {}, {"/office"}
    while waiting:
        path = waiting.pop()
        pages[path] = read(county, role, path)
        found = links(pages[path], ".office-menu li a, nav.tabs a, nav.views a")
        waiting |= {
            href for href in found if href != "/office/guide" and "#" not in href
        } - pages.keys()
    dead_ends = {
        path
        for path, page in pages.items()
        if page.select("main .empty") and not page.select("main .btn-primary, main tbody tr")
    }
    assert dead_ends <= (set() if role == "organiser" else QUEUES)
    assert ("/desk/office-notices" in pages) == (role == "administrator")
    listed = links(pages["/office"])
    assert (PLAN in listed, PEOPLE in listed) == (role != "organiser", role == "organiser")


def test_every_area_of_the_menu_is_published(county):
    publish_usage(county)
    pages = (page for section in MENU for tab in section.tabs for page in tab.pages)
    areas = {area for page in pages if page.once_used for area, _ in page.once_used.areas}
    areas |= {"mostly_publishes", "mostly_starts_now"}  # for the main button of Today
    for service in SERVICES:
        assert load_usage(county.db.of(service), ["/"]).tracked == areas


def test_an_upgraded_office_sees_everything_until_its_usage_is_published(county):
    menu = links(read(county, "organiser", "/organise"))
    assert {KIOSKS, PLAN, "/office/guide"} <= menu
    assert SETTINGS.home not in menu


def test_an_area_waits_under_more_and_settings_until_its_first_record(county):
    publish_usage(county)
    page = read(county, "organiser", "/organise")
    assert links(page, "nav.tabs .more a") == {KIOSKS, "/desk/places"}
    assert KIOSKS not in links(page)
    assert KIOSKS in links(read(county, "organiser", KIOSKS))
    assert SETTINGS.home in links(page)
    assert {KIOSKS, PLAN} <= links(read(county, "organiser", SETTINGS.home), "main a")
    assert "kiosk" not in read(county, "organiser", "/my/code").main.text

    hill, by = county.organisation("Hill Village").id, county.administrator
    VENUES.create(county, Turn({}), by, organisation_id=hill, level=None, map=None)
    county.bus.settle()
    add_kiosk(county, by, VENUES.records(county)[0]["_id"])
    publish_usage(county)
    for role in ("organiser", "administrator"):
        assert KIOSKS in links(read(county, role, "/desk/places"))
        assert not read(county, role, "/organise").select("nav.tabs .more")
    assert "kiosk" in read(county, "organiser", "/my/code").main.text


def test_an_organiser_gets_plans_once_her_own_organisation_has_one_for_this_year(county):
    for place, years_ago in (("West Town", 0), ("the county", 0), ("Hill Village", 1)):
        add_plan(county, place, years_ago)
    assert PLAN not in links(read(county, "organiser", "/office"))
    add_plan(county, "Hill Village")
    assert PLAN in links(read(county, "organiser", "/office"))


def test_a_rerun_publishes_nothing_and_late_events_change_nothing(county):
    publish_usage(county)
    add_plan(county, "Hill Village")
    events = [*county.bus.published]
    publish_usage(county)
    assert county.bus.published == events
    late = [row for row in reversed(events) if row["type"] == "registers.registers_usage_changed"]
    process_events("hours.keep_usage", county.system.handlers["hours.keep_usage"], late)
    assert load_usage(county.db.hours, ["/"]).has("plan")


def test_a_volunteer_sees_rewards_and_time_credits_once_she_is_offered_something(county):
    for place, is_offered in (("West Town", False), ("the county", True)):
        offer = {"title": "大米", "place": "村委会", "minutes": 60, "stock": 5}
        county.call(
            county.administrator,
            "POST offers",
            organisation_id=county.organisation(place).id,
            **offer,
        )
        publish_usage(county)
        page = read(county, "organiser", "/hours")
        assert ("/shop" in links(page, "a")) == is_offered
        assert ("/hours/currency" in links(page, "#unused a")) != is_offered
        assert "/hours/long-days" in links(page, "#unused a")


def test_staff_below_the_top_see_their_own_organisation(county):
    name = county.organisation("Hill Village").name
    for path in ("/office", "/organise", "/office/people", PLAN):
        assert name in read(county, "coordinator", path).select_one(".office-brand").text
    assert not read(county, "administrator", "/office").select(".office-brand small")


def test_an_organisers_people_are_those_of_her_activities_once_each(county):
    hers, other = county.person("Hill coordinator Sun"), county.administrator
    for days, (place, person) in enumerate(
        [*[("Hill Village", hers)] * 2, ("West Town", other)], 1
    ):
        shifts = [build_shift(county.from_now(days=days))]
        activity = publish(county, other, county.organisation(place), shifts=shifts)
        county.call(person, f"POST shifts/{activity['shifts'][0]['shift_id']}/sign-ups")
    page = read(county, "organiser", PEOPLE)
    assert [cell.text.strip() for cell in page.select("tbody th")] == [hers.name]
    assert [row["whole_phones"] for row in county.call(other, "GET rosters/looks")["items"]] == [1]
    assert (
        len(read(county, "organiser", page.select_one("tbody a")["href"]).select("tbody tr")) == 2
    )
    assert len(read(county, "administrator", PEOPLE).select("tbody tr")) == 2
    for query in (f"q={other.number}", f"page={'9' * 30}", "page=x&q=.*"):
        assert not read(county, "organiser", f"{PEOPLE}?{query}").select("tbody tr")
