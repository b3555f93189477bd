"""Set-up of an empty installation: in the browser, and with FIRST_OFFICE.

A set-up link opens the form that creates the federation (the top organisation) and its first
administrator. ``first_people.create_initial_accounts`` does this without a browser, from the
settings FIRST_PASSWORDS and FIRST_OFFICE; without the latter it creates trial accounts.

``counts(service)`` is the number of [organisations, people, site settings records].
"""

import io
import json
import re
from concurrent.futures import ThreadPoolExecutor
from datetime import timedelta
from urllib.parse import urlencode

import pytest
from pymongo.errors import AutoReconnect
from rich.console import Console

from deploy import first_people
from deploy.local.banner import SignIn, print_banner
from deploy.local.keys import FIRST_ROLES
from services.volunteers.core.organisations.operations import new_node
from services.volunteers.workspace.site.operations import issue_setup_link
from services.volunteers.workspace.site.store import Setup
from shared.pages import cookies
from shared.pages.gathering import contribute
from shared.pages.menu import OPTIONAL_AREAS
from tests.integration.volunteers.browsing import browser_as, field_errors, form_with
from tests.support.gathering import open_tasks
from tests.unit.volunteers.samples import PASSWORD

IDENTITY = "330481197903080020"
FEDERATION = {"federation": "海宁市妇联", "level": "county", "name": "王丽", "phone": "13857300001"}
FIRST_OFFICE = json.dumps({**FEDERATION, "code": "330481", "identity": IDENTITY})
FIRST_PASSWORDS = json.dumps(dict.fromkeys(FIRST_ROLES, PASSWORD))
COLLECTIONS = ("organisations", "people", "site")


@pytest.fixture
def link(service, monkeypatch):
    """Empty the installation and return a set-up link."""
    monkeypatch.setattr(first_people, "service_context", lambda: service.context)
    for name in COLLECTIONS:
        service.store.database[name].delete_many({})
    return issue_setup_link("", context=service.context)


def filled_form(service, link, **changes):
    form = form_with(browser_as(service, None, "en").get(link), "password")
    values = {**FEDERATION, "birth_date": "1979年3月8日", "sex": "female", "consent_version": True}
    values |= {"password": PASSWORD, "password_again": PASSWORD, **changes}
    for name in values.keys() & form.fields.keys():
        form[name] = values[name]
    return form


def counts(service):
    return [service.store.database[name].count_documents({}) for name in COLLECTIONS]


def test_identity_number_and_area_code_are_added_later(service, link):
    response = filled_form(service, link).submit(status=303)
    browser, person = response.test_app, service.store.people.collection.find_one()
    assert counts(service) == [1, 1, 1]
    assert (person["identity"]["kind"], person["residence_code"]) == ("unverified", None)
    for label, field, value in (
        ("Add the area code", "code", "330481"),
        ("Add ID number", "identity.number", IDENTITY),
    ):
        form = form_with(open_tasks(browser, "volunteers").click(label), field)
        form[field] = value
        form.submit(status=303)
        assert label not in open_tasks(browser, "volunteers").text
    person = service.store.people.get(person["_id"])
    assert service.store.vault.decrypt(person["identity"], person["_id"]).number == IDENTITY
    assert service.store.organisations.root()["code"] == "330481"


@pytest.mark.parametrize(
    ("is_cadre", "roles"),
    [("true", ["administrator", "coordinator"]), ("false", ["administrator"])],
)
def test_founder_who_is_the_cadre_is_the_coordinator_too(service, link, is_cadre, roles):
    filled_form(service, link, is_cadre=is_cadre).submit(status=303)
    person = service.store.people.collection.find_one()
    assert [grant["role"] for grant in person["grants"]] == roles


