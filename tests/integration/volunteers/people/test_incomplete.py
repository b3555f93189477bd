"""A person from a list may lack a document, a gender and all or part of a birth date.

``service`` is the volunteers service. Its account "coordinator" manages the county 东区.
"""

from typing import Any

import pytest

from services.volunteers.core.people.domain.documents import AgeUnknown, placeholder_document
from services.volunteers.core.registration.operations.register import (
    Registration,
    register_volunteer,
)
from shared.ids import new_id
from tests.integration.volunteers.browsing import browser_as, form_with
from tests.integration.volunteers.conftest import VolunteersService
from tests.unit.volunteers.samples import card


def add_listed(service: VolunteersService, born: str = "") -> str:
    """Add 王芳 of the village 东一村 as an import does, and return her id."""
    registration = Registration(
        name="王芳",
        sex="",
        birth_date=born,
        identity={},
        document=placeholder_document(new_id()),
        residence_code=None,
        phone=None,
        has_phone=False,
        organisation_id=service.organisation_id("东一村"),
        consent_version=service.context.settings.consent_version,
        by_name_only=True,
    )
    return register_volunteer(registration, context=service.context)["_id"]


def get(service: VolunteersService, path: str) -> Any:
    return service.call("GET", path, "coordinator").get_json()


def test_coordinator_sees_what_is_missing_and_completes_it(service: VolunteersService) -> None:
    key = add_listed(service)
    assert get(service, f"/volunteers/{key}")["missing"] == ["identity", "birth_date", "sex"]
    [row] = get(service, "/volunteers?incomplete=true")["items"]
    assert (row["volunteer_id"], row["age"], row["sex"]) == (key, None, "")
    browser = browser_as(service, "coordinator")
    assert "资料不全" in browser.get("/office/people?incomplete=true").text
    assert "未登记：证件号码、完整的出生日期、性别" in browser.get(f"/office/people/{key}").text

    form = form_with(browser.get(f"/office/people/{key}/change"), "birth_date")
    form["birth_date"] = "1970年5月"
    form.submit(status=303)
    profile = get(service, f"/volunteers/{key}")
    assert (profile["birth_date"], profile["sex"]) == ("1970-05", "")
    assert "1970年5月" in browser.get(f"/office/people/{key}").text

    form = form_with(browser.get(f"/office/people/{key}/document"), "identity.number")
    form["identity.number"] = card(birth="19700512", sex="female")
    form.submit(status=303)
    profile = get(service, f"/volunteers/{key}")
    assert (profile["birth_date"], profile["sex"]) == ("1970-05-12", "female")
    assert (profile["incomplete"], profile["missing"]) == (False, [])


def test_a_name_on_a_list_is_marked_only_while_the_office_needs_something(
    service: VolunteersService,
) -> None:
    key = add_listed(service)
    browser = browser_as(service, "coordinator")
    urls = ("/office/people?incomplete=true", f"/office/people/{key}")
    assert all("资料不全" in browser.get(url).text for url in urls)

    forms = browser.get(urls[1]).forms.values()
    next(form for form in forms if form.action.startswith("/office/people/adults")).submit()

    assert not any("资料不全" in browser.get(url).text for url in urls)
    assert get(service, f"/volunteers/{key}")["incomplete"] is True


def test_a_passport_alone_does_not_complete_a_profile(service: VolunteersService) -> None:
    patch = {"identity": {"kind": "passport", "number": "EA1234567"}}
    path = f"/volunteers/{add_listed(service)}"
    assert service.call("PATCH", path, "coordinator", json=patch).status_code == 422
    assert get(service, path)["incomplete"] is True


def test_an_age_filter_matches_only_those_certain_to_be_of_that_age(
    service: VolunteersService,
) -> None:
    year = service.context.today.year - 60
    certain, _, _ = (add_listed(service, born) for born in (str(year - 1), str(year), ""))
    items = get(service, "/volunteers?incomplete=true&min_age=60")["items"]
    assert [row["volunteer_id"] for row in items] == [certain]


def test_someone_who_may_be_under_14_needs_a_guardian_or_a_full_date(
    service: VolunteersService,
) -> None:
    with pytest.raises(AgeUnknown):
        add_listed(service, str(service.context.today.year - 14))
