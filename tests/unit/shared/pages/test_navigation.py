"""The ways of the office."""

from shared.pages.navigation import MENU, build_menu
from shared.security.auth import Grant, Identity

COORDINATOR = Identity("v", "1", (Grant("coordinator", "/a/"),))
ORGANISER = Identity("v", "1", (Grant("organiser", "/a/"),))


def test_the_page_that_fits_best_is_the_one_she_is_on() -> None:
    for path, href in (
        ("/office", "/office"),
        ("/office/people/1234", "/office/people"),
        ("/office/people/import/1", "/office/people/import"),
        ("/organise/new", "/organise"),
    ):
        [here] = [way for way in build_menu(path, COORDINATOR) if way.here]
        assert here.page is not None
        assert here.page.href == href


def test_each_sees_what_is_open_to_her() -> None:
    hers = {one.href for way in build_menu("/office", ORGANISER) for one in way.pages}
    assert "/office/rosters" in hers
    assert "/office/people" not in hers
    assert build_menu("/office", Identity("v", "1")) == []
    assert build_menu("/office", None) == []
    assert build_menu("/hours", COORDINATOR) == []


def test_a_page_has_one_place() -> None:
    pages = [one.href for part in MENU for one in part.pages]
    assert len(pages) == len(set(pages))
