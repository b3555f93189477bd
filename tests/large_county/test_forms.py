"""In a large county, every form opens, offers all choices and saves what it shows."""

import pytest

from tests.access.matrix import open_office
from tests.large_county.building import Sizes, add_outdated_activities, grow
from tests.large_county.checks import find_cut_lists, find_unasked_changes
from tests.large_county.crawling import crawl

pytestmark = [pytest.mark.slow, pytest.mark.timeout(3600)]


@pytest.fixture(scope="module")
def office(mongo_uri):
    with open_office(mongo_uri) as office:
        grow(office, Sizes())
        yield office


@pytest.fixture(scope="module")
def outdated_urls(office):
    return [f"/organise/{key}/edit" for key in add_outdated_activities(office)]


@pytest.fixture(scope="module")
def pages(office, outdated_urls):
    return list(crawl(office, outdated_urls))


def test_no_page_and_no_event_fails(office, pages):
    assert len(pages) > 500
    assert [page.url for page in pages if page.response.status_int != 200] == []
    assert office.county.violations == {}


def test_every_village_venue_and_team_can_be_chosen(office, pages):
    faults, whole_lists = find_cut_lists(office, pages)
    assert faults == []
    assert {"organisation_id", "place_id", "team_ids"} <= whole_lists["/organise/new"]
    for url in ("/organise/now", "/organise/held", "/desk/places/new", "/office/teams/new"):
        assert "organisation_id" in whole_lists[url], url


def test_an_untouched_edit_form_changes_nothing(office, pages, outdated_urls):
    faults, saved_urls = find_unasked_changes(office, pages)
    assert faults == []
    assert set(outdated_urls) <= saved_urls
    assert len(saved_urls) > 40