def checklist(browser, url="/office", done_in_hours=()):
    """Play nginx's part, and return the checklist that the page at ``url`` includes."""
    page = browser.get(url).text
    own = browser.get(re.search(r'(/volunteers/parts/first-day[^"]*)', page)[1]).text
    path, query = re.search(r'"(/parts/gathered/first-day)\?([^&]*&[^&]*)', page).groups()
    parts = {"volunteers": own, "hours": contribute(done_in_hours).get_data(as_text=True)}
    body, form = f"{query}&{urlencode(parts)}".encode(), "application/x-www-form-urlencoded"
    return browser.request(
        f"http://kindhours.test{path}", method="GET", body=body, content_type=form
    )


def press(page, name, value):
    forms = (form for form in page.forms.values() if name in form.fields)
    return next(form for form in forms if form[name].value == value).submit(status=303)


def test_checklist_stays_until_each_step_is_done_or_skipped(service, link):
    landing = filled_form(service, link).submit(status=303)
    browser, in_hours = landing.test_app, ["signatories", "activity", "secrets"]
    assert landing.location == "/office"
    assert "/office/grants/invitations" in checklist(browser).text
    for step in ("site", "organisations", "colleagues", "people", "earlier_hours"):
        assert press(checklist(browser, done_in_hours=in_hours), "skip", step).location == "/office"
    assert checklist(browser, done_in_hours=in_hours).text == ""
    press(checklist(browser, "/office/settings/first-day", in_hours), "restore", "colleagues")
    assert "7 of 8 steps" in checklist(browser, done_in_hours=in_hours).text
    press(checklist(browser), "is_open", "false")
    assert checklist(browser).text == ""


def test_a_successor_who_registers_does_not_tick_the_import_of_volunteers(service, link):
    browser = filled_form(service, link).submit(status=303).test_app
    page = browser.get("/office/grants/hand-over")
    form = next(form for form in page.forms.values() if "successor_id" in form.fields)
    address = form.submit("invite").follow().html.select_one("#invitation-link").text
    successor = {"name": "沈芳", "phone": "13857300002", "password": PASSWORD}
    successor |= {"birth_date": "1985-03-12", "sex": "female", "consent_version": "1"}
    successor["token"] = address.partition("token=")[2]
    reply = service.client.post("/api/v1/grants/hand-overs/register", json=successor)
    assert reply.status_code < 300, reply.json
    assert "0 of 8 steps" in checklist(browser).text


def test_established_office_sees_the_checklist_only_on_request(service):
    browser = browser_as(service, "root", "en")
    assert checklist(browser).text == ""
    press(checklist(browser, "/office/settings/first-day"), "is_open", "true")
    assert "3 of 8 steps" in checklist(browser).text  # organisations, colleagues and volunteers


def test_identity_number_supplies_birth_date_and_sex(service, link):
    page = filled_form(service, link).response.html
    for name in ("identity.number", "birth_date", "sex"):
        assert not page.select(f"label[for='f-{name}'] .optional")
    filled_form(service, link, birth_date="", sex="", **{"identity.number": IDENTITY}).submit(
        status=303
    )
    person = service.store.people.collection.find_one()
    assert (person["birth_date"], person["sex"]) == ("1979-03-08", "female")


def test_bad_input_names_its_field_and_writes_nothing(service, link):
    for field, value in (
        *(("federation", " "), ("level", ""), ("code", "999999"), ("name", "123")),
        *(("phone", "138"), ("identity.number", IDENTITY[:-1] + "1"), ("birth_date", "")),
        *(("birth_date", "2018-01-01"), ("birth_date", "2099-01-01"), ("sex", "")),
        *(("password_again", "other"), ("consent_version", False)),
    ):
        page = filled_form(service, link, **{field: value}).submit(status=422)
        assert list(field_errors(page)) == [field]
        assert PASSWORD not in page.text
        assert counts(service) == [0, 0, 0]


def test_only_a_valid_link_opens_the_form(service, link):
    browser, form = browser_as(service, None, "en"), filled_form(service, link)
    assert link.partition("=")[2] not in str(list(service.store.database["setup"].find()))
    assert "kindhours setup-link" in browser.get("/sign-in").follow().text
    assert "incomplete" in browser.get(link[:-1], status=403).text
    service.clock.now += timedelta(hours=24)
    assert "expired" in form.submit(status=403).text
    assert counts(service) == [0, 0, 0]


