"""Whose hours are held under the rule ``identity_required``, and the decision after an upgrade.

VOLUNTEER serves in a town under COUNTY. Today is 3 May 2026.
"""

from datetime import timedelta

import pytest

from services.hours.core.crediting.operations.holding import release_held_hours
from services.hours.core.rules.store import keep_requiring_identity
from shared.contracts.volunteers import VolunteerRegistered
from tests.integration.hours.access_matrix.callers import COUNTY, PATH, TOWN, VOLUNTEER
from tests.integration.hours.office_site import SECOND, OfficeSite, find_form, submit
from tests.integration.hours.service import person
from tests.support.gathering import open_tasks
from tests.unit.hours.attendances import attendance

QUESTION = "Credit people who have no ID number?"


def replicate(site: OfficeSite, revision: int, **state: bool) -> None:
    data = person(VOLUNTEER, PATH, identified=False, revision=revision, **state)
    site.service.replicate(VolunteerRegistered, data)


def serve(site: OfficeSite) -> None:
    where = {"organisation_id": TOWN, "organisation_path": PATH, "volunteer_id": VOLUNTEER}
    site.service.credit(attendance("09:00", "11:00", identified=False, **where))


def statement(site: OfficeSite) -> str:
    return str(site.open().get(f"/hours/people/{VOLUNTEER}").text)


@pytest.fixture
def upgraded(office_site: OfficeSite) -> OfficeSite:
    keep_requiring_identity(office_site.service.database, lambda done, total: None)
    return office_site


def test_a_new_office_credits_a_listed_person_at_once(office_site: OfficeSite) -> None:
    replicate(office_site, 10, listed=True)
    serve(office_site)
    assert office_site.service.minutes(VOLUNTEER) == 120
    assert QUESTION not in open_tasks(office_site.open(), "hours").text


def test_an_on_site_entry_waits_for_a_coordinator_and_shows_why(office_site: OfficeSite) -> None:
    replicate(office_site, 10)
    serve(office_site)
    release_held_hours(context=office_site.service.context)
    assert office_site.service.minutes(VOLUNTEER) == 0
    assert "once a coordinator confirms" in statement(office_site)
    own = office_site.open(VOLUNTEER, [("volunteer", PATH)]).get("/hours")
    own.mustcontain("once a coordinator confirms", no="confirm-entries")
    replicate(office_site, 11, listed=True)
    assert office_site.service.minutes(VOLUNTEER) == 120
    assert "Not credited yet" not in statement(office_site)


def test_an_upgraded_office_holds_until_two_people_change_the_rule(upgraded: OfficeSite) -> None:
    service = upgraded.service
    replicate(upgraded, 10, listed=True)
    serve(upgraded)
    assert "require an ID first" in statement(upgraded)
    form = find_form(open_tasks(upgraded.open(), "hours").click("Change the rule"), "from")
    form["values.identity_required"].select(text="No")
    change = submit(form, **{"from": "2026-05-04"})
    assert QUESTION not in open_tasks(upgraded.open(), "hours").text
    page = upgraded.open(SECOND).get(change.request.path)
    next(form for form in page.forms.values() if "confirm" in form.text).submit(status=303)
    release_held_hours(context=service.context)
    assert service.minutes(VOLUNTEER) == 0
    service.clock.now += timedelta(days=1)
    for _ in range(2):
        release_held_hours(context=service.context)
    assert (service.minutes(VOLUNTEER), service.store.held_attendances.minutes(VOLUNTEER)) == (
        120,
        0,
    )
    assert service.store.identity_rule.state()["organisations"] == {COUNTY: False}
    service.verify_ledger()


def test_keeping_the_rule_ends_the_task_and_is_for_the_top_office(upgraded: OfficeSite) -> None:
    town = upgraded.open(SECOND, [("coordinator", PATH)])
    assert QUESTION not in open_tasks(town, "hours").text
    browser = upgraded.open()
    browser.get("/office/rules/change")  # a whole page, which sets the form token
    find_form(open_tasks(browser, "hours"), "organisation_id").submit(status=303)
    assert QUESTION not in open_tasks(browser, "hours").text
    assert upgraded.service.store.rules.book().defaults.identity_required


def test_the_api_keeps_the_rule_too(upgraded: OfficeSite, bearer) -> None:
    url, body = "/api/v1/rules/keep-identity-rule", {"organisation_id": TOWN}
    for path, status in ((PATH, 403), (f"/{COUNTY}/", 204), (f"/{COUNTY}/", 204)):
        headers = bearer(SECOND, [("coordinator", path)])
        assert upgraded.api.post(url, json=body, headers=headers).status_code == status
        assert (QUESTION in open_tasks(upgraded.open(), "hours").text) == (status == 403)
