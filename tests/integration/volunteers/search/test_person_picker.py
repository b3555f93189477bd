"""The list of people that the person picker shows. See ACCOUNTS in ../conftest.py."""

import pytest

from tests.integration.volunteers.browsing import browser_as
from tests.integration.volunteers.left_off import leave_off

URL = "/volunteers/parts/people"


def offered(service, word, role="coordinator"):
    """Return the text of each option."""
    page = browser_as(service, role).get(URL, {"word": word})
    return [" ".join(option.text.split()) for option in page.html.select("[role=option]")]


@pytest.mark.parametrize("word", ["小芳", "wxf", "wang xiao"])
@pytest.mark.parametrize("role", ["organiser", "coordinator"])
def test_a_person_is_offered_with_her_village(shared_service, word, role):
    assert offered(shared_service, word, role) == ["王小芳 东一镇"]


def test_a_number_is_shown_only_beside_a_namesake(service):
    number = service.person("volunteer")["number"]
    assert offered(service, number) == ["王小芳 东一镇"]
    service.register("东一镇", name="王小芳", phone="13812345555")
    assert f"王小芳 东一镇 · {number}" in offered(service, "wxf")


def test_nobody_is_offered_from_elsewhere_or_by_phone(service):
    service.register("西区", name="欧阳远", phone="13812345555")
    number = service.store.database["people"].find_one({"name": "欧阳远"})["number"]
    for word in ("欧阳远", number, service.person("volunteer")["phone"], "", "%"):
        assert offered(service, word) == []
    assert offered(service, "wxf", "volunteer") == []


def test_somebody_who_has_left_is_not_offered(service):
    service.store.database["people"].update_one({"name": "王小芳"}, {"$set": {"status": "left"}})
    assert offered(service, "wxf") == []


def test_a_name_left_off_is_offered_only_to_her_coordinators(service):
    person = service.person("volunteer")
    leave_off(service, person["_id"])
    assert offered(service, "wxf", "organiser") == []
    assert offered(service, person["number"], "organiser") == []
    assert offered(service, "wxf") == ["王小芳 东一镇"]


def test_a_word_that_matches_nobody_gets_a_message(shared_service):
    page = browser_as(shared_service, "coordinator").get(URL, {"word": "zzz"})
    assert page.html.select_one(".no-match")