def test_one_of_simultaneous_submissions_wins(service, link):
    forms = [
        filled_form(service, link, federation=f"妇联{n}", phone=f"1385730000{n}") for n in range(4)
    ]
    with ThreadPoolExecutor(4) as pool:
        statuses = list(pool.map(lambda form: form.submit(status="*").status_int, forms))
    assert sorted(statuses) == [303, 409, 409, 409]
    assert counts(service) == [1, 1, 1]
    winner = forms[statuses.index(303)]
    jar = winner.response.test_app.cookiejar
    session = next(cookie for cookie in jar if cookie.name == cookies.SESSION)
    jar.clear(session.domain, session.path, session.name)  # a double click loses the first response
    assert winner.submit(status=303).location == "/office"
    assert counts(service) == [1, 1, 1]
    assert issue_setup_link("", context=service.context) is None


def test_interrupted_submission_leaves_nothing_and_survives_a_restart(service, link, monkeypatch):
    def fail(*_):
        raise AutoReconnect

    form = filled_form(service, link)
    with monkeypatch.context() as patch:
        patch.setattr(Setup, "complete", fail)
        form.submit(status=503)
    assert counts(service) == [0, 0, 0]
    assert issue_setup_link("", context=service.context) != link
    form.submit(status=303)


def test_organisation_without_administrator_is_adopted(service, link):
    root = new_node("a" * 24, "桐乡市妇联", "county", None, None, service.clock())
    service.store.organisations.insert(root, service.clock())
    filled_form(service, link).submit(status=303)
    assert counts(service) == [1, 1, 1]
    assert service.store.people.collection.find_one()["grants"][0]["organisation_id"] == root["_id"]


def test_first_people_adds_nobody_after_setup(service, link):
    filled_form(service, link).submit(status=303)
    assert first_people.create_initial_accounts(FIRST_PASSWORDS) == "[]"
    with pytest.raises(first_people.BadSetting, match="already set up"):
        first_people.create_initial_accounts(FIRST_PASSWORDS, FIRST_OFFICE)
    assert counts(service) == [1, 1, 1]


def test_banner_prints_only_passwords_that_work(service, link):
    first_people.create_initial_accounts(FIRST_PASSWORDS)
    # A restore into a new folder brings the accounts, but that folder has passwords of its own.
    passwords = dict.fromkeys(FIRST_ROLES, "of-the-new-folder") | {"organiser": PASSWORD}
    accounts = json.loads(first_people.create_initial_accounts(json.dumps(passwords)))
    sign_ins = [
        SignIn(row["role"], row["name"], row["phone"], row["password"], row["organisation"])
        for row in accounts
    ]
    console = Console(file=io.StringIO())
    print_banner(console, "", sign_ins, None)
    output = console.file.getvalue()
    assert "of-the-new-folder" not in output
    assert (output.count(PASSWORD), output.count("(as set earlier)")) == (1, 3)


def test_first_office_is_atomic_and_gets_no_trial_accounts_later(service, link):
    with pytest.raises(first_people.BadSetting, match=r"FIRST_PASSWORDS: .*at least 8"):
        first_people.create_initial_accounts('{"administrator": "short"}', FIRST_OFFICE)
    assert counts(service) == [0, 0, 0]
    [account] = json.loads(first_people.create_initial_accounts(FIRST_PASSWORDS, FIRST_OFFICE))
    service.sign_in(account["phone"])
    assert first_people.create_initial_accounts(FIRST_PASSWORDS) == "[]"
    assert counts(service) == [1, 1, 1]
    browser_as(service, None).get(link, status=409)


@pytest.mark.parametrize(
    ("choice", "shown"), [({}, {"families", "rights_desk"}), ({"used_areas": []}, set())]
)
def test_set_up_hides_the_areas_that_are_not_ticked(service, link, choice, shown):
    filled_form(service, link, level="town", **choice).submit(status=303)
    assert OPTIONAL_AREAS.keys() - service.store.site.get()["hidden_areas"] == shown
